"""No sentence of a lesson or a scenario points at something that its picture does not draw."""

import json
import shutil
from pathlib import Path

import pytest

from app.__main__ import main
from app.learn.lessons.evidence import check_evidence
from app.learn.lessons.lesson import FILE, HOME, read_lesson
from app.learn.lessons.runner import run_lesson
from app.learn.web.lesson_pages import WITH_SHELVES
from app.pictures.picture import missing_evidence
from app.resources import SCENARIOS
from app.sim.previews import scenario_run
from tests.sweeping import sampled

LESSONS = sorted(file.parent.name for file in HOME.glob(f"*/{FILE}"))
POINTING = sorted(
    file.stem for file in SCENARIOS.glob("*/*.toml") if "\npoint = " in file.read_text(encoding="utf-8")
)


@pytest.mark.parametrize("name", sampled(LESSONS, ["raft-election", "two-phases"]))
def test_a_lesson_draws_what_it_points_at(name: str) -> None:
    lesson = read_lesson(HOME / name)
    if set(lesson.config.services) & set(WITH_SHELVES):
        assert [it.message("en") for it in check_evidence(run_lesson(lesson))] == []


@pytest.mark.parametrize("name", sampled(POINTING, ["82-read-index"]))
def test_a_scenario_draws_what_it_points_at(name: str) -> None:
    assert missing_evidence(json.loads(scenario_run(name))) == []


def test_a_scenario_that_points_beyond_the_logs_is_found() -> None:
    run = json.loads(scenario_run("82-read-index"))
    next(step for step in run["script"] if step.get("point"))["point"] = ["n1 at 40"]
    assert [it.names for it in missing_evidence(run)] == [["n1 at 40"]]


@pytest.mark.parametrize("pointer", ["n3 at 9", "column 9", "c3"])
def test_lesson_check_names_what_is_not_drawn(
    pointer: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    folder = shutil.copytree(HOME / "zab-broadcast", tmp_path / "mine")
    steps = (folder / FILE).read_text(encoding="utf-8")
    (folder / FILE).write_text(steps.replace("hide = []", 'hide = ["clients"]'), encoding="utf-8")
    for file in (folder / "en.toml", folder / "zh.toml"):
        file.write_text(
            file.read_text(encoding="utf-8").replace("(n1 at 1)", f"({pointer})"), encoding="utf-8"
        )
    assert main(["lesson", "check", str(folder)]) == 1
    said = "".join(capsys.readouterr())
    assert "“proposal”" in said
    assert f"points at {pointer}," in said
