"""A screen, which is what one press shows, and how it relates to the questions of a class."""

from __future__ import annotations

from typing import Any, Literal

import msgspec

from app.teach.classes.events import Ask, Improvise, Present
from app.teach.classes.events.lecture import RunState
from app.teach.classes.state import ClassState, Question

Kind = Literal[
    "lobby", "cluster", "slide", "break", "explore", "voices", "scenario", "title", "sentence", "vote",
    "reveal", "explanation", "challenge", "solution", "scene", "lead-up", "experiment",
]  # fmt: skip


class Clip(msgspec.Struct, frozen=True, omit_defaults=True, rename="camel"):
    """The stretch of a run that a screen plays, in virtual microseconds. The picture rests at its end."""

    start: int
    end: int
    speed: float
    first_seq: int | None = None
    """The exact events at both ends, where several can have one time."""
    last_seq: int | None = None

    @property
    def at_rest(self) -> Clip:
        return Clip(self.end, self.end, self.speed, self.last_seq, self.last_seq)


class Screen(msgspec.Struct, frozen=True):
    part: int
    name: str
    """Unique in its part, and independent of the other screens: `vote`, or `STEP/2` in a lesson."""
    kind: Kind
    words: dict[str, str] = {}
    """Its sentence or title as plain text, by language."""
    step: str = ""
    clip: Clip | None = None
    """Without one, a cluster is shown live."""
    question: Ask | Literal["practice"] | None = None
    """The question that it asks, or whose results it shows."""
    content: dict[str, Any] = {}
    """What pages need to draw it. Every student gets this."""
    picture: str = ""
    """The path of a still for the preview and the storyboard."""
    author_notes: dict[str, str] = {}
    switch: str = ""
    """The entry of a lesson part's `hide` that hides it, apart from its step."""
    is_hidden: bool = False
    title: dict[str, str] = {}
    """Of its part."""
    timer: str = ""
    """At an experiment's other ending, the command of the timer that joins the marks of its pose."""

    def run_state(self, is_back: bool) -> RunState:
        if "runGoesOn" in self.content:
            return "goes-on"
        return "ends" if self.clip and self.clip.start < self.clip.end and not is_back else ""

    @property
    def id(self) -> str:
        return f"{self.part}/{self.name}"


Screens = tuple[Screen, ...]


class Lecture(msgspec.Struct, frozen=True):
    screens: Screens
    services: tuple[str, ...] = ()
    """The protocols of all its parts. Pages fetch their lenses and texts in advance."""


class Ending(msgspec.Struct, frozen=True):
    """The end of an experiment's run, with its prediction, as the class has left it."""

    room: str
    origin: Improvise
    branch: str
    question: Present


def question_of(state: ClassState, screen: Screen) -> Question | None:
    """Return the screen's question with its answers, or None if it has none or that has not been asked."""
    ask = screen.question
    asked = (it for it in reversed(state.questions) if it.part == screen.part)
    if not isinstance(ask, Ask):
        return next((it for it in asked if ask and it.practice), None)
    if ask.key:
        return next((it for it in asked if it.key == ask.key), None)
    return next((it for it in asked if (it.step == ask.step if ask.step else it.planned)), None)


TREE = "zookeeper/tree"
"""The name of the *Znodes* tab, which shows ZooKeeper's tree. Other tabs are named after their service."""


def tab_content(tab: str) -> dict[str, Any]:
    """Return the screen content that tells browsers to open this tab, such as `raft` or `zookeeper/tree`."""
    service, _, picture = tab.partition("/")
    return {"tab": {"show": [service], "picture": picture}}
