"""The boards of PBFT, HDFS, the generals and proof of work are true of their scenarios, liars included."""

from pathlib import Path

import pytest

from tests.judge.runs import scenario_run
from tests.judge.test_boards import watch
from tests.sweeping import sampled

HOME = Path(__file__).parents[2] / "scenarios"
SERVICES = ("pbft", "hdfs", "byzantine-generals", "proof-of-work")
NAMES = sorted(path.stem for service in SERVICES for path in HOME.glob(f"{service}/*.toml"))
SAMPLE = ["12-pbft-two-faced-primary", "30-hdfs-recovery", "12-generals-lying-commander", "30-pow-attack"]


@pytest.mark.parametrize("name", sampled(NAMES, SAMPLE))
def test_the_board_of_a_scenario_says_what_is_true(name):
    run = scenario_run(name, 2500)
    for lang in ("en", "zh"):
        seen = watch(run, lang)
        assert seen["errors"] == []
        assert seen["boards"] > 2


@pytest.mark.parametrize("name", SAMPLE)
def test_the_judge_notices_a_board_that_comes_late(name):
    errors = watch(scenario_run(name), "en", late=3)["errors"]
    assert any(error.startswith("not that") for error in errors)
