"""ZAB's and ZooKeeper's boards are true of their scenarios, which have cuts, snapshots and observers."""

import json
from pathlib import Path

import pytest

from app.sim.previews import full_run
from app.sim.scenario import open_scenario
from tests.judge.on_boards import watch
from tests.sweeping import sampled

HOME = Path(__file__).parents[2] / "scenarios"
# The scenarios from 70 on break laws on purpose: there, what was applied is cut.
NAMES = [
    *sorted(path.stem for path in HOME.glob("zab/[1-6]*.toml")),
    "12-zk-lock-holder-dies",
    "41-zk-atomicity",
    "43-zk-reliability",
]


@pytest.mark.ci
@pytest.mark.parametrize("name", sampled(NAMES, ["32-zab-trunc"]))
def test_the_board_of_a_scenario_says_what_is_true(name):
    config = open_scenario(name).config
    run = json.loads(full_run(config))
    batch = {"events": run["events"], "now": run["events"][-1][1]}
    seen = watch(run | {"show": config.services[0], "batches": [batch]}, "en")
    assert seen["errors"] == []
    assert seen["boards"] > 10
