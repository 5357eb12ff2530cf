"""Every protocol at work on five nodes: its speed with laws, beside its speed without.

A client works steadily, as the protocol's own `workload` says, where it can be told to; events are let go in
batches, as a room does.
"""

from __future__ import annotations

import gc
import statistics
import time
from collections.abc import Iterable, Iterator

from app.rooms.hub import GC_THRESHOLDS
from app.sim.build import build
from app.sim.cluster import FOREVER, Cluster
from app.sim.config import read_config
from app.sim.execute import execute
from app.sim.grammar import parse
from app.sim.previews import takes_load
from benchmarks.measure import ROUNDS, Ratio
from protocols.law import Laws
from protocols.registry import PROTOCOLS

EVENTS = 20_000
EVERY = "50ms"


def working(service: str, judged: bool = True) -> Cluster:
    """A cluster of `service`; without `judged` no law looks at it."""
    cluster = build(read_config({"seed": 7, "services": [service]}), "full")
    if not judged:
        cluster.laws = {name: Laws() for name in cluster.laws}
    if takes_load(service):
        execute(cluster, parse(f"load c1 {EVERY}"))
    return cluster


def run_batch(cluster: Cluster) -> float:
    """The processor seconds that it takes."""
    begun = time.process_time()
    cluster.run(FOREVER, cluster.seq + 500)
    cluster.events = []
    return time.process_time() - begun


def speed_with_laws(service: str) -> float:
    """Beside the speed without. The two runs take turns batch by batch: the machine's speed changes by more
    than laws cost, but not so quickly."""
    judged, unjudged = working(service), working(service, judged=False)
    gc.set_threshold(*GC_THRESHOLDS)  # as in a server; else one of the two pays for a full search
    gc.collect()
    gc.freeze()
    with_laws = without = 0.0
    while judged.seq < EVENTS:
        with_laws += run_batch(judged)
        without += run_batch(unjudged)
    return without / with_laws


def report(services: Iterable[str] = PROTOCOLS) -> Iterator[Ratio]:
    for service in services:
        laws = statistics.median(speed_with_laws(service) for _ in range(ROUNDS))
        yield Ratio(f"{service}: laws on / off", laws, 0.50, True)
