"""Unfolds the parts of a plan into the list of its screens."""

from __future__ import annotations

from collections.abc import Sequence
from urllib.parse import urlencode

from msgspec.structs import replace

from app.learn.lessons.shelf import Shelf
from app.sim.errors import Refused, sentence
from app.sim.expectations import end_of
from app.teach.classes.events import Ask
from app.teach.classes.plan import (
    AnyPart,
    BreakPart,
    BuildPart,
    ExperimentPart,
    ExplorePart,
    LessonPart,
    PracticePart,
    QuestionPart,
    ScenarioPart,
    SlidePart,
    VoicesPart,
    question_by_language,
)
from app.teach.classes.practice.dealer import title_of_practice
from app.teach.classes.screen import Clip, Kind, Screen, Screens
from app.teach.classes.slides import title_of_slide
from app.teach.classes.state import Question
from app.teach.lecture.build_screens import build_screens
from app.teach.lecture.experiments import experiment_screens, title_of_experiment
from app.teach.lecture.lesson_screens import lesson_screens
from app.teach.lecture.part_rooms import question_time, scenario_of
from app.teach.lecture.scenario_screens import scenario_screens
from app.texts import LANGS

SINGLE_SCREENS: dict[type, Kind] = {
    SlidePart: "slide", BreakPart: "break", ExplorePart: "explore", VoicesPart: "voices",
}  # fmt: skip


def unfold(parts: Sequence[AnyPart], shelf: Shelf, asked: Sequence[Question] = ()) -> Screens:
    """Return all screens, also the hidden ones. The first is the lobby, which takes the place of a first
    lesson's title. A class without parts shows its room. This runs the lessons, so call it in a thread."""
    screens = [it for number, part in enumerate(parts) for it in screens_of(number, part, shelf, asked)]
    first, *others = screens or [Screen(0, "cluster", "cluster")]
    if first.kind == "title":
        return (replace(first, name="lobby", kind="lobby"), *others)
    return (Screen(0, "lobby", "lobby", title=first.title), first, *others)


def screens_of(number: int, part: AnyPart, shelf: Shelf, asked: Sequence[Question] = ()) -> list[Screen]:
    """Return the screens of one part. If its lesson or scenario has been deleted, the class skips it."""
    try:
        screens, title = _screens_of(number, part, shelf, asked), title_of(part, shelf)
    except Refused:
        return [Screen(number, "cluster", "cluster", is_hidden=True)]
    screens = [replace(it, title=title) for it in screens]
    is_hidden = part.hidden or all(it.is_hidden for it in screens if it.kind != "title")
    return [replace(it, is_hidden=True) for it in screens] if is_hidden else screens


def _screens_of(number: int, part: AnyPart, shelf: Shelf, asked: Sequence[Question]) -> list[Screen]:
    title = title_of(part, shelf)
    match part:
        case LessonPart():
            return lesson_screens(number, part, shelf.run(part.lesson), asked)
        case BuildPart():
            return list(build_screens(number, asked))
        case ScenarioPart():
            screens = scenario_screens(number, part, title)
            return [replace(it, picture=_picture(part, it.clip.end if it.clip else 0)) for it in screens]
        case ExperimentPart():
            return list(experiment_screens(number, part))
        case QuestionPart():
            return _question_screens(number, part, title)
        case PracticePart():
            vote = Screen(number, "vote", "vote", title, question="practice")
            return [vote, replace(vote, name="reveal", kind="reveal")]
    kind = SINGLE_SCREENS[type(part)]
    return [Screen(number, kind, kind, title)]


def _question_screens(number: int, part: QuestionPart, title: dict[str, str]) -> list[Screen]:
    words = question_by_language(part)
    first = next(iter(words.values()))
    vote = Screen(
        number,
        "vote",
        "vote",
        title,
        question=Ask(part.ask, first.text, first.choices, part.truth, words=words),
    )
    reveal = replace(vote, name="reveal", kind="reveal")
    if part.has_scenario:
        config, start = scenario_of(part).config, question_time(part)
        run = Clip(start, end_of(config), config.speed)
        vote = replace(vote, clip=replace(run, end=start), picture=_picture(part, start))
        reveal = replace(reveal, clip=run, picture=_picture(part, run.end))
    reason: dict[str, str] = {lang: text for lang, text in part.explanation.items() if text.strip()}
    why = replace(
        reveal, name="why", kind="explanation", words=reason, clip=reveal.clip and reveal.clip.at_rest
    )
    screens = [vote, reveal, why] if reason else [vote, reveal]
    if part.moment and part.truth is not None:  # a moment's run has no end, so a press marks the answer
        screens.insert(1, replace(reveal, name="run", content={"runGoesOn": True}))
    return screens


def _picture(part: AnyPart, time: int) -> str:
    if isinstance(part, ScenarioPart | QuestionPart) and not part.toml:
        return f"/api/plans/still.svg?{urlencode({'scenario': part.scenario, 'time': time})}"
    return ""


def title_of(part: AnyPart, shelf: Shelf) -> dict[str, str]:
    match part:
        case LessonPart():
            return {lang: texts.title for lang, texts in shelf.lesson(part.lesson).texts.items()}
        case ScenarioPart():
            return dict(scenario_of(part).title)
        case PracticePart():
            return {str(lang): title for lang, title in title_of_practice(part, shelf.folder).items()}
        case BuildPart():
            return {lang: sentence("build.assignment", {}, lang) for lang in LANGS}
        case ExperimentPart():
            return title_of_experiment(part)
        case SlidePart():
            return title_of_slide(part)
        case QuestionPart() | ExplorePart() | VoicesPart() | BreakPart():
            return {lang: text for lang, text in part.text.items() if text.strip()}
