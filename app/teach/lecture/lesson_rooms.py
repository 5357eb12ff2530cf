"""A class that is held on a lesson: the room that it is held in, and the steps as its pages are told them.

The room holds the lesson's run as far as the class has come, and not an event more: what students are to
predict is in nobody's browser before it is played.
"""

from __future__ import annotations

import asyncio
import time
from collections.abc import Collection
from contextlib import suppress
from dataclasses import dataclass
from fractions import Fraction
from itertools import zip_longest
from typing import Any

from app.learn.lessons.compiled import direction_of, lanes_of
from app.learn.lessons.lesson import Lesson
from app.learn.lessons.runner import Moment, Run, Span
from app.learn.lessons.shelf import Shelf
from app.learn.lessons.terms import known_messages
from app.learn.lessons.words import StepTexts, parts, spoken_text
from app.rooms.branch import Branch
from app.rooms.hub import Hub
from app.rooms.room import Room
from app.sim.errors import Refused
from app.sim.timeline import Timeline
from app.teach.classes.plan import LessonPart
from app.teach.classes.position import Position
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


@dataclass(frozen=True)
class Advance:
    """The progress of a class in its lesson."""

    seq: int = 0
    """The last event of the lesson's run that everybody has seen."""
    branch: str = ""
    """The one that holds the run as far."""
    revealed: Collection[str] = ()
    """Steps whose question has been answered."""

    def has_passed(self, span: Span) -> bool:
        """Return whether that step has been played to its end, or the answer to its question has been
        revealed. If nothing happens in a step with a question, only the reveal ends the step."""
        if span.step.id in self.revealed or self.seq > span.end.seq:
            return True
        return self.seq == span.end.seq and (span.start.seq < span.end.seq or span.step.predict is None)


def find_advance(room: Room | None, run: Run, revealed: Collection[str]) -> Advance:
    public = [branch for branch in room.tree if not branch.private] if room else []
    if room is None or not public:
        return Advance(revealed=revealed)
    seen = {branch: _last_shared_event(branch.timeline, run) for branch in public}
    branch = room.tree.current
    if not _is_of(branch.timeline, run):  # else it counts, though an improvisation may have run further
        branch = max(public, key=lambda branch: (seen[branch], branch is room.tree.current))
    return Advance(seen[branch], branch.id, revealed)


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


def steps(run: Run, leads: bool, come: Advance, part: LessonPart | None = None) -> list[dict[str, Any]]:
    """Return the steps of the lesson, as the class's pages are told them. Only the lead gets the right
    answers, the notes, and the steps to which the class has not come yet."""
    held = steps_between(run.lesson, part)
    seen = [span for span in run.spans if leads or span.start.seq <= come.seq]
    return [step_of(run, span, leads, come) for span in seen if span.step.id in held]


def step_of(run: Run, span: Span, leads: bool, come: Advance) -> dict[str, Any]:
    """Return a step, as the class's pages are told it. Students get the caption and the beats of a step with
    a question only after the answers, because these may give the right answer away."""
    step, config = span.step, run.lesson.config
    texts = {lang: run.lesson.texts[lang].step[step.id] for lang in LANGS}
    over = leads or come.has_passed(span)
    is_told = over or step.predict is None
    direction = direction_of(run.lesson, span)
    withheld = () if over else ("after", "reveal") if is_told else ("caption", "after", "reveal")

    def said(key: str) -> dict[Lang, Any]:
        return {lang: parts(texts[lang].by_key().get(key, ""), config) for lang in LANGS}

    return {
        "id": step.id,
        "over": over,
        "branch": come.branch,
        "start": {"seq": span.start.seq, "time": span.start.time},
        "end": {"seq": span.end.seq, "time": span.end.time},
        "speed": float(Fraction(step.speed)) if step.speed else config.speed,
        "show": step.show or config.services[:1],
        **direction | ({} if is_told else {"beats": []}),
        "stress": {key: names for key, names in direction["stress"].items() if key not in withheld},
        "lanes": lanes_of(run, step),
        "plain": run.lesson.about.plain,
        "letters": known_messages(run.lesson, step),
        "caption": said("caption") if is_told else {},
        "after": said("after") if over else {},
        "notes": {lang: spoken_text(texts[lang].notes) for lang in LANGS} if leads else {},
        "predict": _predict(span, texts, leads, over),
        "challenge": _challenge(run, span, texts) if over else None,
        "breaks": run.broken_laws if step.panel == "laws" else [],
    }


def without_later_screens(step: dict[str, Any], at: Position) -> dict[str, Any]:
    """Return a student's step without the words of the screens that come after the position."""
    own = (it for it in at.later if (it.part, it.step) == (at.screen.part, step["id"]))
    names = [it.name.partition("/")[2] for it in own]
    shown = min((int(it) for it in names if it.isdigit()), default=None)
    if shown is None:
        return step | {"challenge": None} if "challenge" in names else step
    predict = None if "vote" in names else step["predict"]
    return step | {
        "caption": step["caption"] if shown else {},
        "beats": step["beats"][: max(0, shown - 1)],
        "after": {},
        "challenge": None,
        "predict": predict and predict | {"reveal": {}, "why": [{} for _ in predict["why"]]},
    }


def explanation_of(state: ClassState, question: Question, shelf: Shelf) -> dict[Lang, str]:
    """Return why a question's answer is right. The class does not store that for a lesson's question."""
    part = state.progress.plan.parts[question.part] if state.progress else None
    name = part.lesson if isinstance(part, LessonPart) else "" if part else state.lesson
    if question.step and name:
        with suppress(Refused):  # the lesson is no longer on the shelf
            steps = {lang: it.step.get(question.step) for lang, it in shelf.lesson(name).texts.items()}
            return {lang: spoken_text(it.predict.reveal) for lang, it in steps.items() if it and it.predict}
    return state.explanation_of(question)


def _challenge(run: Run, span: Span, texts: dict[Lang, StepTexts]) -> dict[str, Any] | None:
    """Return the task that each student is to solve alone once the class has come to where the challenge
    begins, or None if the step has no challenge."""
    task = {lang: parts(t.challenge.task, run.lesson.config) for lang, t in texts.items() if t.challenge}
    challenge = span.step.challenge
    if not task or challenge is None:
        return None
    words = {lang: it.challenge.moves for lang, it in texts.items() if it.challenge}
    moves = [
        {
            "id": name,
            "do": move.do,
            "words": {lang: [spoken_text(it[name])] for lang, it in words.items()},
            "isConditional": move.if_ is not None,
        }
        for name, move in challenge.moves.items()
    ]
    paused = challenge.paused or "deliver" in challenge.allow
    name = _name_for_students(run, span)
    return {
        "lesson": name,
        "task": task,
        "paused": paused,
        "moves": moves,
        "click": challenge.click,
        "isInShop": bool(challenge.shop and name),
        "shell": challenge.shell,
    }


def _name_for_students(run: Run, span: Span) -> str:
    """Return the lesson's name, with which a page judges a challenge on its own device or opens the shop.
    The name of a teacher's own lesson leads to all its keys and notes, so only the shop gets it, and only if
    no later step has any."""
    lesson, step = run.lesson, span.step
    if not lesson.is_custom:
        return lesson.name
    later = lesson.about.step[lesson.about.step.index(step) + 1 :]
    has_secrets = any(it.predict or lesson.texts[lang].step[it.id].notes for it in later for lang in LANGS)
    return lesson.name if step.challenge and step.challenge.shop and not has_secrets else ""


def _predict(span: Span, texts: dict[Lang, StepTexts], leads: bool, over: bool) -> dict[str, Any] | None:
    """Return a step's question, with its choices in the order in which an answer counts them."""
    if span.step.predict is None:
        return None
    names = list(span.step.predict.choices)
    words = {lang: t.predict for lang, t in texts.items()}
    asked = {
        "question": {lang: spoken_text(w.question) for lang, w in words.items() if w},
        "choices": [
            {lang: spoken_text(w.choices.get(name, name)) for lang, w in words.items() if w} for name in names
        ],
        "reveal": {lang: spoken_text(w.reveal) for lang, w in words.items() if w and over},
        "why": [
            {lang: spoken_text(w.why.get(name, "")) for lang, w in words.items() if w and over}
            for name in names
        ],
    }
    if over and span.answer and span.step.predict.chance:
        return asked | {"outcome": str(names.index(span.answer))}
    judged = leads and span.answer and not span.step.predict.chance
    return asked | ({"truth": str(names.index(span.answer))} if judged else {})
