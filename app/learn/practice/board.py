"""A question's board: the data of static/js/lenses/shared/boards/types.js, with its words in both languages.

Pages draw it with the figure's renderer, paper as a table, and a run is a sequence of them (`frames.py`).
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Literal

from msgspec import Struct
from msgspec.structs import replace

from app.learn.practice.text import Text, say
from app.sim.errors import texts

Words = Text | str
"""A name or a number needs no translation."""
Look = Literal["solid", "dashed", "hollow", "doomed", "none"]
Tone = Literal["", "good", "bad", "muted"]
COLOURS = 11
"""How many colours the terms cycle through."""
CLIENT = ":client"
"""The id of a client's row. No server can be called so."""


class Note(Struct, frozen=True, omit_defaults=True):
    text: Words
    sub: Words = ""
    tone: Tone = ""


class BoardCell(Struct, frozen=True, omit_defaults=True):
    text: Words
    look: Look
    colour: str = ""
    id: str = ""
    """By which options and marks name it."""
    sub: Words = ""
    """A second line. In a log, it is the entry that this one has replaced."""
    lit: bool = False
    said: Words = ""
    """What a screen reader says in place of the text, where that and the look would mislead."""
    means: Words = ""
    """What its look means, for the legend under the board."""


class Column(Struct, frozen=True, omit_defaults=True):
    key: str
    title: Words
    lit: bool = False
    foot: Note | None = None


class BoardRow(Struct, frozen=True, omit_defaults=True):
    id: str
    cells: dict[str, BoardCell]
    """By the key of their column."""
    note: Note | None = None
    name: Words = ""
    """Shown in place of the id."""
    status: Literal["", "crashed"] = ""
    """Empty while it is up. msgspec omits a default by identity, which a word loses between processes."""
    standing: Literal["", "leads", "looks", "client", "message"] = ""
    """The last two are rows that are no servers."""
    side: int = 0
    """Its side of a partition, from 1."""


class Board(Struct, frozen=True, omit_defaults=True):
    kind: Literal["logs", "ballots", "state"]
    columns: list[Column]
    rows: list[BoardRow]
    corner: Words = ""
    """What the titles of the columns count."""
    remark: Note | None = None
    holds: str = ""
    """What its cells are, so that a page can put them in words: `term`, `zxid`, `epoch` or `value`."""


def colour_of(era: int) -> str:
    """Return the colour of a term, an epoch or another number. 0 is grey."""
    return f"era-{1 + (era - 1) % COLOURS if era else 0}"


def word(key: str, /, **params: object) -> Text:
    return say(f"board.{key}", **params)


def has_word(key: str) -> bool:
    return f"practice.board.{key}" in texts("en")


def spots(board: Board, chosen: Callable[[str, BoardCell], object]) -> list[str]:
    """Return the cells that are chosen by their column's key and their content, each as `ROW/COLUMN`."""
    return [f"{row.id}/{key}" for row in board.rows for key, cell in row.cells.items() if chosen(key, cell)]


def down_row(name: str, cells: dict[str, BoardCell]) -> BoardRow:
    return BoardRow(name, cells, Note(say("down"), tone="muted"), status="crashed")


def told_row(column: str) -> BoardRow:
    """Return the row of a client that was told that the write in this column has succeeded."""
    cell = BoardCell("✓", "solid", "vote", said=word("told.said"))
    return BoardRow(
        CLIENT, {column: cell}, Note(word("told"), word("saved"), "good"), word("client"), standing="client"
    )


def numbered(rows: Iterable[BoardRow], lit: int = 0) -> list[Column]:
    """Return the columns of logs, whose cells have their positions as keys."""
    last = max((int(key) for row in rows for key in row.cells), default=1)
    return [Column(str(index), str(index), index == lit) for index in range(1, last + 1)]


def with_losses(cells: dict[str, BoardCell], before: dict[str, BoardCell]) -> dict[str, BoardCell]:
    """Return a log in which the entries that it has lost can still be seen."""
    shown = dict(cells)
    for key, old in before.items():
        if (new := cells.get(key)) is None:
            shown[key] = BoardCell(old.text, "doomed", means=word("means.deleted"))
        elif new.text != old.text:
            shown[key] = replace(new, id="", sub=old.text, means=word("means.replaced"))
    return shown
