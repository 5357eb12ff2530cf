"""Where sentences and won challenges rest, the key `shows`, and the marks of a question."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import pytest

from app.learn.lessons import shown
from app.learn.lessons.check import check
from app.learn.lessons.compiled import lesson_as_json, planned_in
from app.learn.lessons.lesson import HOME
from app.learn.lessons.moves import remark_on, until_remark
from app.learn.lessons.rests import Moment, Stretch, find_rests, stretches_of
from app.learn.lessons.runner import Run, Span, Watch
from app.learn.lessons.shelf import Shelf
from app.learn.lessons.submitted import examine, lesson_of, run_of
from app.sim.evaluation import Counts, holds
from app.sim.grammar import parse
from app.teach.classes.plan import LessonPart
from app.teach.lecture.lesson_screens import lesson_screens
from app.teach.lecture.solutions import solved_run
from tests.learn.lessons.test_submitted import zipped

SHELF = Shelf()
AT = [Moment(seq, time) for seq, time in enumerate([0, 10, 20, 20, 20, 30])]


def test_a_sentence_rests_before_all_that_happens_at_the_time_of_the_next() -> None:
    assert find_rests(AT, [AT[3]], True, {}) == [Moment(1, 19), Moment(4, 29), AT[5]]


def test_in_a_tie_it_rests_before_the_next_event_but_never_before_its_own() -> None:
    assert find_rests(AT, [AT[2], AT[4], AT[5]], True, {})[1:] == [AT[3], Moment(4, 29), AT[5], AT[5]]


def test_shows_stops_a_sentence_and_the_next_one_begins_there() -> None:
    rests = find_rests(AT, [], True, {0: {AT[0]}})
    assert stretches_of([AT[0], AT[5]], rests) == [Stretch(AT[0], Moment(0, 9)), Stretch(Moment(0, 9), AT[5])]


def test_shows_can_wait_for_the_next_sentences_event() -> None:
    assert find_rests(AT, [], True, {0: {AT[5]}}) == [AT[5], AT[5]]


def test_an_early_after_also_stops_the_sentence_before_it() -> None:
    rests = find_rests(AT, [], True, {1: {AT[0], AT[1]}})
    assert stretches_of([AT[0], AT[5]], rests)[1] == Stretch(Moment(1, 19), Moment(1, 19))


def step_of(place: str) -> tuple[Run, Span]:
    name, step = place.split("#")
    run = SHELF.run(name)
    return run, next(it for it in run.spans if it.step.id == step)


def is_true_at(run: Run, moment: Moment, condition: str) -> bool:
    return holds(condition, run.line.simulation_at(moment.seq, moment.time).cluster, Counts())


@pytest.mark.parametrize(
    ("place", "index", "condition"),
    [
        ("zab-broadcast#stale", 1, "'x' not in n2.data"),
        ("two-phases#veto", 1, "n1.states.t2 == 'w'"),
        ("raft-election#votes", 3, "n3.role == 'candidate'"),
        ("3pc-partition#this-side", 0, "n1['3pc'].states.t1 == 'p'"),
    ],
)
def test_a_reader_and_a_class_rest_where_the_sentence_is_true(place: str, index: int, condition: str) -> None:
    run, span = step_of(place)
    step = lesson_as_json(run)["steps"][run.spans.index(span)]
    rest = Moment(**step["stretches"][index]["rest"])
    assert is_true_at(run, rest, condition)
    clips = {it.name: it.clip for it in lesson_screens(0, LessonPart(run.lesson.name, minutes=1), run)}
    own, why = clips[f"{span.step.id}/{index}"], clips[f"{span.step.id}/why"]
    assert own
    assert why
    assert (own.last_seq, own.end) == (rest.seq, rest.time)
    assert why.last_seq == step["stretches"][-1]["rest"]["seq"]


def changed(folder: Path, name: str, old: str, new: str) -> Path:
    copy = Path(shutil.copytree(HOME / name, folder / name))
    text = (copy / "lesson.toml").read_text("utf-8")
    assert old in text
    (copy / "lesson.toml").write_text(text.replace(old, new), "utf-8")
    return copy


@pytest.mark.parametrize(
    ("name", "old", "new", "said"),
    [
        ("zab-broadcast", "'x' not in n2.data", "n2.data.x == '7'", "shows.after: this condition is false"),
        ("zab-broadcast", "'x' not in n2.data", "n2.data.x != '1'", "shows.after: this condition is false"),
        ("zab-broadcast", "'x' not in n2.data", "'x' not in n9.data", "shows.after: "),
        (
            "2pc-blocks",
            "shows = \"sent('Prepare') == 3\"",
            "shows.after = \"n1.status == 'up'\"",
            "doesn’t have",
        ),
        ("two-phases", "rule('end', 'n1') == 5", "rule('end', 'n1') == 9", "challenge.shows: this condition"),
    ],
)
def test_the_check_refuses_a_wrong_shows(tmp_path: Path, name: str, old: str, new: str, said: str) -> None:
    (problem,) = check(changed(tmp_path, name, old, new))[1]
    assert said in str(problem)


def test_only_a_lesson_on_a_path_must_have_shows(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    folder = changed(tmp_path, "3pc-partition", "shows = \"n1['3pc'].states.t1 == 'p'\"\n", "")
    assert check(folder)[1] == []
    assert (HOME / "3pc-partition").resolve() in shown._folders_on_paths()
    monkeypatch.setattr(shown, "_folders_on_paths", lambda: {folder.resolve()})
    (problem,) = check(folder)[1]
    assert "“this-side”, shows.caption: the role, value or decision of n1 changes" in str(problem)


def test_an_upload_keeps_its_rests_and_an_older_one_finds_them_in_its_trace() -> None:
    files = {f"mine/{it.name}": it.read_bytes() for it in (HOME / "raft-election").iterdir()}
    text, problems = examine(zipped(files))
    assert problems == []
    run = SHELF.run("raft-election")
    assert [it.rests for it in run_of(lesson_of("mine", text), text).spans] == [it.rests for it in run.spans]
    kept = json.loads(text)
    older = json.dumps(kept | {"spans": [it[:4] for it in kept["spans"]]})
    for old, new in zip(run_of(lesson_of("mine", older), older).spans, run.spans, strict=True):
        if old.step.id in ("timers", "heartbeats", "back"):  # without `shows` and without a tie
            assert old.stretches == new.stretches
        assert len(old.rests) == len(new.rests)


@pytest.mark.parametrize(
    ("place", "planned"),
    [
        ("zab-recovery#trunc", ["restart n5"]),
        ("raft-election#same-moment", ["crash n5"]),
        ("3pc-partition#healed", ["heal"]),
        ("zab-recovery#dies", ["crash n5"]),
        ("three-phases#crash-in-p", ["crash n1"]),
        ("zab-recovery#away", []),
        ("exam-two-leaders#answer", []),
    ],
)
def test_a_question_marks_the_faults_that_it_announces(place: str, planned: list[str]) -> None:
    assert planned_in(*step_of(place)) == planned


@pytest.mark.parametrize(
    ("place", "is_later"), [("two-phases#one-message", True), ("2pc-blocks#moment", False)]
)
def test_a_win_rests_at_its_goal_unless_shows_waits(place: str, is_later: bool) -> None:
    run, span = step_of(place)
    line, watch = solved_run(run, span.step.id).line, Watch(run, span.step)
    watch.follow(line.journal, line.head)
    assert watch.reached
    assert watch.rest
    assert (watch.rest > watch.reached) == is_later


def test_a_spent_attempt_goes_on_to_its_remark() -> None:
    run, span = step_of("3pc-partition#only-slow")
    watch = Watch(run, span.step)
    watch.sim.execute(parse("link n1 -- n4 delay 400ms..600ms"))
    ahead = until_remark(watch)
    assert (remark_on(watch), ahead.reaches_goal()) == ("", True)
    watch.sim.advance(ahead.time)
    assert remark_on(watch) == "early"


def test_every_challenge_of_the_course_that_can_be_lost_says_why() -> None:
    for lesson in (it for it in SHELF.course() if it.about.part):
        for step in lesson.about.step:
            if (it := step.challenge) and (it.most or (it.lost and not it.remarks)):
                texts = [words.step[step.id].by_key()["challenge.missed"] for words in lesson.texts.values()]
                assert all(texts), (lesson.name, step.id)


@pytest.mark.parametrize("name", ["three-phases", "3pc-partition"])
def test_the_lessons_on_3pc_show_one_protocol_at_a_time(name: str) -> None:
    assert all(len(step.show) == 1 for step in SHELF.lesson(name).about.step)
