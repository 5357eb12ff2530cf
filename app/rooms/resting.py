"""A branch that nobody attends to rests: its clock stands, so that heartbeats do not fill its history.

Resting is not pausing. The branch still counts as playing, and an arrival, a command or a request wakes it.
"""

from app.rooms.audience import Audience
from app.rooms.branch import Branch
from app.rooms.clock import Clock
from app.rooms.tree import Tree

AWAKE_SECONDS = 120.0
"""The wall time for which a branch runs after the last sign of attention."""


class Resting:
    def __init__(self, tree: Tree, audience: Audience, clock: Clock) -> None:
        self._tree, self._audience, self._clock = tree, audience, clock

    def tick(self, wall_seconds: float) -> bool:
        """Count the wall time of a tick. Return whether a branch has begun to rest."""
        has_begun = False
        for branch in self._tree:
            if branch.watchers:
                branch.unattended_seconds += wall_seconds
                rests = branch.unattended_seconds >= AWAKE_SECONDS and self.is_idle(branch)
                has_begun |= rests and not branch.rests
                branch.set_resting(rests)
        return has_begun

    def only_waits(self) -> bool:
        """Return whether the room's only viewer leads its branch, wants quiet, and has asked for nothing new
        since the last `tick`. Then nothing happens here by itself."""
        if len(self._audience.viewers) != 1 or self._clock.external or self._audience.class_driver:
            return False
        (viewer,) = self._audience.viewers.values()
        branch = self._audience.branch_shown_to(viewer)
        is_led = viewer.id in branch.leaders and branch.is_alone_with_leader
        return is_led and viewer.background is False and branch.unattended_seconds > 0

    def is_idle(self, branch: Branch) -> bool:
        """Return whether the branch runs only to be looked at, by viewers who allow it to rest."""
        line = branch.timeline
        is_used = self._clock.has_clients or self._audience.class_driver is not None
        return (
            branch.playing
            and branch.has_usual_speed
            and not branch.is_held
            and line.sim.next_step == len(line.config.script)
            and not (is_used and branch is self._tree.current)
            and not branch.wants_background
            and all(viewer.allows_rest for viewer in branch.watchers.values())
        )
