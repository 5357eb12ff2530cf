"""A course of 1.5.0 with the teacher's own questions, answered in an assignment and in two classes.

`term-1.5.0.json.gz` has each browser's cookies, and what that version answered to it. One class has ended.
In the other a vote is open, and only Ada has answered.
"""

import gzip
import json
from datetime import UTC, datetime

import pytest

from tests.released.stored import HERE, serving_sample
from tests.released.test_programs import lost
from tests.teach.classes.held import Browser
from tests.teach.courses.term import get

WAS = json.loads(gzip.decompress((HERE / "term-1.5.0.json.gz").read_bytes()))
STOPPED = datetime(2027, 1, 9, 22, 37, tzinfo=UTC)
ADDRESS = "http://127.0.0.1:42319"
"""It was recorded there, and links begin with it."""
COURSE = f"courses/{WAS['course']}"


@pytest.fixture
def served(tmp_path):
    with serving_sample("term-1.5.0", tmp_path, STOPPED, live=False, public_url=ADDRESS) as served:
        yield served


def browser_of(served, who):
    browser = Browser(served)
    browser.http.cookies.update(WAS["cookies"][who])
    return browser


def test_everybody_gets_the_same_answers_marks_and_exports(served):
    differences = []
    for who, answers in WAS["answers"].items():
        http = browser_of(served, who).http
        for path, then in answers.items():
            answer = http.get(f"/api/{path}")
            now = answer.text if isinstance(then, str) else answer.json()
            differences += lost(then, now, f"{who}: {path}")
    assert differences == []


def test_the_plan_is_there_and_students_go_on_answering(served):
    file = json.loads((HERE / "files-1.5.0" / "plan.json").read_text(encoding="utf-8"))
    del file["images"]
    plan = served.http.get("/api/plan", headers={"Authorization": f"Bearer {WAS['plan_key']}"}).json()
    assert list(lost(file, plan)) == []

    alan, attempts = Browser(served), f"{COURSE}/assignments/{WAS['assignment']}/attempts"
    alan.post(f"{COURSE}/enter", 200, token=WAS["link"].removeprefix("student="))
    assert alan.post(attempts, 200, task=WAS["questions"][0], submission={"value": "2"})["task"]["complete"]

    with browser_of(served, "zhang").talk(WAS["held"], "student") as phone:
        assert phone.does("answer", question=phone.hear("class")["question"]["id"], value="1")["type"] == "ok"
    questions = get(browser_of(served, "teacher"), f"classes/{WAS['held']}/answers.json")["questions"]
    assert [it["votes"] for it in questions] == [[{"p1": "2", "p2": "1"}]]
