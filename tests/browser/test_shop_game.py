"""*Break it* in the shop, from the front page to its last card."""

from __future__ import annotations

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Browser, Page, Route, expect

from tests.browser.conftest import OpenPage
from tests.browser.pages import barriers, check_looks
from tests.browser.sizes import LAPTOP, PHONE
from tests.people.held import on_lesson
from tests.people.shop import centre, click, make, rest, thing, touch, type_move
from tests.people.spoken import LISTENING, spoken, wait_to_hear
from tests.serving import Served
from tests.teach.courses.term import Term

FITS = """() => {
  const {scrollHeight, scrollWidth} = document.documentElement;
  return scrollHeight <= innerHeight && scrollWidth <= innerWidth;
}"""


def solve(page: Page, served: Served, how: Callable[[Page, str], None] = make) -> str:
    rest(page)
    lesson, step = (page.locator("#shop").get_attribute("data-round") or "").split("/")
    for move in served.http.get(f"/api/lessons/{lesson}/steps/{step}/play").json()["round"]["solution"]:
        how(page, move)
        state = rest(page)
        assert not page.locator(".is-note").all_inner_texts(), move
        assert page.evaluate(FITS), move
    return state


def solved(page: Page) -> list[str]:
    keys: list[str] = page.evaluate("Object.keys(localStorage)")
    return [key.partition(":")[2] for key in keys if key.startswith("quorumscope.progress.challenge")]


@pytest.mark.basic
def test_the_front_page_is_played_without_a_room_or_a_page_load(open_page: OpenPage, served: Served) -> None:
    rooms = set(served.hub.rooms)
    page = open_page("/", LAPTOP, ready=False, script=LISTENING)
    documents: list[str] = []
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


def test_the_rule_is_struck_out_and_a_link_shows_it_without_counting(
    open_page: OpenPage, served: Served
) -> None:
    page = open_page("/lessons/shop-split", LAPTOP, ready=False)
    rest(page)
    touch(page, "n1")
    expect(page.locator(".sp-sentence")).to_contain_text("No crashes in this round. Drag")
    assert solve(page, served) == "held"
    held = page.url
    page.locator(".sp-card").click()
    assert rest(page) == "broken"
    friend = open_page(page.url.removeprefix(served.address), LAPTOP, ready=False)
    assert rest(friend) == "broken"
    friend.goto(held)
    assert (rest(friend), solved(friend)) == ("held", [])
    page.get_by_role("button", name="Put the rule back").click()
    assert (rest(page), page.url) == ("held", held)
    page.goto(f"{served.address}/lessons/break-it")
    page.get_by_role("link", name="Without the rule: Sold twice").click()
    assert rest(page) == "broken"


@pytest.mark.slow
def test_the_stale_lock_leads_to_its_cure(open_page: OpenPage, served: Served) -> None:
    page = open_page("/lessons/shop-keys", LAPTOP, ready=False, motion="reduce")
    assert solve(page, served) == "won"
    expect(page.locator(".sp-ways .primary")).to_have_attribute("data-do", "cure")
    make(page, "cure")
    assert rest(page) == "won"
    expect(page.locator(".sp-picture text", has_text="sells it")).to_have_text(["Bob sells it"])
    expect(page.locator(".sp-ways .primary")).to_have_attribute("data-do", "next")


def test_moves_outlast_a_lost_connection(browser: Browser, served: Served) -> None:
    with browser.new_page() as page:
        held: list[Route] = []
        page.route(re.compile("moves="), lambda route: held.append(route))
        page.goto(f"{served.address}/lessons/shop-close")
        rest(page)
        touch(page, "n1")
        touch(page, "n3")
        expect(page.locator(".sp-sentence")).to_contain_text("Waiting for the server")
        page.context.set_offline(True)
        for route in held:
            route.abort()
        page.unroute_all()
        expect(page.locator(".sp-sentence")).to_contain_text("Connection lost")
        page.context.set_offline(False)
        assert rest(page) == "won"
        page.goto(f"{served.address}/lessons/shop-close?moves=crash+n9")
        expect(page.locator(".sp-sentence.is-note")).to_contain_text("n9")
        expect(thing(page, "n1")).to_be_visible()


@pytest.mark.slow
def test_all_rounds_lead_to_the_visitors_own_pictures(open_page: OpenPage, served: Served) -> None:
    page = open_page("/lessons", LAPTOP, ready=False, motion="reduce")
    page.locator("#rounds .le-go").click()
    expect(page.locator(".r-picture svg")).to_have_count(7)
    openings = page.locator(".r-picture").evaluate_all("all => all.map(it => it.innerHTML)")
    page.get_by_role("link", name="Play round 1").click()
    for _ in range(8):
        assert solve(page, served) in ("won", "held"), page.url
        click(page, "next")
    expect(page.locator(".r-list .done")).to_have_count(7)
    finals = page.locator(".r-picture").evaluate_all("all => all.map(it => it.innerHTML)")
    assert not set(openings) & set(finals)
    expect(page.locator(".primary:visible")).to_have_attribute("href", "/lessons/build-it")
    expect(page.locator("#moral")).to_be_visible()
    expect(page.locator("#raft")).to_have_attribute("href", "/lessons/raft-election?path=raft")
    page.get_by_role("button", name="Dare a friend").click()
    expect(page.locator("#said")).to_contain_text(f"{served.address}/?lang=en")
    check_looks(page, (LAPTOP, "light"), (PHONE, "dark"), ignoring=("minor", "moderate"))
    page.locator('[data-round="shop-vanish"] .r-picture').click()
    page.wait_for_url("**/shop-vanish?moves=*")
    assert rest(page) == "won"


@pytest.mark.slow
def test_all_rounds_are_played_by_keyboard_on_a_phone_in_chinese(open_page: OpenPage, served: Served) -> None:
    page = open_page("/", PHONE, ready=False, locale="zh-CN", color_scheme="dark", motion="reduce")
    for number in range(8):
        assert solve(page, served, type_move) in ("won", "held"), page.url
        expect(page.locator(".sp-buttons button:focus")).to_have_count(1)
        expect(page.locator("#shop")).not_to_contain_text(re.compile(r"shop\.[a-z]"))
        if number == 1:
            assert barriers(page) == []
        page.locator('[data-do="next"]').press("Enter")
    page.wait_for_url("**/break-it")


@pytest.mark.slow
def test_a_round_is_handed_in_as_an_assignment(browser: Browser, served: Served) -> None:
    course = Term(served)
    course.assign("challenge:shop-freeze/freeze")
    with browser.new_page(locale="en-GB") as page:
        page.goto(f"{served.address}/course/{course.id}")
        page.get_by_label("Your name").fill("Ada")
        page.get_by_role("button", name="Join", exact=True).click()
        page.locator('a[href*="/lessons/shop-freeze"]').click()
        expect(page.locator(".assigned")).to_be_visible()
        assert solve(page, served) == "won"
        expect(page.locator(".assigned")).to_contain_text("submitted and recorded")
        expect(page.locator('[data-do="next"], [data-do="skip"]')).to_have_count(0)


@pytest.mark.slow
def test_a_round_counts_for_a_class(open_page: OpenPage, served: Served) -> None:
    taught = on_lesson(open_page, served, "shop-close", "close")
    ada = taught.phone("Ada")
    taught.play_at_reading_pace()
    taught.lead.keyboard.press("PageDown")
    ada.get_by_text("Start the challenge").click()
    ada.wait_for_url(f"**/shop-close?class={taught.id}#close")
    assert solve(ada, served) == "won"
    expect(taught.lead.get_by_text("Solved: 1 of 1")).to_be_visible()
    ada.get_by_role("link", name="Back to the class").click()
    ada.locator(".k-bar-bottom").wait_for()
