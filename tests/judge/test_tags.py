"""Under random faults, each server's tag says what that server has of the write at stake."""

from contextlib import suppress
from itertools import product
from pathlib import Path
from random import Random

import pytest

from app.sim.config import read_config
from app.sim.describe import describe_services
from app.sim.errors import Refused
from app.sim.timeline import Timeline, origin_view
from app.sim.trace import encode
from tests.node import answer_of
from tests.sweeping import sampled

pytestmark = pytest.mark.ci

SERVICES = ("raft", "zab", "multi-paxos")
NODES = ["n1", "n2", "n3", "n4", "n5"]
ROUNDS = 10


def fault(rng: Random) -> str:
    a, b, *others = rng.sample(NODES, len(NODES))
    cut = f"partition {a} {b} | {' '.join(others)}"
    return rng.choice([f"crash {a}", f"crash {a} before save", f"drop * {a} -> *", f"pause {a}", cut])


def faulty_run(service: str, seed: int) -> Timeline:
    """Each round has a request, a fault while that is open, and often a repair of everything."""
    rng = Random(seed)
    options = {service: {"snapshotEvery": 4}} if service in ("raft", "zab") and seed % 2 else {}
    config = {"services": [service], "nodes": len(NODES), "clients": 2, "seed": seed, "options": options}
    line = Timeline(read_config(config))

    def give(*commands: str, most_ms: int) -> None:
        for command in commands:
            with suppress(Refused):
                line.execute(command)
        line.advance(line.time + 1000 * rng.randint(1, most_ms))

    line.advance(1_000_000)
    for number in range(ROUNDS):
        give(f"request c{number % 2 + 1} put x {number}", most_ms=120)
        give(fault(rng), fault(rng), most_ms=900)
        if rng.random() < 0.7:
            give(
                "heal", *(f"{verb} {node}" for verb in ("restart", "resume") for node in NODES), most_ms=1200
            )
    return line


@pytest.mark.parametrize(
    ("service", "seed"), sampled([*product(SERVICES, range(8))], [*product(SERVICES, [1])])
)
def test_tags_are_true_under_random_faults(service: str, seed: int) -> None:
    line = faulty_run(service, seed)
    run = {"show": service, "services": describe_services(line.config), "view": origin_view(line.config)}
    given = encode(run | {"events": line.events(1, line.head)})
    verdict = answer_of(Path(__file__).with_name("tags.js"), given)
    assert verdict["untrue"] == []
    assert "stored" in verdict["looks"]
    assert len(verdict["looks"]) > 1
