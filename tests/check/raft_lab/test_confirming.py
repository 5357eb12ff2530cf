"""A test that fails is run again as `go test` would: what passes there is a suspicion."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from app.__main__ import main
from app.check.raft_lab.confirming import Examiner, SecondLook
from app.check.raft_lab.lab import find_go, find_lab
from app.check.raft_lab.trying import Outcome, Trial
from tests.check.raft_lab.test_raft_lab import LAB, registered

__all__ = ["registered"]
OWN = """package raft

import (
	"testing"

	"ourlab/labrpc"
)

func TestFailsAlways(t *testing.T) {
	TestAgreement(t)
	t.Fatal("it fails everywhere")
}

func TestFailsHere(t *testing.T) {
	TestAgreement(t)
	var network any = labrpc.MakeNetwork()
	if _, ours := network.(interface{ LookupEnd(any) *labrpc.ClientEnd }); ours {
		t.Fatal("it fails on this network alone")
	}
}
"""


@pytest.fixture(scope="module")
def lab(tmp_path_factory: pytest.TempPathFactory) -> Path:
    copied = shutil.copytree(LAB, tmp_path_factory.mktemp("confirming") / "lab")
    (copied / "raft" / "own_test.go").write_text(OWN, encoding="utf-8")
    return copied


@pytest.fixture(autouse=True)
def one_more_run(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("app.check.raft_lab.confirming.RUNS", 1)
    monkeypatch.delenv("MISTAKE", raising=False)


def test_a_real_clock_decides_where_other_runs_pass(lab: Path, tmp_path: Path) -> None:
    examiner = Examiner(find_lab(lab), find_go(), tmp_path)
    failed = {name: Outcome(Trial(name, 1), True, 1_000_000) for name in ("TestFailsAlways", "TestFailsHere")}
    assert examiner._fails_in_real_time(failed["TestFailsAlways"]) is True
    second = examiner.look_again(failed["TestFailsHere"])
    assert second == SecondLook(failures=0, runs=1, fails_in_real_time=False)
    assert not second.is_confirmed


def test_a_suspicion_is_called_one_and_the_search_goes_on(
    lab: Path, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    asked = ["raft-lab", str(lab), "--test", "Fails", "--seed", "1", "--html", str(tmp_path / "run.html")]
    assert main([*asked, "--go-on"]) == 1
    told = capsys.readouterr().out
    assert "TestFailsAlways" in told
    assert "TestFailsHere" in told
    assert told.count("unconfirmed") == 1
    assert main([*asked, "--ignore", "TestFailsAlways"]) == 1
    told = capsys.readouterr().out
    assert "TestFailsAlways" not in told
    assert "unconfirmed" in told
