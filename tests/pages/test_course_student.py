"""A course as its students use it: joining once, doing each kind of task, and catching up on a class."""

import re
from functools import partial

import pytest

from app.learn.levels.shelf import level_named
from tests.browser.sizes import PHONE, WIDE
from tests.people.controls import in_header
from tests.people.moves import play, to_screen
from tests.people.practising import answer, having_read
from tests.people.teaching import ADA, Course, join, link_of, start
from tests.simulated.expect import expect
from tests.teach.courses.term import LAB, PLAN, SKILL, in_days

LEVEL, LESSON = "answer-first", "2pc-blocks"
QUESTION = {
    "ask": "choices", "text": "How many of <b>five</b> are a majority?", "choices": ["Two", "Three"],
    "truth": "1", "explanation": "More than half.", "hide_key": False,
}  # fmt: skip
SLIDE = {"kind": "slide", "minutes": 1, "text": {"en": "# Raft\n\n- one **leader**\n- five nodes"}}


@pytest.fixture
def course(served):
    return Course(served)


@pytest.fixture
def device(open_page):
    """Opens an address on another phone."""
    return partial(open_page, size=PHONE, ready=False)


def score(course):
    return course.rows()[ADA]["score"]


def win(page):
    page.get_by_text("All moves as a list").click()
    for count, move in enumerate(level_named(LEVEL).challenge.solution, 1):
        page.locator(f'[data-offer="{move}"]').click()
        expect(page.locator(".lv-count b")).to_contain_text(re.compile(rf"\b{count}\b.*\d"))
    page.locator("#result").wait_for()


@pytest.mark.basic
def test_a_student_joins_by_code_answers_and_is_led_back_from_the_front_page(course, device):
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
    expect(page.get_by_role("link", name="Distributed systems 1 task to do")).to_be_visible()


def test_an_answer_on_a_shared_phone_waits_for_its_own_student(course, device):
    course.assign({"question": QUESTION})
    ada, bo = (link_of(course.student(it)) for it in (ADA, "Bo"))
    first = device(ada)
    start(first, QUESTION["text"])
    first.get_by_label("Three").check()

    def switch_to(link, name):
        tab = device(link, beside=first)
        tab.locator("dialog [value=switch]").click()
        expect(tab.locator(".s-you")).to_contain_text(name)
        assert tab.refusals() == [f"409 POST /api/{course.path}/enter"]

    switch_to(bo, "Bo")
    first.get_by_role("button", name="Answer").click()
    expect(first.locator("#problem")).to_contain_text("now signed in as Bo")
    assert len(first.refusals()) == 1
    switch_to(ada, ADA)
    assert (score(course), course.rows()["Bo"]["score"]) == (1, 0)


def test_a_first_visit_asks_for_no_course(device):
    page = device("/")
    expect(page.locator("#language")).to_be_enabled()
    assert not [it.url for it in page.link.responses if "courses" in it.url.path]


def test_one_person_in_two_classes_on_two_devices_and_one_who_was_absent(course, device):
    course.post("/roster", 200, text="Ada Lovelace\t2026001\nBo Chen\t2026002", save=True)
    first = course.open_class(PLAN | {"title": {"en": "Week 1: Raft"}, "parts": [SLIDE]})
    phone = device(f"/join?id={first}")
    phone.get_by_label("Student number").fill("2026001")
    join(phone).wait_for_url(f"**/class/{first}")
    course.end_class(first)
    phone.get_by_role("link", name="Your course").click()
    expect(phone.locator(".s-classes")).to_contain_text("You were there")

    laptop = join(device(f"/course/{course.id}"))
    expect(laptop.locator(".s-taken")).to_contain_text("If that is you")
    assert len(laptop.refusals()) == 1
    phone.get_by_role("button", name="Continue on another device").click()
    laptop.goto(phone.get_by_label("Personal link", exact=True).input_value())
    expect(laptop.locator(".s-you")).to_contain_text("Ada Lovelace (2026001)")
    assert "#" not in laptop.url
    laptop.get_by_role("button", name="Sign out of this browser").click()
    laptop.get_by_role("button", name="Sign out", exact=True).click()

    join(laptop, "Bo Chen")
    expect(laptop.locator(".s-classes")).to_contain_text("You were absent")
    laptop.get_by_role("link", name="Week 1: Raft").click()
    expect(laptop.locator(".s-slides strong")).to_have_text("leader")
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


def test_a_skill_with_an_extension_and_a_change(course, device):
    id = course.assign(SKILL)
    ada = course.student(ADA)
    page = device(link_of(ada))
    start(page, "Practice")
    check = page.get_by_role("button", name="Check")
    for number in range(5):
        if number == 2:
            page.reload()
        elif number:
            page.get_by_role("button", name="Next question").click()
        check.wait_for()
        answer(page, ada.next_answer(id)["response"])
        expect(page.locator(".a-meter")).to_contain_text(f"{number + 1} of 5" if number < 4 else "Complete")
    due, tasks = in_days(1), [SKILL, f"level:{LEVEL}"]
    course.post(f"/assignments/{id}", title="Week 1", due=due, tasks=tasks, confirm=True)
    course.post(f"/assignments/{id}/extensions", student=ada.id, due=in_days(6))
    page.get_by_role("link", name="See your results").click()
    expect(page.locator(".s-assignment")).to_contain_text(
        re.compile("1 of 2.*Extended for you.*changed", re.S)
    )


def test_a_level_that_was_won_before_is_handed_in_when_the_network_is_back(course, device):
    page = device(f"/practice/rules/{LEVEL}")
    page.locator("[data-verdict=unsafe]").click()
    win(page)
    expect(page.locator(".assigned")).to_have_count(0)
    course.assign(f"level:{LEVEL}")
    page.goto(f"/course/{course.id}")
    start(join(page), "Level")
    with page.answering("/attempts"):
        page.get_by_role("button", name="Hand it in").click()
        expect(page.locator(".assigned")).to_contain_text("hasn’t been submitted yet")
        page.reload()
        expect(page.locator(".assigned")).to_contain_text("hasn’t been submitted yet")
        assert score(course) == 0
    expect(page.locator(".assigned")).to_contain_text("submitted and recorded")
    page.get_by_role("link", name="Your course").click()
    expect(page.locator(".s-result summary")).to_contain_text("1 of 1")


def test_a_level_won_with_the_solution_does_not_count(course, device):
    course.assign(f"level:{LEVEL}")
    page = join(device(f"/course/{course.id}"))
    start(page, "Level")
    page.locator("[data-verdict=harmless]").click()
    for _ in range(len(level_named(LEVEL).words["en"].hints) + 1):
        page.locator("#hint").click()
    win(page)
    expect(page.locator(".assigned")).to_contain_text("does not count")
    assert course.rows()[ADA]["scores"] == [0]
    page.get_by_role("button", name="Try without it").click()
    win(page)
    expect(page.locator(".assigned")).to_contain_text("submitted and recorded")
    expect(page.locator(".assigned")).to_be_visible()
    stranger = device(page.url)
    expect(stranger.locator(".assigned")).to_contain_text("haven’t joined the course")
    stranger.refusals()


def test_a_challenge_that_is_set_alone_offers_its_lesson(course, device):
    course.assign("challenge:did-it-happen/puzzle")
    page = join(device(f"/course/{course.id}"))
    start(page, "Challenge")
    expect(page.locator(".l-context")).to_contain_text("step 10 of the lesson")
    expect(page.locator(".l-context")).to_be_visible()
    page.get_by_role("button", name="Begin with the first").click()
    expect(page.get_by_text("Three machines will keep x").filter(visible=True).first).to_be_visible()
    expect(page.locator(".l-context")).to_have_count(0)


def test_a_lesson_with_skipped_predictions_and_a_challenge_in_its_room(course, device):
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
    in_header(page, "#steps li:last-child button").click()
    to_screen(page, "ending")
    page.get_by_role("link", name="Back to your course").click()

    start(page, "Challenge")
    page.locator(".l-challenge .l-button").click()
    page.wait_for_url("**/rooms/**")
    page.change_device(motion="reduce")
    page.reload()
    assert play(page, "@n2 leader") == "won"
    expect(page.locator(".la .assigned")).to_contain_text("submitted and recorded")
    expect(page.locator(".la .assigned")).to_be_visible()
    page.locator(".lm .la-back").click()
    expect(page.locator(".lesson-page > .assigned")).to_contain_text("submitted and recorded")
    assert score(course) == 2


def test_a_student_who_missed_a_date_is_told_that_more_work_needs_an_extension(course, device, served):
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


def test_a_missed_class_comes_first_until_the_next_one_is_attended(course, device):
    ada, bob = course.student(), course.student("Bob")
    held = course.open_class(PLAN | {"parts": [{"kind": "lesson", "minutes": 5, "lesson": LESSON}]})
    bob.attend()
    course.end_class(held)
    course.hold_class()
    course.assign(SKILL)
    page = device(link_of(ada))
    expect(page.locator("#homework h2").first).to_have_text("You missed “Week”")
    expect(page.locator(".s-missed li a")).to_have_attribute("href", f"/lessons/{LESSON}")
    course.hold_class(ada)
    page.reload()
    expect(page.locator("#homework h2").first).to_have_text("To do")


def test_answers_follow_retyped_choices_also_from_an_open_page(open_page, course, device):
    asked = {"ask": "choices", "text": "A majority of seven?", "choices": ["Two", "Three", "Four"]}
    assignment, bob = course.assign({"question": asked | {"truth": "2"}}, LAB), course.student("Bob")
    task = course.get()["assignments"][0]["tasks"][0]["id"]
    bob.hand_in(assignment, task, value="1")
    phone = device(link_of(course.student()))
    phone.locator(".s-assignment li", has_text="majority").get_by_role("link").click()
    phone.get_by_label("Four").check()

    page = course.lead(open_page, "assignments")
    page.locator(".tc-set").get_by_role("button", name="Change").click()
    for number, words in enumerate(["Four", "Five", "Two"], 1):
        page.get_by_role("textbox", name=f"Choice {number}").fill(words)
    same = page.get_by_label("Count answers “Three”")
    expect(same).to_be_checked()
    page.get_by_label("Choice 2 is right").check()
    expect(same).not_to_be_checked()
    page.get_by_label("Choice 1 is right").check()
    same.uncheck()
    page.locator("#editor").get_by_role("button", name="Save").click()
    page.get_by_role("button", name="Change it anyway").click()
    expect(page.locator("#editor")).to_have_count(0)
    assert page.refusals() == [f"409 POST /api/{course.path}/assignments/{assignment}"]

    phone.get_by_role("button", name="Answer").click()
    expect(phone.locator(".s-verdict")).to_contain_text("Four")
    assert {name: row["scores"][0] for name, row in course.rows().items()} == {"Ada": 1, "Bob": 0}
    assert bob.posed(assignment, task)["feedback"]["removed"] == "Three"


WITHOUT_PYTHON = """{
  const real = fetch, runtime = /pyodide|[.](wasm|zip|zst)|program/;
  window.fetch = (url, ...how) => (runtime.test(url) ? new Promise(() => {}) : real(url, ...how));
}"""
PASS_THE_CHECK = """() => {
  const {prototype} = quorumscopeModules.get('js/learn/workbench/task.js').Task, {draw} = prototype;
  prototype.draw = function () {
    prototype.draw = draw;
    this.verdict = {done: false};
    setTimeout(() => this.bench.receive({lab: JSON.stringify({done: true, broken: '', scenario: ''})}));
    return draw.call(this);
  };
}"""
"""At the next drawing, the page hears what its sandbox says of a right program."""


def test_a_lab_is_handed_in_from_the_workbench(course, device):
    course.assign(LAB)
    page = join(device(f"/course/{course.id}", size=WIDE, script=WITHOUT_PYTHON))
    start(page, "Lab")
    expect(page.locator(".assigned")).to_contain_text("must pass the check")
    assert score(course) == 0
    page.evaluate(PASS_THE_CHECK)
    page.locator(".task-more").click()
    expect(page.locator(".assigned")).to_contain_text("submitted and recorded")
    page.locator("[data-bench=next]").click()
    expect(page.locator(".assigned")).to_contain_text("not part of your assignment")
    assert score(course) == 1
