"""Machines, and the processes that run on them.

A `Process` is one service on one machine: an actor, its state, timers and disk, and an inbox that fills while
the machine is paused or a durable write is under way. `ProcessEffects` collects what its handlers ask for.
"""

from __future__ import annotations

import copy
from collections.abc import Callable, Iterable, Iterator
from functools import lru_cache
from itertools import chain, compress, repeat
from operator import is_, is_not
from typing import Any, Protocol
from weakref import ref

from msgspec import UNSET
from msgspec.structs import astuple

from app.sim.chance import Stream
from app.sim.errors import Faulty
from app.sim.network import Link
from protocols.actor import (
    STATES,
    Actor,
    Effects,
    Exponential,
    Flushed,
    Message,
    Span,
    State,
    durable_fields,
    field_table,
    persistent_values,
)
from protocols.byzantine import Lie
from protocols.registry import PROTOCOLS, SHIPPED, protocol_of
from protocols.traced import Growing, Traced

UP, CRASHED, PAUSED = "up", "crashed", "paused"

POWER = "power"
"""How a machine went down, where that was a power loss and one of its services has `Written` fields."""

LIED, WITHHELD = "byzantine-lied", "byzantine-withheld"
"""The rules by which the trace tells what a Byzantine node does, whatever its protocol."""

SOON, AGAIN = 10, 2_000
"""A timer that runs for fewer µs than `SOON` hardly lets time go on. If one's own protocol sets so many in a
row, time will never come to anything else."""

MANY_KEYS = 32
SCALARS = frozenset((int, str, bool, float, type(None)))
"""Values that the trace tells in whole when they change, as most fields that change do."""

DISK, MESSAGE, TIMER = 0, 1, 2
"""What can be due for a process. At the same time a lower number comes first."""


class Machine:
    """A node or a client. Faults hit machines, with all that runs on them."""

    __slots__ = (
        "ahead", "how", "is_client", "joined", "latency", "lie", "name", "processes", "rate", "since",
        "status", "trap", "turned",
    )  # fmt: skip

    def __init__(self, name: str, is_client: bool) -> None:
        self.name = name
        self.is_client = is_client
        self.joined = False
        """A client that joined while the run went on, and may leave."""
        self.status = UP
        self.since = 0
        self.how: str | None = None
        """`POWER` while it is down after a power loss."""
        self.rate = 1.0
        """How fast its clock runs against true time, since `turned`; how far it was `ahead` by then."""
        self.turned = 0
        self.ahead = 0
        self.latency: Span | None = None
        """How long its durable writes take, where that is not what the configuration says."""
        self.trap = ""
        """`before` or `after`: it crashes at its next durable write. A service's name can follow, as in
        `before 2pc`: then only a write of that service counts. With `before 2pc,3pc` it takes a write of
        each."""
        self.lie: str | None = None
        """How it lies (`protocols/byzantine.py`): None if it never did, "" if it is honest again."""
        self.processes: list[Process] = []

    def reads(self, now: int) -> int:
        """Return what the machine's clock shows at the true time `now`."""
        gained = 0 if self.rate == 1.0 else round((now - self.turned) * (self.rate - 1))
        return now + self.ahead + gained

    def set_clock_rate(self, now: int, rate: float) -> None:
        """Change the clock's rate from now on; its present offset stays."""
        self.ahead, self.turned, self.rate = self.reads(now) - now, now, rate

    def jump_clock(self, now: int, by: int) -> None:
        """Set the clock forward, or back, by so much."""
        self.ahead, self.turned = self.reads(now) + by - now, now

    def copy(self) -> Machine:
        twin = Machine(self.name, self.is_client)
        twin.ahead, twin.turned, twin.how = self.ahead, self.turned, self.how
        twin.joined, twin.latency, twin.lie = self.joined, self.latency, self.lie
        twin.status, twin.since, twin.rate, twin.trap = self.status, self.since, self.rate, self.trap
        return twin


class Shape:
    """The shape of a state's class in runs of one edition: the fields that a trace tells, by Python's names
    and by the paper's."""

    def __init__(self, state: type[State], edition: int) -> None:
        told = field_table(state, edition)
        self.names = tuple(f.name for f in told)
        self.wire = tuple(f.wire for f in told)
        self.name_of = dict(zip(self.wire, self.names, strict=True))
        self.persistent = durable_fields(state)
        every = field_table(state)
        self.cached = frozenset(f.name for f in every if f.cached)
        """The persistent fields that survive a power loss only as they were last flushed."""
        self.indices = range(len(every))
        self.places = {field.name: index for index, field in enumerate(every)}
        self.fields = tuple((f.name, f.wire, state.briefly.get(f.name)) if f in told else None for f in every)
        """For each field of the class its names, and what is told of each of its items; None where they are
        told in whole. None for a field that is newer than the edition."""

    def fields_as_traced(self, values: tuple[Any, ...]) -> Iterator[tuple[str, Any]]:
        """Yield each field's name in the paper, with its value as a trace has it. `values` are those of a
        whole state. An optional field is left out until it is set."""
        for field, value in zip(self.fields, values, strict=True):
            if field and value is not UNSET:
                _, name, brief = field
                yield name, tuple(map(brief, value)) if brief else value

    def changes_as_traced(self, before: dict[str, Any], values: tuple[Any, ...]) -> Iterator[tuple[Any, ...]]:
        """Yield how the trace tells each changed field, given their old values by their names in Python, and
        the present values of the whole state."""
        for field, old in before.items():
            index = self.places[field]
            _, name, brief = self.fields[index]  # type: ignore[misc]
            new = values[index]
            yield (name, new) if new.__class__ in SCALARS else change(name, old, new, brief)


shape_of = lru_cache(STATES)(Shape)
"""Return the shape that all runs of an edition share."""


class Patch(Traced):
    """What an event has changed in a service, as the trace tells it: fields, then timers.

    That is computed when somebody reads it. Until then the values before and after stand for it: they never
    change, and of most runs, nobody reads more than the laws' verdicts.
    """

    __slots__ = ("_changes",)

    def __init__(
        self, shape: Shape, before: dict[str, Any] | None, values: tuple[Any, ...], timers: tuple[Any, ...]
    ) -> None:
        """Without `before`, the trace has told nothing yet: it tells all `values`."""
        self._changes: Any = shape, before, values, timers

    def as_traced(self) -> list[tuple[Any, ...]]:
        changes = self._changes
        if changes.__class__ is tuple:
            shape, before, values, timers = changes
            told = (
                shape.fields_as_traced(values) if before is None else shape.changes_as_traced(before, values)
            )
            changes = self._changes = [*told, *timers]
        return changes  # type: ignore[no-any-return]

    def __iter__(self) -> Iterator[tuple[Any, ...]]:
        return iter(self.as_traced())

    def __len__(self) -> int:
        return len(self.as_traced())

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Patch | tuple | list) and [*self] == [*other]

    __hash__ = None  # type: ignore[assignment]


class Process:
    """One service on one machine."""

    __slots__ = (
        "actor", "away", "blank", "blocked", "disk", "flushed", "handlers", "inbox", "index", "links",
        "machine", "node", "out", "queued", "saw", "service", "shape", "state", "stream", "targets", "timers",
        "writing",
    )  # fmt: skip

    def __init__(
        self,
        index: int,
        machine: Machine,
        service: str,
        actor: Actor[Any, Any],
        state: State,
        shape: Shape,
        stream: Stream,
    ) -> None:
        self.index = index
        self.machine = machine
        self.node = machine.name
        self.service = service
        self.actor: Any = actor
        self.handlers = actor.handlers
        self.shape = shape
        self.state: Any = state
        self.blank: State = copy.copy(actor.initial({}))
        self.saw: tuple[Any, ...] = ()
        """The values of all fields when the trace last told them."""
        self.disk = persistent_values(state)
        """What survives a crash."""
        self.flushed = self.disk if shape.cached else ()
        """What `disk` was at the last flush; empty where no field needs one."""
        self.stream = stream
        self.out: ProcessEffects
        """Where its handlers say what should happen: set by the cluster that it joins."""
        self.timers: dict[str, tuple[int, int, int]] = {}
        """For each timer that is set: when it is due, the event that set it, and when that was."""
        self.queued: dict[str, int] = {}
        """For each timer: the time of its entry in the heap. A later due time needs no new entry."""
        self.links: dict[str, Link] = {}
        self.targets: dict[str, int] = {}
        self.inbox: list[tuple[int, Any]] = []
        self.writing: tuple[int, tuple[Any, ...], int] | None = None
        """A durable write in progress: when it is done, what it writes, and the `save` event."""
        self.blocked: list[tuple[str | None, Any]] = []
        """What may leave only once that write is durable."""
        self.away = False
        """Not able to handle anything now: crashed, paused, or writing."""
        machine.processes.append(self)

    def refresh(self) -> None:
        self.away = self.machine.status != UP or self.writing is not None

    def is_trapped(self, when: str) -> bool:
        """Return whether its machine crashes `before` or `after` this process's next durable write."""
        trap = self.machine.trap
        return bool(trap) and trap in (when, f"{when} {self.service}")

    def trapped_with(self) -> list[Process]:
        """Return the other processes of its machine, if a trap waits for their writes and for its own."""
        services = self.machine.trap.partition(" ")[2].split(",")
        if self.service not in services:
            return []
        return [p for p in self.machine.processes if p.service in services and p is not self]

    @property
    def is_excused(self) -> bool:
        """Whether the laws do not judge it, because it is Byzantine, or has been."""
        lie = self.machine.lie
        if lie is None:
            return False
        protocol = protocol_of(self.service)
        return len(protocol.lies) > 1 and not (lie == "" and protocol.forgives)

    def store(self, values: tuple[Any, ...]) -> None:
        """Complete a save, or a flush."""
        if values.__class__ is Flushed:
            values = self.flushed = tuple(values)
        self.disk = values

    def disk_without_cache(self) -> tuple[Any, ...]:
        """Return what a power loss would leave on the disk."""
        if not self.shape.cached:
            return self.disk
        versions = zip(self.shape.persistent, self.flushed, self.disk, strict=True)
        return tuple(flushed if name in self.shape.cached else saved for name, flushed, saved in versions)

    def forget(self) -> None:
        """Reset to what the disk holds, as a crash does."""
        state: Any = copy.copy(self.blank)
        for name, value in zip(self.shape.persistent, self.disk, strict=True):
            setattr(state, name, value)
        self.state = state
        self.timers.clear()
        self.inbox.clear()
        self.blocked = []
        self.writing = None

    def old_values(self, values: tuple[Any, ...]) -> dict[str, Any]:
        """Return the old value of each field that has changed since the last call, by its name in Python,
        given the present values of the state. The first time, that is the change of a blank state."""
        saw, fields, before = self.saw or astuple(self.blank), self.shape.fields, {}
        for i in compress(self.shape.indices, map(is_not, values, saw, strict=False)):
            field, old = fields[i], saw[i]
            if field and old != values[i]:
                before[field[0]] = old
        self.saw = values
        return before

    def copy_process(self) -> Process:
        """Return an independent copy that is on no machine yet. What never changes is shared."""
        p = Process.__new__(Process)
        p.index, p.node, p.service = self.index, self.node, self.service
        p.actor, p.handlers, p.shape, p.blank = self.actor, self.handlers, self.shape, self.blank
        p.targets, p.saw, p.disk, p.writing, p.away = (
            self.targets,
            self.saw,
            self.disk,
            self.writing,
            self.away,
        )
        p.state, p.flushed = self.state.__copy__(), self.flushed
        p.stream = self.stream.copy()
        p.timers, p.queued = self.timers.copy(), self.queued.copy()
        p.inbox, p.blocked = self.inbox.copy(), self.blocked
        return p


class Kernel(Protocol):
    """The part of a cluster that the effects of its processes use."""

    now: int
    seq: int
    full: bool

    def push(self, time: int, priority: int, what: Any, index: int) -> None: ...


class ProcessEffects(Effects):
    """Collects what a handler asks for. Timers are set at once; saves and messages are carried out when the
    handler returns.

    `timer_changes` is how the trace tells each setting of a timer, `reasons` which rules the handler applied.
    Both are collected only where the cluster records everything.
    """

    __slots__ = ("hurried", "kernel", "p", "records_timers", "timer_changes")

    def __init__(self, kernel: Kernel, p: Process) -> None:
        super().__init__()
        self.kernel: Callable[[], Kernel] = ref(kernel)  # type: ignore[assignment]
        """Weakly, so that a cluster is freed with its last reference. No handler runs after that."""
        self.p = p
        self.records_timers = kernel.full
        self.timer_changes: list[tuple[str, Any]] = []
        self.hurried = (0, 0)
        """How many timers in a row ran for hardly any time, and since when."""

    @property
    def now(self) -> int:
        """The time on the machine's clock."""
        return self.p.machine.reads(self.kernel().now)

    def set_timer(self, name: str, span: Span) -> None:
        """Draw a length from `span` and set the timer. The event of the running handler will be the next."""
        p, kernel = self.p, self.kernel()
        if isinstance(span, Exponential):
            delay = max(1, p.stream.exponential(span.mean))
        else:
            delay = p.stream.draw_between(span.low, span.high)
        if delay < SOON:
            self._hurry(name)
        now, rate = kernel.now, p.machine.rate
        due = now + (delay if rate == 1.0 else max(1, round(delay / rate)))
        p.timers[name] = (due, kernel.seq + 1, now)
        queued = p.queued.get(name)
        if queued is None or queued > due:
            p.queued[name] = due
            kernel.push(due, TIMER, name, p.index)
        if self.records_timers:
            self.timer_changes.append(("@" + name, (now, due)))

    def _hurry(self, name: str) -> None:
        """Count a timer that runs for hardly any time. Raises Faulty when time does not go on for them."""
        count, since = self.hurried
        if count < AGAIN:
            self.hurried = (count + 1, since)
            return
        now = self.kernel().now
        if now < since + AGAIN * SOON and self.p.service in PROTOCOLS and self.p.service not in SHIPPED:
            raise Faulty("own-hurries", node=self.p.node, timer=name, most=SOON)
        self.hurried = (0, now)

    def cancel_timer(self, name: str) -> None:
        if self.p.timers.pop(name, None) and self.records_timers:
            self.timer_changes.append(("@" + name, None))

    def explain(self, rule: str, **data: Any) -> None:
        if self.records_timers:
            self.reasons.append((rule, data))

    def clear(self) -> None:
        super().clear()
        self.timer_changes.clear()


class LyingEffects(ProcessEffects):
    """The effects of a Byzantine node: what it sends is what its lie makes of it."""

    __slots__ = ("lie",)

    def __init__(self, kernel: Kernel, p: Process, lie: Lie) -> None:
        super().__init__(kernel, p)
        self.lie = lie

    def send(self, to: str, message: Message) -> None:
        told = self.lie(self.p.actor, to, message)
        if told is None:
            self.explain(WITHHELD, to=to)
            return
        if told is not message:
            self.explain(LIED, to=to)
        super().send(to, told)


def absent_process() -> Process:
    """Create the placeholder at the index of a process whose client has left. What is still due for that
    process has no effect."""
    p = Process.__new__(Process)
    p.index, p.node, p.service = -1, "", ""
    p.away, p.writing, p.queued, p.targets = False, None, {}, {}
    return p


NOBODY = absent_process()


def change(field: str, old: Any, new: Any, brief: Callable[[Any], Any] | None = None) -> tuple[Any, ...]:
    """Return the trace's form of a field's change from `old` to `new` (see `docs/api.md`). `brief`
    shortens the items of a list."""
    if isinstance(new, Growing):
        return (field, *new.since(old))
    if isinstance(new, tuple) and isinstance(old, tuple):
        keep = shared_prefix(old, new)
        return (field, keep, tuple(map(brief, new[keep:])) if brief else new[keep:])
    if isinstance(new, dict) and isinstance(old, dict):
        return (field, "merge", *merged(old, new))
    if isinstance(new, Traced):
        return (field, new.as_traced())
    return (field, new)


def merged(old: dict[Any, Any], new: dict[Any, Any]) -> tuple[dict[Any, Any], list[str]]:
    """Return the items that are new or changed, and the keys that are gone. A store with many keys usually
    keeps their order, so that its values can be compared without a loop in Python."""
    items: Iterable[tuple[Any, Any]] = new.items()
    removed = []
    if MANY_KEYS < len(old) <= len(new) and all(map(is_, old, new, strict=False)):
        items = compress(items, chain(map(is_not, old.values(), new.values(), strict=False), repeat(True)))
    elif not old.keys() <= new.keys():
        removed = [str(k) for k in old if k not in new]
    return {k: v for k, v in items if k not in old or (old[k] is not v and old[k] != v)}, removed


def shared_prefix(old: tuple[Any, ...], new: tuple[Any, ...]) -> int:
    """Return how many leading items two lists share."""
    if new[: len(old)] == old:
        return len(old)
    for keep, (a, b) in enumerate(zip(old, new, strict=False)):
        if a is not b and a != b:
            return keep
    return min(len(old), len(new))
