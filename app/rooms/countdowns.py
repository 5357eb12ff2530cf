"""What is quietly running out in a cluster whose events are only routine."""

from collections.abc import Iterator

from app.sim.cluster import FOREVER, Cluster
from app.sim.events import Sent
from app.sim.process import UP, Process
from protocols.client import PATIENT_TIMEOUT
from protocols.zookeeper.client_state import ClientState
from protocols.zookeeper.state import ZooKeeperState


def countdowns(cluster: Cluster) -> Iterator[tuple[int, int]]:
    """Yield when each timer was set and is due, and when each message that is not held left and arrives."""
    for machine in cluster.machines.values():
        for process in machine.processes:
            yield from ((set_at, due) for due, _, set_at in process.timers.values())
    for message, sent in cluster.in_flight.items():
        moved = cluster.moved.get(message)
        if not (moved and moved.held):
            yield sent.time, moved.arrives if moved else Sent(*sent.body).arrives


def patient_waits(cluster: Cluster) -> Iterator[Process]:
    """Yield the side of each patient client that waits for somebody to let it try again."""
    for machine in cluster.machines.values():
        for process in machine.processes:
            due, _, set_at = process.timers.get("retry", (0, 0, 0))
            if machine.is_client and due - set_at >= PATIENT_TIMEOUT.low:
                yield process


def has_expiry(cluster: Cluster) -> bool:
    """Return whether a ZooKeeper session without a connected client, or a znode's TTL, is running out."""
    states = [p.state for it in cluster.machines.values() if it.status == UP for p in it.processes]
    healthy = {s.session for s in states if isinstance(s, ClientState) and s.phase == "connected"}
    servers = [s for s in states if isinstance(s, ZooKeeperState) and s.is_serving]
    return any(s.sessions.keys() - healthy or s.tree.expired_nodes(FOREVER) for s in servers)
