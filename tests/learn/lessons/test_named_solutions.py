"""Every solution that a hint or a teacher's note names is played, in the course, the exam and the rounds.

A hint that names the buttons and clicks of the challenge's own solution needs nothing more. Other hints, and
notes, are written as commands in `solutions.toml`."""

import re
from functools import cache

import pytest

from app.learn.lessons.lesson import FILE, HOME, read_lesson
from app.learn.lessons.runner import run_lesson
from app.learn.lessons.words import spoken_text
from app.texts import LANGS, catalogue
from tests.learn.lessons.named_solutions import QUOTED, as_pressed, buttons_in, commands_in, play, read_claims
from tests.sweeping import for_each

LESSONS = {it.parent.name: read_lesson(it.parent) for it in sorted(HOME.parent.glob(f"*/*/{FILE}"))}
TASKS = [f"{name}/{step.id}" for name, it in LESSONS.items() for step in it.about.step if step.challenge]
CLAIMS = read_claims()
NAMES_A_WAY = re.compile(
    r"\b(solutions?|ways|(one|other) way (to|is)|works|four work|(is|are|not) enough|easiest|won't do"
    r"|doesn't help|can also|if you (crash|drop|cut)|try (for|the|all))\b",
    re.IGNORECASE,
)
"""The words with which notes say that something solves a challenge, or does not."""
INSTRUCTS = re.compile(
    r"(^|\. |, |Then )(press|click|type|crash|let|hold|set|add|create|drop|cut)\b", re.IGNORECASE
)


@cache
def run_of(name):
    return run_lesson(LESSONS[name])


def span_of(task):
    name, step = task.split("/")
    return run_of(name), next(span for span in run_of(name).spans if span.step.id == step)


def words_of(task, lang="en"):
    name, step = task.split("/")
    return LESSONS[name].texts[lang].step[step]


def is_claimed(task, text):
    """Whether an entry quotes a part of the text, or all of it."""
    return any(it.says in text or text in it.says for it in CLAIMS if it.task == task)


@pytest.mark.parametrize("claim", CLAIMS, ids=lambda it: f"{it.task}: {it.says[:30]}")
def test_what_a_hint_or_note_names_is_played(claim):
    words = words_of(claim.task)
    assert any(claim.says in spoken_text(text) for text in (words.notes, *words.challenge.hints))
    assert claim.works or claim.fails
    run, span = span_of(claim.task)
    assert [way for way in claim.works if not play(run, span, way, claim.then)] == []
    assert [way for way in claim.fails if play(run, span, way, claim.then)] == []


@pytest.mark.ci
@for_each("task", TASKS)
def test_the_last_hint_is_played(task):
    """It is shown after two lost attempts, so it has to work."""
    run, span = span_of(task)
    challenge, texts = span.step.challenge, words_of(task).challenge
    hint = spoken_text(texts.hints[-1])
    if is_claimed(task, hint) or (task.startswith("exam-") and not INSTRUCTS.search(hint)):
        return
    assert commands_in(hint, challenge, texts) == as_pressed(challenge), f"add it to solutions.toml: {hint}"
    assert play(run, span, [part.model_dump(exclude_none=True) for part in challenge.solution])


@for_each("task", TASKS)
def test_a_note_that_names_a_solution_has_an_entry(task):
    sentences = re.split(r"(?<=[.?]) (?=[A-Za-z])", spoken_text(words_of(task).notes))
    assert [it for it in sentences if NAMES_A_WAY.search(it) and not is_claimed(task, it)] == []


@for_each("task", TASKS)
def test_hints_name_buttons_that_exist_and_the_same_ones_in_each_language(task):
    named = []
    for lang in LANGS:
        texts, shared = words_of(task, lang).challenge, catalogue(lang, "lessons")
        labels = {
            *map(spoken_text, texts.moves.values()),
            shared["lesson.moves.step"],
            shared["lesson.moves.wait"],
        }
        pressed = [hint for hint in map(spoken_text, texts.hints) if re.search(r"[Pp]ress|按", hint)]
        assert {it for hint in pressed for it in QUOTED.findall(hint)} <= labels
        named.append([buttons_in(hint, texts) for hint in texts.hints])
    assert named[0] == named[1]
