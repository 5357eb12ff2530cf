"""Every lesson that comes with the program is right, in both languages, and takes three to seven minutes; the
story that opens the course takes less, and ten tasks in the shell take more."""

import re
from dataclasses import replace
from functools import cache

import pytest

from app.learn.lessons.check import check, minutes
from app.learn.lessons.lesson import FILE, HOME, USAGE, read_lesson
from app.learn.lessons.runner import Run, Watch, try_solution
from app.sim.config_parts import Step
from app.texts import LANGS, catalogue
from tests.sweeping import for_each, sampled

COURSE = sorted(file.parent for file in HOME.glob(f"*/{FILE}"))
EXAM = sorted(file.parent for file in (HOME.parent / "exam").glob(f"*/{FILE}"))
TAKE = {"the-shop": (1, 3), "zk-drill": (10, 16)}
"""Other lengths, in minutes."""
read = cache(read_lesson)
CHINESE = re.compile(r"[\u4e00-\u9fff]")
LEADS = re.compile(r"\b(leads|led by)\b|领导(?!者)")


@pytest.mark.parametrize("folder", sampled(COURSE, 10), ids=lambda folder: folder.name)
def test_a_lesson_of_the_course_is_right(folder) -> None:  # type: ignore[no-untyped-def]
    run, problems = check(folder)
    assert [str(problem) for problem in problems] == []
    assert run is not None
    assert run.lesson.about.part, "the course has parts"
    least, most = TAKE.get(folder.name, (3, 7))
    assert least <= round(minutes(run.lesson), 1) <= most
    for lang in LANGS:
        texts = run.lesson.texts[lang]
        for span in run.spans:
            predict = texts.step[span.step.id].predict
            if predict and span.step.predict and not span.step.predict.chance:
                assert span.answer not in predict.why, "why it is wrong is not said of what came true"
        assert all(step.notes for step in texts.step.values()), "for whoever teaches with it"
        said = [
            texts.title,
            texts.summary,
            *(t for s in texts.step.values() for t in s.by_key().values() if t),
        ]
        for text in said:
            tag = re.fullmatch(r"[\w\d ./+=<>–-]*", text)  # a name, a number
            assert tag or bool(CHINESE.search(text)) == (lang == "zh"), f"{lang}: {text}"
    who_lets_the_moment_pass_is_told_so(run)
    a_running_clock_leaves_time_for_each_command(run)


def a_running_clock_leaves_time_for_each_command(run: Run) -> None:
    """The first command starts the clock, and a learner needs some three seconds for the next. A challenge
    that cannot be solved like that must have `paused = true`."""
    gap = f"{round(run.lesson.config.speed * 3_000_000)}us"
    for span in run.spans:
        challenge = span.step.challenge
        if challenge is None or challenge.paused or "deliver" in challenge.allow:
            continue
        slowly: list[Step] = []
        for part in challenge.solution:
            after = gap if slowly and part.after == "0ms" else part.after
            slowly.append(Step(when=part.when, after=after, do=part.do[:1]))
            slowly += [Step(after=gap, do=[text]) for text in part.do[1:]]
        step = span.step.model_copy(update={"challenge": challenge.model_copy(update={"solution": slowly})})
        assert try_solution(run, replace(span, step=step)).is_met, step.id


def who_lets_the_moment_pass_is_told_so(run: Run) -> None:
    """After three seconds in which nobody acts, the solution still works, or the way back is offered."""
    for span in (span for span in run.spans if span.step.challenge):
        watch = Watch(run, span.step)
        until = watch.sim.now + 3_000_000
        while watch.sim.now < until and watch.sim.step(until):
            watch.judge()
        watch.wait(until)
        assert watch.reached is None
        offered = watch.way_back(run.line.journal[: len(watch.journal)])
        if offered is None:
            late = [Step(after="3s", do=[]), *span.step.challenge.solution]
            challenge = span.step.challenge.model_copy(update={"solution": late})
            later = replace(span, step=span.step.model_copy(update={"challenge": challenge}))
            assert try_solution(run, later).is_met, span.step.id
        else:
            assert offered == span.end


@for_each("folder", [*COURSE, *EXAM], sample=10)
def test_a_first_step_does_not_say_who_leads_before_anybody_does(folder) -> None:  # type: ignore[no-untyped-def]
    """Its caption is read before the step is played."""
    lesson = read(folder)
    first = lesson.about.step[0]
    if first.until is not None:
        for texts in lesson.texts.values():
            assert not LEADS.search(texts.step[first.id].caption)


def test_no_two_lessons_have_the_same_place() -> None:
    places = [(a.part, a.place) for a in (read(folder).about for folder in COURSE)]
    assert len(set(places)) == len(places)


def test_every_command_that_a_challenge_can_allow_has_words() -> None:
    keys = {f"lesson.do.{verb}" for verb in USAGE}
    for lang in LANGS:
        assert keys - catalogue(lang, "lessons").keys() == set()
