"""The classes that run an earlier edition: today's, with the overrides from `editions.py` of their folder.

An `editions.py` has up to two tables. `BEFORE` maps each override to the edition that corrected what it does.
`ADDED_FIELDS` maps a state to the fields that corrections added, each with its edition.
"""

from __future__ import annotations

from collections.abc import Mapping
from functools import lru_cache
from importlib import import_module
from typing import Any, cast

from protocols.edition import LATEST

CACHED_CLASSES = 256
"""The workbench makes new classes with each change, so the cache needs a limit."""


def as_of[T: type](kind: T, edition: int, **parts: type) -> T:
    """Return the class of an actor, a part or a law that behaves as `kind` did in `edition`.

    Each override comes directly before the class that it derives from in the method resolution order. So
    subclasses, such as mutants, keep their own methods, and their `super()` reaches the earlier behaviour.
    `parts` replace the classes that `kind` has under these names.
    """
    return kind if edition >= LATEST else cast(T, _with_overrides(kind, edition, **parts))


@lru_cache(CACHED_CLASSES)
def _with_overrides(kind: type, edition: int, **parts: type) -> type:
    bases: list[type] = []
    for base in kind.__mro__:
        overrides = _overrides_of(base, edition)
        if overrides or base is kind:
            bases += [*overrides, base]
    if bases == [kind] and not parts:
        return kind
    names = {"__module__": kind.__module__, "__qualname__": kind.__qualname__, "__doc__": kind.__doc__}
    return type(kind.__name__, tuple(bases), names | parts)


def added_fields(state: type) -> dict[str, int]:
    """Return the fields that corrections added to a state, each with its edition."""
    tables = (_table(base, "ADDED_FIELDS").get(base, {}) for base in state.__mro__)
    return {name: edition for table in tables for name, edition in table.items()}


def _overrides_of(kind: type, edition: int) -> list[type]:
    """Return the overrides of this very class that apply in `edition`, the oldest first."""
    before = _table(kind, "BEFORE")
    return sorted(
        (old for old in before if old.__base__ is kind and edition < before[old]), key=before.__getitem__
    )


def _table(kind: type, name: str) -> Mapping[Any, Any]:
    """Return a table of the `editions.py` beside a class. It is empty if there is no such file."""
    folder = kind.__module__.rpartition(".")[0]
    if not f"{folder}.".startswith(f"{__package__}."):
        return {}
    try:
        return getattr(import_module(f"{folder}.editions"), name, {})
    except ModuleNotFoundError as error:
        if error.name in (folder, f"{folder}.editions"):
            return {}
        raise
