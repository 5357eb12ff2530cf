"""All pages use the parts of static/css/parts.css. tests/browser/test_whole_pages.py measures them."""

from __future__ import annotations

import re
from pathlib import Path

SHEETS = {
    file.stem: file.read_text(encoding="utf-8")
    for file in sorted((Path(__file__).parent.parent / "static/css").glob("*.css"))
}
THINNEST = 3
"""In pixels: so round are the ends of bars and lines, which are no parts."""
HEIGHT = re.compile(r"min-height: (\d+)px")
EDGE = re.compile(
    r"\{[^}]*border: 1px solid var\(--(?:hairline|line)\)[^}]*border-radius: var\(--corner[^}]*\}"
)
HEIGHTS, EDGES = 58, 29
"""So many heights from 26 to 56 pixels, and edges of their own, are given beside the set by now. There may be
fewer, not more."""


def beside_the_set(pattern: re.Pattern[str]) -> list[str]:
    return [
        f"{name}: {found[0]}"
        for name, text in SHEETS.items()
        if name != "parts"
        for found in pattern.finditer(text)
        if not found.groups() or 26 <= int(found[1]) <= 56
    ]


def test_corners_are_of_the_set() -> None:
    found = [
        f"{name}: {value}px"
        for name, text in SHEETS.items()
        for value in re.findall(r"border-radius: (\d+)px[;}]", text)
        if int(value) > THINNEST
    ]
    assert not found


def test_no_more_is_given_beside_the_set_than_before() -> None:
    heights, edges = beside_the_set(HEIGHT), beside_the_set(EDGE)
    assert len(heights) <= HEIGHTS, "\n".join(heights)
    assert len(edges) <= EDGES, "\n".join(edges)
