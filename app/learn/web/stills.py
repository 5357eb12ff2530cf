"""What stands in for a run that is not played: before its scripts have come, without them, in feeds, and
where somebody pastes its address. The process that draws does this (app/jobs/queue.py)."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any, Literal, NamedTuple

from app.learn.lessons.compiled import lesson_as_json
from app.learn.lessons.moments import stills_of_lesson
from app.learn.lessons.runner import Run
from app.learn.shop.poster import poster
from app.learn.tasks.challenge import run_of_lesson
from app.pictures.painted import png
from app.pictures.picture import PHONE_TYPE_PX, Moment, Part, Size, Theme, Word, drawing, picture
from app.pictures.recordings import recording_at
from app.pictures.small import sheet_of
from app.pictures.styles import with_font
from app.rendering.stills import EXACT, Place, Stage, mark_words
from app.sim.errors import Refused, find
from app.sim.previews import preview, scenario_run
from app.sim.scenario import shipped_scenario
from app.sim.units import FACTORS, micros
from app.texts import LANGS, Lang
from protocols.registry import PROTOCOLS

SIZE = Size(960, 600)
SHARP = 1.25
"""Points of a PNG for each pixel: 1200 × 750, which sites that unfold addresses like."""
FRAME = Stage(Size(720, 335), 4, 0, type_px=14)
"""In a frame of the usual size."""
STAGES: dict[Place, Stage] = {
    "wide": Stage(Size(1366, 491), 14, 10),
    "phone": Stage(Size(390, 448), 4, 2, type_px=PHONE_TYPE_PX),
}
"""Of a lesson."""


class StillAddress(NamedTuple):
    """A lesson, a scenario or a protocol, by name; `moment` is a step of the lesson, or seconds of
    the run."""

    lesson: str = ""
    scenario: str = ""
    protocol: str = ""
    moment: str = ""
    challenge: str = ""
    """The step of the lesson that has it."""


class Lessons(NamedTuple):
    """The place where the process finds the lesson that was asked for. What it has drawn of another `version`
    does not count."""

    folder: Path | None = None
    """Of this server's own lessons."""
    brought: str = ""
    """A visitor's lesson, as it is kept."""
    version: str = ""


class Still(NamedTuple):
    moment: Moment
    caption: dict[Lang, list[Word]] | None = None
    """Else the stage has its own words for it."""
    part: Part = "either"


def draw_picture(
    lessons: Lessons,
    asked: StillAddress,
    lang: Lang,
    theme: Theme,
    kind: Literal["svg", "png"],
    has_caption: bool = True,
) -> bytes:
    """Draw the moment that was asked for, or else one halfway through. Raises Refused if there is none."""
    if svg := _of_shop(lessons, asked, lang, theme):
        return png(svg) if kind == "png" else with_font(svg).encode()
    it = _still(lessons, asked)
    said = it.caption[lang] if it.caption else None
    svg = picture(it.moment, lang, theme, SIZE, has_caption, said, it.part)
    return png(svg, SHARP) if kind == "png" else with_font(svg).encode()


def _of_shop(lessons: Lessons, asked: StillAddress, lang: Lang, theme: Theme) -> str | None:
    """Return the poster of the challenge that was asked for, or of a lesson's first, if it is in the shop."""
    if not asked.lesson or (asked.moment and not asked.challenge):
        return None
    run = run_of_lesson(lessons.folder, asked.lesson, lessons.brought)
    steps = [it.id for it in run.lesson.about.step if it.challenge and it.challenge.shop]
    step = next((it for it in steps if asked.challenge in ("", it)), None)
    return step and poster(run, step, lang, theme)


def draw_frame(lessons: Lessons, asked: StillAddress, lang: Lang) -> bytes:
    """Draw what a frame shows first, as static/js/figure/player/tape.js finds it, for a page that has
    a frame's styles. Raises Refused."""
    it = _beginning(lessons, asked)
    drawn = drawing(it.moment, lang, *FRAME._replace(part=it.part))
    words = mark_words(it.caption[lang] if it.caption else drawn.words)
    return f'<div class="stage">{drawn.svg}</div><div class="e-words"><p>{words}</p></div>'.encode()


def draw_lesson(lessons: Lessons, name: str, lang: Lang, place: Place) -> bytes:
    """Draw what a lesson's page shows until its scripts have loaded. Raises Refused."""
    about = run_of_lesson(lessons.folder, name, lessons.brought).lesson.about
    it = _of_lesson(lessons, name, about.step[0].id)
    stage = STAGES[place]._replace(part=it.part)
    return EXACT.sub(r"\1", drawing(it.moment, lang, *stage).svg).encode()


def draw_small_stills(lessons: Lessons, name: str) -> bytes:
    """Draw the small stills of a lesson and its steps. Raises Refused."""
    return sheet_of(stills_of_lesson(run_of_lesson(lessons.folder, name, lessons.brought))).encode()


# -- moments ---------------------------------------------------------------------------------------------


def _still(lessons: Lessons, asked: StillAddress) -> Still:
    if asked.lesson and asked.challenge:
        return _of_challenge(lessons, asked.lesson, asked.challenge)
    if asked.lesson:
        return _of_lesson(lessons, asked.lesson, asked.moment)
    if asked.scenario:
        run = json.loads(scenario_run(shipped_scenario(asked.scenario).name))
        return _of_run(run, _microseconds(asked.moment))
    find(asked.protocol, PROTOCOLS, "unknown-service")
    return _of_run(json.loads(preview(asked.protocol)), None, asked.protocol)


def _beginning(lessons: Lessons, asked: StillAddress) -> Still:
    """Return the moment that was asked for, or else the first one with words."""
    if asked.lesson and not asked.challenge:
        about = run_of_lesson(lessons.folder, asked.lesson, lessons.brought).lesson.about
        return _of_lesson(lessons, asked.lesson, asked.moment or about.step[0].id)
    if not asked.scenario:
        return _still(lessons, asked)
    run = json.loads(scenario_run(shipped_scenario(asked.scenario).name))
    said = next((event[1] for event in run["events"] if event[2] == "say"), 0)
    return _of_run(run, _microseconds(asked.moment) if asked.moment else said)


def _of_lesson(lessons: Lessons, name: str, step: str) -> Still:
    run = run_of_lesson(lessons.folder, name, lessons.brought)
    steps = lesson_as_json(run)["steps"]
    if step:
        run.lesson.step(step)
    # The picture shows a step's first moment. So prefer a step with a question: the question fits that
    # moment, whereas a caption may describe events that have not happened yet.
    questions = [it for it in steps if it["predict"] and it["predict"]["question"]["en"]]
    usual = questions or steps
    told = next((it for it in steps if it["id"] == step), usual[len(usual) // 2])
    asks = told in questions
    still = _still_at(run, told, told["start"], told["predict"]["question"] if asks else told["caption"])
    hide = [*told["hide"], *told["concealed"]]
    return still._replace(moment=still.moment._replace(asks=asks, hide=hide))


def _of_challenge(lessons: Lessons, name: str, step: str) -> Still:
    """Return a picture of the cluster at the moment when the step's challenge begins."""
    run = run_of_lesson(lessons.folder, name, lessons.brought)
    if run.lesson.step(step).challenge is None:
        raise Refused("no-challenge", name=step)
    told = next(it for it in lesson_as_json(run)["steps"] if it["id"] == step)
    return _still_at(run, told, told["end"], told["challenge"]["dare"])


def _still_at(run: Run, told: dict[str, Any], at: dict[str, int], words: dict[str, Any]) -> Still:
    """Return a moment of a step as a still, with these words."""
    sim = run.line.simulation_at(at["seq"], at["time"])
    recording = recording_at(run.line, sim, told["picture"]) | {"speed": told["speed"]}
    said = {lang: [_word(part) for part in words[lang]] for lang in LANGS}
    moment = Moment(
        recording, sim.seq, told["show"][0], sim.now, told["plain"], told["hide"], fields=told["fields"],
        lanes=told["lanes"], topics=told["topics"],
        named=[part[1:3] for part in words["en"] if not isinstance(part, str)],
    )  # fmt: skip
    return Still(moment, said, "board" if told["panel"] == "logs" else "ring")


def _word(part: Any) -> Word:
    return Word(part, "") if isinstance(part, str) else Word(part[0], f"word {part[1]}")


def _microseconds(text: str) -> int | None:
    """Return the microseconds of a number of seconds, or of a duration with its unit. Raises Refused for
    anything else."""
    try:
        return round(float(text) * FACTORS["s"]) if text else None
    except ValueError, OverflowError:
        return micros(text[:20])


def _of_run(run: dict[str, Any], time: int | None, service: str = "") -> Still:
    events = run["events"]
    if time is None:
        time = events[len(events) // 2][1]
    if not 0 <= time <= run["now"]:
        raise Refused("no-such-moment")
    seq = next((event[0] for event in reversed(events) if event[1] <= time), run["view"]["seq"])
    spoken = next((event[6][0] for event in reversed(events) if event[0] <= seq and event[2] == "say"), None)
    said = spoken and {lang: [Word(spoken[lang], "")] for lang in LANGS}
    return Still(Moment(run, seq, service or next(iter(run["services"])), time), said)
