"""No lesson uses a term, a sign or the name of a message before the course has explained it.

`terms.toml` says where that is."""

import json
import re
import tomllib
from collections.abc import Iterator
from functools import cache
from itertools import product
from pathlib import Path
from typing import Any, NamedTuple

import pytest

from app.learn.lessons.compiled import lesson_as_json, recording
from app.learn.lessons.lesson import FILE, HOME, Lesson, Step, read_lesson
from app.learn.lessons.runner import run_lesson
from app.learn.lessons.terms import assumed_terms, key_of, pattern_of
from app.learn.lessons.words import BOUND, spoken_text
from app.sim.trace import encode
from app.texts import LANGS, Lang, catalogue
from protocols.registry import protocol_of, with_clients
from tests.node import node
from tests.once import once

ORDER = ("question", "choices", "caption", "beats", "reveal", "why", "after", "task", "hints", "done")
"""The order in which a learner reads the texts of a step: the question comes before the step is played."""
ASKED = ("question", "choices")
GENERAL = {"stale read", "vote"}
"""In Chinese, these are also everyday words."""
WORD = re.compile(r"(?<!\w)[A-Za-z][a-z-]{2,}(?!\w)")
ENDINGS = re.compile(r"(ing|ied|ed|ies|or|er|[esty])+$")

Seen = dict[str, list[str]]
"""What the stage shows in a step: `signs`, `words`, the messages `flying`, and those with `letters`."""


class Sentence(NamedTuple):
    lesson: str
    step: str
    part: str
    text: str


@cache
def terms() -> dict[str, Any]:
    return tomllib.loads((HOME / "terms.toml").read_text(encoding="utf-8"))


@cache
def course() -> list[Lesson]:
    lessons = [read_lesson(file.parent) for file in HOME.glob(f"*/{FILE}")]
    return sorted(lessons, key=lambda lesson: (lesson.about.part or 0, lesson.about.place))


def steps() -> Iterator[tuple[Lesson, Step]]:
    """Return every step of the course, in the order in which a learner comes by it."""
    return ((lesson, step) for lesson in course() for step in lesson.about.step)


def texts_of(lesson: Lesson, step: Step, lang: Lang) -> list[tuple[str, str]]:
    """Return the texts of a step as its author wrote them, each with the part that it is."""
    texts = lesson.texts[lang].step[step.id].by_key()
    return [(part, texts[key]) for part in ORDER for key in texts if part in key.split(".")]


@cache
def road(lang: Lang = "en") -> list[Sentence]:
    """Every sentence of the course, in the order in which it is read."""
    return [
        Sentence(lesson.name, step.id, part, spoken_text(text))
        for lesson, step in steps()
        for part, text in texts_of(lesson, step, lang)
    ]


def listed(key: str) -> dict[str, tuple[str, str]]:
    """Return what `terms.toml` lists under `key`, each with the first lesson and step that have it."""
    found: dict[str, tuple[str, str]] = {}
    for lesson, table in terms()["lesson"].items():
        for step, names in table.get(key, {}).items():
            for name in names:
                found.setdefault(name, (lesson, step))
    return found


@pytest.mark.ci
def test_a_term_is_explained_before_it_is_used() -> None:
    early = []
    for term, place in listed("introduces").items():
        said = [sentence for sentence in road() if pattern_of(term).search(sentence.text)]
        explains = next((s for s in said if s[:2] == place and s.part not in ASKED), None)
        assert explains, f"{place} does not explain “{term}”"
        early += [(term, sentence) for sentence in said[: said.index(explains)]]
    assert early == []


def test_chinese_explains_a_term_in_the_same_step() -> None:
    """What was reworded in one language is reworded in the other."""
    elsewhere = []
    for term, place in listed("introduces").items():
        if term in GENERAL:
            continue
        name = re.escape(catalogue("zh", "terms")[f"term.{key_of(term)}"])
        written = re.compile(terms()["written-zh"].get(term, name))
        said = (s for s in road("zh") if s.part not in ASKED and written.search(s.text))
        first = next(said)
        elsewhere += [(term, first)] if first[:2] != place else []
    assert elsewhere == []


def test_a_lesson_names_the_terms_that_it_takes_for_granted() -> None:
    for lesson in course():
        said = [sentence.text for sentence in road() if sentence.lesson == lesson.name]
        used = {term for term in listed("introduces") if any(pattern_of(term).search(text) for text in said)}
        table = terms()["lesson"].get(lesson.name, {})
        here = {term for introduced in table.get("introduces", {}).values() for term in introduced}
        assert sorted(used - here) == table.get("takes", []), lesson.name


# --- the picture --------------------------------------------------------------------------------------------


@pytest.fixture(scope="module")
def stage(common_folder: Path) -> list[Seen]:
    """What the stage shows in each step of the course, as its own modules draw it."""
    return once(common_folder, "taught-stage", lambda: look(common_folder / "taught-stage.json"))


def look(file: Path) -> list[Seen]:
    runs = [run_lesson(lesson) for lesson in course()]
    file.write_bytes(
        encode(
            [{"recording": json.loads(recording(run)), "steps": lesson_as_json(run)["steps"]} for run in runs]
        )
    )
    done = node(
        [str(Path(__file__).with_name("stage.js")), str(file)],
        capture_output=True,
        encoding="utf-8",
    )
    assert done.returncode == 0, done.stderr
    return [seen for lesson in json.loads(done.stdout) for seen in lesson]


@pytest.mark.ci
def test_a_sign_is_explained_when_it_is_drawn(stage: list[Seen]) -> None:
    explained: set[str] = set()
    for (lesson, step), seen in zip(steps(), stage, strict=True):
        place = (lesson.name, step.id)
        new = {sign for sign, where in listed("shows").items() if where == place}
        for sign, lang in product(new, LANGS):
            said = [s.text for s in road(lang) if s[:2] == place and s.part not in ASKED]
            words = terms()["sign"][sign][lang]
            assert any(re.search(words, text) for text in said), f"{place} does not explain {sign} ({lang})"
        explained |= new
        assert explained >= {*seen["signs"]}, f"{place}: { ({*seen['signs']} - explained) }"


def stem(word: str) -> str:
    return ENDINGS.sub("", word.lower())


@pytest.mark.ci
def test_the_stage_writes_no_word_that_no_lesson_has_said(stage: list[Seen]) -> None:
    said: set[str] = set()
    early = []
    for (lesson, step), seen in zip(steps(), stage, strict=True):
        for _, text in texts_of(lesson, step, "en"):
            said |= {stem(word) for word in WORD.findall(spoken_text(text))}
        words = {word for words in seen["words"] for word in WORD.findall(words)}
        early += [(lesson.name, step.id, word) for word in sorted(words) if stem(word) not in said]
        said |= {stem(word) for word in words}
    assert early == []


@pytest.mark.ci
def test_a_message_is_named_when_it_flies(stage: list[Seen]) -> None:
    """Its pill says its name only then, and no question names one that nobody has seen."""
    named: set[str] = set()
    flown: set[str] = set()
    for (lesson, step), seen in zip(steps(), stage, strict=True):
        place = (lesson.name, step.id)
        protocols = [protocol_of(service) for service in with_clients(lesson.config.services)]
        types = {message.__name__ for protocol in protocols for message in protocol.actor.messages}
        said = [(part, names_in(text) & types) for part, text in texts_of(lesson, step, "en")]
        new = {name for name, where in (listed("introduces") | listed("names")).items() if where == place}
        assert new & types <= set().union(*(names for _, names in said)), f"{place} does not name them: {new}"
        asked = set().union(*(names for part, names in said if part in ASKED))
        assert asked <= flown, f"{place}: nobody has seen them: {asked - flown}"
        flown |= {*seen["flying"]}
        named |= new
        for _, names in (*said, ("stage", {*seen["letters"]})):
            assert names <= flown & named, f"{place}: {names - (flown & named)}"


def names_in(text: str) -> set[str]:
    """Return what may name a message: what words are bound to, and words like RequestVote and Ack."""
    bound = {match[2] for match in BOUND.finditer(text)}
    return bound | {*re.findall(r"(?<=[a-z,] )[A-Z]\w+|\b[A-Z]\w+[A-Z]\w+", spoken_text(text))}


# --- laws, and visitors who enter in the middle -------------------------------------------------------------


def test_a_sentence_about_a_law_has_the_laws_beside_it() -> None:
    """Whether a law holds is only seen in its panel."""
    told = re.compile(r"(?i)(\blaw\b.*|“\w+” |\*\*(sequential|causal)\*\*.*)\b(red|green)\b")
    alone = [
        (lesson.name, step.id)
        for lesson, step in steps()
        for _, text in texts_of(lesson, step, "en")
        if told.search(text) and step.panel != "laws"
    ]
    assert not alone


def test_every_term_has_a_short_explanation() -> None:
    """For visitors who enter in the middle."""
    keys = {f"term.{key_of(term)}" for term in listed("introduces")}
    texts = {lang: catalogue(lang, "terms") for lang in LANGS}
    for lang in LANGS:
        assert {key.removesuffix(".text") for key in texts[lang] if key.startswith("term.")} == keys
        assert all(f"{key}.text" in texts[lang] for key in keys)


def test_a_visitor_is_shown_what_a_lesson_takes_for_granted() -> None:
    """Each with where it was explained, so that those who came by there are not shown it."""
    shown = {
        it["term"]: (it["lesson"], it["step"]) for it in assumed_terms(read_lesson(HOME / "raft-replication"))
    }
    assert shown["majority"] == ("one-or-many", 5)
    assert {"leader", "term", "heartbeat"} <= shown.keys()
    assert "crown" not in shown, "the explanation of a leader says it"
    assert not assumed_terms(read_lesson(HOME / "the-shop"))
