"""No visitor of a room uses up what the others, its driver or a teacher need."""

from contextlib import ExitStack

import pytest

from app.rooms import wire
from app.rooms.copies import KEPT_SECONDS
from app.rooms.tree import MAX_COPY_BRANCHES
from app.sim.errors import Refused
from tests.rooms.people import join, make_room
from tests.serving import serving


def used_room(**settings):
    room = make_room(**settings)
    room.tree.current.timeline.advance(500_000)
    return room


def with_copy(room):
    person = join(room)
    person.ask(wire.Fork(1))
    return person


def is_refused(person, request):
    try:
        person.ask(request)
    except Refused as refused:
        return refused.code == "too-many-branches"
    return False


@pytest.mark.parametrize("request_", [wire.Fork(1), wire.StartOver(1)])
def test_a_full_room_refuses_only_a_newcomers_copy(request_):
    room = used_room(max_copies=80)
    visitors = [with_copy(room) for _ in range(80)]
    drivers = [join(room, drives=True) for _ in range(2)]
    assert is_refused(join(room), request_)
    assert not is_refused(visitors[0], request_)
    assert not is_refused(drivers[0], request_)
    assert drivers[1].say("crash n1", wire.At("b1", 10, 0))["branch"] == "b2"


def test_rewinding_in_a_copy_takes_no_further_place():
    room = used_room(max_copies=2)
    visitor = with_copy(room)
    for _ in range(40):
        visitor.say("crash n1", wire.At(visitor.viewer.private, 10, 0))
    assert len(room.tree) == 1 + MAX_COPY_BRANCHES
    other = with_copy(room)
    visitor.ask(wire.Return(1))
    assert [branch.id for branch in room.tree] == ["b1", other.viewer.private]


def test_a_second_tab_in_a_copy_needs_a_place_to_part_from_it():
    room = used_room(max_copies=1)
    name = with_copy(room).viewer.private
    assert is_refused(join(room, resume=wire.Resume(name, 0)), wire.Fork(1))


def test_a_copy_waits_for_its_owner_and_gives_way_only_later():
    room = used_room(max_copies=1)
    names = []
    for _ in range(2):
        visitor = with_copy(room)
        names.append(visitor.viewer.private)
        visitor.leave()
    assert is_refused(join(room), wire.Fork(1))
    room.tree.get(names[1]).last_used -= KEPT_SECONDS + 1
    with_copy(room)
    assert [join(room, resume=wire.Resume(name, 0)).viewer.private for name in names] == [names[0], None]


def test_copies_do_not_keep_the_drivers_old_branches():
    room = used_room(max_branches=3)
    driver, visitors = join(room, drives=True), []
    for _ in range(5):
        driver.say("crash n1", wire.At("b1", 10, 0))
        visitors.append(with_copy(room))
    first = visitors[0]
    assert room.tree.get("b2") is None
    assert first.say("crash n2", wire.At(first.viewer.private, 5, 0))["branch"] == first.viewer.private


@pytest.mark.parametrize(
    ("limit", "code"), [({"rooms_per_minute": 3}, "too-many-new-rooms"), ({"max_rooms": 5}, "too-many-rooms")]
)
@pytest.mark.usefixtures("no_refill")
def test_students_at_the_same_address_leave_the_teacher_a_class(limit, code):
    with serving(**limit) as served, ExitStack() as students:
        for _ in range(3):
            students.enter_context(served.enter(served.make()["id"])).hear("welcome")
        assert served.http.post("/api/rooms", json={"protocol": "raft"}).json()["code"] == code
        assert served.http.post("/api/classes", json={"lesson": "raft-election"}).status_code == 201
