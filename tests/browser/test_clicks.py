"""What a click on the stage hits."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import OpenPage
from tests.browser.sizes import PHONE, WIDE
from tests.browser.test_room import commands
from tests.people.controls import choose, text_of
from tests.people.hands import GO_ON
from tests.people.rooms import room_at
from tests.serving import Served


def circle(page: Page, node: str) -> tuple[float, float, float]:
    box = page.locator(f'.node[data-node="{node}"] .body').bounding_box()
    assert box
    return box["x"] + box["width"] / 2, box["y"] + box["height"] / 2, box["width"] / 2


@pytest.mark.slow
@pytest.mark.parametrize("size", [WIDE, PHONE])
def test_a_message_that_has_just_left_can_be_clicked_beside_its_node(
    open_page: OpenPage, served: Served, size: tuple[int, int]
) -> None:
    page = open_page(room_at(served, 597).driver, size)  # n1 has sent its heartbeats 1 ms ago
    page.locator(GO_ON).wait_for()
    dot = page.locator(".flights [data-message]").first.bounding_box()
    assert dot
    page.mouse.click(dot["x"] + dot["width"] / 2, dot["y"] + dot["height"] / 2, button="right")
    expect(page.locator('.menu [data-action^="message."]').first).to_be_visible()
    page.keyboard.press("Escape")
    page.mouse.click(*circle(page, "n1")[:2], button="right")
    expect(page.locator('.menu [data-action^="node."]').first).to_be_visible()


def test_one_click_crashes_a_node_and_one_restarts_it(open_page: OpenPage, served: Served) -> None:
    room = room_at(served, 600, playing=True)
    page = open_page(room.driver)
    crashed = page.locator(".node.crashed")
    page.mouse.click(*circle(page, "n2")[:2])
    expect(crashed).to_have_count(1)
    for node, clicks in ("n3", 2), ("n4", 3):
        page.mouse.click(*circle(page, node)[:2], click_count=clicks, delay=60)
    expect(crashed).to_have_count(3)
    page.mouse.click(*circle(page, "n2")[:2])
    expect(crashed).to_have_count(2)
    expect(page.locator(".menu")).to_have_count(0)
    assert commands(room) == ["crash n2", "crash n3", "crash n4", "restart n2"]


@pytest.mark.slow
def test_a_visitors_click_crashes_a_node_in_a_private_branch(open_page: OpenPage, served: Served) -> None:
    room = room_at(served, 600)
    page = open_page(room.viewer)
    page.mouse.click(*circle(page, "n2")[:2])
    expect(page.locator('.crashed[data-node="n2"]')).to_be_visible()
    assert commands(room) == []


@pytest.mark.ci
def test_a_visitors_menu_acts_on_a_private_branch(open_page: OpenPage, served: Served) -> None:
    room = room_at(served, 600)
    page = open_page(room.viewer)
    page.mouse.click(*circle(page, "n2")[:2], button="right")
    choose(page, text_of("actions.crash"), exact=True)
    expect(page.locator('.crashed[data-node="n2"]')).to_be_visible()
    assert commands(room) == []


@pytest.mark.slow
@pytest.mark.parametrize("size", [WIDE, (800, 600)])
def test_the_button_on_a_node_opens_a_menu_that_leaves_it_free(
    open_page: OpenPage, served: Served, size: tuple[int, int]
) -> None:
    room = room_at(served, 0)
    page = open_page(room.driver, size)
    for node in ("n1", "n2", "n3", "n4", "n5"):
        x, y, r = circle(page, node)
        page.mouse.move(x, y)
        if size == WIDE:
            page.get_by_role("button", name=text_of("stage.node.menu", node=node)).click()
        else:
            page.mouse.click(x, y, button="right")
        page.locator(".menu-more").click()
        menu = page.locator(".menu").bounding_box()
        assert menu
        apart_x = max(menu["x"] - x, x - menu["x"] - menu["width"])
        apart_y = max(menu["y"] - y, y - menu["y"] - menu["height"])
        assert max(apart_x, apart_y) >= r, node
        page.keyboard.press("Escape")
    assert commands(room) == []


@pytest.mark.slow
def test_a_nodes_menu_cuts_a_single_link(open_page: OpenPage, served: Served) -> None:
    room = room_at(served, 600)
    page = open_page(room.driver, PHONE)
    page.mouse.click(*circle(page, "n2")[:2], button="right")
    expect(page.locator(".menu-title")).to_have_text("n2")  # a role would go stale while it is open
    page.locator(".menu-more").click()
    peers = page.locator('.menu [data-action="link.cutBoth"]')
    expect(peers).to_have_text(["n1", "n3", "n4", "n5"])
    peers.nth(2).click()
    page.locator(".cut-link").first.wait_for()
    assert commands(room) == ["cut n2 -- n4"]
