"""A page can learn that a link would replace who the browser is, and nothing changes until it insists."""

from app.teach.web.course_access import seat_cookie
from tests.teach.classes.held import Browser, Class
from tests.teach.courses.term import PLAN, Pupil, Term, get, token_of


def refused(browser, path, token):
    """Return the names in the refusal, after which the browser has the same cookies."""
    cookies = dict(browser.http.cookies)
    params = browser.post(path, 409, token=token, replace=False)["params"]
    assert dict(browser.http.cookies) == cookies
    return params["current"], params["other"]


def link_of(student):
    return token_of(student.browser.post(f"{student.term.path}/me/link", 200))


def test_another_students_link_needs_consent_and_the_own_does_not(served):
    term = Term(served)
    ada, bo, enter = term.student("Ada"), term.student("Bo"), f"{term.path}/enter"
    assert refused(ada.browser, enter, link_of(bo)) == ("Ada", "Bo")
    ada.browser.post(enter, 200, token=link_of(ada), replace=False)
    Browser(served).post(enter, 200, token=link_of(bo), replace=False)
    ada.browser.post(enter, 200, token=link_of(bo))
    assert Pupil(term, ada.browser).id == bo.id


def test_another_students_link_gives_up_the_seats_of_the_one_before(served):
    term = Term(served)
    ada, bo, held = term.student("Ada"), term.student("Bo"), term.open_class()
    ada.attend()
    assert seat_cookie(held) in ada.browser.http.cookies
    ada.browser.post(f"{term.path}/enter", 200, token=link_of(bo))
    assert seat_cookie(held) not in ada.browser.http.cookies


def test_namesakes_are_told_apart_by_their_numbers(served):
    term = Term(served)
    one, other = term.student("Li", number="2601"), term.student("Li", number="2602")
    assert refused(one.browser, f"{term.path}/enter", link_of(other)) == ("Li 2601", "Li 2602")


def test_another_seats_link_needs_consent(served):
    held = Class(served)
    ada, bo, seat = held.student("Ada"), held.student("Bo"), f"classes/{held.id}/seat"
    assert refused(ada, seat, token_of(bo.post(f"{seat}/link", 200))) == ("Ada", "Bo")
    ada.post(seat, 204, token=token_of(ada.post(f"{seat}/link", 200)), replace=False)


def test_a_courses_student_without_a_seat_is_asked_too(served):
    term = Term(served)
    ada, bo, held = term.student("Ada"), term.student("Bo"), term.open_class()
    bo.attend()
    token = token_of(term.teacher.post(f"classes/{held}/students/p1/link"))
    assert refused(ada.browser, f"classes/{held}/seat", token) == ("Ada", "Bo")
    bo.other_device().browser.post(f"classes/{held}/seat", 204, token=token, replace=False)


def test_a_teachers_link_replaces_only_an_empty_one_without_consent(served):
    term, planner, newcomer = Term(served, title="Databases"), Browser(served), Browser(served)
    planner.post("plans", plan=PLAN)
    token, empty = (token_of(it.post("teacher", 200)) for it in (term.teacher, newcomer))
    assert refused(planner, "teacher/enter", token) == ("Week", "Databases")
    assert refused(term.teacher, "teacher/enter", empty) == ("Databases", "No course yet")
    for browser in (term.teacher, newcomer):
        browser.post("teacher/enter", 204, token=token, replace=False)
        assert [it["title"] for it in get(browser, "teacher")["courses"]] == ["Databases"]


def test_a_student_keeps_the_name_when_merged_with_a_row_that_has_none(served):
    term = Term(served)
    term.post("/roster", 200, text="Student number,E-mail\n2026001,ada@example.edu", save=True)
    ada = term.student("Ada", number="2026001")
    term.post("/merges", pairs=[{"student": ada.id, "into": term.rows()["2026001"]["id"]}])
    assert [(name, it["email"]) for name, it in term.rows().items()] == [("Ada", "ada@example.edu")]
