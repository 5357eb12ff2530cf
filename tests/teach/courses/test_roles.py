"""Who may do what in a course: every role on every route, and the links of another course."""

import re

import pytest

from tests.teach.classes.held import Browser
from tests.teach.courses.term import LAB, PLAN, SKILL, Term, day_in, get, in_days, token_of

TEACHER = {"teacher"}
STAFF = TEACHER | {"assistant"}
STUDENT = {"student"}
OTHERS = {"stranger", "other teacher", "other assistant", "other student"}
EVERYBODY = STAFF | STUDENT | OTHERS
TASKS = {"title": "Week", "due": in_days(30), "tasks": [SKILL, LAB], "confirm": True}
ROUTES = {
    "GET ": (STAFF, None),
    "POST ": (TEACHER, {"title": "Renamed"}),
    "GET /me": (EVERYBODY, None),
    "POST /me/link": (STUDENT, None),
    "GET /marks": (STAFF, None),
    "GET /marks.csv": (STAFF, None),
    "GET /marks.xlsx": (STAFF, None),
    "GET /export": (TEACHER, None),
    "POST /roster": (TEACHER, {"text": "Cy", "save": True}),
    "POST /links": (TEACHER, None),
    "POST /links.csv": (TEACHER, None),
    "POST /classes": (TEACHER, {"id": "{held}"}),
    "GET /classes/{held}/review": (STAFF | STUDENT, None),
    "POST /assignments": (TEACHER, {name: TASKS[name] for name in ("title", "due", "tasks")}),
    "POST /assignments/{assignment}": (TEACHER, TASKS),
    "POST /assignments/{assignment}/extensions": (STAFF, {"student": "{student}", "due": 0}),
    f"GET /assignments/{{assignment}}/task?id={SKILL}": (STUDENT, None),
    f"GET /assignments/{{assignment}}/run?id={SKILL}&number=0": (STUDENT, None),
    "POST /assignments/{assignment}/attempts": (STUDENT, {"task": LAB, "submission": {"passed": True}}),
    "GET /students/{student}": (STAFF, None),
    "GET /students/{student}/export": (STAFF, None),
    "POST /students/{student}": (STAFF, {"number": "7"}),
    "POST /students/{student}/attendance": (STAFF, {"id": "{held}", "present": True}),
    "POST /merges": (TEACHER, {"pairs": [{"student": "{twin}", "into": "{student}"}]}),
    "POST /students/{student}/link": (TEACHER, None),
    "DELETE /students/{student}": (TEACHER, None),
    "DELETE /assignments/{assignment}?confirm=true": (TEACHER, None),
    "GET /weeks": (STAFF, None),
    "POST /weeks": (TEACHER, {"first_day": day_in(0), "weeks": [{"title": "One"}]}),
    "GET /file": (TEACHER, None),
    "POST /copy": (TEACHER, {"title": "Next", "first_day": day_in(100)}),
    "POST /columns": (TEACHER, {"title": "Exam", "of": 10}),
    "POST /columns/{column}": (TEACHER, {"title": "Exam", "of": 20}),
    "POST /mark-sheet": (TEACHER, {"text": "Ada,3"}),
    "POST /mark-file": (STAFF, {"to": "canvas"}),
    "DELETE /columns/{column}": (TEACHER, None),
    "POST /enter": (EVERYBODY, {"token": "{token}"}),
    "POST /join": (EVERYBODY, {"name": "Dee"}),
    "POST /me/leave": (EVERYBODY, None),
    "POST /assistants": (TEACHER, None),
    "DELETE /assistants": (TEACHER, None),
    "DELETE ": (TEACHER, None),
}
"""In an order in which each finds what it needs."""


def filled(value, names):
    if isinstance(value, dict):
        return {key: filled(it, names) for key, it in value.items()}
    if isinstance(value, list):
        return [filled(it, names) for it in value]
    return value.format(**names) if isinstance(value, str) else value


def disguised(browser, own, other):
    """The browser of another course, whose cookies also go by the names of this one."""
    for name, value in list(browser.http.cookies.items()):
        browser.http.cookies.set(name.replace(other.id, own.id), value, domain="", path="/")
    return browser


def browsers_of(term, student):
    other = Term(term.served)
    return {
        "stranger": Browser(term.served),
        "other assistant": disguised(other.assistant(), term, other),
        "other student": disguised(other.student().browser, term, other),
        "other teacher": other.teacher,
        "student": student.browser,
        "assistant": term.assistant(),
        "teacher": term.teacher,
    }


def cookies_of(browsers):
    return {role: {"Cookie": "; ".join(f"{it.name}={it.value}" for it in browser.http.cookies.jar)}
            for role, browser in browsers.items()}  # fmt: skip


def test_the_table_of_rights_has_every_route_of_a_course(served):
    paths = served.http.get("/api/openapi.json").json()["paths"]
    prefix = "/api/courses/{id}"
    routes = {
        f"{method.upper()} {path.removeprefix(prefix)}"
        for path, methods in paths.items()
        for method in methods
        if path.startswith(prefix)
    }
    assert routes == {re.sub(r"\?.*", "", route) for route in ROUTES}


@pytest.mark.ci
def test_every_role_on_every_route(served):
    term = Term(served)
    ada, assignment = term.student(), term.assign(SKILL, LAB)
    ada.answer(assignment)
    names = {"assignment": assignment, "student": term.student("Bob").id, "twin": term.student("Bob").id}
    names["column"] = term.post("/columns", 201, title="Exam", of=10)["id"]
    names |= {"held": term.hold_class(ada), "token": token_of(ada.browser.post(f"{term.path}/me/link", 200))}
    cookies = cookies_of(browsers_of(term, ada))
    for route, (allowed, body) in ROUTES.items():
        method, path = filled(route, names).split(" ")
        for role, headers in cookies.items():
            address = f"/api/{term.path}{path}"
            answer = served.http.request(method, address, json=filled(body, names), headers=headers)
            assert answer.is_success if role in allowed else answer.status_code == 403, (
                route,
                role,
                answer.text,
            )
    served.http.cookies.clear()


def test_the_links_and_the_ids_of_another_course_open_nothing(served):
    term, other = Term(served), Term(served)
    ada, assignment = other.student(), other.assign(LAB)
    held = other.hold_class(ada)
    links = other.post("/assistants", 201), ada.browser.post(f"{other.path}/me/link", 200)
    for token in (*map(token_of, links), token_of(other.teacher.post("teacher", 200)), ""):
        assert Browser(served).post(f"{term.path}/enter", 403, token=token)["code"] == "course-link"
    for token in (*map(token_of, links), ""):
        assert Browser(served).post("teacher/enter", 403, token=token)["code"] == "teacher-link"
    bob = term.student("Bob")
    term.get(f"/students/{ada.id}/export", 404)
    term.get(f"/classes/{held}/review", 404)
    term.post("/merges", 404, pairs=[{"student": ada.id, "into": bob.id}])
    bob.hand_in(assignment, LAB, 404, passed=True)
    assert (term.delete(f"/students/{ada.id}"), term.delete(f"/assignments/{assignment}")) == (404, 404)
    for browser in (term.teacher, term.assistant()):
        get(browser, f"classes/{held}/answers.json", 403)
        browser.post("classes", 403, plan=PLAN, course=other.id)


def test_an_assistant_leads_and_reads_but_deletes_nothing(served):
    term = Term(served)
    assistant = term.assistant()
    made = assistant.post("classes", plan=PLAN, course=term.id)
    assert made["token"] == ""
    Browser(served).post(f"classes/{made['id']}/lead", 403, token="")
    held = served.classes.get(made["id"]).state.room
    with assistant.talk(made["id"], "lead") as desk, assistant.watch(held, "lead") as room:
        assert desk.does("ask", kind="text", text="Why?")["type"] == "ok"
        assert room.ask("command", text="crash n1")["type"] == "ok"
    assert get(assistant, f"classes/{made['id']}/answers.json")["questions"]
    for path in ("delete", "link"):
        assert assistant.post(f"classes/{made['id']}/{path}", 403)["code"] == "course-teacher"
    assert [it["role"] for it in get(assistant, "teacher")["courses"]] == ["assistant"]
    assert term.delete("/assistants") == 204
    get(assistant, f"classes/{made['id']}/answers.json", 403)
    assert get(assistant, "teacher")["courses"] == []


@pytest.fixture
def laptop_of(served):
    def enter(link):
        laptop = Browser(served)
        laptop.post("teacher/enter", 204, token=token_of(link))
        return laptop

    return enter


def test_one_link_opens_everything_on_a_new_laptop_until_it_is_replaced(served, laptop_of):
    teacher, colleague = Browser(served), Browser(served)
    before, given = (it.post("classes", plan=PLAN) for it in (teacher, colleague))
    old_plan = teacher.post("plans", plan=PLAN | {"title": {"en": "Old"}})["key"]
    term = Term(served, teacher)
    teacher.post("teacher/items", 403, classes=[{"id": given["id"]}])
    teacher.post(
        "teacher/items", 204, classes=[{"id": given["id"], "token": given["token"]}], plans=[old_plan]
    )
    teacher.post("plans", plan=PLAN)
    ids = {before["id"], given["id"], term.open_class(), teacher.post("classes", plan=PLAN)["id"]}
    laptop = laptop_of(teacher.post("teacher", 200))
    home = get(laptop, "teacher")
    assert ([it["id"] for it in home["courses"]], {it["id"] for it in home["classes"]}) == ([term.id], ids)
    assert sorted(it["title"]["en"] for it in home["plans"]) == ["Old", "Week"]
    plan = {"Authorization": f"Bearer {home['plans'][0]['key']}"}

    def statuses(browser):
        paths = ("plan", term.path, *(f"classes/{id}/answers.json" for id in ids))
        return {browser.http.get(f"/api/{path}", headers=plan).status_code for path in paths}

    assert statuses(laptop) == {200}
    assert statuses(Term(served).teacher) == {403, 404}
    link = teacher.post("teacher/link")
    assert statuses(laptop) == {403, 404}
    assert statuses(teacher) == statuses(laptop_of(link)) == {200}
    teacher.post("teacher/leave", 204)
    assert statuses(teacher) == {403, 404}
