"""Raft's logs on a board: those of a question, and those of a run with each server's part in the election."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Literal

from msgspec.structs import replace

from app.learn.practice.board import (
    Board,
    BoardCell,
    BoardRow,
    Note,
    colour_of,
    down_row,
    numbered,
    spots,
    told_row,
    with_losses,
    word,
)
from app.learn.practice.frames import Moment, Staged, breaking, showing
from app.learn.practice.raft.logs import Log, Logs, cell_id, majority, starts_with
from app.learn.practice.text import Text, say

Told = Literal["", "before", "now"]


def cells_of(name: str, log: Log, first: int = 1) -> dict[str, BoardCell]:
    return {
        str(index): BoardCell(str(term), "solid", colour_of(term), cell_id(name, index))
        for index, term in enumerate(log, start=first)
    }


def logs_board(rows: list[BoardRow], remark: Note | None = None, lit: int = 0) -> Board:
    rows = [row if row.cells or row.note else replace(row, note=Note("", say("empty"))) for row in rows]
    return Board("logs", numbered(rows, lit), rows, word("index"), remark, "term")


def board_of(logs: Logs, down: Collection[str] = ()) -> Board:
    return logs_board(
        [(down_row if name in down else BoardRow)(name, cells_of(name, logs[name])) for name in logs]
    )


def losing(staged: Staged, entry: Log, was_told: bool = False) -> Staged:
    """Return a run that ends by marking where this entry was. It is given as the log up to it. The loss is
    harm only if a client was told of the entry."""
    index, term = str(len(entry)), str(entry[-1])

    def was_there(key: str, cell: BoardCell) -> bool:
        return key == index and term == (cell.text if cell.look == "doomed" else cell.sub)

    end, before = (breaking, "promise.entry") if was_told else (showing, "claim.safe")
    return end(
        staged,
        word("found.lost", index=index, term=term),
        lambda board: spots(board, was_there),
        word(before, index=index),
    )


def log_at(moment: Moment, node: str) -> Log:
    return tuple(entry["term"] for entry in moment.state(node)["log"])


def _votes(moment: Moment, leader: str, term: int) -> int:
    """Count its own vote and all that have arrived. The leader itself stops counting at a majority."""
    replies = moment.delivered("RequestVoteReply")
    return 1 + len({by for by, to, it in replies if (to, it["term"]) == (leader, term) and it["voteGranted"]})


@dataclass(frozen=True)
class Painter:
    logs: Logs
    """Those of the question."""
    nodes: Mapping[str, str]
    watched: Log = ()
    """The entry that the run is about, as the log up to it."""
    is_goal: bool = False
    """Whether the run begins before the question's logs, which are outlines until they are reached."""
    told: Told = ""
    """When a client is told that the watched entry is committed: before the run, or by its leader."""

    def __call__(self, moment: Moment) -> Board:
        rows = [self._row(moment, name) for name in self.logs]
        if self.told == "before" or (self.told and any(moment.rules("answer"))):
            rows.append(told_row(str(len(self.watched))))
        return logs_board(rows, self._remark(moment), len(self.watched))

    def _row(self, moment: Moment, name: str) -> BoardRow:
        node = self.nodes[name]
        cells, role = self._cells(moment, name), moment.state(node)["role"]
        if not moment.is_up(node):
            return down_row(name, cells)
        if role == "leader":
            term = word("term", term=moment.state(node)["currentTerm"])
            return BoardRow(name, cells, Note(word("leader"), term), standing="leads")
        if name == self._candidate(moment):
            term = word("term", term=moment.state(node)["currentTerm"])
            return BoardRow(name, cells, Note(word("candidate"), term), standing="looks")
        return BoardRow(name, cells, self._vote(moment, node))

    def _cells(self, moment: Moment, name: str) -> dict[str, BoardCell]:
        """Light the watched entry, or else the last one while voters compare it."""
        log, asked = log_at(moment, self.nodes[name]), cells_of(name, self.logs[name])
        cells = cells_of(name, log)
        lit = self.watched or (log if self._candidate(moment) else ())
        if lit and starts_with(log, lit):
            cells[str(len(lit))] = replace(cells[str(len(lit))], lit=True)
        if self.is_goal:
            return {
                key: replace(cell, look="hollow", means=word("means.goal")) for key, cell in asked.items()
            } | cells
        return with_losses(cells, asked)

    def _candidate(self, moment: Moment) -> str:
        """Return who stands in the latest term, or nothing."""
        states = {name: moment.state(node) for name, node in self.nodes.items()}
        latest = max(it["currentTerm"] for it in states.values())
        standing = (
            name for name, it in states.items() if (it["role"], it["currentTerm"]) == ("candidate", latest)
        )
        return next(standing, "")

    def _vote(self, moment: Moment, node: str) -> Note | None:
        """Return its answer in the latest election, and the term in which it last led."""
        answer, led = None, None
        for who, rule, data in moment.rules(
            "start-election", "vote-granted", "vote-denied-log", "become-leader"
        ):
            if rule == "start-election":
                answer = None
            elif who == node and rule == "become-leader":
                led = word("led", term=data["term"])
            elif who == node:
                answer = rule
        if answer == "vote-denied-log":
            return Note(word("refuses"), word("newer-log"), "bad")
        if answer:
            return Note(word("votes-yes"), led or self._last_terms(moment, node), "good")
        return Note("", led) if led else None

    def _last_terms(self, moment: Moment, voter: str) -> Text | str:
        """Return the last terms that a voter compares, while its own is the older one."""
        own = log_at(moment, voter)
        other = log_at(moment, moment.state(voter)["votedFor"] or voter)
        other = tuple(term for term in other if term < moment.state(voter)["currentTerm"])
        if own and other and own[-1] < other[-1]:
            return word("older-term", own=own[-1], other=other[-1])
        return ""

    def _remark(self, moment: Moment) -> Note | None:
        if candidate := self._candidate(moment):
            have, need = len(moment.state(self.nodes[candidate])["votes"]), majority(len(self.logs))
            return Note(word("votes", have=have, need=need), tone="bad" if moment.is_last else "")
        if not self.watched:
            won = [(who, data["term"]) for who, _, data in moment.rules("become-leader")]
            if not won or self.is_goal:
                return None
            return Note(word("votes", have=_votes(moment, *won[-1]), need=majority(len(self.logs))))
        had = sum(starts_with(log, self.watched) for log in self.logs.values())
        has = sum(starts_with(log_at(moment, node), self.watched) for node in self.nodes.values())
        if not had:
            return (
                Note(word("copies", index=len(self.watched), term=self.watched[-1], had=has)) if has else None
            )
        key = "copies" if had == has else "copies.now"
        text = word(key, index=len(self.watched), term=self.watched[-1], had=had, has=has)
        return Note(text, tone="" if has else "bad")
