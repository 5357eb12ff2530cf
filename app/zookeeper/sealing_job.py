"""Seals a room's past in a thread, while the room's gate is closed and its real clients go on.

The job seals copies of the branches, lets them catch up with what has happened meanwhile, and then puts them
in the place of the originals.

    LOADING ──► SEALING ◄──► CATCHING_UP
"""

from __future__ import annotations

import asyncio
import copy
import gc
import logging
import threading
import time
from bisect import bisect_left
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from enum import Enum, auto

from msgspec.structs import replace

from app.rooms.branch import Branch
from app.rooms.persistence import EVENTS
from app.rooms.rewriting import BranchRows, rows_of
from app.rooms.room import Room
from app.sim.errors import Refused
from app.sim.timeline import Timeline
from app.zookeeper.past_secrets import Check, DataSealer, PastSealer
from app.zookeeper.resealing import follow, reseal, survey_of
from app.zookeeper.room_secrets import Secrets
from app.zookeeper.sealing import sealed_marks

log = logging.getLogger("quorumscope.zookeeper")

SLICE_SECONDS, MAX_WAIT_SECONDS = 0.02, 1.0
LAST_EVENTS, LAST_COMMANDS = 200, 3
"""The most that is left to catch up with on the event loop."""


class Stage(Enum):
    LOADING = auto()
    """The room has come from the database. Ids may change, so real clients wait."""
    SEALING = auto()
    CATCHING_UP = auto()
    """Real clients are slowed, so that the job is faster than they are."""


class Ended(Exception):
    """Nobody needs the job's result any more."""


@dataclass
class Rewrite:
    line: Timeline
    rows: BranchRows | None = None


class SealingJob:
    def __init__(self, room: Room, secrets: Secrets, stage: Stage) -> None:
        self.stage = stage
        self._room, self._secrets = room, secrets
        self._sealer = DataSealer(secrets, set())
        self._new_paths: set[str] = set()
        self._rewrites: dict[Timeline, Rewrite | None] = {}
        """By the room's own timeline. None: it has nothing to seal."""
        self._has_ended = False
        self._loop = asyncio.get_running_loop()
        self._slice_ends = 0.0

    def add_path(self, path: str) -> None:
        self._new_paths.add(path)

    def end(self) -> None:
        self._has_ended = True

    async def run(self) -> bool:
        """Return whether the past has changed."""
        thread = ThreadPoolExecutor(1, "sealing")  # of its own, so that no room waits for another's job
        try:
            while True:
                await self._do_round(thread)
                if self._has_sealed_all() and self._catch_up_if_near():
                    return self._replace_timelines()
                self.stage = Stage.CATCHING_UP if self._has_sealed_all() else Stage.SEALING
        except Ended:
            raise Refused("unknown-room", room=self._room.id) from None
        except Exception:
            log.exception("The secrets of room %s cannot be sealed, so nobody is shown it.", self._room.id)
            raise
        finally:
            self.end()
            thread.shutdown(wait=False)

    def _has_sealed_all(self) -> bool:
        return not self._new_paths and all(
            it.timeline in self._rewrites for it in self._room.tree.with_spare()
        )

    async def _do_round(self, thread: ThreadPoolExecutor) -> None:
        self._sealer.paths |= self._new_paths
        self._new_paths = set()
        copies: dict[Timeline, Branch] = {}
        for branch in self._room.tree.with_spare():
            line = branch.timeline
            twin = copies[line] = copy.copy(branch)
            twin.timeline, twin.actions = line.fork(line.head, line.time), ()
            await asyncio.sleep(0)
        await self._loop.run_in_executor(thread, self._rewrite, copies)
        if self._has_ended:
            raise Ended

    # -- in the thread ---------------------------------------------------------------------------------------

    def _check(self) -> None:
        """Wait for a turn of the event loop after each slice, so that the two do not compete for long."""
        if time.monotonic() > self._slice_ends:
            gc.collect(1)  # little by little: a collection of many slices' objects would stop all threads
            has_turned = threading.Event()
            self._loop.call_soon_threadsafe(has_turned.set)
            has_turned.wait(MAX_WAIT_SECONDS)
            self._slice_ends = time.monotonic() + SLICE_SECONDS
        if self._has_ended:
            raise Ended

    def _rewrite(self, copies: dict[Timeline, Branch]) -> None:
        for original, branch in copies.items():
            if rewrite := self._catch_up(original, branch.timeline, self._check):
                branch.timeline = rewrite.line
        if self.stage is not Stage.CATCHING_UP:
            self._seal(copies)
        for original, branch in copies.items():
            rewrite = self._rewrites.get(original)
            is_needed = rewrite and (not rewrite.rows or rewrite.line.head > rewrite.rows.head + EVENTS)
            if rewrite and is_needed and self._room.persistence:
                rewrite.rows = rows_of(self._room.record, branch)

    def _seal(self, copies: dict[Timeline, Branch]) -> None:
        branches = list(copies.values())
        if self.stage is Stage.LOADING:
            paths = survey_of(branches, self._check).protected_paths()
            self._secrets.note_sealed(paths)
            self._sealer = PastSealer(self._secrets, paths | self._sealer.paths)
        changed = reseal(branches, self._sealer, self._check)
        for original, branch in copies.items():
            if branch in changed:
                self._rewrites[original] = Rewrite(branch.timeline)
            else:
                self._rewrites.setdefault(original, None)

    def _catch_up(self, original: Timeline, present: Timeline, check: Check) -> Rewrite | None:
        """Run a sealed branch on to the present. If it does not get there, it is to be sealed anew."""
        rewrite = self._rewrites.get(original)
        if rewrite is not None:
            try:
                follow(rewrite.line, present, present.journal, check)
            except Refused:
                del self._rewrites[original]
                return None
        return rewrite

    # -- the end, on the event loop --------------------------------------------------------------------------

    def _changed_branches(self) -> dict[Branch, Rewrite]:
        return {it: found for it in self._room.tree.with_spare() if (found := self._rewrites[it.timeline])}

    def _catch_up_if_near(self) -> bool:
        lags = [(it.timeline, rewrite.line.head) for it, rewrite in self._changed_branches().items()]
        events = sum(line.head - head for line, head in lags)
        commands = sum(len(line.journal) - bisect_left(line.journal, (head, 0, "")) for line, head in lags)
        is_near = events <= LAST_EVENTS and commands <= LAST_COMMANDS
        return is_near and all(self._catch_up(line, line, lambda: None) for line, _ in lags)

    def _replace_timelines(self) -> bool:
        changed, persistence = self._changed_branches(), self._room.persistence
        for branch, rewrite in changed.items():
            branch.catch_up()
            branch.timeline = rewrite.line
            self._seal_what_is_told(branch)
            if persistence is not None and rewrite.rows is not None:
                rewrite.rows.replace_in(persistence, branch.id)
        self._room.keep()
        return bool(changed)

    def _seal_what_is_told(self, branch: Branch) -> None:
        """Seal the marks, and end a story that may quote the data: any but that of the protection itself."""
        seal = (self._sealer.for_copies() if branch.private else self._sealer).command
        branch.actions = tuple(replace(it, marks=sealed_marks(it.marks, seal)) for it in branch.actions)
        branch.arrangement = branch.arrangement and sealed_marks(branch.arrangement, seal)
        if (story := branch.story) is not None and story.steps:
            told = [
                text for seq, _, text in branch.timeline.journal if story.origin and seq >= story.origin.since
            ]
            if not told or any("setacl" not in text.lower() for text in told):
                branch.tell(None)
