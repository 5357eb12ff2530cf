"""Laws: what must be true of a protocol at every moment, checked after every event.

A law is told which node's state changed and which fields, and remembers what it needs of the past. One that
remembers anything also has a plain `definition` over the whole history, and tests compare the two.

A law forgets nothing, with two exceptions. An endless room calls `forget` from time to time, so that its
memory stays flat. Runs of editions before `WHOLE_RUN_CHECKED` have fixed windows (`use_fixed_windows`).
"""

from __future__ import annotations

import copy
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import cached_property
from typing import Any, ClassVar, NamedTuple, Self

from protocols.actor import State
from protocols.edition import FIRST
from protocols.history import History

REMEMBERED = 500
"""The usual size of a fixed window, in items."""
UNLIMITED_ITEMS = 1 << 60
FIRST_KEPT_ITEMS = 20
"""An endless room never forgets the first items of a run: a node whose disk was erased starts there again."""

Keep = Callable[[Any, Any], bool]
"""Says for the key and the value of an old item whether it is still needed."""


class Window(NamedTuple):
    """How far back a law looks in an endless room. The unit's text is `panels.laws.window.UNIT`."""

    size: int
    unit: str


def trimmed[K, T](items: Mapping[K, T], latest: int, keep: Keep) -> dict[K, T]:
    """Return the first items, the `latest` ones, and those in between that are still needed."""
    old = range(FIRST_KEPT_ITEMS, len(items) - latest)
    return {key: item for at, (key, item) in enumerate(items.items()) if at not in old or keep(key, item)}


class Memory:
    """Items that a law remembers. Copies share them until they differ, so a keyframe costs little."""

    _fixed_window = REMEMBERED
    _older: Mapping[int, Any] = {}
    """Numbered items that are kept although later ones were forgotten."""

    def __init__(self, fixed_window: int = REMEMBERED) -> None:
        self._fixed_window = fixed_window
        self._most = UNLIMITED_ITEMS

    def use_fixed_window(self) -> None:
        """From now on, drop old items as new ones are added."""
        self._most = self._fixed_window

    def trim(self, latest: int, keep: Keep) -> None:
        """Forget all but the first items, the `latest` ones, and those that are still needed."""
        raise NotImplementedError

    def _set_aside(self, old: Iterable[tuple[int, Any]], keep: Keep) -> None:
        """Add these items to the older ones, and drop those that are not needed."""
        self._older = trimmed({**self._older, **dict(old)}, 0, keep)

    def copy(self) -> Self:
        twin = object.__new__(type(self))
        twin.__dict__ = self.__dict__.copy()
        return twin


class Ledger[T](Memory):
    """Items in the order in which they were added.

    Places count from the first item ever added, and all from `first` on are kept. With a fixed window, the
    older half is dropped whenever there are twice as many.
    """

    def __init__(self, fixed_window: int = REMEMBERED) -> None:
        super().__init__(fixed_window)
        self.first = 0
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
        if at >= self.first + self._length:
            self.add(item)
            return item
        return self._shared[at - self.first] if at >= self.first else self._older.get(at, item)

    def __len__(self) -> int:
        return self.first + self._length

    def __getitem__(self, at: int) -> T:
        return self._shared[at - self.first]

    def items(self) -> list[T]:
        """Return the items from `first` on."""
        return self._shared[: self._length]

    def since(self, start: int) -> list[tuple[int, T]]:
        """Return each item that is kept from place `start` on, with its place."""
        older = [pair for pair in self._older.items() if pair[0] >= start] if start < self.first else []
        start = max(start, self.first)
        return [*older, *enumerate(self._shared[start - self.first : self._length], start)]

    def trim(self, latest: int, keep: Keep) -> None:
        count = max(0, self._length - latest)
        self._set_aside(enumerate(self._shared[:count], self.first), keep)
        if count:
            self._shared = self._shared[count : self._length]
            self.first, self._length = self.first + count, latest


class Table[K, T](Memory):
    """The first item that a law has seen under each key."""

    def __init__(self, fixed_window: int = REMEMBERED) -> None:
        super().__init__(fixed_window)
        self._shared: dict[K, tuple[int, T]] = {}
        """Each item with its place, in order. Places from `_length` on are those of a copy."""
        self._length = 0

    def get(self, key: K) -> T | None:
        found = self._shared.get(key)
        return found[1] if found and self._length - self._most <= found[0] < self._length else None

    def items(self) -> list[tuple[K, T]]:
        """Return what is kept, oldest first."""
        first, end = self._length - self._most, self._length
        shared = self._shared.copy()  # a run in another thread may be adding to it
        return [(key, item) for key, (place, item) in shared.items() if first <= place < end]

    def setdefault(self, key: K, item: T) -> T:
        found = self._shared.get(key)
        if found and self._length - self._most <= found[0] < self._length:
            return found[1]
        if found or len(self._shared) != self._length or self._length == 2 * self._most:
            self._keep(self.items())
        self._shared[key] = self._length, item
        self._length += 1
        return item

    def trim(self, latest: int, keep: Keep) -> None:
        if self._length > FIRST_KEPT_ITEMS + latest:
            self._keep(trimmed(dict(self.items()), latest, keep).items())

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


PAGE = 8


class Latest[T](Memory):
    """The items that a law has seen under rising numbers, such as slots.

    They are kept in pages of `PAGE` numbers. A page is replaced, never changed, so copies share them.
    """

    def __init__(self, fixed_window: int = REMEMBERED) -> None:
        super().__init__(fixed_window)
        self._pages: dict[int, dict[int, T]] = {}
        self.forgotten = -1
        """Items up to this number are forgotten, except those that were set aside."""

    def is_forgotten(self, number: int) -> bool:
        return number <= self.forgotten and number not in self._older

    def get(self, number: int, default: T) -> T:
        page = self._older if number <= self.forgotten else self._pages.get(number // PAGE)
        return default if page is None else page.get(number, default)

    def items(self) -> list[tuple[int, T]]:
        paged = [item for page in self._pages.values() for item in page.items() if item[0] > self.forgotten]
        return [*self._older.items(), *paged]

    def put(self, number: int, item: T) -> None:
        """Store the item, unless its number is forgotten."""
        if number <= self.forgotten:
            if number in self._older:
                self._older = {**self._older, number: item}
            return
        place = number // PAGE
        page = self._pages.get(place)
        self._pages[place] = {number: item} if page is None else {**page, number: item}
        if number - self._most > self.forgotten:
            self.forgotten = number - self._most
            self._pages.pop(self.forgotten // PAGE - 1, None)

    def trim(self, latest: int, keep: Keep) -> None:
        items = dict(self.items())
        self.forgotten = max(self.forgotten, max(items, default=0) - latest)
        self._set_aside([(n, items[n]) for n in sorted(items) if n <= self.forgotten], keep)
        self._pages = {at: page for at, page in self._pages.items() if at >= self.forgotten // PAGE}

    def __setstate__(self, kept: dict[str, Any]) -> None:
        """Read a moment, also one of when there was one map, `_known`, in the place of the pages."""
        if "_known" not in kept:
            vars(self).update(kept)
            return
        self._most, self._pages, self.forgotten = kept["_most"], {}, kept["forgotten"]
        for number, item in kept["_known"].items():
            self._pages.setdefault(number // PAGE, {})[number] = item

    def copy(self) -> Self:
        twin = super().copy()
        twin._pages = self._pages.copy()
        return twin


class Law[S: State]:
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
    definition: ClassVar[Callable[[History[Any]], bool] | None] = None
    """The same law over the whole history. A law that remembers nothing needs none: `judge` defines it."""
    window: ClassVar[Window | None] = None
    """For a law that forgets in an endless room."""
    has_fixed_windows = False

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

    def forget(self, servers: Sequence[Any]) -> None:
        """Forget what is older than the window, unless `servers` still need it. These are the present states
        of the service's servers, also for a law of clients."""
        self.trim()

    def trim(self, keep: Keep = lambda key, item: False) -> None:
        """Trim each `Memory` of this law to its window."""
        if window := self.lookback():
            for memory in _memories_in(self):
                memory.trim(window.size, keep)

    def lookback(self) -> Window | None:
        """Return how far back the law looks in an endless room, or None if it covers the whole run."""
        return self.window or (Window(REMEMBERED, "items") if _memories_in(self) else None)

    def use_fixed_windows(self) -> None:
        """Let each `Memory` forget as before `WHOLE_RUN_CHECKED`, so that stored runs keep their verdicts."""
        self.has_fixed_windows = True
        for memory in _memories_in(self):
            memory.use_fixed_window()

    def copy(self) -> Self:
        """Return an independent copy, for a keyframe. Each dictionary, list, set and `Memory` is copied. The
        values in them are shared, so they must be replaced and never changed in place."""
        twin = copy.copy(self)
        for name, value in vars(self).items():
            if isinstance(value, _CONTAINERS):
                setattr(twin, name, value.copy())
        return twin


_CONTAINERS = (dict, list, set, Memory)


def _memories_in(law: Law[Any]) -> list[Memory]:
    """Return each `Memory` that the law holds, directly or in a helper object."""
    own = list(vars(law).values())
    inner = [value for helper in own for value in getattr(helper, "__dict__", {}).values()]
    return [value for value in (*own, *inner) if isinstance(value, Memory)]


def once_a_change[T](find: T) -> T:
    """Do nothing. Copies of protocols that earlier versions made for the workbench import this name."""
    return find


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
