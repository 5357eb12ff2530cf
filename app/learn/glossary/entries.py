"""The glossary's terms (`content`), common questions (`questions`) and wrong claims (`claims.toml`).

The folders have one file for each topic. Each entry is a table, and names its sources in `sources.toml`.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator
from functools import cache
from pathlib import Path
from typing import Any

import tomli
from pydantic import Field

from app.learn.lessons.shelf import Shelf
from app.learn.lessons.terms import key_of, places_of_explanation
from app.sim.config_parts import Strict
from app.sim.scenario import shipped_scenario
from app.texts import LANGS, Lang, full_catalogue

HOME = Path(__file__).parent
TOPICS = ("foundations", "transactions", "consensus", "raft", "consistency", "zookeeper")


class Source(Strict):
    title: str
    url: str


class Entry(Strict):
    id: str
    step: str = ""
    """The step that teaches it, as `LESSON#STEP`."""
    run: str = ""
    """The scenario that shows it."""
    sources: list[str] = Field(default_factory=list)
    """The ids of the sources against which its statements about other products were checked."""


class Term(Entry):
    """If the lessons declare a term with the same id (`terms.toml`), it needs no `step`."""

    topic: str
    name: dict[Lang, str]
    also: list[str] = Field(default_factory=list)
    """Other names, in any language. The search treats them all as this term."""
    pinyin: str = ""
    """The Chinese name as it is typed without an input method, for the search."""
    written: list[str] | None = None
    """The words that open the definition in a lesson or a panel, if these are not the two names."""
    text: dict[Lang, str]
    former: list[str] = Field(default_factory=list)
    """The ids of deleted entries, whose links lead to this term."""


class Question(Entry):
    topic: str
    term: str
    """The id of the term beside which it is shown."""
    question: dict[Lang, str]
    answer: dict[Lang, str]


class Claim(Entry):
    """Something that courses teach and that is wrong. Its `run` refutes it."""

    term: str
    """The id of the term that it is about."""
    claim: dict[Lang, str]
    correction: dict[Lang, str]


@cache
def terms() -> tuple[Term, ...]:
    return tuple(Term(**table) for table in _tables("content"))


@cache
def questions() -> tuple[Question, ...]:
    return tuple(Question(**table) for table in _tables("questions"))


@cache
def claims() -> tuple[Claim, ...]:
    return tuple(Claim(id=id, **table) for id, table in _read("claims").items())


def claims_named(ids: Iterable[str]) -> list[Claim]:
    by_id = {it.id: it for it in claims()}
    return [by_id[id] for id in ids]


@cache
def sources() -> dict[str, Source]:
    return {id: Source(**table) for id, table in _read("sources").items()}


def _tables(folder: str) -> Iterator[dict[str, Any]]:
    for topic in TOPICS:
        yield from ({"id": id, "topic": topic, **table} for id, table in _read(f"{folder}/{topic}").items())


def _read(name: str) -> dict[str, Any]:
    return tomli.loads((HOME / f"{name}.toml").read_text(encoding="utf-8"))


@cache
def addresses() -> dict[str, str]:
    """Return the address of each entry, by its id."""
    kinds: dict[str, tuple[Entry, ...]] = {"term": terms(), "question": questions(), "claim": claims()}
    return {it.id: f"/glossary#{kind}-{it.id}" for kind, entries in kinds.items() for it in entries}


def written_forms() -> dict[str, str]:
    """Return the id of the term for each word that opens a definition."""
    return {
        word: term.id
        for term in terms()
        for word in (term.name.values() if term.written is None else term.written)
    }


def glossary(shelf: Shelf) -> list[dict[str, Any]]:
    """Return the terms as pages need them, each with its `questions` and `claims`. `step` and `run` are
    `{href, title, plays}`, or None if this server has no such lesson or the entry has no such link. Of the
    two, at most one `plays` below the entry: the run, or else a step that a frame can show."""
    lessons = {lesson.name: lesson for lesson in shelf.course()}
    declared = {key_of(term): place for term, place in places_of_explanation().items()}

    def step_link(entry: Entry) -> dict[str, Any] | None:
        name, _, step = entry.step.partition("#")
        place = None if name else declared.get(entry.id)
        lesson = lessons.get(place.lesson if place else name)
        if lesson is None:
            return None
        if place and not lesson.is_custom:
            step = lesson.about.step[place.step].id
        title = {lang: lesson.texts[lang].title for lang in LANGS}
        is_challenge = any(
            it.id == step and it.challenge and not (it.predict or it.do) for it in lesson.about.step
        )
        if is_challenge:
            title = {
                lang: full_catalogue(lang)["glossary.challenge"].format(title=title[lang]) for lang in LANGS
            }
        plays = bool(step) and not (entry.run or is_challenge or lesson.about.shop)
        return {"href": f"/lessons/{lesson.name}#{step}", "title": title, "plays": plays}

    def with_links(entry: Entry) -> dict[str, Any]:
        cited = [sources()[id].model_dump() for id in entry.sources]
        return entry.model_dump() | {"step": step_link(entry), "run": _run_link(entry), "sources": cited}

    def by_term(entries: Iterable[Question | Claim]) -> dict[str, list[dict[str, Any]]]:
        about = defaultdict(list)
        for entry in entries:
            about[entry.term].append(with_links(entry))
        return about

    asked, claimed = by_term(questions()), by_term(claims())
    return [with_links(it) | {"questions": asked[it.id], "claims": claimed[it.id]} for it in terms()]


def _run_link(entry: Entry) -> dict[str, Any] | None:
    if not entry.run:
        return None
    scenario = shipped_scenario(entry.run)
    title = dict(scenario.title)
    if scenario.folder == "museum":  # its title is a wrong rule
        title = {lang: full_catalogue(lang)["glossary.bug"].format(title=title[lang]) for lang in LANGS}
    return {"href": f"/open?scenario={entry.run}&say=1", "title": title, "plays": True}
