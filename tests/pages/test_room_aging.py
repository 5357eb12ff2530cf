"""An old live room rests, is renewed, keeps its boards, and is too long for a link."""

import pytest

from app.rooms.resting import AWAKE_SECONDS
from tests.browser.sizes import LAPTOP
from tests.people.controls import DETAILS_ON, from_menu, large_button, text_of
from tests.simulated.expect import expect
from tests.sweeping import sampled


def run_on(served, events):
    room = served.hub.rooms["live"]
    line = room.tree.current.timeline
    end = line.head + events
    while line.head < end:
        served.inside(lambda: room.clock.run_to(room.tree.current, line.time + 500_000, 1_000))


@pytest.mark.settings(max_events=2_000, live_loopback_drives=False)
def test_a_forgotten_page_rests_follows_a_renewal_and_still_takes_a_press(open_page, served, world):
    page = open_page("/live?show=raft", LAPTOP)
    tree = served.hub.rooms["live"].tree

    def forget():
        tree.current.unattended_seconds = AWAKE_SECONDS
        return tree.current.rests

    run_on(served, 3_000)
    world.until(forget)
    expect(page.locator(".rest-note")).to_have_text(text_of("stage.rests"))
    stood = tree.current.timeline.time
    world.until(lambda: page.keyboard.press("Shift") or not tree.current.rests)
    expect(page.locator(".rest-note")).to_have_count(0)
    world.until(lambda: tree.current.timeline.time > stood)
    open_page("/live?show=raft", LAPTOP)
    world.until(lambda: tree.current.id == "b1-2")
    large_button(page, "crash-leader").click()
    expect(page.locator("body:has(.own-copy:not([hidden])) .node.crashed")).to_have_count(1)


@pytest.mark.settings(max_events=2_000, live_loopback_drives=False)
@pytest.mark.parametrize("service", sampled(["2pc", "3pc", "paxos"], 1))
def test_a_newcomer_gets_the_board_that_trimmed_history_has_lost(open_page, served, service):
    run_on(served, 5_000)  # with the script's steady writes, so that no renewal is due
    assert served.hub.rooms["live"].tree.current.timeline.oldest_event > 2_000
    page = open_page(f"/live?show={service}", LAPTOP, script=DETAILS_ON)
    expect(page.locator(".board text").first).to_be_attached()
    expect(page.locator(".board-gap")).to_have_count(0)


@pytest.mark.settings(max_replay_events=8_000, live_loopback_drives=False)
def test_share_offers_the_file_and_a_fresh_start(open_page, served):
    line = served.hub.rooms["live"].tree.current.timeline
    while line.head < 8_000:
        served.inside(lambda: line.advance(line.time + 1_000_000))
    page = open_page("/live", LAPTOP, motion="reduce")
    large_button(page, "crash-leader").click()
    expect(page.locator(".node.crashed")).to_have_count(1)
    from_menu(page, "Share")
    dialog = page.get_by_role("dialog")
    expect(dialog.get_by_text("too long for a link")).to_be_visible()
    expect(dialog.get_by_role("button", name="Download the file")).to_be_enabled()
    dialog.get_by_role("button", name="Start over").click()
    expect(page.locator(".node.crashed")).to_have_count(0)
    from_menu(page, "Share")
    expect(dialog.get_by_role("button", name="Copy the link")).to_be_enabled()
    assert all(it.startswith("422") and it.endswith("/journal") for it in page.refusals())
