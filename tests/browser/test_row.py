"""The row of controls is the same on all seven tabs, and nothing in it moves or wraps while a story plays."""

from __future__ import annotations

from typing import Any

import pytest
from playwright.sync_api import Page, expect

from app.texts import full_catalogue
from tests.browser.conftest import OpenPage
from tests.browser.sizes import LAPTOP, PHONE, Size
from tests.people.controls import drawn, in_header, large_button
from tests.people.hands import STEP_PACE, Hands, take_fresh_copy
from tests.people.held import CONTEXT
from tests.sweeping import sampled

TABS = ("2PC", "3PC", "Paxos", "Raft", "ZAB", "Znodes", "NWR")
NARROWEST_WIDE, NARROWEST_DESK = (1230, 640), (800, 640)
LOCALES = {"en": "en-GB", "zh": "zh-CN"}
CASES = [(size, lang, TABS) for size in (NARROWEST_WIDE, NARROWEST_DESK, PHONE) for lang in LOCALES]
SAMPLE = (NARROWEST_WIDE, "en", ("3PC", "NWR"))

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


def look(page: Page, size: Size) -> Any:
    """Return the controls' places. Only on a phone may the forward button's words have two lines."""
    drawn(page)
    assert page.evaluate(UNFIT, 2 if size == PHONE else 1) == []
    return page.evaluate(PLACES)


def assert_apart(places: list[list[int]], size: Size) -> None:
    for i, (x, y, width, height) in enumerate(places):
        assert x >= 0 and x + width <= size[0] and y + height <= size[1]  # noqa: PT018
        for other_x, other_y, other_width, other_height in places[:i]:
            is_beside = x + 1 >= other_x + other_width or other_x + 1 >= x + width
            assert is_beside or y >= other_y + other_height, places


@pytest.mark.slow
@pytest.mark.parametrize(("size", "lang", "tabs"), sampled([SAMPLE, *CASES], 1))
def test_no_control_moves_or_wraps_through_a_story(
    open_page: OpenPage, size: Size, lang: str, tabs: tuple[str, ...]
) -> None:
    page = open_page("/live?show=raft", size, script=STEP_PACE, motion="reduce", locale=LOCALES[lang])
    hands = Hands(page)
    hands.start_over()
    places = look(page, size)
    assert_apart(places, size)
    for tab in tabs:
        in_header(page, f'.lens-tab:text-is("{tab}")').click()
        drawn(page)
        page.locator(".invitation-list:not(.outdated)").wait_for(state="attached")
        take_fresh_copy(page)
        expect(page.locator(".trail-marks")).to_be_hidden()
        page.locator('.forward-button.invitation[aria-disabled="false"]').wait_for()
        assert look(page, size) == places, tab
        hands.next.click()
        page.locator(".trail-marks .told").first.wait_for()
        while page.locator(TURN).get_attribute("data-action") == "story.go":
            assert look(page, size) == places, (tab, hands.caption.inner_text())
            hands.next.click()
            drawn(page)
        assert look(page, size) == places, tab


def test_the_forward_button_is_an_experiment_then_next_then_what_follows(open_page: OpenPage) -> None:
    texts = full_catalogue("en")
    hands = Hands(open_page("/live?show=2pc", LAPTOP, script=STEP_PACE, motion="reduce"))
    hands.start_over()
    page = hands.page
    expect(hands.next).to_have_attribute("data-action", "invitation.2pc.crash-after-votes")
    actions = page.evaluate(f"{CONTEXT}.store.actions.length")
    for key in ("ArrowRight", "PageDown", "."):  # a presenter's remote sends these
        hands.next.press(key)
    drawn(page)
    assert page.evaluate(f"{CONTEXT}.store.actions.length") == actions
    large_button(page, "transfer").click()
    expect(hands.next).to_have_text(texts["story.next"])
    story = hands.story()
    expect(hands.next).to_have_text(texts["story.again"])
    hands.next.click()
    hands.begun()
    assert hands.story() == story


def test_the_forward_button_goes_on_just_after_it_has_changed(open_page: OpenPage) -> None:
    hands = Hands(open_page("/live?show=raft", LAPTOP, script=STEP_PACE, motion="reduce"))
    hands.start_over()
    page = hands.page
    large_button(page, "interrupt-write").wait_for()
    hands.pause.click()
    expect(hands.next).to_have_attribute("data-action", "time.go")
    hands.next.press("Enter")
    expect(page.locator(".is-stopped")).to_have_count(0)


@pytest.mark.parametrize("fault", ["crash-leader", "cut"])
def test_the_forward_button_has_an_action_on_other_tabs_during_a_fault(
    open_page: OpenPage, fault: str
) -> None:
    hands = Hands(open_page("/live?show=zookeeper", LAPTOP, script=STEP_PACE, motion="reduce"))
    hands.start_over()
    page = hands.page
    large_button(page, fault).click()
    hands.begun()
    for tab, service in (("Raft", "raft"), ("Paxos", "paxos"), ("NWR", "quorum"), ("ZAB", "zookeeper")):
        in_header(page, f'.lens-tab:text-is("{tab}")').click()
        expect(page.locator(f'.forward-button[data-action^="invitation.{service}."]')).to_be_enabled()
