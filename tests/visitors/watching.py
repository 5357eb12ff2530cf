"""A visitor comes to the live room, and watches a story."""

from app.rooms.room import Room
from tests.visitors.rooms import quiet_room
from tests.visitors.visitors import Browser, Visitor

NODES = ["n1", "n2", "n3", "n4", "n5"]


def arrive(browser: Browser, service: str, room: Room | None = None, **story: object) -> Visitor:
    visitor = Visitor(room or quiet_room(), browser, service, **story)
    visitor.look_for(1)
    return visitor


def line_of(visitor: Visitor):
    return visitor.room.audience.branch_shown_to(visitor.viewer).timeline


def watch_until(visitor: Visitor, beat: str) -> None:
    assert visitor.look_until(lambda: visitor.page.beat.endswith(beat), patience=60), visitor.said


def stop_time(visitor: Visitor) -> None:
    """The next request then comes at the moment shown, and the visitor goes on after it."""
    visitor.look(control=("time.toggle", None))
    visitor.look()
    visitor.goes_on = True
