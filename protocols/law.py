"""Laws: what must be true of a protocol at every moment, judged after every event.

A law looks only at what just changed: it is told which node's state changed and which fields, and keeps
what it needs to remember. So the price of judging a run does not grow with its length.
"""

from __future__ import annotations

import copy
from collections.abc import Callable, Iterable, Mapping
from functools import cached_property, wraps
from typing import Any, ClassVar, Generic, Self, TypeVar

from protocols.actor import State
from protocols.edition import FIRST

S = TypeVar("S", bound=State)
K = TypeVar("K")
T = TypeVar("T")

REMEMBERED = 500
"""The number of latest items that a law keeps at least. It does not judge by older ones."""


class Ledger(Generic[T]):
    """The latest items that a law has seen, in order. Copies share them until they differ.

    Places count from the first item ever added. `first` is the oldest that is kept: at twice `most`
    items the older half goes, so that a long run needs no more memory.
    """

    def __init__(self, most: int = REMEMBERED) -> None:
        self.first = 0
        self._most = most
        self._shared: list[T] = []
        self._length = 0

    def add(self, item: T) -> None:
        forget = self._most if self._length == 2 * self._most else 0
        if forget or len(self._shared) != self._length:
            self._shared = self._shared[forget : self._length]
            self._length -= forget
            self.first += forget
        self._shared.append(item)
        self._length += 1

    def setdefault(self, at: int, item: T) -> T:
        """Return the item in this place, or `item` if none is kept there. Beyond the last, it is added."""
        at -= self.first
        if at >= self._length:
            self.add(item)
            return item
        return self._shared[at] if at >= 0 else item

    def __len__(self) -> int:
        return self.first + self._length

    def __getitem__(self, at: int) -> T:
        return self._shared[at - self.first]

    def items(self) -> list[T]:
        """Return what is kept, oldest first."""
        return self._shared[: self._length]

    def copy(self) -> Ledger[T]:
        twin: Ledger[T] = Ledger(self._most)
        twin.first, twin._shared, twin._length = self.first, self._shared, self._length
        return twin


class Table(Generic[K, T]):
    """The first item that a law has seen under each key, for the latest `most` keys. Copies share them until
    they differ."""

    def __init__(self, most: int = REMEMBERED) -> None:
        self._most = most
        self._shared: dict[K, tuple[int, T]] = {}
        """Each item with its place, in order. Places from `_length` on are those of a copy."""
        self._length = 0

    def get(self, key: K) -> T | None:
        found = self._shared.get(key)
        return found[1] if found and self._length - self._most <= found[0] < self._length else None

    def items(self) -> list[tuple[K, T]]:
        """Return what is kept, oldest first."""
        first, end = self._length - self._most, self._length
        return [(key, item) for key, (place, item) in self._shared.items() if first <= place < end]

    def setdefault(self, key: K, item: T) -> T:
        found = self._shared.get(key)
        if found and self._length - self._most <= found[0] < self._length:
            return found[1]
        if found or len(self._shared) != self._length or self._length == 2 * self._most:
            self._keep(self.items())
        self._shared[key] = self._length, item
        self._length += 1
        return item

    def _keep(self, items: Iterable[tuple[K, T]]) -> None:
        """Hold these items alone, in a dictionary of its own."""
        self._shared = {key: (place, item) for place, (key, item) in enumerate(items)}
        self._length = len(self._shared)

    def __setstate__(self, kept: dict[str, Any]) -> None:
        """Read a moment, also one of when the items were in one map, `_known`, and their keys in a list."""
        if "_known" not in kept:
            vars(self).update(kept)
            return
        self._most, known, order = kept["_most"], kept["_known"], kept["_order"]
        latest = [order[at] for at in range(len(order) - len(known), len(order))]
        self._keep([(key, known[key]) for key in latest])

    def copy(self) -> Table[K, T]:
        twin: Table[K, T] = Table(self._most)
        twin._shared, twin._length = self._shared, self._length
        return twin


PAGE = 8


class Latest(Generic[T]):
    """The items that a law has seen under rising numbers, such as slots, for the highest `most` of them.

    They are kept in pages of `PAGE` numbers. A page is replaced, never changed, so copies share them.
    """

    def __init__(self, most: int = REMEMBERED) -> None:
        self._most = most
        self._pages: dict[int, dict[int, T]] = {}
        self.forgotten = -1
        """Items up to this number are no longer kept."""

    def get(self, number: int, default: T) -> T:
        page = self._pages.get(number // PAGE)
        return default if page is None or number <= self.forgotten else page.get(number, default)

    def items(self) -> list[tuple[int, T]]:
        kept = [item for page in self._pages.values() for item in page.items()]
        return [item for item in kept if item[0] > self.forgotten]

    def put(self, number: int, item: T) -> None:
        if number <= self.forgotten:
            return
        place = number // PAGE
        page = self._pages.get(place)
        self._pages[place] = {number: item} if page is None else {**page, number: item}
        if number - self._most > self.forgotten:
            self.forgotten = number - self._most
            self._pages.pop(self.forgotten // PAGE - 1, None)

    def __setstate__(self, kept: dict[str, Any]) -> None:
        """Read a moment, also one of when there was one map, `_known`, in the place of the pages."""
        if "_known" not in kept:
            vars(self).update(kept)
            return
        self._most, self._pages, self.forgotten = kept["_most"], {}, kept["forgotten"]
        for number, item in kept["_known"].items():
            self._pages.setdefault(number // PAGE, {})[number] = item

    def copy(self) -> Latest[T]:
        twin: Latest[T] = Latest(self._most)
        twin._pages, twin.forgotten = self._pages.copy(), self.forgotten
        return twin


class Law(Generic[S]):
    """One invariant. `fields` are those whose change can break it."""

    id: ClassVar[str]
    section: ClassVar[str] = ""
    fields: ClassVar[frozenset[str]]
    since: ClassVar[int] = FIRST
    """The edition that added it, or made it judge otherwise: its verdicts are part of a run."""
    earlier: ClassVar[type[Law[Any]] | None] = None
    """What judges runs of earlier editions in its place, under the same id."""
    of_servers: ClassVar[frozenset[str]] = frozenset()
    """For a law of clients: the fields of the servers' state that it is told of as well."""

    @classmethod
    def of(cls, options: Any) -> Self | None:
        """Return the law for a service with these options, or None if the service promises no such thing."""
        return cls()

    def judge(self, node: str, s: S, before: Mapping[str, Any]) -> dict[str, Any] | None:
        """Judge the change of `node` to state `s`; `before` holds the old value of each field that changed.

        A node's first state is a change too, from a blank one. Returns None while the law holds, else what
        broke it, as data for the sentence in the catalogue.
        """
        raise NotImplementedError

    def excuse(self, node: str) -> None:
        """Forget what would hold other nodes to `node`, which is Byzantine from now on and judged no more."""

    def copy(self) -> Self:
        """Return an independent copy, for a moment that is kept. This default shares what the law remembers,
        which is right only where that is replaced, as in a state, and never changed in place."""
        return copy.copy(self)


def once_a_change(find: Callable[[S, Mapping[str, Any]], T]) -> Callable[[S, Mapping[str, Any]], T]:
    """Let all laws that judge a change share what `find(s, before)` returns for it. They are told of it one
    after the other, with the same `before`."""
    latest: tuple[Any, Any] = None, None

    @wraps(find)
    def find_once(s: S, before: Mapping[str, Any]) -> T:
        nonlocal latest
        known = latest
        if known[0] is not before:
            known = latest = before, find(s, before)
        found: T = known[1]
        return found

    return find_once


Judge = Callable[[str, Any, Mapping[str, Any]], Any]
"""A law's `judge`. That of somebody's own law may return anything."""


class Judges(dict[tuple[str, ...], tuple[tuple[str, Judge], ...]]):
    """For fields that have changed: the id and the `judge` of each law that must be told. To look these up in
    laws of ever different classes would cost as much as a small law."""

    def __init__(self, laws: Iterable[tuple[Law[Any], frozenset[str]]]) -> None:
        """Each law comes with the fields that it is told of."""
        super().__init__()
        self._laws = tuple(laws)

    def __missing__(self, changed: tuple[str, ...]) -> tuple[tuple[str, Judge], ...]:
        told = [(law.id, law.judge) for law, fields in self._laws if not fields.isdisjoint(changed)]
        found = self[changed] = tuple(told)
        return found


class Laws:
    """The laws of a protocol, looked up by the fields that changed: most changes concern few of them."""

    def __init__(self, laws: Iterable[Law[Any]] = (), clients: str = "") -> None:
        self.all = tuple(laws)
        self.clients = clients
        """The clients' side whose laws are told of this service, too."""

    @cached_property
    def judges(self) -> Judges:
        return Judges((law, law.fields) for law in self.all)

    @cached_property
    def judges_of_servers(self) -> Judges:
        """Of the laws of clients, by the fields of a server."""
        return Judges((law, law.of_servers) for law in self.all)

    def copy(self) -> Laws:
        return Laws((law.copy() for law in self.all), self.clients)
