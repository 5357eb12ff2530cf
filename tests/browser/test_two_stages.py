"""Two protocols side by side: nothing jumps, nothing is covered, and a phone has room for both."""

import pytest
from playwright.sync_api import expect

from tests.browser.clock import stop_clock
from tests.browser.pages import dress
from tests.browser.sizes import LAPTOP, PHONE
from tests.people.controls import DETAILS_ON, drawn, in_header, large_button, skip_to_result, switch_details
from tests.people.held import CONTEXT
from tests.people.rooms import room_at
from tests.sweeping import sampled

NOTE_HEIGHTS = """
  globalThis.heights = new Set();
  new MutationObserver(() => {
    if (document.querySelector('.stage .node')) heights.add(document.querySelector('.stage').clientHeight);
  }).observe(document, {subtree: true, childList: true, attributes: true});
"""
CUT_OFF = """[...document.querySelectorAll(
  '.topbar :is(button, .chip, .own-copy):not(.until-focused, .own-copy *)')].filter(el => {
  const box = el.getBoundingClientRect();
  const at = x => el.contains(document.elementFromPoint(x, box.y + box.height / 2));
  return box.width && !(at(box.left + 6) && at(box.right - 6));
}).map(el => el.ariaLabel ?? el.textContent)"""


def overlap(one, other):
    a, b = (it.bounding_box() if it.is_visible() else None for it in (one, other))
    axes = (("x", "width"), ("y", "height"))
    return bool(a and b) and all(a[at] < b[at] + b[size] and b[at] < a[at] + a[size] for at, size in axes)


def a_comparisons_sentence_is_in_sight(page, served):
    room = room_at(served, 600, playing=True, services=["2pc", "3pc"])
    dress(page, LAPTOP)
    page.emulate_media(reduced_motion="reduce")
    page.goto(served.address + room.driver.replace("#", "?show=3pc,2pc#"))
    large_button(page, "crash-after-votes").click()
    skip_to_result(page)
    for size, place in ((LAPTOP, ".compares"), (PHONE, ".focus")):
        dress(page, size)
        sentence = page.locator(f"{place} .caption-words")
        expect(sentence).to_contain_text("2PC blocks participants until they learn the decision")
        expect(sentence).to_be_in_viewport(ratio=1)


@pytest.mark.parametrize(("width", "height"), sampled([(1366, 650), (1440, 900)], 1))
def test_two_rings_keep_their_places_and_leave_the_controls_free(open_page, served, width, height):
    room = room_at(served, 600, services=["raft", "paxos"], nodes=3, clients=1)
    address = room.driver.replace("#", "?show=raft,paxos#")
    page = open_page(address, (width, height), script=DETAILS_ON + NOTE_HEIGHTS)
    expect(page.locator(".race td").first).to_be_visible()
    assert page.evaluate("heights.size") == 1, "the table under them has moved them"
    dress(page, PHONE)
    over, under = (it.bounding_box() for it in page.locator(".stage-box").all())
    assert (over["x"], over["width"]) == (under["x"], PHONE[0])
    assert under["y"] >= over["y"] + over["height"]

    dress(page, (width, height))
    switch_details(page)
    expect(page.locator(".side-choice").first).to_be_visible()
    stop_clock(page)
    page.evaluate(f"{CONTEXT}.actions.notice({CONTEXT}.i18n.t('actions.done.start-over.pair'))")
    drawn(page)
    assert not any(overlap(page.locator("#stage > .notice"), it) for it in page.locator(".side-choice").all())
    for size in (PHONE, (360, 740)):
        dress(page, size)
        assert page.evaluate(CUT_OFF) == []
    in_header(page, ".pairing").click()
    expect(page.locator(".pair")).to_have_count(0)
    a_comparisons_sentence_is_in_sight(page, served)
