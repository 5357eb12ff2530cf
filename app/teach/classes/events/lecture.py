"""Events that move a class through its plan, into a detour, and back."""

from __future__ import annotations

from typing import Annotated, Literal

import msgspec

from app.teach.classes.events.base import Base, Count
from app.teach.classes.plan import AnyPart, Plan
from app.teach.classes.wording import (
    Name,
)


class Planned(Base, frozen=True, tag="plan"):
    """The class follows a plan. This is the first event of such a class."""

    plan: Plan


class Reach(Base, frozen=True, tag="part"):
    """The class comes to a part of its plan. The stage shows what the part number `stage` brings, in that
    room."""

    number: int
    stage: int
    room: Name
    nodes: tuple[Name, ...]


class Begin(Base, frozen=True, tag="begin"):
    """The class begins: the wall shows the cluster, and the time of a plan counts from now on."""


RunState = Literal["", "goes-on", "ends"]
"""Of the run that answers a revealed question: a later screen shows its end, or this one does."""


class Move(Base, frozen=True, tag="move", omit_defaults=True):
    """The class goes to a screen, whose run is in that branch. `is_back` shows it at rest. `run` is
    about the screen's `question`."""

    screen: str
    branch: str
    is_back: bool = False
    question: str = ""
    run: RunState = ""


class Present(Base, frozen=True, tag="present", omit_defaults=True):
    """The screens show a question that has been asked, or none. `before_reveal` hides its results again."""

    question: str = ""
    before_reveal: bool = False
    explained: bool = False


class Withdraw(Base, frozen=True, tag="withdraw"):
    """Back takes the lead's own question off the screens, until Next is pressed at that screen or detour."""

    at: str


class Warn(Base, frozen=True, tag="warn"):
    """A press has not moved the class, and the lead is told why. The next press is not held up."""

    reason: Literal["unanswered", "working", "last"]


class Revise(Base, frozen=True, tag="revise"):
    """The lead has hidden something in a part of the plan, or written a note."""

    number: int
    part: AnyPart


class Improvise(Base, frozen=True, tag="improvise"):
    """The driver leaves the lesson or the plan at this moment of the run. All screens show the cluster."""

    branch: Name
    seq: Count
    time: Count
    playing: bool = False
    beat: Annotated[int, msgspec.Meta(ge=0, le=100)] | None = None
    """Which sentence of the lesson's step was shown. Several can share one moment."""


class GoLive(Base, frozen=True, tag="go-live"):
    """The class leaves its current screen and goes to a tab of a live cluster. A `Reach` event returns it to
    the plan."""

    room: Name
    nodes: tuple[Name, ...]
    tab: str
    """A service, or `zookeeper/tree`."""
    cluster: str = ""
    """Which cluster: "" for the default one, a number of servers such as "3", or the name of a *Show me…*
    demonstration."""


class Resume(Base, frozen=True, tag="resume"):
    """The lead ends the improvisation. The screens show the slide or the question again."""


class Place(Base, frozen=True, tag="place"):
    """The page of the driver says what it shows. This is not stored, because that page knows it."""

    branch: Name
    seq: Annotated[int, msgspec.Meta(ge=0, le=2**53)]
    time: Annotated[float, msgspec.Meta(ge=0, le=2**53)]
    live: bool
    playing: bool = False
    speed: Annotated[float, msgspec.Meta(gt=0, le=1)] = 0.02
    direction: Literal[1, -1] = 1
    services: Annotated[tuple[Name, ...], msgspec.Meta(max_length=2)] = ()
    beat: Annotated[int, msgspec.Meta(ge=0, le=100)] | None = None
    visit: Count | None = None
    """The `visit` of the screen on which the driver moved the picture. Pages ignore the place of another."""
    picture: Name = ""
    """Which of its pictures the service has on stage, if not the usual one."""
    shell: Name = ""
    """The client whose shell the driver has open."""
    znode: Annotated[str, msgspec.Meta(max_length=1_000)] = ""
    """The path of the znode that the driver has open."""
