"""Finds the character between the cells of a table that is written as text."""

from __future__ import annotations

import csv
from collections.abc import Iterable

MAX_LINE_CHARS = 1_000
"""No more of a line is examined: the time that csv.Sniffer takes grows with the square of the length."""


def sniff_separator(lines: Iterable[str], separators: str) -> str | None:
    """Return which of these ASCII characters separates the cells, or None. If several fit, the first of them
    does: lines such as `Ada;85,5` have a semicolon between their cells."""
    sniffer = csv.Sniffer()
    sniffer.preferred = list(separators)
    sample = "\n".join(line[:MAX_LINE_CHARS].rstrip("\r\n") for line in lines)
    try:
        return sniffer.sniff(sample, separators).delimiter
    except csv.Error:
        return None
