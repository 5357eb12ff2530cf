"""What the four-letter words tell of a server, from its state in the room."""

from __future__ import annotations

from typing import Any

from app.sim.cluster import Cluster
from app.zookeeper.gateway import Facts
from protocols.zab.synchronisation import SYNCED
from protocols.zookeeper.database import EPOCH_MS
from protocols.zookeeper.sealed import data_length
from protocols.zookeeper.state import Database, ZooKeeperState
from protocols.zookeeper.transactions import size_of
from protocols.zookeeper.tree import Tree

MODES = {"leading": "leader", "observing": "observer"}
LONGEST = 10**15


def facts_of(cluster: Cluster, p: Any, least_timeout: int) -> Facts:
    """Return the facts about a server, whose process is `p`; no real client's session gets less than
    `least_timeout`."""
    s: ZooKeeperState = p.state
    watching, watched, watches = s.watches.counts()
    synced = [name for name, state in s.learners.items() if state == SYNCED]
    followers = sum(name in p.actor.voters for name in synced)
    leads = s.role == "leading"

    def proposal_sizes(since: int) -> tuple[int, int, int]:
        sizes = [size_of(txn.command.body) for txn in s.log if txn.zxid > since]
        return (sizes[-1], min(sizes), max(sizes)) if sizes else (-1, -1, -1)

    def disk() -> tuple[int, int]:
        assert isinstance(s.snapshot, Database)
        return size(s.snapshot.tree), sum(size_of(txn.command.body) for txn in s.log)

    return Facts(
        mode=MODES.get(s.role, "follower"),
        zxid=s.last_processed,
        znodes=len(s.tree),
        outstanding=sum(len(link.requests) for link in s.clients.values()),
        watching=watching,
        watched=watched,
        watches=watches,
        watchers=lambda: {
            session: s.watches.data.paths_of_session(session) for session in s.watches.data.sessions()
        },
        ephemerals={session: s.tree.ephemerals_of(session) for session in s.tree.sessions()},
        data_size=lambda: size(s.tree),
        sessions={session: timeout // 1000 for session, timeout in s.sessions.items()},
        deadlines={x: EPOCH_MS + due // 1000 for x, due in s.deadlines.items()} if leads else None,
        members=len(p.actor.voters),
        learners=len(s.learners),
        synced_followers=followers,
        synced_observers=len(synced) - followers,
        pending_syncs=len(s.syncs),
        proposal_sizes=proposal_sizes,
        uptime=(cluster.now - p.machine.since) // 1000,
        settings=settings(p.actor, least_timeout),
        membership=p.actor.configuration().decode(),
        disk=disk,
    )


def settings(actor: Any, least_timeout: int) -> dict[str, object]:
    return {
        "tickTime": actor.options.tick.high // 1000,
        "minSessionTimeout": actor.sessions.negotiate_timeout(least_timeout) // 1000,
        "maxSessionTimeout": actor.sessions.negotiate_timeout(LONGEST) // 1000,
        "serverId": actor.sid[actor.me],
        "initLimit": actor.options.init_limit,
        "syncLimit": actor.options.sync_limit,
        "electionAlg": 3,
        "peerType": int(actor.me not in actor.voters),
    }


def size(tree: Tree) -> int:
    """Return the number of bytes of all paths and data."""
    return sum(len(path) + data_length(node.data) for path, node in tree.walk())
