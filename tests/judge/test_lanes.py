"""Lanes are true of their scenarios, with termination, recovery, compensation and overtaking."""

import json

import pytest

from app.sim.previews import full_run
from app.sim.scenario import load_scenario, open_scenario, shipped_files
from tests.judge.test_boards import watch
from tests.sweeping import sampled

SERVICES = ("2pc", "3pc", "tcc", "saga", "snapshot", "ricart-agrawala", "broadcast")
SCENARIOS = sorted(name for name, path in shipped_files().items() if path.parent.name in SERVICES)
SAMPLE = [
    *("40-dies-after-telling-one", "41-partition-with-quorums", "30-tcc-late-try"),
    *("30-saga-dirty-read", "21-snapshot-no-order", "10-mutex-two", "10-chat-answer-first"),
]


def watch_whole(config):
    run = json.loads(full_run(config))
    batch = {"events": run["events"], "now": run["events"][-1][1]}
    return watch(run | {"show": config.services[0], "batches": [batch]}, "en")


@pytest.mark.ci
@pytest.mark.parametrize("name", sampled(SCENARIOS, SAMPLE))
def test_lanes_say_what_is_true(name):
    seen = watch_whole(open_scenario(name).config)
    assert seen["errors"] == []
    assert seen["boards"] > 3


CRASHES_AFTER_THE_END = """
protocol = "{protocol}"
nodes = 4
clients = 1
seed = 1
until = "900ms"
title = {{ en = "Crashes after a transfer", zh = "转账之后崩溃" }}
step = [
    {{ at = "20ms", do = ["request c1 transfer 1000 at n1"] }},
    {{ at = "600ms", do = ["crash n2"] }},
    {{ at = "700ms", do = ["crash n1"] }},
]
"""


@pytest.mark.parametrize("protocol", ["2pc", "3pc"])
def test_crashes_stand_behind_the_commit_of_a_transfer_that_nobody_watched(protocol):
    scenario = load_scenario(CRASHES_AFTER_THE_END.format(protocol=protocol), "crashes")
    assert watch_whole(scenario.config)["errors"] == []
