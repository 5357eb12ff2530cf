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
from tests.rooms.test_actions import MARK, Page

pytestmark = pytest.mark.anyio

TICK = 0.25
CRASHES = ["crash n1", "crash n2", "crash n3"]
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
    wait(room, FORGOTTEN + 30)
    assert is_healthy(room)
    machines = room.tree.current.cluster.machines.values()
    assert any(getattr(p.state, "role", "") == "leader" for machine in machines for p in machine.processes)
    assert not room.active, "time stands still again, as nobody looks"
    given = [text for _, _, text in room.tree.current.timeline.journal]
    assert given[-5:] == ["heal", "network auto", "restart n1", "resume n2", "clock n4 1"]


async def test_a_repair_waits_for_the_end_of_a_story_that_somebody_watches() -> None:
    room = broken_by_somebody(room_of(permanent=True), ("crash n1",))
    branch = room.tree.current
    branch.tell(Story(join(room, drives=True).viewer.id, branch.timeline.time))
    join(room)
    wait(room, GONE + 2)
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
    wait(room, FORGOTTEN + 30)
    assert is_undisturbed(room.tree.current.cluster)
    assert links() == before
    assert not room.active


async def test_others_see_how_it_is_repaired() -> None:
    room = room_of(permanent=True)
    watcher = join(room)
    broken_by_somebody(room)
    wait(room, GONE + 30)
    assert is_healthy(room)
    assert any('"restart n1"' in text for text in watcher.raw)
    said = [json.loads(text) for text in watcher.raw]
    repairs = {message["transport"].get("repair") for message in said if message["type"] == "transport"}
    events = [room.tree.current.timeline.events(seq, seq)[0] for seq in repairs if seq]
    assert {event.body[0] for event in events} >= {"heal", "restart n1", "resume n2"}


def crash_three(room: Room) -> Page:
    driver = Page(room, "driver", drives=True)
    for text in CRASHES:
        driver.press(text)
    return driver


def assert_as_left(driver: Page) -> None:
    assert driver.commands == CRASHES
    driver.undo()
    assert driver.commands == CRASHES[:2]


@pytest.mark.parametrize("tab", ["driver", "a new tab"])
async def test_a_driver_who_was_away_finds_the_room_as_it_was_left(tab: str) -> None:
    room = room_of(permanent=True)
    crash_three(room).leave()
    wait(room, 2 * GONE)
    back = Page(room, tab, drives=True)
    wait(room, 2 * GONE)
    assert (back.branch, back.commands) == (room.tree.current, CRASHES)
    if tab == "driver":
        assert_as_left(back)


@pytest.mark.parametrize("cause", ["a visitor watches", "a visitor comes", "ten minutes pass"])
async def test_a_repair_moves_the_experiment_to_its_drivers_copy(cause: str) -> None:
    room = room_of(permanent=True)
    if cause == "a visitor watches":
        join(room)
    crash_three(room).leave()
    wait(room, FORGOTTEN + 10 if cause == "ten minutes pass" else 2 * GONE)
    if cause == "a visitor comes":
        nodes = join(room).of("welcome")[0]["view"]["nodes"].values()
        assert "leader" in [it["services"]["raft"]["state"]["role"] for it in nodes if not it["client"]]
    assert is_healthy(room)
    back = Page(room, "driver", drives=True, on="b1")
    assert_as_left(back)
    back.ask(wire.Return(1))
    assert back.actions == [], "Undo on the repaired branch would crash servers again"
    assert is_healthy(room)


async def test_an_absent_drivers_clients_leave_the_room_with_the_first_repair_and_stay_in_the_copy() -> None:
    room = room_of(permanent=True)
    join(room)
    driver = Page(room, "driver", drives=True)
    driver.press("join mine", "crash n1", "crash n2")
    driver.ask(wire.Will(1, ("leave mine",), after=60))
    driver.leave()
    wait(room, GONE + 5)
    assert is_healthy(room)
    assert "mine" not in room.tree.current.cluster.machines
    assert "mine" in Page(room, "driver", drives=True).branch.cluster.machines


async def test_marks_move_to_the_copy_too() -> None:
    room = room_of(permanent=True)
    driver = Page(room, "driver", drives=True)
    driver.ask(wire.Arrange(1, (MARK,)))
    driver.leave()
    wait(room, 2 * GONE)
    join(room)
    copy = Page(room, "driver", drives=True).branch
    assert (room.tree.current.playing, copy.playing, copy.arrangement) == (True, False, (MARK,))


@pytest.mark.parametrize("has_visitor", [False, True])
async def test_a_driver_who_only_reads_for_ten_minutes_keeps_the_experiment(has_visitor: bool) -> None:
    room = room_of(permanent=True)
    driver = crash_three(room)
    if has_visitor:
        join(room)
    wait(room, FORGOTTEN - 10)
    assert not is_healthy(room)
    wait(room, 20)
    assert is_healthy(room) == driver.branch.private == has_visitor
    assert_as_left(driver)


async def test_time_that_somebody_stopped_goes_on() -> None:
    room = room_of(permanent=True)
    person = join(room, drives=True)
    person.ask(wire.Transport(1, "pause"))
    room.leave(person.viewer)
    wait(room, FORGOTTEN + 5)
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
    wait(room, FORGOTTEN + 30)
    assert list(room.tree.current.cluster.machines)[3:] == ["c1", "working", "unused"]
