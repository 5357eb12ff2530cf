"""*Break it* in the shop, from the front page to its last card."""

import asyncio
import re

import pytest

from app.texts import catalogue
from tests.browser.sizes import LAPTOP, PHONE
from tests.people.held import on_lesson
from tests.people.shop import make, rest, solve, solved, thing, touch
from tests.simulated.expect import expect
from tests.sweeping import sampled


@pytest.mark.basic
def test_the_rule_is_struck_out_and_a_link_shows_it_without_counting(open_page, served):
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
    page.goto("/lessons/break-it")
    page.get_by_role("link", name="Without the rule: Sold twice").click()
    assert rest(page) == "broken"


def test_the_stale_lock_leads_to_its_cure(open_page, served):
    page = open_page("/lessons/shop-keys", LAPTOP, ready=False, motion="reduce")
    assert solve(page, served) == "won"
    expect(page.locator(".sp-ways .primary")).to_have_attribute("data-do", "cure")
    make(page, "cure")
    assert rest(page) == "won"
    expect(page.locator(".sp-picture text", has_text="sells it")).to_have_text(["Bob sells it"])
    expect(page.locator(".sp-ways .primary")).to_have_attribute("data-do", "next")


def test_moves_outlast_a_lost_connection(open_page):
    page = open_page("/lessons/shop-close", ready=False)
    rest(page)
    lost = asyncio.Event()

    async def fail_late(_):
        await lost.wait()

    with page.routed("moves=", fail_late):
        touch(page, "n1")
        touch(page, "n3")
        expect(page.locator(".sp-sentence")).to_contain_text("Waiting for the server")
        lost.set()
        expect(page.locator(".sp-sentence")).to_contain_text("Connection lost")
    page.set_offline(False)
    assert rest(page) == "won"
    page.goto("/lessons/shop-close?moves=crash+n9")
    expect(page.locator(".sp-sentence.is-note")).to_contain_text("n9")
    expect(thing(page, "n1")).to_be_visible()
    assert len(page.refusals()) == 1


@pytest.mark.parametrize(("locale", "size"), sampled([("en-GB", LAPTOP), ("zh-CN", PHONE)], 1))
def test_all_rounds_are_played_by_keyboard_and_lead_to_the_visitors_own_pictures(
    open_page, served, locale, size
):
    language = locale[:2]
    words = catalogue(language, "rounds")
    page = open_page("/lessons", size, ready=False, motion="reduce", locale=locale)
    page.locator("#rounds .le-go").click()
    expect(page.locator(".r-picture svg")).to_have_count(7)
    openings = page.locator(".r-picture").evaluate_all("all => all.map(it => it.innerHTML)")
    page.get_by_role("link", name=words["rounds.begin"]).click()
    for _ in range(8):
        assert solve(page, served) in ("won", "held"), page.url
        expect(page.locator(".sp-buttons button:focus")).to_have_count(1)
        expect(page.locator("#shop")).not_to_contain_text(re.compile(r"shop\.[a-z]"))
        page.locator('[data-do="next"]').press("Enter")
    expect(page.locator(".r-list .done")).to_have_count(7)
    finals = page.locator(".r-picture").evaluate_all("all => all.map(it => it.innerHTML)")
    assert not set(openings) & set(finals)
    expect(page.locator(".primary:visible")).to_have_attribute("href", "/lessons/build-it")
    expect(page.locator("#moral")).to_be_visible()
    expect(page.locator("#raft")).to_have_attribute("href", "/lessons/raft-election?path=raft")
    page.get_by_role("button", name=words["rounds.share"]).click()
    assert f"{served.address}/?lang={language}" in page.locator("#said").inner_text() + page.clipboard
    page.locator('[data-round="shop-vanish"] .r-picture').click()
    page.wait_for_url("**/shop-vanish?moves=*")
    assert rest(page) == "won"


def test_a_win_that_says_try_again_has_that_button(open_page):
    page = open_page("/lessons/shop-vanish?moves=deliver+Vote+n2,cut+n3", PHONE, ready=False, has_touch=True)
    assert rest(page) == "won"
    expect(page.locator(".sp-sentence")).to_contain_text("Try again")
    again = page.locator('.sp-ways [data-do="again"]')
    again.tap()
    expect(page.locator('[data-do="crash"]')).to_be_enabled()


def test_a_round_counts_for_a_class(open_page, served):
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
