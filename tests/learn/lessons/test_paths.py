"""The short ways through the course."""

import re
from functools import cache

import pytest

from app.learn.lessons.lesson import HOME
from app.learn.lessons.paths import closing_topic, offered_paths, path_summaries, paths, stops_at, stops_of
from app.learn.lessons.remember import line_to_remember, lines_to_remember
from app.learn.lessons.shelf import Shelf
from app.learn.lessons.terms import key_of, pattern_of, places_of_explanation
from app.learn.lessons.words import BOUND
from app.learn.topics.source import topics
from app.texts import LANGS, catalogue
from tests.learn.lessons.test_terms_explained import terms, texts_of

shelf = cache(Shelf)

NAMES = {"a server's name", "a client's name", "RequestVote", "AppendEntries", "FetchRequest"}
"""The course's terms that the picture explains: their words are bound to it, so they cannot be bold."""
OWN_TERMS = {
    **{
        name: (name, name)
        for name in ["2PC", "3PC", "Paxos", "Raft", "ZAB", "ZooKeeper", "NWR", "CAP", "myid"]
    },
    "consensus": ("consensus", "共识"),
    "atomicity": ("atomicity", "原子性"),
    "blocking": (r"\bblock", "阻塞"),
    "roll back": ("roll(ed)? back", "回滚"),
    "pre-committed": ("pre-committed", "预提交"),
    "promise": ("promis", "承诺"),
    "chosen": ("chosen", "选定"),
    "index": ("index", "索引"),
    "state machine": ("state machine", "状态机"),
    "history": ("histor", "历史"),
    "sequential": ("sequential", "顺序节点"),
    "event": (r"\bevents?\b", "事件"),
    "sync": (r"\bsync\b", "sync"),
    "synchronization": ("synchroni", "同步"),
    "consistent": (r"\bconsistent", "一致性(?!检查)"),
    "availability": ("availab", "可用"),
    "sloppy": ("sloppy", "宽松"),
    "sibling": ("sibling", "兄弟版本"),
}
"""How each language writes the terms that `terms.toml` lacks, or means in another sense."""


def patterns(lang):
    found = {
        term: pattern_of(term).pattern
        if lang == "en"
        else terms()["written-zh"].get(term, re.escape(catalogue(lang, "terms")[f"term.{key_of(term)}"]))
        for term in places_of_explanation().keys() - NAMES
    }
    return found | {term: f"(?i){en if lang == 'en' else zh}" for term, (en, zh) in OWN_TERMS.items()}


def reading(path, lang):
    """Yield every text of a path with its place, in the order in which a learner reads them."""
    for stop in stops_of(paths()[path]):
        lesson = shelf().lesson(stop.lesson)
        yield from ((f"{stop.lesson}, opening", text) for text in stop.opening(lang))
        for step in stop.steps(lesson):
            texts = texts_of(lesson, step, lang)
            texts.sort(key=lambda it: it[0] in ("reveal", "why", "task", "hints", "done"))  # under `after`
            yield from ((f"{stop.lesson}#{step.id}, {part}", text) for part, text in texts if text)
        yield f"{stop.lesson}, ending", line_to_remember(lesson)[lang]
        if topic := closing_topic(paths()[path], stop):
            yield from ((f"{topic.id}, rules", rule.name[lang]) for rule in topic.rule.values())


def unexplained(texts, written):
    """Return the terms that are not bold in the first text that has them, with its place."""
    found = {}
    spoken = [(place, BOUND.sub(lambda it: it[1] or it[0], text)) for place, text in texts]
    for term, pattern in written.items():
        place, text = next((it for it in spoken if re.search(pattern, it[1])), ("", ""))
        if place and not any(re.search(pattern, bold) for bold in text.split("**")[1::2]):
            found[term] = place
    return found


@pytest.mark.parametrize("lang", LANGS)
@pytest.mark.parametrize("path", paths())
def test_a_path_explains_each_term_where_it_first_uses_it(path, lang):
    assert unexplained(reading(path, lang), patterns(lang)) == {}


def test_a_term_that_is_asked_about_before_its_explanation_is_found():
    texts = [("question", "How many [promises](n1)?"), ("caption", "A **promise** is…")]
    assert unexplained(texts, patterns("en")) == {"promise": "question"}
    assert unexplained(texts[::-1], patterns("en")) == {}


@pytest.mark.parametrize(("path", "least", "most"), [("short", 80, 100), ("raft", 9, 11)])
def test_a_path_takes_as_long_as_it_says(path, least, most):
    stops = stops_of(path_summaries(shelf())[path])
    assert least <= sum(stop["minutes"] for stop in stops) <= most


def test_a_stop_opens_with_a_question_and_leaves_out_only_later_steps_of_its_lesson():
    for stop in (it for path in paths().values() for it in stops_of(path)):
        later = [step.id for step in shelf().lesson(stop.lesson).about.step[1:]]
        assert stop.without == [id for id in later if id in stop.without]
        assert (stop.en[0][-1], stop.zh[0][-1]) == ("?", "？")
        assert len(stop.en) == len(stop.zh) > 1


def test_the_short_path_ends_each_topic_with_the_rules_of_its_page():
    closings = [stops_at(shelf(), it.lesson)["short"]["closing"] for it in stops_of(paths()["short"])]
    assert [it["address"] for it in closings if it] == [it.address for it in topics().values()]
    assert stops_at(shelf(), "cap")["short"]["ending"].keys() == set(LANGS)


def test_raft_in_ten_minutes_narrates_a_partition_and_its_healing():
    steps = [step for it in stops_of(paths()["raft"]) for step in it.steps(shelf().lesson(it.lesson))]
    verbs = [command.split()[0] for step in steps for command in step.do]
    assert verbs.index("partition") < verbs.index("heal")


def test_cap_shows_one_store_at_a_time_until_its_challenge():
    assert all(len(step.show) == 1 for step in shelf().lesson("cap").about.step if not step.challenge)


def test_a_lesson_knows_what_follows_it_on_each_path():
    following = {path: stop["next"] for path, stop in stops_at(shelf(), "raft-partition").items()}
    assert following == {"short": "zk-purpose", "raft": ""}
    assert stops_at(shelf(), "saga") == {}


@pytest.mark.parametrize("path", ["short", "zookeeper"])
def test_after_an_optional_lesson_the_path_goes_on_as_it_would_have(path):
    offering, optional = (stops_at(shelf(), it)[path] for it in ("2pc-blocks", "2pc-single-point"))
    assert offering["optional"]["lesson"] == "2pc-single-point"
    assert (optional["follows"], optional["optional"], optional["without"]) == ("2pc-blocks", None, [])
    assert all(optional[key] == offering[key] for key in ("next", "closing", "notes"))


def test_every_lesson_of_the_course_has_a_short_line_to_remember():
    assert lines_to_remember().keys() == {it.parent.name for it in HOME.glob("*/lesson.toml")}
    for name, line in lines_to_remember().items():
        assert len(line["en"].split()) <= 24, name
        assert len(line["zh"]) <= 60, name


def test_a_site_offers_only_the_paths_that_it_has_whole():
    assert offered_paths(shelf()) == paths()
    only = ["raft-election", "raft-replication", "raft-partition", "pigeons"]
    assert list(offered_paths(Shelf(only=only))) == ["raft"]
