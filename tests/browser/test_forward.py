"""The row under a story's sentence, and an experiment without eyes or a mouse."""

from itertools import pairwise

import pytest
from playwright.sync_api import Page, expect

from app.texts import catalogue
from tests.browser.pages import dress
from tests.browser.sizes import PHONE
from tests.people.controls import FIRST_ACTION, at_rest, large_button, switch_details
from tests.people.hands import STEP_PACE, Hands
from tests.people.held import CONTEXT
from tests.people.spoken import LISTENING, spoken, wait_to_hear

TEXTS = catalogue("en", "hands")
SHORT_LAPTOP = (1366, 640)
ROW = "#controls :is(button, summary):visible"
FRAME = """[document.querySelector('.caption-words').textContent,
  [...document.querySelectorAll('.message-target')].map(it => it.ariaLabel).sort(),
  document.querySelector('.stage-box .stage svg').textContent,
  document.querySelectorAll('.timer-target, .is-stopped, .chip.past:not([hidden])').length]"""


@pytest.fixture
def enter(open_page):
    def enter(service="raft", size=SHORT_LAPTOP, script=STEP_PACE, **options) -> Hands:
        script = LISTENING + script
        hands = Hands(open_page(f"/live?show={service}", size, script=script, motion="reduce", **options))
        hands.start_over()
        return hands

    return enter


def boxes(page: Page, selector: str) -> list[dict[str, float]]:
    return page.locator(selector).evaluate_all("all => all.map(it => it.getBoundingClientRect().toJSON())")


def situation(page: Page, heard: str = " are up.") -> str:
    page.keyboard.press("Alt+w")
    wait_to_hear(page, heard)
    return " ".join(spoken(page))


def test_a_laptop_has_one_row_with_one_filled_button(enter):
    hands = enter()
    page = hands.page
    pause = hands.pause.bounding_box()
    hands.press("write")
    hands.stop_at("store x")
    hands.lose("→ n1")
    expect(hands.next).to_have_text(TEXTS["time.go"])
    row = sorted(boxes(page, ROW), key=lambda it: it["left"])
    assert len({round(it["top"] + it["height"] / 2) for it in row}) == 1
    assert all(a["right"] <= b["left"] for a, b in pairwise(row))
    assert boxes(page, ".caption-words")[0]["bottom"] + 4 <= min(it["top"] for it in row)
    assert hands.pause.bounding_box() == pause
    page.mouse.move(0, 0)
    colours = page.locator(ROW).evaluate_all("all => all.map(it => getComputedStyle(it).backgroundColor)")
    assert colours.count(hands.next.evaluate("it => getComputedStyle(it).backgroundColor")) == 1


def test_on_a_phone_forward_and_pause_are_large_and_stay_in_place(enter):
    hands = enter(size=PHONE, has_touch=True)
    hands.press("write")
    hands.stop_at("store x")
    before = boxes(hands.page, ".forward-button, .pause")
    hands.lose("→ n1")
    expect(hands.next).to_have_text(TEXTS["time.go"])
    assert boxes(hands.page, ".forward-button, .pause") == before
    assert before[0]["width"] >= 120
    for box in boxes(hands.page, ROW):
        assert min(box["width"], box["height"]) >= 44
        assert 0 <= box["left"] < box["right"] <= PHONE[0]


@pytest.mark.slow
@pytest.mark.parametrize("service", ["raft", "2pc", "paxos"])
def test_back_shows_the_frame_as_it_was_until_pause(enter, service):
    hands = enter(service)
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


def test_a_touch_after_back_makes_a_mark_and_brings_the_clocks(enter):
    hands = enter()
    hands.press("write")
    hands.stop_at("store x")
    hands.read_on()
    hands.page.locator('[data-action="story.back"]').click()
    at_rest(hands.page, FRAME, 3)
    hands.lose("→ n1")
    expect(hands.page.locator(".timer-target")).to_have_count(4)  # the leader has none
    expect(hands.page.locator(".is-stopped")).to_have_count(1)


def test_with_details_back_brings_pause_and_stays_in_place(enter):
    hands = enter()
    switch_details(hands.page)
    hands.page.keyboard.press("Escape")
    hands.press("write")
    hands.page.locator(".awaited").wait_for()
    back = hands.page.locator('[data-action="story.back"]')
    before = back.bounding_box()
    expect(hands.pause).to_be_hidden()
    back.click()
    expect(hands.pause).to_be_visible()
    assert back.bounding_box() == before


def test_space_stops_time_on_the_button_that_began_the_story(enter):
    hands = enter(script="")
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


@pytest.mark.slow
def test_an_experiment_is_posed_and_its_link_is_read_by_ear(enter, open_page, served):
    hands = enter()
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
    reader = open_page(link, SHORT_LAPTOP, script=LISTENING + STEP_PACE, motion="reduce")
    wait_to_hear(reader, question)
    assert situation(reader).count(question) > 1


@pytest.mark.slow
def test_quick_presses_of_next_stop_at_the_answer(enter):
    hands = enter()
    page = hands.page
    hands.press("write")
    hands.stop_at("n3 → n2")
    for link in ("→ n1", "→ n4", "→ n5"):
        hands.message(link).press("Enter")
    page.locator('.node[data-node="n3"]').press("c")
    hands.go()
    answer = hands.story()[-1]
    expect(hands.next).to_have_attribute("data-action", "hands.other-ending")
    wait_to_hear(page, hands.next.inner_text())
    dress(page, (320, 568))
    assert hands.next.bounding_box()["height"] == 44
    page.evaluate("() => { performance.now = () => 0 }")  # just after the last press
    hands.next.press("Enter")
    expect(page.locator(".notice")).to_have_text(TEXTS["story.why.changed"])
    expect(hands.caption).to_have_text(answer)
    page.evaluate("delete performance.now")
    hands.next.click()
    expect(hands.caption).to_contain_text("nobody hears")


@pytest.mark.slow
def test_a_blocked_transfer_is_undecided_and_has_its_accounts(enter):
    hands = enter("2pc")
    large_button(hands.page, "crash-after-votes").press("Enter")
    last = hands.story()[-1]
    wait_to_hear(hands.page, last)
    hands.page.evaluate("spoken.length = 0")
    said = situation(hands.page, "n1 is down.")
    for words in ("is undecided", "Account A has 4000, and is locked", "Account B has 6000", "waiting", last):
        assert words in said
