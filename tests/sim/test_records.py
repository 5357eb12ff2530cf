"""Every type of value that a state can hold comes back from its bytes as it was, whatever is in it."""

import io
import pickle
from collections import Counter, OrderedDict, deque
from collections.abc import Iterator
from enum import Enum
from itertools import cycle
from typing import Any

import msgspec
import pytest
from hypothesis import given
from hypothesis import settings as budget
from hypothesis import strategies as st
from rpds import HashTrieMap, HashTrieSet

from app.sim.difference import difference
from app.sim.records import (
    Unreadable,
    _reducers,
    every_kind,
    kind,
    name_of,
    plain_class,
    read,
    slots_of,
    write,
)
from protocols.key_value import Command
from protocols.registry import PROTOCOLS
from protocols.zookeeper.operations import LongData
from tests.sweeping import for_each

KINDS = sorted((kind for kind in every_kind(tuple(PROTOCOLS)) if not hasattr(kind, "__del__")), key=name_of)
"""Without what has an end of its own: it runs, and is in no state."""
PLAIN = {bytes: st.binary(), str: st.text(), int: st.integers(), tuple: st.lists(st.text()).map(tuple)}
"""A plain class from which a new kind derives needs a line here."""
DERIVED = [kind for kind in KINDS if plain_class(kind) and not issubclass(kind, Enum)]
ATOMS = st.one_of(
    st.none(),
    st.booleans(),
    st.floats(allow_nan=False),
    *PLAIN.values(),
    *(PLAIN[plain_class(kind)].map(lambda own, kind=kind: derived(kind, own)) for kind in DERIVED),
)


def derived(kind: Any, own: Any) -> Any:
    return plain_class(kind).__new__(kind, own)


def containers(parts: st.SearchStrategy[Any]) -> st.SearchStrategy[Any]:
    lists, named = st.lists(parts, max_size=3), st.dictionaries(st.text(), parts, max_size=3)
    return st.one_of(
        *(lists.map(kind) for kind in (list, tuple, deque)),
        *(named.map(kind) for kind in (dict, OrderedDict, HashTrieMap)),
        *(st.sets(st.text(), max_size=3).map(kind) for kind in (set, frozenset, HashTrieSet)),
        st.dictionaries(st.text(), st.integers()).map(Counter),
    )


def filled(kind: Any, parts: Iterator[Any], own: dict[type, Any]) -> Any:
    """A value of that class with these parts, which nobody checks."""
    if issubclass(kind, Enum):
        return next(iter(kind))
    if issubclass(kind, msgspec.Struct):
        return kind(*[next(parts) for _ in kind.__struct_fields__])
    plain = plain_class(kind)
    value = derived(kind, own[plain]) if plain else object.__new__(kind)
    names = slots_of(kind) or getattr(kind, "__dataclass_fields__", ("some", "more")[: kind.__dictoffset__])
    for name in names:
        object.__setattr__(value, name, next(parts))
    return value


@pytest.mark.ci
@budget(max_examples=25)  # each fills every type
@given(
    parts=st.lists(st.recursive(ATOMS, containers, max_leaves=5), min_size=1, max_size=9),
    own=st.fixed_dictionaries(PLAIN),
)
def test_every_type_comes_back_as_it_was(parts: list[Any], own: dict[type, Any]) -> None:
    assert LongData in DERIVED
    following = cycle(parts)
    for each in KINDS:
        value = filled(each, following, own)
        assert difference(value, read(write(value))) is None, each


@for_each(
    ("one", "other", "where"),
    [
        (b"a", LongData(b"a"), "bytes or LongData"),
        (LongData(b"a"), LongData(b""), ""),
        ([1, (2, {"a": 3})], [1, (2, {"a": 4})], "1 / 1 / a"),
        ([1], [True], "0 / int or bool"),
        ((1, 2), (1,), ""),
        ({"a": 1}, {"b": 1}, ""),
        (Command("get", "x"), Command("get", "y"), "key"),
        (HashTrieMap({"a": b""}), HashTrieMap({"a": LongData()}), "a / bytes or LongData"),
        (HashTrieSet("a"), HashTrieSet("b"), ""),
    ],
)
def test_a_difference_is_found_and_named(one: Any, other: Any, where: str) -> None:
    assert difference(one, other) == where
    assert difference(one, one) is None
    assert difference([other], [other]) is None


def test_what_older_versions_wrote_without_its_value_is_read_only_where_that_will_do() -> None:
    made = kind("zookeeper.LongData", (), lacking=True)()
    assert (type(made), made) == (LongData, b"")
    with pytest.raises(Unreadable, match="LongData lacks its value"):
        kind("zookeeper.LongData", ())


def written_by_python_3_11_2(value: Any) -> bytes:
    """The bytes in which a member of an enumeration has its name, not its value."""
    by_name = {each: lambda it: (getattr, (type(it), it.name)) for each in KINDS if issubclass(each, Enum)}
    pickler = pickle.Pickler(out := io.BytesIO(), protocol=5)
    pickler.dispatch_table = _reducers(PROTOCOLS.imported_names) | by_name
    pickler.dump(value)
    return out.getvalue()


def test_members_of_enumerations_are_read_as_every_python_wrote_them() -> None:
    members = [member for each in KINDS if issubclass(each, Enum) for member in each]
    assert members
    assert written_by_python_3_11_2(members) != write(members)
    for data in (written_by_python_3_11_2(members), write(members)):
        assert [*map(id, read(data))] == [*map(id, members)]


def test_nothing_else_is_got_by_name() -> None:
    for it in (LongData(b"a"), Command("get", "x"), Command):
        with pytest.raises(Unreadable, match="no member"):
            read(got_by_name(it))


def got_by_name(it: Any) -> bytes:
    class Got:
        def __reduce__(self) -> Any:
            return getattr, (it, "__class__")

    pickler = pickle.Pickler(out := io.BytesIO(), protocol=5)
    pickler.dispatch_table = _reducers(PROTOCOLS.imported_names)
    pickler.dump(Got())
    return out.getvalue()
