"""The part of a run that a still needs."""

from __future__ import annotations

import json
from typing import Any

from app.sim.describe import describe_services
from app.sim.simulation import Simulation
from app.sim.timeline import Timeline, plain_view
from app.sim.trace import encode

WITH_LOGS = frozenset({"raft", "multi-paxos", "zab", "zookeeper"})
MOST_COLOURING_EVENTS = 2000
"""The still of a longer run is drawn without its earlier events, and may colour values differently."""


def recording_at(line: Timeline, sim: Simulation, picture: str = "") -> Any:
    """Return a recording that ends with `sim`. A view is enough for most rings. It has only digests of the
    znodes, so the tree gets all events before it. So do logs, whose entries are coloured in the order of
    their requests."""
    is_short = sim.seq - line.oldest_event <= MOST_COLOURING_EVENTS
    has_colours = is_short and not WITH_LOGS.isdisjoint(sim.config.services)
    first = line.simulation_at(line.oldest_event) if picture or has_colours else sim
    run = {
        "services": describe_services(sim.config),
        "view": plain_view(first),
        "events": line.events(first.seq + 1, sim.seq) if first.seq < sim.seq else [],
        "now": sim.now,
        "picture": picture,
    }
    return json.loads(encode(run))
