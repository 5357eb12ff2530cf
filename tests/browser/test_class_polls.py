"""A poll as the back row and a phone see it, and the end of a class."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from app.teach.classes.events import LEAD, Ask
from tests.browser.conftest import OpenPage
from tests.browser.test_class_pace import TWO_LEADERS
from tests.people.desk import button, main_button, reveal_unanswered, text
from tests.people.held import CONTEXT, on_plan
from tests.serving import Served
from tests.teach.courses.term import LAB, Term, get

pytestmark = pytest.mark.slow

WALL = (1920, 1080)
TIMERS = {"kind": "lesson", "minutes": 5, "lesson": "raft-election", "from": "timers", "to": "timers"}
SMALLEST_TYPE = """() => Math.min(
  ...[...document.querySelectorAll('.k-question, .k-options li, .k-value')]
    .map(it => parseFloat(getComputedStyle(it).fontSize) * it.currentCSSZoom))"""


def expect_readable(wall: Page) -> None:
    assert wall.evaluate(SMALLEST_TYPE) >= 36
    assert wall.locator("#class").evaluate("it => it.scrollHeight <= it.clientHeight")


def test_the_back_row_reads_a_poll_and_no_menu_covers_it(open_page: OpenPage, served: Served) -> None:
    held = on_plan(open_page, served, TIMERS, TWO_LEADERS)
    wall = open_page(f"/class/{held.id}/projector", WALL, ready=False, motion="reduce")
    lead, ada = held.lead, held.phone("Ada")
    ada.evaluate(f"{CONTEXT}.dialogs.node('n1')")
    expect(ada.locator(".menu")).to_be_visible()
    main_button(lead).click()
    expect(ada.locator(".k-asked .k-eyebrow")).to_be_focused()
    expect(ada.locator(".menu")).to_have_count(0)
    expect(wall.locator(".k-options li")).to_have_count(3)
    expect(wall.locator("[data-timer]").first).to_be_visible()
    expect_readable(wall)

    ada.keyboard.press("?")
    expect(ada.locator("dialog[open]")).to_be_visible()
    button(lead, "class.ask.again").click()
    expect(ada.locator("dialog[open]")).to_have_count(0)
    button(ada, "class.hand.up").click()
    expect(button(ada, "class.hand.down")).to_be_visible()
    ada.get_by_role("link", name=text("class.leave")).press(
        "Enter"
    )  # a question hides it until it has the focus
    expect(lead.locator(".k-people")).to_contain_text("0 here")
    assert not held.session.state.people["p1"].hand

    button(lead, "class.plan.next").click()
    expect(wall.locator(".k-question")).to_contain_text("basic Raft")
    expect_readable(wall)
    reveal_unanswered(lead)
    expect(wall.locator(".k-results")).to_be_visible()
    expect_readable(wall)
    button(lead, "class.step.explain").click()
    expect(wall.locator(".k-why")).to_have_css("font-size", "36px")
    expect_readable(wall)

    question = "What happens when a leader is cut off with a follower? " * 4
    long = Ask("choices", question, ("It still leads, but it can commit nothing at all",) * 5)
    served.inside(lambda: held.session.say(LEAD, long))
    expect(wall.locator(".k-options li")).to_have_count(5)
    expect_readable(wall)


def test_the_last_wall_says_what_is_due(open_page: OpenPage, served: Served) -> None:
    term = Term.from_file(served, "consensus")
    term.assign(LAB, title="The lab", days=1)
    held = term.open_class()
    wall = open_page(f"/class/{held}/projector", WALL, ready=False)
    term.end_class(held)
    expect(wall.locator(".k-due b")).to_have_text(["The lab", "Raft and Paxos", "Reading"])
    single = term.teacher.post("classes", lesson="raft-election")["id"]
    assert get(term.teacher, f"classes/{single}/due") == {"assignments": [], "reading": ""}


def test_the_wall_answers_every_key_of_a_clicker(open_page: OpenPage, served: Served) -> None:
    question = {"kind": "question", "minutes": 1, "ask": "number", "text": {"en": "How many?"}}
    held = on_plan(open_page, served, question)
    wall = held.lead.context.new_page()
    wall.goto(f"{served.address}/class/{held.id}/projector")
    ada, *_ = (held.phone(name) for name in ("Ada", "Bob", "Cy"))
    button(held.lead, "class.begin").first.click()
    expect(wall.locator(".k-question")).to_be_visible()
    for key in (".", "b"):
        wall.keyboard.press(key)
        expect(held.lead.locator("body.blanked")).to_have_count(1)
        wall.keyboard.press("PageDown")
        expect(held.lead.locator("body.blanked")).to_have_count(0)
    wall.keyboard.press("PageDown")
    expect(wall.locator(".k-for-lead")).to_contain_text("Nobody has answered yet")
    ada.get_by_role("spinbutton").fill("2")
    ada.keyboard.press("Enter")
    expect(wall.locator(".k-asked + .k-for-lead")).to_contain_text("Most have not answered yet")
    assert held.session.state.vote
    wall.keyboard.press("PageDown")
    expect(held.lead.locator(".k-asked > .k-results")).to_be_visible()
    expect(wall.locator(".k-for-lead")).to_have_count(0)
    wall.keyboard.press("PageDown")
    expect(wall.locator(".k-for-lead")).to_contain_text("That was the last step")
    wall.close()


def test_no_picture_comes_before_its_lesson_and_a_low_phone_has_all_choices(
    open_page: OpenPage, served: Served
) -> None:
    held = on_plan(open_page, served, TIMERS)
    ada = held.phone("Ada")
    ada.set_viewport_size({"width": 667, "height": 331})
    ada.route("**/later/student.json*", lambda route: None)
    ada.reload()
    expect(ada.locator("#stage > :has(.node)").first).to_have_css("opacity", "0")
    ada.unroute("**/later/student.json*")  # which lets the request go on
    expect(ada.locator("#stage > :has(.node)").first).to_have_css("opacity", "1")
    held.begin()
    expect(ada.locator(".k-asked h2")).to_be_in_viewport()
    expect(ada.locator(".k-way").nth(2)).to_be_in_viewport(ratio=1)
