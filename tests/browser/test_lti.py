"""From a link in a course, whose page has this one in a frame and whose cookies are not ours, to a class."""

from __future__ import annotations

from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.serving import serving, wait_until
from tests.teach.courses.term import LAB, Term
from tests.teach.lti.platform import Platform, running


def launched(browser: Browser, platform: Platform, person: str) -> Page:
    """The window that the frame's button opens."""
    context = browser.new_context(locale="en-GB")
    course = context.new_page()
    course.goto(f"{platform.address}/course?as={person}+link")
    with context.expect_page() as opened:
        course.frame_locator("iframe").get_by_role("link", name="Open Quorumscope").click()
    return opened.value


def chosen(browser: Browser, platform: Platform) -> None:
    """In the frame of whoever adds the link."""
    context = browser.new_context(locale="en-GB")
    course = context.new_page()
    course.goto(f"{platform.address}/course?as=1+link&to=/embed/lti/choose")
    frame = course.frame_locator("iframe")
    frame.locator("#language:not([disabled])").wait_for()
    frame.get_by_role("searchbox").fill("figure 8")
    expect(frame.locator("li button:visible")).to_have_count(1)
    frame.get_by_role("searchbox").fill(f"{platform.tool}/lessons/raft-election")
    frame.get_by_role("button", name="Raft: electing a leader").click()
    expect(frame.get_by_text("Added")).to_be_visible()
    assert [link["custom"] for link in platform.choices[-1]] == [{"lesson": "raft-election"}]
    context.close()


@pytest.mark.slow
def test_a_frame_in_a_course_leads_to_a_class_in_a_window_of_its_own(
    browser: Browser, tmp_path: Path
) -> None:
    with (
        running() as platform,
        serving(live=False, lti=platform.settings(tmp_path / "platforms.toml")) as served,
    ):
        platform.tool = served.address
        chosen(browser, platform)
        teacher = launched(browser, platform, "1")
        teacher.get_by_label("Students work alone").check()
        expect(teacher.locator("#proposed button")).to_have_text("Raft: electing a leader →")
        teacher.get_by_role("button", name="Agreeing: Raft and Paxos").click()
        expect(teacher.get_by_role("heading", name="Homework")).to_be_visible()
        student = launched(browser, platform, "7")
        student.get_by_role("link", name="Raft: electing a leader").click()
        expect(student.locator("h1")).to_contain_text("Raft")
        assert f"/lessons/raft-election?class={next(iter(served.classes.sessions))}" in student.url
        teacher.get_by_role("button", name="Who is missing?").click()
        expect(teacher.get_by_text("2 of the course’s 3 students have not joined yet.")).to_be_visible()
        teacher.get_by_role("button", name="Show names").click()
        expect(teacher.get_by_text("Bo, Chen")).to_be_visible()
        for page in (teacher, student):
            page.context.close()


def test_a_teacher_links_an_assignment_and_a_student_arrives_in_the_course(
    browser: Browser, tmp_path: Path
) -> None:
    with (
        running() as platform,
        serving(live=False, lti=platform.settings(tmp_path / "platforms.toml")) as served,
    ):
        platform.tool = served.address
        term = Term(served)
        assignment = term.assign(LAB)
        teacher = launched(browser, platform, "1")
        teacher.get_by_text("An assignment of your course").click()
        teacher.get_by_label("paste your private link").fill(term.teacher.post("teacher", 200)["url"])
        expect(teacher.get_by_role("button", name="Week 1")).to_be_focused()
        expect(teacher.get_by_role("button", name="The student’s page")).to_be_visible()
        teacher.keyboard.press("Enter")
        teacher.wait_for_url(f"**/course/{term.id}/lead")
        student = launched(browser, platform, "7")
        student.wait_for_url(f"**/course/{term.id}")
        assert list(term.rows()) == ["Ada Lovelace"]
        platform.refuses, served.state.lti.scores.every = 404, 0.05
        attempt = {"task": LAB, "submission": {"passed": True}}
        assert student.request.post(
            f"{served.address}/api/{term.path}/assignments/{assignment}/attempts", data=attempt
        ).ok
        wait_until(
            lambda: bool(served.work(served.database.read("SELECT 1 FROM lti_mark WHERE refused > 0")))
        )
        again = launched(browser, platform, "1")
        expect(again.locator("#problem")).to_contain_text("1 score for this link (HTTP 404): Ada Lovelace.")
        expect(again.get_by_role("link", name="Continue to the course")).to_be_visible()
        for page in (teacher, student, again):
            page.context.close()
