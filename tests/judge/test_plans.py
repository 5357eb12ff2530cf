"""What the wall says during a plan is true, can be read, and does not go stale."""

from __future__ import annotations

from itertools import product

import pytest

from app.teach.classes.plan import read_plan, ready_plans
from tests.judge.plans import plan_runs, watch_wall
from tests.sweeping import sampled


@pytest.mark.ci
@pytest.mark.parametrize(
    ("name", "lang"),
    sampled(product(ready_plans(), ["zh", "en"]), [("2-all-or-nothing", "zh"), ("15-raft", "en")]),
)
def test_the_runs_of_the_shipped_questions(name: str, lang: str) -> None:
    for part, run in plan_runs(ready_plans()[name]):
        seen = watch_wall(run, lang)
        assert (seen["errors"], seen["early"]) == ([], []), part
        assert seen["read"], part


@pytest.mark.parametrize("scenario", sampled(["10-leader-crash", "30-coordinator-dies", "10-nwr-overlap"], 1))
def test_a_scenarios_sentence_gives_way_to_the_situation(scenario: str) -> None:
    part = {"kind": "scenario", "minutes": 5, "scenario": scenario}
    ((_, run),) = plan_runs(read_plan({"version": 1, "title": {"en": "A"}, "parts": [part]}))
    assert watch_wall(run, "en")["errors"] == []
    stale = [it["error"] for it in watch_wall(run, "en", narrated=False)["errors"]]
    assert stale, "the judge notices a caption that keeps the scenario's sentences"
