"""A room's clock runs fast through silence, for those who ask for that, and the run stays the same."""

from itertools import pairwise

import pytest

from app.resources import SCENARIOS
from app.rooms import wire
from app.rooms.cooldown import COOLDOWN_SECONDS
from app.rooms.room import Room
from app.rooms.tempo import LONGEST_EXPERIMENT_SECONDS
from app.sim.config import read_config
from app.sim.errors import Refused
from app.sim.scenario import read_file
from app.sim.timeline import Timeline
from tests.rooms.people import Person, join, make_room
from tests.rooms.test_demos import room_of

TICK = 0.05
USUAL_US = 1000
"""The virtual time of a tick at the usual speed."""


def settled(*services: str) -> Room:
    """A room with a leader, in which nothing goes on by itself."""
    config = read_config(
        {"services": [*services] or ["raft"], "seed": 3, "script": [{"at": "1ms", "do": []}]}
    )
    room = make_room(config)
    room.tree.current.timeline.advance(1_500_000)
    return room


def watch(room: Room, *services: str, paced: bool | None = True, drives: bool = True) -> Person:
    person = join(room, drives)
    person.ask(wire.Show(1, services or ("raft",), paced))
    return person


def experiment(person: Person, text: str) -> tuple[int, int]:
    events = (person.room.tree.current.timeline.head + 1, person.say(text)["seq"])
    person.ask(wire.Experiment(1, events))
    return events


def steps(room: Room, seconds: float) -> list[int]:
    """Let that much wall time pass, and return the virtual time of each tick."""
    line = room.tree.current.timeline
    times = [line.time]
    for _ in range(round(seconds / TICK)):
        room.tick(TICK)
        times.append(line.time)
    return [after - before for before, after in pairwise(times)]


def has_applied(room: Room, rule: str, since: int) -> bool:
    line = room.tree.current.timeline
    return any(name == rule for event in line.events(since, line.head) for name, _ in event.why)


def test_the_wait_for_an_election_is_skipped_and_the_election_is_not() -> None:
    room = settled()
    first, _ = experiment(watch(room), "crash leader")
    silence: list[int] = []
    while not has_applied(room, "start-election", first):
        silence += steps(room, TICK)
    assert len(silence) * TICK < 2
    assert max(silence) > 5 * USUAL_US
    assert silence[-1] <= USUAL_US, "time has slowed down before the first message leaves"
    assert max(steps(room, 0.7)) <= USUAL_US + 1


def test_the_run_is_the_same_at_any_tempo() -> None:
    room = settled("raft", "zookeeper")
    person = watch(room, "zookeeper")
    for text in ("crash n5", "request c1 put x 1 on raft", "restart n5"):
        experiment(person, text)
        assert max(steps(room, 9)) > USUAL_US
    line = room.tree.current.timeline
    assert Timeline.replay(room.config, line.journal, line.head, line.time).hash() == line.hash()


def test_batches_say_how_much_was_skipped() -> None:
    room = settled()
    person = watch(room)
    experiment(person, "crash leader")
    covered = sum(steps(room, 3))
    skipped = sum(batch.get("skipped", 0) for batch in person.of("events"))
    assert skipped > 100_000
    assert covered - skipped == pytest.approx(3 / TICK * USUAL_US, abs=100)


def test_only_the_services_that_people_look_at_hold_the_clock_back() -> None:
    def covered(shown: str) -> int:
        room = settled("2pc", "quorum")
        person = watch(room, shown)
        experiment(person, "request c1 transfer 5 on 2pc")
        return sum(steps(room, 2))

    assert covered("2pc") < 50_000 < 500_000 < covered("quorum")


def test_a_silence_is_skipped_without_an_experiment_when_a_driver_asks() -> None:
    room = settled()
    watch(room).say("load c1 1s")
    assert sum(steps(room, 2.5)) > 900_000


def test_a_room_in_which_nothing_will_happen_keeps_its_speed() -> None:
    room = settled()
    watch(room)
    assert max(steps(room, 30)) <= USUAL_US + 1


def test_the_speed_stays_while_no_driver_asks() -> None:
    room = settled()
    watch(room, drives=False)
    watch(room, paced=None).say("load c1 1s")
    assert max(steps(room, 20)) <= USUAL_US + 1


def test_a_speed_that_somebody_has_chosen_stays() -> None:
    room = settled()
    person = watch(room)
    person.ask(wire.Transport(1, speed=0.01))
    experiment(person, "crash leader")
    assert max(steps(room, 12)) <= USUAL_US / 2 + 1


@pytest.mark.parametrize("drives", [True, False])
def test_only_a_driver_can_forbid_skipping(drives: bool) -> None:
    room = settled()
    watch(room, paced=False, drives=drives)
    experiment(watch(room), "crash leader")
    assert (max(steps(room, 2)) <= USUAL_US + 1) == drives


def test_the_clock_is_never_faster_than_a_real_one() -> None:
    """A real client's keep-alives come in real time, so its session would expire otherwise."""
    room = settled("zookeeper")
    experiment(watch(room, "zookeeper"), "crash n1")
    assert max(steps(room, 14)) == TICK * 1_000_000


def test_all_who_watch_hear_of_an_experiment_and_of_its_end() -> None:
    room = settled()
    driver, other = watch(room), watch(room, drives=False)
    events = experiment(driver, "crash n1")
    driver.ask(wire.Experiment(1, (1, 2), over=True))
    assert other.of("transport")[-1]["transport"]["experiment"] == [*events]
    driver.ask(wire.Experiment(1, events, over=True))
    assert "experiment" not in other.of("transport")[-1]["transport"]


def test_an_experiment_that_no_page_ends_ends_by_itself() -> None:
    room = settled()
    driver = watch(room)
    experiment(driver, "crash n1")
    steps(room, LONGEST_EXPERIMENT_SECONDS + 0.1)
    assert "experiment" not in driver.of("transport")[-1]["transport"]
    assert max(steps(room, 2)) <= USUAL_US + 1


def test_an_experiment_needs_a_driver_and_events_that_have_happened() -> None:
    room = settled()
    with pytest.raises(Refused, match="Only the room’s driver"):
        watch(room, drives=False).ask(wire.Experiment(1, (1, 2)))
    with pytest.raises(Refused, match="1000000000"):
        watch(room).ask(wire.Experiment(1, (1, 10**9)))
    assert room.tree.current.tempo.experiment is None


@pytest.mark.parametrize("when", ["before", "after"])
def test_a_trap_of_one_service_is_not_set_off_by_another(when: str) -> None:
    line = settled("raft", "2pc").tree.current.timeline
    line.execute(f"crash n1 {when} save on 2pc")
    line.execute("request c1 put x 1 on raft")
    written = line.advance(line.time + 500_000)
    assert any((e.kind, e.node) == ("save", "n1") for e in written)
    assert not any(e.kind == "crash" for e in written)
    line.execute("request c1 transfer 5 on 2pc")
    assert any((e.kind, e.node) == ("crash", "n1") for e in line.advance(line.time + 500_000))
    with pytest.raises(Refused, match="paxos"):
        line.execute("crash n2 before save on paxos")


def test_the_orders_of_a_will_take_effect_at_once() -> None:
    room = settled("zookeeper")
    watch(room, "zookeeper", paced=None)
    leaving, line = watch(room, "zookeeper", paced=None), room.tree.current.timeline
    leaving.say("tell c1 zk 'create -e /gone'")
    line.advance(line.time + 400_000)
    session = line.view()["nodes"]["c1"]["services"]["client-zookeeper"]["state"]["session"]
    leaving.ask(wire.Will(1, (f"tell leader expire {hex(session)}",)))
    head = line.head
    leaving.leave()
    assert has_applied(room, "commit", head + 1)


def test_the_live_rooms_load_rests_while_somebody_experiments() -> None:
    def intervals() -> list[int]:
        sides = room.tree.current.timeline.view()["nodes"]["c1"]["services"]
        return [sides[side]["state"]["load"] for side in ("client", "client-quorum")]

    room = room_of(read_file(SCENARIOS / "live.toml").config, permanent=True)
    room.tree.current.timeline.advance(2_000_000)
    person = watch(room, paced=None)
    person.say("load c1 300ms on raft")
    person.ask(wire.Experiment(1, experiment(person, "request c1 put x 1 on quorum"), over=True))
    steps(room, COOLDOWN_SECONDS - 1)
    assert intervals() == [300_000, 0]
    steps(room, 2)
    assert intervals() == [300_000, 400_000]
