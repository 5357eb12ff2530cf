"""The servers of a program's run on a board: the leader, and what each client's server has applied."""

from __future__ import annotations

from functools import cached_property
from itertools import accumulate, pairwise

from msgspec.structs import replace

from app.learn.practice.board import Board, BoardCell, BoardRow, Column, Note, colour_of, word
from app.learn.practice.text import Text, plain, say
from app.learn.practice.zookeeper.model import (
    WRITES,
    Entry,
    Program,
    Schedule,
    Search,
    Session,
    State,
    Variant,
)

LEADER, WATCH = "leader", "watch"
WATCH_COLOUR = "era-6"
BUILT_IN = ("/", "/zookeeper")


def _say(key: str, /, **params: object) -> Text:
    return say(f"zookeeper-program.board.{key}", **params)


def _for_calls(numbers: list[int]) -> Text:
    return _say("for-calls", calls=numbers)


def _watch(session: Session) -> BoardCell:
    if session.watches:
        return BoardCell(_say("watch.set"), "solid", WATCH_COLOUR)
    if session.events:
        return BoardCell(_say("watch.set"), "doomed", said=_say("watch.gone"), means=_say("watch.gone"))
    return BoardCell(_say("watch.unset"), "none")


class Replay:
    """Follows a schedule. A server applies each write at once, unless a later read needs it to lag. With
    `is_slow`, it applies a write only when a call of its client needs that."""

    def __init__(
        self, program: Program, schedule: Schedule, variant: Variant = "real", is_slow: bool = False
    ) -> None:
        self.program, self.schedule, self._search = program, schedule, Search(program, variant)
        self._is_slow = is_slow
        first = self._search.first_state()
        self.states: list[State] = [
            *accumulate(schedule, lambda state, move: self._search.run(state, *move), initial=first)
        ]

    @property
    def events(self) -> list[tuple[str, ...]]:
        """What each client's watches report in the end."""
        return [self._session(client, len(self.schedule), False).events for client in self._clients]

    @property
    def _clients(self) -> range:
        return range(1, self.program.clients + 1)

    @cached_property
    def _paths(self) -> list[str]:
        return sorted({it.path for entry in self.states[-1].log for it in entry.znodes} - {*BUILT_IN})

    def board(self, count: int | None) -> Board:
        """Return the servers after `count` calls, or with None once all have caught up."""
        done = len(self.schedule) if count is None else count
        log = self.states[done].log
        rows = [BoardRow(LEADER, self._znodes(log[-1]), name=word("leader"), standing="leads")]
        sessions = {client: self._session(client, done, count is not None) for client in self._clients}
        rows += [self._server(client, done, it) for client, it in sessions.items()]
        rows += [self._watcher(client, sessions[client]) for client in self.program.watchers]
        rows += [
            row for client, it in sessions.items() for row in self._on_their_way(client, log, it.applied)
        ]
        columns = [Column(path, path) for path in self._paths]
        if self.program.watchers:
            columns.append(Column(WATCH, _say(WATCH)))
        return Board("state", columns, rows)

    def firing(self, client: int, applied: int) -> list[int]:
        """Return the numbers of the calls that fire a client's watches, among the first `applied` writes."""
        calls, log = self.program.calls, self.states[-1].log
        writes = [number for number, (at, _) in enumerate(self.schedule, start=1) if calls[at].verb in WRITES]

        def fires(entry: int) -> bool:
            last = [it for state in self.states if (it := state.sessions[client - 1]).applied < entry][-1]
            before, after = (self._search.catch_up(last, log, it) for it in (entry - 1, entry))
            return before.events != after.events

        return [number for entry, number in enumerate(writes[:applied], start=1) if fires(entry)]

    def _watcher(self, client: int, session: Session) -> BoardRow:
        """Return a client with the events that it has got, and the changes that found its watch used up."""
        cells, told = {}, self.firing(client, session.applied)
        watched = Replay(self.program, self.schedule, "watch-stays").firing(client, session.applied)
        if told:
            text = _say("events", count=len(session.events))
            cells[WATCH] = BoardCell(text, "solid", WATCH_COLOUR, sub=_for_calls(told))
        untold = [it for it in watched if it not in told]
        note = Note(_say("untold"), _for_calls(untold), "bad") if untold else None
        return BoardRow(f"c{client}", cells, note, standing="client")

    def commits(self, count: int) -> list[tuple[str, str]]:
        """Return the commits that have changed a server with the last of `count` calls, from row to row."""

        def is_changed(client: int) -> bool:
            old, new = (self._session(client, it, True).applied for it in (count - 1, count))
            return any(it.changes for it in self.states[count].log[old + 1 : new + 1])

        return [(LEADER, f"n{client}") for client in self._clients if is_changed(client)]

    def queued(self, count: int) -> list[Board]:
        """Return the servers while the last of `count` calls, a sync or a write, waits for the leader's
        message: behind the earlier commits if the server lags, and then first in line."""
        call, before = self.program.calls[self.schedule[count - 1][0]], self.states[count - 1]
        client, board = call.client, self.board(count)
        kind, session = "sync" if call.verb == "sync" else "write", before.sessions[client - 1]
        boards, paths = [], [call.path] if call.path in self._paths else self._paths
        for it in dict.fromkeys((session, self._search.catch_up(session, before.log, len(before.log) - 1))):
            note = Note(_say("waiting", client=f"c{client}"), _say(f"waiting.{kind}"))
            server = replace(self._server(client, count, it), note=note)
            ahead = self._on_their_way(client, before.log, it.applied)
            last = BoardRow(
                f"last-{client}",
                {path: BoardCell(_say(f"cell.{kind}"), "hollow") for path in paths[:1]},
                Note(_say("last" if ahead else "next"), _say("same-queue") if ahead else ""),
                _say("to", server=server.id),
                standing="message",
            )
            own = {row.id: row for row in (server, self._watcher(client, it))}
            rows = [own.get(row.id, row) for row in board.rows]
            boards.append(replace(board, rows=[*rows, *ahead, last], remark=Note(_say("in-order"))))
        return boards

    def _on_their_way(self, client: int, log: tuple[Entry, ...], applied: int) -> list[BoardRow]:
        """Return a row for the commits that a server has not applied, with their values and writers."""
        states = [*map(self._znodes, log[applied:])]
        if len(states) == 1:
            return []
        cells = {
            path: BoardCell(plain(values), "hollow", means=_say("means.on-the-way"))
            for path in self._paths
            if (values := [new[path].text for old, new in pairwise(states) if new[path] != old[path]])
        }
        writers = [
            f"c{it.client}" for at, _ in self.schedule if (it := self.program.calls[at]).verb in WRITES
        ]
        by = _say("written-by", clients=sorted({*writers[applied : len(log) - 1]}))
        note = Note(_say("commits", count=len(states) - 1), by)
        return [BoardRow(f"to-{client}", cells, note, _say("to", server=f"n{client}"), standing="message")]

    def _session(self, client: int, count: int, holds_last: bool) -> Session:
        """With `holds_last`, the server of the latest call is shown as it has answered."""
        state, calls = self.states[count], self.program.calls
        if holds_last and (self._is_slow or (count and calls[self.schedule[count - 1][0]].client == client)):
            return state.sessions[client - 1]
        later = [applied for at, applied in self.schedule[count:] if calls[at].client == client]
        return self._search.catch_up(state.sessions[client - 1], state.log, min([len(state.log) - 1, *later]))

    def _znodes(self, entry: Entry) -> dict[str, BoardCell]:
        cells = {path: BoardCell("–", "none", said=_say("missing")) for path in self._paths}
        for it in entry.znodes:
            if it.path in cells:
                text = it.data or (_say("owned", client=f"c{it.owner}") if it.owner else _say("exists"))
                cells[it.path] = BoardCell(text, "solid", colour_of(it.version + 1))
        return cells

    def _server(self, client: int, count: int, session: Session) -> BoardRow:
        log = self.states[count].log
        cells, name = self._znodes(log[session.applied]), f"c{client}"
        calls = [it for at, _ in self.schedule[:count] if (it := self.program.calls[at]).client == client]
        if any(it.watch for it in calls):
            cells[WATCH] = _watch(session)
        note = Note("", _say("serves", client=name))
        if calls and calls[-1].verb in ("disconnect", "close"):
            note = Note(_say("left", client=name), _say(f"session.{calls[-1].verb}"))
        elif behind := len(log) - 1 - session.applied:
            note = Note(_say("behind", count=behind), note.sub)
            if self._is_slow and (fences := [it.verb for it in calls if it.verb in (*WRITES, "sync")]):
                note = Note(_say("has-all"), _say("has-all.call", client=name, verb=fences[-1]))
        return BoardRow(f"n{client}", cells, note)
