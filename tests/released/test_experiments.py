"""The experiments that releases have shared, and have stored in a plan, keep their runs, marks and screens.

tests/pages/test_released_experiments.py plays them. The plan is in `classes-1.3.0.db.gz`.
"""

import json

import pytest

from app.sim.config import read_journal_config
from app.sim.timeline import Timeline
from app.teach.lecture.experiments import experiment_of
from app.web.experiment_links import read_experiment
from tests.released.stored import EXPERIMENTS, HERE, serving_classes
from tests.released.test_programs import lost
from tests.sweeping import for_each

PLAN = json.loads((HERE / "plan-1.3.0.json").read_text(encoding="utf-8"))


def commands_of(action):
    return action and [text for mark in action.marks for text in mark.commands]


@for_each("name", list(EXPERIMENTS))
def test_a_link_has_its_title_actions_and_marks(name):
    was = EXPERIMENTS[name]
    packed = was["link"].partition("#e=")[2]
    shared = read_experiment(packed)
    assert (shared.title, shared.is_reworded) == (was["title"], was["reworded"])
    assert [[it.seq, *commands_of(it)] for it in shared.actions] == was["actions"]
    assert commands_of(shared.pose) == was["pose"]
    assert commands_of(experiment_of(packed).pose) == was["pose in class"]


@pytest.mark.ci
@for_each("name", list(EXPERIMENTS))
def test_a_link_has_the_same_run(name):
    was = EXPERIMENTS[name]
    journal = read_experiment(was["link"].partition("#e=")[2]).journal
    line = Timeline.replay(read_journal_config(journal.config), journal.commands, journal.seq, journal.time)
    assert (line.head, line.hash()) == (was["seq"], was["hash"])


@pytest.mark.ci
def test_the_stored_plan_has_its_parts_and_screens_and_can_be_held(tmp_path):
    with serving_classes("1.3.0", tmp_path) as served:
        plan = served.http.get("/api/plan", headers={"Authorization": f"Bearer {PLAN['key']}"}).json()
        assert list(lost(PLAN["plan"], plan)) == []
        parts = served.http.post("/api/plans/storyboard", json={"plan": plan}).json()["parts"]
        for part, released in zip(parts, PLAN["screens"], strict=True):
            assert [it["id"] for it in part["screens"] if it["id"] in released] == released
        assert served.http.post("/api/plans", json={"plan": PLAN["plan"]}).status_code == 201
        assert served.http.post("/api/classes", json={"plan": plan}).status_code == 201
