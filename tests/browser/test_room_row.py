"""The row of controls is the same on all seven tabs, and nothing in it moves or wraps while a story plays."""

from itertools import pairwise

import pytest
from playwright.sync_api import expect

from tests.browser.clock import pass_time, stop_clock
from tests.browser.pages import dress
from tests.browser.sizes import LAPTOP, PHONE
from tests.people.controls import drawn, switch_details, text_of
from tests.people.hands import take_fresh_copy
from tests.people.held import CONTEXT
from tests.people.room_visits import enter, tab
from tests.sweeping import sampled

TABS = ("2PC", "3PC", "Paxos", "Raft", "ZAB", "Znodes", "NWR")
NARROWEST_WIDE, NARROWEST_DESK = (1230, 640), (800, 640)
LOCALES = {"en": "en-GB", "zh": "zh-CN"}
CASES = [(size, lang, TABS) for size in (NARROWEST_WIDE, NARROWEST_DESK, PHONE) for lang in LOCALES]
SAMPLE = (NARROWEST_WIDE, "en", ("NWR",))
PLACES = """() => {
  const shown = [...document.querySelectorAll('#controls :is(button, summary), .topbar :is(.undo, .share)')]
    .filter(el => el.checkVisibility());
  const boxOf = el => ['x', 'y', 'width', 'height'].map(it => Math.round(el.getBoundingClientRect()[it]));
  return shown.map(boxOf).sort((a, b) => a[1] - b[1] || a[0] - b[0]);
}"""
UNFIT = """maxLines => [...document.querySelectorAll('#controls :is(button, summary)')].filter(el => {
  if (!el.checkVisibility()) return false;
  const words = new Range();
  words.selectNodeContents(el);
  const [inner, outer] = [words, el].map(it => it.getBoundingClientRect());
  const label = el.querySelector('span');
  const lines = label ? label.offsetHeight / parseFloat(getComputedStyle(label).lineHeight) : 1;
  return lines > maxLines + 0.5 || inner.left < outer.left || inner.right > outer.right;
}).map(el => el.textContent)"""
NEXT = '.forward-button[data-action="story.go"]'
TURN = f'{NEXT}.awaited, .forward-button:not({NEXT}, [aria-disabled="true"])'
ROW = "#controls :is(button, summary):visible"


def look(page, size):
    """Return the controls' places. Only on a phone may the forward button's words have two lines."""
    pass_time(page, 0.5)
    assert page.evaluate(UNFIT, 2 if size == PHONE else 1) == []
    return page.evaluate(PLACES)


def assert_apart(places, size):
    for i, (x, y, width, height) in enumerate(places):
        assert x >= 0 and x + width <= size[0] and y + height <= size[1]  # noqa: PT018
        for other_x, other_y, other_width, other_height in places[:i]:
            is_beside = x + 1 >= other_x + other_width or other_x + 1 >= x + width
            assert is_beside or y >= other_y + other_height, places


def boxes(page, selector):
    return page.locator(selector).evaluate_all("all => all.map(it => it.getBoundingClientRect().toJSON())")


@pytest.mark.parametrize(("size", "lang", "tabs"), sampled([SAMPLE, *CASES], 1))
def test_no_control_moves_or_wraps_through_a_story(open_page, size, lang, tabs):
    hands = enter(open_page, size=size, motion="reduce", locale=LOCALES[lang])
    page = hands.page
    places = look(page, size)
    assert_apart(places, size)
    for name in tabs:
        tab(page, name).click()
        drawn(page)
        page.locator(".invitation-list:not(.outdated)").wait_for(state="attached")
        take_fresh_copy(page)
        expect(page.locator(".trail-marks")).to_be_hidden()
        page.locator('.forward-button.invitation[aria-disabled="false"]').wait_for()
        assert look(page, size) == places, name
        hands.next.click()
        page.locator(".trail-marks .told").first.wait_for()
        while pass_time(page, until=page.locator(TURN)) or page.locator(NEXT).count():
            assert look(page, size) == places, (name, hands.caption.inner_text())
            hands.next.click()
            drawn(page)
        assert look(page, size) == places, name


def touch_the_middle_until_time_stops(hands):
    """A message flies through the middle of the ring."""
    page = hands.page
    pass_time(page, until=hands.caption.filter(has_text="replicates"))
    while not page.evaluate(f"{CONTEXT}.playhead.arrangement !== null"):
        assert hands.next.get_attribute("data-action") == "story.go"
        pass_time(page, 0.1)
        hands.touch(page.locator(".stage-svg"))


def expect_one_row_with_one_filled_button(hands):
    page = hands.page
    row = sorted(boxes(page, ROW), key=lambda it: it["left"])
    assert len({round(it["top"] + it["height"] / 2) for it in row}) == 1
    assert all(a["right"] <= b["left"] for a, b in pairwise(row))
    assert boxes(page, ".caption-words")[0]["bottom"] + 4 <= min(it["top"] for it in row)
    page.mouse.move(0, 0)
    colours = page.locator(ROW).evaluate_all("all => all.map(it => getComputedStyle(it).backgroundColor)")
    assert colours.count(hands.next.evaluate("it => getComputedStyle(it).backgroundColor")) == 1


def expect_large_on_a_phone(page):
    assert boxes(page, ".forward-button")[0]["width"] >= 120
    for box in boxes(page, ROW):
        assert min(box["width"], box["height"]) >= 44
        assert 0 <= box["left"] < box["right"] <= PHONE[0]


def test_a_touch_near_a_moving_message_only_stops_time_and_marks_move_no_control(open_page):
    hands = enter(open_page, script="")
    page = hands.page
    stop_clock(page)
    pause, marked = hands.pause.bounding_box(), page.locator('.message-target[aria-pressed="true"]')
    hands.press("write")
    touch_the_middle_until_time_stops(hands)
    expect(hands.next).to_have_text(text_of("time.go"))
    expect(page.locator(".hands-hint")).to_have_text(text_of("hands.hint.lose"))
    expect(marked).to_have_count(0)
    page.locator(".message-target").first.press("Enter")
    expect(marked).to_have_count(1)
    expect(page.locator(".hands-hint")).to_be_hidden()
    expect_one_row_with_one_filled_button(hands)
    assert hands.pause.bounding_box() == pause

    dress(page, PHONE)
    expect_large_on_a_phone(page)
    with_mark = boxes(page, ".forward-button, .pause")
    page.keyboard.press("Control+z")
    expect(marked).to_have_count(0)
    pass_time(page, 1)
    hands.next.click()
    pass_time(page, until=page.locator(NEXT))
    assert boxes(page, ".forward-button, .pause") == with_mark

    dress(page, LAPTOP)
    switch_details(page)
    page.keyboard.press("Escape")
    pass_time(page, until=page.locator(".clock"))
    expect(hands.pause).to_be_hidden()
    back = page.locator('[data-action="story.back"]')
    before = back.bounding_box()
    back.click()
    pass_time(page, until=hands.pause)
    assert back.bounding_box() == before
