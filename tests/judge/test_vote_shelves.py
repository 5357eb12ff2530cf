"""Under random faults, the shelves of 2PC, 3PC and Paxos say what each server has recorded, and why."""

from contextlib import suppress
from itertools import product
from random import Random

import pytest

from app.sim.config import read_config
from app.sim.errors import Refused
from app.sim.timeline import Timeline
from tests.judge.lanes import disturbances, judged
from tests.judge.reasons import story

pytestmark = pytest.mark.ci
SIZES = (3, 4, 5, 7)
SEEDS = range(3)
ROLES = {"proposers": ["n1", "n2"], "acceptors": ["n2", "n3"], "distinguishedLearner": False}


def transfer(line, rng):
    return f"request c{rng.randint(1, 2)} transfer {rng.choice([1000, 1000, -1000, 3000, 150, 9000])} at n1"


def proposal(line, rng):
    return f"tell {rng.choice(line.config.nodes)} propose {rng.choice(['purple', 'blue', 'red', 'v1'])}"


def disturbed(service, options, nodes, seed):
    """Return a run with a request now and then, faults in between, and sometimes a repair of everything."""
    rng, request = Random(f"{options} {nodes} {seed}"), proposal if service == "paxos" else transfer
    config = {
        "services": [service],
        "nodes": nodes,
        "clients": 2,
        "seed": seed,
        "options": {service: options},
    }
    line = Timeline(read_config(config))
    repairs = ["heal", *(f"{verb} {node}" for verb in ("restart", "resume") for node in line.config.nodes)]
    for step in range(32):
        line.advance(line.time + rng.choice([3_000, 6_000, 12_000, 12_000, 25_000, 400_000]), 80)
        commands = [rng.choice(disturbances(line, rng)) if step % 4 else request(line, rng)]
        for command in [*repairs, *commands] if step % 8 == 0 else commands:
            with suppress(Refused):
                line.execute(command)
    return line


def split_transfer(options, cut_after):
    """Return a run of 3PC in which B is cut off, once the first message of a type has been sent."""
    line = Timeline(read_config({"services": ["3pc"], "nodes": 4, "clients": 1, "options": {"3pc": options}}))
    line.execute("request c1 transfer 1000 at n1")
    while not any(
        m["type"] == cut_after and m["src"] in ("n1", "n3") for m in line.view()["messages"].values()
    ):
        line.advance(line.time + 100)
    line.execute("partition n1 n2 n4 c1 | n3")
    line.advance(line.time + 1_000_000)
    return line


def under_faults(service, *variants):
    return {
        f"{service} {options}, {nodes} nodes, seed {seed}": disturbed(service, options, nodes, seed)
        for options, nodes, seed in product(variants, SIZES, SEEDS)
    }


def marks_on(runs):
    """Return the marks on the shelves of these runs. All are true, and each seeded bug is caught."""
    seen = judged(runs, "vote-shelves.js")
    assert not seen["errors"], "\n".join(seen["errors"])
    assert seen["uncaught"] == []
    return set(seen["marks"])


def test_a_transfer_shows_each_state_with_its_cause_and_its_money():
    marks = marks_on(
        under_faults("2pc", {}, {"cooperative": True, "presume": "abort"})
        | under_faults("3pc", {}, {"missingAck": "abort"}, {"termination": "quorum"})
        | {"lost": split_transfer({}, "PreCommit"), "made": split_transfer({"missingAck": "abort"}, "Ack")}
    )
    assert marks >= {"locked", "due", "missing", "imbalance", "n waits", "c waits", "lock", "alarm", "note"}
    assert marks >= {"yes", "no", "told", "no-vote", "no-ack", "no-record", "no-precommit", "earlier"}


def test_paxos_shows_promises_proposals_and_what_is_known_to_be_chosen():
    assert marks_on(under_faults("paxos", {}, ROLES)) >= {"dashed", "solid", "verdict", "dropped", "note"}


@pytest.mark.parametrize(
    ("fault", "keys"),
    [
        ("drop every Ack n3 -> n1", ["commit.abort.unacked"]),
        ("partition n1 n2 n4 n5 c1 | n3", ["commit.abort.unacked", "commit.timeout-commits"]),
    ],
)
def test_an_abort_for_a_missing_acknowledgement_is_told_with_that_reason(judge, fault, keys):
    config = {"options": {"3pc": {"missingAck": "abort"}}, "network": {"delay": "10ms"}}
    steps = ("request c1 transfer 1000 at n1", 35 if "drop" in fault else 45, fault)
    told = story(judge, "3pc", *steps, **config)
    assert [key for key in told if key in keys] == keys
    assert told["commit.abort.unacked"]["nodes"] == ["n3"]
