"""JSON that people write: a mistake is refused with its line and its cause, and no key is silently lost."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from typing import Any

from app.sim.errors import Refused
from app.sim.wellformed import at_place, check_finite, check_json

MAX_QUOTED_CHARS = 60
SPACE = " \t\r\n"
_VALUE_START = re.compile(r"[^ \t\r\n\ufeff]")
"""Files that were joined may each bring a byte order mark."""
_OWN_LINE = re.compile(r"\{.*+(?=\n+\{)")
_KEY_OR_BRACE = re.compile(r'("[^"\\]*+(?:\\.[^"\\]*+)*+")(\s*:)?|[{}]')
_FOUND = {
    "json-quotes": re.compile("['“”‘’]"),
    "json-comment": re.compile(r"//|/\*|#"),
    "json-fence": re.compile("```"),
    "json-wide": re.compile("[，：｛｝［］【】\u3000\xa0]"),
}
"""Causes that the character at the mistake shows."""
_SAID = {
    "Invalid control": "json-control",
    "Invalid \\": "json-escape",
    "Expecting property": "json-key",
    "Expecting ':'": "json-colon",
    "Extra data": "json-extra",
}
"""Causes by the first words of Python's message."""


def parse_json(text: str) -> Any:
    """Return the one value of a JSON text. Raises Refused."""
    start = _first_value(text)
    value, end = _decode(text, start)
    if more := _VALUE_START.search(text, end):
        raise syntax_mistake(json.JSONDecodeError("Extra data", text, more.start()))
    return value


def json_values(text: str) -> Iterator[tuple[int, Any]]:
    """Yield each value of a text with the line on which it begins: JSON lines, or indented values one after
    another. Raises Refused."""
    start, line, counted = _first_value(text), 1, 0
    while True:
        line, counted = line + text.count("\n", counted, start), start
        try:
            value, end = _decode(text, start)
        except Refused:
            # In JSON lines, a line that is cut off is the mistake, and not what the next line begins with.
            if own_line := _OWN_LINE.match(text, start):
                _decode(text[: own_line.end()], start)
            raise
        yield line, value
        if not (more := _VALUE_START.search(text, end)):
            return
        start = more.start()


def in_file(mistake: Refused) -> Refused:
    """Return a refusal of `app.sim.wellformed` as a whole sentence about a file."""
    if mistake.code == "json-place":
        return Refused("json-at", **mistake.params | mistake.reasons)
    return Refused("json-unread", what=mistake)


def _first_value(text: str) -> int:
    try:
        check_json(text)
        check_finite(text)
    except Refused as refused:
        raise in_file(refused) from None
    if not (found := _VALUE_START.search(text)):
        raise Refused("json-empty")
    return found.start()


def _decode(text: str, start: int) -> tuple[Any, int]:
    def unique(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
        if len(found := dict(pairs)) < len(pairs):
            raise next(_repeated_keys(text, start))
        return found

    try:
        return json.JSONDecoder(object_pairs_hook=unique).raw_decode(text, start)
    except json.JSONDecodeError as error:
        raise syntax_mistake(error) from None
    except ValueError:  # of an integer that is too long, in a text that `check_json` could not parse
        raise Refused("json-unread", what=Refused("json-number")) from None


def _repeated_keys(text: str, start: int) -> Iterator[Refused]:
    """Yield a refusal for each key that its object has had before. Python's parser does not say where."""
    open_objects: list[set[str]] = []
    for token in _KEY_OR_BRACE.finditer(text, start):
        if token[0] == "{":
            open_objects.append(set())
        elif token[0] == "}":
            open_objects.pop()
        elif token[2]:
            if (key := json.loads(token[1])) in open_objects[-1]:
                yield _at(text, token.start(), Refused("json-twice", key=key[:MAX_QUOTED_CHARS]))
            open_objects[-1].add(key)


def syntax_mistake(error: json.JSONDecodeError) -> Refused:
    """Return the refusal for what Python's parser has found. It is the same in every version of Python."""
    place, code = _cause(error.doc, error.pos, error.msg)
    return _at(error.doc, place, Refused(code))


def _cause(text: str, place: int, said: str) -> tuple[int, str]:
    before = text[:place].rstrip(SPACE)
    if said.startswith("Unterminated") or not text[place:].strip(SPACE):
        return len(text.rstrip(SPACE)), "json-cut-off"
    if said.startswith("Illegal trailing comma"):
        return place, "json-trailing-comma"
    if before.endswith(",") and text[place] in "]}":
        return len(before) - 1, "json-trailing-comma"
    for code, pattern in _FOUND.items():
        if pattern.match(text, place):
            return place, code
    if said.startswith("Expecting ','"):
        return len(before), "json-comma"  # often at the end of the line before
    return place, next((code for words, code in _SAID.items() if said.startswith(words)), "json-value")


def _at(text: str, place: int, what: Refused) -> Refused:
    return at_place(text, place, what, "json-at")
