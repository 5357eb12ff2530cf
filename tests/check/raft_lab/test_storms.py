"""Storms show mistakes with which the lab's own tests pass, and accuse nobody who is right."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from app.check.raft_lab.filming import read_film, watch
from app.check.raft_lab.lab import Lab, find_lab
from app.check.raft_lab.storms import SEEDS, storms_of, with_storms
from app.check.raft_lab.trying import Trial, _trials, run
from app.check.raft_lab.witness import Witness
from tests.check.raft_lab.test_raft_lab import LAB, registered
from tests.sweeping import sampled

__all__ = ["registered"]


def lab_with(*tests: str) -> Lab:
    return Lab(Path(), Path(), "lab", tests)


def test_a_storm_comes_after_the_tests_of_its_part() -> None:
    """So nobody hears of late messages before the log is written, or of restarts before it is saved."""
    lab = lab_with("TestElection3A", "TestAgree3B", "TestBackup3B", "TestPersist3C")
    assert with_storms(lab) == (
        *("TestElection3A", "TestAgree3B", "TestBackup3B", "Storm3B", "TestPersist3C", "Storm3C"),
    )
    assert [storm.restarts for storm in storms_of(lab).values()] == [False, True]
    assert with_storms(lab_with("TestElection2A")) == ("TestElection2A",)


def test_each_round_has_several_seeds_of_a_storm() -> None:
    trials = list(_trials(["TestAgree3B", "Storm3B"], range(1, 3), {}))
    assert trials.count(Trial("TestAgree3B", 2)) == 1
    assert [trial.seed for trial in trials if trial.test == "Storm3B"] == list(range(1, 2 * SEEDS + 1))


def test_old_labs_have_storms_too() -> None:
    assert list(storms_of(find_lab(LAB))) == ["StormB", "StormC"]


@pytest.mark.parametrize(
    ("said", "law"),
    [
        ([("n0", 1, 5), ("n0", 2, 6), ("n1", 1, 5), ("n0", 10, None), ("n0", 11, 9)], None),
        ([("n0", 12, 5), ("n0", 10, None)], "applies-in-order"),
        ([("n0", 1, 5), ("n0", 1, 5)], "applies-in-order"),
        ([("n0", 1, 5), ("n0", 3, 7)], "applies-in-order"),
        ([("n0", 1, 5), ("n1", 1, 6)], "state-machine-safety"),
    ],
)
def test_what_is_applied_is_judged(said: list[tuple[str, int, int | None]], law: str | None) -> None:
    witness = Witness(3)
    broken = [found.law for told in said for found in witness.apply(*told)]
    assert broken == ([law] if law else [])


def test_after_a_restart_all_is_applied_again() -> None:
    witness = Witness(3)
    assert not list(witness.apply("n0", 3, 5))
    witness.restart("n0")
    assert not list(witness.apply("n0", 1, 4))


def broken_in(program: Path, storm: str, seeds: range) -> Iterator[str]:
    """Yield the laws that these runs break, judged as `quorumscope raft-lab` does."""
    for seed in seeds:
        file = program.with_name("storm.film")
        run(program, Trial(storm, seed), file)
        film = watch(read_film(file), hinted=False)
        if film.violation:
            yield film.violation.law


@pytest.mark.parametrize("habits", sampled(["", "all"], ["all"]))
def test_a_right_program_bears_every_storm(
    program: Path, monkeypatch: pytest.MonkeyPatch, habits: str
) -> None:
    monkeypatch.delenv("MISTAKE", raising=False)
    monkeypatch.setenv("HABITS", habits)
    assert [[*broken_in(program, storm, range(1, 3))] for storm in storms_of(find_lab(LAB))] == [[], []]


@pytest.mark.parametrize(
    ("mistake", "storm", "law"),
    sampled(
        [
            ("vote-not-saved", "StormC", "one-vote"),
            ("counts-old-votes", "StormB", "elected-by-majority"),
            ("deletes-too-much", "StormB", "keeps-entries"),
            ("applies-twice", "StormB", "applies-in-order"),
        ],
        1,
    ),
)
def test_a_storm_shows_a_mistake(
    program: Path, monkeypatch: pytest.MonkeyPatch, mistake: str, storm: str, law: str
) -> None:
    monkeypatch.setenv("MISTAKE", mistake)
    assert law in broken_in(program, storm, range(1, 2 * SEEDS + 1))
