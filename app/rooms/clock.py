"""How the time of a room's branches goes by: which of them run, and how fast."""

import logging
from collections.abc import Callable
from typing import Protocol

from app.rooms.branch import MAX, REALTIME, SLOWEST, Branch
from app.rooms.external import ExternalClients
from app.rooms.record import Record
from app.settings import Settings
from app.sim.faults import fault_in
from app.sim.trace import Event
from app.texts import LANGS

log = logging.getLogger("quorumscope.rooms")

LEAP_EVENTS = 100  # at speed `max`, between two looks at what else there is to do
MANY_BRANCHES, COPY_TICK_SECONDS = 40, 0.09
"""In a room with more branches, a private one advances in steps of at least this wall time. Pages stay 150 ms
behind, so they still move evenly."""
MAX_LEAD_US = 20_000_000
"""A branch that is this far ahead of a class's story gives up real time. Otherwise its history would lose the
story within a minute, while the class is still voting."""


class Publish(Protocol):
    def __call__(self, branch: Branch, events: list[Event], at_once: bool) -> None: ...


class Clock:
    """The clock of a room. `publish` is given what has happened; `stopped` is told of a branch that can go no
    further."""

    def __init__(
        self, record: Record, settings: Settings, publish: Publish, stopped: Callable[[Branch], None]
    ) -> None:
        self.external: list[ExternalClients] = []
        self._tree = record.tree
        self._room = record.id
        self._settings = settings
        self._publish = publish
        self._on_stopped = stopped

    @property
    def has_clients(self) -> bool:
        """Return whether external clients are connected, or have left sessions that must still expire."""
        return any(clients.has_clients for clients in self.external)

    def may_be_held(self, branch: Branch) -> bool:
        """Return whether a branch can wait for a story, and a copy of it can tell its future."""
        return branch.cluster.is_cheap_to_copy and not self._has_clients_on(branch)

    def _has_clients_on(self, branch: Branch) -> bool:
        return branch is self._tree.current and any(clients.are_present for clients in self.external)

    @property
    def is_waited_for(self) -> bool:
        """Return whether external clients would notice if time went on in lumps."""
        return self._tree.current.playing and any(c.waiting or c.is_connecting for c in self.external)

    def is_running(self, branch: Branch) -> bool:
        """Return whether the time of a branch goes by. A branch that nobody watches or uses stands still."""
        is_watched = bool(branch.watchers) and not branch.rests
        return branch.playing and (is_watched or (branch is self._tree.current and self.has_clients))

    def tick(self, wall_seconds: float, show: bool) -> None:
        """Advance all running branches by so much wall time. Without `show`, what happened is shown to
        viewers later."""
        least = COPY_TICK_SECONDS if len(self._tree) > MANY_BRANCHES else 0.0
        for branch in self._tree:
            if not branch.private:
                branch.serves_clients = self._has_clients_on(branch) or self._needs_real_time(branch)
                branch.update_leaders()
            if branch.is_alone_with_leader:
                branch.catch_up()  # the room's own commands
            elif self.is_running(branch):
                branch.due_seconds += wall_seconds
                if branch.due_seconds >= least or not branch.private:
                    seconds, branch.due_seconds = branch.due_seconds, 0.0
                    self._advance(branch, seconds, show)

    def tick_for_clients(self, wall_seconds: float) -> None:
        """Advance only the room's branch, and only while external clients wait for it."""
        if self.is_waited_for:
            self._tree.current.serves_clients = True
            self._tree.current.update_leaders()
            self._advance(self._tree.current, wall_seconds, show=True)

    def leap(self) -> bool:
        """Leap, at speed `max`, straight to what external clients wait for. Return False if none of them
        waits."""
        branch = self._tree.current
        if branch.speed != MAX or not branch.playing:
            return False
        until = max((clients.leap_until() for clients in self.external), default=0)
        if until <= branch.timeline.time:
            return False
        self._run(branch, lambda: branch.timeline.advance(until, LEAP_EVENTS), show=False)
        return True

    def run_to(self, branch: Branch, time: int, max_events: int) -> None:
        """Advance a branch to a virtual time at once, also while it is paused."""
        if time >= branch.timeline.time:
            self._run(branch, lambda: branch.timeline.advance(time, max_events), show=True)

    def _needs_real_time(self, branch: Branch) -> bool:
        """Slow motion is for viewers of messages: without any, or while a client connects, external clients
        get real time. A speed that somebody has chosen holds for viewers of the tree too."""
        if branch is not self._tree.current or not self.has_clients:
            return False
        is_unwatched = all(viewer.picture and branch.has_usual_speed for viewer in branch.watchers.values())
        may_race = is_unwatched and not _is_far_ahead_of_class(branch)
        return may_race or any(clients.is_connecting for clients in self.external)

    def _advance(self, branch: Branch, wall_seconds: float, show: bool) -> None:
        limit, at_least = (
            self._settings.events_per_tick,
            REALTIME if self._needs_real_time(branch) else SLOWEST,
        )
        self._run(branch, lambda: branch.advance(wall_seconds, limit, at_least), show)

    def _run(self, branch: Branch, go: Callable[[], list[Event]], show: bool) -> None:
        try:
            events = go()
        except Exception as error:  # a bug must stop this branch, not the other rooms
            log.exception("room %s, branch %s stopped", self._room, branch.id)
            fault = fault_in(branch.cluster.laws, error)
            branch.failed = {lang: fault.message(lang) for lang in LANGS} if fault else True
            self._stop(branch)
            return
        if branch.story is not None and branch.story.is_outdated_by(events):
            branch.tell(None)
        self._publish(branch, events, show)
        if branch.messages > self._settings.max_messages:
            self._stop(branch)

    def _stop(self, branch: Branch) -> None:
        branch.playing = False
        self._on_stopped(branch)


def _is_far_ahead_of_class(branch: Branch) -> bool:
    story = branch.story
    if story is None or not story.is_class or not story.is_behind:
        return False
    return branch.timeline.time - story.until > MAX_LEAD_US
