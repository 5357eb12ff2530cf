"""Links that lead to a course: who a launch makes its visitor, and the marks that go back."""

from __future__ import annotations

import itertools
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import httpx
import pytest

from app.teach.lti.scores import LATEST
from tests.postgresql import Postgresql
from tests.serving import PATIENCE, Served, serving, wait_until
from tests.teach.classes.held import Browser
from tests.teach.courses.term import LAB, QUESTION, Pupil, Term, in_days, token_of
from tests.teach.lti.platform import CLAIM, CLIENT, Platform, running, sending_every
from tests.teach.lti.test_choosing import ticket
from tests.teach.lti.test_lti import Visitor
from tests.test_shared import servers

OTHER_LAB = "lab:acceptor/accept"
TABLES = ("lti_course", "lti_link", "lti_learner", "lti_mark")
_numbers = itertools.count()


@pytest.fixture(scope="module", autouse=True)
def _sending_often():
    with sending_every(0.05):
        yield


class Context:
    """A course on the platform, and a course here with one assignment."""

    def __init__(self, served: Served, platform: Platform) -> None:
        self.served, self.platform, self.id = served, platform, f"context-{next(_numbers)}"
        self.term = Term(served)
        self.assignment = self.term.assign(LAB, OTHER_LAB)
        self.key = token_of(self.term.teacher.post("teacher", 200))
        self.custom: dict[str, dict[str, str]] = {}

    def claims(self, link: str, **more: Any) -> Callable[[dict[str, Any]], None]:
        said = {"context": {"id": self.id}, "custom": self.custom.get(link, {})} | more
        return lambda claims: claims.update({CLAIM + name: value for name, value in said.items()})

    def launch(
        self, person: str, link: str = "a", at: Served | None = None, **more: Any
    ) -> tuple[Visitor, Any]:
        visitor = Visitor(at or self.served, self.platform, person, f"{self.id}-{link}")
        return visitor, visitor.enter(visitor.launch(self.claims(link, **more)))

    def student(self, person: str = "7", link: str = "a", **more: Any) -> Pupil:
        visitor, arrived = self.launch(person, link, **more)
        assert arrived["url"] == f"/course/{self.term.id}"
        return Pupil(self.term, visitor)

    def bind(self, link: str = "a") -> Context:
        teacher, arrived = self.launch("1", link)
        chosen = {"course": self.term.id, "assignment": self.assignment, "teacher": self.key}
        assert teacher.post("lti/bind", 200, ticket=arrived["ticket"], **chosen)["url"].endswith("/lead")
        return self

    def in_frame(self, path: str, status: int = 200, **body: str) -> Any:
        asked = ticket(self.served, self.platform, self.claims("-"))
        return Browser(self.served).post(f"lti/{path}", status, ticket=asked, **body)

    def deep_link(self, link: str, **chosen: str) -> dict[str, Any]:
        answer = self.in_frame("choose", course=self.term.id, **chosen)
        assert httpx.post(answer["to"], data={"JWT": answer["jwt"]}, timeout=PATIENCE).is_success
        (item,) = self.platform.choices[-1]
        self.custom[link] = item["custom"]
        return item

    def rows(self, table: str, condition: str = "") -> int:
        query = f"SELECT 1 FROM {table} WHERE course = ? {condition}"
        return len(self.served.work(self.served.database.read(query, self.term.id)))

    def gradebook(self, link: str = "a") -> dict[str, tuple[int, int]]:
        """The platform's column once nothing is owed, except zeros that wait for their deadline."""
        soon = int(self.served.state.lti.scores.clock() * 1000) + LATEST // 2
        wait_until(lambda: not self.rows("lti_mark", f"AND owed IS NOT NULL AND due < {soon}"))
        scores = [it for it in self.platform.scores if f"/{self.id}-{link}/" in it["to"]]
        return {it["userId"]: (it["scoreGiven"], it["scoreMaximum"]) for it in scores}

    def change(self, *tasks: Any) -> None:
        body = {"title": "Week 1", "due": in_days(8), "tasks": list(tasks), "confirm": True}
        self.term.post(f"/assignments/{self.assignment}", **body)


@pytest.fixture
def context(served: Served, platform: Platform) -> Context:
    return Context(served, platform)


def number(text: str) -> dict[str, Any]:
    return {"lis": {"person_sourcedid": text}}


def check_marks_follow_the_table(context: Context, other: Served | None = None) -> None:
    term, assignment = context.bind().term, context.assignment
    with ThreadPoolExecutor(4) as pool:
        devices = list(pool.map(lambda at: context.student(at=at), [None, other] * 2))
    assert len({it.id for it in devices}) == len(term.get("/marks")["students"]) == 1
    ada, bo, joiner = devices[1], context.student("8"), term.student("Bo's phone")
    assert context.gradebook() == {}

    def check(expected: dict[str, tuple[int, int]]) -> None:
        assert context.gradebook() == expected
        names, rows = {"7": "Ada Lovelace", "8": "Bo"}, term.rows()
        assert {id: rows[names[id]]["scores"][0] for id in expected} == {
            id: n for id, (n, _) in expected.items()
        }

    ada.hand_in(assignment, LAB, passed=True)
    bo.hand_in(assignment, LAB, passed=False)
    check({"7": (1, 2)})
    joiner.hand_in(assignment, OTHER_LAB, passed=True)
    term.post(f"/students/{joiner.id}", name="Bo")
    term.post("/merges", pairs=[{"student": bo.id, "into": joiner.id}])
    check({"7": (1, 2), "8": (1, 2)})
    assert context.student("8").id == joiner.id
    context.change(OTHER_LAB, "lab:lock/lease", {"question": QUESTION})
    check({"7": (0, 3), "8": (1, 3)})
    assert term.delete(f"/students/{ada.id}") == 204
    assert [context.rows(table) for table in TABLES] == [1, 1, 1, 1]
    assert term.delete() == 204
    assert [context.rows(table) for table in TABLES] == [0, 0, 0, 0]
    assert context.launch("8")[1]["code"] == "lti-closed"


@pytest.mark.ci
def test_the_platform_has_the_marks_of_the_table(context: Context) -> None:
    check_marks_follow_the_table(context)


@pytest.mark.ci
def test_the_platforms_marks_stay_when_choices_are_reordered(context: Context) -> None:
    context.bind().change({"question": QUESTION})
    task = context.term.get()["assignments"][0]["tasks"][0]["id"]
    for person, value in (("7", "0"), ("8", "1")):
        context.student(person).hand_in(context.assignment, task, value=value)
    context.change({"id": task, "question": QUESTION | {"choices": ["Some", "All"], "truth": "1"}})
    assert context.gradebook() == {"7": (1, 1)}


def test_a_zero_is_sent_after_the_deadline(context: Context, monkeypatch: pytest.MonkeyPatch) -> None:
    context.bind().student().hand_in(context.assignment, LAB, passed=False)
    assert context.gradebook() == {}
    monkeypatch.setattr(context.served.state.lti.scores, "clock", lambda: in_days(8) / 1000)
    assert context.gradebook() == {"7": (0, 2)}


def test_the_same_on_two_servers(postgresql: Postgresql, tmp_path: Path) -> None:
    with running() as platform:
        settings = platform.settings(tmp_path / "platforms.toml")
        with servers(postgresql.new_database(), lti=settings) as (here, there):
            platform.tool = here.address
            check_marks_follow_the_table(Context(here, platform), there)


def test_a_deep_link_needs_the_teachers_link_once(context: Context) -> None:
    term, assignment = context.term, context.assignment
    assert context.in_frame("courses") == []
    for key in ("", "wrong", token_of(Browser(context.served).post("teacher", 200))):
        assert context.in_frame("choose", 403, course=term.id, teacher=key)["code"] == "teacher-link"
    assert "lineItem" not in context.deep_link("home", teacher=context.key)
    (offered,) = context.in_frame("courses")
    assert offered["assignments"] == [{"id": assignment, "title": "Week 1"}]
    item = context.deep_link("a", assignment=assignment)
    assert item["lineItem"] == {"label": "Week 1", "scoreMaximum": 2}
    assert context.key not in str(context.platform.choices)

    ada = context.student(link="home")
    ada.hand_in(assignment, LAB, passed=True)
    assert context.gradebook() == {}, "the platform has not said yet where this link's scores go"
    teacher, arrived = context.launch("1")
    assert context.gradebook() == {"7": (1, 2)}
    assert not context.gradebook("home")
    assert arrived["url"] == f"/course/{term.id}/lead"
    assert teacher.http.get(f"/api/{term.path}/marks").status_code == 403


def test_a_link_leads_nowhere_from_another_course_or_by_its_address_alone(context: Context) -> None:
    context.deep_link("a", assignment=context.assignment, teacher=context.key)
    assert context.launch("7", context={"id": "next term"})[1]["code"] == "lti-closed"
    address = f"{context.served.address}/lti/launch?course={context.term.id}&assignment={context.assignment}"
    assert context.launch("7", "b", target_link_uri=address)[1]["code"] == "lti-closed"
    student, _ = context.launch("7")
    assert student.post("lti/bind", 422, ticket="x", course=context.term.id)["code"] == "lti-expired"
    no_context = ticket(context.served, context.platform)
    refused = context.term.teacher.post("lti/choose", 422, ticket=no_context, course=context.term.id)
    assert refused["code"] == "lti-no-context"


def test_a_link_whose_settings_change_or_whose_assignment_goes_is_chosen_again(context: Context) -> None:
    context.bind().bind("b").student().hand_in(context.assignment, LAB, passed=True)
    assert context.gradebook() == context.gradebook("b") == {"7": (1, 2)}
    context.custom["a"] = {"lesson": "raft-election"}
    assert "ticket" in context.launch("1")[1]
    assert context.rows("lti_link") == context.rows("lti_mark") == 1
    assert context.term.delete(f"/assignments/{context.assignment}?confirm=true") == 204
    assert "ticket" in context.launch("1", "b")[1]
    assert context.rows("lti_link") == context.rows("lti_mark") == 0


def test_only_the_signed_number_gives_a_row_of_the_roster(context: Context) -> None:
    term = context.bind().term
    term.post("/roster", 200, text="Name\tNumber\nLovelace, Ada\t0042\nBo\t43", save=True)
    term.post("", locked=True)
    rows = {row["number"]: row["id"] for row in term.rows().values()}
    assert context.student("7", **number("42")).id == rows["0042"]
    assert term.rows()["Lovelace, Ada"]["joined"]
    assert context.student("7", **number("43")).id == rows["0042"]
    context.platform.people |= {"11": ("Learner", "Bo"), "12": ("Learner", "")}
    strangers = [context.student("11", **number("$Person.sourcedId")), context.student("12", **number("42"))]
    assert not {it.id for it in strangers} & set(rows.values())
    assert [it.page()["you"]["number"] for it in strangers] == ["", "42"]


def test_a_launch_works_after_the_students_links_have_ended_and_revives_none(context: Context) -> None:
    term, before = context.bind().term, context.student()
    term.post(f"/students/{before.id}/link", 201)
    assert context.student().id == before.id
    assert before.page()["you"] is None
    exported = term.get(f"/students/{before.id}/export")
    assert exported["platforms"] == [{"platform": f"{context.platform.address} {CLIENT}", "id": "7"}]


def test_an_owed_mark_survives_a_restart(tmp_path: Path) -> None:
    with running() as platform:
        settings = {"lti": platform.settings(tmp_path / "platforms.toml"), "database": str(tmp_path / "db")}
        platform.away = "/grades"
        with serving(live=False, **settings) as first:
            platform.tool = first.address
            context = Context(first, platform).bind()
            first.state.lti.scores.again = 0
            context.student().hand_in(context.assignment, LAB, passed=True)
        with serving(live=False, **settings) as context.served:
            platform.tool, platform.away = context.served.address, ""
            context.served.state.lti.scores.clock = lambda: in_days(1) / 1000
            assert context.gradebook() == {"7": (1, 2)}
