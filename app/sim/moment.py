"""What a moment of a run consists of, as plain values, and the run that goes on from it.

Only what the configuration does not say is told: how machines stand, what services know and have on disk,
what is under way, and where chance stands. To go on from one, the cluster is built from its configuration,
and then put where it stood.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from typing import Any

from msgspec.structs import astuple

from app.sim.build import assemble, connect
from app.sim.cluster import FOREVER, Cluster
from app.sim.config import ClusterConfig
from app.sim.delays import Delay, read_delay
from app.sim.evaluation import Counts
from app.sim.execute.clients import add_client
from app.sim.network import Link, Transit
from app.sim.process import NOBODY, Machine, Process
from app.sim.simulation import Simulation
from app.sim.trace import Event
from protocols.actor import Field, Span, State, field_table
from protocols.registry import client_of

MACHINE = ("joined", "status", "since", "rate", "turned", "ahead", "trap")
LATER = ("lie", "latency", "how")
"""Told only of a machine that has them: moments that were kept before know nothing of these."""
PROCESS = ("state", "disk", "saw", "timers", "queued", "inbox", "writing", "blocked")
CLUSTER = ("now", "seq", "pushed", "heap", "broken", "gone")
LINK = ("cut", "loss", "duplicate", "fifo", "last", "largest")
"""Moments that were kept before lack the last one."""
NETWORK = ("groups", "rules", "manual")
SCRIPT = ("next_step", "step_since")
COUNTS = ("messages", "rules", "ends")


def describe(sim: Simulation) -> dict[str, Any]:
    """Describe this moment of a run as plain values, without the events that have not been taken yet."""
    cluster = sim.cluster
    return {
        **_fields(cluster, CLUSTER),
        "forget_at": cluster.forget_at,
        "machines": {name: _machine(machine) for name, machine in cluster.machines.items()},
        "processes": [None if p is NOBODY else _process(p) for p in cluster.processes],
        "network": _fields(cluster.network, NETWORK),
        "links": [_link(link) for row in cluster.network.links.values() for link in row.values()],
        "flying": [astuple(sent) for sent in cluster.in_flight.values()],
        "moved": {message: (m.start, m.at, m.arrives, m.held) for message, m in cluster.moved.items()},
        "laws": {service: {law.id: vars(law) for law in laws.all} for service, laws in cluster.laws.items()},
        "script": _fields(sim, SCRIPT) | _fields(sim.counts, COUNTS),
    }


def restore(config: ClusterConfig, told: dict[str, Any]) -> Simulation:
    """Rebuild a run as it stood when `describe` gave these values."""
    cluster = assemble(config)
    _set_attributes(cluster, CLUSTER, told)
    cluster.forget_at = told.get("forget_at", FOREVER)
    for name, machine in told["machines"].items():
        if machine["joined"]:
            _join(cluster, name, [told["processes"][index]["service"] for index in machine["processes"]])
        _set_attributes(cluster.machines[name], MACHINE, machine)
        for later in LATER:
            setattr(cluster.machines[name], later, machine.get(later))
    _place(cluster, told)
    _restore_network(cluster, told)
    cluster.in_flight = {sent[0]: Event(*sent) for sent in told["flying"]}
    cluster.moved = {message: Transit(*moved) for message, moved in told["moved"].items()}
    _restore_laws(cluster, told["laws"])
    return _with_script(config, cluster, told["script"])


def dismantle(sim: Simulation) -> None:
    """Free a run that is no longer needed, one value at a time. The garbage collector would free all of its
    servers' data at once, and no other thread runs meanwhile."""
    for process in sim.cluster.processes:
        if process is not NOBODY:
            for name in (*PROCESS, "flushed"):
                setattr(process, name, None)


def _fields(value: Any, names: tuple[str, ...]) -> dict[str, Any]:
    return {name: getattr(value, name) for name in names}


def _set_attributes(value: Any, names: tuple[str, ...], told: dict[str, Any]) -> None:
    for name in names:
        setattr(value, name, told[name])


# -- machines and what runs on them --------------------------------------------------------------------------


def _machine(machine: Machine) -> dict[str, Any]:
    more = {name: value for name in LATER if (value := getattr(machine, name)) is not None}
    return _fields(machine, MACHINE) | more | {"processes": [p.index for p in machine.processes]}


def _process(p: Process) -> dict[str, Any]:
    more = {"flushed": p.flushed} if p.shape.cached else {}
    return {"service": p.service, "chance": (p.stream.block, p.stream.at)} | _fields(p, PROCESS) | more


def _join(cluster: Cluster, name: str, sides: list[str]) -> None:
    """Add a client that joined while the run went on."""
    services = {client_of(s, cluster.config.services): s for s in cluster.config.services}
    add_client(cluster, name, [services[side] for side in sides])


def _place(cluster: Cluster, told: dict[str, Any]) -> None:
    """Put every process at its index, as it stood."""
    cluster.processes = [NOBODY] * len(told["processes"])
    for name, machine in cluster.machines.items():
        for index, p in zip(told["machines"][name]["processes"], machine.processes, strict=True):
            process = told["processes"][index]
            cluster.processes[index] = p
            p.index = index
            _set_attributes(p, (*PROCESS, "flushed"), _completed_process(p, process))
            p.stream.go_to(*process["chance"])
            cluster.equip(p)
            p.refresh()
    connect(cluster, cluster.config)


def _completed_process(p: Process, told: dict[str, Any]) -> dict[str, Any]:
    """Return what was told of a process, completed with the fields that its state has gained since."""
    rows = field_table(type(p.blank))
    durable = [f for f in rows if f.durable]

    def disk(values: tuple[Any, ...]) -> tuple[Any, ...]:
        return completed_values(values, durable, p.blank)

    writing = told["writing"]
    return told | {
        "disk": disk(told["disk"]),
        "flushed": disk(told.get("flushed", told["disk"])) if p.shape.cached else (),
        "saw": told["saw"] and completed_values(told["saw"], rows, p.blank),
        "writing": writing and (writing[0], disk(writing[1]), writing[2]),
        "blocked": [(to, disk(what) if to is None else what) for to, what in told["blocked"]],
    }


def completed_values(values: tuple[Any, ...], fields: Sequence[Field], blank: State) -> tuple[Any, ...]:
    """Return the values of these fields, completed if an earlier version wrote them that knew only the
    oldest."""
    if len(values) == len(fields):
        return values
    known = sorted(fields, key=lambda f: f.since)[: len(values)]
    rest = iter(values)
    return type(values)(next(rest) if f in known else getattr(blank, f.name) for f in fields)


# -- the network ---------------------------------------------------------------------------------------------


def _link(link: Link) -> tuple[Any, ...]:
    """Return a link's ends, where its chance stands, and the condition that it is in."""
    delays = {kind: _delay(law) for kind, law in link.kinds.items()}
    return (
        link.src, link.dst, (link.block, link.at), _delay(link.law), delays,
        *[getattr(link, name) for name in LINK],
    )  # fmt: skip


def _delay(law: Span | Delay) -> tuple[int, int] | str:
    return (law.low, law.high) if isinstance(law, Span) else law.text


def _read_delay(told: tuple[int, int] | str) -> Span | Delay:
    return read_delay(told) if isinstance(told, str) else Span(*told)


def _restore_network(cluster: Cluster, told: dict[str, Any]) -> None:
    _set_attributes(cluster.network, NETWORK, told["network"])
    for src, dst, chance, delay, delays, *condition in told["links"]:
        link = cluster.network.links[src][dst]
        link.set_delay(_read_delay(delay))
        link.kinds = {kind: _read_delay(each) for kind, each in delays.items()}
        link.go_to(*chance)
        for name, value in zip(LINK, condition, strict=False):
            setattr(link, name, value)
    cluster.network.refresh()


# -- laws and the script -------------------------------------------------------------------------------------


def _restore_laws(cluster: Cluster, told: dict[str, dict[str, dict[str, Any]]]) -> None:
    """Restore what each law remembers. A law that is newer than the run has missed its beginning, so it does
    not judge the run."""
    for service, laws in cluster.laws.items():
        laws.all = tuple(law for law in laws.all if law.id in told[service])
        for law in laws.all:
            vars(law).update(told[service][law.id])


def _with_script(config: ClusterConfig, cluster: Cluster, told: dict[str, Any]) -> Simulation:
    sim = Simulation.__new__(Simulation)
    sim.config, sim.cluster, sim.counts = config, cluster, Counts()
    _set_attributes(sim, SCRIPT, told)
    sim.counts.messages, sim.counts.rules = Counter(told["messages"]), Counter(told["rules"])
    sim.counts.ends = dict(told["ends"])
    return sim
