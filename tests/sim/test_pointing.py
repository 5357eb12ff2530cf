"""What a scenario's sentences point at: `point`, `topics` and `rest`."""

import json

import pytest

from app.sim.config import read_config
from app.sim.errors import Refused
from app.sim.previews import full_run, scenario_run
from app.sim.scenario import load_scenario, shipped_scenario
from app.web.room_titles import title_of

STEP = 'protocol = "raft"\nuntil = "50ms"\n[[step]]\nat = "10ms"\ndo = "timeout n1 election"\n'
SAID = f'{STEP}say = "n1 asks."\n'


def config_of(text):
    return load_scenario(text, "mine").config


def test_pointers_come_with_the_recording_and_leave_the_run_as_it_is():
    plain = json.loads(full_run(config_of(SAID)))
    pointed = json.loads(full_run(config_of(f'{SAID}point = ["note n1", "RequestVote"]\ntopics = "era"')))
    (step,) = pointed.pop("script")
    assert (step["point"], step["topics"]) == (["note n1", "RequestVote"], ["era"])
    assert pointed == plain


def test_a_step_without_pointers_is_stored_as_earlier_releases_read_it():
    (step,) = json.loads(config_of(SAID).text)["script"]
    assert list(step) == ["at", "after", "when", "do", "refused", "say"]
    pointed = config_of(f"{SAID}point = []")
    assert read_config(json.loads(pointed.text)).script[0].point == []


@pytest.mark.parametrize(
    ("text", "complaint"),
    [
        (f'{SAID}point = "Prepare"', "Step 1: “Prepare” does not appear in the picture"),
        (f'{SAID}point = "n9 at 1"', "Step 1: .*n9"),
        (f'{SAID}point = "n1 -> n9"', "Step 1: .*n9"),
        (f'{SAID}topics = "terms"', "Step 1: unknown topic “terms”"),
        (f"{SAID}point = [1]", "Step 1: .*point"),
        (f'{SAID}rest = "soon"', "soon"),
        (f'{STEP}point = "n1"', "the step also needs say"),
    ],
)
def test_a_wrong_pointer_is_refused_with_a_sentence(text, complaint):
    with pytest.raises(Refused, match=complaint):
        config_of(text)


def test_a_run_of_two_protocols_names_them_for_a_frame_but_not_one_that_another_needs():
    runs = {name: json.loads(scenario_run(name)) for name in ("10-cap-raft", "10-kafka-failover")}
    assert [run.get("pair") for run in runs.values()] == [["raft", "quorum"], None]


def test_a_room_that_was_stored_without_pointers_keeps_the_title_of_its_scenario():
    scenario = shipped_scenario("10-leader-crash")
    values = json.loads(scenario.config.text)
    assert [step.pop("point") for step in values["script"] if "point" in step]
    assert title_of(read_config(values)) == scenario.title
