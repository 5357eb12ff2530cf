"""Checks that everything a lesson's sentence points at is drawn in its picture. Only the command
`lesson check` runs this check, so a lesson that fails it can still be played."""

from __future__ import annotations

import json
from collections.abc import Iterator

from app.learn.lessons.compiled import lesson_as_json, recording
from app.learn.lessons.reading import refusal_at
from app.learn.lessons.runner import Run
from app.pictures.picture import missing_evidence
from app.sim.errors import Refused

QUOTED_CHARS = 40


def check_evidence(run: Run) -> Iterator[Refused]:
    if run.lesson.about.shop is not None:  # a lesson of *Break it* has its own picture
        return
    file = run.lesson.folder / f"{run.lesson.languages[0]}.toml"
    for step, sentence, names in missing_evidence(json.loads(recording(run)), lesson_as_json(run)["steps"]):
        quoted = sentence if len(sentence) <= QUOTED_CHARS else f"{sentence[:QUOTED_CHARS]}…"
        yield refusal_at(file, f"“{quoted}”", Refused("lesson-undrawn", names=", ".join(names)), step)
