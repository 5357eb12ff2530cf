"""*Start over* gives a fresh cluster, and takes nothing from anybody else."""

from collections.abc import Callable
from pathlib import Path
from unittest.mock import Mock

import pytest

from app.rooms import wire
from app.rooms.room import Room
from app.sim.timeline import Timeline
from tests.rooms.people import Person, join, make_room
from tests.rooms.test_persistence import server

pytestmark = pytest.mark.anyio
START_OVER = wire.decode('{"type": "start-over", "id": 1}')


def break_it(room: Room) -> Person:
    driver = join(room, drives=True)
    room.tick(20.0)
    driver.say("crash n1")
    driver.ask(wire.Transport(1, action="pause"))
    return driver


def test_the_only_driver_gives_everybody_a_fresh_cluster_and_the_old_branch_stays() -> None:
    room = make_room()
    driver, watcher = break_it(room), join(room)
    old = room.tree.current
    before = old.timeline.hash()
    driver.ask(START_OVER)
    new = room.tree.current
    assert (new.id, new.parent, new.playing) == ("b2", None, True)
    assert new.timeline.hash() == Timeline(room.config).hash()
    assert watcher.of("snapshot")[-1]["view"]["nodes"]["n1"]["status"] == "up"
    driver.ask(wire.Switch(1, "b1"))
    assert room.tree.current.timeline.hash() == before


SHARED: dict[str, Callable[[Room, Person], object]] = {
    "live": lambda room, _: setattr(room, "permanent", True),
    "real clients": lambda room, _: room.clock.external.append(Mock(has_clients=False, are_present=False)),
    "second driver": lambda room, _: join(room, drives=True),
    "class": lambda room, _: room.audience.set_class_driver("lead"),
    "private already": lambda _, driver: driver.ask(wire.Fork(1)),
}


@pytest.mark.parametrize("how", SHARED)
def test_where_others_use_the_room_the_fresh_cluster_is_private(how: str) -> None:
    room = make_room()
    driver, watcher = break_it(room), join(room)
    SHARED[how](room, driver)
    driver.ask(START_OVER)
    assert room.tree.current.id == "b1"
    assert driver.of("snapshot")[-1]["view"]["nodes"]["n1"]["status"] == "up"
    assert not watcher.of("snapshot")


def test_a_viewer_can_start_over_without_end_and_has_one_copy_of_few_branches() -> None:
    room = make_room(max_branches=4)
    break_it(room)
    viewer = join(room)
    for _ in range(10):
        viewer.ask(START_OVER)
        viewer.say("crash n2")
    assert len(room.tree.copies()) == 1
    assert [branch.private for branch in room.tree] == [False, *[True] * 4], "Undo can return three times"


async def test_the_fresh_branch_comes_back_after_a_restart(tmp_path: Path) -> None:
    async with server(tmp_path / "rooms.db") as first:
        room = first.make()
        driver = break_it(room)
        driver.ask(START_OVER)
        room.tick(20.0)
        driver.say("crash n2")
        driver.ask(wire.Transport(1, action="pause"))
        hashes = {branch.id: branch.timeline.hash() for branch in room.tree}
        await first.safe()
    async with server(tmp_path / "rooms.db") as second:
        back = await second.hub.find(room.id)
        assert {branch.id: branch.timeline.hash() for branch in back.tree} == hashes
        assert back.tree.current.id == "b2"
