"""The order of tests, so that no processor is idle and all workers end together.

Each worker is given an equal part of the list. One that has done its part takes over the second half of what
another has left. So each part begins with what should stay where it is: tests of a browser, which share its
pages, and those marked as early. It ends with quick tests, which anybody can take over.
"""

from __future__ import annotations

from itertools import groupby

import pytest

EARLY = 3
"""A browser's test that is marked as early weighs as much as three others."""


def in_lanes(items: list[pytest.Item], workers: int, keep_order: bool = False) -> list[pytest.Item]:
    """Return the tests in the order in which the workers should be given them. One begins with the early
    tests that need no browser, and one with quick ones: it computes while the others wait. With
    `keep_order`, the files of a browser are not sorted by size."""
    browser = [item for item in items if item.get_closest_marker("browser")]
    others = [item for item in items if not item.get_closest_marker("browser")]
    early = [item for item in others if item.get_closest_marker("early")]
    quick = [item for item in others if not item.get_closest_marker("early")]
    shares = _share_files(browser, max(1, workers - 2))
    beginnings = [*(sorted(share, key=browser.index) if keep_order else share for share in shares), early]
    ordered: list[pytest.Item] = []
    for worker, beginning in enumerate(beginnings, 1):
        ordered += beginning
        lacking = max(0, len(items) * worker // workers - len(ordered))
        ordered += quick[:lacking]
        del quick[:lacking]
    return ordered + quick


def _share_files(items: list[pytest.Item], workers: int) -> list[list[pytest.Item]]:
    """Give each file to the worker that has least to do, the largest file first."""
    files = [list(file) for _, file in groupby(items, lambda item: item.path)]
    shares: list[list[pytest.Item]] = [[] for _ in range(workers)]
    for file in sorted(files, key=_weight, reverse=True):
        min(shares, key=_weight).extend(file)
    return shares


def _weight(items: list[pytest.Item]) -> int:
    return sum(EARLY if item.get_closest_marker("early") else 1 for item in items)
