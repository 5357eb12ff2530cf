"""A stored class stands where it stood. tests/pages/test_released_classes.py goes on from there."""

import pytest

from tests.released.stored import CLASSES, serving_classes
from tests.released.test_programs import lost
from tests.teach.classes.held import Browser

pytestmark = pytest.mark.ci


@pytest.fixture
def served(tmp_path, name):
    with serving_classes(CLASSES[name]["release"], tmp_path) as served:
        yield served


def without_new_fields(now, then):
    if isinstance(now, dict) and isinstance(then, dict):
        return {key: without_new_fields(now[key], value) for key, value in then.items()}
    return now


@pytest.mark.parametrize("name", CLASSES)
def test_a_student_comes_back_to_the_same_screen_and_the_teacher_has_all_votes(served, name):
    was, student = CLASSES[name], Browser(served)
    student.http.cookies.update(was["student"])
    with student.talk(was["id"], "student") as talk:
        assert without_new_fields(talk.hear("class"), was["view"]) == was["view"]
    lead = Browser(served)
    lead.post(f"classes/{was['id']}/lead", 204, token=was["token"])
    answers = lead.http.get(f"/api/classes/{was['id']}/answers.json").json()
    assert [question["votes"] for question in answers["questions"]] == was["votes"]


@pytest.mark.parametrize("name", ["watched-both-endings"])
def test_a_phone_remembers_its_class_and_finds_what_it_has_watched(served, name):
    was, student = CLASSES[name], Browser(served)
    student.http.cookies.update(was["student"])
    assert list(lost(was["seats"], student.http.get("/api/seats").json())) == []
    mine = student.http.get(f"/api/classes/{was['id']}/mine").json()
    assert list(lost(was["watched"], mine["experiments"])) == []
