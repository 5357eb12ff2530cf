"""Recorded runs, as frames and GIFs play them: in true beats that stand until they have been read."""

from functools import cache
from pathlib import Path
from typing import Any

import pytest

from app.sim.config import ClusterConfig
from app.sim.previews import full_run
from app.sim.scenario import load_scenario, shipped_scenario
from tests.node import answer_of
from tests.sweeping import sampled

RUNS = (
    "30-partition",
    "60-figure-8",
    "10-leader-crash",
    "88-acknowledged-by-the-leader-alone",
    "80-paxos-picks-lowest",
    "42-all-uncertain",
    "50-new-coordinator",
    "30-paxos-duel",
    "20-multi-paxos-holes",
    "20-zab-leader-dies",
    "11-nwr-stale-read",
    "10-mutex-two",
    "2pc-aborts-alone",
)
FRAMES_MS = 200
"""The judge measures a sentence in whole frames."""


@cache
def watched(name: str, *, has_words: bool = False) -> Any:
    """Play a scenario, or the same run without its sentences."""
    config = shipped_scenario(name).config
    script = [step if has_words else step.model_copy(update={"say": None}) for step in config.script]
    return played(config.model_copy(update={"script": script}))


def played(config: ClusterConfig) -> Any:
    run = full_run(config)
    return answer_of(Path(__file__).with_name("recordings.js"), run)


def story(name: str) -> str:
    return "\n".join(said["words"] for said in watched(name)["said"])


@pytest.mark.ci
@pytest.mark.parametrize("name", sampled(RUNS, RUNS[:2]))
def test_a_run_without_sentences_is_told_in_true_beats_that_can_be_read(name: str) -> None:
    seen = watched(name)
    *said, _ = seen["said"]  # the last one stays
    assert seen["isOver"]
    assert len(said) >= 4
    assert seen["untrue"] == []
    assert [it["words"] for it in said if it["ms"] + FRAMES_MS < it["needs"]] == []
    assert seen["ms"] == pytest.approx(seen["announced"], rel=0.05), "the slider knows its length"


def test_a_fault_is_told_although_a_request_comes_at_the_same_moment() -> None:
    told = story("30-partition")
    parts = ("The partition leaves n1", "c1 sends x=2", "it can’t commit", "n4 is the new leader")
    places = [told.index(part) for part in parts]
    assert places == sorted(places)


def test_what_only_sets_the_scene_has_no_beat_and_what_is_cut_short_has_not_failed() -> None:
    told = story("60-figure-8")
    assert [it for it in ("order", "a rule for messages", "has healed", "no answer") if it in told] == []
    assert (told.count("is the new leader"), told.count("is down")) == (4, 3)


def test_a_scenarios_sentences_are_its_beats() -> None:
    script = shipped_scenario("10-leader-crash").config.script
    beats = [it for it in watched("10-leader-crash", has_words=True)["said"] if it["isBeat"]]
    assert len(beats) == sum(step.say is not None for step in script)
    assert all(it["ms"] >= it["needs"] for it in beats)
    assert "crashes before the others hear of it" in beats[1]["words"]


@pytest.mark.ci
@pytest.mark.parametrize(
    ("name", "parts"),
    [
        (
            "raft-first-to-ask-loses",
            ["n1\u2019s timer", "n2\u2019s timer", "n3 refuses", "shorter", "n2 is the new"],
        ),
        ("raft-old-leader-keeps-one", ["n1 logs x=1", "n1 logs y=2", "only conflicting entries: y=2."]),
        ("multi-paxos-new-leader", ["skips phase 1", "n2 is the new leader", "n2 proposes x=7 again"]),
    ],
)
def test_the_rule_that_decides_a_run_has_its_beat(name: str, parts: list[str]) -> None:
    text = Path(__file__).with_name("told").joinpath(f"{name}.toml").read_text()
    seen = played(load_scenario(text, name).config)
    told = "\n".join(said["words"] for said in seen["said"])
    places = [told.index(part) for part in parts]
    assert places == sorted(places)
    assert seen["untrue"] == []
