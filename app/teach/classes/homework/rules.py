"""The reducer's rules for practice as homework: what is assigned, and the graded answers."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec.structs import replace

from app.sim.errors import Refused
from app.teach.classes.events import Assign, Graded
from app.teach.classes.rules import Audience, apply, with_changed_person
from app.teach.classes.state import DAY, Attempt, ClassState, Person

MAX_DAYS = 90
MAX_ANSWERS_PER_SKILL = 200
"""Of one student."""
MAX_ANSWERS_PER_CLASS = 100_000


def check_due(due: int, now: int) -> None:
    if not now < due <= now + MAX_DAYS * DAY:
        raise Refused("assign-due", days=MAX_DAYS)


def is_complete(attempts: Sequence[Attempt]) -> bool:
    return bool(attempts) and attempts[-1].answer.completes


def count_complete(state: ClassState, person: Person) -> int:
    """Return how many of the assigned skills the student has completed."""
    return sum(is_complete(person.attempts.get(skill, ())) for skill in state.skills)


def check_may_practise(state: ClassState, person: Person, skill: str, now: int) -> None:
    """Raise Refused unless the student can answer another question of that skill."""
    attempts = person.attempts.get(skill, ())
    if skill not in state.skills:
        raise Refused("assign-skill")
    if not state.is_open(now, person.id):
        raise Refused("assign-closed")
    if is_complete(attempts):
        raise Refused("assign-complete")
    if len(attempts) >= MAX_ANSWERS_PER_SKILL:
        raise Refused("assign-answers", limit=MAX_ANSWERS_PER_SKILL)
    if state.attempt_count >= MAX_ANSWERS_PER_CLASS:
        raise Refused("assign-full", limit=MAX_ANSWERS_PER_CLASS)


@apply.register
def _(event: Assign, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    """Set the skills and the deadline. Answers in a skill that is no longer assigned are kept."""
    if not state.ended:
        raise Refused("assign-early")
    return replace(state, assignment=event, due=event.due), Audience(public=True, at_once=True)


@apply.register
def _(event: Graded, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    person = state.people[by]
    attempts = person.attempts | {event.skill: (*person.attempts.get(event.skill, ()), Attempt(at, event))}
    state = replace(state, attempt_count=state.attempt_count + 1)
    return with_changed_person(state, person, attempts=attempts), Audience(lead=False)


def merge_attempts(kept: Person, other: Person) -> dict[str, tuple[Attempt, ...]]:
    """Return the answers of both seats. The last answer holds a skill's progress, so those of the seat that
    has come further are put last."""
    merged = other.attempts | kept.attempts
    for skill in kept.attempts.keys() & other.attempts.keys():
        behind, ahead = sorted((other.attempts[skill], kept.attempts[skill]), key=_progress)
        merged[skill] = behind + ahead
    return merged


def _progress(attempts: Sequence[Attempt]) -> tuple[bool, int]:
    return is_complete(attempts), attempts[-1].answer.points
