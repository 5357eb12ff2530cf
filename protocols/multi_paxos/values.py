"""The values chosen so far, as Multi-Paxos keeps them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import TypeVar

from protocols.shared_list import SharedList

T = TypeVar("T")


class Values(SharedList[T]):
    """The values chosen in slot 1 and those after it, without a hole."""

    __slots__ = ()

    def __init__(self, values: Iterable[T] = ()) -> None:
        self._shared = list(values)
        self._held = len(self._shared)

    def of(self, slot: int) -> T:
        """Return what was chosen in `slot`, which must be one of those held here."""
        return self._shared[slot - 1]

    def starting(self, first: int, most: int | None = None) -> tuple[T, ...]:
        """Return the values of slot `first` and later ones, at most `most` of them."""
        last = self._held if most is None else min(first - 1 + most, self._held)
        return tuple(self._shared[first - 1 : last])

    def beyond(self, old: Values[T]) -> Iterator[tuple[int, T]]:
        """Return the slots after the last one of `old`, each with its value."""
        return enumerate(self._shared[old._held : self._held], old._held + 1)

    def append(self, values: Iterable[T]) -> Values[T]:
        """Return these values, and then `values`."""
        twin: Values[T] = Values.__new__(Values)
        twin._shared = self._longer(values)
        twin._held = len(twin._shared)
        return twin

    def since(self, old: Values[T]) -> tuple[int, tuple[T, ...]]:
        keep = self._alike(old)
        return keep, self.starting(keep + 1)

    def __eq__(self, other: object) -> bool:
        if not isinstance(other, Values):
            return NotImplemented
        return len(self) == len(other) == self._alike(other)

    def __hash__(self) -> int:
        return hash(self._held)

    def __repr__(self) -> str:
        return f"Values({list(self)})"
