"""A lesson as pages and classes are given it: each step with its span, its words in pieces, what is asked,
and what came true. `docs/reference/lessons.md` describes it.
"""

from __future__ import annotations

from dataclasses import asdict
from typing import Any

from app.learn.lessons import exam
from app.learn.lessons.check import minutes
from app.learn.lessons.lesson import Challenge, Lesson, Step
from app.learn.lessons.runner import Moment, Run, Span, play_solution
from app.learn.lessons.terms import assumed_terms, known_messages
from app.learn.lessons.words import StepTexts, parts, resolve_reference, spoken_text
from app.sim.describe import describe_services
from app.sim.errors import Refused
from app.sim.references import ONLY_IF_NAMED, TOPICS, ZNODE_FIELDS
from app.sim.timeline import Timeline, origin_view, plain_view
from app.sim.trace import encode
from app.sim.units import micros
from app.texts import LANGS, Lang, catalogue

WATCHED, SEEN = 6_000_000, 1_500_000
"""Microseconds for which somebody watches a run that is left alone, and a goal that is reached."""
OF_MACHINES = ("crash", "restart", "pause", "resume")
OF_NETWORK = ("partition", "cut", "mend", "heal")


def lesson_summary(lesson: Lesson) -> dict[str, Any]:
    """Return a lesson's entry in the table of contents. The lesson need not be run for it."""
    return {
        "name": lesson.name,
        "part": lesson.about.part,
        "own": lesson.is_custom,
        "languages": lesson.languages,
        "title": {lang: lesson.texts[lang].title for lang in LANGS},
        "summary": {lang: lesson.texts[lang].summary for lang in LANGS},
        "services": lesson.config.services,
        "minutes": max(1, round(minutes(lesson))),
        "steps": [step.id for step in lesson.about.step],
        "predictions": [step.id for step in lesson.about.step if step.predict],
        "challenges": [step.id for step in lesson.about.step if step.challenge],
    }


def still_of(lesson: Lesson, step: str = "") -> str:
    """Return the address of the small still of a lesson or a step (app/rendering/moments.py)."""
    if lesson.is_custom:
        return f"/api/lessons/{lesson.name}/stills#{step}"
    return f"steps/{lesson.name}#{step}" if step else f"lessons#{lesson.name}"


def lesson_as_json(run: Run) -> dict[str, Any]:
    """Return the lesson as its page needs it, without the events of its run."""
    lesson = run.lesson
    return lesson_summary(lesson) | {
        "version": lesson.version,
        "speed": lesson.config.speed,
        "breaks": run.broken_laws,
        "plain": lesson.about.plain,
        "terms": [] if lesson.is_custom else assumed_terms(lesson),
        "steps": [_step(run, span) for span in run.spans],
        "shop": lesson.about.shop is not None,
    }


def recording(run: Run) -> bytes:
    """Return the run as JSON that a browser plays, in the same form as `app.sim.previews` gives a protocol's
    run."""
    config, line = run.lesson.config, run.line
    fields = {
        "config": config.model_dump(mode="json", by_alias=True),
        "services": describe_services(config),
        "view": origin_view(config),
        "events": line.events(1, line.head),
        "marks": line.marks(),
        "now": line.time,
    }
    return encode(fields)


def left_alone(run: Run, span: Span) -> bytes:
    """Return how the run continues after a step if the student does nothing, in the form of
    `lesson_as_json`. It shows the problem of a challenge, and never its solution."""
    line = run.line.fork(span.end.seq, span.end.time)
    line.advance(span.end.time + round(WATCHED * run.lesson.speed_of(span.step)))
    return _branch_after_step(run, span, line)


def solution(run: Run, span: Span) -> bytes:
    """Return a run that meets the step's challenge, in the form of `lesson_as_json`. Raises Refused
    if the step has none."""
    if span.step.challenge is None:
        raise Refused("no-challenge", name=span.step.id)
    line = play_solution(run, span)
    line.advance(line.time + round(SEEN * run.lesson.speed_of(span.step)))
    return _branch_after_step(run, span, line)


def _branch_after_step(run: Run, span: Span, line: Timeline) -> bytes:
    """Return what the branch `line` has after the step's end, as JSON that a browser plays."""
    fields = {
        "services": describe_services(run.lesson.config),
        "view": plain_view(run.line.simulation_at(span.end.seq, span.end.time)),
        "events": line.events(span.end.seq + 1, line.head),
        "now": line.time,
        "speed": run.lesson.speed_of(span.step),
    }
    return encode(fields)


def _step(run: Run, span: Span) -> dict[str, Any]:
    lesson, step = run.lesson, span.step
    texts = {lang: lesson.texts[lang].step[step.id] for lang in LANGS}
    compiled: dict[str, Any] = {
        "id": step.id,
        "start": {"seq": span.start.seq, "time": span.start.time},
        "end": {"seq": span.end.seq, "time": span.end.time},
        "speed": lesson.speed_of(span.step),
        "freeze": step.freeze,
        "plain": lesson.about.plain,
        "letters": known_messages(lesson, step),
        "do": step.do,
        **direction_of(lesson, span),
        "show": step.show or lesson.config.services[:1],
        "caption": _text_in_pieces(lesson, texts, "caption"),
        "after": _text_in_pieces(lesson, texts, "after"),
        "notes": {lang: spoken_text(texts[lang].notes) for lang in LANGS},
        "predict": _predict(lesson, span, texts),
        "challenge": _challenge(lesson, step.challenge, texts),
    }
    return compiled | {
        "picture": picture_of(compiled),
        "lanes": lanes_of(run, step),
        "stretches": [*map(asdict, span.stretches)],
        "planned": planned_in(run, span),
    }


def planned_in(run: Run, span: Span) -> list[str]:
    """Return the faults and repairs that a step's question announces, as commands with the machines' names.
    A timer that is made to run out is left out, and so is an exam's solution: they give the answer away."""
    step = span.step
    if step.predict is None or not step.do or run.lesson.name in exam.tasks():
        return []
    events = run.line.events(span.start.seq + 1, span.end.seq)
    commands = {it.seq for it in events if it.kind == "command"}
    machines = {it.node: it.kind for it in events if it.kind in OF_MACHINES and it.cause in commands}
    network = [text for text in step.do if text.split()[0] in OF_NETWORK]
    if "heal" in network and not _is_cut(run, span.start):  # it only ends rules that drop messages
        network.remove("heal")
    return [f"{verb} {name}" for name, verb in machines.items()] + network


def _is_cut(run: Run, moment: Moment) -> bool:
    network = plain_view(run.line.simulation_at(moment.seq, moment.time))["network"]
    return bool(network["groups"] or network["cut"])


def direction_of(lesson: Lesson, span: Span) -> dict[str, Any]:
    """Return what the figure shows during a step, as static/js/figure/beats.js reads it."""
    step = span.step
    topics = [it for it in TOPICS if it not in ONLY_IF_NAMED] if step.topics is None else step.topics
    return {
        "focus": _objects(lesson, step.focus),
        "panel": step.panel,
        "hide": hidden_in(lesson, step),
        "beats": _beats(lesson, span, {lang: lesson.texts[lang].step[step.id] for lang in LANGS}),
        "concealed": step.predict.hide if step.predict else [],
        "topics": [topic for topic in topics if topic not in ZNODE_FIELDS],
        "fields": [topic for topic in topics if topic in ZNODE_FIELDS],
        "stress": {key: found for key, names in step.stress if (found := _stressed(step, names))},
    }


def lanes_of(run: Run, step: Step) -> dict[str, Any] | None:
    """Return the virtual time from which a step draws its clients' lanes, and the model that judges them."""
    if step.lanes is None:
        return None
    first = next(span for span in run.spans if span.step.id == (step.lanes.since or step.id))
    return {"since": first.start.time, "model": step.lanes.model}


def picture_of(step: dict[str, Any]) -> str:
    """Return "tree" for a compiled step about znodes that points at nothing of the ring or the board."""
    passages = [step, *step["beats"]]
    has_board = step["panel"] == "shell" and any("board" not in it["hide"] for it in passages)
    if step["panel"] not in ("znodes", "shell") or list(step["show"]) != ["zookeeper"] or has_board:
        return ""
    sentences = [step["after"], *(it["caption"] for it in passages)]
    named = [part[1:] for it in sentences for part in it["en"] if not isinstance(part, str)]
    for kind, names in (*named, *(thing for it in passages for thing in it["focus"])):
        is_undrawn = kind == "message" and not set(names) <= {"WatchedEvent", "Call", "Reply"}
        if is_undrawn or kind in ("board", "link", "era", "measure"):
            return ""
    return "tree"


def _stressed(step: Step, names: list[str]) -> list[str]:
    """Return what a sentence stresses. A step without `topics` may be about anything, also about timers."""
    return ["timers", *names] if step.topics is None and "timers" not in names else names


def hidden_in(lesson: Lesson, step: Step) -> list[str]:
    """Return the parts of the figure that are hidden when the step begins."""
    steps = lesson.about.step
    said = [hide for it in steps[: steps.index(step)] for hide in (it.hide, *(beat.hide for beat in it.beat))]
    return next((hide for hide in reversed([*said, step.hide]) if hide is not None), [])


def _beats(lesson: Lesson, span: Span, texts: dict[Lang, StepTexts]) -> list[dict[str, Any]]:
    """Return the step's beats. Each keeps the focus and the hidden parts that it does not change."""
    found = []
    focus, hide = span.step.focus, hidden_in(lesson, span.step)
    for number, (beat, start) in enumerate(zip(span.step.beat, span.beats, strict=False), start=1):
        focus = focus if beat.focus is None else beat.focus
        hide = hide if beat.hide is None else beat.hide
        found.append(
            {
                "start": {"seq": start.seq, "time": start.time},
                "focus": _objects(lesson, focus),
                "hide": hide,
                "caption": _text_in_pieces(lesson, texts, f"beats.{number}"),
                "stress": {"caption": _stressed(span.step, beat.stress)},
            }
        )
    return found


def _objects(lesson: Lesson, refs: list[str]) -> list[list[Any]]:
    return [[*resolve_reference(ref, lesson.config)] for ref in refs]


def _text_in_pieces(lesson: Lesson, texts: dict[Lang, StepTexts], key: str) -> dict[str, Any]:
    return {lang: parts(texts[lang].by_key().get(key, ""), lesson.config) for lang in LANGS}


def _predict(lesson: Lesson, span: Span, texts: dict[Lang, StepTexts]) -> dict[str, Any] | None:
    if span.step.predict is None:
        return None

    def choice(name: str) -> dict[str, Any]:
        endpoint = name in (*lesson.config.nodes, *lesson.config.clients)
        words = _text_in_pieces(lesson, texts, f"predict.choices.{name}")
        return {
            "id": name,
            "endpoint": endpoint,
            "words": {lang: said or [name] for lang, said in words.items()},
            "why": _text_in_pieces(lesson, texts, f"predict.why.{name}"),
        }

    return {
        "question": _text_in_pieces(lesson, texts, "predict.question"),
        "choices": [choice(name) for name in span.step.predict.choices],
        "answer": span.answer,
        "chance": span.step.predict.chance,
        "reveal": _text_in_pieces(lesson, texts, "predict.reveal"),
    }


def _challenge(
    lesson: Lesson, challenge: Challenge | None, texts: dict[Lang, StepTexts]
) -> dict[str, Any] | None:
    if challenge is None:
        return None
    hints = [key for key in texts[LANGS[0]].by_key() if key.startswith("challenge.hints.")]
    return {
        "task": _text_in_pieces(lesson, texts, "challenge.task"),
        "hints": [_text_in_pieces(lesson, texts, key) for key in hints],
        "done": _text_in_pieces(lesson, texts, "challenge.done"),
        "dare": {lang: [dare_text(lesson, texts[lang], lang)] for lang in LANGS},
        "allow": challenge.allow,
        "most": challenge.most,
        "solution": [{"when": part.when, "after": part.after, "do": part.do} for part in challenge.solution],
        "paused": challenge.paused or "deliver" in challenge.allow,
        "click": challenge.click,
        "moves": [
            {
                "id": name,
                "do": move.do,
                "words": _text_in_pieces(lesson, texts, f"challenge.moves.{name}"),
                "isConditional": move.if_ is not None,
            }
            for name, move in challenge.moves.items()
        ],
        "stepped": challenge.stepped,
        "remarks": {
            name: _text_in_pieces(lesson, texts, f"challenge.remarks.{name}") for name in challenge.remarks
        },
        "shell": challenge.shell,
        "stride": micros(challenge.stride or "0ms"),
        "missed": _text_in_pieces(lesson, texts, "challenge.missed"),
    }


def dare_text(lesson: Lesson, texts: StepTexts, lang: Lang) -> str:
    """Return the text that is sent to others with a challenge. An author need not write one: without it, the
    text is made from the lesson's title."""
    own = texts.challenge.dare if texts.challenge else ""
    return spoken_text(own) or catalogue(lang, "lessons")["lesson.dare.other"].format(
        title=lesson.texts[lang].title
    )
