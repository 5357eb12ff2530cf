"""A class that is held on a lesson: the room that it is held in.

The room holds the lesson's run as far as the class has come, and not an event more: what students are to
predict is in nobody's browser before it is played.
"""

from __future__ import annotations

import asyncio
import time
from contextlib import suppress
from itertools import zip_longest
from typing import Any

from app.learn.lessons.lesson import Lesson
from app.learn.lessons.runner import Moment, Run
from app.learn.lessons.shelf import Shelf
from app.learn.lessons.words import spoken_text
from app.rooms.branch import Branch
from app.rooms.hub import Hub
from app.rooms.room import Room
from app.sim.errors import Refused
from app.sim.timeline import Timeline
from app.teach.classes.plan import LessonPart
from app.teach.classes.state import ClassState, Question
from app.texts import LANGS, Lang

LISTED_FOR = 10.0  # seconds: a whole class may ask for the page at once
_listed: list[tuple[Shelf, float, list[dict[str, Any]]]] = []
"""The last list, whose it is, and when it was made."""


def list_lessons(shelf: Shelf) -> list[dict[str, Any]]:
    """Return all lessons that a class can be held on, by name and title."""
    for known, made, rows in _listed:
        if known is shelf and time.monotonic() - made < LISTED_FOR:
            return rows
    rows = [
        {"name": it.name, "title": {lang: it.texts[lang].title for lang in LANGS}} for it in shelf.listed()
    ]
    _listed[:] = [(shelf, time.monotonic(), rows)]
    return rows


def steps_between(lesson: Lesson, part: LessonPart | None) -> list[str]:
    """Return the names of the steps that a class goes through: all steps, or those from the part's first to
    its last. Raises Refused if a step is unknown, or if the last comes before the first."""
    steps = [step.id for step in lesson.about.step]
    if part is None:
        return steps
    first = steps.index(lesson.step(part.first).id) if part.first else 0
    last = steps.index(lesson.step(part.last).id) if part.last else len(steps) - 1
    if last < first:
        raise Refused("plan-steps", first=part.first, last=part.last)
    return steps[first : last + 1]


async def room_of(hub: Hub, shelf: Shelf, name: str, step: str = "") -> Room:
    """Make a room that is paused where the lesson begins, or where that step of the lesson begins."""
    run = await asyncio.to_thread(shelf.run, name)
    title: dict[str, str] = {lang: run.lesson.texts[lang].title for lang in LANGS}
    return hub.add(title, await begin_lesson(hub, run, step), playing=False)


async def begin_lesson(hub: Hub, run: Run, step: str) -> Timeline:
    span = next(span for span in run.spans if step in ("", span.step.id))
    return await asyncio.to_thread(_replay_until, run, span.start, hub.settings.max_events)


def _replay_until(run: Run, moment: Moment, keep_events: int) -> Timeline:
    journal = [entry for entry in run.line.journal if entry[0] < moment.seq]
    return Timeline.replay(run.lesson.config, journal, moment.seq, moment.time, keep_events)


def _last_shared_event(line: Timeline, run: Run) -> int:
    """Return the number of the event up to which a branch is the same as the lesson's run."""
    for mine, theirs in zip_longest(line.journal, run.line.journal):
        if mine != theirs:
            return min(line.head, run.line.head, *(entry[0] for entry in (mine, theirs) if entry))
    return min(line.head, run.line.head)


def _is_of(line: Timeline, run: Run) -> bool:
    """Return whether all that has happened there is the lesson's, so that the lesson can go on in it."""
    later = [moment for _, moment, _ in run.line.journal[len(line.journal) :]] or [run.line.time]
    return line.origin == 0 and _last_shared_event(line, run) == line.head and line.time <= later[0]


def go_on(room: Room, run: Run, moment: Moment) -> Branch:
    """Show everybody the lesson's run, and play it on to that moment if it has not come so far. Return the
    branch that has the run. Whatever was done to the cluster meanwhile stays in a branch of its own."""
    lines = sorted(room.tree, key=lambda branch: branch is not room.tree.current)
    branch = next((b for b in lines if not b.private and _is_of(b.timeline, run)), None)
    if branch is None:
        room.tree.make_way()
        branch = Branch(room.tree.next_name(), _replay_until(run, moment, room.settings.max_events))
        branch.speed = room.tree.current.speed
        room.tree.add(branch)
    branch.playing = False
    room.show_branch(branch)
    later = [entry for entry in run.line.journal if branch.timeline.head <= entry[0] < moment.seq]
    room.go_on(later, moment.seq, moment.time)
    return branch


def explanation_of(state: ClassState, question: Question, shelf: Shelf) -> dict[Lang, str]:
    """Return why a question's answer is right. The class does not store that for a lesson's question."""
    part = state.parts[question.part] if question.step and state.parts else None
    if isinstance(part, LessonPart):
        with suppress(Refused):  # the lesson is no longer on the shelf
            texts = shelf.lesson(part.lesson).texts
            steps = {lang: it.step.get(question.step) for lang, it in texts.items()}
            return {lang: spoken_text(it.predict.reveal) for lang, it in steps.items() if it and it.predict}
    return state.explanation_of(question)
