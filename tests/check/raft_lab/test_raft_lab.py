"""Our own lab, right and with one mistake at a time, through `quorumscope raft-lab`."""

from __future__ import annotations

import hashlib
import os
import shutil
from functools import partial
from itertools import count
from pathlib import Path

import pytest

from app.__main__ import main
from app.check.raft_lab.building import build
from app.check.raft_lab.filming import JUDGED, Film, read_film, run_judged, watch
from app.check.raft_lab.lab import find_go, find_lab
from app.check.raft_lab.protocol import register
from app.check.raft_lab.trying import Trial, _trials, run, try_all
from app.sim.errors import Refused
from app.texts import LANGS, catalogue
from tests.sweeping import sampled

LAB = Path(__file__).with_name("lab")
MISTAKES = {
    "votes-twice": ("TestUnreliable", "one-vote"),
    "vote-not-saved": ("TestCrashes", "one-vote"),
    "term-not-saved": ("TestUnreliable", "term-rises"),
    "log-not-saved": ("TestCrashes", "keeps-entries|vote-for-newer-log"),
    "votes-for-any-log": ("TestCrashes", "vote-for-newer-log"),
    "counts-old-votes": ("TestUnreliable", "elected-by-majority"),
    "leads-early": ("TestUnreliable", "elected-by-majority"),
    "commits-early": ("TestUnreliable", "committed-by-majority"),
    "commits-old-terms": ("TestUnreliable", "commits-own-term"),
    "no-log-check": ("TestCrashes", "checks-entry-before|state-machine-safety"),
    "deletes-too-much": ("TestUnreliable", "keeps-entries"),
}
"""What tests/check/raft_lab/lab/raft/raft.go can do wrong, a test in which it does, and the laws of which one
names it first."""


@pytest.fixture(autouse=True)
def registered(registry: None) -> None:
    """The protocol is there during these tests alone."""
    register()


def test_its_words_are_in_both_languages() -> None:
    assert [catalogue(lang)["protocol.your-raft"] for lang in LANGS] == ["Your Raft", "你的 Raft"]


def digest(folder: Path) -> str:
    files = sorted(path for path in folder.rglob("*") if path.is_file())
    return hashlib.sha256(b"".join(str(file).encode() + file.read_bytes() for file in files)).hexdigest()


def test_a_right_program_breaks_nothing(program: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("MISTAKE", raising=False)
    outcomes = list(try_all(partial(run_judged, program), find_lab(LAB).tests, None, 9, 0))
    assert [outcome.failed for outcome in outcomes] == [False] * 9
    assert sum(outcome.virtual_time for outcome in outcomes) > 60e6


def first_broken(program: Path, test: str) -> Film:
    """Return the first run of a test in which a law is broken, as `quorumscope raft-lab` finds it."""
    for seed in count(1):
        file = program.with_name(f"{test}-{seed}.film")
        outcome = run(program, Trial(test, seed), file)
        if outcome.failed or seed % 3 == JUDGED:
            film = watch(read_film(file))
            if film.violation or outcome.failed or seed > 30:
                return film
        file.unlink()
    raise AssertionError


@pytest.mark.parametrize("mistake", sampled(MISTAKES, 1))
def test_a_law_names_the_mistake(program: Path, monkeypatch: pytest.MonkeyPatch, mistake: str) -> None:
    monkeypatch.setenv("MISTAKE", mistake)
    test, law = MISTAKES[mistake]
    film = first_broken(program, test)
    remark = film.violation or film.hint
    assert remark is not None
    assert remark.law in law.split("|")
    assert film.timeline(film.event_before).sim.cluster.broken == dict.fromkeys(
        film.beginning.cluster.broken, 0
    )


def test_habits_are_no_mistakes(program: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """What tests/check/raft_lab/lab/raft/raft.go can do that looks odd and is right."""
    monkeypatch.delenv("MISTAKE", raising=False)
    monkeypatch.setenv("HABITS", "all")
    for test in find_lab(LAB).tests:
        file = program.with_name("habits.film")
        assert not run(program, Trial(test, 1), file).failed
        assert watch(read_film(file), hinted=False).violation is None


def test_a_slow_run_is_no_endless_loop(program: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Only what is done while time stands still counts."""
    monkeypatch.delenv("MISTAKE", raising=False)
    monkeypatch.setattr("app.check.raft_lab.trying.LOOK", 0.001)
    monkeypatch.setattr("app.check.raft_lab.trying.PATIENCE", 0.3)
    outcome = run(program, Trial("TestCrashes", 1), program.with_name("slow.film"))
    assert outcome.duration > 0.3
    assert not outcome.failed


def test_the_same_seed_gives_the_same_run_recorded_or_not(program: Path) -> None:
    trial = Trial("TestUnreliable", 7)
    files = [program.with_name(f"{n}.jsonl") for n in range(3)]
    outcomes = [run(program, trial, file) for file in files]
    assert len({file.read_bytes() for file in files}) == 1
    assert {outcome.virtual_time for outcome in outcomes} == {run(program, trial).virtual_time}
    assert run(program, Trial("TestUnreliable", 8), files[0]).virtual_time != outcomes[0].virtual_time
    assert files[0].read_bytes() != files[1].read_bytes()


def test_a_program_that_never_rests_is_named_with_its_line(
    program: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("MISTAKE", "never-sleeps")
    monkeypatch.setattr("app.check.raft_lab.trying.PATIENCE", 1.0)
    outcome = run(program, Trial("TestAgreement", 1))
    assert outcome.is_stuck
    assert outcome.busy_place.startswith("raft.go:")


def test_the_command_writes_the_run_and_changes_no_file(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setenv("MISTAKE", "votes-twice")
    lab = shutil.copytree(LAB, tmp_path / "lab")
    before, page = digest(lab), tmp_path / "run.html"
    assert main(["raft-lab", str(lab), "--test", "Unreliable", "--html", str(page)]) == 1
    assert "voted for" in capsys.readouterr().out
    assert "<script" in page.read_text(encoding="utf-8")
    assert digest(lab) == before


def test_the_command_says_why_it_writes_no_file(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    command = ["raft-lab", str(LAB), "--test", "Unreliable", "--html", str(tmp_path / "none" / "run.html")]
    assert main([*command, "--seed", "1"]) == 0
    assert "run.html was not written, because no run failed" in capsys.readouterr().err
    monkeypatch.setenv("MISTAKE", "votes-twice")
    assert main(command) == 2
    assert "run.html cannot be written" in capsys.readouterr().err


def test_what_is_missing_is_said(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    with pytest.raises(Refused) as refused:
        find_lab(tmp_path)
    assert refused.value.code == "lab-module"
    (tmp_path / "labrpc").mkdir()
    (tmp_path / "go.mod").write_text("module x\n")
    with pytest.raises(Refused) as refused:
        find_lab(tmp_path / "labrpc")
    assert refused.value.code == "lab-raft"
    monkeypatch.setenv("PATH", os.devnull)
    monkeypatch.setattr("sys.executable", str(tmp_path / "python"))
    with pytest.raises(Refused) as refused:
        find_go()
    assert refused.value.code == "lab-go"


@pytest.mark.parametrize("above", sampled(["", "../"], 1))
def test_a_lab_of_before_2021_runs(tmp_path: Path, above: str) -> None:
    """It has no module, and its packages import each other by bare names, or from the folder above."""
    lab = shutil.copytree(LAB, tmp_path / "6.824")
    (lab / "go.mod").unlink()
    for file in lab.rglob("*.go"):
        text = file.read_text(encoding="utf-8")
        file.write_text(text.replace(f'"{find_lab(LAB).module}/', f'"{above}'), encoding="utf-8")
    before = digest(lab)
    program = build(find_lab(lab), find_go(), "lab", tmp_path)
    assert not run(program, Trial("TestAgreement", 1)).failed
    assert digest(lab) == before


def test_a_long_test_is_judged_too_and_tried_less_often() -> None:
    trials = _trials(["long", "short"], range(1, 14), {"long": 3.0})
    assert [trial.seed for trial in trials if trial.test == "long"] == [1, JUDGED, 7, 13]
