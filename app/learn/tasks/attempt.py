"""The one record of graded work. Tables, scores and progress are computed from attempts alone."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

import msgspec


class Attempt(msgspec.Struct, frozen=True, omit_defaults=True):
    """One person's graded answer to a task. It holds the progress after it, so that a later change of a
    question or of the mastery rule changes no score."""

    task: str
    at: int
    """Milliseconds since 1970."""
    right: bool
    completes: bool
    """Whether it earns the task's point."""
    diagnosed: tuple[str, ...] = ()
    """The wrong rules that give this answer."""
    suspected: dict[str, int] = {}
    """Of a skill: the wrong rules that are suspected after it, and how many right answers will clear each."""
    response: dict[str, list[str]] = {}
    """What was answered, by field: a question's options, `verdict`, `value`, or the steps of a lesson."""
    points: int = 0
    """Of a skill: the points after it. Of a lesson: the right predictions."""
    streak: int = 0
    seed: int = 0
    generator: int = 1
    """With `seed`, it names a skill's question."""
    fingerprint: str = ""
    moves: int = 0
    """The length of a level's proof, or the commands given in a challenge."""
    own_room: bool = False
    """Of a class's challenge: it was solved in the lesson's own page, outside the class's room."""
    superseded: bool = False
    """Of a teacher's question: a row that was merged with this one had answered first."""

    @property
    def kind(self) -> str:
        return self.task.partition(":")[0]

    @property
    def name(self) -> str:
        return self.task.partition(":")[2]


def is_complete(attempts: Sequence[Attempt]) -> bool:
    return any(attempt.completes for attempt in attempts)


def progress_of(attempts: Sequence[Attempt]) -> dict[str, Any]:
    """Return how far one person's attempts at one task have come."""
    last = attempts[-1] if attempts else None
    return {
        "answered": len(attempts),
        "right": sum(attempt.right for attempt in attempts),
        "points": last.points if last else 0,
        "suspected": sorted(last.suspected) if last else [],
        "complete": is_complete(attempts),
    }


def merged(kept: Sequence[Attempt], other: Sequence[Attempt]) -> tuple[Attempt, ...]:
    """Return the attempts at one task of two seats of one person. The last attempt holds the progress, so
    those of the seat that has come further are put last."""
    behind, ahead = sorted((other, kept), key=lambda it: (is_complete(it), it[-1].points if it else -1))
    return (*behind, *ahead)
