"""Who may look ahead in a room, and who may hold its clock to tell a story (`story.py`)."""

from typing import Any

from app.rooms import wire
from app.rooms.audience import Audience
from app.rooms.branch import Branch
from app.rooms.clock import Clock
from app.rooms.record import Record
from app.rooms.story import MOST_EVENTS_AHEAD, Story, look_ahead, time_of_sending
from app.rooms.viewer import Viewer
from app.rooms.what_if import look_ahead_of_copy
from app.sim.errors import Refused, find
from app.sim.trace import encode
from protocols.registry import client_of

MOST_STORY_BYTES = 65_536
"""Every step sends the story so far to all who watch."""


class StoryControl:
    """Every method is for a viewer who drives the branch that it sees, or who leads its class."""

    def __init__(self, record: Record, clock: Clock, audience: Audience, is_live: bool = False) -> None:
        self._is_live = is_live
        self._record = record
        self._clock = clock
        self._audience = audience

    def is_pacing_class(self, viewer: Viewer, request: wire.Request) -> bool:
        """Return whether a class's lead tells a story or starts the clock, which a lead may also do while a
        student drives. Neither changes what happens in the run."""
        plays = isinstance(request, wire.Transport) and request.action == "play"
        is_pacing = plays or isinstance(request, wire.Ahead | wire.Tell)
        return is_pacing and self._leads_class(viewer) and viewer.host is None

    def reach(self, viewer: Viewer, seen: wire.At) -> None:
        """Advance to the moment on a viewer's screen, if the branch follows that viewer."""
        branch = self._audience.branch_shown_to(viewer)
        if seen.branch == branch.id and _follows(branch, viewer):
            self._follow(branch, seen.time)

    def skip(self, viewer: Viewer, wanted: wire.Sending) -> None:
        """Advance to the moment at which these messages have been sent."""
        branch = self._audience.branch_shown_to(viewer)
        if not branch.cluster.is_cheap_to_copy:
            raise Refused("no-look-ahead")
        self._follow(branch, time_of_sending(branch.timeline, wanted))

    def hold(self, viewer: Viewer, horizon: wire.Horizon, events: tuple[int, int]) -> dict[str, Any]:
        """Begin the story of the viewer who has just acted. Return the fields that its command's answer
        gains."""
        branch = self._audience.branch_shown_to(viewer)
        if not self._may_tell(viewer, branch):
            branch.tell(None)
            return {}
        line, is_behind = branch.timeline, not self._clock.may_be_held(branch)
        future = None if is_behind else self._future(branch, horizon)
        end, settled = (future["now"], future["settled"]) if future else (line.time, 0)
        origin = wire.Origin(events[0] - 1, line.time, end, (events,), line.head, settled)
        is_class = self._leads_class(viewer)
        branch.tell(Story(viewer.id, line.time, origin=origin, is_class=is_class, is_behind=is_behind))
        return {"ahead": future} if future else {}

    def look_ahead_on_arrival(self, viewer: Viewer, horizon: wire.Horizon) -> dict[str, Any]:
        """Return the fields that the answer gains for a viewer who has just come to another branch."""
        branch = self._audience.branch_shown_to(viewer)
        return {"ahead": self._future(branch, horizon)} if viewer.id in branch.leaders else {}

    def cancel_unbegun(self, viewer: Viewer) -> None:
        """Let go of the clock if the viewer's press has taken it, and was then refused halfway."""
        branch = self._audience.branch_shown_to(viewer)
        story = branch.story
        if story is not None and story.teller == viewer.id and story.origin is None and not story.steps:
            branch.tell(None)

    def check(self, horizon: wire.Horizon | wire.Ahead) -> None:
        """Raise Refused if a look-ahead names a service that the room does not run."""
        for service in horizon.services:
            find(service, self._record.services, "service-not-here")

    def look_ahead(self, viewer: Viewer, request: wire.Ahead) -> dict[str, Any]:
        branch = self._branch_of(viewer)
        if not self._clock.may_be_held(branch):
            raise Refused("no-look-ahead")
        self.check(request)
        if request.at is None and not request.commands:
            return self._future(branch, request)
        return look_ahead_of_copy(branch, request, self._with_clients(request))

    def tell(self, viewer: Viewer, request: wire.Tell) -> dict[str, Any]:
        """Go on with the viewer's story, take one over, or begin one where nobody else holds the clock."""
        branch = self._branch_of(viewer)
        is_behind = branch.has_outrun_story or not self._clock.may_be_held(branch)
        if is_behind and not branch.is_held:
            raise Refused("no-look-ahead")
        if _is_overtaken(branch, viewer, request):
            raise Refused("story-overtaken")
        if len(encode(request.steps)) > MOST_STORY_BYTES:
            raise Refused("bad-message", detail=f"a story has at most {MOST_STORY_BYTES} bytes")
        if request.position is not None and request.position >= len(request.steps):
            raise Refused("bad-message", detail="position must be the index of a step")
        self._follow(branch, request.until)  # followers get the events before the sentence about them
        if not request.keep:
            branch.tell(self._story_of(viewer, request, is_behind))
        return {}

    def _story_of(self, viewer: Viewer, request: wire.Tell, is_behind: bool) -> Story | None:
        holds = request.seconds > 0
        if not request.steps and not holds:
            return None
        return Story(
            viewer.id, request.until, request.steps, request.count, holds, request.position, request.origin,
            self._leads_class(viewer), by_student=self._is_driving_student(viewer),
            is_behind=is_behind and holds,
        )  # fmt: skip

    def _follow(self, branch: Branch, time: int) -> None:
        branch.awaited_seconds = 0.0
        if branch.story is not None and branch.story.holds:
            branch.story.until = time
        self._clock.run_to(branch, min(time, branch.timeline.time + wire.MAX_SPAN_US), MOST_EVENTS_AHEAD)

    def _future(self, branch: Branch, horizon: wire.Horizon | wire.Ahead) -> dict[str, Any]:
        branch.catch_up()
        until_calm = horizon.calm and self._is_live and branch.private
        return look_ahead(branch.timeline, self._with_clients(horizon), horizon.span, until_calm)

    def _with_clients(self, horizon: wire.Horizon | wire.Ahead) -> set[str]:
        return {*horizon.services, *(client_of(it, self._record.config.services) for it in horizon.services)}

    def _leads_class(self, viewer: Viewer) -> bool:
        return viewer.seat == "lead" and self._audience.class_driver is not None

    def _is_driving_student(self, viewer: Viewer) -> bool:
        return viewer.seat != "lead" and viewer.seat == self._audience.class_driver and viewer.private is None

    def _branch_of(self, viewer: Viewer) -> Branch:
        branch = self._audience.branch_shown_to(viewer)
        if not self._may_tell(viewer, branch):
            raise Refused("no-look-ahead")
        return branch

    def _may_tell(self, viewer: Viewer, branch: Branch) -> bool:
        """Return False for a student, whose story could answer the question that the class is asked. One who
        drives, or is in a private branch, could play it anyway."""
        is_student = viewer.seat not in ("", "lead") and not branch.private
        return not is_student or self._is_driving_student(viewer)


def _is_held_by(branch: Branch, viewer_id: str) -> bool:
    return branch.is_held and branch.story is not None and branch.story.teller == viewer_id


def _follows(branch: Branch, viewer: Viewer) -> bool:
    return _is_held_by(branch, viewer.id) if branch.is_held else viewer.id in branch.leaders


def _is_overtaken(branch: Branch, viewer: Viewer, request: wire.Tell) -> bool:
    """Return whether a command has come since the sender looked ahead, the clock is not the sender's, or the
    story belongs to another branch."""
    if request.branch not in ("", branch.id):
        return True
    journal = branch.timeline.journal
    is_free = not branch.is_held and not request.keep
    may_hold = is_free or _follows(branch, viewer) or _is_held_by(branch, request.resumes)
    has_command = bool(journal) and journal[-1][0] >= request.after
    return not may_hold or (has_command and not branch.has_outrun_story)  # others than clients would end it
