"""The room that is there for everybody is healthy again soon after whoever broke something in it has gone."""

import json

import pytest

from app.rooms import wire
from app.rooms.demos import is_undisturbed
from app.rooms.metrics import Metrics
from app.rooms.record import Record
from app.rooms.repairs import FORGOTTEN, GONE
from app.rooms.room import Room
from app.rooms.story import Story
from app.settings import Settings
from app.sim.config import ClusterConfig, read_config
from app.sim.process import UP
from app.sim.timeline import Timeline
from tests.rooms.people import TOKEN, join

pytestmark = pytest.mark.anyio

TICK = 0.25
BREAKS = ("crash n1", "pause n2", "partition n3 | n1 n2 n4 n5", "network manual", "clock n4 0.5")


def room_of(*, permanent: bool) -> Room:
    settings = Settings()
    record = Record.begin("r", {}, Timeline(ClusterConfig(seed=3)), TOKEN, settings.max_branches)
    return Room(record, settings, Metrics(), TOKEN, permanent)


def wait(room: Room, seconds: float) -> None:
    """As the hub lets time go by."""
    for _ in range(round(seconds / TICK)):
        if room.active:
            room.tick(TICK)


def is_healthy(room: Room) -> bool:
    cluster = room.tree.current.cluster
    return all(machine.status == UP for machine in cluster.machines.values()) and not any(
        cluster.network.state().values()
    )


def broken_by_somebody(room: Room, breaks: tuple[str, ...] = BREAKS) -> Room:
    person = join(room, drives=True)
    for text in breaks:
        person.say(text)
    wait(room, 2)
    room.leave(person.viewer)
    return room


async def test_what_somebody_broke_is_repaired_when_they_have_gone() -> None:
    room = broken_by_somebody(room_of(permanent=True))
    assert not is_healthy(room)
    wait(room, GONE + 30)
    assert is_healthy(room)
    machines = room.tree.current.cluster.machines.values()
    assert any(getattr(p.state, "role", "") == "leader" for machine in machines for p in machine.processes)
    assert not room.active, "time stands still again, as nobody looks"
    given = [text for _, _, text in room.tree.current.timeline.journal]
    assert given[-5:] == ["heal", "network auto", "restart n1", "resume n2", "clock n4 1"]


async def test_a_repair_waits_for_the_end_of_a_story_that_somebody_watches() -> None:
    room = broken_by_somebody(room_of(permanent=True), ("crash n1",))
    branch = room.tree.current
    branch.tell(Story(join(room, drives=True).viewer.id, until=branch.timeline.time))
    wait(room, GONE + 30)
    assert not is_healthy(room)
    branch.tell(None)
    wait(room, 1)
    assert is_healthy(room)


@pytest.mark.parametrize(
    "breaks",
    [
        ("hold every RequestVote * -> n3", "timeout n1 election"),
        ("timeout n1 election", "hold RequestVote n1 -> *", "crash n3"),
        ("link n1 -- n3 delay 200ms",),
        ("link c1 -- n3 loss 0.5",),
    ],
)
async def test_no_message_stays_held_and_no_link_slow_or_lossy(breaks: tuple[str, ...]) -> None:
    room = room_of(permanent=True)

    def links() -> list[object]:
        return [link.describe() for link in room.tree.current.cluster.network.links_between("*", "*")]

    before = links()
    broken_by_somebody(room, breaks)
    assert not is_undisturbed(room.tree.current.cluster) or links() != before
    wait(room, GONE + 30)
    assert is_undisturbed(room.tree.current.cluster)
    assert links() == before
    assert not room.active


async def test_others_see_how_it_is_repaired() -> None:
    room = room_of(permanent=True)
    watcher = join(room, drives=True)
    broken_by_somebody(room)
    wait(room, GONE + 30)
    assert is_healthy(room)
    assert any('"restart n1"' in text for text in watcher.raw)
    said = [json.loads(text) for text in watcher.raw]
    repairs = {message["transport"].get("repair") for message in said if message["type"] == "transport"}
    events = [room.tree.current.timeline.events(seq, seq)[0] for seq in repairs if seq]
    assert {event.body[0] for event in events} >= {"heal", "restart n1", "resume n2"}


async def test_whoever_is_still_there_is_not_disturbed() -> None:
    room = room_of(permanent=True)
    person = join(room, drives=True)
    person.say("crash n1")
    wait(room, 5 * GONE)
    assert not is_healthy(room)
    wait(room, FORGOTTEN)
    assert is_healthy(room), "a page that was forgotten does not count"


async def test_time_that_somebody_stopped_goes_on() -> None:
    room = room_of(permanent=True)
    person = join(room, drives=True)
    person.ask(wire.Transport(1, "pause"))
    room.leave(person.viewer)
    wait(room, GONE + 5)
    assert room.tree.current.playing


async def test_who_has_only_watched_can_stop_the_time() -> None:
    room = room_of(permanent=True)
    person = join(room, drives=True)
    wait(room, 2 * GONE)
    person.ask(wire.Transport(1, "pause"))
    wait(room, 2 * GONE)
    assert not room.tree.current.playing


async def test_a_room_of_ones_own_stays_as_it_was_left() -> None:
    room = broken_by_somebody(room_of(permanent=False))
    wait(room, 10 * GONE)
    assert not is_healthy(room)


@pytest.mark.parametrize("is_alone", [True, False])
def test_faults_are_repaired_when_everybody_who_acted_has_started_over(is_alone: bool) -> None:
    room = room_of(permanent=True)
    person = join(room, drives=True)
    person.say("crash n1")
    if not is_alone:
        join(room, drives=True).say("pause n2")
    person.ask(wire.decode('{"type": "start-over", "id": 1}'))
    person.ask(wire.Transport(1, action="pause"))
    wait(room, 1)
    assert (room.tree.current.cluster.machines["n1"].status == UP) == is_alone


async def test_dead_clients_leave_and_the_others_stay() -> None:
    settings, line = Settings(), Timeline(read_config({"services": ["zookeeper"], "nodes": 3, "clients": 1}))
    room = Room(Record.begin("r", {}, line, TOKEN, settings.max_branches), settings, Metrics(), TOKEN, True)
    for commands in (
        [f"join {name}" for name in ("crashed", "closed", "working", "unused")],
        [f"tell {name} connect n1" for name in ("closed", "working")],
        ["crash crashed", "crash c1", "tell closed close"],
    ):
        for text in commands:
            room.command(text, None)
        line.advance(line.time + 1_000_000)
    wait(room, GONE + 30)
    assert list(room.tree.current.cluster.machines)[3:] == ["c1", "working", "unused"]
