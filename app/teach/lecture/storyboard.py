"""The storyboard of a plan, the changes that a teacher makes there, and what is left of a plan after a
class."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from msgspec.structs import replace

from app.learn.lessons.compiled import still_of
from app.learn.lessons.shelf import Shelf
from app.sim.errors import Refused
from app.sim.scenario import catalogue
from app.teach.classes.plan import (
    MAX_PART_MINUTES,
    AnyPart,
    ExperimentPart,
    ExplorePart,
    LessonPart,
    QuestionPart,
    ScenarioPart,
    VoicesPart,
)
from app.teach.classes.position import Position
from app.teach.classes.position_views import card_of
from app.teach.classes.screen import Screen, Screens
from app.teach.lecture.lesson_screens import hideable_in
from app.teach.lecture.minutes import minutes_of
from app.teach.lecture.screens import screens_of


def storyboard_of(parts: Sequence[AnyPart], screens: Screens, shelf: Shelf) -> list[dict[str, Any]]:
    """Return each part with its screens. `estimate` is its length by the rule."""
    return [
        _board_of(part, [it for it in screens if it.part == number], parts, shelf)
        for number, part in enumerate(parts)
    ]


def board_of_part(part: AnyPart, shelf: Shelf) -> dict[str, Any]:
    """Return one part with its screens, wherever it stands in its plan."""
    return _board_of(part, screens_of(0, part, shelf), [part], shelf)


def _board_of(part: AnyPart, screens: list[Screen], parts: Sequence[AnyPart], shelf: Shelf) -> dict[str, Any]:
    return {
        "kind": part.__struct_config__.tag,
        "title": screens[0].title,
        "minutes": part.shown_minutes,
        "estimate": minutes_of(part, shelf),
        "isHidden": part.hidden,
        "hide": part.hide if isinstance(part, LessonPart) else (),
        "screens": [card_of(it, parts) for it in screens if it.kind != "lobby"],
        "still": _still_of(part, screens, shelf),
        "ownRun": _own_run(part),
    }


def _still_of(part: AnyPart, screens: list[Screen], shelf: Shelf) -> str:
    """Return the address of the small still that stands for a lesson or a shipped scenario, or ""."""
    steps = [it.step for it in screens if it.step and not it.is_hidden] or [it.step for it in screens]
    if isinstance(part, LessonPart) and steps[-1]:
        return still_of(shelf.lesson(part.lesson), steps[-1])
    shipped = (it for it in catalogue() if isinstance(part, ScenarioPart) and it.name == part.scenario)
    return next((f"scenarios/{it.protocol}#{it.name}" for it in shipped), "")


def _own_run(part: AnyPart) -> AnyPart | None:
    """Return a part that has only the run which the teacher has brought as a link or a file, if any."""
    match part:
        case ExperimentPart():
            return ExperimentPart(part.moment, minutes=1)
        case QuestionPart() | ExplorePart() if part.moment:
            return ExplorePart(moment=part.moment, minutes=1)
        case QuestionPart() | ScenarioPart() if part.toml:
            return ScenarioPart(toml=part.toml, minutes=1)
    return None


def with_hidden(part: AnyPart, name: str, is_hidden: bool, shelf: Shelf) -> AnyPart:
    """Hide or show a step, vote or challenge, or without a name the whole part. Raises Refused."""
    if not name:
        return replace(part, hidden=is_hidden)
    if not isinstance(part, LessonPart) or name not in hideable_in(shelf.lesson(part.lesson)):
        raise Refused("plan-hide", name=name)
    others = tuple(it for it in part.hide if it != name)
    return _retimed(part, replace(part, hide=(*others, name) if is_hidden else others), shelf)


def with_note(part: AnyPart, screen: str, note: str) -> AnyPart:
    notes = part.notes | {screen: note.strip()}
    return replace(part, notes={name: text for name, text in notes.items() if text})


def _retimed(before: LessonPart, after: LessonPart, shelf: Shelf) -> LessonPart:
    """Change a part's minutes by as much as the rule does, so that a teacher's own margin stays."""
    old, new = (max(1, minutes_of(replace(it, hidden=False), shelf)) for it in (before, after))
    return replace(after, minutes=max(1, min(MAX_PART_MINUTES, before.minutes + new - old)))


def parts_left(at: Position, parts: Sequence[AnyPart], shelf: Shelf) -> tuple[AnyPart, ...]:
    """Return what a class has not come to, from the beginning of the step that it has not finished. There
    is nothing to go on with if it has never begun, or if only the students' questions are left."""
    following = at.following
    if following is None or at.screen.kind == "lobby":
        return ()
    first, *later = parts[following.part :]
    if isinstance(first, LessonPart) and following.step:
        first = _retimed(first, replace(first, first=following.step), shelf)
    left = (first, *later)
    return () if all(it.hidden or isinstance(it, VoicesPart) for it in left) else left
