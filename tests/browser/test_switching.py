"""A link of somebody else replaces who the browser is only after a question with both names."""

from playwright.sync_api import expect

from tests.browser.test_course_student import course, device  # noqa: F401
from tests.teach.classes.held import Class
from tests.teach.courses.term import Term


def test_a_student_stays_or_switches(course, device):  # noqa: F811
    ada, bo = (course.student(it).browser.post(f"{course.path}/me/link", 200)["url"] for it in ("Ada", "Bo"))
    page = device(ada)
    expect(page.locator(".s-you")).to_contain_text("Ada")
    page.goto(bo)
    expect(page.get_by_role("dialog")).to_contain_text("signed in as Ada, but the link belongs to Bo")
    page.keyboard.press("Escape")
    expect(page.locator(".s-you")).to_contain_text("Ada")
    page.goto(bo)
    page.get_by_role("button", name="Switch to Bo").click()
    expect(page.locator(".s-you")).to_contain_text("Bo")


def test_a_seat_and_a_teachers_link_are_asked_about_too(served, course, device):  # noqa: F811
    held = Class(served)
    ada, bo = (held.student(it).post(f"classes/{held.id}/seat/link", 200)["url"] for it in ("Ada", "Bo"))
    page = device(ada)
    page.wait_for_selector("body.ready")
    page.goto(bo)
    page.get_by_role("button", name="Stay as Ada").click()
    page.wait_for_selector("body.ready")
    assert page.request.post(f"{served.address}/api/join", data={"id": held.id}).json()["name"] == "Ada"

    page.goto(course.teacher.post("teacher", 200)["url"])
    expect(page.locator("#courses")).to_contain_text("Distributed systems")
    page.goto(Term(served, title="Databases").teacher.post("teacher", 200)["url"])
    page.get_by_role("button", name="Replace it").click()
    expect(page.locator("#courses")).to_contain_text("Databases")
