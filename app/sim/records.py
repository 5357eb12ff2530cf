"""Values of the protocols as bytes: each under a name and with named fields that outlive its file and class.

The bytes are a pickle (protocol 5) in which no class occurs. A value is written as its kind, such as
`raft.Entry` with the names of its fields, followed by the fields; lists, texts and numbers are pickle's own.
A kind that is itself such a plain value, but of a class of its own, has that value as its first field, `""`.
Reading makes values of known kinds and a few plain ones, and calls nothing else, whatever the bytes say. A
kind is named after the folder in `protocols/` that its class lies in; `docs/storage.md` says what to do when
one changes.
"""

from __future__ import annotations

import io
import math
import pickle
import sys
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from copy import copy
from enum import Enum, EnumMeta
from functools import cache, partial
from typing import Any

import msgspec

from protocols.actor import Actor, Part
from protocols.law import Judges, Latest, Law, Table
from protocols.registry import PROTOCOLS, until_replaced

SHIPPED = Actor.__module__.removesuffix("actor")
"""What the names of the protocols' modules begin with: `protocols.` or `quorumscope.protocols.`."""
MARK = ("app.sim.records", "kind")
"""What stands before each kind in the bytes, wherever that function lives now."""
MEMBER = ("builtins", "getattr")
"""What stands before the name of an enumeration's member in bytes that Python 3.11.2 wrote. Here its value is
written, whatever Python does."""
PLAIN = {
    *(("builtins", name) for name in ("range", "set", "frozenset")),
    *(("collections", name) for name in ("Counter", "OrderedDict", "deque")),
    *(("rpds", name) for name in ("HashTrieMap", "HashTrieSet", "List", "Queue")),
    ("msgspec._core", "UNSET"),
}
MOVED: dict[str, str] = {
    "ballot": "paxos",
    "bank": "atomic_commit",
    "checkpoint": "atomic_commit",
    "commit_log": "atomic_commit",
    "log": "raft",
    "values": "multi_paxos",
    "votes": "paxos",
}
"""Folders, and single kinds, that once had another name: what bytes say, and what it is now."""


OWN = ""
"""The field that holds what a value is itself, such as the bytes of a class that derives from `bytes`."""
PLAIN_CLASSES = ("builtins", "collections")


class Unreadable(Exception):
    """These bytes are no moment that this program can go on from."""


class TooLarge(Exception):
    """The value has more bytes than were allowed."""


class _Buffer(io.BytesIO):
    """Pickle's C code calls these methods for every 64 kB. As they are Python, other threads get a turn."""

    max_bytes = math.inf

    def write(self, data: Any) -> int:
        if self.tell() + len(data) > self.max_bytes:
            raise TooLarge
        return super().write(data)

    def read(self, size: int | None = -1) -> bytes:
        return super().read(size)


_shared_copies: ContextVar[dict[int, tuple[Any, Any]] | None] = ContextVar("shared_copies", default=None)
"""By its id, each shared list or dict with its copy."""


@contextmanager
def ignoring_appends() -> Iterator[None]:
    """Let values be written and compared while their run goes on in another thread. Values never change, but
    a log or a law's memory shares the list or dict `_shared` with its successors, which append to it. In this
    context each of these stays as it was first seen."""
    with _shared_copies.set({}):
        yield


def attributes_of(value: Any) -> dict[str, Any]:
    """Return a value's attributes by name. What the value is itself, such as bytes, is called `OWN`."""
    cls: Any = type(value)
    plain, copies = plain_class(cls), _shared_copies.get()
    found = {OWN: plain(value)} if plain else {}
    found |= {name: getattr(value, name) for name in slots_of(cls)} | getattr(value, "__dict__", {})
    if copies is not None and type(shared := found.get("_shared")) in (list, dict):
        if id(shared) not in copies:
            copies[id(shared)] = shared, copy(shared)
        found["_shared"] = copies[id(shared)][1]
    return found


def write(value: Any, max_bytes: float = math.inf) -> bytes:
    """Return a value as bytes. Raises TooLarge as soon as there are more than `max_bytes`."""
    out = _Buffer()
    out.max_bytes = max_bytes
    pickler = pickle.Pickler(out, protocol=5)
    pickler.dispatch_table = _reducers(PROTOCOLS.imported_names)  # what is not has no values
    pickler.dump(value)
    return out.getvalue()


def read(data: bytes, lacking: bool = False) -> Any:
    """Read a value that `write` has written. Raises Unreadable if that fails. For some objects whose class
    derives from a plain one, such as `bytes`, commits c9fedb2 to 90e53e7 did not write the plain value: with
    `lacking`, these objects are accepted and come back empty."""
    try:
        return _Reader(_Buffer(data), lacking).load()
    except Exception as error:  # there is no end to what can be wrong with bytes
        raise Unreadable(str(error)) from error


class _Reader(pickle.Unpickler):
    def __init__(self, file: io.BytesIO, lacking: bool) -> None:
        super().__init__(file)
        self._kind = partial(kind, lacking=lacking)

    def find_class(self, module: str, name: str) -> Any:
        if (module, name) == MARK:
            return self._kind
        if (module, name) in PLAIN:
            return super().find_class(module, name)
        if (module, name) == MEMBER:
            return member_of
        raise Unreadable(f"{module}.{name}")


def member_of(enum: Any, name: str) -> Enum:
    """Return the member of an enumeration that has this name. Raises Unreadable for anything else."""
    if not isinstance(enum, EnumMeta) or name not in enum.__members__:
        raise Unreadable(f"no member: {name}")
    return enum.__members__[name]


def kind(name: str, fields: tuple[str, ...], lacking: bool = False) -> Callable[..., Any]:
    """Return what makes a value of this kind from the values of these fields. Raises Unreadable if there is
    no such kind, or if the fields do not fit it."""
    found = kinds(PROTOCOLS.imported_names).get(present_name(name)) or kinds(tuple(PROTOCOLS)).get(
        present_name(name)
    )
    if found is None:
        raise Unreadable(f"unknown: {name}")
    if issubclass(found, Enum):
        return found
    if issubclass(found, msgspec.Struct):
        return found if fields == found.__struct_fields__ else _with_defaults(found, fields)
    return _assembler(found, fields, lacking)


def present_name(name: str) -> str:
    """Return the present name of a kind that has this name in older bytes."""
    home, _, own = name.partition(".")
    return MOVED.get(name, f"{MOVED.get(home, home)}.{own}")


def _with_defaults(struct: type[msgspec.Struct], fields: tuple[str, ...]) -> Callable[..., Any]:
    """Return a function that makes a struct from the fields that it once had: a new one gets its default."""
    if gone := set(fields) - set(struct.__struct_fields__):
        raise Unreadable(f"{struct.__name__} has no {', '.join(sorted(gone))}")
    return lambda *values: struct(**dict(zip(fields, values, strict=True)))


def _assembler(found: Any, fields: tuple[str, ...], lacking: bool) -> Callable[..., Any]:
    """Return what makes a value of a class that has attributes and is no struct. The class may derive from a
    plain one, such as `bytes`: its first field is then the plain value."""
    plain, own = plain_class(found), fields[:1] == (OWN,)
    if plain and not own and not lacking:
        raise Unreadable(f"{found.__name__} lacks its value")

    def make(*values: Any) -> Any:
        made = (plain or found).__new__(found, *values[:own])
        if own and plain.__init__ is not object.__init__:  # a list's items, for example
            plain.__init__(made, *values[:own])
        if found in (Table, Latest):  # they had other fields once
            made.__setstate__(dict(zip(fields, values, strict=True)))
            return made
        for name, value in zip(fields[own:], values[own:], strict=True):
            object.__setattr__(made, name, value)  # it may be frozen
        return made

    return make


@cache
def plain_class(value: Any) -> Any:
    """Return the plain class that a class derives from, such as `bytes`; None if it has attributes alone."""
    return next((c for c in value.__mro__[:-1] if c.__module__ in PLAIN_CLASSES), None)


# -- which kinds there are -----------------------------------------------------------------------------------


class _Kind:
    """A plain class with the names of its attributes, while it is written."""

    def __init__(self, name: str, fields: tuple[str, ...]) -> None:
        self.name = name
        self.fields = fields

    def __call__(self, *values: Any) -> Any:
        return kind(self.name, self.fields)(*values)


@until_replaced
@cache
def kinds(protocols: tuple[str, ...]) -> dict[str, type]:
    """Return every class of a value that a moment may hold, by its name, while these protocols are known."""
    return {name_of(value): value for value in every_kind(protocols)}


def every_kind(protocols: tuple[str, ...]) -> Iterator[type]:
    outside = {PROTOCOLS[name].actor.__module__ for name in protocols}
    for module in sorted(name for name in sys.modules if name.startswith(SHIPPED) or name in outside):
        for value in list(vars(sys.modules[module]).values()):
            if isinstance(value, type) and value.__module__ == module and not issubclass(value, _NEVER):
                yield value


_NEVER = (Actor, Part, Law, Judges, BaseException)


def name_of(value: type) -> str:
    return f"{home_of(value.__module__)}.{value.__qualname__}"


@cache
def home_of(module: str) -> str:
    """Return the name of the folder that a module lies in, or of the module itself if it lies in none."""
    if not module.startswith(SHIPPED):
        return module.replace(".", "-")
    parts = module.removeprefix(SHIPPED).split(".")
    return "-".join(parts[:1] if len(parts) == 1 else parts[:-1])


@until_replaced
@cache
def _reducers(protocols: tuple[str, ...]) -> dict[type, Callable[[Any], Any]]:
    """Return for pickle how a class is written, by its own class, and how those are that are no structs."""
    found: dict[type, Callable[[Any], Any]] = {
        _Kind: lambda k: (kind, (k.name, k.fields)),
        type(msgspec.Struct): lambda struct: (kind, (name_of(struct), struct.__struct_fields__)),
        EnumMeta: lambda enum: (kind, (name_of(enum), ())),
    }
    for name, value in kinds(protocols).items():
        if issubclass(value, Enum):
            found[value] = lambda member: (type(member), (member.value,))
        elif not issubclass(value, msgspec.Struct):
            found[value] = partial(_reduce, name)
    return found


def _reduce(name: str, value: Any) -> tuple[_Kind, tuple[Any, ...]]:
    attributes = attributes_of(value)
    return _kind(name, tuple(attributes)), tuple(attributes.values())


@cache
def slots_of(value: Any) -> tuple[str, ...]:
    """Return the names of all slots of a class and its bases, except `__dict__` and `__weakref__`."""
    return tuple(slot for each in reversed(value.__mro__) for slot in _slots(each))


def _slots(value: type) -> Iterable[str]:
    slots = value.__dict__.get("__slots__", ())
    return (slots,) if isinstance(slots, str) else [s for s in slots if s not in ("__dict__", "__weakref__")]


_kind = cache(_Kind)
