"""Ways through the course that are shorter than all of it: `content/paths.toml`. Their names are
`lessons.path.NAME…` in the catalogues."""

from functools import cache
from typing import Any

import tomli
from pydantic import Field, TypeAdapter

from app.learn.chapters.source import Chapter, chapters
from app.learn.glossary.entries import claims_named
from app.learn.lessons.check import READ, minutes
from app.learn.lessons.lesson import HOME, Lesson, Step
from app.learn.lessons.shelf import Shelf
from app.learn.lessons.words import parts, width
from app.learn.topics.source import Topic, topics
from app.sim.config_parts import Strict
from app.texts import LANGS, Lang

RUN_MINUTES = 0.5
"""For watching a run that closes a topic or refutes a wrong claim."""


class Stop(Strict):
    """A lesson on a path."""

    lesson: str
    without: list[str] = Field(default_factory=list)
    """The steps that the path leaves out."""
    en: list[str]
    zh: list[str]
    ending: dict[Lang, str] | None = None
    """What the path concludes, under the rules that follow this stop."""
    optional: Stop | None = None
    """A lesson that this one's ending offers. The path goes on after it as it does after this one."""

    def opening(self, lang: Lang) -> list[str]:
        """Return what is read before the lesson: a question, and the paragraphs that lead to it."""
        return self.zh if lang == "zh" else self.en

    def steps(self, lesson: Lesson) -> list[Step]:
        return [step for step in lesson.about.step if step.id not in self.without]


Path = dict[str, list[Stop]]
"""The stops, by topic or by chapter."""


@cache
def paths() -> dict[str, Path]:
    table = tomli.loads((HOME / "paths.toml").read_text(encoding="utf-8"))
    return TypeAdapter(dict[str, Path]).validate_python(table)


def stops_of(path: Path) -> list[Stop]:
    return [stop for stops in path.values() for stop in stops]


def closing_topic(path: Path, stop: Stop) -> Topic | None:
    """Return the topic whose rules follow this stop."""
    return next((topics().get(topic) for topic, stops in path.items() if stop == stops[-1]), None)


def closing_chapter(path: Path, stop: Stop) -> Chapter | None:
    """Return the chapter whose notes and corrections follow this stop."""
    return next((chapters().get(id) for id, stops in path.items() if stop == stops[-1]), None)


def offered_paths(shelf: Shelf) -> dict[str, Path]:
    """Return the paths of which the shelf has every lesson. A site may have only a selection."""
    there = {lesson.name for lesson in shelf.course()}
    return {name: path for name, path in paths().items() if all(it.lesson in there for it in stops_of(path))}


def path_summaries(shelf: Shelf) -> dict[str, dict[str, list[dict[str, Any]]]]:
    """Return the paths, with each stop as static/js/learn/progress/paths.js reads it."""
    return {
        name: {topic: [_summary(shelf, path, stop) for stop in stops] for topic, stops in path.items()}
        for name, path in offered_paths(shelf).items()
    }


def _summary(shelf: Shelf, path: Path, stop: Stop) -> dict[str, Any]:
    lesson = shelf.lesson(stop.lesson)
    steps = stop.steps(lesson)
    return {
        "lesson": stop.lesson,
        "minutes": round(minutes(lesson, without=stop.without) + _minutes_around(path, stop), 1),
        "last": max(map(lesson.about.step.index, steps), default=0),
        "title": {lang: lesson.texts[lang].title for lang in LANGS},
        "without": stop.without,
        "optional": _optional(shelf, stop),
    }


def _minutes_around(path: Path, stop: Stop) -> float:
    """Estimate the time for what the path shows before and after a lesson."""
    texts, runs = list(stop.zh), 0
    if topic := closing_topic(path, stop):
        texts += [rule.name["zh"] for rule in topic.rule.values()]
        runs += 1
    if chapter := closing_chapter(path, stop):
        claims = claims_named(chapter.claims)
        texts += [it.name["zh"] + it.text["zh"] for it in chapter.note.values()]
        texts += [it.claim["zh"] + it.correction["zh"] for it in claims]
        runs += sum(bool(it.run) for it in claims)
    return sum(map(width, texts)) / READ / 60 + runs * RUN_MINUTES


def stops_at(shelf: Shelf, lesson: str) -> dict[str, dict[str, Any]]:
    """Return the lesson's stop on each path that has it, as static/js/learn/lesson/path.js reads it."""
    found = {}
    for name, path in offered_paths(shelf).items():
        for stop in stops_of(path):
            if stop.lesson == lesson:
                found[name] = _stop_as_json(shelf, path, stop)
            elif stop.optional and stop.optional.lesson == lesson:
                own = {"follows": stop.lesson, **_own_parts(shelf, stop.optional)}
                found[name] = _stop_as_json(shelf, path, stop) | own
    return found


def _own_parts(shelf: Shelf, stop: Stop) -> dict[str, Any]:
    """Return the parts of a stop that do not depend on its place on the path."""
    config = shelf.lesson(stop.lesson).config
    return {
        "without": stop.without,
        "opening": {lang: [parts(text, config) for text in stop.opening(lang)] for lang in LANGS},
        "optional": _optional(shelf, stop),
    }


def _optional(shelf: Shelf, stop: Stop) -> dict[str, Any] | None:
    if stop.optional is None or stop.optional.lesson not in shelf.folders():
        return None
    lesson = shelf.lesson(stop.optional.lesson)
    return {"lesson": lesson.name, "title": {lang: lesson.texts[lang].title for lang in LANGS}}


def _stop_as_json(shelf: Shelf, path: Path, stop: Stop) -> dict[str, Any]:
    stops = stops_of(path)
    number = stops.index(stop) + 1
    chapter = next(chapters().get(id) for id, listed in path.items() if stop in listed)
    return {
        "number": number,
        "of": len(stops),
        "next": stops[number].lesson if number < len(stops) else "",
        **_own_parts(shelf, stop),
        "closing": _closing(topic) if (topic := closing_topic(path, stop)) else None,
        "ending": stop.ending,
        "chapter": chapter and {"number": chapter.number, "title": chapter.title},
        "notes": closed.address if (closed := closing_chapter(path, stop)) else "",
    }


def _closing(topic: Topic) -> dict[str, Any]:
    rules = [{"name": rule.name, "text": rule.text} for rule in topic.rule.values()]
    return {"title": topic.name, "address": topic.address, "rules": rules}
