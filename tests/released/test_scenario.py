"""A scenario from 1.4.0 still meets its expectations, and its sentences point and rest as they did."""

import json

from app.sim.previews import full_run
from app.sim.scenario import load_scenario
from tests.released.programs import command
from tests.released.stored import HERE
from tests.released.test_programs import lost

FILE = HERE / "scenario-1.4.0.toml"


def test_it_meets_its_expectations():
    code, printed = command("simulate", str(FILE))
    assert code == 0, printed


def test_its_recording_has_the_same_pointers_topics_and_rests():
    then = json.loads(FILE.with_suffix(".json").read_text(encoding="utf-8"))
    recording = json.loads(full_run(load_scenario(FILE.read_text(encoding="utf-8"), "mine").config))
    assert list(lost(then, recording["script"])) == []
