"""What a visitor does who presses the buttons under the picture, and what comes of each press."""

from __future__ import annotations

from dataclasses import dataclass, field
from itertools import pairwise
from random import Random
from typing import Any

from app.rooms.tempo import is_news
from app.sim.trace import Event
from protocols.registry import client_of, protocol_of
from tests.visitors.visitors import FRAME, Visitor

REPAIRS = ("restart", "restart-all", "heal", "resume", "honest")
"""Invitations that come once something is broken."""
MOST_PRESSES = 40
GLANCE_SECONDS = 0.4
"""After this time the buttons fit what has just been shown."""
PATIENCE_SECONDS = 26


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
    """Whether the experiment before it was still open: the conclusion can then speak of its request, too."""
    caption: str = ""
    seconds: float = 0
    has_raced: bool = False
    """Whether the caption has said that time races."""
    longest_silence: float = 0
    """The longest time in which the picture showed no event worth watching, nor a message that brings one."""
    marks: dict[str, float] = field(default_factory=dict)
    """When the picture first showed a rule with each mark, such as `candidate`."""

    def __str__(self) -> str:
        said = self.caption if self.conclusion else f"no conclusion {self.notices}, but: {self.caption}"
        return f"{self.service}: {self.label} {self.commands}, {self.seconds:.1f} s: {said}"


def walk(visitor: Visitor) -> list[Pressed]:
    """Press each button once, and repair what is broken, until there is nothing new."""
    done: list[Pressed] = []
    while len(done) < MOST_PRESSES:
        offered = possible(visitor)
        tried = {pressed.name for pressed in done} | {*REPAIRS}
        new = [label for label, name in offered.items() if name not in tried]
        labels = new or [label for label, name in offered.items() if name in REPAIRS]
        if not labels:
            break
        done.append(press(visitor, labels[0]))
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
    line = visitor.room.audience.branch_shown_to(visitor.viewer).timeline
    pressed = Pressed(visitor.service, visitor.page.names[label], label, line.view())
    pressed.interrupts = not visitor.page.conclusion and bool(visitor.page.experiment)
    given, head = len(visitor.given), line.head
    frames: list[float] = []
    visitor.look(label)
    while True:
        page = visitor.page
        pressed.notices += page.notices
        pressed.has_raced |= page.races
        frames.append(page.time)
        has_concluded = page.conclusion and page.experiment and page.experiment[1] > head
        is_refused = pressed.notices and len(visitor.given) == given
        if has_concluded or is_refused or len(frames) * FRAME > PATIENCE_SECONDS:
            break
        visitor.look()
    pressed.commands, pressed.caption, pressed.seconds = (
        visitor.given[given:],
        page.caption,
        len(frames) * FRAME,
    )
    if has_concluded:
        pressed.conclusion, pressed.events = page.conclusion, line.events(head + 1, page.shown)
        pressed.after = line.fork(page.shown).view()
        _measure(pressed, frames, visitor)
    return pressed


def _measure(pressed: Pressed, frames: list[float], visitor: Visitor) -> None:
    """Find the longest silence and the marks, given the virtual time of each picture."""
    services = {pressed.service, client_of(pressed.service, visitor.room.config.services)}
    sent = {e.seq: e.time for e in pressed.events if e.kind == "send"}
    news = [e for e in pressed.events if is_news(e, services)]
    spans = [(sent.get(e.cause, e.time) if e.kind == "deliver" else e.time, e.time) for e in news]
    silent = 0
    for number, (before, now) in enumerate(pairwise(frames), 2):
        silent = 0 if any(start <= now and end > before for start, end in spans) else silent + 1
        pressed.longest_silence = max(pressed.longest_silence, silent * FRAME)
        for e in news:
            if e.service == pressed.service and e.time <= now:
                for rule, _ in e.why:
                    known = protocol_of(e.service).rules.get(rule)
                    pressed.marks.setdefault(known.mark if known else "", number * FRAME)
