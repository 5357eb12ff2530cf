"""The words, signs and messages of the course, and where it explains each: `content/terms.toml`."""

from __future__ import annotations

import re
from functools import cache
from typing import Any, NamedTuple

import tomli

from app.learn.lessons.lesson import FILE, HOME, Lesson, Step
from app.learn.lessons.reading import read_table
from app.learn.lessons.words import spoken_text


class Explained(NamedTuple):
    """The place where a term is explained: the lesson, and the step's index in it."""

    lesson: str
    step: int


def key_of(term: str) -> str:
    """Return what the term has in the catalogues after `term.`."""
    return re.sub(r"[^A-Za-z0-9]+", "-", term).strip("-").lower()


@cache
def _table() -> dict[str, Any]:
    return tomli.loads((HOME / "terms.toml").read_text(encoding="utf-8"))


def places_of_explanation() -> dict[str, Explained]:
    """Return where each term is explained, in the order of the course."""
    return _first_places("introduces")


@cache
def _first_places(*keys: str) -> dict[str, Explained]:
    """Return where the course first lists each word under one of these keys."""
    found: dict[str, Explained] = {}
    for lesson, table in _table()["lesson"].items():
        steps = [step["id"] for step in read_table(HOME / lesson / FILE)["step"]]
        for key in keys:
            for step, names in table.get(key, {}).items():
                for name in names:
                    found.setdefault(name, Explained(lesson, steps.index(step)))
    return found


def known_messages(lesson: Lesson, step: Step) -> list[str] | None:
    """Return the messages of the lesson's protocols that the course has named when this step is played, or
    None for a lesson that is not part of it."""
    if lesson.is_custom or lesson.name not in _table()["lesson"]:
        return None
    order = list(_table()["lesson"])
    here = (order.index(lesson.name), lesson.about.step.index(step))
    types = lesson.config.message_types
    return [
        name
        for name, where in _first_places("introduces", "names").items()
        if name in types and (order.index(where.lesson), where.step) <= here
    ]


@cache
def pattern_of(term: str) -> re.Pattern[str]:
    """Return how English texts write the term."""
    return re.compile(_table()["written"].get(term, rf"(?i)\b{term}s?\b"))


def assumed_terms(lesson: Lesson) -> list[dict[str, Any]]:
    """Return the terms that a lesson of the course takes for granted, as `{term, lesson, step, at}`.

    They say where each was explained, and which step needs it first. What the explanation of another term or
    the picture says, too, is left out."""
    takes = _table()["lesson"].get(lesson.name, {}).get("takes", [])
    within = _table()["within"]
    said = [" ".join(map(spoken_text, _texts_to_read(lesson, step))) for step in lesson.about.step]
    found = []
    for term, where in places_of_explanation().items():
        if term in takes and within.get(term) not in ("", *takes):
            at = next(i for i, text in enumerate(said) if pattern_of(term).search(text))
            found.append({"term": key_of(term), "lesson": where.lesson, "step": where.step, "at": at})
    return found


def _texts_to_read(lesson: Lesson, step: Step) -> list[str]:
    """Return what a learner reads in a step."""
    return [text for key, text in lesson.texts["en"].step[step.id].by_key().items() if key != "notes"]
