"""A lesson's step with all its words, keys and notes. lesson_screens.py deals them out to its screens."""

from __future__ import annotations

from typing import Any

from app.learn.lessons.compiled import direction_of, lanes_of
from app.learn.lessons.runner import Run, Span
from app.learn.lessons.terms import known_messages
from app.learn.lessons.words import StepTexts, parts, spoken_text
from app.teach.classes.disclosure import has_secrets_after
from app.texts import LANGS, Lang


def step_of(run: Run, span: Span) -> dict[str, Any]:
    lesson, step = run.lesson, span.step
    texts = {lang: lesson.texts[lang].step[step.id] for lang in LANGS}
    return direction_of(lesson, span) | {
        "id": step.id,
        "start": {"seq": span.start.seq, "time": span.start.time},
        "end": {"seq": span.end.seq, "time": span.end.time},
        "speed": lesson.speed_of(step),
        "show": step.show or lesson.config.services[:1],
        "lanes": lanes_of(run, step),
        "plain": lesson.about.plain,
        "letters": known_messages(lesson, step),
        "caption": {lang: parts(it.caption, lesson.config) for lang, it in texts.items()},
        "after": {lang: parts(it.after, lesson.config) for lang, it in texts.items()},
        "notes": {lang: spoken_text(it.notes) for lang, it in texts.items()},
        "predict": _predict(span, texts),
        "challenge": _challenge(run, span, texts),
        "breaks": run.broken_laws if step.panel == "laws" else [],
    }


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
    is_in_shop = step.challenge and step.challenge.shop
    return lesson.name if is_in_shop and not has_secrets_after(lesson, step.id) else ""


def _predict(span: Span, texts: dict[Lang, StepTexts]) -> dict[str, Any] | None:
    """Return a step's question, with its choices in the order in which an answer counts them."""
    if span.step.predict is None:
        return None
    names = list(span.step.predict.choices)
    words = {lang: it.predict for lang, it in texts.items() if it.predict}
    asked = {
        "question": {lang: spoken_text(it.question) for lang, it in words.items()},
        "choices": [
            {lang: spoken_text(it.choices.get(name, name)) for lang, it in words.items()} for name in names
        ],
        "reveal": {lang: spoken_text(it.reveal) for lang, it in words.items()},
        "why": [{lang: spoken_text(it.why.get(name, "")) for lang, it in words.items()} for name in names],
    }
    key = "outcome" if span.step.predict.chance else "truth"
    return asked | ({key: str(names.index(span.answer))} if span.answer else {})
