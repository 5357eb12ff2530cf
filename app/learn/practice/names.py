"""Calls the nodes of a typed question what its author has called them. Ids stay n1, n2, …"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any, TypeVar

from msgspec import Struct
from msgspec.structs import asdict, replace

from app.learn.practice.board import BoardRow
from app.learn.practice.reading import nodes_in, typed_lines
from app.learn.practice.text import Text

T = TypeVar("T")
Names = Mapping[str, str]
"""By the ids of the nodes."""
NODE = re.compile(r"(?<![A-Za-z0-9])n[1-9][0-9]?(?![A-Za-z0-9])")
NUMBERED = re.compile(r"\D+([1-9])")


def numbered_names(text: str) -> Names:
    """Return the labels of a question in which a node's number is its identity, such as `S2`."""
    labels = (NUMBERED.fullmatch(line.label) for line in typed_lines(text, repeats=True, read=nodes_in))
    return {f"n{it[1]}": it[0] for it in labels if it and it[0] != f"n{it[1]}"}


def renamed(value: T, names: Names) -> T:
    """Return a copy with these names in all texts and at the head of all rows."""
    copy: T = _renamed(value, names) if names else value
    return copy


def _renamed(value: Any, names: Names) -> Any:
    def words(text: str) -> str:
        return NODE.sub(lambda it: names.get(it[0], it[0]), text)

    match value:
        case Text(en=en, zh=zh):
            return Text(words(en), words(zh))
        case BoardRow(name=""):
            return _renamed(replace(value, name=words(value.id)), names)
        case Struct():
            return replace(value, **_renamed(asdict(value), names))
        case dict():
            return {key: _renamed(it, names) for key, it in value.items()}
        case list():
            return [_renamed(it, names) for it in value]
    return value
