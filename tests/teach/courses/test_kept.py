"""What a course stores: nothing is lost before its time, and nothing stays after a deletion."""

import asyncio
import subprocess
import sys
from contextlib import suppress

import httpx

from app.teach.classes.state import DAY
from app.teach.courses import deleting
from tests.serving import serving
from tests.teach.classes.held import Browser
from tests.teach.classes.homework import any_response
from tests.teach.courses.term import LAB, PLAN, QUESTION, SKILL, Pupil, Term, day_in, get, in_days
from tests.test_killed import ROOT, process
from tests.test_shared import patiently, servers


def bytes_in(folder):
    return b"".join(path.read_bytes() for path in folder.iterdir())


def test_a_deleted_student_is_in_no_file_and_the_others_stay(tmp_path):
    file = str(tmp_path / "q.db")
    with serving(database=file, live=False) as served:
        term = Term(served)
        assignment, held = term.assign(LAB), term.open_class()
        ada, bob = term.student("Lovelace", number="20260042"), term.student("Babbage")
        for student, words in ((ada, "Why is Bernoulli"), (bob, "Why is Leibniz")):
            student.hand_in(assignment, LAB, passed=True)
            with student.browser.talk(held, "student") as phone:
                phone.does("write", text=words)
                phone.does("rename", name=f"{words[-5:]} junior")
        term.set_weeks([{"title": "One"}])
        term.post("/columns", 201, title="Exam", of=10, marks={ada.id: 1, bob.id: 2})
        exported = term.get(f"/students/{ada.id}/export")
        assert exported["classes"][0]["written"] == ["Why is Bernoulli"]
        assert len(exported["assignments"][0]["attempts"]) == 1
        assert "Babbage" not in str(exported)
        assert term.delete(f"/students/{ada.id}") == 204
        assert ada.page()["you"] is None
        get(ada.browser, f"classes/{held}/mine", 422)
        before = get(term.teacher, f"classes/{held}/answers.json")
        assert "oulli" not in str(before)
    assert [
        word for word in (b"Lovelace", b"20260042", b"oulli", b"Leibniz") if word in bytes_in(tmp_path)
    ] == [b"Leibniz"]
    with serving(database=file, live=False) as served:
        term.teacher.http.base_url = served.address
        assert get(term.teacher, f"classes/{held}/answers.json") == before
        assert {name: row["scores"] for name, row in term.rows().items()} == {"Babbage": [1]}
        assert term.delete() == 204
        assert not served.classes.sessions
        tables = served.work(served.database.read("SELECT name FROM sqlite_master WHERE type = 'table'"))
        for (table,) in (it for it in tables if it[0].startswith(("course", "class"))):
            assert served.work(served.database.read(f"SELECT * FROM {table}")) == [], table
    assert b"Babbage" not in bytes_in(tmp_path)


def test_a_course_and_its_classes_stay_until_ninety_days_after_its_end(served):
    term = Term(served)
    held, kept = term.hold_class(term.student()), term.get()["kept"]
    assert kept == term.get()["ends"] + 90 * DAY
    for now, status in ((kept, 200), (kept + 1, 404)):
        served.work(served.classes.sweep(now))
        served.work(deleting.sweep(served.database, served.classes, served.hub.settings, now))
        term.get("", status)
        get(term.teacher, f"classes/{held}/answers.json", status)


def test_the_operator_issues_a_new_link(tmp_path):
    file = str(tmp_path / "q.db")
    with serving(database=file, live=False) as served:
        term = Term(served)

    def issue(code):
        command = [sys.executable, "-m", "app", "teacher-link", file, code]
        return subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)

    assert issue("AAAAAAA").stderr == "No course or class has the code AAAAAAA.\n"
    token = issue(term.code.lower()).stdout.strip().rpartition("#key=")[2]
    with serving(database=file, live=False) as served:
        term.teacher.http.base_url = served.address
        term.get("", 403)
        term.teacher.post("teacher/enter", 204, token=token)
        term.get()


async def answer_until_killed(server, path, browsers, acknowledged):
    async def study(id, browser):
        async with httpx.AsyncClient(
            base_url=server.address, headers=browser.headers, timeout=120, verify=False
        ) as web:
            with suppress(httpx.TransportError):
                while posed := (await web.get(f"{path}/task", params={"id": SKILL})).json()["posed"]:
                    posed["response"] = any_response(posed.pop("question"))
                    reply = await web.post(f"{path}/attempts", json={"task": SKILL, "submission": posed})
                    acknowledged.add((id, posed["fingerprint"], reply.json()["right"]))
                    if len(acknowledged) >= 2 * len(browsers):
                        server.child.kill()

    await asyncio.gather(*(study(id, browser) for id, browser in browsers.items()))


def test_no_acknowledged_attempt_is_lost_when_the_server_is_killed(tmp_path):
    acknowledged = set()
    with process(tmp_path) as server:
        term = Term(server)
        path = f"/api/{term.path}/assignments/{term.assign(SKILL)}"
        term.open_class()
        browsers = {it.id: it.browser for it in (term.student(f"Student {n}") for n in range(20))}
        asyncio.run(answer_until_killed(server, path, browsers, acknowledged))
    with process(tmp_path) as server:
        term.teacher.http.base_url = server.address
        exported = patiently(lambda: term.get("/export"))
    stored = {
        (it["student"], it["attempt"]["fingerprint"], it["attempt"]["right"]) for it in exported["attempts"]
    }
    assert len(acknowledged) >= 40
    assert acknowledged <= stored
    assert [row["attended"] for row in exported["marks"]["students"]] == [[True]] * 20


def test_a_term_and_its_changes_are_there_after_a_kill(tmp_path):
    with process(tmp_path) as server:
        term = Term.from_file(server, "consensus")
        first, second = term.weeks()
        term.set_weeks([second, {"holiday": True}, first])
        term.post("/columns", 201, title="Exam", of=10, marks={term.student().id: 7})
        before = term.get("/export"), term.get("/file")
        copy = term.post("/copy", 201, title="Distributed systems", first_day=day_in(364))
        server.child.kill()
    with process(tmp_path) as server:
        term.teacher.http.base_url = server.address
        assert patiently(lambda: term.get("/export")) == before[0]
        assert Term(server, term.teacher, made=copy).get("/file") == before[1]


def test_a_course_moves_to_postgresql_and_any_server_answers_for_it(tmp_path, postgresql, monkeypatch):
    monkeypatch.setattr(deleting, "CHECK_SECONDS", 0.2)
    file, database = str(tmp_path / "q.db"), postgresql.new_database()
    with serving(database=file, live=False) as first:
        term = Term(first)
        assignment, ada = term.assign(SKILL, {"question": QUESTION}), term.student()
        ada.answer(assignment)
        term.hold_class(ada)
        term.set_weeks([{"plan": "2-all-or-nothing"}])
        column = term.post("/columns", 201, title="Exam", of=10, marks={ada.id: 7.5})["id"]
        before = term.get("/marks")
    subprocess.run([sys.executable, "-m", "app", "move", file, database], cwd=ROOT, check=True)
    with servers(database) as (here, there):
        term.teacher.http.base_url, ada.browser.http.base_url, term.served = (
            here.address,
            there.address,
            there,
        )
        assert term.get("/marks") == before
        held = term.open_class()
        term.teacher.post("plans", plan=PLAN)
        bob, twin = term.student("Bob"), term.student("Ada")
        ada.attend()
        assert (held in here.classes.sessions, held in there.classes.sessions) == (True, False)
        assert ada.complete(assignment) == 4
        term.teacher.http.base_url = there.address
        question = term.get()["assignments"][0]["tasks"][1]["id"]
        twin.hand_in(assignment, question, value="1")
        term.post(f"/assignments/{assignment}/extensions", student=twin.id, due=in_days(20))
        term.post(f"/columns/{column}", title="Exam", of=10, marks={twin.id: 1, bob.id: 2})
        term.post("/merges", pairs=[{"student": twin.id, "into": ada.id}])
        assert term.get("/marks")["outside"][0]["marks"] == {ada.id: 7.5, bob.id: 2}
        term.set_weeks([{"holiday": True}, *term.weeks()])
        copy = Term(here, term.teacher, made=term.post("/copy", 201, title="Next", first_day=day_in(9)))
        assert (len(copy.weeks()), copy.delete()) == (1, 204)
        tasks = [SKILL, {"id": question, "question": QUESTION | {"truth": "1"}}]
        term.post(f"/assignments/{assignment}", title="Week", due=in_days(8), tasks=tasks, confirm=True)
        assert (term.rows()["Ada"]["scores"], term.rows()["Ada"]["attended"]) == ([2], [True, True])
        assert Pupil(term, term.by_link(term.post("/links", 200)["students"][0])).id == ada.id
        assert len(get(term.teacher, "teacher")["plans"]) == 1
        assert Browser(there).post(f"{term.path}/join", 409, name="bob", unique=True)
        assert term.delete(f"/students/{bob.id}") == 204
        patiently(lambda: is_absent("Bob", get(term.teacher, f"classes/{held}/answers.json")))
        assert term.delete() == 204
        patiently(lambda: get(term.teacher, f"classes/{held}/answers.json", 404))
        there.work(deleting.sweep(there.database, there.classes, there.hub.settings, in_days(1_000)))
        assert get(term.teacher, "teacher")["plans"]


def is_absent(name, exported):
    assert name not in str(exported)
