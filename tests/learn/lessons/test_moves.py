"""Challenges that offer only their own moves, and the rounds of *Break it*."""

import html
import json
import re
import shutil
from pathlib import Path

import pytest

from app.learn.lessons import rounds
from app.learn.lessons.check import check
from app.learn.lessons.lesson import read_lesson
from app.learn.lessons.moves import offered_moves, remark_on
from app.learn.lessons.runner import Watch
from app.learn.lessons.shelf import Shelf
from app.learn.lessons.words import spoken_text
from app.sim.grammar import parse
from tests.limits import report_over
from tests.serving import serving

OPENING_WORDS = 25


@pytest.mark.parametrize("name", rounds.ALL_ROUNDS)
def test_a_round_has_no_mistakes(name: str) -> None:
    assert check(rounds.HOME / name)[1] == []
    lesson = read_lesson(rounds.HOME / name)
    for step in lesson.about.step:
        if step.challenge:
            assert step.challenge.has_moves or step.challenge.shop
            task = lesson.texts["en"].step[step.id].by_key()["challenge.task"]
            report_over(OPENING_WORDS, "words", spoken_text(task).split())


def test_rounds_lead_to_lessons_that_exist() -> None:
    assert set(rounds.ROUNDS.values()) <= Shelf().folders().keys()


@pytest.mark.parametrize(
    ("file", "old", "new", "said"),
    [
        (
            "lesson.toml",
            'click = ["n1", "n2", "n3"]',
            'click = ["n2", "n3"]',
            "challenge.solution: no click or button",
        ),
        ("lesson.toml", 'do = "request bob put lamp 1"', 'do = "pause n1"', "challenge.moves.order"),
        ("en.toml", 'moves = { order = "Let Bob order a lamp" }', "", "challenge.moves.order"),
        ("en.toml", "remarks = { open", 'remarks = { shut = "Shut.", open', "challenge.remarks.shut"),
    ],
)
def test_the_check_finds_mistakes_in_moves(tmp_path: Path, file: str, old: str, new: str, said: str) -> None:
    folder = Path(shutil.copytree(rounds.HOME / "break-crash", tmp_path / "mine"))
    text = (folder / file).read_text("utf-8")
    assert old in text
    (folder / file).write_text(text.replace(old, new), "utf-8")
    assert any(said in str(it) for it in check(folder)[1])


def first_round() -> Watch:
    run = Shelf().run("break-crash")
    return Watch(run, run.spans[0].step)


def test_moves_and_remarks_follow_the_attempt() -> None:
    watch = first_round()
    assert (offered_moves(watch), remark_on(watch)) == ([], "")
    watch.sim.execute(parse("crash n2"))
    assert (offered_moves(watch), remark_on(watch)) == (["order"], "open")


def test_the_front_page_comes_with_the_first_round_and_a_link_to_it_has_its_picture() -> None:
    with serving() as served:
        page = served.http.get("/").text
        opening = served.http.get(f"/api/lessons/{rounds.FIRST_ROUND}/steps/close/play").json()
    (given,) = re.findall(r"data-shop='([^']*)'", page)
    assert json.loads(html.unescape(given))["openings"] == [opening]
    assert re.search(rf'og:image" content="[^"]*lesson={rounds.FIRST_ROUND}', page)
