"""Executes what people give a room: commands, now or in the past, and the controls of its time."""

from dataclasses import dataclass
from typing import Any, Literal

from app.rooms import wire
from app.rooms.actions import Action
from app.rooms.arrangement import execute_all
from app.rooms.audience import Audience
from app.rooms.branch import Branch
from app.rooms.branching import Branching
from app.rooms.clock import Publish
from app.rooms.demos import CopyDemos, Demos
from app.rooms.metrics import Metrics
from app.rooms.repairs import Repairs
from app.rooms.run_to_answer import run_to_answer
from app.rooms.story import Story
from app.rooms.tree import Tree
from app.rooms.viewer import Viewer
from app.sim.commands import Command, OnMessage, Request, SetSpeed, Tell
from app.sim.errors import Refused, find

ANSWER_SECONDS = 0.6
"""The wall time in which viewers are shown the way to an answer that the room has run on to."""


@dataclass
class Execution:
    tree: Tree
    audience: Audience
    branching: Branching
    demos: Demos
    copy_demos: CopyDemos
    repairs: Repairs | None
    metrics: Metrics
    publish: Publish

    def execute(
        self,
        command: Command,
        text: str,
        at: wire.At | None,
        viewer: Viewer | None,
        holds: bool = False,
        also: tuple[str, ...] | None = None,
        press: wire.Press | None = None,
    ) -> dict[str, Any]:
        shown = self.audience.branch_shown_to(viewer) if viewer else self.tree.current
        at = at and self.tree.locate(at)
        self.metrics.commands += 1
        if also is not None or (isinstance(command, OnMessage) and command.verb == "duplicate"):
            self._must_not_be_crowded(shown)
        if isinstance(command, SetSpeed) and also is None:
            return self._set_speed(shown, command.speed)
        if shown is self.tree.current:
            self.demos.be_silent()
            if self.repairs is not None and not (viewer and viewer.has_left):  # a will begins no experiment
                self.repairs.note(viewer)
        self.copy_demos.be_silent(shown)
        # A command in the past begins a branch, and the old future stays. A refused one makes no branch.
        branch = (
            shown if at is None or self._is_now(shown, at) else self.branching.fork(at, shown.private, viewer)
        )
        seq, time = branch.timeline.head, branch.timeline.time
        if also is None:
            events = branch.timeline.execute(command, text)
        else:
            events = execute_all(branch, (text, *also))
            shown.arrangement, branch.playing = None, True
        coming = Story(viewer.id, branch.timeline.time) if holds and viewer else None
        branch.tell(coming)  # first, or another sentence would stand over these events
        if branch is shown:
            self.publish(branch, events, True)
        branch.note_action(viewer.author if viewer else "")
        if viewer is not None and press is not None and events:
            branch.record(Action(press.id, viewer.author, seq, time, press.tab, press.marks))
            self.audience.tell_actions(branch, viewer.author)
        if branch is not shown:
            return self.branching.enter(branch, viewer)
        if also is not None:
            branch.show_transport()
        return {"branch": branch.id, "seq": branch.timeline.head}

    def run_to_answer(self, command: Command, viewer: Viewer) -> dict[str, Any]:
        """Run on until the client that was told to ask has its answer, unless the branch stands still."""
        branch = self.audience.branch_shown_to(viewer)
        if not branch.playing or not isinstance(command, Request | Tell):
            return {}
        before = branch.timeline.time
        events, answered = run_to_answer(branch.timeline, command, self.branching.record.config.services)
        branch.note_skipped(branch.timeline.time - before, ANSWER_SECONDS)
        self.publish(branch, events, True)
        return {"answered": answered}

    def _is_now(self, shown: Branch, at: wire.At) -> bool:
        line = shown.timeline
        if at.branch == shown.id and at.seq > line.head:
            raise Refused("not-yet", seq=at.seq, head=line.head)
        return at.branch == shown.id and at.seq == line.head and at.time >= line.time

    def transport(self, branch: Branch, request: wire.Transport) -> dict[str, Any]:
        if (request.action is None) == (request.speed is None):
            raise Refused("bad-message", detail="transport has either action or speed")
        if request.speed is not None:
            return self._set_speed(branch, request.speed)
        if request.action in ("step", "rule"):
            for service in request.services:
                find(service, self.branching.record.services, "service-not-here")
            was_playing = branch.playing
            self.publish(branch, branch.step(request.action == "rule", request.services), True)
            if was_playing:
                branch.show_transport()
        else:
            if request.action == "play":
                self._must_not_be_crowded(branch)
                branch.arrangement = None
            branch.playing = request.action == "play"
            branch.show_transport()
        return {"branch": branch.id, "seq": branch.timeline.head}

    def _must_not_be_crowded(self, branch: Branch) -> None:
        """Refuse to go on where too many messages are in flight: held ones, or copies of copies, could
        otherwise grow without end."""
        if branch.messages > self.branching.settings.max_messages:
            raise Refused(
                "too-many-messages", count=branch.messages, limit=self.branching.settings.max_messages
            )

    def _set_speed(self, branch: Branch, speed: float | Literal["max"]) -> dict[str, Any]:
        branch.set_speed(speed)
        branch.show_transport()
        return {"branch": branch.id, "seq": branch.timeline.head}
