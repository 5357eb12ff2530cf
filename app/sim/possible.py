"""What the parts of a condition can be, as far as the types of the fields say so before anything runs.

A condition that compares a field with what it never is, or asks for a field that is not there, would be
accepted and never hold. It is refused when a file is read, with what is possible and what was probably meant.
Where a type says too little (a text may be anything), the end of the run has to tell.
"""

from __future__ import annotations

import ast
from collections.abc import Callable, Iterable, Mapping
from difflib import get_close_matches
from functools import lru_cache
from types import UnionType
from typing import Any, get_args, get_origin, get_type_hints

import msgspec
from msgspec import inspect

from app.sim.conditions import CONSTANTS, as_written, check_condition, compile_condition
from app.sim.config import ClusterConfig, joining, names_of_counts, vocabulary
from app.sim.errors import Refused
from app.sim.process import CRASHED, PAUSED, UP
from protocols.actor import State
from protocols.key_value import SecondTry
from protocols.registry import client_of, protocol_of
from protocols.shared_list import SharedList

Type = inspect.Type
ANYTHING, TEXT, NUMBER, NOTHING = inspect.AnyType(), inspect.StrType(), inspect.IntType(), inspect.NoneType()
LISTS = inspect.VarTupleType | inspect.ListType | inspect.SetType | inspect.FrozenSetType
EQUALITY = ast.Eq | ast.NotEq | ast.Is | ast.IsNot
RESULTS: Mapping[str, Type] = {
    **dict.fromkeys(("sent", "delivered", "dropped", "rule", "count", "len", "sum"), NUMBER),
    **dict.fromkeys(("broken", "any", "all"), inspect.BoolType()),
}
"""What functions give, where that does not depend on what they are asked about."""


class Endpoint(Type):
    """The type of nodes or clients: equal to their names, with the fields of their services."""

    names: tuple[str, ...]
    services: tuple[str, ...]

    def member(self, name: str) -> Type | None:
        if name == "name":
            return inspect.LiteralType(self.names)
        if name == "status":
            return inspect.LiteralType((UP, CRASHED, PAUSED))
        if name in self.services:
            return state_of(name)
        having = [s for s in self.services if name in protocol_of(s).state.__struct_encode_fields__]
        found = [f.type for s in having for f in state_of(s).fields if f.encode_name == name]
        return inspect.UnionType(tuple(found)) if found else None


Scope = Mapping[str, Type]


def types_of(config: ClusterConfig) -> dict[str, Type]:
    """Return the type of each name that a condition may use."""
    clients = (*config.clients, *joining(config))
    sides = dict.fromkeys(client_of(service, config.services) for service in config.services)
    server = Endpoint(tuple(config.nodes), tuple(config.services))
    client = Endpoint(clients, tuple(sides))
    return {
        **{name: Endpoint((name,), server.services) for name in config.nodes},
        **{name: Endpoint((name,), client.services) for name in clients},
        **{name: inspect.LiteralType((value,)) for name, value in CONSTANTS.items()},
        "leader": inspect.UnionType((server, NOTHING)),
        "nodes": inspect.VarTupleType(server),
        "now": NUMBER,
    }


def state_of(service: str) -> inspect.StructType:
    return struct_of(protocol_of(service).state)


@lru_cache
def struct_of(kind: type[State]) -> inspect.StructType:
    struct = inspect.type_info(kind)
    assert isinstance(struct, inspect.StructType)
    for field, declared in zip(struct.fields, msgspec.structs.fields(kind), strict=True):
        if declared.default is msgspec.UNSET:  # until it is set, a condition reads None
            field.type = inspect.UnionType((field.type, NOTHING))
    return struct


def check_possible(text: str, types: Scope) -> None:
    """Refuse a condition that can never hold, or always does, for what it compares cannot be equal."""
    _Reader(text).type(compile_condition(text), types)


def condition_checker(config: ClusterConfig) -> Callable[[str], None]:
    """Return a function that raises Refused for a condition in a file that names what does not exist, or asks
    for what can never be."""
    fields, told_of, types = vocabulary(config), names_of_counts(config), types_of(config)

    def check(text: str) -> None:
        check_condition(text, fields, told_of)
        check_possible(text, types)

    return check


def choices(text: str, node: ast.expr, types: Scope) -> tuple[str, ...]:
    """Return all values that an expression can have, as a condition writes them; none where they are not
    known."""
    kind = [each for each in alternatives(_Reader(text).type(node, types)) if not isinstance(each, Endpoint)]
    known = any(isinstance(each, inspect.LiteralType) for each in kind)
    return tuple(possible_values(inspect.UnionType(tuple(kind)))) if known else ()


def is_open_text(text: str, node: ast.expr, types: Scope) -> bool:
    """Return whether the expression is a text that may be anything, as far as its type says."""
    return any(isinstance(each, inspect.StrType) for each in alternatives(_Reader(text).type(node, types)))


# --- types --------------------------------------------------------------------------------------------------


def _has_variants(struct: type) -> bool:
    """Return whether a struct has subclasses, apart from a second try, which only adds a label."""
    subclasses: list[type] = struct.__subclasses__()
    return any(it is not SecondTry for it in subclasses)


def alternatives(kind: Type) -> Iterable[Type]:
    """Yield each type that a value of this type may have, with unions taken apart."""
    if isinstance(kind, inspect.Metadata):
        yield from alternatives(kind.type)
    elif isinstance(kind, inspect.UnionType):
        for each in kind.types:
            yield from alternatives(each)
    elif isinstance(kind, inspect.CustomType) and issubclass(kind.cls, SharedList):
        (item,) = get_args(vars(kind.cls)["__orig_bases__"][0])
        yield inspect.VarTupleType(type_of_hint(item))
    elif isinstance(kind, inspect.StructType) and _has_variants(get_origin(kind.cls) or kind.cls):
        yield ANYTHING  # one of those, with fields of its own
    else:
        yield kind


@lru_cache
def type_of_hint(hint: Any) -> Type:
    """Return the type behind an annotation. This also works for a union of several structs, which msgspec
    cannot read."""
    if isinstance(hint, UnionType):
        return inspect.UnionType(tuple(map(type_of_hint, get_args(hint))))
    try:
        return inspect.type_info(hint)
    except TypeError:
        hints = get_type_hints(hint)
        fields = msgspec.structs.fields(hint)
        return inspect.StructType(
            hint, tuple(inspect.Field(f.name, f.encode_name, type_of_hint(hints[f.name])) for f in fields)
        )


def sort(kind: Type) -> str:
    """Return what values of this type are compared as, such as `text` or `number`, or `""` if the type does
    not say."""
    if isinstance(kind, inspect.LiteralType):
        return sort_of(kind.values[0]) if kind.values else ""
    if isinstance(kind, Endpoint | inspect.StrType):
        return "text"
    if isinstance(kind, inspect.IntType | inspect.FloatType | inspect.BoolType):
        return "number"
    if isinstance(kind, inspect.NoneType):
        return "none"
    if isinstance(kind, LISTS | inspect.TupleType):
        return "list"
    if isinstance(kind, inspect.StructType):
        return "" if kind.array_like else "table"
    return "table" if isinstance(kind, inspect.DictType) else ""


def sort_of(value: Any) -> str:
    return "none" if value is None else "text" if isinstance(value, str) else "number"


def values(kind: Type) -> tuple[Any, ...] | None:
    """Return all that a value of this type can be, or None where that is not known."""
    if isinstance(kind, Endpoint):
        return kind.names
    return kind.values if isinstance(kind, inspect.LiteralType) else None


def may_equal(a: Type, b: Type) -> bool:
    return any(_are_comparable(x, y) for x in alternatives(a) for y in alternatives(b))


def _are_comparable(a: Type, b: Type) -> bool:
    if not (sort(a) and sort(b)):
        return True
    one, other = values(a), values(b)
    return sort(a) == sort(b) and (one is None or other is None or any(value in other for value in one))


def may_be_compared(a: Type, b: Type) -> bool:
    """Return whether a value of one type may be less than one of the other."""
    sorts = [{sort(x) for x in alternatives(kind)} for kind in (a, b)]
    return "" in sorts[0] | sorts[1] or bool(sorts[0] & sorts[1] - {"none", "table"})


def member(kind: Type, name: str) -> Type | None:
    """Return the type of a value's field, or of the entry that its table has under that name. None if the
    value can have neither."""
    found: list[Type] = []
    for each in alternatives(kind):
        if isinstance(each, Endpoint):
            found += [own] if (own := each.member(name)) is not None else []
        elif isinstance(each, inspect.StructType):
            found += [field.type for field in each.fields if field.encode_name == name]
        elif isinstance(each, inspect.DictType):
            found.append(each.value_type)
        elif not sort(each):
            return ANYTHING
    return inspect.UnionType(tuple(found)) if found else None


def item(kind: Type) -> Type | None:
    """Return the type of a list's items or of a text's characters, or None if a value of this type is
    neither."""
    found: list[Type] = []
    for each in alternatives(kind):
        if isinstance(each, LISTS):
            found.append(each.item_type)
        elif isinstance(each, inspect.TupleType):
            found += each.item_types
        elif sort(each) == "text" and not isinstance(each, Endpoint):
            found.append(TEXT)
        elif not sort(each):
            return ANYTHING
    return inspect.UnionType(tuple(found)) if found else None


def possible_values(kind: Type) -> list[str]:
    """Return what a value of this type can be, as a condition writes it."""
    found: list[str] = []
    for each in alternatives(kind):
        known = values(each)
        if known is not None:
            found += map(value_in_condition, known)
        elif isinstance(each, inspect.StructType):
            found.append("{" + ", ".join(field.encode_name for field in each.fields) + "}")
        else:
            found += (
                ["true", "false"] if isinstance(each, inspect.BoolType) else [SHAPES.get(sort(each), "…")]
            )
    return list(dict.fromkeys(found))


SHAPES = {"text": "'…'", "number": "0, 1, 2, …", "none": "none", "list": "[…]", "table": "{…}"}


def value_in_condition(value: Any) -> str:
    """Return a value as a condition writes it."""
    if value is None or isinstance(value, bool):
        return str(value).lower()
    return repr(value)


def nearest_possible(value: Any, kind: Type) -> str:
    """Return what was probably meant by a value that does not fit this type, or `""` if nobody can say."""
    known = [str(v) for each in alternatives(kind) for v in values(each) or ()]
    if close := get_close_matches(str(value), known, 1, cutoff=0.5):
        return repr(close[0])
    sorts = {sort(each) for each in alternatives(kind)}
    if "text" in sorts and sort_of(value) == "number" and not known:
        return repr(str(value))
    if "number" in sorts and str(value).lstrip("-").isdecimal():
        return str(value)
    return value if value in possible_values(kind) else ""  # 'none' is meant to be none


# --- expressions --------------------------------------------------------------------------------------------


class _Reader:
    """A reader that finds the type of each part of one condition, and refuses what cannot be."""

    def __init__(self, text: str) -> None:
        self.text = text

    def type(self, node: ast.expr, scope: Scope) -> Type:
        method = getattr(self, "_" + type(node).__name__.lower(), self._truth)
        found: Type = method(node, scope)
        return found

    def _truth(self, node: ast.expr, scope: Scope) -> Type:
        """Return the type of `and`, `or` and `not`."""
        for child in ast.iter_child_nodes(node):
            if isinstance(child, ast.expr):
                self.type(child, scope)
        return inspect.BoolType()

    def _constant(self, node: ast.Constant, scope: Scope) -> Type:
        value: Any = node.value
        return inspect.LiteralType((value,))

    def _name(self, node: ast.Name, scope: Scope) -> Type:
        return scope.get(node.id, ANYTHING)

    def _list(self, node: ast.List | ast.Tuple, scope: Scope) -> Type:
        items = tuple(self.type(each, scope) for each in node.elts)
        return inspect.VarTupleType(inspect.UnionType(items) if items else ANYTHING)

    _tuple = _list

    def _attribute(self, node: ast.Attribute, scope: Scope) -> Type:
        return self._member(node.value, node.attr, scope)

    def _subscript(self, node: ast.Subscript, scope: Scope) -> Type:
        key = self.type(node.slice, scope)
        if isinstance(node.slice, ast.Constant) and isinstance(node.slice.value, str):
            return self._member(node.value, node.slice.value, scope)
        of = self.type(node.value, scope)
        found = item(of) if may_equal(key, NUMBER) else None
        return found or ANYTHING

    def _member(self, node: ast.expr, name: str, scope: Scope) -> Type:
        of = self.type(node, scope)
        found = member(of, name)
        if found is None:
            known = ", ".join(shape for shape in possible_values(of) if shape != "none")
            raise Refused("condition-field", field=name, node=as_written(self.text, node), known=known)
        return found

    def _unaryop(self, node: ast.UnaryOp, scope: Scope) -> Type:
        of = self.type(node.operand, scope)
        if isinstance(node.op, ast.Not):
            return inspect.BoolType()
        constant = isinstance(node.operand, ast.Constant) and sort(of) == "number"
        return inspect.LiteralType((-node.operand.value,)) if constant else NUMBER  # type: ignore[attr-defined]

    def _binop(self, node: ast.BinOp, scope: Scope) -> Type:
        return inspect.UnionType((self.type(node.left, scope), self.type(node.right, scope), ANYTHING))

    def _call(self, node: ast.Call, scope: Scope) -> Type:
        given = [self.type(each, scope) for each in node.args]
        name = node.func.id if isinstance(node.func, ast.Name) else ""
        if name in ("min", "max") and len(given) == 1:
            return item(given[0]) or ANYTHING
        return RESULTS.get(name, ANYTHING)

    def _generatorexp(self, node: ast.GeneratorExp, scope: Scope) -> Type:
        (loop,) = node.generators
        assert isinstance(loop.target, ast.Name)
        inner = {**scope, loop.target.id: item(self.type(loop.iter, scope)) or ANYTHING}
        for test in loop.ifs:
            self.type(test, inner)
        return inspect.VarTupleType(self.type(node.elt, inner))

    def _compare(self, node: ast.Compare, scope: Scope) -> Type:
        sides = [node.left, *node.comparators]
        for op, a, b in zip(node.ops, sides, sides[1:], strict=False):
            left, right = self.type(a, scope), self.type(b, scope)
            if not isinstance(op, ast.In | ast.NotIn):
                fits = may_equal if isinstance(op, EQUALITY) else may_be_compared
                self._require(fits(left, right), (a, left), (b, right))
            elif isinstance(b, ast.List | ast.Tuple):
                for each in b.elts:
                    one = self.type(each, scope)
                    self._require(may_equal(left, one), (a, left), (each, one))
            elif (among := item(right)) is not None:
                self._require(may_equal(left, among), (a, left), (b, among))
        return inspect.BoolType()

    def _require(self, possible: bool, *sides: tuple[ast.expr, Type]) -> None:
        """Refuse two that are never equal: one of them is most often a value, which the other cannot have."""
        if possible:
            return
        (what, kind), (value, other) = sorted(
            sides, key=lambda side: isinstance(side[1], inspect.LiteralType)
        )
        params = {"what": as_written(self.text, what), "value": as_written(self.text, value)}
        near = nearest_possible(other.values[0], kind) if isinstance(other, inspect.LiteralType) else ""
        params["known"] = ", ".join(possible_values(kind))
        raise (
            Refused("condition-misspelt", near=near, **params)
            if near
            else Refused("condition-never", **params)
        )
