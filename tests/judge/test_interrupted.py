"""A fault at any moment of a request: its story agrees with what the run does afterwards."""

import json
from pathlib import Path

import pytest

from app.sim.config import read_config
from app.sim.describe import describe_services
from app.sim.evaluation import leader
from app.sim.timeline import Timeline
from app.sim.trace import encode
from tests.node import started
from tests.sweeping import sampled

REQUESTS = {
    "paxos": "request c1 propose blue at {0}",
    "raft": "request c1 put x 1 at {0}",
    "multi-paxos": "request c1 put x 1 at {0}",
    "zab": "request c1 put x 1 at {0}",
    "zookeeper": 'tell c1 zk "create /a"',
}
FAULTS = {
    "majority": "crash {1}; crash {2}; crash {3}",
    "all": "crash {0}; crash {1}; crash {2}; crash {3}; crash {4}",
    "three-sides": "partition {0} {1} | {2} {3} | {4}",
}
"""Each leaves no majority. The first server leads, or is asked."""


@pytest.fixture(scope="module")
def direct():
    with started(Path(__file__).with_name("interrupted.js")) as page:

        def direct(run):
            page.stdin.write(encode(run) + b"\n")
            page.stdin.flush()
            return json.loads(page.stdout.readline())

        yield direct


def passing(line, span):
    head = line.head
    line.advance(line.time + span)
    return line.events(head + 1, line.head)


def has_answer(events):
    return any(rule in ("answered", "answer-to") for event in events for rule, _ in event.why)


def interrupted_runs(service, request, fault, down=(), delay="20ms"):
    """Yield one for each moment before the answer. The servers in `down` have crashed before the request."""
    config = read_config({"services": [service], "nodes": 5, "clients": 1, "network": {"delay": delay}})
    for span in range(5_000, 400_000, 11_000):
        line = Timeline(config)
        line.advance(1_500_000)
        for name in down:
            line.execute(f"crash {name}")
        first = leader(line.sim.cluster)
        names = sorted(config.nodes, key=lambda name: not first or name != first.machine.name)
        run = {"services": describe_services(config), "show": service, "start": line.view()}
        events = [line.execute(request.format(*names)), passing(line, span)]
        if has_answer(events[-1]):
            return
        run["before"] = line.view()
        events.append([event for text in fault.format(*names).split("; ") for event in line.execute(text)])
        events.append(passing(line, 1_000_000))
        yield run | {"events": events, "end": line.time}


def keys_of(beats):
    return [beat["key"].partition(".")[2] for beat in beats]


@pytest.mark.parametrize(
    ("service", "fault"),
    sampled([(a, b) for a in REQUESTS for b in FAULTS], [("paxos", "majority"), ("raft", "three-sides")]),
)
def test_no_answer_is_told_only_if_none_comes(direct, service, fault):
    endings = set()
    for run in interrupted_runs(service, REQUESTS[service], FAULTS[fault]):
        opening, *later = direct(run)
        is_answered = has_answer(run["events"][-1])
        assert is_answered == {"no-answer", "no-service"}.isdisjoint(keys_of(later)), keys_of(later)
        assert keys_of(later)[-1].startswith(("majority.", "none", "paxos.")), "the loss is told last"
        assert opening["to"] == opening["from"], "a second fault would hit a later moment"
        endings.add(is_answered)
    assert endings == {True, False}


@pytest.mark.parametrize("fault", [FAULTS["majority"], FAULTS["three-sides"], "crash n1; crash n2; crash n3"])
def test_a_value_that_a_majority_has_accepted_stays_chosen(direct, fault):
    endings = set()
    for run in interrupted_runs("paxos", REQUESTS["paxos"], fault, delay="30ms"):
        _, before, _, after = run["events"]
        is_chosen = sum(rule == "accept" for event in (*before, *after) for rule, _ in event.why) >= 3
        assert is_chosen == (keys_of(direct(run))[-1] == "paxos.stays")
        endings.add(is_chosen)
    assert endings == {True, False}


@pytest.mark.parametrize("service", ["paxos", "raft", "multi-paxos"])
def test_servers_that_are_down_still_count_towards_a_majority(direct, service):
    runs = interrupted_runs(service, REQUESTS[service], "crash {1}", down=("n4", "n5"))
    assert {beat["params"].get("need") for run in runs for beat in direct(run)} == {3, None}


def test_no_other_server_is_said_to_propose_when_none_runs(direct):
    for run in interrupted_runs("paxos", "tell n1 propose blue", FAULTS["all"]):
        assert "paxos.orphan" not in keys_of(direct(run))


@pytest.mark.ci
def test_a_servers_early_timer_is_not_told_as_a_request(direct):
    for run in interrupted_runs("zookeeper", REQUESTS["zookeeper"], "timeout {1} silence"):
        keys = keys_of(direct(run))
        assert keys[0] == "ask.timeout"
        assert not {"unsettled", "carried-out"} & set(keys)


def story_of(direct, service, command, request="", span=0, later=()):
    """Return the keys of a command's story. `later` has pairs of a time that passes and a further command."""
    config = read_config({"services": [service], "clients": 1, "network": {"delay": "20ms"}})
    line = Timeline(config)
    line.advance(1_500_000)
    first = leader(line.sim.cluster)
    run = {"services": describe_services(config), "show": service, "start": line.view()}
    events = [line.execute(request) if request else [], passing(line, span)]
    run["before"] = line.view()
    events.append(line.execute(command.format(leader=first and first.machine.name)))
    rest = [event for wait, text in later for event in (*passing(line, wait), *line.execute(text))]
    return keys_of(direct(run | {"events": [*events, rest + passing(line, 2_000_000)], "end": line.time}))


TRANSFER = "request c1 transfer 10 at n1"


def test_an_early_abort_is_not_called_safe_while_the_coordinator_can_still_commit(direct):
    keys = story_of(direct, "3pc", "timeout n2 decision", TRANSFER, 47_000)
    assert (*keys[:2], keys[-1]) == ("ask.timeout", "commit.timeout-aborts", "commit.mixed")


@pytest.mark.parametrize(
    ("order", "span", "opening", "ending"),
    [
        ("refuse", 27_000, "ask.refuse", "commit.learned.aborted"),
        ("refuse", 47_000, "ask.refuse", "commit.learned.committed"),
        ("abort t1", 47_000, "ask.order.named", "commit.mixed"),
    ],
)
def test_an_order_is_told_to_the_end_of_the_open_transfer(direct, order, span, opening, ending):
    keys = story_of(direct, "2pc", f"tell n2 {order}", TRANSFER, span)
    assert (keys[0], keys[-1]) == (opening, ending)


def test_a_saga_is_not_said_to_vote(direct):
    assert story_of(direct, "saga", "tell n3 refuse", TRANSFER, 27_000)[0] == "ask.refuse"


def test_a_rival_that_begins_after_the_winners_second_phase_is_no_duel(direct):
    keys = story_of(direct, "paxos", "tell n5 propose green", later=[(65_000, "tell n1 propose red")])
    assert keys == ["paxos.prepares.wants", "promises", "paxos.free", "paxos.chosen", "paxos.final"]


@pytest.mark.parametrize(
    ("service", "command", "opening", "ending"),
    [
        ("raft", "cut {leader} -- n3", "ask.cut.link", "elected.raft"),
        ("raft", "cut {leader} -> n3", "ask.cut.one-way", "elected.raft"),
        ("raft", "cut n3 -> {leader}", "ask.cut.one-way", "still-leads"),
        ("raft", "link {leader} -- n3 delay 500ms", "ask.network", "elected.raft"),
        ("raft", "byzantine {leader} silent", "ask.mute", "elected.raft"),
        ("raft", "byzantine n3 silent", "ask.mute", "is-silent"),
        ("multi-paxos", "cut {leader} -- n3", "ask.cut.link", "elected.multi-paxos"),
        ("zab", "cut {leader} -- n3", "ask.cut.link", "still-leads"),
    ],
)
def test_a_story_waits_for_a_follower_that_has_lost_only_its_leader(
    direct, service, command, opening, ending
):
    keys = story_of(direct, service, command)
    assert (keys[0], keys[-1]) == (opening, ending)
