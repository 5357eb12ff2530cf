"""*Break it* with a real mouse, and the browser's own history."""

import pytest
from playwright.sync_api import expect

from app.learn.lessons.rounds import ROUNDS
from tests.browser.clock import stop_clock
from tests.browser.pages import barriers, check_looks
from tests.browser.sizes import LAPTOP, PHONE
from tests.people.shop import centre, click, make, rest, solution_of, solve, solved, touch
from tests.people.spoken import LISTENING, spoken, wait_to_hear
from tests.sweeping import sampled

FITS = """() => {
  const {scrollHeight, scrollWidth} = document.documentElement;
  return scrollHeight <= innerHeight && scrollWidth <= innerWidth;
}"""


def expect_no_barriers_in_chinese_and_in_the_finished_list(page, served):
    page.goto(f"{served.address}/lessons/shop-split?lang=zh")
    expect(page.locator("h1:visible")).to_contain_text("2")
    assert solve(page, served) in ("won", "held")
    check_looks(page, (PHONE, "dark"), ignoring=("minor", "moderate"))
    for name in ROUNDS:
        for step in served.http.get(f"/api/lessons/{name}").json()["steps"]:
            key = f"quorumscope.progress.challenge:{name}/{step['id']}"
            page.evaluate("key => localStorage.setItem(key, JSON.stringify({solved: true}))", key)
    page.goto(f"{served.address}/lessons/break-it?lang=en")
    expect(page.locator(".r-list .done")).to_have_count(7)
    expect(page.locator("#moral")).to_be_visible()
    check_looks(page, (LAPTOP, "light"), (PHONE, "dark"), ignoring=("minor", "moderate"))


@pytest.mark.basic
def test_the_front_page_is_played_without_a_room_or_a_page_load(open_page, served):
    rooms = set(served.hub.rooms)
    page = open_page("/", LAPTOP, ready=False, script=LISTENING)
    documents = []
    page.on("request", lambda it: documents.append(it.url) if it.is_navigation_request() else None)
    page.wait_for_selector(".sp-picture .flying", state="attached")
    place = centre(page, "n2")
    touch(page, "n1")
    wait_to_hear(page, "n1")
    assert (rest(page), centre(page, "n2")) == ("open", pytest.approx(place, abs=4))
    make(page, "crash n2")
    assert (rest(page), solved(page)) == ("won", ["shop-close/close"])
    assert barriers(page) == []
    expect(page.locator(".site-menu summary")).to_be_visible()
    stop_clock(page)  # or the story could end before it is seen
    touch(page, "n1")
    page.wait_for_selector('#shop[data-state="telling"] [data-do="next"]')
    click(page, "next")
    expect(page.locator("h1:visible")).to_have_text("Round 2 of 7")
    expect(page.locator("#topbar").get_by_role("link", name="Raft", exact=True)).to_be_visible()
    page.go_back()
    expect(page.locator("#shop")).to_have_attribute("data-state", "won")
    page.go_back()
    expect(page.locator("h1")).to_have_text("Can you break it?")
    expect(page.locator("hgroup p")).to_contain_text("consensus")
    assert (documents, set(served.hub.rooms) - rooms) == ([], set())
    assert len([line for line in spoken(page) if "Three servers" in line]) <= 1
    expect_no_barriers_in_chinese_and_in_the_finished_list(page, served)


@pytest.mark.parametrize("name", sampled(ROUNDS, ["shop-split"]))
def test_a_round_is_solved_by_clicks_and_drags_and_always_fits(open_page, served, name):
    page = open_page(f"/lessons/{name}", LAPTOP, ready=False, motion="reduce")
    rest(page)
    for move in solution_of(page, served):
        make(page, move)
        state = rest(page)
        assert not page.locator(".is-note").all_inner_texts(), move
        assert page.evaluate(FITS), move
    assert state in ("won", "held")
