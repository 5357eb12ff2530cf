"""Practice as homework, by real clicks: from the front page to a link, on two phones, and after a class."""

from __future__ import annotations

from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, Route, expect

from app.learn.tasks.attempt import Attempt
from app.learn.tasks.challenge import challenge_id
from app.teach.classes.events import Attempted
from tests.browser.conftest import PATIENCE_MS, OpenPage
from tests.browser.sizes import PHONE
from tests.browser.test_lti import launched
from tests.serving import Served, serving
from tests.teach.classes import held
from tests.teach.classes.homework import ELECT, Homework, exercise_of
from tests.teach.lti.platform import CLAIM, running


def join(page: Page, name: str) -> None:
    page.get_by_label("Your name").fill(name)
    page.get_by_role("button", name="Start").click()


def answer(page: Page, served: Served, id: str, right: bool = True) -> None:
    """Of the first student. A wrong answer is that of the first misconception."""
    check = page.get_by_role("button", name="Check")
    check.wait_for()
    key = exercise_of(served, id, "p1", ELECT).key
    response = key.response if right else key.mistakes[0].response
    for field, options in response.items():
        for option in options:
            page.locator(f'[data-field="{field}"][data-option="{option}"]').first.click()
    if not all(response.values()):
        check.click()
    check.click()


@pytest.mark.slow
def test_from_the_front_page_to_a_link_and_to_results(open_page: OpenPage, served: Served) -> None:
    teacher = open_page("/", ready=False)
    teacher.get_by_role("link", name="Teach", exact=True).first.click()
    teacher.locator(".top-near").get_by_role("link", name="Set homework").click()
    expect(teacher.get_by_text("This is practice, not a proctored test.")).to_be_visible()
    teacher.get_by_text("Who can be elected?").click()
    teacher.get_by_role("button", name="Get the link").click()
    path = teacher.get_by_label("Link for students").input_value().removeprefix(served.address)
    id = path.split("/")[2]

    phone = open_page(path, PHONE, ready=False)
    join(phone, "Ada")
    answer(phone, served, id, right=False)
    expect(phone.locator(".pq-diagnosis").first).to_contain_text("lengths of the logs")
    phone.get_by_role("button", name="See this rule fail").first.click()
    phone.locator(".pq-run .board-cell").first.wait_for()
    phone.get_by_role("button", name="Back to the question").click()
    phone.get_by_role("button", name="Continue on another device").click()
    personal = phone.get_by_label("Personal link", exact=True).input_value()

    laptop = open_page(personal.removeprefix(served.address), ready=False)
    for _ in range(40):
        answer(laptop, served, id)
        label = laptop.locator("#next").inner_text()
        laptop.locator("#next").click()
        if "Finish" in label:
            break
    expect(laptop.get_by_text("All skills are complete.")).to_be_visible()

    teacher.reload()
    expect(teacher.locator("#misconceptions")).to_contain_text("The longer log wins")
    expect(teacher.get_by_role("row", name="Ada")).to_contain_text("✓ Complete")


def test_an_answer_whose_reply_is_lost_is_sent_again_and_counts_once(
    browser: Browser, served: Served
) -> None:
    def lose_reply(route: Route) -> None:
        route.fetch()
        route.abort()

    homework = Homework(served)
    with browser.new_context(locale="en-GB") as context:
        page = context.new_page()
        page.goto(f"{served.address}/class/{homework.id}")
        join(page, "Ada")
        page.route("**/answer", lose_reply, times=1)
        answer(page, served, homework.id)
        page.get_by_text("The server did not respond.").wait_for()
        page.get_by_role("button", name="Check").click()
        page.locator(".pq-verdict.right").wait_for()
    assert homework.get().json()["students"][0]["progress"][ELECT]["answered"] == 1


@pytest.mark.slow
def test_after_a_class_an_absent_student_joins_with_its_code(open_page: OpenPage, served: Served) -> None:
    opener = held.Browser(served)
    made = opener.post("classes", lesson="raft-election")
    with opener.talk(made["id"], "lead") as talk:
        opener.post(f"classes/{made['id']}/practice", 204, skill="quorum")
        talk.does("end")
        talk.does("homework", days=3)
    lead = open_page(f"{made['url']}/lead#lead={made['token']}", ready=False)
    lead.get_by_role("link", name="Set practice questions as homework").click()
    expect(lead.get_by_label("Who can be elected?")).to_be_checked(timeout=PATIENCE_MS)
    expect(lead.locator("[name=skill][value=quorum]")).to_be_checked()
    lead.locator("[name=skill][value=quorum]").uncheck()
    assert lead.locator("[name=due]").input_value().endswith("T23:59")
    lead.get_by_role("button", name="Get the link").click()
    expect(lead.locator("#share")).to_contain_text(made["code"])

    absent = open_page(f"/join?code={made['code']}", PHONE, ready=False)
    absent.get_by_role("button", name="Join", exact=True).click()
    expect(absent.get_by_role("heading", name="Homework")).to_have_count(1, timeout=PATIENCE_MS)
    absent.get_by_role("link", name="Open the homework").click()
    answer(absent, served, made["id"])
    expect(absent.locator(".a-now")).to_contain_text("1 of 5 points")
    expect(absent.locator("#challenges")).to_have_count(0)
    lead.reload()
    expect(lead.locator(".a-table tbody td").first).to_have_text("0 / 1")
    lead.get_by_role("button", name="Change skills or deadline").click()
    lead.get_by_label("Also count the challenge").check()
    lead.locator("#save").click()
    expect(lead.locator(".a-table")).to_contain_text("0 of 1 solved")
    absent.reload()
    absent.locator("#challenges").get_by_role("button", name="Challenge").click()
    absent.wait_for_url(f"**/*class={made['id']}*")
    (challenge,) = opener.http.get(f"/api/classes/{made['id']}/homework/results").json()["challenges"]
    session = served.classes.sessions[made["id"]]
    solved = Attempt(challenge_id(challenge["lesson"], challenge["step"]), 0, True, True)
    served.inside(lambda: session.say("p1", Attempted(solved)))
    lead.reload()
    expect(lead.locator(".a-table tbody")).to_contain_text("1 of 1 solved")
    expect(lead.locator(".a-table tbody td").first).to_have_text("1 / 2")


@pytest.mark.slow
def test_homework_is_chosen_in_a_course_and_done_from_there(browser: Browser, tmp_path: Path) -> None:
    with (
        running() as platform,
        serving(live=False, lti=platform.settings(tmp_path / "platforms.toml")) as served,
        browser.new_context(locale="en-GB") as context,
    ):
        platform.tool = served.address
        course = context.new_page()
        course.goto(f"{platform.address}/course?as=1+link&to=/embed/lti/choose")
        frame = course.frame_locator("iframe")
        frame.get_by_text("Practice questions as homework").click()
        frame.get_by_text("Who can be elected?").click()
        frame.get_by_role("button", name="Add this homework").click()
        frame.get_by_text("Added").wait_for()
        claims, custom = platform.claims, {f"{CLAIM}custom": platform.choices[-1][0]["custom"]}
        platform.claims = lambda asked: claims(asked) | custom
        teacher = launched(browser, platform, "1")
        teacher.get_by_role("button", name="Open the homework for students").click()
        teacher.get_by_text("Students open the link in your course.").wait_for()
        student = launched(browser, platform, "7")
        student.get_by_text("Your name appears to your teacher as Ada Lovelace.").wait_for()
        for page in (teacher, student):
            page.context.close()
