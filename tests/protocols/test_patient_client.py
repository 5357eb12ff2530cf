"""A patient client waits for a command before its second try. Background work never does."""

import pytest

from app.rooms.hub import Hub
from app.rooms.repairs import BETWEEN, FORGOTTEN
from app.server.live_room import make_live
from app.settings import Settings
from app.sim.config import read_config
from app.sim.grammar import parse
from app.sim.timeline import Timeline


def begun(service="raft"):
    options = {"client": {"patient": ["c*"]}}
    line = Timeline(read_config({"services": [service], "clients": ["c1", "guest1"], "options": options}))
    run(line, "request c1 put x 1", "request guest1 put y 1", us=3_000_000)
    return line


def run(line, *commands, us=2_000_000):
    for text in commands:
        line.execute(parse(text))
    line.advance(line.time + us)


def state(line, client="c1"):
    return line.view()["nodes"][client]["services"]["client"]["state"]


def test_it_finds_the_first_leader_by_itself_with_its_first_try():
    line = begun()
    rules = {rule: data for e in line.events(1, line.head) if e.node == "c1" for rule, data in e.why}
    assert "no-leader-yet" in rules
    assert "again" not in str(rules["answered"]["op"])


@pytest.mark.parametrize("service", ["raft", "multi-paxos"])
def test_only_a_patient_client_waits_at_a_crashed_server(service):
    line = begun(service)
    run(line, f"crash {state(line)['server']}", "request c1 put x 2", "request guest1 put y 2")
    assert (state(line)["attempts"], state(line)["answered"], state(line, "guest1")["answered"]) == (1, 1, 2)
    run(line, "timeout c1 retry")
    assert state(line)["answered"] == 2


@pytest.mark.parametrize("commands", [["load c1 100ms"], ["request c1 put x 2", "load c1 100ms"]])
def test_a_steady_load_goes_on_after_a_crash(commands):
    line = begun()
    run(line, f"crash {state(line)['server']}", *commands, us=4_000_000)
    assert state(line)["answered"] > 5


@pytest.mark.parametrize(
    ("service", "confirmation", "rule"),
    [("raft", "AppendEntriesReply", "already-in-log"), ("multi-paxos", "Accepted", "already-proposed")],
)
def test_a_leader_knows_the_second_try_of_a_request_that_it_has_not_committed(service, confirmation, rule):
    line = begun(service)
    head, leader = line.head, state(line)["server"]
    run(line, f"drop every {confirmation} * -> {leader}", "request c1 put x 2", us=50_000)
    run(line, "timeout c1 retry", us=100_000)
    assert rule in [name for e in line.events(head, line.head) for name, _ in e.why]


def test_the_live_room_lets_a_client_that_a_visitor_has_left_try_again():
    room = make_live(Hub(Settings()), time=2_000_000)
    line = room.tree.current.timeline
    for text in ("crash n1", "request c1 transfer 5 on 2pc"):
        room.command(text, None)
    line.advance(line.time + 100_000)
    for seconds in (FORGOTTEN, BETWEEN, BETWEEN):
        room.repairs.tick(seconds)
    assert [text for *_, text in line.journal][-2:] == ["restart n1", "timeout c1 retry on client-2pc"]
