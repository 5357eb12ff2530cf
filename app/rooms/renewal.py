"""The live room gives back a long stretch of mere heartbeats when somebody arrives.

A fork from before that stretch, the *spare*, replaces the shared branch under a new name. The stretch has no
command, so the fork has all that anybody has done, and would run through the same events again.
"""

from collections.abc import Sequence
from time import monotonic

from app.rooms.branch import Branch
from app.rooms.branching import Branching
from app.rooms.countdowns import countdowns, has_expiry
from app.rooms.loads import SETTLES_US
from app.rooms.record import Record
from app.rooms.resting import Resting
from app.rooms.tempo import is_news
from app.rooms.tree import SPARE, successor_name
from app.sim.cluster import Cluster
from app.sim.trace import Event

ROUTINE_EVENTS = 10_000
"""After so many routine events in a row, the next arrival renews the branch."""
MAX_SEARCHED_EVENTS = 15_000
"""Of a branch that becomes the shared one. All rooms wait while they are decoded."""


class Renewal:
    def __init__(self, record: Record, resting: Resting, branching: Branching) -> None:
        self._tree, self._services = record.tree, record.services
        self._resting, self._branching = resting, branching
        self._branch: Branch | None = None
        self._last_news = 0
        """The last event of that branch that was more than routine; 0 if its history has none."""

    def note(self, events: Sequence[Event]) -> None:
        """Take or drop the spare after these events of the shared branch. It is taken long before it is
        needed, because history may be trimmed while a renewal is postponed."""
        branch, spare = self._follow_current(), self._tree.spare
        self._last_news = self._last_news_in(events) or self._last_news
        if spare is None:
            self._take_spare(branch)
        elif not self._is_good(spare, branch):
            self._tree.spare = None
        if self._tree.spare is not spare:
            self._branching.keep()

    def renew(self, newcomer: str) -> None:
        """Replace the shared branch by the spare, unless somebody would lose by that. `newcomer` is the
        arriving author."""
        self.note(())
        old, spare = self._tree.current, self._tree.spare
        if spare is None or not self._resting.is_idle(old) or _is_needed(old, newcomer):
            return
        line = spare.timeline
        if _has_countdown(old.cluster, line.time) or has_expiry(old.cluster):
            return
        self._tree.spare = None
        new = Branch(successor_name(old.id), line, parent=old, fork_seq=line.head, fork_time=line.time)
        self._branching.replace_current(new)

    def _follow_current(self) -> Branch:
        """Search the history of a branch that has become the shared one, or has come back from storage."""
        branch = self._tree.current
        if branch is not self._branch:
            self._branch, self._last_news = branch, self._search_news(branch)
        return branch

    def _search_news(self, branch: Branch) -> int:
        """Return the last news among the latest events. Older ones count as news, unless the spare has
        vouched for them."""
        line, spare = branch.timeline, self._tree.spare
        first = max(line.oldest_event, line.head - MAX_SEARCHED_EVENTS)
        found = map(self._last_news_in, line.passage(first, line.head).chunks_backwards())
        unsearched = 0 if first == line.oldest_event else first
        if spare is not None and spare.parent == branch.id:
            unsearched = min(unsearched, spare.timeline.head)
        return next(filter(None, found), unsearched)

    def _last_news_in(self, events: Sequence[Event]) -> int:
        return next((event.seq for event in reversed(events) if is_news(event, self._services)), 0)

    def _take_spare(self, branch: Branch) -> None:
        line = branch.timeline
        start, routine = max(self._last_news, line.oldest_event), min(ROUTINE_EVENTS, line.keep_events // 2)
        if line.head - start >= routine:
            fork = line.fork(start)
            fork.advance(fork.time + SETTLES_US, routine // 2)
            self._tree.spare = Branch(
                SPARE, fork, parent=branch, fork_seq=fork.head, fork_time=fork.time, private=True
            )

    def _is_good(self, spare: Branch, branch: Branch) -> bool:
        has_all_commands = all(seq < spare.timeline.head for seq, _, _ in branch.timeline.journal[-1:])
        return spare.parent == branch.id and has_all_commands and self._last_news <= spare.timeline.head


def _is_needed(branch: Branch, newcomer: str) -> bool:
    """Return whether somebody reads the branch's past, or could still undo or share the last action."""
    viewers = branch.watchers.values()
    authors = {newcomer, *(viewer.author for viewer in viewers)} - {""}
    return branch.last_author in authors or any(viewer.reads_until > monotonic() for viewer in viewers)


def _has_countdown(cluster: Cluster, since: int) -> bool:
    """Return whether a timer or a message has been on its way ever since that time. A cluster that went
    back there again and again would never see it arrive."""
    return any(began <= since and due > cluster.now for began, due in countdowns(cluster))
