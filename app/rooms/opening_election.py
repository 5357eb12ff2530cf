"""The live room greets whoever comes to it while it is empty with an election: a follower's timer runs out.

That is an ordinary command, which stands in the journal like anybody's.
"""

import math
from time import monotonic

from app.rooms.branch import Branch

SERVICE = "raft"
EMPTY_SECONDS = 60.0
"""The wall time for which nobody must have looked: reloading the page causes no election."""


class OpeningElection:
    def __init__(self) -> None:
        self._looked_at = -math.inf
        """By the system's clock, because an empty room gets no ticks."""

    def tick(self, branch: Branch) -> str | None:
        """Return the command for an election, at the moment at which somebody has come to look at Raft."""
        shown = {service for viewer in branch.watchers.values() for service in viewer.shown_services}
        if not shown:
            return None
        now = monotonic()
        was_empty, self._looked_at = now - self._looked_at >= EMPTY_SECONDS, now
        is_due = was_empty and shown == {SERVICE} and branch.wants_background
        follower = _best_follower(branch) if is_due else None
        return follower and f"timeout {follower} election on {SERVICE}"


def _best_follower(branch: Branch) -> str | None:
    """Return the follower that has most of the leader's log, or None unless exactly one server leads."""
    nodes = branch.timeline.view()["nodes"]
    states = {
        name: node["services"][SERVICE]["state"]
        for name, node in nodes.items()
        if SERVICE in node["services"]
    }
    leaders = [state for state in states.values() if state["role"] == "leader"]
    if len(leaders) != 1:
        return None
    followers = [name for name, state in states.items() if state["role"] == "follower"]
    return max(followers, key=lambda name: leaders[0]["matchIndex"].get(name, 0), default=None)
