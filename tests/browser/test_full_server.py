"""Where a server has no place for another room, clusters run on the visitor's own device, if it can."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Page, expect

from app.sim.errors import Refused
from app.texts import full_catalogue
from tests.browser.conftest import PATIENCE_MS, OpenPage
from tests.browser.pages import Pages
from tests.browser.sizes import WIDE
from tests.people.controls import skip_to_result
from tests.people.held import CRASHED, on_lesson, solve
from tests.serving import Served, serving, wait_until

START_MS = 4 * PATIENCE_MS
"""How long Python may take to start where many tests run at once."""
FRESH = full_catalogue("en")["branched.device"]

MAKE = """async what => {
  const {makeRoom} = await import('/static/js/core/rooms.js');
  return makeRoom(what).catch(({code}) => code);
}"""


def visit(pages: Pages, address: str, script: str = "") -> Page:
    page = pages.take(WIDE, script, "light", "no-preference", locale="en-GB")
    page.goto(address)
    return page


def begin(page: Page) -> None:
    """Asks for one of the rooms of the protocols."""
    page.locator("#gallery .button[data-open]:not([disabled])").first.click()


@pytest.fixture
def full() -> Iterator[Served]:
    with serving(max_rooms=1, rooms_per_minute=1) as served:
        yield served


@pytest.mark.slow
def test_a_room_of_a_protocol_begins_on_this_device_if_it_can(pages: Pages, full: Served) -> None:
    """How the program goes on from there is tested on a site of static files."""
    old = visit(pages, f"{full.address}/protocols", "delete globalThis.WebAssembly")
    begin(old)
    expect(old.locator("#problem")).to_contain_text("This server is full")
    page = visit(pages, f"{full.address}/protocols")
    assert page.evaluate(MAKE, {"config": {}, "zookeeper": True}) == "too-many-new-rooms"
    page.route("**/pyodide*", lambda _: None)  # it is on its way, and need not come
    begin(page)
    page.wait_for_url("**/rooms/#make=*")
    expect(page.locator(".site-said")).to_contain_text("on this device")
    for one in (old, page):
        pages.give_back(one)


@pytest.mark.slow
def test_a_challenge_of_a_class_is_tried_on_this_device(
    open_page: OpenPage, served: Served, monkeypatch
) -> None:
    """As when everybody else explores, and the class has no place left."""
    taught = on_lesson(open_page, served, "raft-election", "majority")
    taught.lead.keyboard.press("PageDown")
    bo, room = taught.phone("Bo"), taught.session.room
    assert room is not None
    branches = len(room.tree)
    monkeypatch.setattr("app.rooms.copies.MAX_CLASS_COPIES", 0)
    room.branching.settings = room.settings.model_copy(update={"max_copies": 0})
    bo.get_by_role("button", name="Start the challenge").click()
    expect(bo.get_by_text("Exploring on your own on this device")).to_be_visible(timeout=START_MS)
    solve(bo, "n1", "n2")
    expect(taught.lead.get_by_text("Solved: 1 of 1")).to_be_visible()
    assert len(room.tree) == branches
    bo.get_by_role("button", name="Back to the class").click()
    expect(bo.locator('[data-node="n1"]')).not_to_have_class(CRASHED)


@pytest.mark.slow
def test_so_does_a_cluster_within_a_page(
    pages: Pages, served: Served, monkeypatch: pytest.MonkeyPatch
) -> None:
    """After the last test its browser has kept Python as it started, which saves seconds."""

    def refuse(*_: str) -> None:
        raise Refused("too-many-new-rooms", limit=1)

    monkeypatch.setattr(served.hub, "check_new_room", refuse)
    page = visit(pages, f"{served.address}/cap")
    hand = page.locator("#hand")
    hand.get_by_role("button", name="Make the cluster").click()
    expect(page.locator(".site-said")).to_contain_text("on this device")
    hand.locator("[data-service=quorum] [data-node=n3]").press("Enter", timeout=START_MS)
    expect(hand.locator(".node.crashed")).to_have_count(2)
    pages.give_back(page)


@pytest.mark.parametrize("room", ["live", pytest.param("shared", marks=pytest.mark.slow)])
def test_an_own_copy_runs_on_this_device_and_leads_back(pages: Pages, room: str) -> None:
    with serving(max_copies=0, live_loopback_drives=False) as served:
        id = room if room == "live" else served.make()["id"]
        page = visit(pages, f"{served.address}/rooms/{id}")
        crashed = page.locator(".node.crashed")
        page.locator('.ready .node[data-node="n2"]').click()
        expect(page.locator(".invitation").first).to_be_disabled()
        if room == "live":
            expect(page.get_by_text(FRESH)).to_be_visible(timeout=START_MS)
            expect(crashed).to_have_count(0)
            page.locator('.ready .node[data-node="n2"]').click()
        expect(crashed).to_have_attribute("data-node", "n2", timeout=START_MS)
        skip_to_result(page)
        assert (len(served.hub.rooms[id].tree), served.hub.viewers) == (1, 0)
        page.reload()
        expect(page.locator(".ready .node.crashed")).to_have_count(1, timeout=START_MS)
        page.locator(".own-copy summary").click()
        page.locator(".own-copy button").click()
        expect(crashed).to_have_count(0)
        wait_until(lambda: served.hub.viewers == 1)
        page.locator(".invitation[data-action$=crash-leader]").click()
        if room == "live":
            expect(page.get_by_text(FRESH)).to_be_visible()
            page.locator(".invitation[data-action$=crash-leader]").click()
        expect(crashed).to_have_count(1)
        pages.give_back(page)


@pytest.mark.slow
def test_the_first_of_several_hasty_presses_starts_the_copy(pages: Pages) -> None:
    with serving(max_copies=0, live_loopback_drives=False) as served:
        id = served.make(protocol="raft", time=1_000_000)["id"]
        page = visit(pages, f"{served.address}/rooms/{id}")
        expect(page.locator(".ready .invitation[data-action$=crash-leader]")).to_be_enabled()
        page.locator(".invitation-list .invitation").evaluate_all(
            "all => [2, 0, 1, 0].forEach(i => all[i].click())"
        )
        expect(page.locator(".node.crashed")).to_have_count(1, timeout=START_MS)
        expect(page.locator(".caption-words")).to_contain_text("leader")
        expect(page.locator(".invitation", has_text="Heal")).to_have_count(0)
        pages.give_back(page)
