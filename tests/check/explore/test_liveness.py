"""When faults have ended, every client gets an answer, or the judge shows how one is left waiting."""

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from app.__main__ import main
from app.check.explore.every.answer import SearchResult, every_schedule, with_answers
from app.check.explore.every.limits import Limits, cluster_of
from app.check.explore.judge import hunt
from app.check.explore.kept import as_test
from app.check.explore.problem import LIVENESS
from app.sim.expectations import run_scenario
from app.sim.scenario import open_scenario
from protocols.actor import Actor
from protocols.registry import PROTOCOLS
from tests.sweeping import sampled

pytestmark = pytest.mark.usefixtures("registry")

MOMENTS = 80


def tried(protocol: str, limits: Limits, mutant: str = "", most: int = MOMENTS) -> SearchResult:
    *_, last = with_answers(every_schedule(cluster_of(protocol, limits, mutant=mutant), most=most))
    return last


def holds(scenario: str, folder: Path) -> bool:
    """Whether all that the scenario expects is met."""
    file = folder / "found.toml"
    file.write_text(scenario, encoding="utf-8")
    return not run_scenario(open_scenario(str(file)).config).failed


@pytest.mark.ci
@pytest.mark.parametrize(
    "protocol",
    sampled(
        [
            *("raft", "paxos", "multi-paxos", "2pc", "3pc", "zab", "quorum", "tcc", "saga", "pbft"),
            *("zookeeper", "hdfs"),
        ],
        2,
    ),
)
def test_a_right_protocol_answers_once_faults_have_ended(protocol: str) -> None:
    last = tried(protocol, Limits(3, 2, 2, 1))
    assert not last.found
    assert last.calm > min(MOMENTS, last.moments) / 2
    assert f"Fault-free runs were started from {last.calm} of the explored states" in str(last)


def test_an_operator_repairs_what_ends_because_of_earlier_faults() -> None:
    """A NameNode whose calls were lost ends its process only when their time is up."""
    assert not tried("hdfs", Limits(3, ("mkdir /a/1", "tell n1 transition-to-active"), 1, 0)).found


@pytest.mark.parametrize(
    ("protocol", "mutant", "most"),
    sampled([("pbft", "pbft-one-prepare-more", 100), ("raft", "wrong-hint", 10_000)], 1),
)
def test_a_bug_by_which_only_progress_suffers_is_found_and_plays(
    protocol: str, mutant: str, most: int, tmp_path: Path
) -> None:
    last = tried(protocol, Limits(3, 1, 2, 1), mutant, most)
    assert last.found == LIVENESS
    assert "A client gets no response" in str(last)
    assert holds(last.scenario, tmp_path)
    kept = as_test(last.scenario)
    assert not holds(kept, tmp_path)
    assert holds(kept.replace(f'mutant = "{mutant}"\n', ""), tmp_path)


@pytest.mark.parametrize(
    ("protocol", "unheard"),
    sampled([("quorum", "on_quorum_request"), ("zookeeper", "on_connect"), ("hdfs", "on_client_request")], 1),
)
def test_a_client_that_nobody_hears_waits_whatever_it_runs(
    protocol: str, unheard: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def handler(self: Actor[Any, Any], name: str) -> Any:
        return (lambda *_: None) if name == unheard else real(self, name)

    actor = PROTOCOLS[protocol].actor
    real = actor.handler
    monkeypatch.setattr(actor, "handler", handler)
    last = tried(protocol, Limits(3, 1, 0, 0))
    assert last.found == LIVENESS
    assert holds(last.scenario, tmp_path)


def test_where_clients_may_wait_for_an_order_nobody_asks() -> None:
    small = cluster_of("raft", Limits())
    small = replace(small, trial=replace(small.trial, answers=False))
    *_, last = with_answers(every_schedule(small, most=MOMENTS))
    assert (last.found, last.calm) == ("", 0)
    assert "Fault-free runs" not in str(last)


def test_the_command_tells_it(capsys: pytest.CaptureFixture[str]) -> None:
    words = ["hunt", "pbft", "--mutant", "pbft-one-prepare-more", "--every", "--timeouts", "0"]
    assert main([*words, "--crashes", "0", "--lang", "zh"]) == 1
    said = capsys.readouterr()
    assert "一直得不到响应" in said.err
    assert 'that = "c1.pending is not none"' in said.out


@pytest.mark.parametrize(("answers", "found"), [(True, LIVENESS), (False, "")])
def test_a_hunt_tells_it_where_it_is_asked_and_nothing_else_breaks(answers: bool, found: str) -> None:
    *_, last = hunt("pbft", mutant="pbft-one-prepare-more", runs=1, answers=answers)
    assert (last.found, bool(last.scenario)) == (found, answers)
