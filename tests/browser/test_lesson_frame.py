"""A lesson has one still frame, and its challenges and *Try it* are the quiet room."""

import json
import re

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.browser.conftest import OpenPage
from tests.browser.pages import dress
from tests.browser.test_lessons import lesson
from tests.people.controls import at_rest, switch_details
from tests.people.hands import STEP_PACE
from tests.people.held import on_lesson
from tests.people.moves import address_of, play
from tests.serving import Served, serving
from tests.walk.people import People
from tests.walk.screen import Notebook
from tests.walk.sentences import step_through

PHONE, LAPTOP = (390, 664), (1366, 640)
RECORD_CAPTIONS = """() => {
  window.captions = new Set();
  const note = () => {
    const words = document.querySelector('.caption-words');
    if (words?.checkVisibility({visibilityProperty: true})) captions.add(words.textContent);
  };
  new MutationObserver(note).observe(document.body, {subtree: true, childList: true, attributes: true});
}"""


def screen_of(page: Page) -> str:
    return page.locator("#card").get_attribute("data-screen") or ""


@pytest.mark.slow
def test_every_screen_has_the_same_frame_and_shows_whom_it_names(browser: Browser) -> None:
    notes = Notebook()
    with serving(sources=True, live=False) as served:
        people = People(browser, served)
        for size in (PHONE, LAPTOP):
            page = people.enter(notes, "silence", "en", size)
            step_through(page, served, notes, "silence")
            assert 390 <= page.locator("#world").bounding_box()["height"] <= 410
        page.context.close()
    assert not notes.found


def test_what_follows_a_last_sentence_has_screens_of_its_own(open_page: OpenPage) -> None:
    page = lesson(open_page, "/lessons/zk-lock#share", size=PHONE)
    frame = page.locator("#world").bounding_box()
    page.locator(".l-choice").first.click()
    page.keyboard.press(">")
    expect(page.locator(".l-verdict.wrong")).to_be_visible()
    last_sentence = screen_of(page)
    sequels = ["mistake", "explanation", "challenge", "ending"]
    for screen in sequels:
        page.locator("button#next").click()
        assert (screen_of(page), page.locator("#world").bounding_box()) == (screen, frame)
    expect(page.locator("a#next")).to_be_visible()
    page.reload()
    page.wait_for_selector('.ready [data-screen="ending"]')
    for screen in reversed([last_sentence, *sequels[:-1]]):
        page.keyboard.press("ArrowLeft")
        assert screen_of(page) == screen


@pytest.mark.slow
def test_long_answers_scroll_by_a_button_that_chooses_none(open_page: OpenPage) -> None:
    page = lesson(open_page, "/lessons/silence#slow", size=(320, 540))
    page.locator(".l-more").click()
    expect(page.locator(".l-more")).to_be_hidden()
    assert screen_of(page) == "ask"


@pytest.mark.slow
def test_a_term_from_an_earlier_lesson_is_touched_in_the_sentence(open_page: OpenPage) -> None:
    """The glossary has no entry for it. Whoever has come by its explanation does not need it."""
    page = lesson(open_page, "/lessons/raft-replication#request")
    term = page.locator(".l-caption .defined", has_text="leader")
    term.click()
    expect(page.locator("dialog[open] h3")).to_have_text("leader")
    done = {"at": "x", "far": 0, "done": True, "answers": {}, "solved": [], "again": {}}
    kept = json.dumps({"version": 1, "lessons": dict.fromkeys(("the-shop", "one-or-many"), done)})
    with page.expect_response("**/glossary/words.json"):
        page.evaluate("kept => { localStorage['quorumscope.lessons'] = kept; location.reload(); }", kept)
    expect(term).to_have_count(0)


@pytest.mark.slow
def test_try_it_is_quiet_and_has_details(open_page: OpenPage) -> None:
    page = lesson(open_page, "/lessons/raft-replication", size=LAPTOP)
    page.locator(".l-leave").click()
    page.wait_for_selector("body.ready.is-quiet .la-back")
    expect(page.locator("#transport")).to_be_hidden()
    switch_details(page)
    expect(page.locator("#transport")).to_be_visible()


@pytest.mark.slow
def test_a_drag_is_a_move_where_a_challenge_allows_cuts(open_page: OpenPage, served: Served) -> None:
    page = open_page(address_of(served, "raft-partition/depose"), LAPTOP, motion="reduce")
    play(page)
    at_rest(page, "document.querySelector('.node[data-node=n3]').getBoundingClientRect()")
    right, left = (page.locator(f'.node[data-node="{it}"] .body').bounding_box() for it in ("n3", "n4"))
    page.mouse.move(left["x"] - 60, left["y"] - 15)
    page.mouse.down()
    page.mouse.move(right["x"] + 120, right["y"] - 15, steps=4)
    page.mouse.up()
    page.wait_for_selector('.lm:not([data-state="open"])')
    assert play(page) == "won"


@pytest.mark.slow
def test_a_server_that_has_missed_the_decision_is_seen_to_ask(open_page: OpenPage, served: Served) -> None:
    page = open_page(address_of(served, "paxos-parliament/absent"), PHONE, motion="reduce", script=STEP_PACE)
    play(page)
    assert play(page, "@n4 @n5") == "open"  # meanwhile, the last Chosen has missed n5
    expect(page.locator(".lm button")).to_have_text(["Let n5 ask the others"])
    page.locator('[data-move="ask"]').click()
    sentence = page.locator(".caption-words:visible")
    expect(sentence).to_contain_text("timer runs out")
    page.locator('[data-action="story.go"]').click()
    expect(sentence).to_contain_text("n5 does not know what is chosen")
    assert play(page) == "won"


@pytest.mark.slow
def test_the_first_challenge_says_nothing_of_the_log(open_page: OpenPage, served: Served) -> None:
    page = open_page(address_of(served, "one-or-many/grow"), PHONE, motion="reduce")
    play(page)
    page.evaluate(RECORD_CAPTIONS)
    play(page, "@n1 n4 n5")
    said = " ".join(page.evaluate("[...captions]"))
    assert "remains leader" in said
    expect(page.locator(".lm-said")).to_contain_text("Click a machine")
    assert not re.search("index|entr|commit|voter", said)


@pytest.mark.slow
def test_a_challenge_draws_the_numbers_to_reach_above_its_shell(open_page: OpenPage, served: Served) -> None:
    page = open_page(address_of(served, "zk-znodes/make"), PHONE, ready=False, motion="reduce")
    play(page, "'c1: create /made'")
    made = page.locator('.zt-znode[data-path="/made"]')
    for field in ("dataVersion 0", "cversion 0", "numChildren 0"):
        expect(made).to_contain_text(field)
    assert made.bounding_box()["y"] < page.locator(".lm-shell").bounding_box()["y"]


@pytest.mark.slow
def test_on_a_students_phone_the_shell_stands_under_the_tree(open_page: OpenPage, served: Served) -> None:
    held = on_lesson(open_page, served, "zk-watches", "read")
    page = held.phone("Ada")
    dress(page, PHONE)
    held.lead.keyboard.press("PageDown")
    expect(page.locator(".k-panel .z-typed").last).to_be_in_viewport()
    znode = page.locator('#stage .zt-znode[data-path="/a"]').bounding_box()
    assert znode["y"] + znode["height"] < page.locator(".k-panel").bounding_box()["y"]


@pytest.mark.slow
def test_a_question_about_an_earlier_transfer_has_that_transfer_on_the_shelves(open_page: OpenPage) -> None:
    page = lesson(open_page, "/lessons/2pc-lost-commit#asks", size=PHONE)
    expect(page.locator("[data-server=n1] .cell")).to_contain_text("committed")
    expect(page.locator("[data-server=n3] .cell")).to_contain_text("locked")


@pytest.mark.slow
def test_on_a_phone_what_the_acceptors_would_report_is_not_cut(open_page: OpenPage) -> None:
    page = lesson(open_page, "/lessons/paxos-safe#not-chosen", size=PHONE)
    expect(page.locator("[data-server=n1] .cell", has_text="3.n1 blue")).to_be_visible()


@pytest.mark.slow
@pytest.mark.parametrize("challenge", ["consistency-models/again", "own-writes/mend"])
def test_a_challenge_keeps_the_clients_lanes(open_page: OpenPage, served: Served, challenge: str) -> None:
    page = open_page(address_of(served, challenge), PHONE, motion="reduce")
    expect(page.locator(".client-lanes .op:not(.value)").first).to_be_visible()


@pytest.mark.slow
def test_try_it_without_a_connection_says_so_until_the_next_screen(open_page: OpenPage) -> None:
    page = lesson(open_page, "/lessons/raft-election", size=PHONE)
    page.evaluate("() => { window.fetch = () => Promise.reject(new TypeError('offline')); }")
    for go_on in (lambda: page.evaluate("dispatchEvent(new Event('online'))"), page.locator("#next").click):
        page.locator(".l-leave").click()
        expect(page.locator(".l-problem")).to_contain_text("server cannot be reached")
        go_on()
        expect(page.locator(".l-problem")).to_have_count(0)


@pytest.mark.slow
def test_a_beginners_challenge_prints_each_balance_once(open_page: OpenPage, served: Served) -> None:
    page = open_page(address_of(served, "transfer/spoil"), (664, 390), motion="reduce")
    play(page)
    expect(page.locator(".stage-svg text", has_text="7500")).to_have_count(1)
