"""Checks that each `shows` is true in its picture, and that the paths' lessons have it where needed."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from pathlib import Path

import tomli

from app.learn.lessons.lesson import FILE, HOME
from app.learn.lessons.reading import refusal_at
from app.learn.lessons.runner import Moment, Run, Span
from app.sim.errors import Refused
from app.sim.evaluation import Counts, holds

DRAWN_FIELDS = frozenset(("role", "data", "store", "tree", "states", "accepted", "learned"))
"""The fields in which the paths' protocols keep a server's role, its values and its decisions."""


def check_shows(run: Run, span: Span) -> Iterator[Refused]:
    """Yield a problem for each `shows` that is false in every picture of its sentence. On a path, also yield
    one for each sentence without `shows` under which a server changes."""
    if len(span.beats) < len(span.step.beat):  # which is a problem of its own
        return
    for index, (key, condition) in enumerate(span.step.conditions_shown.items()):
        if problem := _wrong(run, span, index, condition) if condition else _missing(run, span, index):
            yield refusal_at(run.lesson.folder / FILE, key, problem, span.step.id)


def _wrong(run: Run, span: Span, index: int, condition: str) -> Refused | None:
    if index == len(span.rests):
        return Refused("lesson-shows-unsaid")
    return None if _holds_at(run, span.rests[index], condition) else Refused("lesson-shows-false")


def _holds_at(run: Run, moment: Moment, condition: str) -> bool:
    counts = Counts()
    counts.add(run.line.events(1, moment.seq))
    return holds(condition, run.line.simulation_at(moment.seq, moment.time).cluster, counts)


def _missing(run: Run, span: Span, index: int) -> Refused | None:
    starts = [span.start, *span.beats]
    if index == len(starts) or run.lesson.folder.resolve() not in _folders_on_paths():
        return None
    servers = changed_servers(run, starts[index], span.rests[index])
    return Refused("lesson-shows-missing", names=", ".join(servers)) if servers else None


def changed_servers(run: Run, start: Moment, rest: Moment) -> list[str]:
    """Return the servers whose role, value or decision changes between two moments. What happens at the time
    of the first is what a sentence that begins there is about."""
    events = run.line.events(start.seq + 1, rest.seq) if start.seq < rest.seq else []
    changes = (it for it in events if it.time > start.time and it.node in run.lesson.config.nodes)
    return sorted({it.node for it in changes if any(part[0] in DRAWN_FIELDS for part in it.patch)})


@cache
def _folders_on_paths() -> set[Path]:
    """Read the paths' file directly, because the module `paths` depends on the checks."""
    paths = tomli.loads((HOME / "paths.toml").read_text(encoding="utf-8"))
    stops = (it for path in paths.values() for stops in path.values() for it in stops)
    return {HOME.resolve() / it["lesson"] for it in stops}
