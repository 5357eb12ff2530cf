"""How long students need for an assignment. These are estimates for planning, and no mark depends on them."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress

from app.learn.lessons.check import minutes
from app.learn.lessons.shelf import Shelf
from app.sim.errors import Refused

TASK_MINUTES = {"skill": 15, "level": 10, "challenge": 5, "lab": 20, "question": 2, "lesson": 5}
"""A lesson that is on the server has an estimate of its own, from its words and its run."""


def expected_minutes(tasks: Iterable[str], shelf: Shelf) -> int:
    """Return the minutes for the tasks with these ids, rounded to five."""
    return max(5, 5 * round(sum(_minutes_of(id, shelf) for id in tasks) / 5))


def _minutes_of(id: str, shelf: Shelf) -> float:
    kind, _, name = id.partition(":")
    if kind == "lesson":
        with suppress(Refused):
            return minutes(shelf.lesson(name), "en")
    return TASK_MINUTES[kind]
