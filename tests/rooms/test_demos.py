"""What goes on by itself in a room: decisions for those who look, and silence when somebody acts."""

from itertools import pairwise, product

import pytest

from app.resources import SCENARIOS
from app.rooms import wire
from app.rooms.cooldown import COOLDOWN_SECONDS
from app.rooms.demos import PAUSE
from app.rooms.metrics import Metrics
from app.rooms.record import Record
from app.rooms.room import Room
from app.settings import Settings
from app.sim.config import ClusterConfig
from app.sim.previews import first_room
from app.sim.scenario import read_file
from app.sim.timeline import Timeline
from protocols.demo import Demo
from protocols.registry import PROTOCOLS
from tests.rooms.people import TOKEN, Person, join
from tests.sweeping import sampled

pytestmark = pytest.mark.anyio

DECIDES = {
    "raft": "commit",
    "zab": "commit",
    "quorum": "write-acknowledged",
    "paxos": "chosen",
    "multi-paxos": "chosen",
    "2pc": "commit",
    "3pc": "commit",
    "zookeeper": "program-ends",
    "tcc": "confirm-all",
    "saga": "complete",
    "snapshot": "recorded",
    "byzantine-generals": "obey",
    "pbft": "execute",
    "proof-of-work": "found",
    "ricart-agrawala": "enter",
    "broadcast": "deliver",
}
TICK = 0.1
ACTS = 15


def room_of(config: ClusterConfig, permanent: bool = False) -> Room:
    settings = Settings()
    record = Record.begin("r", {}, Timeline(config), TOKEN, settings.max_branches)
    return Room(record, settings, Metrics(), TOKEN, permanent)


@pytest.fixture
def alone() -> Room:
    """A room of one protocol, in which nothing is scripted."""
    return room_of(ClusterConfig(services=["2pc"], seed=3))


def look(room: Room, *services: str) -> Person:
    person = join(room, drives=True)
    person.ask(wire.Show(1, services))
    return person


def pass_time(room: Room, seconds: float) -> None:
    for _ in range(round(seconds / TICK)):
        room.tick(TICK)


def given(room: Room) -> list[str]:
    return [text for _, _, text in room.tree.current.timeline.journal]


def test_every_protocol_has_a_demo() -> None:
    assert {name for name, protocol in PROTOCOLS.items() if protocol.demo} == set(DECIDES)


def test_each_server_has_its_turn_in_every_act() -> None:
    for acts, servers in product(range(1, 7), range(2, 8)):
        demo = Demo(acts=[[(0, "$a $b")]] * acts)
        names = [str(n) for n in range(servers)]
        for act in range(acts):
            rounds = [demo.act(act + acts * number, names, {}) for number in range(servers)]
            pairs = [command.split() for steps in rounds for _, command in steps]
            assert {a for a, _ in pairs} == {b for _, b in pairs} == set(names)
            assert all(a != b for a, b in pairs)


@pytest.mark.parametrize("service", sampled(DECIDES, 3))
def test_it_decides_again_and_again_and_leaves_nothing_behind(service: str) -> None:
    services = list(dict.fromkeys(["raft", service]))
    room, demo = room_of(ClusterConfig(services=services)), PROTOCOLS[service].demo
    person, line = look(room, service), room.tree.current.timeline
    assert demo is not None
    most = sum(len(act) for act in demo.acts) * ACTS // len(demo.acts)
    decided = [line.time]
    while len(given(room)) < most:
        before = line.head
        pass_time(room, 1)
        decided += [
            e.time
            for e in line.events(before + 1, line.head)
            if any(rule == DECIDES[service] for rule, _ in e.why) and e.service.endswith(service)
        ]
    assert max(b - a for a, b in pairwise(decided)) < 2_000_000
    assert not any(line.sim.cluster.broken.values())
    person.ask(wire.Show(1, ()))
    pass_time(room, 200)
    after, count = line.view(), len(given(room))
    assert len(after["nodes"]) <= 7
    assert len(after["messages"]) < 30
    if service == "zookeeper":
        assert after["nodes"]["n1"]["services"][service]["state"]["tree"]["znodes"] == 4
    pass_time(room, 20)
    assert len(given(room)) == count, "nobody looks"


@pytest.mark.parametrize("service", sampled(PROTOCOLS, 3))
def test_a_protocols_room_moves_before_its_visitor_goes(service: str) -> None:
    room = room_of(first_room(service))
    look(room, service)
    pass_time(room, 10)
    line = room.tree.current.timeline
    assert any(event.why for event in line.events(1, line.head))


@pytest.mark.parametrize(("service", "plays"), [("snapshot", True), ("2pc", False)])
def test_what_asks_no_client_is_played_without_any(service: str, plays: bool) -> None:
    room = room_of(ClusterConfig(services=[service], clients=[]))
    look(room, service)
    pass_time(room, 10)
    assert bool(given(room)) == plays


def test_zookeepers_acts_show_no_failure_and_a_client_that_waits() -> None:
    room = room_of(ClusterConfig(services=["zookeeper"], seed=7))
    line = room.tree.current.timeline
    look(room, "zookeeper")
    while not any("read-lock" in text for text in given(room)):
        pass_time(room, 1)
    answers = [data for e in line.events(1, line.head) for rule, data in e.why if rule == "answer-to"]
    assert {answer["error"] for answer in answers} == {"OK"}
    assert any(answer["request"].startswith("exists /stage/lock/") for answer in answers)


def test_whoever_acts_has_the_room_to_himself_for_a_while(alone: Room) -> None:
    person = look(alone, "2pc")
    pass_time(alone, 2)
    assert given(alone) == ["join guest1 on 2pc", "request guest1 transfer 1000 on 2pc"]
    person.say("request c1 transfer 1")
    pass_time(alone, COOLDOWN_SECONDS - 1)
    assert len(given(alone)) == 3
    pass_time(alone, 3 + PAUSE)
    assert len(given(alone)) > 3


def test_what_a_person_asks_for_waits_behind_no_request_of_a_demo() -> None:
    for service in ("raft", "zab", "quorum", "multi-paxos", "2pc", "3pc"):
        room = room_of(ClusterConfig(services=[service], seed=3))
        person = look(room, service)
        while not any(text.startswith("request") for text in given(room)):
            pass_time(room, TICK)
        line = room.tree.current.timeline
        person.say(f"request c1 {'transfer 1' if 'pc' in service else 'put x 1'}")
        asked = next(
            e for e in line.events(line.head - 4, line.head) if (e.kind, e.node) == ("request", "c1")
        )
        assert [rule for rule, _ in asked.why] == ["issue"], service


def test_it_waits_as_long_as_something_is_broken(alone: Room) -> None:
    person = look(alone, "2pc")
    for breaks, mends in (
        ("crash n2", "restart n2"),
        ("cut n1 -> n2", "heal"),
        ("network manual", "network auto"),
    ):
        person.say(breaks)
        before = len(given(alone))
        pass_time(alone, 2 * COOLDOWN_SECONDS)
        assert len(given(alone)) == before
        person.say(mends)
        pass_time(alone, COOLDOWN_SECONDS + 3 + PAUSE)
        assert len(given(alone)) > before + 1


class RealClient:
    """Somebody who uses the cluster over a wire of his own."""

    has_clients = are_present = True
    is_connecting = waiting = False

    def on_events(self, events: object) -> None: ...


def test_it_rests_while_a_real_client_is_here_or_nobody_looks(alone: Room) -> None:
    person = look(alone, "2pc")
    alone.clock.external.append(RealClient())
    pass_time(alone, 10)
    assert not given(alone)
    alone.clock.external.clear()
    person.ask(wire.Show(1, ("raft",)))
    pass_time(alone, 10)
    assert not given(alone)
    person.ask(wire.Show(1, ("2pc",)))
    person.ask(wire.Transport(1, speed="max"))
    pass_time(alone, 10)
    assert not given(alone)
    person.ask(wire.Transport(1, speed=0.02))
    pass_time(alone, 10)
    assert given(alone)


def test_in_the_live_room_it_is_for_those_that_have_no_steady_work() -> None:
    room = room_of(read_file(SCENARIOS / "live.toml").config, permanent=True)
    look(room, "raft")
    look(room, "2pc")
    pass_time(room, 10)
    assert {text.split(" on ")[-1] for text in given(room) if text.startswith("join")} == {"2pc"}


@pytest.mark.parametrize("work", [{"script": [{"at": "1ms", "do": []}]}, {}])
def test_a_room_that_has_something_to_do_is_left_alone(work: dict[str, object]) -> None:
    room = room_of(ClusterConfig.model_validate({"services": ["2pc"], **work}))
    person = look(room, "2pc")
    own = [] if work else ["load c1 400ms"]
    for text in own:
        person.say(text)
    pass_time(room, COOLDOWN_SECONDS + 20)
    assert given(room) == own
