"""Rooms and challenges at 400 %, with the keyboard."""

from playwright.sync_api import expect

from tests.browser.clock import pass_time, stop_clock
from tests.people.controls import (
    large_button,
)
from tests.people.hands import GO_ON
from tests.people.moves import address_of, play
from tests.people.room_visits import disc
from tests.people.rooms import room_at
from tests.people.spoken import MAGNIFIED, scrolls_sideways, unseen_stops

MAGNIFIED_LAPTOP = (341, 192)
"""A window of 1366 by 768 at 400 %."""


def expect_with_picture(page, words):
    for part in (words, *page.locator(".node .body").all()):
        expect(part).to_be_in_viewport(ratio=0.95)


def expect_story_in_window(page, words):
    caption = page.locator(".caption-words", has_text=words)
    pass_time(page, until=caption)
    expect_with_picture(page, caption)


def tab_through_a_room_and_its_panel(page):
    expect(page.locator(GO_ON)).to_be_visible()  # fetched after the picture
    page.evaluate("addEventListener('scrollend', () => { window.restsAt = scrollY; })")
    page.keyboard.press("PageDown")
    page.wait_for_function("() => window.restsAt > 100")
    page.keyboard.press("PageUp")
    page.wait_for_function("() => window.restsAt < 50")
    page.keyboard.press("Tab")
    expect(page.get_by_role("link", name="Skip to the cluster")).to_be_focused()
    for key in ("Tab", "Enter"):
        page.keyboard.press(key)
    expect(page.locator(".forward-button")).to_be_focused()
    page.get_by_role("button", name="Read out the situation").press("Enter")
    expect(page.locator(".situation")).to_contain_text("n1, n2, n3, n4, n5 hold entr")
    page.get_by_role("link", name="Skip to the cluster").press("Enter")
    page.keyboard.press("o")
    opener = page.locator(".panel-toggle")
    opener.press("Enter")
    expect(page.locator("#panel-node")).to_be_focused()
    expect(page.locator("#panel-node")).not_to_be_empty()
    assert unseen_stops(page) == []
    assert not scrolls_sideways(page)
    page.locator("#panel-node").press("Escape")
    expect(opener).to_be_focused()


def follow_a_rooms_story(page):
    page.locator(GO_ON).wait_for()
    stop_clock(page)
    page.locator("#controls").evaluate("el => el.scrollIntoView({block: 'end'})")
    expect(page.locator(GO_ON)).to_be_in_viewport(ratio=0.9)
    large_button(page, "crash-leader").press("Enter")
    expect_story_in_window(page, "is down")
    expect(page.locator(".caption")).to_be_focused()
    expect_story_in_window(page, "asks for votes")
    page.keyboard.press("Tab")
    expect(page.locator(":focus", has_text="Wait after each sentence")).to_be_in_viewport()
    page.keyboard.press("Tab")
    expect(page.locator("#controls :focus")).to_be_in_viewport()


def lose_a_challenge(page):
    play(page)
    stop_clock(page)
    page.locator(".lm-on").press("Enter")
    expect_story_in_window(page, "n1")
    pass_time(page, until=page.locator(".lm[data-rests]"))
    page.get_by_role("button", name="Crash n2").press("Enter")
    pass_time(page, until=page.locator('.lm[data-state="lost"]'))
    expect(page.locator(".la-return")).to_be_focused()
    for part in (".lm-said", ".la-return"):
        expect(page.locator(part)).to_be_in_viewport(ratio=0.95)


def win_a_challenge(page):
    play(page)
    for status in ("crashed", "up"):
        page.locator('.node[data-node="n3"]').press("Enter")
        expect(page.locator(f'.node.{status}[data-node="n3"]')).to_be_focused()
        assert play(page) == "open"
        expect_with_picture(page, disc(page, "n3"))
        pass_time(page, 0.5)
    page.locator('[data-move="deliver"]').press("Enter")
    expect(page.locator(".lm")).not_to_have_attribute("data-state", "open")
    assert play(page) == "won"
    expect_with_picture(page, page.locator(".lm-said"))
    page.keyboard.press("Tab")
    expect(page.locator(".la-next")).to_be_focused()


def test_every_stop_a_story_and_a_verdict_are_in_sight(open_page, served):
    tab_through_a_room_and_its_panel(open_page(room_at(served, 600).driver, MAGNIFIED))
    page = open_page(room_at(served, 600, speed=0.1).driver, MAGNIFIED_LAPTOP)
    follow_a_rooms_story(page)
    page.goto(served.address + address_of(served, "break-2pc/freeze"))
    lose_a_challenge(page)
    page.goto(served.address + address_of(served, "exam-vote-on-disk/task"))
    win_a_challenge(page)
