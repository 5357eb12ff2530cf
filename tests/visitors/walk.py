"""What a visitor does who presses the buttons under the picture, and what comes of each press."""

from __future__ import annotations

from dataclasses import dataclass, field
from itertools import pairwise
from random import Random
from typing import Any

from app.sim.trace import Event
from protocols.registry import protocol_of
from tests.visitors.visitors import Seen, Visitor

REPAIRS = ("restart", "restart-all", "heal", "resume", "honest")
"""Invitations that come once something is broken."""
MOST_PRESSES = 40
WORDS_PER_SECOND = 4
GLANCE_SECONDS = 0.4
"""After this time the buttons fit what has just been shown."""
PATIENCE_SECONDS = 60


@dataclass
class Pressed:
    """A button that was pressed. Times are seconds on the wall, from the press."""

    service: str
    name: str
    label: str
    before: dict[str, Any]
    """The view at the press."""
    after: dict[str, Any] = field(default_factory=dict)
    """The view over which the conclusion appeared."""
    commands: list[str] = field(default_factory=list)
    events: list[Event] = field(default_factory=list)
    """All from the press to the conclusion."""
    notices: list[str] = field(default_factory=list)
    conclusion: list[dict[str, Any]] = field(default_factory=list)
    interrupts: bool = False
    """Whether the story before it was still open: the conclusion can then speak of its request, too."""
    earlier: list[Event] = field(default_factory=list)
    """The events of that story until the press."""
    caption: str = ""
    seconds: float = 0
    said: list[str] = field(default_factory=list)
    """The captions from the press to the conclusion."""
    longest_silence: float = 0
    """The longest time in which there was nothing new to read, and the picture stood still."""
    marks: dict[str, float] = field(default_factory=dict)
    """When the picture first showed a rule with each mark, such as `candidate`."""

    def __str__(self) -> str:
        said = (
            " | ".join(self.said) if self.conclusion else f"no conclusion {self.notices}, but: {self.caption}"
        )
        return f"{self.service}: {self.label} {self.commands}, {self.seconds:.1f} s: {said}"


def walk(visitor: Visitor, to_the_end: bool = False) -> list[Pressed]:
    """Press each button once, and repair what is broken, until there is nothing new. `to_the_end`: watch and
    time each story up to its last sentence, and not only to its conclusion."""
    done: list[Pressed] = []
    while len(done) < MOST_PRESSES:
        offered = possible(visitor)
        tried = {pressed.name for pressed in done} | {*REPAIRS}
        new = [label for label, name in offered.items() if name not in tried]
        labels = new or [label for label, name in offered.items() if name in (*REPAIRS, "retry")]
        if not labels:
            break
        began, said = visitor.seconds, len(visitor.said)
        done.append(press(visitor, labels[0]))
        if to_the_end and done[-1].conclusion:
            visitor.look_until(lambda: visitor.page.is_over, PATIENCE_SECONDS)
            done[-1].seconds, done[-1].said = visitor.seconds - began, visitor.said[said:]
        if done[-1].name == "still" and any("old" in it["params"] for it in done[-1].conclusion):
            visitor.look_until(lambda: visitor.page.is_over)  # the client goes on from the old leader
    return done


def press_any(visitor: Visitor, rng: Random) -> Pressed | None:
    """Press one of the buttons, whether it is greyed or not; None if the page has none."""
    visitor.look_for(GLANCE_SECONDS)
    labels = list(visitor.page.buttons)
    return press(visitor, rng.choice(labels)) if labels else None


def possible(visitor: Visitor) -> dict[str, str]:
    """Return the names of the buttons that can be pressed, by their label."""
    visitor.look_for(GLANCE_SECONDS)
    page = visitor.page
    return {label: page.names[label] for label, why_not in page.buttons.items() if why_not == "false"}


def press(visitor: Visitor, label: str) -> Pressed:
    """Press that button, and look on until there is a conclusion, or the page says why it can do nothing."""
    branch = visitor.room.audience.branch_shown_to(visitor.viewer)
    line = branch.timeline
    pressed = Pressed(visitor.service, visitor.page.names[label], label, line.view())
    pressed.interrupts = not visitor.page.conclusion and bool(visitor.page.action or branch.is_held)
    if pressed.interrupts and visitor.page.action:
        pressed.earlier = line.events(visitor.page.action[0], line.head)
    given, head, said = len(visitor.given), line.head, len(visitor.said)
    frames: list[tuple[float, Seen]] = []
    began = visitor.seconds
    visitor.look(label)
    while True:
        page = visitor.page
        pressed.notices += page.notices
        frames.append((visitor.seconds - began, page))
        has_concluded = page.conclusion and page.action and page.action[1] > head
        is_refused = pressed.notices and len(visitor.given) == given
        if has_concluded or is_refused or visitor.seconds - began > PATIENCE_SECONDS:
            break
        visitor.look_on()
    pressed.commands, pressed.said = visitor.given[given:], visitor.said[said:]
    pressed.caption, pressed.seconds = page.caption, visitor.seconds - began
    if has_concluded:
        line = visitor.room.audience.branch_shown_to(visitor.viewer).timeline
        reached = min(page.shown, line.head)  # the picture is ahead of the room
        concluded = line.fork(reached)
        pressed.conclusion = page.conclusion
        pressed.events = line.events(head + 1, reached) + concluded.advance(max(page.end, concluded.time))
        pressed.after = concluded.view()
        _measure(pressed, frames)
    return pressed


def _measure(pressed: Pressed, frames: list[tuple[float, Seen]]) -> None:
    """Find the longest silence, and when each mark was first shown. Each frame comes with its seconds."""
    busy_until = 0.0
    for (_, before), (seconds, now) in pairwise(frames):
        if now.caption != before.caption:
            busy_until = seconds + len(now.caption.split()) / WORDS_PER_SECOND
        if now.time != before.time:
            busy_until = max(busy_until, seconds)
        pressed.longest_silence = max(pressed.longest_silence, seconds - busy_until)
    for e in (e for e in pressed.events if e.service == pressed.service):
        shown = next((seconds for seconds, frame in frames if frame.time >= e.time), pressed.seconds)
        for rule, _ in e.why:
            known = protocol_of(e.service).rules.get(rule)
            pressed.marks.setdefault(known.mark if known else "", shown)
