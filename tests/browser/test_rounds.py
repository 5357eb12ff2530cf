"""*Break it*, from the front page to its last card."""

from __future__ import annotations

import re
from urllib.parse import urljoin

import pytest
from playwright.sync_api import Route, expect

from tests.browser.conftest import PHONE, WIDE, OpenPage
from tests.browser.held import on_lesson
from tests.browser.moves import address_of, play
from tests.browser.pages import barriers, check_looks
from tests.serving import Served

pytestmark = pytest.mark.browser

LATER_ROUNDS = (
    "leader anna bob", "> > n1", "@n1", "> > cut", "secret bob", "race", "leader till", "raise n3", "two",
)  # fmt: skip
FAIL_FIRST_PAGE = """() => {
  const real = fetch;
  fetch = (url, init) => {
    if (!url.includes('/rooms/')) return real(url, init);
    fetch = real;
    return Promise.reject(new TypeError());
  };
}"""


def test_the_first_click_crashes_a_server_of_ones_own(open_page: OpenPage, served: Served) -> None:
    rooms = set(served.hub.rooms)
    page = open_page("/", ready=False)
    leader = page.get_by_role("button", name="Crash the leader, n1")
    expect(leader).to_be_enabled()
    assert set(served.hub.rooms) <= rooms
    leader.click()
    expect(page.locator('.node.crashed[data-node="n1"]')).to_be_visible()
    assert play(page) == "open"
    expect(page.locator(".lm-said")).to_contain_text("The shop is still open")
    assert play(page, "@n2") == "won"
    page.goto(f"{served.address}/lessons/break-it")
    expect(page.locator("#score")).to_have_text("You have played 1 of 7 rounds")
    expect(page.locator(".primary:visible")).to_have_text("Play round 2")
    expect(page.get_by_text("You froze the money.")).to_be_hidden()
    page.get_by_role("link", name="Your run").click()
    expect(page.locator(".node.crashed")).to_have_count(2)


def test_the_first_click_loads_no_document_and_history_leads_to_both_pages(open_page: OpenPage) -> None:
    page = open_page("/", ready=False)
    documents: list[str] = []
    page.on("request", lambda it: documents.append(it.url) if it.is_navigation_request() else None)
    page.get_by_role("button", name="Crash the leader, n1").click()
    assert play(page) == "open"
    expect(page.locator(".home")).to_have_count(0)
    assert (documents, barriers(page)) == ([], [])
    expect(page.locator("#announcer")).to_have_count(1)
    page.reload()
    assert play(page) == "open"
    expect(page.locator(".node.crashed")).to_have_count(1)
    page.go_back()
    expect(page.get_by_role("button", name="Crash the leader, n1")).to_be_enabled()
    page.go_forward()
    expect(page.locator(".node.crashed")).to_have_count(1)


def test_a_server_goes_down_before_the_page_has_its_texts(open_page: OpenPage) -> None:
    page = open_page("/", ready=False, script="fetch = () => new Promise(() => {})")
    page.get_by_role("button", name="Crash the leader, n1").click()
    expect(page.locator(".down")).to_have_count(1)


def test_a_first_click_that_fails_can_be_repeated(open_page: OpenPage) -> None:
    page = open_page("/", ready=False)
    page.evaluate(FAIL_FIRST_PAGE)
    page.locator('[data-server="n2"]').click()
    expect(page.locator("#problem")).not_to_be_empty()
    expect(page.locator(".down")).to_have_count(0)
    page.locator('[data-server="n3"]').click()
    expect(page.locator('.node.crashed[data-node="n3"]')).to_be_visible()


@pytest.mark.slow
@pytest.mark.early
def test_all_rounds_lead_to_the_card_and_the_card_to_the_short_path(
    open_page: OpenPage, served: Served
) -> None:
    page = open_page("/lessons", ready=False)
    expect(page.locator("main .primary")).to_have_attribute("href", "/lessons/break-it")
    page.locator("main .primary").click()
    expect(page.locator("#share")).to_be_enabled()
    page.get_by_role("link", name="Play round 1").click()
    for presses in ("@n3 order @n1", *LATER_ROUNDS):
        assert play(page, presses) == "won", presses
        with page.expect_navigation():
            page.locator(".la-next").click()
    expect(page.locator(".r-list .done")).to_have_count(7)
    expect(page.locator(".primary:visible")).to_have_attribute("href", "/lessons/one-or-many?path=short")
    page.get_by_role("button", name="Dare a friend").click()
    expect(page.locator("#said")).to_contain_text(f"{served.address}/?lang=en")
    check_looks(page, (WIDE, "light"), (PHONE, "dark"), ignoring=("minor", "moderate"))
    page.goto(f"{served.address}/lessons")
    expect(page.locator("main .primary")).to_have_attribute("href", re.compile(r"one-or-many\?path=short"))


@pytest.mark.slow
def test_a_failed_attempt_says_why_and_the_second_brings_a_hint(open_page: OpenPage, served: Served) -> None:
    page = open_page(address_of(served, "break-2pc/freeze"))
    assert play(page, "n1") == "lost"
    expect(page.locator(".lm-said")).to_contain_text("Too early")
    expect(page.locator(".la-hints")).to_have_count(0)
    assert play(page, "again n2") == "lost"
    expect(page.locator(".lm-said")).to_contain_text("Crash the one that decides")
    expect(page.locator(".la-hints")).to_contain_text("Next step")
    assert play(page, "again > > n1") == "won"


@pytest.mark.slow
def test_a_round_is_played_by_keyboard_on_a_phone_in_chinese(open_page: OpenPage, served: Served) -> None:
    page = open_page(address_of(served, "break-cut/twice"), size=PHONE, locale="zh-CN")
    play(page)
    page.keyboard.press("1")
    page.keyboard.press("c")  # in the whole room, that crashes n1
    page.get_by_role("button", name="断开 n4 和 n5").press("Enter")
    assert play(page) == "lost"
    expect(page.locator(".node.crashed")).to_have_count(0)
    expect(page.get_by_role("button", name="再试一次")).to_be_focused()
    for part in (".la-task", ".lm-said", ".la-return"):
        expect(page.locator(part)).to_be_in_viewport(ratio=1)
    assert barriers(page) == []


@pytest.mark.slow
def test_the_tree_shows_whose_znodes_wait_for_the_lock(open_page: OpenPage, served: Served) -> None:
    page = open_page(address_of(served, "break-lock/jam"))
    owners = page.locator(".lm-tree .lz-2")
    expect(owners).to_contain_text(["till1", "till2"])
    assert play(page, "leader till") == "won"
    expect(owners).to_have_text([re.compile("till2")])


@pytest.mark.slow
def test_a_late_crash_is_explained_and_each_try_begins_anew(open_page: OpenPage, served: Served) -> None:
    page = open_page(address_of(served, "break-2pc/freeze"))
    assert play(page, "> > > n1") == "lost"
    expect(page.locator(".lm-said")).to_contain_text("Too late")
    assert play(page, "again > > n2") == "lost"
    assert play(page, "again > > n1") == "won"


@pytest.mark.slow
def test_money_is_seen_to_vanish(open_page: OpenPage, served: Served) -> None:
    page = open_page(address_of(served, "break-3pc/split"))
    play(page, "> >")
    expect(page.locator(".stage-box").get_by_text("2000 in all").first).to_be_visible()
    assert play(page, "cut") == "won"
    expect(page.locator(".stage-box").get_by_text("1600 in all").first).to_be_visible()


@pytest.mark.slow
def test_a_read_that_waits_for_all_replicas_fails(open_page: OpenPage, served: Served) -> None:
    page = open_page(address_of(served, "break-quorum/prevent"))
    assert play(page, "three") == "open"
    expect(page.locator(".lm-said")).to_contain_text("one slow link")
    assert play(page, "two") == "won"


@pytest.mark.slow
def test_a_class_has_the_buttons_of_a_round(open_page: OpenPage, served: Served) -> None:
    taught = on_lesson(open_page, served, "break-quorum", "prevent")
    ada = taught.phone("Ada")
    taught.lead.keyboard.press("PageDown")
    ada.get_by_role("button", name="Start the challenge").click()
    ada.wait_for_selector('.role:has-text("private")', state="attached")
    ada.get_by_role("button", name="R = 2").click()
    expect(taught.lead.get_by_text("Solved: 1 of 1")).to_be_visible()


@pytest.mark.slow
def test_in_a_class_a_button_waits_for_its_condition(open_page: OpenPage, served: Served) -> None:
    taught = on_lesson(open_page, served, "break-paxos", "twice")
    ada = taught.phone("Ada")
    taught.lead.keyboard.press("PageDown")
    ada.get_by_role("button", name="Start the challenge").click()
    ada.wait_for_selector('.role:has-text("private")', state="attached")
    ada.get_by_role("button", name="Bob buys at n3").click()
    expect(ada.get_by_text("isn’t possible at this moment").first).to_be_visible()
    ada.get_by_role("button", name="Anna buys").click()
    expect(ada.locator(".link.cut, .cut").first).to_be_attached()


@pytest.mark.slow
def test_a_round_shows_none_of_the_rooms_buttons_while_it_loads(open_page: OpenPage, served: Served) -> None:
    page = open_page("/", ready=False)
    held: list[Route] = []
    page.route("**/api/lessons/break-2pc*", lambda route: held.append(route))
    page.goto(urljoin(page.url, address_of(served, "break-2pc/freeze")))
    page.wait_for_selector("body.ready .invitation", state="attached")
    expect(page.locator(".invitation:visible, .top-left:visible")).to_have_count(0)
    while not held:
        page.wait_for_timeout(50)
    held[0].fulfill(json={})  # without its lesson, it is a room
    expect(page.locator(".invitation").first).to_be_visible()


@pytest.mark.slow
def test_the_chosen_ballot_keeps_its_words(open_page: OpenPage, served: Served) -> None:
    page = open_page(address_of(served, "break-paxos/twice"))
    assert play(page, "secret bob") == "won"
    expect(page.locator(".board").get_by_text("accepted Anna")).to_have_count(4)
