"""Beats and hidden parts direct a lesson's picture, and leave its run alone."""

import re
import shutil

import pytest

from app.learn.lessons.check import check
from app.learn.lessons.compiled import lesson_as_json, recording
from app.learn.lessons.lesson import HOME
from app.sim.references import TOPICS


@pytest.fixture
def folder(tmp_path):
    return shutil.copytree(HOME / "raft-election", tmp_path / "raft-election")


def rewrite(file, pattern, text):
    changed, count = re.subn(pattern, text, file.read_text(encoding="utf-8"), flags=re.MULTILINE)
    assert count
    file.write_text(changed, encoding="utf-8")


def steps_of(folder):
    run, problems = check(folder)
    assert problems == []
    return {step["id"]: step for step in lesson_as_json(run)["steps"]}


def test_beats_begin_one_after_another_inside_their_step(folder):
    votes = steps_of(folder)["votes"]
    first, second, third = (beat["start"]["seq"] for beat in votes["beats"])
    assert votes["start"]["seq"] < first < second < third < votes["end"]["seq"]


def test_parts_stay_hidden_until_a_step_or_beat_says_otherwise(folder):
    steps = steps_of(folder)
    assert steps["followers"]["hide"] == steps["votes"]["hide"] == ["board", "logs"]
    assert [beat["hide"] for beat in steps["votes"]["beats"]] == [["logs"]] * 3
    assert steps["same-moment"]["hide"] == steps["again"]["hide"] == ["logs"]


def test_the_run_is_the_same_without_direction(folder):
    directed = recording(check(folder)[0])
    rewrite(folder / "lesson.toml", r"^(\[\[step\.beat\]\]\nwhen|hide|focus|topics|stress|shows) = .*\n", "")
    assert recording(check(folder)[0]) == directed


def test_a_beat_that_never_begins_is_a_mistake(folder):
    rewrite(folder / "lesson.toml", r'^when = "len\(n3.votes\) == 2"', 'when = "len(n3.votes) == 5"')
    [problem] = check(folder)[1]
    assert "step “votes”, beat.3.when" in problem.message("en")


def test_a_step_can_have_measures_in_focus_and_hide_parts_while_it_asks(folder):
    rewrite(folder / "lesson.toml", r'^id = "votes"\n', 'id = "votes"\nfocus = ["votes", "n3"]\n')
    rewrite(folder / "lesson.toml", r"^\[step\.predict\]\n", '[step.predict]\nhide = ["messages"]\n')
    steps = steps_of(folder)
    assert steps["votes"]["focus"] == [["measure", ["votes"]], ["node", ["n3"]]]
    assert (steps["votes"]["concealed"], steps["heartbeats"]["concealed"]) == (["messages"], [])


def test_a_question_can_hide_only_parts_of_the_figure(folder):
    rewrite(folder / "lesson.toml", r"^\[step\.predict\]\n", '[step.predict]\nhide = ["answer"]\n')
    assert "predict.hide" in check(folder)[1][0].message("en")


def test_a_step_without_topics_shows_all_of_them_and_bold_timers(folder):
    rewrite(folder / "lesson.toml", r"^(topics|stress) = .*\n", "")
    for step in steps_of(folder).values():
        assert (*step["topics"], *step["fields"], "cversion", "numChildren") == TOPICS
        assert all(it["stress"]["caption"] == ["timers"] for it in (step, *step["beats"]))


@pytest.mark.parametrize(
    ("pattern", "text", "place"),
    [
        (r"^topics = .*", 'topics = ["terms"]', "topics"),
        (r"^stress = \{.*", 'stress = { after = ["n1"] }', "stress.after"),
        (r"^stress = \{.*", 'stress = { title = ["timers"] }', "stress.title"),
        (r'^when = "len\(n3.votes\) == 2"', '\\g<0>\nstress = "7"', "beat.3.stress"),
    ],
)
def test_an_unknown_topic_or_stress_is_a_mistake(folder, pattern, text, place):
    rewrite(folder / "lesson.toml", pattern, text)
    problem = check(folder)[1][0]
    assert place in problem.message("en")
    assert place in problem.message("zh")


def test_lanes_begin_where_the_step_that_they_name_does():
    steps = steps_of(HOME / "own-writes")
    assert steps["back"]["lanes"] == {"since": steps["new"]["start"]["time"], "model": "monotonic-reads"}


def test_lanes_need_a_quorum_store_and_an_earlier_step(folder, tmp_path):
    rewrite(folder / "lesson.toml", r'^id = "votes"', 'id = "votes"\nlanes = {}')
    assert "Lanes need a step that shows only a quorum store" in str(*check(folder)[1])
    store = shutil.copytree(HOME / "own-writes", tmp_path / "own-writes")
    rewrite(store / "lesson.toml", r'since = "new"', 'since = "token"')
    assert "“token” is neither this step nor an earlier one" in str(*check(store)[1])
