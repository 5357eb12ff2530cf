"""Stories and challenges without eyes, without a mouse, and at 400 %."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import OpenPage
from tests.browser.test_quiet import open_quiet
from tests.people.controls import large_button
from tests.people.hands import GO_ON
from tests.people.moves import address_of, play
from tests.people.rooms import quiet, room_at
from tests.people.spoken import LISTENING, spoken, wait_to_hear
from tests.serving import Served

pytestmark = pytest.mark.slow

LAPTOP = (341, 192)
"""A window of 1366 by 768 at 400 %."""


def expect_story_in_window(page: Page, words: str) -> None:
    expect(page.locator(".caption-words")).to_contain_text(words)
    for part in (page.locator(".caption-words"), *page.locator(".node .body").all()):
        expect(part).to_be_in_viewport(ratio=0.95)


def test_at_400_percent_a_story_is_seen_with_its_picture(open_page: OpenPage, served: Served) -> None:
    room = room_at(served, 600, playing=True, speed=0.1)
    quiet(room)
    page = open_page(room.driver, size=LAPTOP)
    large_button(page, "crash-leader").press("Enter")
    expect_story_in_window(page, "is down")
    expect_story_in_window(page, "asks for votes")


def test_at_400_percent_a_challenge_shows_its_story_and_then_its_verdict(
    open_page: OpenPage, served: Served
) -> None:
    page = open_page(address_of(served, "break-2pc/freeze"), size=LAPTOP)
    play(page)
    page.locator(".lm-on").press("Enter")
    expect_story_in_window(page, "n1")
    play(page)
    page.get_by_role("button", name="Crash n2").press("Enter")
    assert play(page) == "lost"
    expect(page.locator(".la-return")).to_be_focused()
    for part in (".lm-said", ".la-return"):
        expect(page.locator(part)).to_be_in_viewport(ratio=0.95)


def test_at_400_percent_moves_on_servers_and_a_win_keep_the_picture(
    open_page: OpenPage, served: Served
) -> None:
    page = open_page(address_of(served, "exam-vote-on-disk/task"), size=LAPTOP)
    play(page)
    for status in ("crashed", "up"):
        page.locator('.node[data-node="n3"]').press("Enter")
        expect(page.locator(f'.node.{status}[data-node="n3"]')).to_be_focused()
        assert play(page) == "open"
        for disc in page.locator(".node .body").all():
            expect(disc).to_be_in_viewport(ratio=0.95)
    page.locator('[data-move="deliver"]').press("Enter")
    assert play(page) == "won"
    for part in (page.locator(".lm-said"), *page.locator(".node .body").all()):
        expect(part).to_be_in_viewport(ratio=0.95)
    page.keyboard.press("Tab")
    expect(page.locator(".la-next")).to_be_focused()


def test_of_two_leaders_of_one_term_neither_is_old(open_page: OpenPage, served: Served) -> None:
    page = open_page(address_of(served, "exam-vote-on-disk/task"))
    play(page)
    for status in ("crashed", "up"):
        page.locator('.node[data-node="n3"]').press("Enter")
        expect(page.locator(f'.node.{status}[data-node="n3"]')).to_be_focused()
        play(page)
    assert play(page, "deliver") == "won"
    expect(page.get_by_role("rowheader", name=re.compile("^n[12], leader"))).to_have_count(2)


def test_a_crash_keeps_the_focus_and_servers_say_what_enter_does(open_page: OpenPage, served: Served) -> None:
    page = open_page(address_of(served, "break-crash/stop"), script=LISTENING)
    play(page)
    page.get_by_role("button", name=re.compile("^Crash n1, ")).press("Enter")
    expect(page.locator('.node.crashed[data-node="n1"]')).to_be_focused()
    wait_to_hear(page, "n1 is down")
    assert play(page) == "open"
    page.get_by_role("button", name=re.compile("^Crash n2, ")).press("Enter")
    assert play(page) == "won"
    expect(page.locator(".la-next")).to_be_focused()


def test_a_solved_challenge_was_told_and_leads_on(open_page: OpenPage, served: Served) -> None:
    steps = served.http.get("/api/lessons/the-shop").json()["steps"]
    page = open_page(address_of(served, f"the-shop/{steps[-1]['id']}"), script=LISTENING)
    play(page, "@shop")
    page.locator("[data-move]").last.press("Enter")
    wait_to_hear(page, "tries again")
    assert play(page) == "won"
    expect(page.locator(".la-next")).to_be_focused()


def test_a_request_is_spoken_once(open_page: OpenPage, served: Served) -> None:
    room = room_at(served, 600, playing=True, speed=0.1)
    quiet(room)
    page = open_page(room.driver, script=f"{LISTENING}; localStorage['quorumscope.announce'] = 'result';")
    page.get_by_role("button", name="Write a value").press("Enter")
    wait_to_hear(page, " sends x=")
    assert " asks " not in " ".join(spoken(page))


def test_arrows_on_the_trail_move_by_beats(open_page: OpenPage, served: Served) -> None:
    page = open_quiet(open_page, room_at(served, 600), size=LAPTOP)
    large_button(page, "crash-leader").press("Enter")
    told = page.locator(".trail-marks .told")
    expect(told.nth(1)).to_be_attached()
    back = page.locator('[data-action="story.back"]')
    back.press("ArrowLeft")
    expect(told).to_have_count(1)
    expect(page.locator('[data-action="story.go"]')).to_have_class(re.compile("awaited"))
    expect(back).to_be_focused()
    expect(page.locator(".hands .pause")).to_have_attribute("aria-pressed", "false")


def test_magnified_the_way_out_of_a_pause_is_in_sight(open_page: OpenPage, served: Served) -> None:
    page = open_quiet(open_page, room_at(served, 600), size=LAPTOP)
    page.locator("#controls").evaluate("el => el.scrollIntoView({block: 'end'})")
    expect(page.locator(GO_ON)).to_be_in_viewport(ratio=0.9)
