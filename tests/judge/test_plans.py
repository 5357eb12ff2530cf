"""What the wall says during a plan is true, can be read, and does not go stale."""

from __future__ import annotations

import pytest

from app.teach.classes.plan import read_plan, ready_plans
from tests.judge.plans import plan_runs, watch_wall
from tests.sweeping import sampled


@pytest.mark.slow
@pytest.mark.parametrize("lang", ["en", "zh"])
def test_the_runs_of_the_shipped_questions(lang: str) -> None:
    for name, plan in ready_plans().items():
        for part, run in plan_runs(plan):
            seen = watch_wall(run, lang)
            assert (seen["errors"], seen["early"]) == ([], []), (name, part)
            assert seen["read"], (name, part)


@pytest.mark.parametrize("scenario", sampled(["10-leader-crash", "30-coordinator-dies", "10-nwr-overlap"], 1))
def test_a_scenarios_sentence_gives_way_to_the_situation(scenario: str) -> None:
    part = {"kind": "scenario", "minutes": 5, "scenario": scenario}
    ((_, run),) = plan_runs(read_plan({"version": 1, "title": {"en": "A"}, "parts": [part]}))
    assert watch_wall(run, "en")["errors"] == []
    stale = [it["error"] for it in watch_wall(run, "en", narrated=False)["errors"]]
    assert stale, "the judge notices a caption that keeps the scenario's sentences"
