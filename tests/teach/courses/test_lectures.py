"""Each of the twelve weeks is a lecture that fits its time."""

from itertools import takewhile

import pytest

from app.learn.chapters.source import EVENINGS, PATH, chapters
from app.learn.glossary.entries import claims_named
from app.learn.lessons.paths import paths
from app.learn.lessons.shelf import Shelf
from app.learn.topics.source import topics
from app.teach.classes.plan import LessonPart, PracticePart, SlidePart, ready_groups, ready_plans
from app.teach.courses.course_file import ready_courses
from app.teach.lecture.lesson_rooms import steps_between
from app.teach.lecture.minutes import minutes_of
from app.teach.lecture.screens import unfold
from app.texts import LANGS
from tests.limits import report_over

WEEKS = [week.plan for week in ready_courses()["distributed-systems"].weeks]
SHELF = Shelf()
MAX_VOTES = 6
MAX_SLIDE_WORDS = 110


@pytest.mark.parametrize("name", WEEKS)
def test_it_opens_with_its_question_has_definitions_and_closes_with_a_summary(name: str) -> None:
    plan = ready_plans()[name]
    slides = [it for it in plan.parts if isinstance(it, SlidePart)]
    assert (slides[0], slides[-1]) == (plan.parts[0], plan.parts[-1])
    for lang, text in slides[0].text.items():
        assert text.startswith(f"# {plan.title[lang]}\n")
        assert text.endswith(("?", "？"))
    assert any(it.text["en"].startswith("## Definitions") for it in slides)
    assert slides[-1].text["en"].startswith("## Summary")
    for slide in slides:
        report_over(MAX_SLIDE_WORDS, "words", slide.text["en"].split())


@pytest.mark.ci
def test_each_has_few_votes() -> None:
    for name in WEEKS:
        parts = ready_plans()[name].parts
        assert sum(it.kind == "vote" and not it.is_hidden for it in unfold(parts, SHELF)) <= MAX_VOTES, name


@pytest.mark.ci
def test_every_ready_plan_has_time_for_all_its_screens() -> None:
    parts = [(name, it) for name, plan in ready_plans().items() for it in plan.parts]
    assert [(name, it) for name, it in parts if minutes_of(it, SHELF) > it.minutes] == []


def test_a_summary_has_the_words_of_the_topics_page() -> None:
    summary = ready_plans()["16-paxos"].parts[-1]
    assert isinstance(summary, SlidePart)
    for rule in topics()["paxos"].rule.values():
        assert all(f"\n- {rule.name[lang]}" in summary.text[lang] for lang in LANGS)


@pytest.mark.parametrize("name", [it for it in ready_plans() if it not in ready_groups()["zookeeper"]])
def test_no_lesson_is_cut_before_it_comes_to_its_challenge(name: str) -> None:
    for part in (it for it in ready_plans()[name].parts if isinstance(it, LessonPart)):
        lesson = SHELF.lesson(part.lesson)
        told = [step.id for step in takewhile(lambda it: not it.challenge, lesson.about.step)]
        assert set(told) <= set(steps_between(lesson, part)), part.lesson


@pytest.mark.ci
def test_the_week_on_zookeeper_says_what_it_is_and_defines_words_before_it_uses_them() -> None:
    parts = ready_plans()["5-inside-zookeeper"].parts
    screens = [it for it in unfold(parts, SHELF) if not it.is_hidden]
    assert len(screens) < 90
    assert any("ephemeral" in it.words.get("en", "") for it in screens)
    assert [it.step for it in screens if it.step][-1] == "restore"
    for word in ("zxid", "quorum"):
        first = next(it.part for it in screens if word in it.words.get("en", "").lower())
        assert f"**{word}**" in slides_of(parts[:first], "en").lower()


def slides_of(parts, lang: str) -> str:
    return "\n".join(it.text[lang] for it in parts if isinstance(it, SlidePart))


def test_the_week_on_raft_introduces_the_fields_of_its_exercise() -> None:
    before = list(takewhile(lambda it: not isinstance(it, PracticePart), ready_plans()["15-raft"].parts))
    for field in ("prevLogIndex", "prevLogTerm", "leaderCommit"):
        assert all(field in slides_of(before, lang) for lang in LANGS)


@pytest.mark.parametrize("evening", EVENINGS)
def test_an_evenings_plan_has_the_lessons_notes_and_corrections_of_its_chapters(evening: int) -> None:
    parts = ready_plans()[ready_groups()["zookeeper"][evening - 1]].parts
    its = [it for it in chapters().values() if it.evening == evening]
    lessons = [stop.lesson for it in its for stop in paths()[PATH].get(it.id, ())]
    assert [it.lesson for it in parts if isinstance(it, LessonPart)] == lessons
    texts = [note.text for it in its for note in it.note.values()]
    texts += [claim.correction for it in its for claim in claims_named(it.claims)]
    assert [text for text in texts for lang in LANGS if text[lang] not in slides_of(parts, lang)] == []
