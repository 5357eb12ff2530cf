"""A page names the student for whom it was loaded, because another tab can change the cookies."""

from tests.serving import Member
from tests.teach.classes.held import Class
from tests.teach.courses.term import LAB, Term, get


def test_a_course_refuses_the_page_of_another_student_until_the_two_are_merged(served):
    term = Term(served)
    assignment, _ = term.assign(LAB), term.open_class()
    ada, bo = term.student("Ada"), term.student("Bo")
    bo.browser.http.headers["Quorumscope-Student"] = ada.id
    refusals = [
        bo.hand_in(assignment, LAB, 409, passed=True),
        get(bo.browser, f"{term.path}/me", 409),
        bo.browser.post(f"{term.path}/me/link", 409),
        bo.browser.post("join", 409, code=term.code),
    ]
    assert {it["code"] for it in refusals} == {"student-changed"}
    assert term.rows()["Bo"]["score"] == 0
    term.post("/merges", pairs=[{"student": ada.id, "into": bo.id}])
    assert bo.hand_in(assignment, LAB, passed=True)["right"]


def test_a_class_refuses_the_page_of_another_seat_until_the_two_are_merged(served):
    held = Class(served)
    path, browser = f"classes/{held.id}", held.student("Bo")
    ada, bo = (get(it, f"{path}/homework")["you"]["id"] for it in (held.student("Ada"), browser))
    browser.http.headers["Quorumscope-Seat"] = ada
    refusals = [
        get(browser, f"{path}/homework", 409),
        browser.post(f"{path}/homework/name", 409, name="Ada L."),
        browser.post(f"{path}/seat/link", 409),
    ]
    with Member(
        served.address, held.id, at="classes", headers=browser.headers, role="student", seat=ada
    ) as line:
        refusals.append(line.hear("error"))
    assert {it["code"] for it in refusals} == {"student-changed"}
    with held.lead.talk(held.id, "lead") as desk:
        assert desk.does("merge", person=ada, into=bo)["type"] == "ok"
    assert get(browser, f"{path}/homework")["you"]["id"] == bo
