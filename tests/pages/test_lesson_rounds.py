"""The unlisted rounds of *Break it*, which are played in rooms. The listed ones are in test_shop_game.py."""

import asyncio
import re

import httpx
import pytest

from tests.people.held import CONTEXT, on_lesson
from tests.people.moves import address_of, play
from tests.simulated.expect import expect
from tests.sweeping import sampled

PRESSES = {
    "break-crash/stop": "@n3 order @n1",
    "break-cut/twice": "leader anna bob",
    "break-2pc/freeze": "> > n1",
    "break-3pc/freeze": "@n1",
    "break-3pc/split": "> > cut",
    "break-paxos/twice": "secret bob",
    "break-paxos/stall": "race",
    "break-lock/jam": "leader till",
    "break-quorum/stale": "raise n3",
    "break-quorum/prevent": "two",
}


@pytest.mark.basic
def test_a_link_to_a_released_round_is_won_and_leads_on(open_page):
    page = open_page("/lessons/break-crash?challenge=stop#stop", ready=False)
    page.locator(".l-challenge .l-button").click()
    page.wait_for_url("**/rooms/**")
    assert play(page, "@n1 @n2") == "won"
    page.locator(".la-next").click()
    expect(page.locator("a#next")).to_have_attribute("href", "/lessons/break-cut")


@pytest.mark.parametrize("challenge", sampled(PRESSES, ["break-quorum/stale"]))
def test_every_released_challenge_is_won(open_page, served, challenge):
    page = open_page(address_of(served, challenge), motion="reduce")
    assert play(page, PRESSES[challenge]) == "won", page.locator(".lm").inner_text()


def test_a_failed_attempt_says_why_and_the_second_brings_a_hint(open_page, served):
    page = open_page(address_of(served, "break-2pc/freeze"))
    assert play(page, "n1") == "lost"
    expect(page.locator(".lm-said")).to_contain_text("Too early")
    expect(page.locator(".la-hints")).to_have_count(0)
    assert play(page, "again n2") == "lost"
    expect(page.locator(".lm-said")).to_contain_text("Crash the one that decides")
    expect(page.locator(".la-hints")).to_contain_text("Next step")
    assert play(page, "again > > > n1") == "lost"
    expect(page.locator(".lm-said")).to_contain_text("Too late")
    assert play(page, "again > > n2") == "lost"
    assert play(page, "again > > n1") == "won"


def test_a_round_has_no_keys_of_the_room_and_no_button_flashes_up_after_try_again(open_page, served):
    page = open_page(address_of(served, "break-cut/twice"), motion="reduce")
    play(page)
    page.keyboard.press("1")
    page.keyboard.press("c")  # in the whole room, that crashes n1
    page.get_by_role("button", name="Cut off n4 and n5").press("Enter")
    assert play(page) == "lost"
    expect(page.locator(".node.crashed")).to_have_count(0)
    expect(page.get_by_role("button", name="Try again")).to_be_focused()
    page.evaluate("""() => {
      const bar = document.querySelector('.lm');
      window.offered = new Set();
      new MutationObserver(() => bar.querySelectorAll('button').forEach(it => offered.add(it.textContent)))
        .observe(bar, {childList: true, subtree: true});
    }""")
    play(page, "again")
    assert page.evaluate("[...offered]") == page.locator(".lm button").all_text_contents()


def test_the_tree_shows_whose_znodes_wait_for_the_lock(open_page, served):
    page = open_page(address_of(served, "break-lock/jam"))
    owners = page.locator('.zt-client[data-phase=""]')
    expect(owners).to_contain_text(["till1", "till2"])
    assert play(page, "leader till") == "won"
    expect(owners).to_have_text([re.compile("till2")])


def test_money_is_seen_to_vanish(open_page, served):
    page = open_page(address_of(served, "break-3pc/split"))
    play(page, "> >")
    expect(page.locator(".stage-box").get_by_text("2000 in all").first).to_be_visible()
    assert play(page, "cut") == "won"
    expect(page.locator(".stage-box").get_by_text("1600 in all").first).to_be_visible()


def test_a_read_that_waits_for_all_replicas_fails(open_page, served):
    page = open_page(address_of(served, "break-quorum/prevent"))
    assert play(page, "three") == "open"
    expect(page.locator(".lm-said")).to_contain_text("one slow link")
    assert play(page, "two") == "won"


def test_the_chosen_ballot_keeps_its_words(open_page, served):
    page = open_page(address_of(served, "break-paxos/twice"))
    assert play(page, "secret bob") == "won"
    expect(page.locator(".shelf .cell", has_text="Anna").first).to_be_visible()


def test_a_class_has_the_buttons_of_a_round(open_page, served):
    taught = on_lesson(open_page, served, "break-quorum", "prevent")
    ada = taught.phone("Ada")
    taught.play_at_reading_pace()
    taught.lead.keyboard.press("PageDown")
    ada.get_by_role("button", name="Start the challenge").click()
    ada.wait_for_selector('.role:has-text("your own copy")', state="attached")
    ada.evaluate(f"{CONTEXT}.story.changeSpeed('double')")
    ada.get_by_role("button", name="R = 2").click()
    expect(taught.lead.get_by_text("Solved: 1 of 1")).to_be_visible()


def test_in_a_class_a_button_waits_for_its_condition(open_page, served):
    taught = on_lesson(open_page, served, "break-paxos", "twice")
    ada = taught.phone("Ada")
    taught.play_at_reading_pace()
    taught.lead.keyboard.press("PageDown")
    ada.get_by_role("button", name="Start the challenge").click()
    ada.wait_for_selector('.role:has-text("your own copy")', state="attached")
    ada.get_by_role("button", name="Bob buys at n3").click()
    expect(ada.get_by_text("isn’t possible at this moment").first).to_be_visible()
    ada.get_by_role("button", name="Anna buys").click()
    expect(ada.locator(".cut-link").first).to_be_attached()


def test_a_round_shows_none_of_the_rooms_buttons_while_it_loads(open_page, served):
    page = open_page("/healthz", ready=False)
    may_answer = asyncio.Event()

    async def late_and_empty(_):
        await may_answer.wait()
        return httpx.Response(200, json={})

    with page.routed("/api/lessons/break-2pc[^/]*$", late_and_empty):
        page.goto(address_of(served, "break-2pc/freeze"))
        page.wait_for_selector("body.ready .invitation", state="attached")
        assert page.locator(".invitation:visible, .top-left:visible").count() == 0
        may_answer.set()  # without its lesson, it is a room
        expect(page.locator(".invitation").first).to_be_visible()
