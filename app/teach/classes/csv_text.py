"""Rows of text as CSV in which no spreadsheet finds a formula, at whichever separator it splits the lines.

Quotes alone do not protect a cell. A program that splits at semicolons finds them in the middle of a field,
where they mean nothing, so any separator or line break within a cell can begin a new one.
"""

from __future__ import annotations

import csv
import io
import re
from collections.abc import Container, Iterable

SIGN = "[-=+@－＝＋＠]"
NUMBER = re.compile(r"[+-]?[0-9]+([.,][0-9]+)?")
FORMULA = re.compile(
    # At the start of a cell, or after a separator that spreadsheets use by default.
    rf"""(?:^|(?<=[;\t\r\n]))(?=[\s"]*+{SIGN})|^(?=[\t\r])"""
    # After one that is common in prose, where "1, -1", "a + b" and "n1 -> n2" stay as they are.
    rf"""|(?<=[,:|])(?=[\s"]*+{SIGN}(?![0-9.]++(?:, |$)))"""
    rf"""|(?<= )(?="*+{SIGN}(?!(?:[0-9.]++,?|[-+>=]*+)(?: |$)))"""
)
OTHER_SEPARATOR = re.compile(r"[;\t]")


def csv_text(rows: Iterable[Iterable[str]], verbatim: Container[str] = ()) -> str:
    """Return the rows as CSV, with the byte order mark without which Excel does not read Chinese."""
    out = io.StringIO()
    plain, quoted = csv.writer(out), csv.writer(out, quoting=csv.QUOTE_ALL)
    for row in rows:
        cells = [
            cell if cell in verbatim or NUMBER.fullmatch(cell) else FORMULA.sub("'", cell) for cell in row
        ]
        # The quotes keep the columns in a program that splits at commas and at other separators too.
        (quoted if any(map(OTHER_SEPARATOR.search, cells)) else plain).writerow(cells)
    return "\ufeff" + out.getvalue()
