"""From a link in a course, whose page has this one in a frame and whose cookies are not ours, to a class."""

from tests.serving import serving, wait_until
from tests.simulated.expect import expect
from tests.teach.courses.term import LAB, Term
from tests.teach.lti.platform import CLAIM, running


def in_course(page, platform, person, to=""):
    """Return our frame in the course's page, for somebody who has no cookie yet.

    `person` is their number and the link that they follow, as in `7+homework`.
    """
    page.context.clear_cookies()
    page.goto(f"{platform.address}/course?as={person}{to and f'&to={to}'}")
    return page.frame_locator("iframe")


def launched(page, platform, person):
    """Return the window that the frame's button opens. Only the latest of a browser's windows stays open."""
    for earlier in page.context.pages[1:]:
        earlier.close()
    frame = in_course(page, platform, person)
    with page.context.expect_page() as opened:
        frame.get_by_role("link", name="Open Quorumscope").click()
    return opened.value


def hold_a_class(lead, learner, platform, served):
    frame = in_course(lead, platform, "1+link", "/embed/lti/choose")
    frame.locator("#language:not([disabled])").wait_for()
    frame.get_by_role("searchbox").fill("figure 8")
    expect(frame.locator("li button:visible")).to_have_count(1)
    frame.get_by_role("searchbox").fill(f"{platform.tool}/lessons/raft-election")
    frame.get_by_role("button", name="Raft: electing a leader").click()
    expect(frame.get_by_text("Added")).to_be_visible()
    assert [link["custom"] for link in platform.choices[-1]] == [{"lesson": "raft-election"}]
    teacher = launched(lead, platform, "1+link")
    teacher.get_by_label("Students work alone").check()
    expect(teacher.locator("#proposed button")).to_have_text("Raft: electing a leader →")
    teacher.get_by_role("button", name="Agreeing: Raft and Paxos").click()
    expect(teacher.get_by_role("heading", name="Homework")).to_be_visible()
    student = launched(learner, platform, "7+link")
    student.get_by_role("link", name="Raft: electing a leader").click()
    expect(student.locator("h1")).to_contain_text("Raft")
    assert f"/lessons/raft-election?class={next(iter(served.classes.sessions))}" in student.url
    teacher.get_by_role("button", name="Who is missing?").click()
    expect(teacher.get_by_text("2 of the course’s 3 students have not joined yet.")).to_be_visible()
    teacher.get_by_role("button", name="Show names").click()
    expect(teacher.get_by_text("Bo, Chen")).to_be_visible()


def set_homework(lead, learner, platform, served):
    frame = in_course(lead, platform, "1+homework", "/embed/lti/choose")
    frame.get_by_text("Practice questions as homework").click()
    frame.get_by_text("Who can be elected?").click()
    frame.get_by_role("button", name="Add this homework").click()
    frame.get_by_text("Added").wait_for()
    claims, custom = platform.claims, {f"{CLAIM}custom": platform.choices[-1][0]["custom"]}
    platform.claims = lambda asked: claims(asked) | custom
    teacher = launched(lead, platform, "1+homework")
    teacher.get_by_role("button", name="Open the homework for students").click()
    teacher.get_by_text("Students open the link in your course.").wait_for()
    student = launched(learner, platform, "7+homework")
    student.get_by_text("Your name appears to your teacher as Ada Lovelace.").wait_for()


def link_an_assignment(lead, learner, platform, served):
    term = Term(served)
    assignment = term.assign(LAB)
    teacher = launched(lead, platform, "1+assignment")
    teacher.get_by_text("An assignment of your course").click()
    teacher.get_by_label("paste your private link").fill(term.teacher.post("teacher", 200)["url"])
    expect(teacher.get_by_role("button", name="Week 1")).to_be_focused()
    expect(teacher.get_by_role("button", name="The student’s page")).to_be_visible()
    teacher.keyboard.press("Enter")
    teacher.wait_for_url(f"**/course/{term.id}/lead")
    student = launched(learner, platform, "7+assignment")
    student.wait_for_url(f"**/course/{term.id}")
    assert list(term.rows()) == ["Ada Lovelace"]
    platform.refuses, served.state.lti.scores.every = 404, 0.05
    attempt = {"task": LAB, "submission": {"passed": True}}
    assert student.request.post(
        f"{served.address}/api/{term.path}/assignments/{assignment}/attempts", data=attempt
    ).ok
    wait_until(lambda: bool(served.work(served.database.read("SELECT 1 FROM lti_mark WHERE refused > 0"))))
    again = launched(lead, platform, "1+assignment")
    expect(again.locator("#problem")).to_contain_text("1 score for this link (HTTP 404): Ada Lovelace.")
    expect(again.get_by_role("link", name="Continue to the course")).to_be_visible()


def test_a_frame_in_a_course_leads_teacher_and_student_to_windows_of_their_own(browser, tmp_path):
    with (
        running() as platform,
        serving(live=False, lti=platform.settings(tmp_path / "platforms.toml")) as served,
        browser.new_context(locale="en-GB") as teachers,
        browser.new_context(locale="en-GB") as students,
    ):
        platform.tool = served.address
        lead, learner = teachers.new_page(), students.new_page()
        for use in (hold_a_class, link_an_assignment, set_homework):
            use(lead, learner, platform, served)
