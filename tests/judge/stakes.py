"""Runs in which a write is at stake."""

from app.sim.config import read_config
from app.sim.evaluation import leader
from app.sim.timeline import Timeline

LOGS = ["raft", "multi-paxos", "zab"]
WRITE = "request c1 put x 8 at {0}"
CUT_OFF = "partition {0} {1} | {2} {3} {4}"


def prepared(service, *steps, is_patient=False):
    """Return a run after these steps, and its servers, the leader first. A number lets milliseconds pass."""
    config = {"services": [service], "nodes": 5, "clients": 1, "seed": 1, "network": {"delay": "20ms"}}
    line = Timeline(read_config(config | {"options": {"client": {"patient": ["c1"] * is_patient}}}))
    line.advance(1_500_000)
    first = leader(line.sim.cluster)
    names = sorted(line.config.nodes, key=lambda name: not first or name != first.machine.name)
    for step in steps:
        line.advance(line.time + 1000 * step) if isinstance(step, int) else line.execute(step.format(*names))
    return line, names


def words_in(verdict):
    assert verdict["untrue"] == []
    return [sentence["words"] for sentence in verdict["told"]]


def reaching(count):
    """Return the steps of a write whose copies reach only this number of followers."""
    return [WRITE, 25, *(f"drop * {{0}} -> {{{i}}}" for i in range(count + 1, 5))]
