"""Boards and phases are true of the trace, lose nothing that a node holds, and have no words that cover
others or are cut off."""

import pytest

from app.sim.scenario import shipped_files
from protocols.registry import PROTOCOLS
from tests.judge.on_boards import JUDGED, watch
from tests.judge.runs import lesson_runs, room_run, scenario_run
from tests.sweeping import sampled

OF_PAXOS = [name for name in shipped_files() if "paxos" in name]
SECONDS = 60


@pytest.mark.parametrize("service", sampled(JUDGED, ["raft"]))
def test_a_board_says_what_is_true(service):
    run = room_run(service, SECONDS, acts=True)
    for lang in ("en", "zh"):
        seen = watch(run, lang)
        assert seen["errors"] == []
        assert seen["boards"] > 3


@pytest.mark.parametrize("service", sampled(JUDGED, ["raft"]))
def test_the_judge_notices_a_board_that_comes_late(service):
    errors = watch(room_run(service, SECONDS, acts=True), "en", late=20)["errors"]
    assert any(error.startswith("not that") for error in errors)


@pytest.mark.parametrize("name", sampled(OF_PAXOS, ["20-paxos-adopted-value", "20-multi-paxos-holes"]))
def test_the_boards_of_paxos_are_true_in_duels_after_crashes_and_with_bugs(name):
    seen = watch(scenario_run(name), "en")
    assert seen["errors"] == []
    assert seen["boards"] > 3


@pytest.mark.ci
@pytest.mark.parametrize("name", ["2pc-unlocks-at-vote", "commits-with-two-copies"])
def test_a_board_does_not_show_the_rule_that_a_mutant_lacks(name):
    assert watch(scenario_run(name), "en")["errors"] == []


def test_each_protocols_board_has_a_judge():
    assert sorted(PROTOCOLS) == JUDGED


@pytest.mark.parametrize(
    "name", sampled([name for name in shipped_files() if "-nwr-" in name], ["11-nwr-stale-read"])
)
def test_the_replicas_board_is_true_of_stale_reads_siblings_and_hints(name):
    assert watch(scenario_run(name), "en")["errors"] == []


@pytest.mark.parametrize("name", sampled(["raft-replication", "raft-compaction", "zab-recovery"], 1))
def test_a_lesson_with_crashes_and_long_logs_keeps_every_value_in_sight_or_in_a_fold(name):
    _, run = next(lesson_runs(name))
    assert watch(run, "en")["errors"] == []


def test_no_count_suggests_that_copies_commit_an_entry_of_an_old_term():
    assert watch(scenario_run("60-figure-8"), "en")["errors"] == []
