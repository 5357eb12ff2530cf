"""The consistency models of the store, defined over all operations of its clients.

A read *sees* a write if it returns that write's version or one that replaced it. An operation that failed or
timed out promises nothing, but its write may be seen.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Hashable
from graphlib import CycleError, TopologicalSorter
from itertools import combinations, product
from math import inf
from typing import NamedTuple

from protocols.history import History
from protocols.quorum.client_state import QuorumClientState, versions_of_put
from protocols.quorum.versions import Versions, includes, stamps_of

Clients = History[QuorumClientState]


class Operation(NamedTuple):
    """`began` and `ended` count events. One without success has no `versions`, and never ends."""

    client: str
    serial: int
    op: str
    key: str
    began: int
    ended: float = inf
    level: int = 0
    versions: Versions = ()
    n: int = 0
    """As a policy has set it; 0 for the store's own."""
    sloppy: bool = False


def overlap(history: Clients) -> bool:
    """If W + R > N, a read sees every write that ended before it began."""
    return all(
        sees(history, read, write) or may_be_handed_off(history, write, read)
        for read, write in product(reads(history), writes(history))
        if write.ended < read.began and write.level + read.level > (read.n or history.options.n)
        if write.n == read.n and not (write.sloppy or read.sloppy)
    )


def may_be_handed_off(history: Clients, write: Operation, read: Operation) -> bool:
    """Between the two, a sloppy write with a smaller N has begun, whose stand-ins delete their copies."""
    n = write.n or history.options.n
    return any(
        x.op == "put" and x.key == write.key and x.sloppy and x.n < n and write.ended < x.began < read.began
        for x in operations(history)
    )


def regular(history: Clients) -> bool:
    """A read sees every write that ended before it began, and returns no value that one of them overwrote."""
    ended = {(w.client, w.serial): w.ended for w in writes(history)}
    return all(
        sees(history, read, write)
        and any(ended.get((v.client, v.serial), inf) > write.began for v in read.versions)
        for read, write in product(reads(history), writes(history))
        if write.ended < read.began and write.key == read.key
    )


def read_your_writes(history: Clients) -> bool:
    """A read sees the earlier writes of the same client."""
    every = operations(history)
    return all(
        sees(history, read, x) for read in reads(history) for x in earlier(every, read) if x.op == "put"
    )


def monotonic_reads(history: Clients) -> bool:
    """A read sees what the same client has read before."""
    every = operations(history)
    return all(
        sees(history, read, x) for read in reads(history) for x in earlier(every, read) if x.op == "get"
    )


def monotonic_writes(history: Clients) -> bool:
    """Whoever has read a write then sees what its client had written before it."""
    every = operations(history)
    return all(
        sees(history, read, x)
        for read in reads(history)
        for write in writes_read_before(every, read)
        for x in earlier(every, write)
        if x.op == "put"
    )


def writes_follow_reads(history: Clients) -> bool:
    """Whoever has read a write then sees what its client had read before it."""
    every = operations(history)
    return all(
        sees(history, read, x)
        for read in reads(history)
        for write in writes_read_before(every, read)
        for x in earlier(every, write)
        if x.op == "get"
    )


def causal(history: Clients) -> bool:
    """A read sees every operation that happened before it: earlier ones of its
    client, writes that these have read, and so on."""
    every = operations(history)
    past: dict[Operation, set[Operation]] = {}
    for x in every:
        causes = {*earlier(every, x), *writes_read_before(every, x)}
        past[x] = causes.union(*(past[cause] for cause in causes))
    return all(sees(history, read, x) for read in reads(history) for x in past[read])


def sequential(history: Clients) -> bool:
    """The values of a key have one order that agrees with the reads of every client."""
    order: TopologicalSorter[Hashable] = TopologicalSorter()
    for a, b in combinations(reads(history), 2):
        if (a.client, a.key) == (b.client, b.key) and stamps_of(a.versions) != stamps_of(b.versions):
            order.add((b.key, stamps_of(b.versions)), (a.key, stamps_of(a.versions)))
    try:
        order.prepare()
    except CycleError:
        return False
    return True


def linearizable(history: Clients) -> bool:
    """Every operation takes effect at one moment between its call and its return.

    A value precedes another if its write, or a read of it, ended before the write or
    a read of the other began. No two values may precede each other (Gibbons & Korach 1997).
    """
    uses = defaultdict(list)
    for write in [x for x in operations(history) if x.op == "put"]:
        uses[write.key, write.client, write.serial].append(write)
    for read in reads(history):
        client, serial = (read.versions[0].client, read.versions[0].serial) if read.versions else ("", 0)
        uses[read.key, client, serial].append(read)
        if not client:  # the key's first value was written before the run began
            uses[read.key, client, serial].append(read._replace(began=-2, ended=-1))
    return all(len(x.versions) <= 1 for x in operations(history)) and not any(
        a[0].key == b[0].key and precedes(a, b) and precedes(b, a) for a, b in combinations(uses.values(), 2)
    )


def precedes(a: list[Operation], b: list[Operation]) -> bool:
    return min(x.ended for x in a) < max(x.began for x in b)


def sees(history: Clients, read: Operation, other: Operation) -> bool:
    """Whether the read returns each version that `other` wrote or read, or a newer one."""
    how = history.options.versions
    return read.key != other.key or all(includes(how, read.versions, v.stamp) for v in other.versions)


def earlier(every: list[Operation], x: Operation) -> list[Operation]:
    """The operations of the same client that succeeded before `x`."""
    return [other for other in every if other.client == x.client and other.ended < x.began]


def writes_read_before(every: list[Operation], x: Operation) -> list[Operation]:
    """The writes whose versions the same client has read before `x`."""
    found = {(v.client, v.serial) for read in earlier(every, x) if read.op == "get" for v in read.versions}
    return [write for write in every if (write.client, write.serial) in found]


def reads(history: Clients) -> list[Operation]:
    """The reads that succeeded."""
    return [x for x in operations(history) if x.op == "get" and x.ended < inf]


def writes(history: Clients) -> list[Operation]:
    """The writes that succeeded."""
    return [x for x in operations(history) if x.op == "put" and x.ended < inf]


def operations(history: Clients) -> list[Operation]:
    """All operations, in the order in which they began."""
    found: dict[tuple[str, int], Operation] = {}
    for time, (client, old, new) in enumerate(history.steps()):
        if new.answered > old.answered and (a := new.answers[-1]).outcome == "ok":
            versions = versions_of_put(a) if a.op == "put" else a.versions
            found[client, a.serial] = found[client, a.serial]._replace(
                ended=2 * time, level=a.level, versions=versions
            )
        if new.pending is not None:
            c, policy = new.pending.command, new.pending.policy
            n, sloppy = (policy.n, policy.sloppy) if policy else (0, False)
            begun = Operation(client, c.serial, c.op, c.key, 2 * time + 1, n=n, sloppy=sloppy)
            found.setdefault((client, c.serial), begun)
    return list(found.values())
