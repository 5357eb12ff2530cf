"""Which W and R make the quorums of N replicas overlap, and how many replicas can then be down?"""

from __future__ import annotations

from typing import Any

from msgspec import Struct

from app.learn.practice.board import Board, BoardCell, BoardRow, Column, colour_of
from app.learn.practice.kind import Solution, Variant
from app.learn.practice.question import Cell, Field, Option, Question, Row, Rows, Stated
from app.learn.practice.quorum.rules import MAX_OPERATIONS, MAX_REPLICAS
from app.learn.practice.reading import convert
from app.learn.practice.text import Text, plain, say
from app.sim.errors import Refused

ASKS = (
    r"least|minim\w+|smallest|lowest|how (?:many|large|small|big)|combinations?|pairs?|tolerat\w+|surviv\w+"
    r"|values? (?:of|for) [rw]|[rw] (?:be|is)|overlap\w*|intersect\w*|strong\w*|guarantee\w*|valid|always"
    r"|最小|至少|最少|多少|几个|组合|容忍|保证|强一致"
)
"""With these words a text asks about the sizes rather than about operations."""


class Sizes(Struct, frozen=True, omit_defaults=True, forbid_unknown_fields=True):
    n: int
    w: int | None = None
    r: int | None = None

    @property
    def least(self) -> tuple[int, int]:
        """W and R. One that is open is the least that overlaps the other, and two are majorities."""
        w = self.w or (self.n + 1 - self.r if self.r else self.n // 2 + 1)
        return w, self.r or self.n + 1 - w


def _said(key: str, **params: Any) -> Text:
    return say(f"quorum.sizes.{key}", **params)


def _answer(sizes: Sizes) -> dict[str, Any]:
    n, (w, r) = sizes.n, sizes.least
    if not sizes.w and not sizes.r:
        return {"pairs": [[it, n + 1 - it] for it in range(w, n + 1)]}
    asked = {"overlap": r + w > n} if sizes.w and sizes.r else {"r": r} if sizes.w else {"w": w}
    return asked | {"writesOverlap": 2 * w > n, "writeSurvives": n - w, "readSurvives": n - r}


def _options(name: str, answer: Any, n: int) -> list[Option]:
    if name == "pairs":
        return [Option(str(w), plain(f"({w}, {n + 1 - w})")) for w in range(1, n + 1)]
    if isinstance(answer, bool):
        return [Option(str(it), _said("yes" if it else "no")) for it in (True, False)]
    return [Option(str(it), plain(it)) for it in range(n + 1)]


def pose(sizes: Sizes) -> Question:
    n, (w, r) = sizes.n, sizes.least
    fields = [
        Field(name, _said(f"field.{name}", w=w, r=r), _options(name, it, n), multiple=name == "pairs")
        for name, it in _answer(sizes).items()
    ]
    rows = [
        Row(
            plain(f"{name} = {size}"),
            [Cell(f"n{at + 1}", color=color) for at in range(first, first + size)],
            offset=first,
        )
        for name, size, first, color in (("W", w, 0, 1), ("R", r, n - r, 3))
    ]
    cells = {it.label.en: {cell.text for cell in it.cells} for it in rows}
    replicas = [
        BoardRow(
            name,
            {
                key: BoardCell("✓", "solid", colour_of(1 + 2 * at))
                for at, key in enumerate(cells)
                if name in cells[key]
            },
        )
        for name in (f"n{at + 1}" for at in range(n))
    ]
    board = Board("state", [Column(it, it) for it in cells], replicas)
    prompt = _said(f"prompt.{fields[0].name}", n=n, w=w, r=r)
    return Question(prompt, [Rows(rows, _said("caption"))], fields, board)


def solve(sizes: Sizes) -> Solution:
    n, (w, r), answer = sizes.n, sizes.least, _answer(sizes)
    if "pairs" in answer:
        steps = [_said("why.rule", n=n), _said("why.pairs", n=n, w=w, r=r)]
        return Solution(answer, {"pairs": [str(it[0]) for it in answer["pairs"]]}, steps)
    steps = [
        _said("why.rule", n=n),
        _said("why.meet" if r + w > n else "why.miss", w=w, r=r, total=r + w, shared=r + w - n),
        *([_said("why.least", r=n + 1 - w, w=n + 1 - r)] if r + w <= n else []),
        say(f"quorum.why.writes-{'meet' if 2 * w > n else 'miss'}", w=w, n=n),
        *([_said("why.majority", w=n // 2 + 1)] if 2 * w <= n else []),
        _said("why.survives", writes=n - w, reads=n - r, both=n - max(w, r)),
    ]
    least = [Stated(_said(f"least.{name}", w=w, r=r), plain(n + 1 - it)) for name, it in (("r", w), ("w", r))]
    response = {name: [str(it)] for name, it in answer.items()}
    return Solution(answer, response, steps, findings=least if r + w <= n else ())


def read(data: Any) -> Sizes:
    sizes = convert(data, Sizes)
    if not 1 <= sizes.n <= MAX_REPLICAS:
        raise Refused("practice-quorum-size", replicas=MAX_REPLICAS, operations=MAX_OPERATIONS)
    if not all(it is None or 1 <= it <= sizes.n for it in (sizes.w, sizes.r)):
        raise Refused("practice-quorum-level", n=sizes.n)
    return sizes


def format_sizes(sizes: Sizes) -> str:
    return f"N={sizes.n} W={sizes.w or '?'} R={sizes.r or '?'}\nHow many replicas can be down?"


SIZES = Variant(
    Sizes,
    lambda data: "operations" not in data,
    read,
    pose,
    solve,
    format_sizes,
    rf"{ASKS}|quorums?|[rw]|consisten\w+|allowed|permi\w+|一致",
)
