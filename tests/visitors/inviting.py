"""Visitors who follow the invitations under the picture."""

from collections.abc import Sequence
from random import Random

from app.rooms.room import Room
from app.sim.config import ClusterConfig
from app.sim.previews import first_room
from app.sim.timeline import Timeline
from tests.judge.runs import LIVE
from tests.rooms.people import make_room
from tests.visitors.promises import check
from tests.visitors.rooms import live_config, room_on
from tests.visitors.visitors import Browser, Visitor
from tests.visitors.walk import possible, press_any, walk

SETTLED = 1_500_000
"""Virtual microseconds after which most protocols have a leader."""


def enter(service: str) -> Room:
    """The room in which most people meet the protocol: the one that is always there, or its first."""
    return room_on(Timeline(live_config())) if service in LIVE else make_room(first_room(service))


def follow_all(visitor: Visitor) -> None:
    """Press every button that is offered, and see what it is for."""
    followed = walk(visitor)
    for pressed in followed:
        check(pressed)
    assert len({it.name for it in followed}) >= 4, "most buttons were never offered"


def press_at_random(visitor: Visitor, rng: Random, tabs: Sequence[str], presses: int) -> None:
    """Press buttons in any order and on any tab. Now and then, do not wait for what comes of one."""
    for _ in range(presses):
        if rng.random() < 0.4:
            visitor.turn_to(rng.choice(tabs))
        if rng.random() < 0.25 and (labels := list(possible(visitor))):
            visitor.look(rng.choice(labels))
            visitor.look_for(rng.uniform(0, 2))
            visitor.turn_to(rng.choice(tabs))
        visitor.look_for(rng.choice((0, 0, 3, 8)))
        if pressed := press_any(visitor, rng):
            check(pressed)


def settled_visitor(browser: Browser, service: str, seed: int = 7, **story: object) -> Visitor:
    room = make_room(ClusterConfig(services=[service], seed=seed))
    room.tree.current.timeline.advance(SETTLED)
    visitor = Visitor(room, browser, service, **story)
    visitor.look_for(0.5)
    return visitor
