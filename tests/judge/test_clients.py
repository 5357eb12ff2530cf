"""What a client of Paxos or Multi-Paxos is shown to have been told is true, whatever goes wrong."""

from contextlib import suppress
from random import Random

import pytest

from app.sim.config import read_config
from app.sim.errors import Refused
from app.sim.timeline import Timeline
from tests.judge.lanes import disturbances, judged

pytestmark = pytest.mark.ci
VALUES = ("red", "purple", "green", "gold")


def proposals(line, rng):
    node, value = rng.choice(line.config.nodes), rng.choice(VALUES)
    return [f"request c1 propose {value} at {node}", *[f"tell {node} propose {value}"] * 2]


def writes(_line, rng):
    return [f"request c1 put x {rng.randrange(9)}"]


def disturbed(service, requests, nodes, seed):
    rng = Random(seed)
    line = Timeline(read_config({"services": [service], "nodes": nodes, "clients": 1, "seed": seed}))
    for step in range(30):
        line.advance(line.time + rng.choice([3_000, 6_000, 12_000, 12_000, 25_000, 300_000]), 60)
        with suppress(Refused):
            line.execute(rng.choice(disturbances(line, rng) if step % 5 else requests(line, rng)))
    return line


def under_faults(service, requests, seeds):
    runs = {
        f"{n} nodes, seed {seed}": disturbed(service, requests, n, seed)
        for n in (3, 5)
        for seed in range(seeds)
    }
    seen = judged(runs, "clients.js")
    assert not seen["errors"], "\n".join(seen["errors"])
    return set(seen["seen"])


def test_a_proposal_waits_and_is_confirmed_or_refused():
    assert under_faults("paxos", proposals, 14) == {"waiting", "confirmed", "refused"}


def test_a_write_waits_and_is_confirmed():
    assert under_faults("multi-paxos", writes, 4) >= {"waiting", "confirmed"}
