"""Writes that have reached only some servers."""

from random import Random

from app.sim.config import read_config
from app.sim.evaluation import leader
from app.sim.timeline import Timeline

CARRIERS = {"raft": "AppendEntries", "zab": "Proposal", "multi-paxos": "Accept", "paxos": "Accept"}


def under_way(service, size, seed):
    """Return a run in which the copies of a write have just left, and its servers, their sender first."""
    line = Timeline(read_config({"services": [service], "nodes": size, "clients": 1, "seed": seed}))
    line.advance(1_500_000)
    sender = "n1" if service == "paxos" else leader(line.sim.cluster).machine.name
    line.execute("tell n1 propose red" if service == "paxos" else f"request c1 put x 8 at {sender}")

    def has_left():
        copies = (it for it in line.view()["messages"].values() if it["type"] == CARRIERS[service])
        return any(it["fields"].get("entries", True) for it in copies)

    while not has_left():
        line.advance(line.time + 1_000)
    others = [name for name in line.config.nodes if name != sender]
    Random(seed).shuffle(others)
    return line, [sender, *others]


def arrangement(service, names, reached, fault):
    """Return the commands by which the write reaches this number of others, and the servers that are left."""
    sender, *others = names
    losses = [f"drop {CARRIERS[service]} {sender} -> {name}" for name in others[reached:]]
    gone = [sender, others[0]] if fault in ("two crashes", "partition") and len(names) > 3 else [sender]
    left = [name for name in names if name not in gone]
    faults = {
        "partition": [f"partition {' '.join(gone)} | {' '.join(left)}"],
        "silence": [f"drop every * {sender} -> *"],
    }
    return losses + faults.get(fault, [f"crash {name}" for name in gone]), left
