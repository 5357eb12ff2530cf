"""Judges what the wall says in the parts of a plan that play a scenario. Lessons are judged by themselves."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

from app.sim.describe import describe_services
from app.sim.expectations import end_of
from app.sim.timeline import Timeline
from app.sim.trace import encode
from app.teach.classes.plan import Plan, QuestionPart, ScenarioPart
from app.teach.lecture.part_rooms import scenario_of
from tests.judge.runs import TICK
from tests.node import answer_of


def plan_runs(plan: Plan, seconds: float = 90) -> Iterator[tuple[str, Any]]:
    """Yield each question's run to its end, and the first seconds of each scenario. A claim is left out,
    because each of its sentences waits for the clicker."""
    for number, part in enumerate(plan.parts, 1):
        has_run = isinstance(part, ScenarioPart) or (isinstance(part, QuestionPart) and part.has_scenario)
        if has_run and not scenario_of(part).config.interruptible:
            yield f"part {number}", _run_of(part, seconds)


def _run_of(part: ScenarioPart | QuestionPart, seconds: float) -> Any:
    config = scenario_of(part).config
    is_question = isinstance(part, QuestionPart)
    line, end = Timeline(config), end_of(config) if is_question else round(seconds * config.speed * 1e6)
    view, batches = line.view(), []
    while line.time < end:
        events = line.advance(min(end, line.time + round(TICK * config.speed * 1e6)))
        batches.append({"now": line.time, "events": events})
    return {
        "show": config.services[0],
        "config": {"speed": config.speed, "seed": config.seed, "scenario": config.scenario},
        "services": describe_services(config),
        "view": view,
        "batches": batches,
        "tick": TICK * 1000,
    }


def watch_wall(run: Any, lang: str, narrated: bool = True) -> Any:
    """Play a run as the wall does, and return what `watch` returns. Without `narrated`, the scenario's
    sentences are left to the caption, which keeps them."""
    asked = encode({"run": run, "lang": lang, "narrated": narrated})
    return answer_of(Path(__file__).with_name("wall.js"), asked)
