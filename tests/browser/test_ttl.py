"""A TTL znode counts down, and one press skips to its end."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.sizes import LAPTOP
from tests.people.hands import Hands


@pytest.mark.parametrize("ttl_ms", [3000, pytest.param(20_000, marks=pytest.mark.slow)])
def test_the_time_left_passes_and_can_be_skipped(open_page, ttl_ms):
    hands = Hands(open_page("/live?show=zookeeper&picture=tree", LAPTOP))
    page, what = hands.page, hands.page.locator(".z-what")
    hands.start_over()
    page.locator('[data-opens="shell"]').click()
    for line in ("create -t 1000 /parent x", "create /parent/child", f"create -t {ttl_ms} /short x"):
        page.locator("#z-line").fill(line)
        page.locator("#z-line").press("Enter")
    page.locator('.zt-item[data-path="/short"]').click()
    expect(what).to_contain_text("expires in")
    first = what.inner_text()
    assert 0 < float(re.search(r"([\d.]+) s", first)[1]) <= ttl_ms / 1000
    expect(what).not_to_have_text(first)
    page.get_by_role("button", name="Skip to the expiry").click()
    expect(hands.caption).to_contain_text("ZooKeeper itself deletes /short")
    expect(what).to_have_count(0)
    page.locator('.zt-item[data-path="/parent"]').click()
    expect(what).to_contain_text("does not expire while it has children")
    expect(page.locator(".z-skip")).to_have_count(0)
