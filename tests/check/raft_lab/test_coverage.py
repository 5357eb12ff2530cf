"""The command says what it has checked and what it has not, and its sentences are true of odd programs."""

from __future__ import annotations

import re
import shutil
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from app.__main__ import main
from app.check.raft_lab.coverage import Coverage, gaps_in, samples_in
from app.check.raft_lab.filming import read_film, watch
from app.check.raft_lab.reading import Names, with_names
from app.check.raft_lab.storms import LEAST_SEEDS
from app.check.raft_lab.trying import Outcome, Trial, run, try_all
from tests.check.raft_lab.test_raft_lab import LAB, first_broken, registered
from tests.sweeping import for_each

__all__ = ["registered"]

Capture = pytest.CaptureFixture[str]


def changed_lab(folder: Path, *changes: tuple[str, str]) -> str:
    lab = shutil.copytree(LAB, folder / "my lab")
    for file in (lab / "raft").glob("*.go"):
        text = file.read_text(encoding="utf-8")
        for old, new in changes:
            text = text.replace(old, new)
        file.write_text(text, encoding="utf-8")
    return str(lab)


# --- fields that are not recognized -------------------------------------------------------------------------


def test_a_misspelt_field_is_named_and_can_be_given(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: Capture
) -> None:
    monkeypatch.setenv("MISTAKE", "commits-old-terms")
    command = ["raft-lab", changed_lab(tmp_path, ("PrevLogTerm", "PervLogTerm")), "--test", "Unrel"]
    command += ["--seed", "2", "--html", str(tmp_path / "run.html")]
    assert main(command) == 0
    said = capsys.readouterr().out
    assert "--fields prevLogTerm=PervLogTerm" in said
    assert re.search(r"Not fully checked: .*commits-own-term", said.splitlines()[-1])
    assert main([*command, "--fields", "prevLogTerm=PervLogTerm"]) == 1
    said = capsys.readouterr().out
    assert "--ignore commits-own-term" in said
    assert "recognized" not in said


@pytest.fixture(scope="module")
def recording(program: Path) -> str:
    """A run of the right program."""
    file = program.with_name("right.film")
    run(program, Trial("TestAgreement", 1), file)
    return file.read_text(encoding="utf-8")


def lines_of(text: str, folder: Path) -> list[Any]:
    (folder / "changed.film").write_text(text, encoding="utf-8")
    return read_film(folder / "changed.film")


RENAMED = [
    ("LastLogIndex", "LastLgoIndex", "lastLogIndex"),
    ("VoteGranted", "Yes", "voteGranted"),
    ("Entries", "Batch", "entries"),
    ("LeaderCommit", "LeaderComit", "leaderCommit"),
    ("Success", "Sucess", "success"),
    ("RequestVote", "Canvass", "requestVote"),
]


@for_each(("old", "new", "name"), RENAMED)
def test_each_unknown_name_is_suggested_and_accuses_nobody(
    old: str, new: str, name: str, recording: str, tmp_path: Path
) -> None:
    assert not list(gaps_in(samples_in(lines_of(recording, tmp_path)), Names()))
    lines = lines_of(recording.replace(old, new), tmp_path)
    (gap,) = gaps_in(samples_in(lines), Names())
    assert gap.sentence("en").endswith(f"--fields {name}={new}")
    assert not list(gaps_in(samples_in(lines), with_names(Names(), f"{name}={new}")))
    assert watch(lines).violation is watch(lines, f"{name}={new}").violation is None


def test_a_commit_index_that_counts_in_another_way_is_said_to_be_unchecked(
    recording: str, tmp_path: Path
) -> None:
    assert not watch(lines_of(recording, tmp_path)).has_other_origin
    assert watch(
        lines_of(recording.replace('"LeaderCommit":0', '"LeaderCommit":-1'), tmp_path)
    ).has_other_origin
    (gap,) = Coverage(has_other_origin=True).gaps(Names())
    assert gap.sentence("en").endswith("not checked: committed-by-majority, commits-own-term.")


# --- what has run -------------------------------------------------------------------------------------------


def test_every_test_and_storm_runs_although_the_time_is_over() -> None:
    tests = [*(f"Test{n}" for n in range(28)), "StormB"]
    ran = [
        o.trial
        for o in try_all(lambda trial: Outcome(trial, False, 0), tests, None, None, 0, is_thorough=True)
    ]
    assert {trial.test for trial in ran} == set(tests)
    assert len(ran) == len(set(ran)) == 28 + LEAST_SEEDS


def test_the_last_line_says_what_has_run(monkeypatch: pytest.MonkeyPatch, capsys: Capture) -> None:
    monkeypatch.delenv("MISTAKE", raising=False)
    assert main(["raft-lab", str(LAB), "--test", "Storm", "--runs", "1"]) == 0
    said = capsys.readouterr().out
    assert said.startswith("No failures in 1 run")
    assert said.endswith("1 of 2 storms. Raft’s laws were checked in 1 run. Not run: StormC.\n")


def test_the_labs_tests_run_although_make_has_another_parameter(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: Capture
) -> None:
    monkeypatch.delenv("MISTAKE", raising=False)
    lab = changed_lab(
        tmp_path,
        ("chan ApplyMsg) *Raft", "chan ApplyMsg, loud bool) *Raft"),
        ("[i], applyCh)", "[i], applyCh, true)"),
    )
    assert main(["raft-lab", lab, "--seed", "1"]) == 0
    said = capsys.readouterr().out
    assert "not enough arguments in call to Make" in said
    assert said.endswith("Not run: StormB, StormC.\n")
    assert main(["raft-lab", lab, "--test", "Storm"]) == 2
    assert "quorumscope_" not in said + capsys.readouterr().err


# --- panics and replays -------------------------------------------------------------------------------------


@pytest.mark.parametrize("mistake", ["panics-in-handler", "panics-in-start", "unlocks-twice"])
def test_a_panic_is_named_with_the_students_line(
    program: Path, monkeypatch: pytest.MonkeyPatch, mistake: str
) -> None:
    monkeypatch.setenv("MISTAKE", mistake)
    source = (LAB / "raft" / "raft.go").read_text(encoding="utf-8")
    line = source[: source.index(f'"{mistake}"')].count("\n") + 2
    assert run(program, Trial("TestAgreement", 1)).panic_place == f"raft.go:{line}"


def test_the_replay_of_a_panic_starts_before_the_message_that_was_being_handled(
    program: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("MISTAKE", "panics-in-handler")
    file = program.with_name("panic.film")
    run(program, Trial("TestAgreement", 1), file)
    film = replace(watch(read_film(file)), ends_in_panic=True)
    fatal = [e.seq for e in film.events if e.kind == "send" and e.body[2].get("entries")]
    assert fatal[0] - 10 < film.event_before < fatal[-1]


def test_the_replay_of_a_second_vote_starts_before_its_request(
    program: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("MISTAKE", "votes-twice")
    film = first_broken(program, "TestUnreliable")
    assert film.violation is not None
    first = film.events[film.event_before]
    assert (first.kind, first.node) == ("send", film.violation.data["second"])
    assert first.body[:2] == (film.violation.data["node"], "RequestVote")


# --- programs that count in another way ---------------------------------------------------------------------


def cluster_lines(state: dict[str, Any]) -> Iterator[dict[str, Any]]:
    return ({"t": 0, "start": str(n), "state": state} for n in range(3))


def test_an_empty_log_that_ends_at_minus_one_is_not_older_than_another_empty_one() -> None:
    state = {"currentTerm": 0, "votedFor": -1, "log": {"keep": 0, "then": []}, "commitIndex": -1}
    asked = {"Term": 1, "CandidateId": 0, "LastLogIndex": -1, "LastLogTerm": -1}
    voted = state | {"currentTerm": 1, "votedFor": 0}

    def hint(log: list[Any]) -> str:
        film = watch(
            [
                *cluster_lines(state),
                {
                    "t": 1,
                    "send": 1,
                    "from": "0",
                    "to": "1",
                    "type": "Raft.RequestVote",
                    "body": asked,
                    "arrives": 2,
                },
                {"t": 2, "deliver": 1, "state": voted | {"log": {"keep": 0, "then": log}}},
            ]
        )
        return film.hint.sentence("en") if film.hint else ""

    assert not hint([])
    assert "n0’s log is empty" in hint([{"Term": 1}])


def test_a_heartbeat_in_term_zero_is_called_so() -> None:
    state = {"currentTerm": 0, "votedFor": -1}
    beat = {
        "t": 1,
        "send": 1,
        "from": "0",
        "to": "1",
        "type": "Raft.AppendEntries",
        "body": {"Term": 0},
        "arrives": 2,
    }
    film = watch([*cluster_lines(state), beat, {"t": 2, "node": "0", "state": state}])
    assert film.hint is not None
    assert film.hint.sentence("en").startswith("n0 acts as a leader in term 0, before any election.")
