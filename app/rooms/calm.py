"""Where a look-ahead in the live room may end early: the cluster is calm, and only heartbeats fill the rest.

Most of a press's processor time goes into its look-ahead, and most of that into heartbeats after the result.
"""

from collections.abc import Collection, Sequence

from app.rooms.countdowns import countdowns, has_expiry, patient_waits
from app.rooms.tempo import is_news
from app.sim.simulation import Simulation
from app.sim.timeline import Timeline
from app.sim.trace import Event
from protocols.registry import with_clients

CALM_US = 400_000
"""The time without news after which a cluster can be calm. It is longer than the live room's time-outs."""
PLAIN_VERBS = frozenset(
    {"crash", "restart", "partition", "heal", "cut", "mend", "timeout", "drop", "deliver"}
    | {"request", "tell", "load", "join", "leave"}
)
"""Commands that leave nothing to chance. With a lossy link or a fast clock, an election can come later."""


def may_become_calm(line: Timeline) -> bool:
    is_scripted = line.sim.next_step < len(line.config.script)
    verbs = {text.partition(" ")[0] for _, _, text in line.journal}
    return not is_scripted and not line.origin and verbs <= PLAIN_VERBS


def advance_until_calm(sim: Simulation, until: int, max_events: int) -> bool:
    """Advance as `Simulation.advance` does, but stop once the cluster is calm. Return whether it has."""
    services, events, limit = set(with_clients(sim.config.services)), sim.cluster.events, sim.seq + max_events
    news_time = sim.now
    while news_time + CALM_US < until and sim.seq < limit:
        known = len(events)
        sim.advance(news_time + CALM_US, limit - sim.seq)
        news = _last_news(events[known:], services)
        if news is None and sim.seq < limit and _has_nothing_pending(sim, until):
            return True
        news_time = news.time if news else sim.now
    sim.advance(until, limit - sim.seq)
    return False


def is_silent(sim: Simulation, services: Collection[str], until: int) -> bool:
    """Return whether these services have no message, and no timer that is due by that time."""
    cluster = sim.cluster
    processes = (p for machine in cluster.machines.values() for p in machine.processes)
    has_timers = any(
        due <= until for p in processes if p.service in services for due, _, _ in p.timers.values()
    )
    return not has_timers and not any(sent.service in services for sent in cluster.in_flight.values())


def _last_news(events: Sequence[Event], services: Collection[str]) -> Event | None:
    return next((event for event in reversed(events) if is_news(event, services)), None)


def _has_nothing_pending(sim: Simulation, until: int) -> bool:
    cluster = sim.cluster
    clients = (machine for machine in cluster.machines.values() if machine.is_client)
    waiting = {p.index for p in patient_waits(cluster)}
    return (
        not any(p.timers and p.index not in waiting for client in clients for p in client.processes)
        and all(due - began < CALM_US or due > until for began, due in countdowns(cluster))
        and not has_expiry(cluster)
    )
