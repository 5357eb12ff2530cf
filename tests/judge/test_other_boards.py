"""The boards of PBFT, HDFS, the generals and proof of work are true of their scenarios, liars included."""

import json
from pathlib import Path
from xml.etree.ElementTree import fromstring

import pytest

from app.pictures.picture import Moment, Size, drawing
from app.sim.previews import full_run
from app.sim.scenario import open_scenario
from tests.judge.on_boards import watch
from tests.judge.runs import scenario_run
from tests.sweeping import sampled

HOME = Path(__file__).parents[2] / "scenarios"
SERVICES = ("pbft", "hdfs", "byzantine-generals", "proof-of-work")
NAMES = sorted(path.stem for service in SERVICES for path in HOME.glob(f"{service}/*.toml"))
SAMPLE = ["12-pbft-two-faced-primary", "30-hdfs-recovery", "12-generals-lying-commander", "30-pow-attack"]


@pytest.mark.ci
@pytest.mark.parametrize("name", sampled(NAMES, SAMPLE))
def test_the_board_of_a_scenario_says_what_is_true(name):
    run = scenario_run(name, 2500)
    for lang in ("en", "zh"):
        seen = watch(run, lang)
        assert seen["errors"] == []
        assert seen["boards"] > 2


@pytest.mark.ci
@pytest.mark.parametrize("name", SAMPLE)
def test_the_judge_notices_a_board_that_comes_late(name):
    errors = watch(scenario_run(name), "en", late=3)["errors"]
    assert any(error.startswith("not that") for error in errors)


def test_each_block_of_the_tree_has_its_own_place_in_a_still():
    run = json.loads(full_run(open_scenario("30-pow-attack").config))
    seq, time = run["events"][-1][:2]
    root = fromstring(drawing(Moment(run, seq, "proof-of-work", time), "en", Size()).svg)
    places = [g.get("transform") for g in root.iter("g") if "tree-block" in g.get("class", "").split()]
    assert len(set(places)) == len(places) > 3
