"""The map of all that can happen: a click plays the shortest way, and the map marks where that stands."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import OpenPage
from tests.browser.sizes import PHONE, WIDE


def open_map(open_page: OpenPage, size: tuple[int, int], number: int) -> Page:
    page = open_page("/compare#map", size, ready=False)
    page.locator("#maps").scroll_into_view_if_needed()
    page.locator("#maps .m-chart").wait_for()
    page.locator("#maps .f-choice").nth(number).click()
    page.locator("#maps .m-chart").wait_for()
    return page


@pytest.mark.slow
@pytest.mark.parametrize("size", [WIDE, PHONE])
def test_a_click_plays_the_shortest_way_to_a_situation(open_page: OpenPage, size: tuple[int, int]) -> None:
    """3PC with time-outs: the coordinator has committed and died, and one participant has aborted."""
    page = open_map(open_page, size, 1)
    split = page.locator("#maps .m-chart .m-dot.broken", has_text=re.compile(r"^\s*×\s*c\s*a\s*c\s*$"))
    split.click()
    way = split.get_attribute("data-at") or ""
    expect(page.locator("#maps .m-stage")).to_have_attribute("data-run", way)  # before, End is another way's
    page.locator("#maps .f-scrub").press("End")
    expect(split).to_have_attribute("aria-current", "true")
    expect(page.locator("#maps .node.crashed")).to_have_count(1)
    expect(page.locator("#maps .m-way.trodden")).not_to_have_count(0)
    expect(page.locator("#maps .m-says")).to_contain_text("n1 has crashed")
    page.locator("#maps .f-scrub").press("Home")
    expect(page.locator("#maps .m-dot.here")).to_have_text(re.compile(r"q\s*q\s*q"))


def test_a_map_is_walked_with_the_keyboard(open_page: OpenPage) -> None:
    page = open_map(open_page, WIDE, 0)
    page.locator("#maps .m-dot[tabindex='0']").focus()
    page.keyboard.press("ArrowRight")
    focused = page.locator("#maps .m-dot:focus")
    expect(focused).to_have_text(re.compile(r"w\s*q\s*q"))
    page.keyboard.press("Enter")
    expect(focused).to_have_attribute("aria-current", "true")


@pytest.mark.slow
def test_a_lesson_plays_the_way_on_its_stage_and_then_goes_on(open_page: OpenPage) -> None:
    page = open_page("/lessons/2pc-blocks#every", ready=False)
    blocked = page.locator("#panel .m-dot.stuck", has_text=re.compile(r"^\s*×\s*w\s*w\s*w\s*$"))
    blocked.click()
    expect(blocked).to_have_attribute("aria-current", "true")
    expect(page.locator("#stage .node[data-node]")).to_have_count(3)
    expect(page.locator("#stage .node[data-node].crashed")).to_have_count(1)
    page.get_by_role("button", name="Next", exact=True).click()
    expect(page.locator("#stage .node[data-node]")).to_have_count(4)
    expect(page.locator("#stage .node[data-node].crashed")).to_have_count(0)
