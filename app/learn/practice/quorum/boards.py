"""Replicas on a board, with a column for each operation. A run fills in what each replica holds then."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from msgspec.structs import replace

from app.learn.practice.board import Board, BoardCell, BoardRow, Column, Note, colour_of, word
from app.learn.practice.frames import Moment
from app.learn.practice.quorum.rules import Store
from app.learn.practice.text import Text, say


def board_of(store: Store, titles: Sequence[Text]) -> Board:
    rows = [
        BoardRow(
            f"n{replica}",
            {
                str(at): BoardCell("✕", "none", said=say("down"))
                if replica in it.down
                else BoardCell(word("up"), "hollow", id=f"{at}-n{replica}")
                for at, it in enumerate(store.operations, start=1)
                if replica <= store.n or replica in store.running(it)
            },
            Note("", say("quorum.stand-in")) if replica > store.n else None,
        )
        for replica in range(1, store.nodes + 1)
    ]
    return Board("state", [Column(str(at), title) for at, title in enumerate(titles, start=1)], rows)


def paint(store: Store, moment: Moment) -> Board:
    """Change the column of the latest operation."""
    board, answers = moment.before, moment.state("c1").get("answers", [])
    number, heard = 0, set[str]()
    for _, rule, data in moment.rules("issue", "read-answered"):
        number, heard = (number + 1, set()) if rule == "issue" else (number, heard | {data["replica"]})
    answer = answers[number - 1] if len(answers) >= number else None
    written = len(store.writes_before(number - 1)) + 1
    rows = []
    for row in board.rows:
        value = int(moment.state(row.id)["store"]["x"][0]["value"])
        takes_part = row.id in heard or value == written
        cell = row.cells[str(number)]
        if not moment.is_up(row.id):
            cell = replace(cell, sub=word("has", value=value)) if answer else cell
        elif takes_part or answer:
            look = "solid" if takes_part else "dashed"
            said = word("answers" if row.id in heard else "has", value=value)
            means = word("means.heard") if row.id in heard else "" if takes_part else word("means.left-out")
            cell = replace(
                cell,
                text=str(value),
                look=look,
                colour=colour_of(value),
                lit=row.id in heard,
                said=said,
                means=means,
            )
        status = "" if moment.is_up(row.id) else "crashed"
        rows.append(replace(row, cells=row.cells | {str(number): cell}, status=status))
    columns = [
        replace(it, lit=at == number, foot=_outcome(answers[at - 1]) if at <= len(answers) else None)
        for at, it in enumerate(board.columns, start=1)
    ]
    return replace(board, columns=columns, rows=rows)


def paint_failed(store: Store, value: int, moment: Moment) -> Board:
    """Say in the legend why the write of this value has failed. The outcomes leave no room for a remark."""
    board, at = paint(store, moment), store.position_of(value)
    if not board.columns[at].foot:
        return board
    key = str(at + 1)
    holders = [row.id for row in board.rows if row.cells[key].text == str(value)]
    means = word("means.not-undone", count=len(holders), w=store.w)
    rows = [
        replace(row, cells=row.cells | {key: replace(row.cells[key], means=means)})
        if row.id in holders
        else row
        for row in board.rows
    ]
    return replace(board, rows=rows)


def _outcome(answer: dict[str, Any]) -> Note:
    if answer["outcome"] != "ok":
        return Note(say("quorum.fails"), tone="bad")
    return Note(f"→ {answer['result']}") if answer["op"] == "get" else Note("✓", tone="good")
