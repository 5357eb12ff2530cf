"""An old live room rests, is renewed, and its boards keep their last transfer or ballot."""

from contextlib import contextmanager

import pytest
from playwright.sync_api import expect

from app.rooms.resting import AWAKE_SECONDS
from app.texts import full_catalogue
from tests.browser.sizes import LAPTOP
from tests.people.controls import DETAILS_ON
from tests.serving import serving, wait_until


@contextmanager
def visit(pages, served, show="raft", script=""):
    page = pages.take(LAPTOP, script, "light", "no-preference", locale="en-GB")
    try:
        page.goto(f"{served.address}/live?show={show}")
        expect(page.locator("body.ready")).to_be_attached()
        yield page
    finally:
        pages.give_back(page)


def run_on(served, events):
    room = served.hub.rooms["live"]
    line = room.tree.current.timeline
    end = line.head + events
    while line.head < end:
        served.inside(lambda: room.clock.run_to(room.tree.current, line.time + 500_000, 1_000))


def test_a_forgotten_page_rests_follows_a_renewal_and_still_takes_a_press(pages):
    with serving(max_events=2_000, live_loopback_drives=False) as served, visit(pages, served) as page:
        tree = served.hub.rooms["live"].tree

        def forget():
            tree.current.unattended_seconds = AWAKE_SECONDS
            return tree.current.rests

        run_on(served, 3_000)
        wait_until(forget)
        expect(page.locator(".rest-note")).to_have_text(full_catalogue("en")["stage.rests"])
        stood = tree.current.timeline.time
        wait_until(lambda: page.keyboard.press("Shift") or not tree.current.rests)
        expect(page.locator(".rest-note")).to_have_count(0)
        wait_until(lambda: tree.current.timeline.time > stood)
        with served.enter():
            wait_until(lambda: tree.current.id == "b1-2")
        page.locator(".invitation[data-action$=crash-leader]").click()
        expect(page.locator("body:has(.own-copy:not([hidden])) .node.crashed")).to_have_count(1)


@pytest.mark.parametrize(
    "show", ["2pc", *(pytest.param(it, marks=pytest.mark.slow) for it in ("3pc", "paxos"))]
)
def test_a_newcomer_gets_the_board_that_trimmed_history_has_lost(pages, show):
    with serving(max_events=2_000, live_loopback_drives=False) as served:
        run_on(served, 5_000)  # with the script's steady writes, so that no renewal is due
        assert served.hub.rooms["live"].tree.current.timeline.oldest_event > 2_000
        with visit(pages, served, show, DETAILS_ON) as page:
            expect(page.locator(".board text").first).to_be_attached()
            expect(page.locator(".board-gap")).to_have_count(0)
