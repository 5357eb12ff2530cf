"""A course's roles on the routes and the socket of its classes."""

import re

import pytest

from app.teach.web.routers import ROUTERS
from tests.teach.classes.held import Browser
from tests.teach.courses.term import SKILL, Term, in_days
from tests.teach.courses.test_roles import EVERYBODY, STAFF, STUDENT, TEACHER, browsers_of, cookies_of

NAME = SKILL.partition(":")[2]
NOBODY = set()
ROUTES = [
    *((f"GET /{path}", EVERYBODY, None) for path in ("qr.svg", "homework", "practice/level")),
    *((f"GET /{path}", EVERYBODY, None) for path in ("due", "practice/run?name=proof")),
    *(
        (f"GET /{path}", STAFF, None)
        for path in ("answers.csv", "students.csv", "class.xlsx", "answers.json")
    ),
    *((f"GET /{path}", STAFF, None) for path in ("plan", "challenges", "homework/results")),
    *((f"GET /{path}", STAFF, None) for path in ("storyboard", "rest")),
    ("GET /screen.svg?screen=none", STAFF, None),
    ("GET /room.svg?service=raft&seq=0&time=0", STAFF, None),
    ("POST /storyboard", STAFF, {"part": 0}),
    ("GET /practice/sheet?question=q1&person=p1", STAFF, None),
    *((f"POST /{path}", STAFF, {}) for path in ("end", "watch", "practice/repeat", "practice/play")),
    *((f"POST /{path}", STAFF, {"skill": "none"}) for path in ("practice", "practice/prepare")),
    ("POST /network", STAFF, None),
    ("POST /homework", TEACHER, {"skills": [NAME], "due": in_days(5)}),
    ("POST /homework/roster", STAFF, {"action": "rename", "person": "p2", "name": "Robert"}),
    ("POST /homework/roster", STAFF, {"action": "extend", "person": "p2", "due": in_days(6)}),
    ("POST /homework/roster", STAFF, {"action": "lock"}),
    ("POST /homework/roster", TEACHER, {"action": "merge", "person": "p3", "into": "p2"}),
    ("POST /students/p2/link", TEACHER, None),
    ("POST /homework/roster", TEACHER, {"action": "remove", "person": "p2"}),
    ("POST /homework/name", NOBODY, {"name": "Cy"}),
    ("GET /mine", STUDENT, None),
    ("POST /seat/link", STUDENT, None),
    ("POST /steps/one/verdict", STUDENT, {}),
    ("POST /home", STUDENT, {"lesson": "one", "step": "one"}),
    ("POST /practice/proof", STUDENT, {"moves": []}),
    (f"GET /homework/skills/{NAME}/question", STUDENT, None),
    (f"GET /homework/skills/{NAME}/run?number=0", STUDENT, None),
    (f"POST /homework/skills/{NAME}/answer", STUDENT, {"number": 0, "fingerprint": "", "response": {}}),
    ("POST /lead", NOBODY, {"token": ""}),
    ("POST /seat", NOBODY, {"token": "p1."}),
    ("POST /link", TEACHER, None),
    ("POST /delete", TEACHER, None),
]
NOT_LET_IN = {
    "class-lead", "class-seat", "class-seat-link", "course-teacher", "course-own-name", "too-many-tokens"
}  # fmt: skip


def test_the_table_of_rights_has_every_route_of_a_class():
    prefix = "/api/classes/{id}"
    for route in (it for router in ROUTERS for it in router.routes if it.path.startswith(prefix)):
        pattern = re.sub(r"{\w+}", "[^/]+", route.path.removeprefix(prefix))
        assert any(re.fullmatch(rf"({'|'.join(route.methods)}) {pattern}(\?.*)?", it[0]) for it in ROUTES), (
            route
        )


@pytest.mark.ci
def test_every_role_on_every_route_of_a_class(served):
    term = Term(served)
    ada = term.student()
    held = term.hold_class(ada, term.student("Bob"), term.student("Bob"))
    cookies = cookies_of(browsers_of(term, ada))
    for route, allowed, body in ROUTES:
        method, path = route.split(" ")
        for role, headers in cookies.items():
            if path == "/network" and role in allowed:
                continue  # it would listen beyond loopback
            answer = served.http.request(method, f"/api/classes/{held}{path}", json=body, headers=headers)
            served.http.cookies.clear()
            code = "" if answer.is_success else answer.json()["code"]
            assert (code not in NOT_LET_IN) == (role in allowed), (route, body, role, code)
            assert answer.is_success or role not in allowed or allowed != TEACHER, (route, code)


def test_the_socket_has_the_same_rights(served):
    term = Term(served)
    ada, held = term.student(), term.open_class()
    for student in (ada, term.student("Bob"), term.student("Bob")):
        student.attend()
    reserved = [
        ("homework", {"days": 3}),
        ("merge", {"person": "p3", "into": "p2"}),
        ("remove", {"person": "p2"}),
    ]
    with term.assistant().talk(held, "lead") as desk:
        assert {desk.does(tag, **fields)["code"] for tag, fields in reserved} == {"course-teacher"}
        assert desk.does("rename", person="p1", name="Ada L.")["type"] == "ok"
        assert desk.does("hide", person="p1", on=True)["type"] == "ok"
    with ada.browser.talk(held, "student") as phone:
        assert phone.does("rename", name="Cy")["code"] == "course-own-name"
    with term.teacher.talk(held, "lead") as desk:
        assert {desk.does(tag, **fields)["type"] for tag, fields in reserved} == {"ok"}


def test_only_the_teacher_takes_a_class_elsewhere(served):
    term = Term(served)
    held, assistant = term.open_class(), term.assistant()
    for browser in (assistant, term.student().browser, Browser(served)):
        browser.post("teacher/items", 403, classes=[{"id": held}])
    Term(served, assistant).post("/classes", 403, id=held)
