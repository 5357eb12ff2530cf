"""Questions under random faults, and their endings with other timers and delays."""

from functools import cache
from random import Random

from app.sim.config import read_config
from app.sim.errors import Refused
from app.sim.evaluation import leader
from app.sim.timeline import Timeline
from tests.predictions.endings import Ending

NODES = ["n1", "n2", "n3", "n4", "n5"]
ACTIONS_PER_RUN = 14
SLOW_DISKS = (4, 5)
"""The seeds of runs in which a write takes time."""
QUESTIONS = {
    "raft": {"survives", "leader", "majority", "confirms", "write", "electable"},
    "zookeeper": {"survives", "leader", "majority"},
    "multi-paxos": {"survives", "leader", "majority", "confirms", "write"},
    "paxos": {"survives", "value", "proposal", "wins", "replaced", "adopts"},
    "2pc": {"outcome", "commits", "learns"},
    "3pc": {"outcome", "commits"},
    "quorum": {"stores", "writable", "read"},
}


@cache
def config_of(service, seed=1, latency=None):
    disk = {"disk": {"latency": latency}} if latency else {}
    return read_config({"services": [service], "nodes": 5, "clients": 1, "seed": seed} | disk)


def luck(asked):
    """Yield commands that change who is first: one server is slow, or only one is quick and early."""
    yield []
    for node in NODES:
        yield slowed([node])
        yield [*slowed([it for it in NODES if it != node]), f"clock {node} 1.2"]
    if (asked["key"], asked["truth"]) == ("survives", "either"):  # ZAB waits a while for better votes
        yield [f"link {it} -> * delay 900ms..900ms" for it in asked["params"]["nodes"]]
    if asked["key"] == "electable":
        yield [f"timeout {asked['params']['node']} election"]
    if asked["key"] == "value":
        yield from (
            [f"hold Prepare {it} -> * if any", f"hold every Prepare {it} -> *"]
            for it in NODES
            if asked["truth"] == "either"
        )
    if asked["key"] == "read":
        yield from (slowed([a, b]) for a in NODES for b in NODES if a < b)


def slowed(nodes):
    return [
        text
        for it in nodes
        for text in (f"link {it} -> * delay 35ms..40ms", f"delay * {it} -> * 25ms if any")
    ]


def endings_of(line, asked):
    service = line.config.services[0]
    return {getattr(Ending(line.sim, service, asked["params"], it), asked["key"])() for it in luck(asked)}


def agrees(asked, endings):
    """What is certain happens in every run, and what is possible in some."""
    match asked["key"], asked["truth"]:
        case "electable" | "writable" | "wins", "yes":
            return "yes" in endings
        case "survives", "either":
            return endings == {"yes", "no"}
        case _, "either":
            return {"first", "second"} <= endings
        case _, "may-be-old":
            return "old" in endings and "fails" not in endings
    return endings == {asked["truth"]}


def requests_of(service, rng, number):
    a, b = rng.sample(NODES, 2)
    transfers = [
        [f"request c1 transfer {rng.choice((10, -10, 9000))} at n1"],
        [f"tell {b} refuse", "request c1 transfer 10 at n1"],
        ["crash n1 before save", "request c1 transfer 10 at n1"],
    ]
    return {
        "zookeeper": [[f'tell c1 zk "create /n{number}"']],
        "paxos": [
            [f"tell {a} propose v{number}"],
            [f"tell {a} propose v{number}", f"tell {b} propose w{number}"],
            [f"request c1 propose v{number} at {a}"],
        ],
        "quorum": [
            [f"request c1 put x {number} at {a}"],
            [f"tell c1 levels {rng.randint(1, 3)} {rng.randint(1, 2)}", f"request c1 get x at {a}"],
            [f"hold every StoreRequest * -> {b} on quorum", f"request c1 put x {number} at {a}"],
        ],
        "2pc": transfers,
        "3pc": transfers,
    }.get(service, [[f"request c1 put x {number} at {a}"], [f"request c1 put x {number}"]])


def an_action(line, rng, number):
    down = [name for name in NODES if line.sim.cluster.machines[name].status != "up"]
    side = rng.sample(NODES, rng.choice((1, 2)))
    leading = leader(line.sim.cluster)
    faults = [
        [f"crash {rng.choice(NODES)}"],
        [f"crash {leading.machine.name if leading else 'n1'}"],
        [f"partition {' '.join(side)} | {' '.join(it for it in NODES if it not in side)}"],
    ]
    repairs = [[f"restart {it}" for it in down]] * bool(down) + [["heal"]] * bool(
        line.sim.cluster.network.groups
    )
    kinds = [faults, *[repairs] * 2, *[requests_of(line.config.services[0], rng, number)] * 2]
    return rng.choice(rng.choice([it for it in kinds if it]))


def questions_in(ask, service, seed):
    latency = "10ms" if seed in SLOW_DISKS else None
    rng, line = Random(f"{service} {seed}"), Timeline(config_of(service, seed, latency))
    line.advance(1_500_000)
    for number in range(ACTIONS_PER_RUN):
        try:
            asked = ask(line, commands := an_action(line, rng, number))
        except Refused:
            continue
        if asked:
            yield line, asked, commands
        line.advance(line.time + rng.choice((rng.randrange(5_000, 70_000), 2_000_000)))
