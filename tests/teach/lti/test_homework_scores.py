"""Practice as homework, from a link in a course: it is chosen there, and its scores go there."""

from __future__ import annotations

import csv
import re
from functools import partial
from io import BytesIO
from zipfile import ZipFile

import httpx
import msgspec
import pytest

from app.teach.classes.events import Assign
from tests.serving import Served, wait_until
from tests.teach.classes.homework import ELECT, QUORUM, Student, tomorrow
from tests.teach.classes.test_keys import plan_of
from tests.teach.lti.platform import Platform, sending_every
from tests.teach.lti.test_choosing import choose, ticket
from tests.teach.lti.test_lti import Visitor, solve
from tests.web.test_given import bring, packed


@pytest.fixture(scope="module", autouse=True)
def _sending_often():
    with sending_every(0.05):
        yield


def wait_for_score(served: Served, platform: Platform, link: str, given: int, maximum: int) -> None:
    def last() -> list[tuple[int, int]]:
        return [(it["scoreGiven"], it["scoreMaximum"]) for it in platform.scores if link in it["to"]][-1:]

    wait_until(lambda: last() == [(given, maximum)])
    platform.scores.clear()


def test_a_link_names_skills_and_has_a_column_for_them(served: Served, platform: Platform) -> None:
    (link,) = choose(served, platform, skills=[QUORUM, ELECT])
    assert (link["custom"], link["lineItem"]["scoreMaximum"]) == ({"skills": f"{ELECT},{QUORUM}"}, 2)
    none = served.http.post("/api/lti/choose", json={"ticket": ticket(served, platform), "skills": []})
    assert none.json()["code"] == "assign-no-skills"


@pytest.mark.ci
def test_completed_skills_are_the_score(served: Served, platform: Platform) -> None:
    teacher, visitor = (Visitor(served, platform, person, "drill") for person in "17")
    homework = {"skills": [ELECT, QUORUM], "due": tomorrow()}
    opened = teacher.post("lti/open", ticket=teacher.enter()["ticket"], homework=homework, names=True)
    id = opened["url"].split("/")[-2]
    assert visitor.enter()["url"] == f"/class/{id}"
    student = Student(visitor, id)
    student.complete()
    wait_for_score(served, platform, "drill", 1, 2)
    teacher.post(student.path, 204, skills=[ELECT], due=tomorrow())
    wait_for_score(served, platform, "drill", 1, 1)


def test_challenges_and_skills_of_a_class_are_one_score(served: Served, platform: Platform) -> None:
    teacher, visitor = (Visitor(served, platform, person, "both") for person in "17")
    id = teacher.open(alone=True)
    teacher.post(f"classes/{id}/homework", 204, skills=[ELECT, QUORUM], due=tomorrow())
    visitor.enter()
    Student(visitor, id).complete()
    solve(visitor, id)
    wait_for_score(served, platform, "both", 2, 3)

    def get(path: str) -> httpx.Response:
        return teacher.http.get(f"/api/classes/{id}/{path}")

    page, exported = get("homework/results").json(), get("answers.json").json()
    assert (page["students"][0]["score"], page["fullScore"]) == (2, 3)
    assert (exported["attendance"][0]["score"], exported["full_score"]) == (2, 3)
    assert exported["homework"]["scores"] == {"p1": 2}
    assert [row[-1] for row in csv.reader(get("students.csv").text.splitlines())] == ["score, of 3", "2"]
    sheet = ZipFile(BytesIO(get("class.xlsx").content)).read("xl/worksheets/sheet1.xml").decode()
    assert re.findall(r"<v>([^<]*)</v>", sheet)[-1] == "2"


@pytest.mark.ci
def test_a_lesson_that_an_early_end_withholds_leaves_the_score(served: Served, platform: Platform) -> None:
    teacher, visitor = (Visitor(served, platform, person, "early") for person in "17")
    plan = plan_of(
        *({"kind": "lesson", "lesson": it} for it in ("2pc-blocks", bring(served, packed())["name"]))
    )
    id = teacher.post("lti/open", ticket=teacher.enter()["ticket"], plan=plan)["url"].split("/")[-2]
    visitor.enter()
    solve(visitor, id)
    wait_for_score(served, platform, "early", 1, 2)
    teacher.post(f"classes/{id}/end", 204)
    wait_for_score(served, platform, "early", 1, 1)


def test_the_teacher_decides_whether_challenges_count(served: Served, platform: Platform) -> None:
    teacher, visitor = (Visitor(served, platform, person, "choice") for person in "17")
    id = teacher.open(alone=True)
    assign = partial(teacher.post, f"classes/{id}/homework", 204, skills=[ELECT], due=tomorrow())
    assign()
    visitor.enter()
    student = Student(visitor, id)
    student.complete()
    wait_for_score(served, platform, "choice", 1, 2)
    assign(challenges=False)
    wait_for_score(served, platform, "choice", 1, 1)
    assign()
    assert student.get("")["challenges"] == []
    solve(visitor, id)
    wait_for_score(served, platform, "choice", 1, 1)
    assign(challenges=True)
    wait_for_score(served, platform, "choice", 2, 2)


def test_homework_that_was_stored_without_the_choice_counts_challenges() -> None:
    stored = {"type": "assign", "skills": (ELECT,), "due": 1, "secret": 2}
    assign = msgspec.convert(stored, Assign)
    assert assign.challenges
    assert msgspec.to_builtins(assign) == stored
