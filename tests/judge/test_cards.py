"""A screen reader is told for whom each server of ZAB votes and why, and then how far it has come."""

from contextlib import suppress
from random import Random

import pytest

from app.sim.config import read_config
from app.sim.errors import Refused
from app.sim.timeline import Timeline
from tests.judge.lanes import judged
from tests.sweeping import sampled

pytestmark = pytest.mark.ci
EVERY_MARK = {
    *("own vote", "epoch decides", "zxid decides", "id decides"),
    *(
        "election done",
        "discovery done",
        "sync done",
    ),
}


def faults(line, rng):
    """Return what could happen next, as lists of commands. A leader is hit most often."""
    nodes = line.view()["nodes"]
    states = {name: nodes[name]["services"]["zab"]["state"] for name in line.config.nodes}
    leaders = [name for name, state in states.items() if state.get("role") == "leading"]
    node = rng.choice([*line.config.nodes, *leaders * 3])
    others = " ".join(name for name in line.config.nodes if name != node)
    write = f"request c{rng.choice('123')} put x {rng.randrange(9)} at {node}"
    repair = ["heal", *(f"{verb} {name}" for verb in ("restart", "resume") for name in states)]
    alone = [f"partition {node} | {others}", write]
    return [[write], [f"crash {node}"], [f"pause {node}"], alone, alone, repair, repair, repair]


def disturbed(nodes, seed, steps=16):
    rng = Random(seed)
    line = Timeline(read_config({"services": ["zab"], "nodes": nodes, "clients": 3, "seed": seed}))
    for _ in range(steps):
        line.advance(line.time + rng.choice([30_000, 60_000, 280_000, 700_000]))
        for command in rng.choice(faults(line, rng)):
            with suppress(Refused):
                line.execute(command)
    return line


@pytest.mark.parametrize("nodes", sampled([3, 5], 1))
def test_cards_are_true_under_random_faults(nodes):
    seen = judged({f"seed {seed}": disturbed(nodes, seed) for seed in range(6)}, "cards.js")
    assert not seen["errors"], "\n".join(seen["errors"])
    assert set(seen["marks"]) == EVERY_MARK
