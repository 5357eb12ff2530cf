"""A database with a long past: one of each thing is made on a real server, and its rows are copied."""

import re
import sqlite3
from contextlib import ExitStack, closing
from pathlib import Path

from tests.serving import Served
from tests.teach.classes.held import Browser
from tests.teach.classes.homework import Homework
from tests.teach.courses.term import PLAN, Term

KEYS = (
    "class.id", "class.code", "rooms.id", "plan.id", "lesson.id", "course.id", "course.code",
    "course_student.id", "teacher.id", "teacher.key",
)  # fmt: skip
"""The values that differ between two copies."""


def hold_class(served: Served, students: int, questions: int) -> tuple[Browser, str]:
    """Hold a class in which everybody answers every question. Return its lead and its id."""
    lead = Browser(served)
    id = lead.post("classes", fresh=True)["id"]
    with lead.talk(id, "lead") as desk, ExitStack() as pages:
        phones = []
        for number in range(students):
            student = Browser(served)
            student.post("join", id=id, name=f"Student {number}")
            phones.append(pages.enter_context(student.talk(id, "student")))
        for number in range(questions):
            assert desk.does("ask", kind="choices", text="Who?", choices=["All", "Some"])["type"] == "ok"
            for phone in phones:
                assert phone.does("answer", question=f"q{number + 1}", value="1")["type"] == "ok"
            assert desk.does("reveal", truth="1")["type"] == "ok"
        assert desk.does("end")["type"] == "ok"
    return lead, id


def store_others(served: Served) -> None:
    """Store homework, a plan, a course with a student, and a room with a command."""
    Homework(served).student()
    Browser(served).post("plans", plan=PLAN)
    Term(served).student()
    room = served.make()
    with served.enter(room["id"], token=room["token"]) as driver:
        assert driver.ask("command", text="crash n1")["type"] == "ok"


def multiply(file: Path, times: int) -> None:
    """Copy everything in a database that no server is using, so that it has so many of each."""
    with closing(sqlite3.connect(file)) as db, db:
        columns = (it.split(".") for it in KEYS)
        keys = {key for table, column in columns for (key,) in db.execute(f"SELECT {column} FROM {table}")}
        pattern = re.compile("|".join(map(re.escape, keys)))
        tables = db.execute("SELECT name FROM sqlite_schema WHERE type = 'table'").fetchall()
        for (table,) in tables:
            rows = [row for row in db.execute(f"SELECT * FROM {table}") if pattern.search(str(row))]
            for copy in range(1, times if rows else 0):
                renamed = [[_renamed(value, pattern, copy) for value in row] for row in rows]
                db.executemany(f"INSERT INTO {table} VALUES ({', '.join('?' * len(rows[0]))})", renamed)


def _renamed(value: object, pattern: re.Pattern[str], copy: int) -> object:
    return pattern.sub(rf"\g<0>{copy}", value) if isinstance(value, str) else value
