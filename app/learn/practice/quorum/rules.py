"""What succeeds in a store with N replicas and strict quorums, and what a read can return.

Operations run one after the other. Every replica begins with the value 0, and the writes write 1, 2, 3 and so
on. A write that succeeds reaches at least W of the running replicas, and its other copies may be lost. A
write that fails has waited for all running replicas, so they have it. A read returns the newest value of any
R running replicas, and repairs nothing.

Under a sloppy quorum, the next nodes on the ring stand in for replicas that are down, for writes and for
reads (DeCandia et al. 2007, section 4.6). They count on from N + 1, never fail, and have handed nothing
back yet.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import lru_cache
from typing import Literal, NamedTuple

import msgspec
from msgspec import UNSET, UnsetType

MAX_REPLICAS, MAX_OPERATIONS = 25, 8


class Operation(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    op: Literal["write", "read"]
    down: tuple[int, ...] = ()
    """The replicas, counted from 1, that are down meanwhile."""
    level: int | UnsetType = UNSET
    """Its own W or R."""


class Store(msgspec.Struct, frozen=True, omit_defaults=True, forbid_unknown_fields=True):
    n: int
    w: int
    r: int
    operations: tuple[Operation, ...]
    sloppy: bool = False

    @property
    def nodes(self) -> int:
        """How many replicas and stand-ins there are."""
        return self.n + (max(len(set(it.down)) for it in self.operations) if self.sloppy else 0)

    @property
    def is_uniform(self) -> bool:
        """Whether N, W and R alone say which quorums there are."""
        return not self.sloppy and all(it.level is UNSET for it in self.operations)

    def running(self, operation: Operation) -> list[int]:
        last = self.n + (len(set(operation.down)) if self.sloppy else 0)
        return [replica for replica in range(1, last + 1) if replica not in operation.down]

    def need(self, operation: Operation) -> int:
        return operation.level or (self.w if operation.op == "write" else self.r)

    def succeeds(self, operation: Operation) -> bool:
        return len(self.running(operation)) >= self.need(operation)

    def writes_before(self, position: int) -> list[Operation]:
        return [operation for operation in self.operations[:position] if operation.op == "write"]

    def position_of(self, value: int) -> int:
        """Return the position of the write of this value."""
        return [at for at, it in enumerate(self.operations) if it.op == "write"][value - 1]

    def last_success(self, position: int) -> int:
        """Return the value of the last successful write before this position."""
        writes = enumerate(self.writes_before(position), start=1)
        return max((value for value, write in writes if self.succeeds(write)), default=0)


Results = list[bool | list[int]]
"""For each write, whether it succeeds. For each read, the values that it can return: none if it fails."""


class Witness(NamedTuple):
    """How a read returns a value: the replicas that answer it, and those that each earlier write reaches."""

    quorum: tuple[int, ...]
    copies: list[list[int]]


def quorums(store: Store, position: int) -> Iterator[tuple[int, ...]]:
    """Yield the quorums of a read in order. Replicas that were running for the same writes are alike, so of
    each such group a quorum takes the first few."""
    read, reached = store.operations[position], [store.running(it) for it in store.writes_before(position)]
    group = {replica: tuple(replica in it for it in reached) for replica in store.running(read)}

    def choose(rest: Sequence[int], count: int) -> Iterator[tuple[int, ...]]:
        if not count:
            yield ()
        elif len(rest) >= count:
            yield from ((rest[0], *more) for more in choose(rest[1:], count - 1))
            yield from choose([it for it in rest if group[it] != group[rest[0]]], count)

    return choose([*group], store.need(read))


@lru_cache(maxsize=32)
def witnesses(store: Store, position: int, failed_writes_stay: bool = True) -> dict[int, Witness]:
    """Return each value that the read at this position can return, with one way to get it."""
    found: dict[int, Witness] = {}
    writes = store.writes_before(position)
    running = [store.running(write) for write in writes]
    for quorum in quorums(store, position):
        copies = [*running]
        for value in range(len(writes), 0, -1):
            write, reached = writes[value - 1], copies[value - 1]
            outside = [replica for replica in reached if replica not in quorum]
            if outside == reached or not (failed_writes_stay or store.succeeds(write)):
                continue
            found.setdefault(value, Witness(quorum, list(copies)))
            if len(outside) < store.need(write):
                break  # This write cannot miss the quorum, so it hides all older values.
            copies[value - 1] = outside
        else:
            found.setdefault(0, Witness(quorum, copies))
    return dict(sorted(found.items()))


def results(store: Store, failed_writes_stay: bool = True) -> Results:
    return [
        store.succeeds(operation)
        if operation.op == "write"
        else list(witnesses(store, at, failed_writes_stay))
        for at, operation in enumerate(store.operations)
    ]


# --- wrong rules --------------------------------------------------------------------------------------------


def at_least(values: list[int], floor: int) -> list[int]:
    return sorted({max(value, floor) for value in values})


def sum_equals_n(store: Store) -> Results:
    """With R + W = N, no read misses a successful write."""
    return [
        at_least(result, store.last_success(at))
        if isinstance(result, list) and store.r + store.w == store.n
        else result
        for at, result in enumerate(results(store))
    ]


def failed_write_vanishes(store: Store) -> Results:
    return results(store, failed_writes_stay=False)


def overlap_is_linearizable(store: Store) -> Results:
    """With R + W > N, no read returns less than an earlier read did."""
    found, floor = results(store), 0
    for at, result in enumerate(found):
        if isinstance(result, list) and result and store.r + store.w > store.n:
            found[at] = at_least(result, floor)
            floor = max(floor, result[0])
    return found
