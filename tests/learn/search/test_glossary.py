"""The glossary is complete, and its links lead where they say."""

import re
from collections import Counter

from app.learn.glossary.entries import addresses, claims, glossary, questions, terms, written_forms
from app.learn.lessons.shelf import Shelf
from app.learn.lessons.terms import key_of, places_of_explanation
from app.sim.scenario import shipped_scenario
from tests.sweeping import for_each

MAX_ANSWER = 500
"""Characters. A result of the search shows the whole answer."""
ON_THE_STAGE = {"a-server-s-name", "a-client-s-name", "apple", "crown", "storerequest"}
"""What lessons introduce of our own picture, and not of the field."""


@for_each("entry", terms())
def test_a_definition_has_two_sentences_in_each_language(entry):
    assert len(re.findall(r"\.(?: |$)", entry.text["en"])) == 2
    assert entry.text["zh"].count("。") == 2
    assert set(entry.name) == {"en", "zh"}


def test_every_term_that_a_lesson_introduces_has_an_entry():
    assert {key_of(term) for term in places_of_explanation()} - {it.id for it in terms()} == ON_THE_STAGE


def test_no_name_belongs_to_two_terms():
    names = Counter(name for it in terms() for name in {n.lower() for n in (*it.name.values(), *it.also)})
    assert [name for name, count in names.items() if count > 1] == []


def test_no_id_or_question_stands_twice():
    assert len(addresses()) == len(terms()) + len(questions()) + len(claims())
    asked = Counter(text for it in questions() for text in it.question.values())
    assert [text for text, count in asked.items() if count > 1] == []


def test_each_question_is_shown_beside_a_term_with_a_short_answer_in_each_language():
    shown = {it["id"] for term in glossary(Shelf()) for it in term["questions"]}
    assert [it.id for it in questions() if it.id not in shown] == []
    assert all(set(it.question) == set(it.answer) == {"en", "zh"} for it in questions())
    assert [it.id for it in questions() if len(it.answer["en"]) > MAX_ANSWER] == []


def test_each_wrong_claim_is_shown_with_its_correction_in_each_language():
    shown = {it["id"] for term in glossary(Shelf()) for it in term["claims"]}
    assert shown == {it.id for it in claims()}
    assert all(set(it.claim) == set(it.correction) == {"en", "zh"} for it in claims())


@for_each("claim", claims())
def test_a_wrong_claim_is_refuted_by_a_run_or_a_source(claim):
    assert shipped_scenario(claim.run).config.expect if claim.run else claim.sources


def test_links_lead_to_steps_that_exist():
    shelf = Shelf()
    shown = {it["id"]: it for term in glossary(shelf) for it in (term, *term["questions"], *term["claims"])}
    steps = {f"/lessons/{it.name}#{step.id}" for it in shelf.course() for step in it.about.step}
    assert {it["step"]["href"] for it in shown.values() if it["step"]} <= steps
    assert [it.id for it in (*terms(), *questions(), *claims()) if it.step and not shown[it.id]["step"]] == []
    assert sum(bool(shown[it.id]["step"] and shown[it.id]["run"]) for it in terms()) >= 120
    assert shown["epoch"]["step"]["href"] == "/lessons/zab-election#epoch"  # from the lesson's declaration


def test_a_link_to_a_known_bug_says_that_it_is_one():
    runs = [it["run"] for term in glossary(Shelf()) for it in term["questions"] if it["run"]]
    titles = {run["title"]["en"] for run in runs if run["href"].endswith("=length-only-log-check&say=1")}
    assert titles == {"The bug “The longer log wins”"}


def test_a_site_with_few_lessons_links_only_to_those():
    shown = glossary(Shelf(only=["raft-election"]))
    assert {term["step"]["href"].partition("#")[0] for term in shown if term["step"]} == {
        "/lessons/raft-election"
    }


def test_common_words_open_no_definition():
    words = written_forms()
    assert words["任期"] == words["term"] == "term"
    assert "client" not in words
