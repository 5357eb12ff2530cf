"""A student joins once, and is the same person all term."""

import base64

import pytest

from app.teach.courses.seats import LEAD_AWAY_MS
from app.teach.courses.students import Match, Student, matches_among
from tests.postgresql import an_empty
from tests.serving import serving, wait_until
from tests.teach.classes.held import Browser
from tests.teach.courses.term import LAB, PLAN, Pupil, Term, get, in_days

ROSTER = "Number,Name\n2026001,Ada Lovelace\n2026002,Bob Ray\n2026003,Cy Young"


def test_the_same_phone_is_the_same_student_in_every_class(served):
    term = Term(served)
    first = term.open_class()
    ada, bob = term.student("Ada"), term.student("Bob")
    term.end_class(first)
    second = term.open_class()
    assert ada.attend() == {"id": second, "url": f"/class/{second}", "name": "Ada"}
    laptop = ada.other_device()
    assert laptop.browser.post("join", id=second, name="Lively Owl")["name"] == "Ada"
    with laptop.browser.talk(second, "student") as one, ada.browser.talk(second, "student") as other:
        assert one.hear("you")["id"] == other.hear("you")["id"]
        assert one.hear("class")["code"] == term.code
    term.end_class(second)
    assert {name: row["attended"] for name, row in term.rows().items()} == {
        "Ada": [True, True],
        "Bob": [True, False],
    }
    assert bob.attend()["url"] == f"/course/{term.id}"
    assert [(it["attended"], bool(it["url"])) for it in bob.page()["classes"]] == [
        (True, True),
        (False, False),
    ]


@pytest.mark.ci
def test_nobody_takes_a_row_by_typing_its_name_or_number(served):
    term = Term(served)
    assignment = term.assign(LAB)
    term.post("/roster", 200, text=ROSTER, save=True)
    rows = {name: row["id"] for name, row in term.rows().items()}
    assert not any(row["joined"] for row in term.rows().values())
    ada = term.student("lovelace, ada", number="02026001")
    bob, thief = (term.student(name, number="2026002") for name in ("Bob Ray", "Bob  ray"))
    assert not {ada.id, bob.id, thief.id} & set(rows.values())
    ada.hand_in(assignment, LAB, passed=True)
    matches = {it["student"]: (it["into"], it["certain"]) for it in term.get("/marks")["matches"]}
    assert matches == {
        ada.id: (rows["Ada Lovelace"], True),
        bob.id: (rows["Bob Ray"], False),
        thief.id: (rows["Bob Ray"], False),
    }
    term.post("/merges", pairs=[{"student": ada.id, "into": rows["Ada Lovelace"]}])
    page = ada.page()
    assert (page["you"]["name"], page["you"]["number"], page["assignments"][0]["score"]) == (
        "Ada Lovelace", "2026001", 1,
    )  # fmt: skip


def test_a_roster_can_be_imported_again_and_a_preview_changes_nothing(served):
    term = Term(served)
    data = base64.b64encode("选课名单\n学号;姓名\n2026001;张三\n2026002;李四\n".encode("gbk")).decode()
    assert [it["name"] for it in term.post("/roster", 200, data=data)["students"]] == ["张三", "李四"]
    assert term.rows() == {}
    term.post("/roster", 200, data=data, save=True)
    again = term.post("/roster", 200, text="2026002 李四\n2026003 李四", save=True)
    assert [it["is_new"] for it in again["students"]] == [False, True]
    assert len(term.get("/marks")["students"]) == 3


def test_mailed_links_stay_valid_until_the_teacher_replaces_them(served):
    term = Term(served)
    term.post("/roster", 200, text=ROSTER, save=True)
    first, second = (term.post("/links", 200)["students"][0] for _ in range(2))
    phone, laptop = Pupil(term, term.by_link(first)), Pupil(term, term.by_link(second))
    assert phone.id == laptop.id == first["id"]
    assert term.rows()["Ada Lovelace"]["joined"]
    link = term.post(f"/students/{phone.id}/link", 201)
    assert phone.page()["you"] is laptop.page()["you"] is None
    assert Pupil(term, term.by_link(link)).id == first["id"]


@pytest.mark.parametrize("database", ["sqlite", "postgresql"])
def test_a_new_link_ends_the_old_devices_in_a_class_also_after_a_restart(database, request):
    where = an_empty(database, request)
    with serving(database=where, live=False) as served:
        term = Term(served)
        ada, bob, held = term.student(), term.student("Bob"), term.open_class()
        devices = [bob.browser]
        bob.attend()
        for _ in range(3):
            ada.attend()
            devices.append(ada.browser)
            with ada.browser.talk(held, "student"):
                link = term.post(f"/students/{ada.id}/link", 201)
                wait_until(lambda: not served.classes.get(held).links)
            ada = Pupil(term, term.by_link(link))
        ada.attend()
        assert len(served.classes.get(held).state.people) == 2
    with serving(database=where, live=False) as again:
        path = f"/api/classes/{held}/seat/link"
        answers = [again.http.post(path, headers=it.headers) for it in (*devices, ada.browser)]
        assert [it.status_code for it in answers] == [200, 422, 422, 422, 200]


def test_a_merge_keeps_the_work_the_devices_the_attendance_and_the_later_date(served):
    term = Term(served)
    one, two = term.assign(LAB), term.assign(LAB, title="Week 2", days=8)
    phone, laptop = term.student("Ada"), term.student("Ada")
    assert (
        Browser(served).post("join", 409, code=term.code, name="ada", unique=True)["code"]
        == "class-name-taken"
    )
    held = term.open_class()
    laptop.attend()
    late = in_days(20)
    for student, due in ((phone, in_days(10)), (laptop, late)):
        term.post(f"/assignments/{one}/extensions", student=student.id, due=due)
        student.hand_in(one, LAB, passed=True)
    laptop.hand_in(two, LAB, passed=True)
    term.post("/merges", pairs=[{"student": laptop.id, "into": phone.id}])
    (row,) = term.get("/marks")["students"]
    assert (row["scores"], row["attended"], row["dues"]) == ([1, 1], [True], {one: late})
    assert laptop.page()["you"]["id"] == phone.id
    phone.attend()
    assert len(served.classes.get(held).state.people) == 1


def test_a_locked_course_takes_nobody_new_and_a_refusal_leaves_no_row(served):
    term = Term(served)
    ada, held = term.student(), term.open_class()
    assert Browser(served).post("join", 422, code=term.code)["code"] == "course-name"
    with term.teacher.talk(held, "lead") as desk:
        desk.does("lock", on=True)
        assert Browser(served).post("join", 422, id=held, name="Bob")["code"] == "class-locked"
        desk.does("lock", on=False)
    term.post("", locked=True)
    assert Browser(served).post("join", 422, id=held, name="Bob")["code"] == "course-locked"
    assert ada.attend()["id"] == held
    assert list(term.rows()) == ["Ada"]


def test_the_students_of_an_existing_class_come_into_the_course_with_their_phones(served):
    teacher, phone = Browser(served), Browser(served)
    held = teacher.post("classes", plan=PLAN)
    phone.post("join", code=held["code"], name="Ada")
    term = Term(served, teacher)
    term.end_class(held["id"])
    assert Term(served).post("/classes", 403, id=held["id"])["code"] == "class-lead"
    for _ in range(2):
        term.post("/classes", id=held["id"])
    assert Term(served, teacher).post("/classes", 422, id=held["id"])["code"] == "course-other"
    term.hold_class(Pupil(term, phone))
    assert {name: row["attended"] for name, row in term.rows().items()} == {"Ada": [True, True]}


def test_a_shared_computer_forgets_its_student(served):
    term = Term(served)
    held = term.open_class()
    ada = term.student()
    assert [it["title"] for it in get(ada.browser, "courses")] == ["Distributed systems"]
    ada.browser.post(f"{term.path}/me/leave", 204)
    assert get(ada.browser, "courses") == []
    assert get(ada.browser, f"classes/{held}/mine", 422)["code"] == "class-seat"
    assert ada.browser.post("join", id=held, name="Bob")["name"] == "Bob"


def test_a_class_that_was_left_open_gives_no_attendance_and_ends_with_the_next(served):
    term = Term(served)
    ada, bob = term.student("Ada"), term.student("Bob")
    first = term.open_class()
    served.classes.get(first).last_led -= LEAD_AWAY_MS
    ada.attend()
    bob.attend()
    with term.teacher.talk(first, "lead") as desk:
        desk.hear("class")
        ada.attend()
    wait_until(lambda: not served.classes.get(first).state.leads)
    term.hold_class(ada)
    assert bob.attend()["url"] == f"/course/{term.id}"
    assert get(bob.browser, f"classes/{first}/mine")["until"] <= in_days(0)
    assert {name: row["attended"] for name, row in term.rows().items()} == {
        "Ada": [True, True],
        "Bob": [False, False],
    }


def test_the_teacher_corrects_attendance_also_of_a_student_without_a_seat(served):
    term = Term(served)
    ada, bob = term.student("Ada"), term.student("Bob")
    held = term.hold_class(ada)
    for student, present in ((ada, False), (bob, True)):
        term.post(f"/students/{student.id}/attendance", id=held, present=present)
    assert {name: row["attended"] for name, row in term.rows().items()} == {"Ada": [False], "Bob": [True]}
    assert [it["attended"] for it in term.get(f"/students/{bob.id}/export")["classes"]] == [True]
    term.post(f"/students/{bob.id}/attendance", 404, id=Term(served).open_class(), present=True)
    assert term.delete(f"/students/{bob.id}") == 204


def test_a_mistyped_number_does_not_suggest_its_owner(served):
    term = Term(served)
    term.post("/roster", 200, text=ROSTER, save=True)
    row, bob = term.rows()["Bob Ray"]["id"], term.student("Bob Ray", number="2026003")
    assert term.get("/marks")["matches"] == [{"student": bob.id, "into": row, "certain": False}]


def test_a_typing_error_in_a_name_is_an_uncertain_match():
    roster = [Student("bob", "Bob Smith", listed=1), Student("li", "李四", listed=1)]
    for name in ("Bob Smtih", "Bob Smit", "Bob Smiith", "Bob Smyth"):
        assert matches_among([*roster, Student("new", name, joined=1)]) == [Match("new", "bob", False)]
    for name in ("Bob Stone", "李五"):
        assert matches_among([*roster, Student("new", name, joined=1)]) == []


def test_a_second_device_is_told_that_its_number_has_joined_but_not_by_whom(served):
    term = Term(served)
    term.post("/roster", 200, text=ROSTER, save=True)
    join = f"{term.path}/join"
    Browser(served).post(join, name="Countess", number="2026001", unique=True)
    refusal = Browser(served).post(join, 409, name="Ada Lovelace", number="02026001", unique=True)
    assert refusal["code"] == "course-number-taken"
    assert "Countess" not in str(refusal)
    for name in ("Bob", "Cy"):
        Browser(served).post(join, name=name, unique=True)


def test_only_staff_end_a_class_that_was_left_open(served):
    term = Term(served)
    end = f"classes/{term.open_class()}/end"
    for browser in (term.student().browser, Term(served).teacher):
        browser.post(end, 403)
    for browser in (term.assistant(), term.teacher):
        browser.post(end, 204)
        assert term.get()["classes"][0]["ended"]
