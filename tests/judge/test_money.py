"""A screen reader is told where the money of 2PC and 3PC is, whatever goes wrong."""

from contextlib import suppress
from random import Random

import pytest

from app.sim.config import read_config
from app.sim.errors import Refused
from app.sim.timeline import Timeline
from tests.judge.lanes import disturbances, judged

pytestmark = pytest.mark.ci
UNSETTLED = {"N to X?", "N owed to X", "X still owes N"}


def disturbed(service, nodes, seed):
    """Several transfers in both directions. No operator decides by hand."""
    rng = Random(seed)
    line = Timeline(read_config({"services": [service], "nodes": nodes, "clients": 1, "seed": seed}))
    for step in range(40):
        line.advance(line.time + rng.choice([3_000, 6_000, 12_000, 12_000, 25_000, 400_000]), 80)
        commands = [it for it in disturbances(line, rng) if " abort " not in it]
        if step % 10 == 0:
            commands = [f"request c1 transfer {rng.choice([1000, 1000, -1000, 2000, 1500])} at n1"]
        with suppress(Refused):
            line.execute(rng.choice(commands))
    return line


def under_faults(service):
    runs = {f"{n} nodes, seed {seed}": disturbed(service, n, seed) for n in (3, 5) for seed in range(25)}
    return judged(runs, "money.js")


def test_two_phases_never_lose_money():
    seen = under_faults("2pc")
    assert not seen["errors"], "\n".join(seen["errors"])
    assert set(seen["notes"]) == UNSETTLED


def test_three_phases_can_lose_money_or_make_it():
    seen = under_faults("3pc")
    assert not seen["errors"], "\n".join(seen["errors"])
    assert set(seen["notes"]) == UNSETTLED | {"N lost", "N from nowhere", "Outcomes differ"}
