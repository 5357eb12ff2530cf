"""No control of a room fails in silence: what is pressed changes the picture, or the stage says why not."""

from __future__ import annotations

import json

import pytest

from app.rooms import wire
from app.sim.previews import first_room
from tests.rooms.people import join, make_room
from tests.sweeping import sampled
from tests.visitors.visitors import Browser, Control, Visitor

SPEED, BEGINNING = 0.5, 3
"""The room is quick, and stops after so many seconds on the wall."""
MOVES = ("time", "story", "branch")
"""Of these a change of the moment is an effect. Every command changes it."""


@pytest.mark.parametrize(
    ("service", "place"),
    sampled([("raft", "driver"), ("quorum", "past"), ("2pc", "viewer")], 1),
    ids=lambda it: it,
)
def test_no_control_is_silent_in_a_room_that_stands_still(browser: Browser, service: str, place: str) -> None:
    """In the past, a command begins a branch. Who only watches acts on a private branch."""
    room = make_room(first_room(service).model_copy(update={"speed": SPEED}))
    driver = join(room, drives=True)
    visitor = Visitor(room, browser, service, drives=place != "viewer")
    visitor.look_for(BEGINNING)
    driver.ask(wire.Transport(1, "pause"))
    visitor.look_for(1)
    journal = list(room.tree.current.timeline.journal)
    if place == "past":
        visitor.look(control=("time.ruleBack", None))
        visitor.look_for(1)
    tried, silent = set[str](), list[Control]()
    while new := [it for it in visitor.controls if json.dumps(it) not in tried]:
        tried.add(json.dumps(new[0]))
        if not answers(visitor, new[0]):
            silent.append(new[0])
        if room.tree.current.playing:
            driver.ask(wire.Transport(1, "pause"))
    assert silent == []
    assert len(tried) > 50
    assert visitor.given
    assert (room.tree.current.timeline.journal == journal) == (place == "viewer")


def answers(visitor: Visitor, control: Control) -> bool:
    """Press it, and return whether the page shows anything of it within half a second."""
    before = visitor.sight
    visitor.look(control=control)
    said = visitor.page.notices
    for _ in range(4):
        visitor.look()
        said += visitor.page.notices
    after = visitor.sight
    has_moved = control[0].split(".")[0] in MOVES and after["moment"] != before["moment"]
    return bool(said) or has_moved or after["seen"] != before["seen"]
