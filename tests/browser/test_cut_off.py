"""A page whose connection drops while it loads says so, and comes back by itself."""

import re

import pytest
from playwright.sync_api import Browser, expect

from tests.browser.conftest import OpenPage
from tests.people.moves import address_of
from tests.serving import Served
from tests.sweeping import sampled

CASES = {
    "a room's script": ("/live", r"room-main\.js", ".invitation"),
    "what stands around a room": ("/live", r"/i18n/.*around", ".invitation"),
    "a lesson's run": ("/lessons/the-shop", r"/api/lessons/the-shop/recording", "#next"),
    "a round's lesson": ("", r"/api/lessons/break-cut$", '.lm[data-state="open"]'),
}
"""A page, what it does not get, and what it shows once it works."""


def first_step(served: Served) -> str:
    return served.http.get("/api/lessons/break-cut").json()["steps"][0]["id"]


@pytest.mark.parametrize("case", sampled(CASES, 1))
def test_a_page_that_is_cut_off_while_it_loads_comes_back(browser: Browser, served: Served, case) -> None:
    path, lost, sign = CASES[case]
    is_online = False
    with browser.new_page() as page:
        page.route(re.compile(lost), lambda route: route.continue_() if is_online else route.abort())
        page.route("**", lambda it: it.fallback() if is_online or it.request.method != "HEAD" else it.abort())
        page.goto(served.address + (path or address_of(served, f"break-cut/{first_step(served)}")))
        expect(page.get_by_role("alert").filter(has_text="Connection lost")).to_be_visible()
        is_online = True
        expect(page.locator(sign).first).to_be_visible()
        expect(page.get_by_text("Connection lost")).to_have_count(0)


def test_a_press_that_makes_a_room_says_that_it_waits(open_page: OpenPage) -> None:
    page = open_page("/lessons/break-crash?challenge=stop#stop", ready=False)
    held = []
    page.route(re.compile("/api/lessons/break-crash/rooms"), lambda route: held.append(route))
    page.locator(".l-challenge .l-button").click()
    while not held:
        page.wait_for_timeout(50)
    expect(page.locator(".page-notice")).to_have_text("Waiting for the server …")
    held.pop().continue_()
    page.wait_for_url("**/rooms/**")
    expect(page.locator(".page-notice")).to_have_count(0)


@pytest.mark.parametrize(
    ("step", "said"), [("raft-replication#request", "n3 is down"), ("zk-purpose#take-over", "n3 has crashed")]
)
def test_a_click_on_a_server_before_the_controls_have_loaded_counts(
    browser: Browser, served: Served, step, said
) -> None:
    held = []
    with browser.new_page() as page:
        page.route("**/room/own-page.js", lambda route: held.append(route))
        page.goto(f"{served.address}/lessons/{step}")
        page.locator(".l-leave").click()
        # The server's first picture takes no clicks. The page's own is there once the body is `seen`.
        disc = page.locator('.seen #stage[inert] [data-node="n3"] circle:visible').first
        while not (box := disc.bounding_box()):  # the picture may just be replaced
            pass
        page.mouse.click(box["x"] + box["width"] / 2, box["y"] + box["height"] / 2)
        while not held:
            page.wait_for_timeout(50)
        held.pop().continue_()
        expect(page.locator(".caption-words:visible")).to_contain_text(said)
