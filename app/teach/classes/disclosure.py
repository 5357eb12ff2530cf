"""What a class has released to its students: the keys of its questions, its parts, and its lessons.

Every route and message for students and walls takes these from here. A plan's notes are never released.
tests/teach/classes/test_disclosure.py asks all of them at random moments.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Literal, NamedTuple

from app.learn.lessons.lesson import Lesson
from app.teach.classes.plan import AnyPart, LessonPart
from app.teach.classes.state import ClassState, Question
from app.texts import Lang

Stage = Literal["secret", "playing", "shown", "leftover"]
"""Of a key. `playing`: the screens play the last stretch of the run, and mark the answer at its end.
`leftover`: the class has ended without showing it, and a class that continues the plan won't ask it."""
Outlet = Literal["screens", "own-answers", "review"]
RELEASED: dict[Outlet, tuple[Stage, ...]] = {
    "screens": ("playing", "shown"),
    "own-answers": ("shown", "leftover"),
    "review": ("shown",),
}
Explain = Callable[[Question], dict[Lang, str]]


class Key(NamedTuple):
    truth: str | None
    outcome: str | None
    explanation: dict[Lang, str]
    link: str


def key_of(state: ClassState, q: Question, outlet: Outlet, explain: Explain | None = None) -> Key | None:
    """Return a question's key, or None while that outlet must not have it."""
    if _stage_of(state, q) not in RELEASED[outlet]:
        return None
    return Key(q.truth, q.outcome, (explain or state.explanation_of)(q), q.link)


def _stage_of(state: ClassState, q: Question) -> Stage:
    if q.phase == "revealed" and not q.awaits_run and q.run != "goes-on":
        return "playing" if q.run == "ends" and not state.ended else "shown"
    is_prepared = (q.planned or q.step) and not q.practice  # a round is dealt anew
    is_asked_again = is_prepared and q.part >= state.progress.at
    return "leftover" if state.ended and not is_asked_again else "secret"


def shown_part(state: ClassState) -> AnyPart | None:
    """Return the part on the screens. A class waits in its first part, even if it will pass over that."""
    part = state.part
    return None if part and part.hidden and not state.progress.begun else part


def reached_parts(state: ClassState) -> dict[int, AnyPart]:
    """Return the parts up to the last one that the class came to, by number, without the hidden ones."""
    progress = state.progress
    reached = state.parts if state.alone else state.parts[: max([progress.at, *progress.rooms]) + 1]
    return {number: part for number, part in enumerate(reached) if not part.hidden}


def may_name(state: ClassState, lesson: Lesson) -> bool:
    """Return whether students get a lesson's name. That of a teacher's own opens all its keys and notes."""
    return not lesson.is_custom or (state.ended and has_finished(state, lesson))


def has_finished(state: ClassState, lesson: Lesson) -> bool:
    """Return whether the class has come so far in a lesson that it has no key and no note ahead."""
    parts = {n for n, it in enumerate(state.parts) if isinstance(it, LessonPart) and it.lesson == lesson.name}
    if state.alone:
        return bool(parts & reached_parts(state).keys())
    asked = [it for it in state.questions if it.part in parts and it.step]
    seen = {step for part, step in state.steps_seen if part in parts} | {it.step for it in asked}
    last = next((it.id for it in reversed(lesson.about.step) if it.id in seen), None)
    if last is None or has_secrets_after(lesson, last):
        return False
    return all(key_of(state, it, "own-answers") for it in asked if it.step == last)


def has_secrets_after(lesson: Lesson, step: str) -> bool:
    """Return whether a later step has a question or notes."""
    later = lesson.about.step[lesson.about.step.index(lesson.step(step)) + 1 :]
    return any(it.predict or texts.step[it.id].notes for it in later for texts in lesson.texts.values())
