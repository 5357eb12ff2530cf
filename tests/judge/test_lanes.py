"""Lanes are true of their scenarios, with termination, recovery, compensation and overtaking, and each has
the order of its server whatever goes wrong."""

import json
from contextlib import suppress
from random import Random

import pytest

from app.sim.config import read_config
from app.sim.errors import Refused
from app.sim.previews import full_run
from app.sim.scenario import load_scenario, open_scenario, shipped_files
from app.sim.timeline import Timeline
from tests.judge.lanes import disturbances, judged
from tests.judge.on_boards import watch
from tests.sweeping import sampled, split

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


def transfer(service, options=None, seed=1):
    cluster = {"services": [service], "nodes": 4, "clients": 1, "seed": seed}
    line = Timeline(read_config(cluster | {"options": {service: options or {}}}))
    line.advance(20_000)
    line.execute("request c1 transfer 1000 at n1")
    return line


def until_sent(line, kind):
    while not any(m["type"] == kind for m in line.view()["messages"].values()):
        line.advance(line.time + 500)


@pytest.mark.ci
def test_a_time_out_stands_before_the_precommit_that_it_did_not_wait_for():
    line = transfer("3pc")
    until_sent(line, "PreCommit")
    line.execute("timeout n3 decision")
    line.advance(line.time + 2_000_000)
    seen = judged({"run": line})
    assert seen["errors"] == []
    marks = [
        (it["title"], it["out"].get("n3") or it["back"].get("n3")) for it in seen["lanes"]["run"]["rounds"]
    ]
    assert [title for title, mark in marks if mark] == ["canCommit", "time-out", "preCommit", "doCommit"]
    assert [mark["word"] for title, mark in marks if mark and title == "preCommit"] == ["late"]


@pytest.mark.ci
@pytest.mark.parametrize("service", ["2pc", "3pc"])
def test_a_lost_vote_is_followed_by_the_coordinators_time_out(service):
    line = transfer(service)
    line.execute("drop every Vote n3 -> n1")
    line.advance(line.time + 2_000_000)
    seen = judged({"run": line})
    assert seen["errors"] == []
    votes, timeout, decision = seen["lanes"]["run"]["rounds"]
    assert votes["back"]["n3"]["fate"] == "lost"
    assert timeout["back"] == {"n1": {"sign": "no", "isAlone": True, "isTimeout": True, "word": "aborts"}}
    assert decision["title"] == "abort"


def disturbed(service, options, seed):
    rng, line = Random(seed), transfer(service, options, seed)
    for _ in range(16):
        line.advance(line.time + rng.choice([1_000, 3_000, 6_000, 6_000, 12_000, 400_000]), 80)
        with suppress(Refused):
            line.execute(rng.choice(disturbances(line, rng)))
    line.advance(line.time + 1_000_000, 80)
    return line


VARIANTS = {
    "2pc": ("2pc", {}),
    "2pc-cooperative": ("2pc", {"cooperative": True, "presume": "abort"}),
    "3pc": ("3pc", {}),
    "3pc-elected": ("3pc", {"termination": "elected"}),
    "3pc-quorum": ("3pc", {"termination": "quorum"}),
    "tcc": ("tcc", {}),
    "saga": ("saga", {}),
}


@pytest.mark.ci
@pytest.mark.parametrize("seeds", split(range(30), 10))
@pytest.mark.parametrize("variant", sampled(list(VARIANTS), ["2pc", "3pc"]))
def test_each_lane_has_the_order_of_its_server_under_random_faults_and_touched_timers(variant, seeds):
    assert judged({f"seed {seed}": disturbed(*VARIANTS[variant], seed) for seed in seeds})["errors"] == []
