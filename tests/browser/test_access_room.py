"""A room without eyes, without a mouse, and at 400 %."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import OpenPage
from tests.people.held import PLAYHEAD
from tests.people.rooms import room_at
from tests.people.spoken import LISTENING, MAGNIFIED, scrolls_sideways, spoken, unseen_stops, wait_to_hear
from tests.serving import Served

CRASHED = re.compile(r"\bcrashed\b")


def press(page: Page, *keys: str) -> None:
    for key in keys:
        page.keyboard.press(key)


def test_single_keys_work_at_the_figure_until_they_are_switched_off(
    open_page: OpenPage, served: Served
) -> None:
    page = open_page(room_at(served, 600).driver, script=LISTENING)
    press(page, "4")
    expect(page.locator('.node[data-node="n4"]')).to_be_focused()
    page.locator(".menu-button").focus()
    press(page, "c", "5", "Alt+w")
    wait_to_hear(page, "n1: leader, term 1. n1, n2, n3, n4, n5 are up.")
    page.locator('.node[data-node="n3"]').focus()
    press(page, "c")
    wait_to_hear(page, "n3 crashes")
    expect(page.locator(".node.crashed")).to_have_count(1)

    settings = page.get_by_role("button", name="Screen reader and keys")
    settings.press("Enter")
    page.get_by_role("checkbox", name="single-key shortcuts").uncheck()
    press(page, "Escape")
    expect(settings).to_be_focused()
    page.locator('.node[data-node="n2"]').focus()
    press(page, "c", "Alt+w")
    wait_to_hear(page, "n3 is down.")
    expect(page.locator('.node[data-node="n2"]')).not_to_have_class(CRASHED)


@pytest.mark.slow
def test_an_idle_room_is_silent_and_a_crash_is_told_to_its_conclusion(
    open_page: OpenPage, served: Served
) -> None:
    room = room_at(served, 600, playing=True, speed=0.2)
    page, viewer = (open_page(address, script=LISTENING) for address in (room.driver, room.viewer))
    page.wait_for_function(f"() => {PLAYHEAD}.shown.time > 2e6")
    assert spoken(page) == []
    page.get_by_role("button", name="Crash the leader", exact=True).press("Enter")
    for listener in (page, viewer):
        wait_to_hear(listener, "n1 crashes")
        listener.wait_for_function(r"() => /n[2-5][^.]* lead/.test(spoken.join(' '))")
        assert " ".join(spoken(listener)).count("n1 crashes") == 1


@pytest.mark.slow
def test_steps_messages_and_links_need_no_pointer(open_page: OpenPage, served: Served) -> None:
    page = open_page(room_at(served, 600).driver, script=LISTENING)
    press(page, "Home")
    page.wait_for_function("() => spoken.length")
    press(page, "End", "o")
    page.get_by_role("button", name="Partition", exact=True).press("Enter")
    page.get_by_role("button", name="Cut this direction").press("Enter")
    wait_to_hear(page, "n1 → n2")
    expect(page.get_by_role("button", name="Partition", exact=True)).to_be_focused()
    press(page, "w")
    wait_to_hear(page, "The link from n1 to n2 is cut.")


@pytest.mark.slow
def test_at_400_percent_every_stop_is_seen_and_the_panel_takes_the_focus(
    open_page: OpenPage, served: Served
) -> None:
    page = open_page(room_at(served, 600).driver, size=MAGNIFIED)
    expect(page.locator("#controls")).to_be_visible()  # fetched after the picture
    press(page, "Tab")
    expect(page.get_by_role("link", name="Skip to the cluster")).to_be_focused()
    press(page, "Tab", "Enter")
    expect(page.locator(".forward-button")).to_be_focused()
    page.get_by_role("button", name="Read out the situation").press("Enter")
    expect(page.locator(".situation")).to_contain_text("n1, n2, n3, n4, n5 hold entr")
    page.get_by_role("link", name="Skip to the cluster").focus()
    opener = page.locator(".panel-toggle")
    press(page, "Enter", "o")
    opener.press("Enter")
    expect(page.locator("#panel-node")).to_be_focused()
    expect(page.locator("#panel-node")).not_to_be_empty()
    assert unseen_stops(page) == []
    assert not scrolls_sideways(page)
    page.locator("#panel-node").press("Escape")
    expect(opener).to_be_focused()


@pytest.mark.slow
def test_the_shell_announces_its_output(open_page: OpenPage, served: Served) -> None:
    room = room_at(served, 600, playing=True, speed=0.2, services=["zookeeper"])
    page = open_page(room.driver.replace("#", "?open=shell#"), script=LISTENING)
    page.locator("#z-line").fill("create /heard hello")
    press(page, "Enter")
    wait_to_hear(page, "Created /heard")


def test_page_down_and_up_scroll_a_short_window(open_page: OpenPage, served: Served) -> None:
    page = open_page(room_at(served, 600).driver, size=MAGNIFIED)
    page.evaluate("addEventListener('scrollend', () => { window.restsAt = scrollY; })")
    press(page, "PageDown")
    page.wait_for_function("() => window.restsAt > 100")
    press(page, "PageUp")
    page.wait_for_function("() => scrollY < 50")
