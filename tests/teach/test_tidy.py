"""`quorumscope tidy`, beside a running server."""

import sqlite3
from contextlib import closing

import pytest

from app.__main__ import main
from app.learn.lessons.visitors_lessons import name_of
from app.storage.digest import digest
from app.storage.file import connect, connect_beside_server
from app.storage.sqlite import Sqlite
from app.teach import tidy
from app.teach.courses.deleting import erase_from_classes
from tests.serving import serving
from tests.teach.classes.held import Browser
from tests.teach.classes.test_slides import StoredPlan, is_stored, picture
from tests.teach.courses.term import Term, get, in_days
from tests.teach.test_limits import EMPTY_PLAN, owned
from tests.test_shared import servers

YEAR_MS = 365 * 86_400_000


@pytest.fixture
def file(tmp_path, monkeypatch):
    monkeypatch.setenv("QUORUMSCOPE_DATABASE", path := str(tmp_path / "q.db"))
    return path


def write(served, sql, *values):
    served.inside(lambda: served.database.write(sql, *values))
    served.work(served.database.read("SELECT 1"))


def ids(served, table):
    return {id for (id,) in served.work(served.database.read(f"SELECT id FROM {table}"))}


def age(served, *tables):
    """Move everything in these tables five years into the past."""
    for table in tables:
        column, year = "ends" if table == "course" else "used", YEAR_MS // (1000 if table == "rooms" else 1)
        write(served, f"UPDATE {table} SET {column} = {column} - {5 * year}")


def test_old_plans_are_listed_and_then_deleted_so_that_new_ones_fit(file, capsys):
    with serving(live=False, database=file, max_plans=3) as served:
        old, opened = StoredPlan(served), StoredPlan(served)
        own, shared = old.add_slide(picture("red")), opened.add_slide(picture("blue"))
        old.upload(picture("blue"))
        age(served, "plan")
        served.http.get("/api/plan", headers=opened.headers).raise_for_status()
        StoredPlan(served)
        assert main(["tidy"]) == 0
        assert "plans 1, images 1.\nNothing was deleted." in capsys.readouterr().out
        Browser(served).post("plans", 503, plan=EMPTY_PLAN)

        assert main(["tidy", "--delete"]) == 0
        assert served.http.get("/api/plan", headers=old.headers).status_code == 404
        assert (is_stored(served, own), is_stored(served, shared)) == (False, True)
        Browser(served).post("plans", plan=EMPTY_PLAN)


def tidy_a_course(served):
    term = Term(served)
    term.hold_class(term.student())
    term.teacher.post("plans", plan=EMPTY_PLAN)
    term.set_weeks([{"plan": get(term.teacher, "teacher")["plans"][0]["key"]}])
    age(served, "plan", "class", "rooms")
    assert main(["tidy", "--delete"]) == 0
    assert owned(term.teacher) == [1, 1, 1]
    age(served, "course", "plan")
    assert main(["tidy", "--delete", "--only", "plans"]) == 0
    assert owned(term.teacher) == [1, 1, 1]
    assert main(["tidy", "--delete"]) == 0
    served.work(erase_from_classes(served.database, served.classes))
    assert [ids(served, it) for it in ("course", "course_student", "class", "plan")] == [set()] * 4


def test_a_course_keeps_its_plans_and_classes_until_it_goes_itself(file):
    with serving(live=False, database=file) as served:
        tidy_a_course(served)


def test_tidying_postgresql(postgresql, monkeypatch):
    monkeypatch.setenv("QUORUMSCOPE_DATABASE", url := postgresql.new_database())
    with servers(url, 1) as (served,):
        tidy_a_course(served)
        store_and_tidy_lessons(served)


def store_and_tidy_lessons(served):
    names = {use: name_of(use) for use in ("plan", "assignment", "class", "old plan", "nothing")}
    for name in names.values():
        write(served, "INSERT INTO lesson VALUES (?, '', 0, 0)", digest(name))
    for use, used in (("plan", in_days(0)), ("old plan", 0)):
        write(served, "INSERT INTO plan VALUES (?, ?, ?)", use, f'{{"title":{{}},"x":"{names[use]}"}}', used)
    add = "INSERT INTO course_assignment VALUES ('c', 'a', '', 0, ?, 0, 0, '')"
    write(served, add, f'[{{"id":"lesson:{names["assignment"]}"}}]')
    write(served, "INSERT INTO needed VALUES ('lesson', ?, 'c')", digest(names["class"]))
    assert main(["tidy", "--delete"]) == 0
    assert ids(served, "lesson") == {digest(names[use]) for use in ("plan", "assignment", "class")}


def test_a_lesson_stays_while_anything_has_it(file):
    with serving(live=False, database=file) as served:
        store_and_tidy_lessons(served)


def test_only_a_class_that_has_ended_goes(file):
    with serving(live=False, database=file) as served:
        teacher = Browser(served)
        ended, open_ = (teacher.post("classes", fresh=True)["id"] for _ in range(2))
        with teacher.talk(ended, "lead") as desk:
            desk.does("end")
        age(served, "class")
        assert main(["tidy", "--delete"]) == 0
        served.work(erase_from_classes(served.database, served.classes))
        assert ids(served, "class") == {open_}


def test_the_server_deletes_marked_rooms_but_none_that_is_opened_first(file):
    with serving(live=False, database=file) as served:
        old, opened = (Browser(served).post("rooms", protocol="raft")["id"] for _ in range(2))
    with serving(live=False, database=file) as served:
        age(served, "rooms")
        assert main(["tidy", "--delete"]) == 0
        served.http.get(f"/api/rooms/{opened}").raise_for_status()
    with serving(live=False, database=file) as served:
        served.work(served.hub._try_to_forget_old())
        assert ids(served, "rooms") == {opened}
        assert served.http.get(f"/api/rooms/{old}").status_code == 404


def test_what_is_used_after_the_listing_stays():
    with serving(live=False) as served:
        plan, _ = StoredPlan(served), Term(served)
        image = plan.add_slide(picture("red"))
        age(served, "plan", "course")
        found = served.work(tidy.find_unused(served.database, in_days(-60), tidy.KINDS))
        assert [len(found[kind]) for kind in ("courses", "plans", "images")] == [1, 1, 1]
        served.http.get("/api/plan", headers=plan.headers)
        write(served, "UPDATE course SET ends = ?", in_days(1))
        served.work(tidy.delete_unused(served.database, in_days(-60), found))
        assert (len(ids(served, "plan")), len(ids(served, "course")), is_stored(served, image)) == (
            1,
            1,
            True,
        )


@pytest.mark.anyio
async def test_the_server_waits_for_a_transaction_of_the_command(file, monkeypatch):
    server = Sqlite(file)
    await server.open()
    execute, begun = server._db.execute, []
    with closing(connect_beside_server(file)) as command:
        command.execute("BEGIN IMMEDIATE")

        def commit_at_the_second_try(sql):
            begun.append(sql)
            if begun.count("BEGIN IMMEDIATE") == 2:
                command.commit()
            return execute(sql)

        monkeypatch.setattr(server._db, "execute", commit_at_the_second_try)
        is_stored = await server.wait_until_settled(server.write("INSERT INTO plan VALUES ('a', '{}', 0)"))
    await server.close()
    assert is_stored


def test_wrong_input_gets_one_sentence(file, capsys):
    assert main(["tidy"]) == 1
    assert main(["tidy", "--days", "1"]) == 2
    connect(file).close()
    with closing(sqlite3.connect(file)) as db:
        db.execute("PRAGMA user_version = 3")
    assert main(["tidy", "--delete"]) == 1
    missing, short, older = capsys.readouterr().err.splitlines()
    assert ("no file" in missing, "at least 60" in short, "another version" in older) == (True, True, True)
