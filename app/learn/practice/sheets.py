"""What the practice page is sent, as JSON. Apart from `overview`, these are jobs for the work queue."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from typing import Any

from msgspec import Raw
from msgspec.json import decode, encode

from app.learn.practice.drafts import Reading, differs, lines_to_rewrite, read_text, unread_sentences
from app.learn.practice.exercises import Exercise, cycle_of, generate, solve_draft, solve_reading, solve_text
from app.learn.practice.form import Draft
from app.learn.practice.frames import Pictured, Staged, config_of, frames_of, headed
from app.learn.practice.kind import Kind, WrongRule
from app.learn.practice.names import renamed
from app.learn.practice.recognising import recognise
from app.learn.practice.registry import KINDS, kind_named
from app.learn.practice.text import Text, say
from app.learn.practice.typed.transcripts import parts_of
from app.learn.practice.versions import FIRST, LATEST, named
from app.sim.errors import Refused
from app.sim.previews import full_run

Source = int | str | Draft
"""A seed, a typed question, or one from the editor."""
STARTER_VARIANTS = 3
"""A static site stores so many questions for each difficulty and target, to ask before Python has started."""


def overview() -> list[dict[str, Any]]:
    """Describe every skill."""
    return [
        {
            "name": kind.name,
            "topic": kind.topic,
            **{part: say(f"{kind.name}.{part}") for part in ("title", "called", "summary", "syntax")},
            "rules": [{"name": it.name, "title": say(f"{kind.name}.rule.{it.name}")} for it in kind.rules],
            "starters": STARTER_VARIANTS * cycle_of(kind, LATEST),
            "generator": LATEST,
            "since": kind.since,
        }
        for kind in KINDS.values()
    ]


def wrong_rules() -> list[dict[str, Any]]:
    """Describe every skill with its wrong rules, each with the diagnosis that states the right one."""

    def describe(kind: str, rule: WrongRule[Any]) -> dict[str, Any]:
        key = f"{kind}.rule.{rule.name}"
        return {
            "name": rule.name,
            "title": say(key),
            "diagnosis": say(f"{key}.diagnosis"),
            "lesson": rule.lesson,
        }

    return [
        skill | {"rules": [describe(name, rule) for rule in KINDS[name].rules]}
        for name, skill in zip(KINDS, overview(), strict=True)
    ]


def starter_addresses() -> Iterator[str]:
    for name, kind in KINDS.items():
        for seed in range(STARTER_VARIANTS * cycle_of(kind, LATEST)):
            yield f"/api/practice/{name}/{seed}?generator={LATEST}"


def sheet(kind: str, source: int | str, version: int = FIRST) -> bytes:
    """Return the question of a seed, or a typed one, together with its key."""
    exercise = _exercise(kind, source, version)
    text = exercise.kind.format(exercise.given)
    draft = read_text(exercise.kind, source if isinstance(source, str) else text).draft
    return encode(_sheet(exercise) | _editor(exercise.kind, draft))


def _editor(kind: Kind[Any], draft: Draft) -> dict[str, Any]:
    """`siblings` are the other kinds that ask about the same board."""
    layout = kind.form.layout()
    same = [it.name for it in KINDS.values() if it is not kind and it.form.layout().shape == layout.shape]
    return {"layout": layout, "draft": draft, "siblings": same}


def _sheet(exercise: Exercise) -> dict[str, Any]:
    return {
        "kind": exercise.kind.name,
        "seed": exercise.seed,
        "fingerprint": exercise.fingerprint,
        "text": exercise.kind.format(exercise.given),
        "question": exercise.question,
        "key": exercise.key,
    } | named(exercise.version)


def edited(name: str, source: str | Draft) -> bytes:
    """Return what the editor shows: the draft, the words that were not read, and the `sheet` with the answer
    or else the `problem`. `isDoubt` says that the draft may not be what the text asks, and `prompt` is
    then what the draft asks. With `needsCheck`, the answer waits until the board is confirmed.
    `objections` has the reasons other than unread words, and `findings` what no field of the sheet asks.
    With `needsEdit` the draft is known to differ from the text. `quotes` are whole sentences or lines."""
    kind = kind_named(name)
    reading = read_text(kind, source) if isinstance(source, str) else Reading(source, [], None)
    shown = _editor(kind, reading.draft) | {"unread": reading.unread, "isTranscript": reading.is_transcript}
    shown["needsCheck"] = reading.needs_check
    if isinstance(source, str) and differs(kind, reading, source):
        shown |= {"needsCheck": True, "needsEdit": True, "quotes": lines_to_rewrite(kind, reading, source)}
    elif isinstance(source, str):
        shown["quotes"] = unread_sentences(reading, source)
    if reading.doubt:
        with suppress(Refused):
            shown["prompt"] = solve_draft(name, reading.draft).question.prompt
        objections = [_problem(it)["problem"] for it in reading.objections]
        return encode(shown | _problem(reading.doubt) | {"isDoubt": True, "objections": objections})
    try:
        exercise = solve_reading(name, reading)
    except Refused as refused:
        return encode(shown | _problem(refused))
    alone: dict[str, Any] = {"siblings": []} if kind.variant_of(exercise.given) else {}
    findings = renamed([*exercise.solution.findings], exercise.names)
    return encode(shown | alone | {"sheet": _sheet(exercise), "findings": findings})


def recognised(text: str) -> bytes:
    found = recognise(text)
    return encode(
        {
            "kinds": found.kinds,
            "asksOther": found.asks_other,
            "explains": found.explains,
            "nearest": found.nearest,
            "parts": parts_of(text),
        }
    )


def _problem(refused: Refused) -> dict[str, Any]:
    return {"problem": Text(refused.message("en"), refused.message("zh")), "at": refused.params.get("at", "")}


def recording(kind: str, source: Source, run: str, version: int = FIRST) -> bytes:
    return recording_of(_exercise(kind, source, version), run)


def recording_of(exercise: Exercise, name: str) -> bytes:
    """Return a run's recording. If it plays on the question's picture, it also has `frames`, and `isOther`
    says whether its events are of another cluster than these. A run without a cluster has only these two."""
    run, board = exercise.staged(name), exercise.kind.pose(exercise.given).board
    recorded = b"{}" if isinstance(run, Pictured) and not run.config else full_run(config_of(run))
    if isinstance(run, Pictured):
        frames, is_other = run.frames, run.is_other
    elif board and isinstance(run, Staged):
        frames, is_other = frames_of(run, board), run.other is not None
    else:
        return recorded
    more = {"frames": renamed(headed(frames), exercise.names), "isOther": is_other}
    return encode(decode(recorded, type=dict[str, Raw]) | more)


def _exercise(kind: str, source: Source, version: int) -> Exercise:
    if isinstance(source, int):
        return generate(kind, source, version=version)
    return solve_text(kind, source) if isinstance(source, str) else solve_draft(kind, source)
