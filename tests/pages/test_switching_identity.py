"""A link of somebody else replaces who the browser is only after a question with both names."""

import pytest

from tests.browser.sizes import PHONE
from tests.simulated.expect import expect


def post(client, path, **body):
    return client.post(path, json=body).raise_for_status().json()


def course_of(teacher, served, title):
    return post(teacher, "/api/courses", title=title, ends=int(served.date() * 1000) + 100 * 86_400_000)


def links_of_ada_and_bo(served, code, path):
    for name in ("Ada", "Bo"):
        student = served.client()
        post(student, "/api/join", code=code, name=name)
        yield post(student, path)["url"]


@pytest.mark.basic
def test_a_student_stays_or_switches(open_page, served):
    course = course_of(served.client(), served, "Distributed systems")
    ada, bo = links_of_ada_and_bo(served, course["code"], f"/api/courses/{course['id']}/me/link")
    page = open_page(ada, PHONE, ready=False)
    expect(page.locator(".s-you")).to_contain_text("Ada")
    page.goto(bo)
    expect(page.get_by_role("dialog")).to_contain_text("signed in as Ada, but the link belongs to Bo")
    page.keyboard.press("Escape")
    expect(page.locator(".s-you")).to_contain_text("Ada")
    page.goto(bo)
    page.get_by_role("button", name="Switch to Bo").click()
    expect(page.locator(".s-you")).to_contain_text("Bo")
    assert {it.split()[0] for it in page.refusals()} <= {"409"}


def test_a_seat_is_asked_about(open_page, served, make_room):
    room, lead = make_room(), served.client()
    lead.headers["Authorization"] = f"Bearer {room.token}"
    held = post(lead, "/api/classes", room=room.id)
    ada, bo = links_of_ada_and_bo(served, held["code"], f"/api/classes/{held['id']}/seat/link")
    page = open_page(ada, PHONE, ready=False)
    page.wait_for_selector("body.ready")
    page.goto(bo)
    page.get_by_role("button", name="Stay as Ada").click()
    page.wait_for_selector("body.ready")
    assert page.request("POST", "/api/join", json={"id": held["id"]}).json()["name"] == "Ada"
    assert {it.split()[0] for it in page.refusals()} <= {"409"}


def test_a_teachers_link_is_asked_about(open_page, served):
    def link_of_teacher(title):
        course_of(teacher := served.client(), served, title)
        return post(teacher, "/api/teacher")["url"]

    page = open_page(link_of_teacher("Distributed systems"), PHONE, ready=False)
    expect(page.locator("#courses")).to_contain_text("Distributed systems")
    page.goto(link_of_teacher("Databases"))
    page.get_by_role("button", name="Replace it").click()
    expect(page.locator("#courses")).to_contain_text("Databases")
    assert {it.split()[0] for it in page.refusals()} <= {"409"}
