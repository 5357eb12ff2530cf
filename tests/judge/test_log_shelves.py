"""Under random faults, the shelves of Raft, Multi-Paxos and ZAB say what each server holds."""

from itertools import product

import pytest

from tests.judge.shelves import SIZES, faulty_run, judged
from tests.sweeping import sampled

pytestmark = pytest.mark.ci

SERVICES = ("raft", "multi-paxos", "zab", "zookeeper")
SAMPLE = [("raft", 4, 1), ("multi-paxos", 3, 0), ("zab", 3, 1)]


@pytest.mark.parametrize(("service", "size", "seed"), sampled([*product(SERVICES, SIZES, range(4))], SAMPLE))
def test_shelves_are_true_under_random_faults(service: str, size: int, seed: int) -> None:
    options = {"snapshotEvery": 4} if service != "multi-paxos" and seed % 2 else {}
    verdict = judged(faulty_run(service, size, seed, options), service, "log-shelves.js")
    assert verdict["untrue"] == []
    assert {"dashed", "pale", "cargo"} <= {*verdict["seen"]}


@pytest.mark.parametrize(
    ("service", "bug", "complaint"),
    sampled(
        [
            ("multi-paxos", "filled too early", "it is filled if the server knows"),
            ("multi-paxos", "wrong cargo", "it is in the message"),
            ("raft", "wrong term", "its era is true"),
            ("raft", "struck out while it is there", "what is struck out"),
            ("raft", "everybody had it", "had it"),
            ("zab", "myid always decides", "has broken a tie"),
            ("zab", "crowned before synchronising", "it has the crown"),
        ],
        1,
    ),
)
def test_the_judge_finds_a_false_shelf(service: str, bug: str, complaint: str) -> None:
    verdict = judged(faulty_run(service, 3, 0), service, "log-shelves.js", bug)
    assert any(complaint in error for error in verdict["untrue"])
