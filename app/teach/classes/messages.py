"""The messages that a class's socket sends. docs/reference/socket.md lists their fields."""

from __future__ import annotations

from msgspec.structs import asdict

from app.rooms import wire
from app.rooms.room import Room
from app.teach.classes import views
from app.teach.classes.ballots import ballots_of_nodes
from app.teach.classes.disclosure import key_of, shown_part
from app.teach.classes.plan import SlidePart
from app.teach.classes.position import locate
from app.teach.classes.position_views import public_warning, view_for_desk, view_of_screen
from app.teach.classes.practice.views import sheet_for
from app.teach.classes.screen import Lecture
from app.teach.classes.slides import view_of_slide
from app.teach.classes.state import ClassState


def to_all(state: ClassState, room: Room | None, **about: object) -> str:
    branch = room.tree.current if room else None
    ballots = ballots_of_nodes(state, branch.id, branch.cluster.in_flight) if branch and state.ballots else []
    return wire.message(
        "class",
        room=state.room,
        **about,
        **views.view_for_all(state),
        ballots=ballots,
        warning=public_warning(state),
    )


def to_lead(state: ClassState, room: Room | None, lecture: Lecture | None, now: int) -> str:
    desk = view_for_desk(locate(lecture.screens, state, room), now) if lecture else None
    return wire.message("lead", **views.view_for_lead(state), lecture=desk)


def to_person(state: ClassState, person: str) -> str:
    return wire.message("you", **views.view_for_person(state, state.people[person]))


def screen(state: ClassState, room: Room | None, lecture: Lecture | None) -> str:
    """Return the message with the present screen, or "" until the lecture has been unfolded."""
    if lecture is None:
        return ""
    return wire.message("screen", **view_of_screen(locate(lecture.screens, state, room)))


def slide(state: ClassState) -> str:
    """Return the message with the slide that the class is at, or "" in another part."""
    part = shown_part(state)
    if not isinstance(part, SlidePart) or state.ended:
        return ""
    return wire.message("slide", part=state.progress.at, **view_of_slide(part))


def sheet(state: ClassState, seat: str) -> str:
    """Return the message with that seat's practice question, or "" if it has none."""
    question = state.question
    found = question and sheet_for(question, seat, bool(key_of(state, question, "screens")))
    return wire.message("sheet", **found) if found else ""


def arrivals(state: ClassState) -> str:
    return wire.message("arrived", people=views.view_of_arrivals(state))


def place(state: ClassState) -> str:
    assert state.place is not None
    return wire.message("place", **asdict(state.place))
