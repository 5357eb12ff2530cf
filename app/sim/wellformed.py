"""What JSON and TOML from outside must be before anything looks at it: text that a file can hold, not nested
beyond all measure, and without numbers that Python does not read. Each kind of door asks here once."""

from __future__ import annotations

import json
import math
import re
from collections.abc import Iterator
from itertools import accumulate, count
from typing import Any

from app.sim.errors import Refused

DEEPEST = 100
"""Levels of lists and tables. Whoever walks them later may do so by recursion."""
MOST_DIGITS = 4_300
"""Python reads no longer integer (`sys.int_info.default_max_str_digits`)."""

MAX_NEARLY_INFINITE = 10_000
MOST_PARTS = 200_000
"""Lists and objects of a message: two megabytes of empty ones take long to read."""

_STRING = re.compile(r'"[^"\\]*+(?:\\.[^"\\]*+)*+"?', re.DOTALL)
_HALF = re.compile(r"\\u[dD][89a-fA-F]\w\w")
"""Half a character: JSON writes one beyond U+FFFF as two escapes."""
_WHOLE = re.compile(
    r"(?:[^\\]++|\\u[dD][89abAB]\w\w\\u[dD][c-fC-F]\w\w|\\(?!u[dD][89a-fA-F]\w\w).)*+", re.DOTALL
)
"""JSON up to its first half that is not one of a pair."""
_LONG_NUMBER = re.compile(rf"(?<!\d)\d{{{MOST_DIGITS + 1}}}")
"""Looked for only where a number begins, which takes a time that grows no faster than the text."""
_FINITE = re.compile(
    rf"(?:[\s\ufeff,:{{}}\[\]]++|{_STRING.pattern}|true|false|null"
    r"|-?\d{1,99}+(?:\.\d++)?+(?:[eE](?:-\d++|\+?[01]?\d?\d))?+(?![\d.eE]))*+",
    re.DOTALL,
)
"""JSON up to its first number that may be too large for a float."""
_NUMBER = re.compile(r"(?P<integer>-?\d++(?![.eE]))|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?|NaN|-?Infinity")
_TOML_TEXT = re.compile(
    r'''""".*?(?:"""|\Z)|"[^"\n]*"?|#[^\n]*|'''
    r"""'''.*?(?:'''|\Z)|'[^'\n]*'?""",
    re.DOTALL,
)
"""Texts without escapes, and comments."""
_KEYS = re.compile(r"[^=,{}\[\]\n]+")
_TOML_NUMBER = re.compile(
    r"(?:(?<![\w.-])(?P<field>[\w.-]{1,60})\s*=\s*)?(?<![\w.])(?P<digits>\d[\d_]{999,}+)"
)
_LEVEL = {"[": 1, "{": 1, "]": -1, "}": -1}


def check_json(text: str) -> None:
    """Raise Refused for JSON that is nested too deeply (`too-deep`), contains half a character
    (`no-character`, within `json-place`) or has an integer that is too long (`too-many-digits`). The
    refusal's text is a part of a sentence."""
    if text.count("[") + text.count("{") > DEEPEST:
        brackets = filter(_LEVEL.__contains__, _STRING.sub("", text))
        if max(accumulate(map(_LEVEL.__getitem__, brackets)), default=0) > DEEPEST:
            raise Refused("too-deep", most=DEEPEST)
    if _HALF.search(text) and (whole := _WHOLE.match(text)) and (half := _HALF.match(text, whole.end())):
        raise at_place(text, half.start(), Refused("no-character", what=half[0]))
    if _LONG_NUMBER.search(text):
        for field, digits in _long_numbers(text):
            raise Refused("too-many-digits", field=field or "–", digits=digits, most=MOST_DIGITS)


def check_finite(text: str) -> None:
    """Raise Refused (`json-place`) for `NaN`, `Infinity` or a number such as `1e999`. Python's parser accepts
    them, but a browser's does not, and no answer can contain them. Numbers that come close to that are
    converted one by one, so only `MAX_NEARLY_INFINITE` of them are accepted."""
    place, floats = 0, count()
    while (skipped := _FINITE.match(text, place)) and (number := _NUMBER.match(text, skipped.end())):
        if not number["integer"] and (
            next(floats) >= MAX_NEARLY_INFINITE or not math.isfinite(float(number[0]))
        ):
            is_word = number[0][-1].isalpha()
            what = Refused("json-constant", what=number[0]) if is_word else Refused("json-huge")
            raise at_place(text, number.start(), what)
        place = number.end()


def at_place(text: str, place: int, what: Refused, code: str = "json-place") -> Refused:
    """Return a refusal that names the line and the column of the mistake at this index."""
    line, column = text.count("\n", 0, place) + 1, place - text.rfind("\n", 0, place)
    return Refused(code, line=line, column=column, what=what)


def check_message(text: str) -> None:
    """Raise Refused for JSON that `check_json` or `check_finite` refuses, or that has too many lists and
    objects (`too-many-parts`). This is for messages that are read while rooms wait."""
    if text.count("[") + text.count("{") > MOST_PARTS:
        bare = _STRING.sub("", text)
        if bare.count("[") + bare.count("{") > MOST_PARTS:
            raise Refused("too-many-parts", most=MOST_PARTS)
    check_json(text)
    check_finite(text)


def check_toml(text: str) -> None:
    """Raise Refused for TOML that Python's reader does not read or takes too long for: `too-deep` or
    `too-many-digits`."""
    bare = _TOML_TEXT.sub("", text.replace(r"\\", "  ").replace(r"\"", "  "))
    if any(part.count(".") > DEEPEST for part in _KEYS.findall(bare)):
        raise Refused("too-deep", most=DEEPEST)
    for found in _TOML_NUMBER.finditer(bare):
        digits = len(found["digits"]) - found["digits"].count("_")
        if digits > MOST_DIGITS:
            raise Refused("too-many-digits", field=found["field"] or "–", digits=digits, most=MOST_DIGITS)


def _long_numbers(text: str) -> Iterator[tuple[str, int]]:
    """Yield the field, such as `journal.seq`, and the digits of each integer that is too long. Yields none if
    the text is no JSON: its reader complains about that."""
    try:
        value = json.loads(text, parse_int=lambda digits: _Long(digits) if len(digits) > MOST_DIGITS else 0)
    except json.JSONDecodeError:
        return
    level = [("", value)]
    while level:
        yield from ((field, len(part)) for field, part in level if isinstance(part, _Long))
        level = [
            (f"{field}.{name}".lstrip("."), part) for field, whole in level for name, part in _items(whole)
        ]


class _Long(str):
    """The digits of an integer that is not read."""


def _items(value: Any) -> list[tuple[Any, Any]]:
    if isinstance(value, dict):
        return list(value.items())
    return list(enumerate(value)) if isinstance(value, list) else []


def check_nesting(value: Any) -> None:
    """Raise Refused (`too-deep`) if values that have been read already are nested too deeply."""
    level = [value]
    for _ in range(DEEPEST + 1):
        level = [part for whole in level for _, part in _items(whole)]
        if not level:
            return
    raise Refused("too-deep", most=DEEPEST)


def decode_utf8(data: bytes) -> str:
    """Decode UTF-8. Raises Refused (`no-character`) if the bytes are not UTF-8."""
    try:
        return data.decode()
    except UnicodeDecodeError as error:
        what = "".join(f"%{byte:02X}" for byte in data[error.start : error.end])
        raise Refused("no-character", what=what) from None
