"""The ZooKeeper ensemble of a branch at a moment, for the routes that look into it.

This is the world's own view: no session asks here, and nothing changes. A moment of the past is run again
from its keyframe; the last few are kept, since a page asks several things of one.
"""

from __future__ import annotations

import weakref
from collections import OrderedDict
from typing import Annotated

import msgspec
from fastapi import Depends, Query

from app.rooms.branch import Branch
from app.sim.errors import Refused, find
from app.web.dependencies import ABranch, ARoom, Seq
from app.zookeeper import SERVICE
from protocols.zookeeper.database import EPOCH_MS
from protocols.zookeeper.paths import ROOT, problem
from protocols.zookeeper.state import ZooKeeperState
from protocols.zookeeper.tree import Tree

LONGEST_PATH = 4_000
ENSEMBLES_KEPT = 16


class Server(msgspec.Struct, frozen=True):
    """A snapshot of one server, made of values that never change."""

    name: str
    status: str
    tree: Tree
    state: ZooKeeperState


class Ensemble(msgspec.Struct, frozen=True):
    """The ensemble's servers at one moment."""

    seq: int
    time: int
    servers: dict[str, Server]

    @property
    def now_ms(self) -> int:
        return EPOCH_MS + self.time // 1000


_ensembles: OrderedDict[tuple[object, ...], Ensemble] = OrderedDict()


def the_ensemble(room: ARoom, branch: ABranch, seq: Seq = None) -> Ensemble:
    """Return the ensemble as it is now, or as it was after event `seq`."""
    find(SERVICE, room.config.services, "service-not-here")
    line = branch.timeline
    seq = line.head if seq is None else min(seq, line.head)
    key = (room.id, room.record.life, branch.id, weakref.ref(line), seq, line.time if seq == line.head else 0)
    if key not in _ensembles:
        _ensembles[key] = _look(branch, seq)
        if len(_ensembles) > ENSEMBLES_KEPT:
            _ensembles.popitem(last=False)
    return _ensembles[key]


def _look(branch: Branch, seq: int) -> Ensemble:
    line = branch.timeline
    sim = line.sim if seq == line.head else line.simulation_at(max(1, seq))
    found = {
        p.node: Server(p.node, p.machine.status, p.state.tree, p.state.__copy__())
        for p in sim.cluster.processes
        if p.service == SERVICE
    }
    return Ensemble(sim.seq, sim.now, found)


AnEnsemble = Annotated[Ensemble, Depends(the_ensemble)]


def the_server(ensemble: AnEnsemble, server: Annotated[str, Query(max_length=40)] = "") -> Server:
    """Return the server that is named, or else the one that leads, or else the first."""
    if server:
        find(server, ensemble.servers, "unknown-node")
        return ensemble.servers[server]
    leads = (s for s in ensemble.servers.values() if s.state.role == "leading")
    return next(leads, next(iter(ensemble.servers.values())))


def the_path(path: Annotated[str, Query(max_length=LONGEST_PATH)] = ROOT) -> str:
    wrong = problem(path)
    if wrong is not None:
        raise Refused("bad-znode-path", path=path[:100], problem=wrong)
    return path


AServer = Annotated[Server, Depends(the_server)]
APath = Annotated[str, Depends(the_path)]
