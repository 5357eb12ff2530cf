"""Whether two values of the protocols are the same: by class, and in all that they hold.

What a class itself takes for equal is not asked: it may leave out what changes a run.
"""

from __future__ import annotations

from collections import Counter, OrderedDict, deque
from collections.abc import Collection, Iterable
from enum import Enum
from typing import Any

import msgspec
from msgspec.structs import astuple
from rpds import HashTrieMap, HashTrieSet

from app.sim.records import attributes_of

ATOMS = {int, str, bytes, float, bool, range, type(None), type(msgspec.UNSET)}
SEQUENCES = {list, tuple, deque}
MAPPINGS = {dict, Counter, OrderedDict, HashTrieMap}
SETS = {set, frozenset, HashTrieSet}
Way = tuple[Any, ...]


def difference(one: Any, other: Any) -> str | None:
    """Return the path to the first difference between two values, such as `processes / 3 / state / tree`, or
    None if there is no difference."""
    found = _difference(one, other, set())
    return None if found is None else " / ".join(map(str, found))


def _difference(one: Any, other: Any, seen: set[int]) -> Way | None:
    if type(one) is not type(other):
        return (f"{type(one).__name__} or {type(other).__name__}",)
    if type(one) in ATOMS or isinstance(one, Enum):
        return None if one == other else ()
    pair = id(one) << 64 | id(other)  # a number is freed faster than a tuple, and there can be a million
    if pair in seen:
        return None
    seen.add(pair)
    if isinstance(one, msgspec.Struct):
        return _first_difference(one.__struct_fields__, astuple(one), astuple(other), seen)
    if type(one) in SEQUENCES:
        return _first_difference(range(len(one)), one, other, seen)
    if type(one) in MAPPINGS:
        if len(one) != len(other) or not all(name in other for name in one):
            return ()
        return _first_difference(one, one.values(), [other[name] for name in one], seen)
    if type(one) in SETS:
        return None if one == other else ()
    return _difference(attributes_of(one), attributes_of(other), seen)


def _first_difference(
    names: Iterable[Any], ones: Collection[Any], others: Collection[Any], seen: set[Any]
) -> Way | None:
    if len(ones) != len(others):
        return ()
    for name, one, other in zip(names, ones, others, strict=True):
        if one is other or (type(one) in ATOMS and type(one) is type(other) and one == other):
            continue  # most are, and here it is quickly seen
        found = _difference(one, other, seen)
        if found is not None:
            return (name, *found)
    return None
