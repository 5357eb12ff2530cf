"""Runs with random faults, and the judge of the shelves that a lens makes of them."""

from contextlib import suppress
from pathlib import Path
from random import Random
from typing import Any

from app.sim.config import read_config
from app.sim.describe import describe_services
from app.sim.errors import Refused
from app.sim.timeline import Timeline, origin_view
from app.sim.trace import encode
from tests.node import answer_of

SIZES = (3, 4, 5, 7)
ROUNDS = 8


def request(service: str, nodes: list[str], number: int, rng: Random) -> str:
    client = f"c{number % 2 + 1}"
    if service == "paxos":
        return f"tell {rng.choice(nodes)} propose v{number}"
    if service == "zookeeper":
        return f"tell {client} zk 'create /a{number} {number}'"
    return f"request {client} " + ("transfer 100" if service.endswith("pc") else f"put x {number}")


def fault(nodes: list[str], rng: Random) -> str:
    a, *others = rng.sample(nodes, len(nodes))
    few = (len(nodes) - 1) // 2 - 1
    cut = f"partition {' '.join([a, *others[:few]])} | {' '.join(others[few:])}"
    return rng.choice([f"crash {a}", f"crash {a} before save", f"drop * {a} -> *", f"pause {a}", cut])


def faulty_run(service: str, size: int, seed: int, options: dict[str, Any] | None = None) -> Timeline:
    """Each round has a request, faults while that is open, and often a repair of everything."""
    rng = Random(seed)
    nodes = [f"n{number + 1}" for number in range(size)]
    config = {"services": [service], "nodes": size, "clients": 2, "seed": seed}
    line = Timeline(read_config(config | {"options": {service: options or {}}}))

    def give(*commands: str, most_ms: int) -> None:
        for command in commands:
            with suppress(Refused):
                line.execute(command)
        line.advance(line.time + 1000 * rng.randint(1, most_ms))

    line.advance(1_000_000)
    for number in range(ROUNDS):
        give(request(service, nodes, number, rng), most_ms=120)
        give(*(fault(nodes, rng) for _ in range(size // 2)), most_ms=900)
        if rng.random() < 0.7:
            repairs = (f"{verb} {node}" for verb in ("restart", "resume") for node in nodes)
            give("heal", *repairs, most_ms=1200)
    return line


def judged(line: Timeline, service: str, checks: str, bug: str = "") -> Any:
    """Return what is `untrue` of the shelves, and the looks and marks that were `seen`. `checks` is a module
    beside shelves.js, and `bug` names one of its `BUGS`."""
    run = {"show": service, "services": describe_services(line.config), "view": origin_view(line.config)}
    given = encode(run | {"events": line.events(1, line.head), "checks": checks, "bug": bug})
    return answer_of(Path(__file__).with_name("shelves.js"), given)
