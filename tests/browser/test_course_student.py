"""A course as its students use it: joining once, doing each kind of task, and catching up on a class."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator

import pytest
from playwright.sync_api import Browser, Page, expect

from app.learn.levels.shelf import level_named
from tests.browser.pages import barriers, check_looks
from tests.browser.sizes import PHONE, WIDE
from tests.browser.test_lessons import having_read
from tests.browser.test_workbench import PROMISE, START_MS, change
from tests.people.controls import in_header
from tests.people.levels import press_move
from tests.people.moves import play, to_screen
from tests.serving import Served
from tests.teach.courses.term import LAB, PLAN, SKILL, Term, in_days

LEVEL, LESSON = "answer-first", "2pc-blocks"
QUESTION = {
    "ask": "choices", "text": "How many of <b>five</b> are a majority?", "choices": ["Two", "Three"],
    "truth": "1", "explanation": "More than half.", "hide_key": False,
}  # fmt: skip
SLIDE = {"kind": "slide", "minutes": 1, "text": {"en": "# Raft\n\n- one **leader**\n- five nodes"}}
ADA = "Ada Lovelace"
LOOKS = ((WIDE, "dark"), (PHONE, "light"), ((320, 256), "light"))
Device = Callable[[str], Page]


@pytest.fixture
def course(served: Served) -> Term:
    return Term(served)


@pytest.fixture
def device(browser: Browser, served: Served) -> Iterator[Device]:
    """Opens an address on another phone. Chromium logs each refusal, so only exceptions are complaints."""
    pages: list[Page] = []
    errors: list[str] = []

    def open_it(path: str) -> Page:
        size = {"width": PHONE[0], "height": PHONE[1]}
        pages.append(browser.new_context(base_url=served.address, viewport=size, locale="en-GB").new_page())
        pages[-1].on("pageerror", lambda error: errors.append(str(error)))
        pages[-1].goto(path)
        return pages[-1]

    yield open_it
    for page in pages:
        page.context.close()
    assert not errors


def join(page: Page, name: str = ADA) -> Page:
    page.get_by_label("Your name").fill(name)
    page.get_by_role("button", name="Join", exact=True).click()
    return page


def score(course: Term) -> int:
    return course.rows()[ADA]["score"]


def start(page: Page, kind: str) -> None:
    page.locator(".s-assignment li", has_text=kind).get_by_role("link").click()


def win(page: Page) -> None:
    for count, move in enumerate(level_named(LEVEL).challenge.solution, 1):
        press_move(page, move)
        expect(page.locator(".lv-count b")).to_contain_text(re.compile(rf"\b{count}\b.*\d"))
    page.locator("#result").wait_for()


def test_a_student_joins_by_code_answers_and_is_led_back_from_the_front_page(
    course: Term, device: Device
) -> None:
    course.assign(f"level:{LEVEL}", title="Week 2", days=9)
    course.assign({"question": QUESTION}, days=3.5)
    page = device("/join")
    page.get_by_label("Code").fill(course.code.lower())
    expect(page.get_by_label("Nickname")).to_be_hidden()
    page.keyboard.press("Enter")
    expect(page.get_by_label("Your name")).to_be_visible()
    expect(page.get_by_label("Student number")).to_have_count(0)
    join(page)
    expect(page.locator(".s-assignment h3")).to_have_text(["Week 1", "Week 2"])
    expect(page.locator(".s-assignment").first).to_contain_text("in 3 days")
    start(page, QUESTION["text"])
    page.get_by_label("Three").check()
    page.get_by_role("button", name="Answer").click()
    expect(page.locator(".s-verdict")).to_be_focused()
    expect(page.locator(".s-verdict")).to_contain_text("More than half.")
    page.get_by_role("link", name="See your results").click()
    expect(page.locator(".s-result[open] summary")).to_have_text(re.compile(r"Week 1\s*1 of 1"))
    assert score(course) == 1
    page.evaluate("localStorage.clear()")  # as Safari does after a week
    page.goto("/")
    expect(page.get_by_role("link", name="Distributed systems 1 task to do")).to_be_in_viewport()


def test_an_answer_on_a_shared_phone_waits_for_its_own_student(course: Term, device: Device) -> None:
    course.assign({"question": QUESTION})
    ada, bo = (course.student(it).browser.post(f"{course.path}/me/link", 200)["url"] for it in (ADA, "Bo"))
    first = device(ada)
    start(first, QUESTION["text"])
    first.get_by_label("Three").check()

    def switch_to(link: str, name: str) -> None:
        tab = first.context.new_page()
        tab.goto(link)
        tab.locator("dialog [value=switch]").click()
        expect(tab.locator(".s-you")).to_contain_text(name)

    switch_to(bo, "Bo")
    first.get_by_role("button", name="Answer").click()
    expect(first.locator("#problem")).to_contain_text("now signed in as Bo")
    switch_to(ada, ADA)
    assert (score(course), course.rows()["Bo"]["score"]) == (1, 0)


@pytest.mark.slow
def test_a_first_visit_asks_for_no_course(device: Device) -> None:
    page = device("/")
    expect(page.locator("#language")).to_be_enabled()
    fetched = page.evaluate("performance.getEntriesByType('resource').map(it => it.name)")
    assert not [name for name in fetched if re.search("courses|returning", name)]


@pytest.mark.slow
def test_one_person_in_two_classes_on_two_devices_and_one_who_was_absent(
    course: Term, device: Device
) -> None:
    course.post("/roster", 200, text="Ada Lovelace\t2026001\nBo Chen\t2026002", save=True)
    first = course.open_class(PLAN | {"title": {"en": "Week 1: Raft"}, "parts": [SLIDE]})
    phone = device(f"/join?id={first}")
    phone.get_by_label("Student number").fill("2026001")
    check_looks(phone, *LOOKS)
    join(phone).wait_for_url(f"**/class/{first}")
    course.end_class(first)
    phone.get_by_role("link", name="Your course").click()
    expect(phone.locator(".s-classes")).to_contain_text("You were there")

    laptop = join(device(f"/course/{course.id}"))
    expect(laptop.locator(".s-taken")).to_contain_text("If that is you")
    phone.get_by_role("button", name="Continue on another device").click()
    laptop.goto(phone.get_by_label("Personal link", exact=True).input_value())
    expect(laptop.locator(".s-you")).to_contain_text("Ada Lovelace (2026001)")
    assert "#" not in laptop.url
    laptop.get_by_role("button", name="Sign out of this browser").click()
    check_looks(laptop, *LOOKS)
    laptop.get_by_role("button", name="Sign out", exact=True).click()

    join(laptop, "Bo Chen")
    expect(laptop.locator(".s-classes")).to_contain_text("You were absent")
    laptop.get_by_role("link", name="Week 1: Raft").click()
    expect(laptop.locator(".s-slides strong")).to_have_text("leader")
    check_looks(laptop, *LOOKS)
    laptop.go_back()
    expect(laptop.get_by_role("link", name="Week 1: Raft")).to_be_focused()

    second = course.open_class()
    phone.goto("/join")
    phone.get_by_role("link", name=f"Continue as {ADA}").click()
    phone.wait_for_url(f"**/class/{second}")
    joined = [it for it in course.get("/marks")["students"] if it["joined"]]
    assert [(it["name"], it["attended"]) for it in joined] == [
        (ADA, [True, True]),
        ("Bo Chen", [False, False]),
    ]


@pytest.mark.slow
def test_a_skill_with_an_extension_and_a_change(course: Term, device: Device) -> None:
    id = course.assign(SKILL)
    ada = course.student(ADA)
    page = device(ada.browser.post(f"{course.path}/me/link", 200)["url"])
    start(page, "Practice")
    check = page.get_by_role("button", name="Check")
    for number in range(5):
        if number == 2:
            page.reload()
        elif number:
            page.get_by_role("button", name="Next question").click()
        check.wait_for()
        response = ada.next_answer(id)["response"]
        for field, options in response.items():
            for option in options:
                page.locator(f'[data-field="{field}"][data-option="{option}"]').first.click()
        if not all(response.values()):
            check.click()
        check.click()
        expect(page.locator(".a-meter")).to_contain_text(f"{number + 1} of 5" if number < 4 else "Complete")
    check_looks(page, *LOOKS)
    due, tasks = in_days(1), [SKILL, f"level:{LEVEL}"]
    course.post(f"/assignments/{id}", title="Week 1", due=due, tasks=tasks, confirm=True)
    course.post(f"/assignments/{id}/extensions", student=ada.id, due=in_days(6))
    page.get_by_role("link", name="See your results").click()
    expect(page.locator(".s-assignment")).to_contain_text(
        re.compile("1 of 2.*Extended for you.*changed", re.S)
    )
    check_looks(page, *LOOKS)


@pytest.mark.slow
def test_a_level_that_was_won_before_is_handed_in_when_the_network_is_back(
    course: Term, device: Device
) -> None:
    page = device(f"/practice/rules/{LEVEL}")
    page.locator("[data-verdict=unsafe]").click()
    win(page)
    expect(page.locator(".assigned")).to_have_count(0)
    course.assign(f"level:{LEVEL}")
    page.goto(f"/course/{course.id}")
    start(join(page), "Level")
    page.route("**/attempts", lambda route: route.abort())
    page.get_by_role("button", name="Hand it in").click()
    expect(page.locator(".assigned")).to_contain_text("hasn’t been submitted yet")
    page.reload()
    expect(page.locator(".assigned")).to_contain_text("hasn’t been submitted yet")
    assert score(course) == 0
    page.unroute("**/attempts")
    expect(page.locator(".assigned")).to_contain_text("submitted and recorded")
    check_looks(page, *LOOKS)
    page.get_by_role("link", name="Your course").click()
    expect(page.locator(".s-result summary")).to_contain_text("1 of 1")


@pytest.mark.slow
def test_a_level_won_with_the_solution_does_not_count(course: Term, device: Device) -> None:
    course.assign(f"level:{LEVEL}")
    page = join(device(f"/course/{course.id}"))
    start(page, "Level")
    page.locator("[data-verdict=harmless]").click()
    for _ in range(len(level_named(LEVEL).words["en"].hints) + 1):
        page.locator("#hint").click()
    win(page)
    expect(page.locator(".assigned")).to_contain_text("does not count")
    assert course.rows()[ADA]["scores"] == [0]
    with page.expect_navigation():
        page.get_by_role("button", name="Try without it").click()
    win(page)
    expect(page.locator(".assigned")).to_contain_text("submitted and recorded")
    expect(page.locator(".assigned")).to_be_in_viewport()
    stranger = device(page.url)
    expect(stranger.locator(".assigned")).to_contain_text("haven’t joined the course")


@pytest.mark.slow
def test_a_challenge_that_is_set_alone_offers_its_lesson(course: Term, device: Device) -> None:
    course.assign("challenge:did-it-happen/puzzle")
    page = join(device(f"/course/{course.id}"))
    start(page, "Challenge")
    expect(page.locator(".l-context")).to_contain_text("step 10 of the lesson")
    expect(page.locator(".l-context")).to_be_in_viewport()
    page.get_by_role("button", name="Begin with the first").click()
    expect(page.get_by_text("Three machines will keep x").locator("visible=true").first).to_be_in_viewport()
    expect(page.locator(".l-context")).to_have_count(0)


@pytest.mark.slow
def test_a_lesson_with_skipped_predictions_and_a_challenge_in_its_room(course: Term, device: Device) -> None:
    course.assign(f"lesson:{LESSON}", "challenge:raft-election/majority")
    page = join(device(f"/course/{course.id}"))
    page.evaluate(having_read(LESSON))
    start(page, "Lesson")
    expect(page.locator(".assigned")).to_contain_text("answer every prediction")
    in_header(page, "#steps li:last-child button").click()
    for left in (4, 3, 2, 1):
        expect(page.locator(".assigned")).to_contain_text(f"{left} prediction")
        page.get_by_role("link", name="Answer it").click()
        page.locator(".l-choice").first.click()
    expect(page.locator(".assigned")).to_contain_text("submitted and recorded")
    assert barriers(page, (), context=".assigned") == []
    in_header(page, "#steps li:last-child button").click()
    to_screen(page, "ending")
    page.get_by_role("link", name="Back to your course").click()

    start(page, "Challenge")
    page.locator(".l-challenge .l-button").click()
    page.wait_for_url("**/rooms/**")
    page.emulate_media(reduced_motion="reduce")
    page.reload()
    assert play(page, "@n2 leader") == "won"
    expect(page.locator(".la .assigned")).to_contain_text("submitted and recorded")
    expect(page.locator(".la .assigned")).to_be_in_viewport(ratio=1)
    page.locator(".lm .la-back").click()
    expect(page.locator(".lesson-page > .assigned")).to_contain_text("submitted and recorded")
    assert score(course) == 2


@pytest.mark.slow
def test_a_lab_is_handed_in_from_the_workbench(course: Term, device: Device) -> None:
    course.assign(LAB)
    page = join(device(f"/course/{course.id}"))
    page.set_viewport_size({"width": WIDE[0], "height": WIDE[1]})
    start(page, "Lab")
    expect(page.locator(".assigned")).to_contain_text("must pass the check")
    expect(page.locator(".bench-state")).to_have_class("bench-state running", timeout=START_MS)
    change(page, "# Your turn.", f"{PROMISE.strip()}\n        #", press="[data-bench=check]")
    expect(page.locator(".assigned")).to_contain_text("submitted and recorded")
    page.locator("[data-bench=next]").click()
    expect(page.locator(".assigned")).to_contain_text("not part of your assignment")
    assert score(course) == 1


@pytest.mark.slow
def test_a_student_who_missed_a_date_is_told_that_more_work_needs_an_extension(
    course: Term, device: Device, served: Served
) -> None:
    assignment = course.assign(SKILL)
    served.inside(
        lambda: served.database.write(
            "UPDATE course_assignment SET due = ? WHERE id = ?", in_days(-1), assignment
        )
    )
    page = join(device(f"/course/{course.id}"))
    expect(page.get_by_text("“Week 1” closed before you finished")).to_be_visible()
    page.locator(".s-result summary").click()
    expect(page.locator(".s-result a")).to_have_text("Open, no marks")


@pytest.mark.slow
def test_a_missed_class_comes_first_until_the_next_one_is_attended(course: Term, device: Device) -> None:
    ada, bob = course.student(), course.student("Bob")
    held = course.open_class(PLAN | {"parts": [{"kind": "lesson", "minutes": 5, "lesson": LESSON}]})
    bob.attend()
    course.end_class(held)
    course.hold_class()
    course.assign(SKILL)
    link = ada.browser.post(f"{course.path}/me/link", 200)["url"]
    page = device(link)
    expect(page.locator("#homework h2").first).to_have_text("You missed “Week”")
    expect(page.locator(".s-missed li a")).to_have_attribute("href", f"/lessons/{LESSON}")
    check_looks(page, *LOOKS)
    course.hold_class(ada)
    page.reload()
    expect(page.locator("#homework h2").first).to_have_text("To do")
