"""Rooms, stories and challenges without eyes and without a mouse."""

import re

import pytest

from app.texts import catalogue
from tests.browser.sizes import LAPTOP
from tests.people.controls import FIRST_ACTION, drawn, large_button
from tests.people.hands import STEP_PACE
from tests.people.held import CRASHED, PLAYHEAD
from tests.people.moves import address_of, play
from tests.people.room_visits import enter
from tests.people.rooms import quiet, room_at
from tests.people.spoken import LISTENING, spoken, wait_to_hear
from tests.simulated.expect import expect

pytestmark = pytest.mark.settings(live_seed=7)  # n3 leads Raft

TEXTS = catalogue("en", "hands")


def press(page, *keys):
    for key in keys:
        page.keyboard.press(key)


def situation(page, heard=" are up."):
    page.keyboard.press("Alt+w")
    wait_to_hear(page, heard)
    return " ".join(spoken(page))


def test_single_keys_work_at_the_figure_until_they_are_switched_off(open_page, served):
    page = open_page(room_at(served, 600).driver, script=LISTENING)
    press(page, "4")
    expect(page.locator('.node[data-node="n4"]')).to_be_focused()
    page.locator(".menu-button").focus()
    press(page, "c", "5", "Alt+w")
    wait_to_hear(page, "n1: leader, term 1. n1, n2, n3, n4, n5 are up.")
    page.locator('.node[data-node="n3"]').focus()
    press(page, "c")
    wait_to_hear(page, "n3 crashes")
    expect(page.locator(".node.crashed")).to_have_count(1)

    settings = page.get_by_role("button", name="Screen reader and keys")
    settings.press("Enter")
    page.get_by_role("checkbox", name="single-key shortcuts").uncheck()
    press(page, "Escape")
    expect(settings).to_be_focused()
    page.locator('.node[data-node="n2"]').focus()
    press(page, "c", "Alt+w")
    wait_to_hear(page, "n3 is down.")
    expect(page.locator('.node[data-node="n2"]')).not_to_have_class(CRASHED)


def test_an_idle_room_is_silent_and_a_crash_is_told_to_its_conclusion(open_page, served):
    room = room_at(served, 600, playing=True, speed=0.2)
    page, viewer = (open_page(address, script=LISTENING) for address in (room.driver, room.viewer))
    page.wait_for_function(f"() => {PLAYHEAD}.shown.time > 2e6")
    assert spoken(page) == []
    page.get_by_role("button", name="Crash the leader", exact=True).press("Enter")
    for listener in (page, viewer):
        wait_to_hear(listener, "n1 crashes")
        listener.wait_for_function(r"() => /n[2-5][^.]* lead/.test(spoken.join(' '))")
        assert " ".join(spoken(listener)).count("n1 crashes") == 1


def test_steps_messages_and_links_need_no_pointer(open_page, served):
    page = open_page(room_at(served, 600).driver, script=LISTENING)
    press(page, "Home")
    page.wait_for_function("() => spoken.length")
    press(page, "End", "o")
    page.get_by_role("button", name="Partition", exact=True).press("Enter")
    page.get_by_role("button", name="Cut this direction").press("Enter")
    wait_to_hear(page, "n1 → n2")
    expect(page.get_by_role("button", name="Partition", exact=True)).to_be_focused()
    press(page, "w")
    wait_to_hear(page, "The link from n1 to n2 is cut.")


def test_a_request_is_spoken_once(open_page, served):
    room = room_at(served, 600, playing=True, speed=0.1)
    quiet(room)
    page = open_page(room.driver, script=f"{LISTENING}; localStorage['quorumscope.announce'] = 'result';")
    page.get_by_role("button", name="Write a value").press("Enter")
    wait_to_hear(page, " sends x=")
    assert " asks " not in " ".join(spoken(page))


def test_an_experiment_is_posed_and_its_link_is_read_by_ear(open_page, served):
    hands = enter(open_page, script=LISTENING + STEP_PACE, motion="reduce")
    page = hands.page
    page.locator(FIRST_ACTION).press("Enter")
    hands.stop_at("store x")
    hands.message("→ n1").press("Enter")
    wait_to_hear(page, "What if ")
    page.locator('[data-action="hands.clear"]').press("Enter")
    wait_to_hear(page, TEXTS["hands.cleared"])
    expect(hands.next).to_be_focused()
    for link in ("→ n1", "→ n4", "→ n5"):
        hands.message(link).press("Enter")
    page.locator('.node[data-node="n3"]').press("c")
    question = "What if “store x=8” reaches only n2, and n3 crashes?"
    wait_to_hear(page, question)
    said = situation(page)
    assert f"4 marks wait for Go on. {question}" in said
    assert f"n3: x=8 ({TEXTS['stage.tag.not-final']})" in said

    page.locator(".topbar .share").press("Enter")
    link = page.locator("dialog textarea[readonly]").input_value().removeprefix(served.address)
    page.close()
    reader = open_page(link, LAPTOP, script=LISTENING + STEP_PACE, motion="reduce")
    wait_to_hear(reader, question)
    assert situation(reader).count(question) > 1


def test_a_blocked_transfer_is_undecided_and_has_its_accounts(open_page):
    hands = enter(open_page, "2pc", script=LISTENING + STEP_PACE, motion="reduce")
    large_button(hands.page, "crash-after-votes").press("Enter")
    last = hands.story()[-1]
    wait_to_hear(hands.page, last)
    hands.page.evaluate("spoken.length = 0")
    said = situation(hands.page, "n1 is down.")
    accounts = "Account A has 4000, and is locked", "Account B has 6000"
    for words in ("is undecided", *accounts, "in doubt", last):
        assert words in said


def test_a_lesson_says_what_l_has_done_and_has_the_switch_for_single_keys(open_page):
    page = open_page("/lessons/raft-election")
    for words in ("Press L again for English", "再按 L"):
        page.keyboard.press("l")
        expect(page.locator("#announcer")).to_contain_text(words, use_inner_text=False)
    page.locator("#access").press("Enter")
    page.locator("dialog[open] [type=checkbox]").uncheck()
    page.keyboard.press("Escape")
    page.locator("#skip").press("Enter")
    page.keyboard.press("l")
    drawn(page)
    expect(page.locator("html")).to_have_attribute("lang", "en")


def test_the_focused_server_is_named_by_the_role_that_the_picture_shows(open_page, served):
    room = room_at(served, 1500, playing=True, services=["zab"], nodes=3)
    room.command("crash n1")
    page = open_page(room.driver)
    server = page.locator('.node[data-node="n1"]')
    server.focus()
    server.click()
    expect(server).to_have_attribute("aria-label", re.compile("following", re.IGNORECASE))
    expect(server).to_be_focused()


def test_of_two_leaders_of_one_term_neither_is_old(open_page, served):
    page = open_page(address_of(served, "exam-vote-on-disk/task"))
    play(page)
    for status in ("crashed", "up"):
        page.locator('.node[data-node="n3"]').press("Enter")
        expect(page.locator(f'.node.{status}[data-node="n3"]')).to_be_focused()
        play(page)
    assert play(page, "deliver") == "won"
    expect(page.get_by_role("rowheader", name=re.compile("^n[12], leader"))).to_have_count(2)


def test_a_crash_keeps_the_focus_and_servers_say_what_enter_does(open_page, served):
    page = open_page(address_of(served, "break-crash/stop"), script=LISTENING)
    play(page)
    page.get_by_role("button", name=re.compile("^Crash n1, ")).press("Enter")
    expect(page.locator('.node.crashed[data-node="n1"]')).to_be_focused()
    wait_to_hear(page, "n1 is down")
    assert play(page) == "open"
    page.get_by_role("button", name=re.compile("^Crash n2, ")).press("Enter")
    assert play(page) == "won"
    expect(page.locator(".la-next")).to_be_focused()


def test_a_solved_challenge_was_told_and_leads_on(open_page, served):
    steps = served.http.get("/api/lessons/the-shop").json()["steps"]
    page = open_page(address_of(served, f"the-shop/{steps[-1]['id']}"), script=LISTENING)
    play(page, "@shop")
    page.locator("[data-move]").last.press("Enter")
    wait_to_hear(page, "tries again")
    assert play(page) == "won"
    expect(page.locator(".la-next")).to_be_focused()
