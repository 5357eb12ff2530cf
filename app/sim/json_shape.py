"""Says in the reader's language where and why a JSON value does not fit its `msgspec` type."""

from __future__ import annotations

import re
from collections.abc import Iterator
from types import NoneType, UnionType
from typing import Annotated, Any, Literal, Union, get_args, get_origin

import msgspec

from app.sim.errors import Refused
from app.sim.json_text import MAX_QUOTED_CHARS

Place = list[str | int]
"""Keys and indexes, from the outside in."""

_MESSAGE = re.compile(r"(.*?)(?: - at (`key` in )?`\$([\w.\[\]]*)`)?\Z", re.DOTALL)
_STEP = re.compile(r"\[\.\.\.\]|\w+")
_FIELD = re.compile(r"Object (missing required|contains unknown) field `(.*)`", re.DOTALL)
_CAUSES = {
    r"`str` of length <= (\d+)": "json-long",
    r"`(?:str|array|object)` of length >= (1)$": "json-blank",
    r"`(?:array|object)` of length <= (\d+)": "json-many",
    r"`(?:array|object)` of length >= (\d+)": "json-few",
    r"`array` of length (\d+)(?:,|$)": "json-length",
    r"`\w+` <= (\S+)": "json-most",
    r"`\w+` >= (\S+)": "json-least",
    r"`(str)[^`]*`, got": "json-text",
    r"`(int)[^`]*`, got": "json-whole",
    r"`(bool)[^`]*`, got": "json-bool",
    r"`(array)[^`]*`, got": "json-list",
    r"`(object)[^`]*`, got": "json-object",
}
"""By what msgspec says that it has expected."""


def misfit(error: msgspec.ValidationError, value: Any, kind: Any) -> tuple[Place, Refused]:
    """Return the place in `value` at which converting it to `kind` has failed, and the rest of a sentence
    that begins with that place: "must be 240 or less"."""
    said, is_key, path = _MESSAGE.findall(str(error))[0]
    place: Place = []
    for step in _STEP.findall(path):
        children = _children(value, kind)
        unfit = (it for it in children if (not _fits(*it[1:]) if step == "[...]" else str(it[0]) == step))
        name, value, kind = next(unfit, (step, None, Any))
        place.append(name)
    if field := _FIELD.fullmatch(said):
        if field[1] == "missing required":
            return [*place, field[2]], Refused("json-missing")
        return [*place, field[2]], _one_of("json-unknown", [*_tags(kind), *_fields(_member(value, kind))])
    allowed = _literals(get_args(_member(value, kind))[0] if is_key else kind)
    if is_key and allowed:
        return [*place, next(key for key in value if key not in allowed)], _one_of("json-unknown", allowed)
    is_choice = allowed and not said.startswith("Expected `int`")  # "1" for 1 is a matter of quotes
    return place, _one_of("json-one-of", allowed) if is_choice else _expected(said, value)


def place_text(place: Place) -> str:
    """Return a place as JavaScript would write it: `choices[0].en`."""
    steps = (f"[{step}]" if isinstance(step, int) else f".{step[:MAX_QUOTED_CHARS]}" for step in place)
    return "".join(steps).removeprefix(".")


def _expected(said: str, value: Any) -> Refused:
    for pattern, code in _CAUSES.items():
        if found := re.match(f"Expected {pattern}", said):
            return Refused(
                code, limit=found[1], count=len(value) if isinstance(value, str | list | dict) else 0
            )
    return Refused("json-form")


def _one_of(code: str, allowed: list[Any]) -> Refused:
    return Refused(code, known=", ".join(msgspec.json.encode(it).decode() for it in allowed))


def _fits(value: Any, kind: Any) -> bool:
    try:
        msgspec.convert(value, kind)
    except msgspec.ValidationError:
        return False
    return True


def _members(kind: Any) -> list[Any]:
    """Return the types of a union, or the one type, without constraints and without None."""
    if get_origin(kind) is Annotated:
        return _members(get_args(kind)[0])
    if get_origin(kind) in (Union, UnionType):
        return [member for part in get_args(kind) if part is not NoneType for member in _members(part)]
    return [kind]


def _member(value: Any, kind: Any) -> Any:
    """Return the type of a union that the value's tag names, or else the first. An object is never a text."""
    members = _members(kind)
    if isinstance(value, dict):
        members = [member for member in members if member is not str] or members
    configs = [getattr(member, "__struct_config__", None) for member in members]
    tagged = (
        member
        for member, config in zip(members, configs, strict=True)
        if config and isinstance(value, dict) and value.get(config.tag_field) == config.tag
    )
    return next(tagged, members[0])


def _fields(kind: Any) -> dict[str, Any]:
    is_struct = hasattr(kind, "__struct_config__")
    return {field.encode_name: field.type for field in msgspec.structs.fields(kind)} if is_struct else {}


def _tags(kind: Any) -> dict[str, Any]:
    """Return the field that tells the structs of a union apart, with the type of its values."""
    configs = [it.__struct_config__ for it in _members(kind) if hasattr(it, "__struct_config__")]
    return {it.tag_field: Literal[tuple(each.tag for each in configs)] for it in configs if it.tag_field}


def _children(value: Any, kind: Any) -> Iterator[tuple[str | int, Any, Any]]:
    """Yield the key or index, the value and the type of everything in a value."""
    member = _member(value, kind)
    inner = [it for it in get_args(member) if it is not ...] or [Any]
    if isinstance(value, list):
        yield from ((index, it, inner[min(index, len(inner) - 1)]) for index, it in enumerate(value))
    elif isinstance(value, dict):
        fields = _fields(member) | _tags(kind)
        yield from ((key, it, fields.get(key, inner[-1])) for key, it in value.items())


def _literals(kind: Any) -> list[Any]:
    members = _members(kind)
    return [it for member in members for it in get_args(member)] if get_origin(members[0]) is Literal else []
