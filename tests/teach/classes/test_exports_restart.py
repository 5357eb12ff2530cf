"""Every export of a class is the same, byte for byte, before and after a restart."""

import itertools
import shutil
from contextlib import ExitStack
from pathlib import Path

import pytest

from app.teach.classes import session
from tests.serving import Served, serving, wait_until
from tests.teach.classes.held import Class
from tests.teach.classes.homework import QUORUM, Student, tomorrow

EXPORTS = ("answers.csv", "students.csv?lang=zh", "answers.json", "class.xlsx", "homework/results")


@pytest.fixture(autouse=True)
def _no_two_facts_in_one_second(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(
        session, "wall_milliseconds", itertools.count(session.wall_milliseconds(), 7_000).__next__
    )


def download(served: Served, held: Class, name: str) -> bytes:
    answer = served.http.get(f"/api/classes/{held.id}/{name}", headers=held.lead.headers)
    return answer.raise_for_status().content


def hold(served: Served, pages: ExitStack, stage: str) -> Class:
    """Of five students, one leaves, one comes back, one closes a second page, and two turn out to be one."""
    held = Class(served)
    state = lambda: served.classes.sessions[held.id].state  # noqa: E731
    students = [held.student(name) for name in ("Leaves", "Returns", "Two pages", "Phone", "Laptop")]
    desk = pages.enter_context(held.lead.talk(held.id, "lead"))
    desk.does("ask", kind="choices", text="Who?", choices=["a", "b"])
    for student in students:
        with student.talk(held.id, "student") as page:
            assert page.does("answer", question="q1", value="1")["type"] == "ok"
    for student in students[1:]:
        pages.enter_context(student.talk(held.id, "student")).hear("class")
    with students[2].talk(held.id, "student") as page:
        page.hear("class")
    wait_until(lambda: [person.links for person in state().people.values()] == [0, 1, 1, 1, 1])
    assert desk.does("merge", person="p4", into="p5")["type"] == "ok"
    if stage != "running":
        assert desk.does("end")["type"] == "ok"
    if stage == "homework":
        held.lead.post(f"classes/{held.id}/homework", 204, skills=[QUORUM], due=tomorrow())
        Student(held.student("Absent"), held.id).answer(QUORUM)
    return held


def as_if_killed(file: Path) -> str:
    """Return a copy of the files as they are now, which is what kill -9 leaves."""
    for suffix in ("", "-wal"):
        shutil.copy(f"{file}{suffix}", f"{file}.killed{suffix}")
    return f"{file}.killed"


@pytest.mark.parametrize(
    ("database", "stage"),
    [
        ("sqlite", "running"),
        ("sqlite", "ended"),
        ("sqlite", "homework"),
        ("postgresql", "running"),
        ("postgresql", "homework"),
    ],
)
def test_exports_are_the_same_after_a_kill_and_after_an_orderly_restart(
    database: str, stage: str, tmp_path: Path, request: pytest.FixtureRequest
) -> None:
    is_file = database == "sqlite"
    where = str(tmp_path / "q.db") if is_file else request.getfixturevalue("postgresql").new_database()
    with ExitStack() as pages, serving(database=where, live=False) as served:
        held = hold(served, pages, stage)
        last = {}
        for name in EXPORTS if stage == "homework" else EXPORTS[:-1]:
            last = {name: download(served, held, name)} | ({} if stage == "running" else last)
            if is_file:
                with serving(database=as_if_killed(tmp_path / "q.db"), live=False) as killed:
                    assert download(killed, held, name) == last[name], name
    with serving(database=where, live=False) as again:
        assert {name: download(again, held, name) for name in last} == last


def test_attendance_is_stored_while_nobody_asks_for_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(session, "ATTENDANCE_SECONDS", 0.01)
    where = str(tmp_path / "q.db")
    with ExitStack() as pages, serving(database=where, live=False) as served:
        held = Class(served)
        pages.enter_context(held.student().talk(held.id, "student"))
        ada = lambda server: server.classes.sessions[held.id].state.people["p1"]  # noqa: E731
        wait_until(lambda: ada(served).last > ada(served).joined + 60_000)
    with serving(database=where, live=False) as again:
        assert ada(again).last > ada(again).joined + 60_000
