"""How long a part of a plan takes. docs/reference/classes.md states the rule."""

from __future__ import annotations

import math

from app.learn.lessons.shelf import Shelf
from app.teach.classes.plan import AnyPart, LessonPart
from app.teach.classes.screen import Kind, Screen
from app.teach.lecture.screens import screens_of

SECONDS: dict[Kind, int] = {
    "title": 15, "sentence": 15, "vote": 75, "explanation": 30, "challenge": 180, "solution": 45,
}  # fmt: skip


def minutes_of(part: AnyPart, shelf: Shelf) -> int:
    """Return the minutes for the screens of a lesson that are not hidden. Other parts state their own."""
    if not isinstance(part, LessonPart):
        return part.shown_minutes
    return math.ceil(sum(_seconds_of(it) for it in screens_of(0, part, shelf) if not it.is_hidden) / 60)


def _seconds_of(screen: Screen) -> int:
    """Without its vote, an explanation has no answers to discuss, and is read like any sentence."""
    return SECONDS["sentence" if screen.kind == "explanation" and not screen.question else screen.kind]
