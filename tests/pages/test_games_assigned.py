"""Both games are handed in as assignments of a course."""

from app.teach.classes.state import DAY
from tests.learn.invent.test_guide import WINNING
from tests.people.build_it import begin, choose
from tests.people.shop import solve
from tests.simulated.expect import expect


def assigned(open_page, served, task):
    """Return the page of a student who has joined a course with this one task."""
    teacher, now = served.client(), int(served.date() * 1000)
    course = teacher.post("/api/courses", json={"title": "Games", "ends": now + 100 * DAY}).json()["id"]
    week = {"title": "Week 1", "due": now + 7 * DAY, "tasks": [task]}
    teacher.post(f"/api/courses/{course}/assignments", json=week).raise_for_status()
    page = open_page(f"/course/{course}", ready=False)
    page.get_by_label("Your name").fill("Ada")
    page.get_by_role("button", name="Join", exact=True).click()
    return page


def test_a_round_is_handed_in_as_an_assignment(open_page, served):
    page = assigned(open_page, served, "challenge:shop-freeze/freeze")
    page.locator('a[href*="/lessons/shop-freeze"]').click()
    expect(page.locator(".assigned")).to_be_visible()
    assert solve(page, served) == "won"
    expect(page.locator(".assigned")).to_contain_text("submitted and recorded")
    expect(page.locator('[data-do="next"], [data-do="skip"]')).to_have_count(0)


def test_build_it_is_handed_in_as_an_assignment(open_page, served):
    page = assigned(open_page, served, "challenge:build-it/paxos")
    page.locator('a[href*="/lessons/build-it?"]').click()
    begin(page)
    for turn in ("need-all", *WINNING):
        choose(page, turn)
    expect(page.locator(".assigned")).to_contain_text("submitted and recorded")
