"""Where a server has no place for another room or copy, clusters run on the visitor's own device."""

from playwright.sync_api import expect

from app.sim.errors import Refused
from tests.browser.clock import pass_time, stop_clock
from tests.browser.pages import Running
from tests.people.controls import (
    skip_to_result,
    text_of,
)
from tests.people.held import CRASHED, on_lesson, solve
from tests.serving import serving, wait_until

MAKE = """async what => {
  const {makeRoom} = await import('/static/js/core/rooms.js');
  return makeRoom(what).catch(({code}) => code);
}"""


def refuse(*_):
    raise Refused("too-many-new-rooms", limit=1)


def crash_by_hasty_presses(page, served):
    """In a shared room, the first press starts the copy, and the others take their turn in it."""
    room = served.hub.rooms[served.make(protocol="raft", time=1_000_000)["id"]]
    page.goto(f"{served.address}/rooms/{room.id}")
    expect(page.locator(".ready .invitation[data-action$=crash-leader]")).to_be_enabled()
    buttons = page.locator(".invitation-list .invitation")
    buttons.evaluate_all("all => [2, 0, 1, 0].forEach(i => all[i].click())")
    pass_time(page, 0, until=page.locator(".node.crashed"))
    pass_time(page, until=page.locator(".caption-words", has_text="No side has a majority"))
    expect(page.locator(".node.crashed")).to_have_count(1)
    assert len(room.tree) == 1


def crash_in_a_fresh_cluster(page, served):
    """The live room's copy is a fresh cluster, which waits for another press."""
    page.goto(f"{served.address}/live")
    crashed, fresh = page.locator(".node.crashed"), page.get_by_text(text_of("branched.device"))
    page.locator('.ready .node[data-node="n2"]').click()
    stop_clock(page)
    expect(page.locator(".invitation").first).to_be_disabled()
    pass_time(page, 0, until=fresh)
    expect(crashed).to_have_count(0)
    page.locator('.ready .node[data-node="n2"]').click()
    pass_time(page, 0, until=crashed)
    expect(crashed).to_have_attribute("data-node", "n2")
    skip_to_result(page)
    wait_until(lambda: served.hub.viewers == 0)
    assert len(served.hub.rooms["live"].tree) == 1
    page.reload()
    expect(page.locator(".ready .node.crashed")).to_have_count(1)
    page.locator(".own-copy summary").click()
    page.locator(".own-copy button").click()
    expect(crashed).to_have_count(0)
    wait_until(lambda: served.hub.viewers == 1)
    page.locator(".invitation[data-action$=crash-leader]").click()
    expect(fresh).to_be_visible()
    page.locator(".invitation[data-action$=crash-leader]").click()
    expect(crashed).to_have_count(1)


def crash_within_a_page(page, served):
    page.goto(f"{served.address}/cap")
    hand = page.locator("#hand")
    hand.get_by_role("button", name="Make the cluster").click()
    expect(page.locator(".site-said")).to_contain_text("on this device")
    hand.locator("[data-service=quorum] [data-node=n3]").press("Enter")
    expect(hand.locator(".node.crashed")).to_have_count(2)


def solve_the_challenge_of_a_full_class(page, served, monkeypatch):
    def open_lead(path, **_):
        lead = page.context.browser.new_page(locale="en-GB", reduced_motion="reduce")
        lead.goto(served.address + path)
        return lead

    held = on_lesson(open_lead, served, "raft-election", "majority")
    held.lead.keyboard.press("PageDown")
    page.request.post(f"{served.address}/api/join", data={"id": held.id, "name": "Bo"})
    page.goto(f"{served.address}/class/{held.id}")
    monkeypatch.setattr("app.rooms.copies.MAX_CLASS_COPIES", 0)
    start = page.get_by_role("button", name="Start the challenge")
    start.wait_for()
    branches = len(held.session.room.tree)
    start.click()
    expect(page.get_by_text("Exploring on your own on this device")).to_be_visible()
    solve(page, "n1", "n2")
    expect(held.lead.get_by_text("Solved: 1 of 1")).to_be_visible()
    assert len(held.session.room.tree) == branches
    page.get_by_role("button", name="Back to the class").click()
    expect(page.locator('[data-node="n1"]')).not_to_have_class(CRASHED)
    held.lead.close()


def begin_a_room_if_the_device_can(page, served):
    """How the program goes on from there is tested on a site of static files."""
    begin = page.locator("#gallery .button[data-open]:not([disabled])").first
    page.goto(f"{served.address}/protocols")
    page.evaluate("() => { globalThis.kept = WebAssembly; delete globalThis.WebAssembly; }")
    begin.click()
    expect(page.locator("#problem")).to_contain_text("This server is full")
    page.evaluate("() => { globalThis.WebAssembly = kept; }")
    assert page.evaluate(MAKE, {"config": {}, "zookeeper": True}) == "too-many-new-rooms"
    begin.click()
    page.wait_for_url("**/rooms/#make=*")
    expect(page.locator(".site-said")).to_contain_text("on this device")


def test_copies_and_clusters_run_on_this_device_and_lead_back(browser, monkeypatch):
    """One browser does it all, because it keeps Python as it has started, which saves seconds."""
    Running.patience_ms *= 3  # for Python's start
    expect.set_options(timeout=Running.patience_ms)
    with (
        serving(max_copies=0, live_loopback_drives=False) as served,
        browser.new_page(locale="en-GB") as page,
    ):
        crash_in_a_fresh_cluster(page, served)
        crash_by_hasty_presses(page, served)
        solve_the_challenge_of_a_full_class(page, served, monkeypatch)
        monkeypatch.setattr(served.hub, "check_new_room", refuse)
        crash_within_a_page(page, served)
        page.route("**/pyodide*", lambda _: None)  # it is on its way, and need not come
        with serving(max_rooms=1, rooms_per_minute=1) as full:
            begin_a_room_if_the_device_can(page, full)
