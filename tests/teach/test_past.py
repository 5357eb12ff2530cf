"""What has ended costs only disk: it is read when somebody asks for it, and leaves memory again."""

import asyncio
import shutil
import sqlite3
from contextlib import closing

import pytest

from app.storage.sqlite import Sqlite
from app.teach.classes.events import LEAD
from app.teach.classes.events import Homework as SetDays
from app.teach.classes.keeping import Keeper
from tests.serving import LIVE_TOKEN, serving, wait_until
from tests.teach.classes.held import Browser
from tests.teach.classes.homework import Homework
from tests.teach.courses.term import Term, get, in_days
from tests.teach.past import hold_class, multiply, store_others
from tests.test_shared import servers


@pytest.fixture(scope="module")
def sample(tmp_path_factory):
    file = tmp_path_factory.mktemp("past") / "q.db"
    with serving(database=str(file), live=False) as served:
        hold_class(served, students=2, questions=1)
        store_others(served)
    return file


def past_of(sample, folder, times, change="SELECT 1"):
    file = shutil.copy(sample, folder / f"{times}.db")
    multiply(file, times)
    with closing(sqlite3.connect(file)) as db, db:
        db.execute(change)
    return str(file)


def record_calls(monkeypatch, owner, name):
    """Return a list that gets the result of each call of an asynchronous method."""
    results, method = [], getattr(owner, name)

    async def recording(*args):
        results.append(await method(*args))
        return results[-1]

    monkeypatch.setattr(owner, name, recording)
    return results


def column(served, query):
    return [value for (value,) in served.work(served.database.read(query))]


def unload(served):
    """Let an hour go by for the classes."""

    def is_empty():
        served.work(served.classes.sweep(in_days(1 / 24)))
        return not served.classes.sessions

    wait_until(is_empty)


def test_the_start_reads_no_rows_of_the_past(sample, tmp_path, monkeypatch):
    answers = record_calls(monkeypatch, Sqlite, "_fetch")
    with serving(database=past_of(sample, tmp_path, 30), live=False, class_days=30, keep_days=30) as served:
        wait_until(served.hub._tidying.done)
        served.work(served.classes.sweep(in_days(0)))
        assert not served.classes.sessions
        assert not served.hub.rooms
        assert max(map(len, answers)) <= 1


def test_classes_that_were_left_open_long_ago_end_without_being_read(tmp_path, monkeypatch):
    file = tmp_path / "q.db"
    with serving(database=str(file), live=False) as served:
        lead = Browser(served)
        id = lead.post("classes", fresh=True)["id"]
        Browser(served).post("join", id=id, name="Ada")
    loaded = record_calls(monkeypatch, Keeper, "load")
    with serving(database=past_of(file, tmp_path, 3, "UPDATE class SET used = 1"), live=False) as served:
        assert column(served, "SELECT ended FROM class") == [1, 1, 1]
        assert not loaded
        lead.http.base_url = served.address
        assert "Ada" in str(get(lead, f"classes/{id}/answers.json"))
        assert served.classes.get(id).state.ended


def test_only_the_latest_classes_that_were_asked_for_stay(sample, tmp_path, monkeypatch):
    monkeypatch.setattr("app.teach.classes.loaded.MAX_IDLE_CLASSES", 2)
    with serving(database=past_of(sample, tmp_path, 3), live=False) as served:
        ids = column(served, "SELECT id FROM class")
        for id in ids:
            served.work(served.classes.locate(id))
        wait_until(lambda: set(served.classes.sessions) == set(ids[-2:]))


def test_many_who_ask_at_once_get_one_class(sample, tmp_path, monkeypatch):
    loaded = record_calls(monkeypatch, Keeper, "load")
    with serving(database=past_of(sample, tmp_path, 1), live=False) as served:
        id, *_ = column(served, "SELECT id FROM class")

        async def ask():
            await asyncio.gather(*(served.classes.locate(id) for _ in range(5)))

        served.work(ask())
        assert len(loaded) == 1


def test_a_class_that_a_request_still_uses_is_not_read_a_second_time():
    with serving(live=False) as served:
        _, id = hold_class(served, students=0, questions=0)
        session = served.classes.get(id)
        wait_until(lambda: not session.links)
        served.work(served.classes.sweep(in_days(1)))
        served.work(served.classes.locate(id))
        assert served.classes.get(id) is session


def use_after_unloading(holder, other):
    """`other` is the server that people ask."""
    homework, term = Homework(holder), Term(holder)
    homework.student()
    ben = term.student("Ben")
    held = term.hold_class(ben)
    results, marks = homework.get().json(), term.rows()
    unload(holder)
    assert homework.get().json()["students"] == results["students"]
    unload(holder)
    Browser(other).post("join", code=homework.made["code"], name="Cy")
    unload(holder)
    assert [it["name"] for it in homework.get().json()["students"]] == ["Ada", "Cy"]
    assert term.rows() == marks
    with term.teacher.talk(held, "lead") as desk:
        assert desk.hear("class")["ended"]
    unload(holder)
    assert term.delete(f"/students/{ben.id}") == 204
    assert not column(holder, "SELECT fact FROM class_fact WHERE fact LIKE '%\"Ben\"%'")
    unload(holder)
    assert term.delete() == 204
    assert column(holder, "SELECT id FROM class") == [homework.id]


def test_everything_works_on_a_class_that_has_left_memory():
    with serving(live=False) as served:
        use_after_unloading(served, served)


def test_the_same_on_two_servers(postgresql):
    with servers(postgresql.new_database()) as (holder, other):
        use_after_unloading(holder, other)


def test_the_live_room_brings_no_ended_class_to_its_next_server(postgresql):
    database = postgresql.new_database()
    with servers(database, 1, live=True) as (served,):
        wait_until(lambda: "live" in served.hub.rooms)
        lead = Browser(served)
        lead.http.headers["Authorization"] = f"Bearer {LIVE_TOKEN}"
        id = lead.post("classes", room="live")["id"]
        lead.post(f"classes/{id}/end", 204)
    with servers(database, 1, live=True) as (served,):
        wait_until(lambda: "live" in served.hub.rooms)
        assert not served.classes.sessions
        lead.http.base_url = served.address
        get(lead, f"classes/{id}/answers.json")


def test_a_class_whose_writes_are_refused_stays_in_memory(tmp_path):
    with serving(database=str(tmp_path / "q.db"), live=False) as served:
        lead, id = hold_class(served, students=0, questions=0)
        served.work(served.database._fetch("PRAGMA query_only = 1"))
        with lead.talk(id, "lead") as desk:
            assert desk.does("homework", days=3)["kept"] is False
        wait_until(lambda: not served.classes.get(id).links)
        served.work(served.classes.sweep(in_days(1)))
        assert get(lead, f"classes/{id}/homework/results")["open"]
        served.work(served.database._fetch("PRAGMA query_only = 0"))


def test_expired_classes_are_deleted_with_one_purge(sample, tmp_path, monkeypatch):
    purged = record_calls(monkeypatch, Sqlite, "_write_anew")
    with serving(database=past_of(sample, tmp_path, 4), live=False, class_days=30) as served:
        served.work(served.classes.sweep(in_days(40)))
        assert not column(served, "SELECT class FROM class_fact")
    assert len(purged) == len(["class", "class_fact", "lti_seat"])


def test_a_student_and_a_course_are_deleted_with_one_purge_each(monkeypatch):
    with serving(live=False) as served:
        term = Term(served)
        ada = term.student()
        for _ in range(3):
            term.hold_class(ada)
        purged = []
        monkeypatch.setattr(served.database, "purge", lambda *tables: purged.extend(tables) or 0)
        assert (term.delete(f"/students/{ada.id}"), term.delete()) == (204, 204)
        assert purged.count("class_fact") == 2


def test_a_class_that_its_deadline_keeps_is_read_once_until_that_changes(monkeypatch):
    loaded = record_calls(monkeypatch, Keeper, "load")
    with serving(live=False, class_days=10) as served:
        _, id = hold_class(served, students=0, questions=0)
        served.work(served.classes.get(id).change(LEAD, SetDays(30)))
        for _ in range(2):
            unload(served)
            served.work(served.classes.sweep(in_days(20)))
        assert len(loaded) == 1
        served.work(served.classes.locate(id))
        served.work(served.classes.get(id).change(LEAD, SetDays(0)))
        served.work(served.classes.sweep(in_days(20)))
        assert not column(served, "SELECT id FROM class")
