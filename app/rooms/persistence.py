"""How a room is written down: its configuration, its branches, and the commands that were given in each.

A branch that stands is written down where it stands. One that runs is written down with a moment a little
ahead: nobody has been shown anything beyond it. Without a command the run up to there can only be what it
will be, so whoever comes back after a crash has seen a beginning of what is brought back.

From time to time the branch itself is written down, as a keyframe, so that it is back soon. Its commands stay
as long as a link could hold them all; then those before the last keyframe but one are forgotten. A keyframe
counts once it has been read back and compared with the branch. For a large one that is a job in a thread.
"""

import asyncio
import json
import logging
import time
from bisect import bisect_left
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field

from msgspec.json import encode

from app.rooms.actions import Actions, count_shared
from app.rooms.branch import Branch
from app.rooms.frozen_keyframe import FrozenKeyframe
from app.rooms.record import Record
from app.rooms.tree import SPARE
from app.rooms.write_barrier import WriteBarrier
from app.sim.simulation import Simulation
from app.sim.timeline import Journal, Timeline, weight_of
from app.storage.database import Database, Value

log = logging.getLogger("quorumscope.rooms")

AHEAD = 2.0
"""Seconds on the wall that a running branch may go on before it is written down again."""
EVENTS, COMMANDS, WRITTEN = 20_000, 5_000, 1_000_000
"""So many events, commands, or bytes of commands after one keyframe there is another: a few seconds' work to
bring it back, or less."""
PAST_EVENTS = 5_000
"""A shared branch of a long run is stored with this much of its past, so that its last action can still be
explained after a restart."""
LINKED = 2_000_000
"""Bytes of a whole journal that are kept for the sake of links: no larger one is opened."""
SHARE = 0.25
"""At most so much of the time is spent on keyframes."""
LARGE_KEPT = 3
"""Large keyframes that stay encoded in memory, for new branches."""
AGAIN = 600.0
"""Seconds until another keyframe is tried after one that was not the branch."""
NO_KEYFRAME = "Branch %s of room %s would come back otherwise from a keyframe (%s): its commands are kept."

ROOM = """INSERT INTO rooms (id, title, config, token, life, branch, made, used)
    VALUES (?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (id) DO UPDATE SET title = excluded.title,
    config = excluded.config, token = excluded.token, life = excluded.life,
    branch = excluded.branch, made = excluded.made, used = excluded.used"""
BRANCH = """INSERT INTO branches (room, id, parent, fork_seq, fork_time, private, playing, speed, whole,
    origin, control, seq, time) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
    ON CONFLICT (room, id) DO UPDATE SET fork_seq = excluded.fork_seq, fork_time = excluded.fork_time,
    parent = excluded.parent, playing = excluded.playing, speed = excluded.speed, whole = excluded.whole,
    origin = excluded.origin, control = excluded.control, seq = excluded.seq, time = excluded.time"""
COMMAND = "INSERT INTO commands (room, branch, seq, time, text) VALUES (?, ?, ?, ?, ?)"
ACTION = "INSERT INTO actions (room, branch, number, data) VALUES (?, ?, ?, ?)"
OF_BRANCHES = ("commands", "keyframes", "actions")
"""The tables whose rows belong to a branch."""
KEYFRAME = "INSERT INTO keyframes (room, branch, seq, data) VALUES (?, ?, ?, ?)"

Row = tuple[Value, ...]


@dataclass
class StoredBranch:
    """The part of a branch that the database has."""

    bases: list[int]
    """From where it can be brought back: its beginning (0), or keyframes; two at most, the older first."""
    last_command: int = -1
    """The event after which the latest command was given."""
    commands: int = 0
    """Those after the latest base, and their bytes."""
    journal_bytes: int = 0
    origin: int = 0
    """The event after which its stored commands begin, and the bytes of them all."""
    weight: int = 0
    promised: int = 0
    """Where it runs: the moment up to which it may be shown. 0: it stands."""
    row: Row = ()
    next_keyframe: float = 0.0
    actions: Actions = ()
    first_action: int = 0
    """The number of the first of them."""


@dataclass
class Persistence:
    """Stores one room. Called after each change, it finds out by itself what is new."""

    record: Record
    barrier: WriteBarrier
    is_running: Callable[[Branch], bool]
    """Whether that branch's time goes by now."""
    database: Database
    branches: dict[str, StoredBranch] = field(default_factory=dict)
    row: Row = ()
    _frozen: list[FrozenKeyframe] = field(default_factory=list)
    """The latest keyframes. Copies that are taken at about the same time all begin with one of them."""
    _starts: dict[Timeline, FrozenKeyframe | None] = field(default_factory=dict)
    """The first keyframe of each new branch, if it needs one, until the branch is stored."""
    _job: asyncio.Task[None] | None = None
    """Encodes a large keyframe. A room has one such job at a time."""

    @property
    def has_running_branch(self) -> bool:
        """Return whether some branch is written down as running."""
        return any(kept.promised for kept in self.branches.values())

    def store_changes(self) -> None:
        present = {branch.id: branch for branch in self.record.tree.with_spare()}
        if self._awaits_keyframe(it for it in present.values() if it.id not in self.branches):
            for branch in [it for it in present.values() if it.id in self.branches]:
                self.store_branch(branch)
            return
        self._starts = {
            it.timeline: self._start_of(it) for it in present.values() if it.id not in self.branches
        }
        for name in [name for name in self.branches if name not in present]:
            del self.branches[name]
            forget_branch(self.database, self.record.id, name)
        row = room_row(self.record)
        if row != self.row:
            self.row = row
            self._write_behind_barrier(ROOM, *row)
        for branch in present.values():
            self.store_branch(branch)
        self.barrier.release()

    def store_branch(self, branch: Branch) -> None:
        kept = self.branches.get(branch.id)
        if kept is None:
            if self._awaits_keyframe([branch]) or self._has_waiting_start():
                return
            kept = self.branches[branch.id] = self._begin_branch(branch)
        self._store_commands(branch, kept)
        if branch.actions is not kept.actions:
            self._store_actions(branch, kept)
        events = branch.timeline.head - kept.bases[-1]
        much = events > EVENTS or kept.commands > COMMANDS or kept.journal_bytes > WRITTEN
        if much and time.monotonic() >= kept.next_keyframe and self._job is None:
            self._begin_at_keyframe(branch, kept)
        self._store_moment(branch, kept)

    # -- inside --------------------------------------------------------------------------------------

    def _write_behind_barrier(self, sql: str, *values: Value) -> None:
        """Write this, and hold back what viewers are told from now on until it is durable."""
        self.barrier.needed_write = self.database.write(sql, *values)

    def _awaits_keyframe(self, new: Iterable[Branch]) -> bool:
        """Return whether one of these new branches needs a keyframe that is not encoded yet. Until it is, the
        database keeps the room's former branches, and the room shows and acknowledges nothing."""
        waiting = [start for branch in new if (start := self._start_of(branch)) and start.is_waiting]
        if waiting:
            self.barrier.hold()
            if self._job is None:
                self._begin_job(waiting[0], lambda: None)
        return bool(waiting)

    def _has_waiting_start(self) -> bool:
        return any(start is not None and start.is_waiting for start in self._starts.values())

    def _start_of(self, branch: Branch) -> FrozenKeyframe | None:
        """Return the keyframe with which a new branch is stored. One with little behind it needs none."""
        line = branch.timeline
        start = self._starts.get(line)
        if start is None or start.seq < line.origin:
            is_long = line.origin or line.head > EVENTS or len(line.journal) > COMMANDS
            start = self._starts[line] = self._first_keyframe(branch) if is_long else None
        return start

    def _first_keyframe(self, branch: Branch) -> FrozenKeyframe:
        """Choose the moment from which a new branch of a long run is stored. A large keyframe that is encoded
        already may be somewhat older, because the room would have to wait for another."""
        line = branch.timeline
        is_copy = branch.private and branch.id != SPARE
        undoable = (it.seq for it in branch.actions if it.left is None and it.seq > line.head - EVENTS)
        seq = min([line.head - (0 if is_copy else PAST_EVENTS), *undoable])
        for known in reversed(self._frozen):
            is_near = (
                known.is_large and seq - EVENTS <= known.seq < seq and _has_few_commands(line, known.seq)
            )
            if is_near and line.keyframe_before(known.seq + 1) is known.keyframe:
                return known
        return self._freeze(_keyframe_near(line, seq), line)

    def _begin_branch(self, branch: Branch) -> StoredBranch:
        line, kept, start = branch.timeline, StoredBranch(bases=[0]), self._starts.pop(branch.timeline)
        if start is not None and (self._store_keyframe(branch, kept, start) or line.origin):
            kept.bases = [start.seq]  # where there is no keyframe, it comes back as a branch of another
            if line.origin or weight_of(line.journal) > LINKED:
                kept.origin, kept.last_command = start.seq, start.seq - 1
        return kept

    def _store_commands(self, branch: Branch, kept: StoredBranch) -> None:
        new = []
        for entry in reversed(branch.timeline.journal):
            if entry[0] <= kept.last_command:
                break
            new.append(entry)
        for seq, moment, text in reversed(new):
            self._write_behind_barrier(COMMAND, self.record.id, branch.id, seq, moment, text)
            kept.last_command = seq
            kept.weight += len(text)
            if seq >= kept.bases[-1]:
                kept.commands += 1
                kept.journal_bytes += len(text)

    def _store_actions(self, branch: Branch, kept: StoredBranch) -> None:
        """Write only what has changed, which is usually the last action, and the first one at the limit."""
        where, actions = (self.record.id, branch.id), branch.actions
        forgotten = next((i for i, it in enumerate(kept.actions) if actions and it is actions[0]), 0)
        same = count_shared(kept.actions[forgotten:], actions)
        first = kept.first_action + forgotten
        if same < len(kept.actions):
            sql = "DELETE FROM actions WHERE room = ? AND branch = ? AND (number < ? OR number >= ?)"
            self._write_behind_barrier(sql, *where, first, first + same)
        for number, action in enumerate(actions[same:], first + same):
            self._write_behind_barrier(ACTION, *where, number, encode(action).decode())
        kept.actions, kept.first_action = actions, first

    def _store_moment(self, branch: Branch, kept: StoredBranch) -> None:
        line, seq = branch.timeline, None
        in_time = False
        if self.is_running(branch):
            ahead = max(1, round(AHEAD * min(branch.speed, 1.0) * 1_000_000))
            in_time = line.time <= kept.promised
            if line.time > kept.promised - ahead // 2:
                kept.promised = line.time + ahead
            moment = kept.promised
        else:
            seq, moment, kept.promised = line.head, line.time, 0
        row = (
            *(self.record.id, branch.id, branch.parent, branch.fork_seq, branch.fork_time, branch.private),
            *(branch.playing, branch.speed, 0 in kept.bases, kept.origin, self._control_of(branch)),
            *(seq, moment),
        )
        if row != kept.row:
            if in_time and row[:-1] == kept.row[:-1]:
                self.database.write(BRANCH, *row)  # nobody has to wait for it yet
            else:
                self._write_behind_barrier(BRANCH, *row)
            kept.row = row

    def _control_of(self, branch: Branch) -> str:
        *control, _ = branch.control
        own = branch.timeline.config.text
        return encode(control if own == self.record.config.text else [*control, own]).decode()

    def _begin_at_keyframe(self, branch: Branch, kept: StoredBranch) -> None:
        """Store another keyframe: a small one at once, and a large one when it is encoded."""
        line = branch.timeline
        frozen = self._freeze(line.sim.keyframe(), line)
        if not frozen.is_waiting:
            self._add_keyframe(branch, kept, frozen)
            return
        near = _keyframe_near(line, line.head)  # which new branches have in their history, too
        if kept.bases[-1] < near.seq < line.head:
            self._frozen.remove(frozen)
            frozen = self._freeze(near, line)

        def add() -> None:
            if self.branches.get(branch.id) is kept and branch.timeline is line:
                self._add_keyframe(branch, kept, frozen)

        self._begin_job(frozen, add)

    def _begin_job(self, frozen: FrozenKeyframe, then: Callable[[], None]) -> None:
        async def encode_and_store() -> None:
            try:
                if frozen.is_waiting:
                    await frozen.encode_in_thread()
            finally:
                self._job = None
            if not self.barrier.is_closed:
                then()
                self.store_changes()

        self._job = asyncio.create_task(encode_and_store())

    def _add_keyframe(self, branch: Branch, kept: StoredBranch, frozen: FrozenKeyframe) -> None:
        """Store another keyframe, and delete what came before the last but one."""
        if not self._store_keyframe(branch, kept, frozen):
            return
        kept.bases.append(frozen.seq)
        later = [it for it in _commands_since(branch.timeline, frozen.seq) if it[0] <= kept.last_command]
        kept.commands, kept.journal_bytes = len(later), weight_of(later)
        if len(kept.bases) > 2:
            del kept.bases[0]
            self._forget("keyframes", branch, kept.bases[0])
            if kept.origin or branch.timeline.origin or kept.weight > LINKED:
                self._forget("commands", branch, kept.bases[0])
                kept.origin = kept.bases[0]

    def _store_keyframe(self, branch: Branch, kept: StoredBranch, frozen: FrozenKeyframe) -> bool:
        """Write a moment of the branch down, if it comes back from that as it is."""
        if frozen.error:
            log.error(NO_KEYFRAME, branch.id, self.record.id, frozen.error)
        else:
            self.database.write(KEYFRAME, self.record.id, branch.id, frozen.seq, frozen.data)
        kept.next_keyframe = time.monotonic() + (AGAIN if frozen.error else frozen.seconds / SHARE)
        return not frozen.error

    def _freeze(self, keyframe: Simulation, line: Timeline) -> FrozenKeyframe:
        frozen = next((it for it in self._frozen if it.keyframe is keyframe), None)
        if frozen is None:
            frozen = FrozenKeyframe(keyframe, line)
            self._frozen = [*[it for it in self._frozen if it.is_large][-LARGE_KEPT:], frozen]
        return frozen

    def _forget(self, table: str, branch: Branch, before: int) -> None:
        self.database.write(
            f"DELETE FROM {table} WHERE room = ? AND branch = ? AND seq < ?",
            *(self.record.id, branch.id, before),
        )


def _keyframe_near(line: Timeline, seq: int) -> Simulation:
    """Return the history's keyframe before that event, or the present if much has been written since."""
    keyframe = line.keyframe_before(seq)
    return keyframe if keyframe and _has_few_commands(line, keyframe.seq) else line.sim.keyframe()


def _has_few_commands(line: Timeline, since: int) -> bool:
    return weight_of(_commands_since(line, since)) <= WRITTEN


def _commands_since(line: Timeline, seq: int) -> Journal:
    return line.journal[bisect_left(line.journal, (seq, 0, "")) :]


def room_row(room: Record) -> Row:
    unused = time.monotonic() - room.last_used
    return (
        room.id,
        json.dumps(room.title, ensure_ascii=False),
        room.config.text,
        room.token_hash,
        room.life,
        room.tree.current.id,
        room.tree.branches_made,
        (time.time() - unused) // 60 * 60,
    )


def forget_branch(database: Database, room: str, branch: str) -> None:
    for table in OF_BRANCHES:
        database.write(f"DELETE FROM {table} WHERE room = ? AND branch = ?", room, branch)
    database.write("DELETE FROM branches WHERE room = ? AND id = ?", room, branch)


def forget_room(database: Database, room: str) -> None:
    for table in (*OF_BRANCHES, "branches"):
        database.write(f"DELETE FROM {table} WHERE room = ?", room)
    database.write("DELETE FROM rooms WHERE id = ?", room)


def set_aside(database: Database, room: str, life: str) -> str:
    """Move everything that is stored of a room to another id, and return that id. It is kept until it is
    forgotten as any room that nobody uses."""
    aside = f"{room}.{life}"
    for table in (*OF_BRANCHES, "branches"):
        database.write(f"UPDATE {table} SET room = ? WHERE room = ?", aside, room)
    database.write("UPDATE rooms SET id = ? WHERE id = ?", aside, room)
    return aside
