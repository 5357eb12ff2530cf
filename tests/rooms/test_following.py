"""A driver's page plays from its look-ahead, and the room follows the position that it is told."""

import json
import time
from typing import Any

import msgspec
import pytest

from app.rooms import wire
from app.rooms.room import Room
from app.sim.errors import Refused
from app.sim.grammar import parse
from app.sim.trace import encode_events
from tests.rooms.people import Person, join, make_room

START_US = 1_000_000
HORIZON = wire.Horizon(("raft",), 1_000_000)
STEP = wire.Step(START_US, ((START_US + 500_000, 0.1),), {})


def crash(seat: str = "") -> tuple[Room, Person, dict[str, Any]]:
    room = make_room()
    driver = join(room, drives=True)
    if seat:
        driver.viewer.seat = seat
        room.audience.set_class_driver(seat)
    room.tree.current.timeline.advance(START_US)
    return room, driver, driver.ask(wire.Command(1, "crash n1", hold=True, ahead=HORIZON))


def tell(done: dict[str, Any], until: int, **more: Any) -> wire.Tell:
    return msgspec.structs.replace(wire.Tell(1, (STEP, STEP), 3, done["seq"], 1, until), **more)


def wait(room: Room, seconds: float) -> None:
    for _ in range(round(10 * seconds)):
        room.tick(0.1)


def time_of(room: Room) -> int:
    return room.tree.current.timeline.time


def story_for_newcomer(room: Room) -> Any:
    return join(room).of("welcome")[0]["transport"]["story"]


def refusal(person: Person, request: wire.Request) -> str:
    with pytest.raises(Refused) as refused:
        person.ask(request)
    return refused.value.code


def test_the_answer_to_a_command_has_the_future_and_the_room_keeps_its_origin() -> None:
    room, _, done = crash()
    ahead, first = done["ahead"], done["first"]
    assert story_for_newcomer(room)["origin"] == {
        "since": first - 1,
        "began": START_US,
        "horizon": START_US + HORIZON.span,
        "actions": [[first, done["seq"]]],
        "after": done["seq"],
        "settled": ahead["settled"],
    }
    assert bytes(ahead["events"]) == encode_events(room.tree.current.timeline.advance(ahead["now"]))


def test_the_room_goes_to_the_time_on_screen_and_no_further() -> None:
    room, driver, done = crash()
    driver.ask(tell(done, START_US + 70_000))
    assert time_of(room) == START_US + 70_000
    wait(room, 700)
    assert time_of(room) == START_US + 70_000


def test_keep_moves_the_time_and_leaves_the_story() -> None:
    room, driver, done = crash()
    watcher = join(room)
    driver.ask(tell(done, START_US, position=0))
    told = len(watcher.of("transport"))
    driver.ask(tell(done, START_US + 9000, steps=(), keep=True))
    assert len(watcher.of("transport")) == told
    assert watcher.of("events")[-1]["now"] == START_US + 9000
    story = story_for_newcomer(room)
    assert (len(story["steps"]), story["position"], story["until"]) == (2, 0, START_US + 9000)


def test_going_back_moves_the_position_and_not_the_room() -> None:
    room, driver, done = crash()
    driver.ask(tell(done, START_US + 9000, position=1))
    driver.ask(tell(done, START_US + 2000, position=0))
    assert time_of(room) == START_US + 9000
    assert story_for_newcomer(room)["until"] == START_US + 2000


def test_followers_get_no_sentence_beside_events_that_it_is_not_about() -> None:
    room, driver, done = crash()
    watcher = join(room)
    watcher.raw.clear()
    driver.ask(tell(done, START_US + 70_000))
    assert [message["type"] for message in watcher.heard] == ["events", "transport"]
    watcher.raw.clear()
    driver.ask(wire.Command(1, "restart n1", hold=True, ahead=HORIZON))
    assert watcher.heard[0]["transport"]["story"]["steps"] == []


@pytest.mark.parametrize("is_in_past", [False, True])
def test_followers_know_that_a_first_story_is_coming_before_they_see_its_command(is_in_past: bool) -> None:
    room = make_room()
    driver, watcher = join(room, drives=True), join(room)
    room.tree.current.timeline.advance(START_US)
    room.tree.current.catch_up()
    watcher.raw.clear()
    at = wire.At("b1", 1, 0) if is_in_past else None
    driver.ask(wire.Command(1, "crash n1", at=at, hold=True, ahead=HORIZON))
    first = next(it for it in watcher.heard if "transport" in it or "events" in it)
    assert first["transport"]["story"]["holds"]


@pytest.mark.parametrize(
    ("who", "branch", "seen_us", "lands_us"),
    [
        ("driver", "b1", 8000, 8000),
        ("driver", "b1", 1000, 5000),
        ("driver", "b2", 8000, 5000),
        ("other", "b1", 8000, 5000),
        ("driver", "b1", 10**12, 5000 + wire.MAX_SPAN_US),
    ],
)
def test_where_a_command_lands(who: str, branch: str, seen_us: int, lands_us: int) -> None:
    room, driver, done = crash()
    driver.ask(tell(done, START_US + 5000))
    giver = driver if who == "driver" else join(room, drives=True)
    giver.ask(wire.Command(1, "crash n2", seen=wire.At(branch, done["seq"], START_US + seen_us)))
    assert room.tree.current.timeline.journal[-1][1:] == (START_US + lands_us, "crash n2")
    assert len(list(room.tree)) == 1


def test_a_story_outlasts_its_drivers_connection_and_can_be_resumed() -> None:
    room, driver, done = crash()
    driver.ask(tell(done, START_US + 5000))
    driver.leave()
    again = join(room, drives=True)
    wait(room, 5)
    assert time_of(room) == START_US + 5000
    assert refusal(again, tell(done, START_US + 6000)) == "story-overtaken"
    assert refusal(again, tell(done, START_US + 6000, resumes="nobody")) == "story-overtaken"
    assert refusal(join(room), tell(done, START_US + 6000, resumes=driver.viewer.id)) == "not-driver"
    again.ask(tell(done, START_US + 6000, resumes=driver.viewer.id))
    assert story_for_newcomer(room)["teller"] == again.viewer.id


def test_others_wait_for_19_seconds_after_the_drivers_last_message() -> None:
    room, driver, done = crash()
    driver.ask(tell(done, START_US))
    wait(room, 30)
    join(room)
    wait(room, 15)
    driver.ask(tell(done, START_US, keep=True))
    wait(room, 18.8)
    assert time_of(room) == START_US
    wait(room, 0.5)
    assert time_of(room) > START_US
    assert refusal(driver, tell(done, START_US + 400_000, keep=True)) == "story-overtaken"


@pytest.mark.parametrize(
    ("seat", "page", "away_seconds", "is_held"),
    [("", "other", 60, False), ("", "other", 12, True), ("", "own", 60, True), ("lead", "other", 60, True)],
)
def test_a_newcomer_does_not_wait_for_a_driver_who_left_long_ago(
    monkeypatch, seat, page, away_seconds, is_held
):
    room, driver, _ = crash(seat)
    driver.viewer.page = "own"
    driver.leave()
    later = time.monotonic() + away_seconds
    monkeypatch.setattr(time, "monotonic", lambda: later)
    assert bool(join(room, page=page).of("welcome")[0]["transport"]["story"]) == is_held
    wait(room, 8)
    assert room.tree.current.is_held == (is_held and away_seconds == 60)


def test_the_last_sentence_stays_until_another_election_begins() -> None:
    room, driver, _ = crash()
    line = room.tree.current.timeline
    line.advance(2 * START_US)
    step = wire.Step(line.time, (), {"raft": wire.Beat(0, 0, "key", {}, "phase", (), 0, False, False)})
    driver.ask(wire.Tell(1, (step,), 1, line.head, 0, line.time))
    wait(room, 10)
    assert story_for_newcomer(room)["holds"] is False
    line.execute(parse("partition n2 | n3 | n4 | n5"))
    wait(room, 30)
    assert story_for_newcomer(room) is None


def test_a_teacher_holds_a_class_until_it_ends() -> None:
    room, lead, done = crash(seat="lead")
    join(room)
    lead.ask(tell(done, START_US))
    wait(room, 60)
    lead.leave()
    wait(room, 60)
    assert time_of(room) == START_US
    room.audience.set_class_driver(None)
    wait(room, 20)
    assert time_of(room) > START_US


@pytest.mark.parametrize("change", [{"position": 2}, {"position": 0, "steps": ()}])
def test_a_position_must_be_a_step(change: dict[str, Any]) -> None:
    room, driver, done = crash()
    assert refusal(driver, tell(done, START_US + 5000, **change)) == "bad-message"
    assert time_of(room) == START_US


def test_a_command_that_looks_ahead_at_an_unknown_service_changes_nothing() -> None:
    room, driver, done = crash()
    seen = wire.At("b1", done["seq"], START_US + 5000)
    command = wire.Command(1, "crash n2", hold=True, seen=seen, ahead=wire.Horizon(("gossip?",), 1))
    assert refusal(driver, command) == "service-not-here"
    assert (time_of(room), room.tree.current.timeline.head) == (START_US, done["seq"])


TELL = {"type": "tell", "id": 1, "steps": [], "count": 0, "after": 0, "seconds": 1, "until": 0}
COMMAND = {"type": "command", "id": 1, "text": "heal"}
ORIGIN = {"since": 0, "began": 0, "horizon": 0, "actions": [], "after": 0}


@pytest.mark.parametrize(
    ("message", "name", "good", "bad"),
    [
        (TELL, "until", 0, -1),
        (TELL, "until", 2, 1.5),
        (TELL, "position", 0, -1),
        (TELL, "keep", True, "yes"),
        (TELL, "resumes", "v1", "v" * 65),
        (TELL, "origin", ORIGIN, {"since": 0}),
        (TELL, "origin", ORIGIN, ORIGIN | {"actions": [[1, 2]] * 25}),
        (COMMAND, "seen", {"branch": "b1", "seq": 0, "time": 0}, {"branch": "b1", "seq": 0}),
        (COMMAND, "ahead", {"services": [], "span": 0}, {"services": [], "span": wire.MAX_SPAN_US + 1}),
    ],
)
def test_bad_values_are_refused(message: dict[str, Any], name: str, good: Any, bad: Any) -> None:
    wire.decode(json.dumps(message | {name: good}))
    with pytest.raises(Refused) as refused:
        wire.decode(json.dumps(message | {name: bad}))
    assert refused.value.code == "bad-message"


def test_a_page_that_connects_again_replaces_only_its_own_connection() -> None:
    room = make_room()
    dead, other, *unnamed = (join(room, page=page) for page in ("a", "b", "", ""))
    again = join(room, page="a")
    assert dead.viewer.has_left
    assert [*room.audience.viewers.values()] == [it.viewer for it in (other, *unnamed, again)]
    dead.leave()  # its socket has closed at last
    assert room.audience.people()["viewers"] == 4


@pytest.mark.parametrize(
    "message",
    [
        {key: value for key, value in TELL.items() if key != "until"},
        COMMAND | {"hold": True},
        {"type": "undo", "id": 1, "at": {"branch": "b1", "seq": 0, "time": 0}},
    ],
)
def test_a_message_that_lacks_a_field_is_refused(message: dict[str, Any]) -> None:
    with pytest.raises(Refused) as refused:
        wire.decode(json.dumps(message))
    assert refused.value.code == "bad-message"


def test_a_press_that_is_refused_halfway_does_not_keep_the_clock() -> None:
    room, driver, _ = crash()
    refusal(driver, wire.Command(1, "crash n1", hold=True, ahead=HORIZON, before=("crash n2",)))
    wait(room, 1)
    assert time_of(room) > START_US
