"""What a click on the stage hits."""

from __future__ import annotations

import math

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import PHONE, WIDE, OpenPage
from tests.browser.lasting import room_at
from tests.serving import Served

pytestmark = pytest.mark.browser


def circle(page: Page, node: str) -> tuple[float, float, float]:
    box = page.locator(f'[data-node="{node}"] .border').bounding_box()
    assert box
    return box["x"] + box["width"] / 2, box["y"] + box["height"] / 2, box["width"] / 2


@pytest.mark.slow
@pytest.mark.parametrize("size", [WIDE, PHONE])
def test_a_message_that_has_just_left_can_be_clicked_beside_its_node(
    open_page: OpenPage, served: Served, size: tuple[int, int]
) -> None:
    page = open_page(room_at(served, 597).driver, size)  # n1 has sent its heartbeats 1 ms ago
    x, y, r = circle(page, "n1")
    to_x, to_y, _ = circle(page, "n2")
    way = math.hypot(to_x - x, to_y - y)
    beside = (r + 20) / way  # a dot sets out clear of its sender
    page.mouse.click(x + (to_x - x) * beside, y + (to_y - y) * beside)
    expect(page.locator('.menu [data-action^="message."]').first).to_be_visible()
    page.keyboard.press("Escape")
    page.mouse.click(x, y)
    expect(page.locator('.menu [data-action^="node."]').first).to_be_visible()
