"""How a room comes back: its branches are computed again from what `persistence.py` wrote down.

Whatever made its history then makes it now (`docs/storage.md`, editions). Where that fails all the same, a
branch goes as far as it can be computed; then the room gets a new life, so that no page goes on in a history
that it has not seen, and what was written down of it stays in the file under another name.

So it is with a room of which a keyframe lacks data, as those of commits c9fedb2 to 90e53e7 may: its branches
are computed from as far back as their commands go, however long that takes.
"""

import asyncio
import json
import logging
import time
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from functools import partial
from itertools import zip_longest
from typing import Any

from msgspec.json import decode

from app.rooms.actions import Action
from app.rooms.branch import Branch, Control
from app.rooms.persistence import StoredBranch, set_aside
from app.rooms.record import Record, new_life_id
from app.rooms.tree import Tree
from app.settings import Settings
from app.sim.config import ClusterConfig, read_journal_config
from app.sim.errors import Refused
from app.sim.keyframe import Unreadable, excerpts_in, is_whole, thaw
from app.sim.timeline import CHUNK, Journal, Timeline, weight_of
from app.storage.database import Database

log = logging.getLogger("quorumscope.rooms")

IS_TOUCHED = (
    "(EXISTS (SELECT 1 FROM branches WHERE room = rooms.id AND origin > 0)"
    " OR EXISTS (SELECT 1 FROM commands WHERE room = rooms.id AND substr(text, 1, 5) <> 'load '))"
)
"""Whether a room has a command, or has lost its oldest ones. The live room gives `load` by itself."""

NO_LIMIT = 2**62
"""SQLite takes an OFFSET only after a LIMIT."""

HISTORY_SECONDS = 1.0
"""Of computing, spent for the sake of history alone: a branch that needs more to get from an earlier
beginning to its latest keyframe begins there."""
NEIGHBOURS = 8
"""A branch whose parent is gone looks for a common past among so many that were restored before it."""
LACKING = "A keyframe of branch %s of room %s lacks data. What the commands still hold is computed again."

Keyframes = list[tuple[int, bytes]]
"""Each with the event after which it stands."""


@dataclass(frozen=True)
class StoredRoom:
    """The rows of one room."""

    id: str
    title: dict[str, str]
    config: dict[str, Any]
    token: bytes
    life: str
    branch: str
    branches_made: int
    branches: list[tuple[Any, ...]]
    commands: dict[str, Journal]
    keyframes: dict[str, Keyframes]
    actions: dict[str, list[tuple[int, str]]]
    """By branch, with their numbers."""


@dataclass(frozen=True)
class RecoveredRoom:
    record: Record
    stored_branches: dict[str, StoredBranch] | None
    """What the database has of its branches; None: nothing that is still true."""


async def read_room(database: Database, id: str) -> StoredRoom | None:
    rooms = await database.read("SELECT title, config, token, life, branch, made FROM rooms WHERE id = ?", id)
    if not rooms:
        return None
    title, config, token, life, branch, made = rooms[0]
    keyframes: dict[str, Keyframes] = {}
    for name, seq, data in await database.read(
        "SELECT branch, seq, data FROM keyframes WHERE room = ? ORDER BY branch, seq", id
    ):
        keyframes.setdefault(name, []).append((seq, data))
    actions: dict[str, list[tuple[int, str]]] = {}
    for name, number, data in await database.read(
        "SELECT branch, number, data FROM actions WHERE room = ? ORDER BY branch, number", id
    ):
        actions.setdefault(name, []).append((number, data))
    branches = await database.read(
        "SELECT id, parent, fork_seq, fork_time, private, playing, speed, whole, origin, seq, time, control"
        " FROM branches WHERE room = ? ORDER BY rowid",
        id,
    )
    journal = "SELECT seq, time, text FROM commands WHERE room = ? AND branch = ? ORDER BY seq"
    # One query for each branch: together they can have millions of rows.
    commands = {row[0]: await database.read(journal, id, row[0]) for row in branches}
    return StoredRoom(
        *(id, json.loads(title), json.loads(config), token, life, branch, made),
        *(branches, commands, keyframes, actions),
    )


async def old_rooms(database: Database, awake: list[str], since: float, most: int) -> list[str]:
    """Return the sleeping rooms to delete.

    A room goes if it has not been used since then, or if it is untouched and more than `most` sleep. The
    rooms of classes stay, and are not counted. `awake` must not be empty.
    """
    sleeping = (
        f"FROM rooms WHERE id NOT IN ({', '.join('?' * len(awake))})"
        " AND id NOT IN (SELECT id FROM needed WHERE what = 'room')"
    )
    expired = await database.read(f"SELECT id {sleeping} AND used < ?", *awake, since)
    recent = f"{sleeping} AND used >= ?"
    ((touched,),) = await database.read(f"SELECT count(*) {recent} AND {IS_TOUCHED}", *awake, since)
    surplus = await database.read(
        f"SELECT id {recent} AND NOT {IS_TOUCHED} ORDER BY used DESC LIMIT {NO_LIMIT} OFFSET ?",
        *(*awake, since, max(0, most - touched)),
    )
    return [id for (id,) in expired + surplus]


async def is_untouched(database: Database, id: str) -> bool:
    """Return whether nothing of anybody's is in a stored room, and no class needs it."""
    return not await database.read(
        "SELECT 1 FROM needed WHERE what = 'room' AND id = ?"
        f" UNION ALL SELECT 1 FROM rooms WHERE id = ? AND {IS_TOUCHED}",
        *(id, id),
    )


async def recover_room(database: Database, id: str, settings: Settings) -> RecoveredRoom | None:
    """Return the room with this id, or None if it is not in the database. What cannot be computed again in
    whole is set aside."""
    stored = await read_room(database, id)
    if stored is None:
        return None
    found = await asyncio.to_thread(recover, stored, settings)
    if found.stored_branches is None:
        log.error("What was written down of room %s is kept as %s.", id, set_aside(database, id, stored.life))
    return found


def recover(stored: StoredRoom, settings: Settings) -> RecoveredRoom:
    """Recover a room from what was stored. That takes seconds at most, and touches nothing that others
    use."""
    config = read_journal_config(stored.config)
    life, known = new_life_id(), None
    try:
        branches = _Branches(stored, config, settings)
        tree, restored = branches.restore()
        if branches.is_complete:
            life, known = stored.life, restored
    except (Refused, Unreadable) as error:
        log.error("Room %s begins anew, for its history cannot be computed again: %s", stored.id, error)
        tree = Tree(Branch("b1", Timeline(config, settings.max_events)), settings.max_branches)
    return RecoveredRoom(Record(stored.id, stored.title, config, tree, stored.token, life), known)


@dataclass
class _Branches:
    room: StoredRoom
    config: ClusterConfig
    settings: Settings
    is_complete: bool = True
    """Every branch was computed from as far back as it is written down."""
    keyframes: dict[str, Keyframes] = field(default_factory=dict)
    lacking: dict[str, Keyframes] = field(default_factory=dict)
    other_configs: dict[str, ClusterConfig] = field(default_factory=dict)
    """Those of branches from before an upgrade, by their text."""

    def restore(self) -> tuple[Tree, dict[str, StoredBranch]]:
        self._sort_keyframes()
        made: dict[str, Branch] = {}
        kept: dict[str, StoredBranch] = {}
        for row in self.room.branches:
            made[row[0]], kept[row[0]] = self._branch(row, made)
        current = made.get(self.room.branch)
        if current is None:
            raise Refused("unknown-branch", branch=self.room.branch)
        tree = Tree(current, self.settings.max_branches)
        tree.hold(made.values(), self.room.branches_made)
        return tree, kept

    def _branch(self, row: tuple[Any, ...], made: dict[str, Branch]) -> tuple[Branch, StoredBranch]:
        id, parent, fork_seq, fork_time, private, playing, speed, whole, origin, seq, time, control = row
        commands = self.room.commands.get(id, [])
        bases = [0] * whole + [base for base, _ in self.keyframes.get(id, [])]
        config = self._config_in(control)
        made = {name: it for name, it in made.items() if it.timeline.config is config}
        above = made.get(parent)
        begun = bases[0] if bases else origin
        forked = above if above and begun <= fork_seq and _remembers(above, fork_seq) else None
        fork: tuple[int, int | None] = (fork_seq, fork_time)
        if forked is None and whole:
            forked, common = _longest_common_past(list(made.values())[-NEIGHBOURS:], commands, seq)
            fork = (common, None)
        beginnings = self._beginnings(id, config, whole, forked, fork, None if origin else commands)
        line = self._line(id, beginnings, commands, (seq, time))
        branch = Branch(id, line, fork_seq=fork_seq, fork_time=fork_time, private=bool(private))
        branch.parent, branch.playing, branch.speed = parent, bool(playing), speed
        since = [entry for entry in commands if entry[0] >= max(bases, default=0)]
        told = commands[-1][0] if commands else -1
        stored = StoredBranch(bases, told, len(since), weight_of(since), origin, weight_of(commands))
        self._restore_actions(branch, stored, control)
        return branch, stored

    def _config_in(self, control: str | None) -> ClusterConfig:
        text = decode(control, type=Control).config if control else ""
        if text and text not in self.other_configs:
            self.other_configs[text] = read_journal_config(json.loads(text))
        return self.other_configs.get(text, self.config)

    def _restore_actions(self, branch: Branch, stored: StoredBranch, control: str | None) -> None:
        """Earlier formats have stored no authors, so the commands of their branches cannot be undone."""
        rows = self.room.actions.get(branch.id, [])
        stored.actions = branch.actions = tuple(decode(data, type=Action) for _, data in rows)
        stored.first_action = rows[0][0] if rows else 0
        if control is not None:
            branch.control = decode(control, type=Control)
        elif branch.timeline.journal:
            branch.note_action()

    def _sort_keyframes(self) -> None:
        """Separate the keyframes that lack data: they are for branches that have no other beginning."""
        for id, keyframes in self.room.keyframes.items():
            found: tuple[Keyframes, Keyframes] = ([], [])
            for keyframe in keyframes:
                found[is_whole(keyframe[1])].append(keyframe)
            self.lacking[id], self.keyframes[id] = found
            if self.lacking[id]:
                log.error(LACKING, id, self.room.id)
                self.is_complete = False

    def _line(
        self,
        id: str,
        beginnings: Iterable[Callable[[], Timeline]],
        commands: Journal,
        end: tuple[int | None, int],
    ) -> Timeline:
        """Return the run from the earliest beginning that leads to its end, or else as far as the last
        beginning leads."""
        line: Timeline | None = None
        for line in self._start_branch(id, beginnings, commands):
            try:
                _run_to_present(line, commands, *end)
                return line
            except Refused as error:
                self._note_failure(id, error)
        if line is None:
            raise Unreadable("it has no beginning")
        return line

    def _start_branch(
        self, id: str, beginnings: Iterable[Callable[[], Timeline]], commands: Journal
    ) -> Iterator[Timeline]:
        """Yield the branch at or after its latest keyframe, with as much history as is soon computed; then,
        should that not do, from the beginnings from which it takes longer."""
        keyframes = self.keyframes.get(id, [])
        latest = keyframes[-1][0] if keyframes else 0
        slow: list[Timeline] = []
        for begin in beginnings:
            try:
                line = begin()
                if _run_if_quick(latest, line, commands):
                    yield line
                else:
                    slow.append(line)
            except (Refused, Unreadable) as error:
                self._note_failure(id, error)
        yield from slow

    def _note_failure(self, id: str, error: Exception) -> None:
        log.error("Branch %s of room %s cannot be computed again: %s", id, self.room.id, error)
        self.is_complete = False

    def _beginnings(
        self,
        id: str,
        config: ClusterConfig,
        whole: int,
        forked: Branch | None,
        fork: tuple[int, int | None],
        journal: Journal | None,
    ) -> Iterator[Callable[[], Timeline]]:
        """Yield functions that make the beginning of a branch, the earliest first. `journal` has all
        commands, if they are there from the beginning of everything."""
        if forked is not None:
            yield lambda: forked.timeline.fork(*fork)
        if whole:
            yield lambda: Timeline(config, self.settings.max_events)
        for _, data in self.keyframes.get(id, []):
            yield partial(self._forked_from, config, data, journal)
        if self.lacking.get(id):
            if journal is not None and not whole:
                yield lambda: Timeline(config, self.settings.max_events)
            for _, data in self.lacking[id]:
                yield partial(self._forked_from, config, data, journal, lacking=True)

    def _forked_from(
        self, config: ClusterConfig, keyframe: bytes, journal: Journal | None, lacking: bool = False
    ) -> Timeline:
        sim = thaw(config, keyframe, lacking)
        before = None if journal is None else [entry for entry in journal if entry[0] < sim.seq]
        return Timeline.begin_at(config, sim, self.settings.max_events, before, excerpts_in(keyframe))


def _remembers(branch: Branch, seq: int) -> bool:
    return branch.timeline.oldest_event <= seq <= branch.timeline.head


def _longest_common_past(
    others: list[Branch], commands: Journal, end: int | None
) -> tuple[Branch | None, int]:
    """Return the branch that has run longest with the same commands, and the last event that it shares. The
    copies of a replaced branch would otherwise each compute its run again."""
    best, longest = None, 0
    for other in [it for it in others if it.timeline.oldest_event == 1]:
        pairs = zip_longest(commands, other.timeline.journal)
        differing = next((pair for pair in pairs if pair[0] != pair[1]), ())
        own_end = end or (commands[-1][0] if commands else 0)
        common = min(own_end, other.timeline.head, *(entry[0] for entry in differing if entry))
        if common > longest:
            best, longest = other, common
    return best, longest


def _run_if_quick(seq: int, line: Timeline, commands: Journal) -> bool:
    """Run it on to that event, unless that takes too long."""
    end = time.thread_time() + HISTORY_SECONDS
    while line.head < seq:
        if time.thread_time() > end:
            return False
        until = min(seq, line.head + CHUNK)
        line.go_on([entry for entry in commands if line.head <= entry[0] < until], until, None)
    return True


def _run_to_present(line: Timeline, commands: Journal, seq: int | None, moment: int) -> None:
    """Run a branch to where it stood, or on to where it may have run."""
    later = [entry for entry in commands if entry[0] >= line.head]
    line.go_on(later, seq or line.head, None if seq is None else moment)
    if seq is None:
        line.advance(moment)
