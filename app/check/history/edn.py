"""EDN, the notation of Clojure, as far as histories use it (https://github.com/edn-format/edn)."""

from __future__ import annotations

import json
import re
from typing import Any

TOKEN = re.compile(
    r'[\s,]+|;[^\n]*|(#?[{(\[]|[)}\]])|("(?:[^"\\]|\\.)*")|(#[\w.\-/]+)|([^\s,()\[\]{}";#][^\s,()\[\]{}";]*)'
)
PLAIN = {"nil": None, "true": True, "false": False}
CLOSED_BY = {"{": "}", "#{": "}", "[": "]", "(": ")"}


class NoEdn(ValueError):
    """The text is not EDN; says on which line."""


def read_edn(text: str) -> list[tuple[int, Any]]:
    """Return every value of the text with the line on which it begins. Keywords become texts without their
    colon, maps dictionaries, other collections lists; a tagged value is told without its tag. Raises NoEdn.
    """
    found: list[tuple[int, Any]] = []
    open_: list[tuple[str, list[Any]]] = []
    at, line, began = 0, 1, 1
    while at < len(text):
        match = TOKEN.match(text, at)
        if match is None:
            raise NoEdn(f"line {line}: {text[at : at + 20]!r}")
        bracket, string, _, plain = match.groups()
        if bracket in CLOSED_BY:
            began = began if open_ else line
            open_.append((bracket, []))
        elif bracket or string or plain:
            try:
                value = (
                    _close_bracket(open_, bracket)
                    if bracket
                    else json.loads(string)
                    if string
                    else _atom(plain)
                )
            except (ValueError, TypeError, IndexError):
                raise NoEdn(f"line {line}: {match[0][:20]!r}") from None
            if open_:
                open_[-1][1].append(value)
            else:
                found.append((began if bracket else line, value))
        line += match[0].count("\n")
        at = match.end()
    if open_:
        raise NoEdn(f"line {line}: {CLOSED_BY[open_[-1][0]]!r} is missing")
    return found


def _close_bracket(open_: list[tuple[str, list[Any]]], bracket: str) -> Any:
    opened, items = open_.pop()
    if CLOSED_BY[opened] != bracket:
        raise ValueError(bracket)
    return dict(zip(items[::2], items[1::2], strict=True)) if opened == "{" else items


def _atom(text: str) -> Any:
    if text in PLAIN:
        return PLAIN[text]
    if re.fullmatch(r"[+-]?\d+[NM]?", text):
        return int(text.rstrip("NM"))
    if re.fullmatch(r"[+-]?\d+(\.\d*)?([eE][+-]?\d+)?M?", text):
        return float(text.rstrip("M"))
    return text.removeprefix(":")
