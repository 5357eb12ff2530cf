"""The forward button, Back and Pause under a story's sentence."""

import re

import pytest

from app.texts import catalogue
from tests.people.controls import FIRST_ACTION, at_rest, drawn, large_button, text_of
from tests.people.held import CONTEXT
from tests.people.room_visits import enter, open_room, tab
from tests.people.rooms import room_at
from tests.people.spoken import MAGNIFIED
from tests.simulated.expect import expect
from tests.sweeping import sampled

TEXTS = catalogue("en", "hands")
FRAME = """[document.querySelector('.caption-words').textContent,
  [...document.querySelectorAll('.message-target')].map(it => it.ariaLabel).sort(),
  document.querySelector('.stage-box .stage svg').textContent,
  document.querySelectorAll('.timer-target, .is-stopped, .chip.past:not([hidden])').length]"""


def test_the_forward_button_is_an_experiment_then_next_then_what_follows(open_page):
    hands = enter(open_page, "2pc", motion="reduce")
    page = hands.page
    expect(hands.next).to_have_attribute("data-action", "invitation.2pc.crash-after-votes")
    actions = page.evaluate(f"{CONTEXT}.store.actions.length")
    for key in ("ArrowRight", "PageDown", "."):  # a presenter's remote sends these
        hands.next.press(key)
    drawn(page)
    assert page.evaluate(f"{CONTEXT}.store.actions.length") == actions
    large_button(page, "transfer").click()
    expect(hands.next).to_have_text(TEXTS["story.next"])
    story = hands.story()
    expect(hands.next).to_have_text(text_of("story.again"))
    hands.next.click()
    hands.begun()
    assert hands.story() == story


def test_the_forward_button_goes_on_just_after_it_has_changed(open_page):
    hands = enter(open_page, motion="reduce")
    page = hands.page
    large_button(page, "interrupt-write").wait_for()
    hands.pause.click()
    expect(hands.next).to_have_attribute("data-action", "time.go")
    hands.next.press("Enter")
    expect(page.locator(".is-stopped")).to_have_count(0)


@pytest.mark.parametrize("fault", sampled(["crash-leader", "cut"], 1))
def test_the_forward_button_has_an_action_on_other_tabs_during_a_fault(open_page, fault):
    hands = enter(open_page, "zookeeper", motion="reduce")
    page = hands.page
    large_button(page, fault).click()
    hands.begun()
    for name, service in (("Raft", "raft"), ("Paxos", "paxos"), ("NWR", "quorum"), ("ZAB", "zookeeper")):
        tab(page, name).click()
        expect(page.locator(f'.forward-button[data-action^="invitation.{service}."]')).to_be_enabled()


@pytest.mark.parametrize("service", sampled(["raft", "2pc", "paxos"], 1))
def test_back_shows_the_frame_as_it_was_until_pause(open_page, service):
    hands = enter(open_page, service, motion="reduce")
    page = hands.page
    page.locator(FIRST_ACTION).click()
    frames = []
    for _ in range(3):
        page.locator(".awaited").wait_for()
        frames.append(at_rest(page, FRAME, 3))
        hands.read_on()
    for frame in reversed(frames):
        page.locator('[data-action="story.back"]').click()
        assert at_rest(page, FRAME, 3) == frame
        assert frame[-1] == 0
    expect(hands.next).to_have_text(TEXTS["story.next"])
    hands.stop()
    expect(hands.next).to_have_text(TEXTS["time.go"])


def test_a_touch_after_back_makes_a_mark_and_brings_the_clocks(open_page):
    hands = enter(open_page, motion="reduce")
    hands.press("write")
    hands.stop_at("store x")
    hands.read_on()
    hands.page.locator('[data-action="story.back"]').click()
    at_rest(hands.page, FRAME, 3)
    hands.lose("→ n1")
    expect(hands.page.locator(".timer-target")).to_have_count(4)  # the leader has none
    expect(hands.page.locator(".is-stopped")).to_have_count(1)


def test_space_stops_time_on_the_button_that_began_the_story(open_page):
    hands = enter(open_page, script="", motion="reduce")
    page = hands.page
    page.locator(FIRST_ACTION).press("Enter")
    page.locator(".trail-marks .told").first.wait_for()
    page.keyboard.press("Space")
    expect(hands.pause).to_have_attribute("aria-pressed", "true")
    page.keyboard.press("Space")
    expect(hands.pause).to_have_attribute("aria-pressed", "false")
    hands.pause.press("Enter")
    expect(hands.next).to_have_text(TEXTS["time.go"])
    hands.next.press("Enter")
    expect(hands.pause).to_have_attribute("aria-pressed", "false")
    page.keyboard.press("Space")
    expect(hands.pause).to_have_attribute("aria-pressed", "true")
    assert page.evaluate(f"{CONTEXT}.store.actions.filter(it => it.origin).length") == 1
    crash = page.get_by_role("button", name="Crash the leader", exact=True)
    crash.press("Space")  # it still presses any other button
    expect(page.locator(".plan")).to_have_count(1)


def test_arrows_on_the_trail_move_by_beats(open_page, served):
    page = open_room(open_page, room_at(served, 600), size=MAGNIFIED)
    large_button(page, "crash-leader").press("Enter")
    told = page.locator(".trail-marks .told")
    expect(told.nth(1)).to_be_attached()
    back = page.locator('[data-action="story.back"]')
    back.press("ArrowLeft")
    expect(told).to_have_count(1)
    expect(page.locator('[data-action="story.go"]')).to_have_class(re.compile("awaited"))
    expect(back).to_be_focused()
    expect(page.locator(".hands .pause")).to_have_attribute("aria-pressed", "false")
