"""The simplest class: show the cluster, and let a student crash it."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import OpenPage
from tests.browser.pages import barriers
from tests.limits import report_over
from tests.people.controls import large_button, open_class
from tests.people.desk import ask
from tests.people.held import PLAYHEAD, Held, crash, on_room
from tests.people.rooms import Room
from tests.serving import Served

CONTROLS = ":is(a, button, input, select, summary, [role=button]):visible"


def press(page: Page, name: str) -> None:
    page.get_by_role("button", name=name, exact=True).click()


def from_teach(open_page: OpenPage, served: Served) -> Held:
    lead = open_page("/teach", ready=False, motion="reduce")
    lead.locator("#teacher button").first.click()
    lead.locator(".k-desk-lobby").wait_for()
    return Held(open_page, served, lead)


def hand_over(held: Held, phone: Page) -> None:
    press(phone, "Raise hand")
    press(held.lead, "Make them the driver")
    expect(phone.locator(".k-turn")).to_contain_text("Tap a server")


def leader_of(held: Held) -> str:
    nodes = held.served.inside(held.branch.timeline.view)["nodes"]
    states = {id: it["services"]["raft"]["state"] for id, it in nodes.items() if "raft" in it["services"]}
    return next(id for id, state in states.items() if state["role"] == "leader")


def tell_to_the_end(lead: Page, *others: Page) -> None:
    """Every page has each sentence."""
    caption = lead.locator(".caption-words")
    while "new leader" not in (before := caption.text_content() or ""):
        lead.keyboard.press("PageDown")
        expect(caption).not_to_have_text(re.compile(f"^({re.escape(before)})?$"))
        for page in others:
            expect(page.locator(".caption-words")).to_have_text(caption.text_content() or "")


@pytest.mark.parametrize("poll", ["open", *(pytest.param(it, marks=pytest.mark.slow) for it in ("done", ""))])
def test_a_students_crash_is_told_like_the_teachers(open_page: OpenPage, served: Served, poll: str) -> None:
    held = from_teach(open_page, served)
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada")
    held.begin()
    hand_over(held, ada)
    leader, paused = leader_of(held), lead.locator(".k-paused")
    if poll:
        ask(lead, "Will it survive?", choices="yes\nno")
        press(ada, "yes")
        lead.get_by_text("1 of 1 answered").wait_for()
        expect(paused).to_contain_text("until you reveal")
    if poll == "done":
        press(lead, "Done")
        expect(paused.get_by_role("button")).to_be_visible()
    crash(ada, leader)
    if poll == "open":
        assert not held.branch.playing
        lead.keyboard.press("PageDown")
        lead.locator(".k-next").get_by_role("button", name="Done").click()
    expect(paused).to_have_count(0)
    expect(wall.locator(".caption-words")).to_contain_text(leader)
    lead.locator(".k-next").get_by_role("button", name=re.compile("predict")).click()
    expect(ada.locator(".k-way").first).to_be_in_viewport()
    ada.locator(".k-way").first.click()
    lead.get_by_text("1 of 1 answered").wait_for()
    lead.keyboard.press("PageDown")
    wall.locator(".k-results").wait_for()
    tell_to_the_end(lead, wall, ada)
    assert held.session.state.driver == "p1"


@pytest.mark.slow
def test_the_driver_goes_on_when_the_teacher_has_left(open_page: OpenPage, served: Served) -> None:
    held = from_teach(open_page, served)
    ada = held.phone("Ada")
    held.begin()
    hand_over(held, ada)
    crash(ada, leader_of(held))
    expect(ada.locator(".k-turn")).to_contain_text("Your teacher shows")
    held.lead.wait_for_function(f"() => {PLAYHEAD}.roomPlayer.holder === 'self'")
    held.lead.goto(served.address + "/healthz")
    expect(ada.locator(".k-turn")).to_contain_text("is away")
    ada.locator('[data-action="story.go"]').click()
    expect(ada.locator(".caption-words")).to_contain_text("new leader")


def test_the_lobby_has_the_code_the_names_and_begin(open_page: OpenPage, served: Served) -> None:
    held = from_teach(open_page, served)
    lead = held.lead
    held.phone("<b>Ada</b>")
    expect(lead.locator(".k-names li")).to_have_text(["<b>Ada</b>"])
    expect(lead.locator(".k-code")).to_have_text(held.session.class_facts.code)
    expect(lead.locator(".primary:visible")).to_have_text(["Begin"])
    report_over(12, "controls", lead.locator(CONTROLS).all_inner_texts())
    assert not barriers(lead)
    expect(lead.locator(".k-link input")).to_be_hidden()
    lead.get_by_text("Links and more").click()
    expect(lead.locator(".k-link input:visible")).to_have_value(re.compile("#lead="))
    held.begin()
    expect(large_button(lead, "crash-leader")).to_be_visible()


@pytest.mark.slow
def test_a_class_that_was_left_open_keeps_nobody_from_opening_one(
    open_page: OpenPage, make_room: Callable[..., Room]
) -> None:
    room = make_room()
    first = on_room(open_page, room)
    page = open_page(room.driver)
    open_class(page)
    page.locator(".k-desk-lobby").wait_for()
    assert Held(open_page, room.served, page).session.room is not first.session.room
    assert not first.session.state.ended
