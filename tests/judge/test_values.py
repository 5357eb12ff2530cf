"""Quorum NWR, Paxos and Multi-Paxos tell what has become of a value, and why."""

import pytest

from tests.judge.detours import Detour
from tests.judge.reasons import sentences, story

pytestmark = pytest.mark.ci

TWO_DOWN = "crash n1; crash n2; request c1 put x 1 at n3"
SIBLINGS = f"{TWO_DOWN}; 2000; request c1 put x 2 at n3"
ALONE = "partition n1 c1 | n2 n3 n4 n5 c2; request c1 put x 1 at n1; 30"


@pytest.mark.parametrize(
    ("script", "key", "params"),
    [
        (SIBLINGS, "quorum.beside", {"node": "n3", "value": "1"}),
        (f"{SIBLINGS}; 2000; restart n1", "quorum.behind", {"nodes": ["n1"], "value": "2"}),
        (
            f"{SIBLINGS}; 2000; restart n1; restart n2; request c1 get x at n1",
            "quorum.repaired.late",
            {"value": "2"},
        ),
        (f"{TWO_DOWN}; 60; restart n1", "quorum.silent", {"nodes": ["n1", "n2"]}),
        (f"{TWO_DOWN}; 60; crash n3", "quorum.time-out.stored", {"nodes": ["n3"]}),
        ("partition n1 c1 c2 | n2 n3 n4 n5", "quorum.left.client", {"client": "c1"}),
        ("cut c1 -- n2; request c1 put x 1 at n2", "quorum.time-out.unstored", {"server": "n2"}),
        ("link n1 -> c1 delay 2s; request c1 put x 1 at n1", "quorum.time-out.stored", {"server": "n1"}),
        ("pause n3; request c1 put x 1 at n1; 500; resume n3", "quorum.resumed", {"node": "n3"}),
        ("cut n1 -> n2", "multi-paxos.asks", {"node": "n2"}),
        (
            f"request c1 put x 0; 500; {TWO_DOWN}; 2000; tell c2 levels 2 1; "
            "request c2 get x at n3; 2000; crash n3; restart n1; request c2 get x at n1",
            "quorum.inversion",
            {"value": "1"},
        ),
        ("tell n1 propose red; 500; tell n1 propose gold", "paxos.prepares.next", {"value": "gold"}),
        ("tell n1 propose red; 95; partition n1 | n2 n3 n4 n5", "paxos.unaware", {"value": "red"}),
        (f"{ALONE}; crash n1", "elects.without", {"place": 1}),
        (f"{ALONE}; 1000; request c2 put x 2 at n2; 2000; heal", "multi-paxos.replaced", {"node": "n1"}),
        (
            "request c2 put y 1 at n1; 30; pause c2; request c1 put x 1 at n1; 25; crash n1",
            "elects.reported",
            {"place": 2},
        ),
    ],
)
def test_a_value_is_accounted_for(judge, script, key, params):
    steps = [int(step) if step.isdigit() else step for step in script.split("; ")]
    service = key.partition(".")[0].replace("elects", "multi-paxos")
    told = story(judge, service, *steps, clients=2, network={"delay": "20ms"})
    assert params.items() <= told[key].items()


def test_a_duel_in_a_minority_fails_for_lack_of_a_majority(judge):
    told = story(judge, "paxos", "partition n1 n2 | n3 n4 n5", "tell n1 propose red; tell n2 propose gold")
    assert list(told)[-1] == "paxos.stranded"
    assert not [key for key in told if "outbid" in key]


@pytest.mark.parametrize(
    ("detour", "key"),
    [
        (Detour("paxos-duel", "half", "end", "crash n1"), "answer.overlap"),
        (Detour("paxos-safe", "red", "end", "heal"), "waits"),
        (Detour("paxos-safe", "too-low", "end", "crash n2"), "waits"),
        (Detour("paxos-duel", "two", "end", "partition n1 n2 c1 | n3 n4 n5 c2 c3 c4"), "waits"),
        (Detour("paxos-safe", "three-blue", "end", "heal"), "still-held"),
        (Detour("pigeons", "one", "end", "heal"), "still-held"),
    ],
    ids=str,
)
def test_a_value_is_accounted_for_although_its_client_does_not_retry(judge, detour, key):
    assert key in sentences(judge.judge(detour))


def test_each_of_two_waiting_clients_is_named(judge):
    told = judge.judge(Detour("paxos-safe", "blue", "end", "crash n3"))["told"]
    assert [it["params"]["client"] for it in told if it["key"] == "conclusion.waits"] == ["c1", "c2"]
