"""What students are told of a lesson on which a class is held."""

import json

import pytest

from app.learn.lessons.shelf import Shelf
from app.teach.classes.plan import LessonPart
from app.teach.lecture.screens import unfold
from tests.teach.classes.held import Browser
from tests.teach.lti.test_lti import solve


@pytest.mark.ci
def test_no_step_of_any_lesson_says_anything_about_its_question_before_it_is_answered() -> None:
    shelf, asked = Shelf(), 0
    for lesson in shelf.course():
        screens = unfold([LessonPart(lesson.name, minutes=1)], shelf)
        for vote in (it for it in screens if it.kind == "vote"):
            asked += 1
            shown = json.dumps(vote.content)
            later = [it.content["step"] for it in screens if it.step == vote.step and it is not vote]
            secrets = [it["caption"]["en"] for it in later] + [vote.author_notes["en"]]
            assert [it for it in secrets if it and json.dumps(it) in shown] == [], (lesson.name, vote.step)
            assert (vote.content["step"]["predict"], vote.clip) == ({}, vote.clip and vote.clip.at_rest)
    assert asked > 90


def test_a_challenge_from_the_lessons_own_page_is_exported_with_its_lesson(served) -> None:
    lead, ada = Browser(served), Browser(served)
    id = lead.post("classes", lesson="2pc-blocks")["id"]
    ada.post("join", id=id, name="Ada")
    solve(ada, id)
    assert ",2pc-blocks/moment," in lead.http.get(f"/api/classes/{id}/students.csv").text
