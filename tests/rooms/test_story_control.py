"""The driver who tells a story owns the clock. Nobody else sees the future, and the run is the same."""

from unittest.mock import Mock

import msgspec
import pytest

from app.rooms import wire
from app.rooms.room import Room
from app.rooms.story import ABSENCE_SECONDS
from app.sim.errors import Refused
from app.sim.trace import encode_events
from tests.rooms.people import Person, join, make_room

AHEAD = wire.Ahead(1, ("raft",), 1_000_000)


def crash() -> tuple[Room, Person]:
    room = make_room()
    driver = join(room, drives=True)
    room.tree.current.timeline.advance(1_000_000)
    driver.ask(wire.Command(1, "crash n1", hold=True, ahead=wire.Horizon(("raft",), 0)))
    return room, driver


def tell(room: Room, span: int) -> wire.Tell:
    line = room.tree.current.timeline
    return wire.Tell(
        1, (wire.Step(line.time, ((line.time + span, 0.1),), {}),), 2, line.head, 1, line.time + span
    )


def run_for(room: Room, seconds: int) -> int:
    """Return the virtual time that has passed."""
    before = room.tree.current.timeline.time
    for _ in range(10 * seconds):
        room.tick(0.1)
    return room.tree.current.timeline.time - before


def test_the_future_is_what_then_happens_and_only_its_asker_sees_it() -> None:
    room, driver = crash()
    line, watcher = room.tree.current.timeline, join(room)
    before, heard = line.hash(), len(watcher.raw)
    future = driver.ask(AHEAD)
    assert run_for(room, 1) == 0
    assert line.hash() == before
    assert all(not it.get("events") for it in watcher.heard[heard:])
    happened = line.advance(future["now"])
    assert len(happened) > 100
    assert bytes(future["events"]) == encode_events(happened)


def test_the_clock_rests_at_the_end_of_a_step_which_all_are_told() -> None:
    room, driver = crash()
    watcher = join(room)
    until = room.tree.current.timeline.time + 150_000
    driver.ask(tell(room, 150_000))
    assert (room.tree.current.timeline.time, run_for(room, 15)) == (until, 0)
    story = watcher.of("transport")[-1]["transport"]["story"]
    assert (story["teller"], len(story["steps"]), story["count"]) == (driver.viewer.id, 1, 2)


@pytest.mark.parametrize("how", ["leaves", "falls silent", "another acts", "a real client comes"])
def test_no_teller_freezes_the_room(how: str) -> None:
    room, driver = crash()
    other = join(room, drives=True)
    driver.ask(tell(room, 1))
    assert run_for(room, 1) == 0
    if how == "leaves":
        driver.leave()
    elif how == "another acts":
        other.say("restart n1")
    elif how == "a real client comes":
        room.clock.external.append(Mock(has_clients=True))
        room.tick(0)
        room.clock.external.clear()
    assert run_for(room, round(ABSENCE_SECONDS) if how in ("leaves", "falls silent") else 1) > 0


def test_a_story_of_an_outdated_future_is_refused() -> None:
    room, driver = crash()
    outdated = tell(room, 1000)
    join(room, drives=True).say("restart n1")
    with pytest.raises(Refused) as refused:
        driver.ask(outdated)
    assert refused.value.code == ("story-overtaken")


def test_the_clock_is_not_taken_from_the_driver_who_acted_last() -> None:
    room, _ = crash()
    with pytest.raises(Refused) as refused:
        join(room, drives=True).ask(tell(room, 1000))
    assert refused.value.code == ("story-overtaken")


@pytest.mark.parametrize("who", ["viewer", "student", "driver beside a real client"])
def test_who_may_not_look_ahead(who: str) -> None:
    room = make_room()
    person = join(room, drives=who != "viewer")
    if who == "student":
        person.viewer.seat = "student"
    elif who != "viewer":
        room.clock.external.append(Mock(has_clients=True))
    with pytest.raises(Refused) as refused:
        person.ask(AHEAD)
    assert refused.value.code == ("not-driver" if who == "viewer" else "no-look-ahead")


def test_a_student_looks_ahead_in_a_private_branch() -> None:
    person = join(make_room(), drives=False)
    person.viewer.seat = "student"
    person.ask(wire.Fork(1))
    assert person.ask(AHEAD)["now"] > 0


def test_a_story_has_a_limited_size() -> None:
    room, driver = crash()
    beat = wire.Beat(0, 0, "key", {"words": "x" * 70_000}, "phase", (), 0, False, False)
    large = msgspec.structs.replace(tell(room, 1), steps=(wire.Step(0, (), {"raft": beat}),))
    with pytest.raises(Refused) as refused:
        driver.ask(large)
    assert refused.value.code == ("bad-message")
