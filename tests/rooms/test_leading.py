"""A branch that a page leads stands still until that page moves it. Any other runs by itself."""

import pytest

from app.rooms import wire
from app.rooms.room import Room
from app.rooms.story import ABSENCE_SECONDS
from app.sim.errors import Refused
from tests.rooms.people import TOKEN, Person, join, make_room

HORIZON = wire.Horizon(("raft",), 1_000_000)


def page(room: Room, drives: bool = True, tab: str = "tab") -> Person:
    person = Person(room)
    hello = wire.Hello(wire.VERSION, TOKEN if drives else None, page=tab, tab=tab, actions=True, leads=True)
    person.viewer = room.join(hello, "en", person.send, trusted=False)
    return person


def time_of(person: Person) -> int:
    return person.room.audience.branch_shown_to(person.viewer).timeline.time


def passed(person: Person, seconds: float = 2) -> int:
    before = time_of(person)
    for _ in range(round(10 * seconds)):
        person.room.tick(0.1)
    return time_of(person) - before


def report(person: Person, until: int, after: int | None = None) -> None:
    head = person.room.audience.branch_shown_to(person.viewer).timeline.head
    person.ask(wire.Tell(1, (), 0, head if after is None else after, 1, until, keep=True))


def test_a_room_stands_from_its_first_welcome_and_sends_nothing() -> None:
    leader = page(make_room())
    assert leader.of("welcome")[0]["transport"]["leaders"] == [leader.viewer.id]
    assert (passed(leader), leader.of("events")) == (0, [])
    report(leader, 300_000)
    assert (time_of(leader), passed(leader)) == (300_000, 0)


def test_a_room_runs_for_a_program_and_for_a_page_that_only_watches() -> None:
    assert passed(join(make_room(), drives=True)) > 0
    assert passed(page(make_room(), drives=False)) > 0


def test_a_page_can_give_up_the_lead_and_take_it_again() -> None:
    leader = page(make_room())
    leader.ask(wire.Lead(1, leads=False))
    assert "leaders" not in leader.of("transport")[-1]["transport"]
    assert passed(leader) > 0
    leader.ask(wire.Lead(1, leads=True))
    assert passed(leader) == 0


def test_a_chosen_speed_sets_the_branch_free() -> None:
    leader = page(make_room())
    leader.ask(wire.Transport(1, speed=0.5))
    assert passed(leader) == 1_000_000


@pytest.mark.parametrize("move", ["fork", "start-over", "undo", "return"])
def test_another_branch_is_born_led_and_its_look_ahead_is_in_the_answer(move: str) -> None:
    leader = page(make_room())
    if move == "return":
        leader.ask(wire.Fork(1))
    report(leader, 500_000)
    action = leader.act("crash n1")
    done = leader.ask(
        {
            "fork": wire.Fork(1, ahead=HORIZON),
            "start-over": wire.StartOver(1, ahead=HORIZON),
            "undo": wire.Undo(1, action, None, ahead=HORIZON),
            "return": wire.Return(1, ahead=HORIZON),
        }[move]
    )
    transport = leader.of("transport")[-1]["transport"]
    assert (transport["playing"], transport["leaders"], passed(leader)) == (True, [leader.viewer.id], 0)
    assert done["ahead"] == leader.ask(wire.Ahead(1, HORIZON.services, HORIZON.span))


def test_a_visitor_leads_only_a_copy() -> None:
    visitor = page(make_room(), drives=False)
    assert "ahead" in visitor.ask(wire.Fork(1, ahead=HORIZON))
    assert passed(visitor) == 0
    assert "ahead" not in visitor.ask(wire.Return(1, ahead=HORIZON))
    assert passed(visitor) > 0


def test_a_command_lands_at_the_moment_that_its_leader_saw() -> None:
    leader = page(make_room())
    leader.ask(wire.Command(1, "crash n1", seen=wire.At("b1", 0, 123_000)))
    assert leader.room.tree.current.timeline.journal[-1][1] == 123_000


def test_a_report_does_not_pass_a_command_that_its_sender_has_not_seen() -> None:
    room = make_room()
    leader, seen = page(room), room.tree.current.timeline.head
    room.command("crash n1", None)
    with pytest.raises(Refused, match="Another command"):
        report(leader, 300_000, after=seen)
    assert time_of(leader) == 0


def test_others_wait_for_a_silent_leader_only_so_long() -> None:
    room = make_room()
    leader = page(room)
    assert passed(leader, 2 * ABSENCE_SECONDS) == 0
    watcher = join(room)
    assert passed(watcher, ABSENCE_SECONDS - 1) == 0
    report(leader, 1000)
    assert passed(watcher, ABSENCE_SECONDS - 1) == 0
    assert passed(watcher) > 0
    leader.ask(wire.Show(1, ("raft",)))
    assert passed(watcher) == 0


def test_a_room_runs_for_those_who_stay_when_its_leader_has_left() -> None:
    room = make_room()
    leader, watcher = page(room), join(room)
    leader.leave()
    assert passed(watcher) > 0


def test_a_room_that_only_waits_for_its_page_ticks_rarely_and_loses_no_time(monkeypatch) -> None:
    leader, ticks = page(make_room()), list[float]()
    room = leader.room
    monkeypatch.setattr(room.demos, "tick", ticks.append)
    for _ in range(10):
        room.tick(1 / 16)
    assert ticks == [1 / 16, 1 / 4, 1 / 4]
    leader.ask(wire.Show(1, ("raft",), background=True))
    for _ in range(2):
        room.tick(1 / 16)
    assert ticks[3:] == [2 / 16, 1 / 16]
