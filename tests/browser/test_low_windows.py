"""A phone on its side shows the figure, its sentence and its buttons together."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import OpenPage
from tests.browser.pages import dress
from tests.people.controls import DETAILS_ON, in_header, large_button
from tests.people.held import on_room
from tests.people.moves import address_of, play
from tests.people.rooms import quiet, room_at
from tests.serving import Served

SIDEWAYS = ((667, 331), (568, 320), (640, 280), (740, 304), (844, 340))
"""What browsers' bars leave of phones' screens."""
STORY = ".stage-box.focus :is(.stage, .caption-words)"
ROW = "#controls :is(button, summary)"


def expect_in_every_window(page: Page, *selectors: str) -> None:
    for size in SIDEWAYS:
        dress(page, size)
        page.evaluate("scrollTo(0, 0)")
        assert page.evaluate("document.documentElement.scrollWidth") <= size[0], size
        for selector in selectors:
            parts = page.locator(selector).filter(visible=True)
            expect(parts.first).to_be_visible()
            for part in parts.all():
                expect(part, f"{selector} at {size}").to_be_in_viewport(ratio=0.99)


def crash_and_hold(page: Page) -> None:
    large_button(page, "crash-leader").click()
    page.locator(".trail-marks .told").first.wait_for(state="attached")
    page.keyboard.press("Space")


@pytest.mark.parametrize(
    "script", ["", pytest.param(DETAILS_ON, marks=pytest.mark.slow)], ids=["quiet", "details"]
)
def test_a_story_has_its_buttons_in_the_window(open_page: OpenPage, served: Served, script: str) -> None:
    room = room_at(served, 600, playing=True, speed=0.1, services=["raft", "paxos", "2pc"])
    quiet(room)
    page = open_page(room.driver, SIDEWAYS[0], script=script)
    crash_and_hold(page)
    expect_in_every_window(page, STORY, ROW, "#where")


@pytest.mark.slow
def test_a_round_has_its_task_its_moves_and_its_verdict_beside_the_figure(
    open_page: OpenPage, served: Served
) -> None:
    page = open_page(address_of(served, "break-2pc/freeze"), SIDEWAYS[0])
    play(page)
    expect_in_every_window(page, "#stage", ".la-task", ".lm .button")
    play(page, ">")
    page.get_by_role("button", name="Crash n2").click()
    assert play(page) == "lost"
    expect_in_every_window(page, "#stage", ".lm-said", ".la-return")


@pytest.mark.slow
def test_a_lesson_keeps_its_figure_while_its_words_scroll(open_page: OpenPage) -> None:
    page = open_page("/lessons/raft-election", SIDEWAYS[0], ready=False)
    expect_in_every_window(page, "#stage", ".l-caption", "#next")
    in_header(page, ".l-place.question").click()
    page.locator(".l-choice").last.wait_for()
    page.evaluate("scrollTo(0, 100)")
    expect(page.locator("#stage")).to_be_in_viewport(ratio=0.99)


@pytest.mark.slow
def test_a_class_stands_beside_its_figure(open_page: OpenPage, served: Served) -> None:
    held = on_room(open_page, room_at(served, 0))
    held.begin()
    expect_in_every_window(held.phone("Ada"), "#stage", ".k-bar-bottom .button")
    crash_and_hold(held.lead)
    expect_in_every_window(held.lead, STORY, ROW)
