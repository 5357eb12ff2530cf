"""Where the lead of a class goes, its students' pages go, until they explore on their own."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import OpenPage
from tests.people.desk import begin_with_details, button, text
from tests.people.held import PAUSED, Held, on_room
from tests.people.rooms import Room

EVENT = "() => Number(/event (\\d+)/.exec(document.querySelector('.caption-source').textContent)?.[1])"


@pytest.fixture
def taught(open_page: OpenPage, make_room: Callable[..., Room]) -> Held:
    """The lead steps through events, which the desk shows with *Details*."""
    held = on_room(open_page, make_room())
    begin_with_details(held)
    held.lead.evaluate("document.activeElement.blur()")  # the menu's button would take the keys
    return held


def play_and_pause(lead: Page) -> None:
    lead.keyboard.press(" ")
    expect(lead.locator(PAUSED)).to_have_count(0)
    lead.keyboard.press(" ")
    lead.wait_for_selector(PAUSED)


@pytest.mark.slow
def test_students_follow_wander_off_and_come_back_with_one_key(taught: Held) -> None:
    lead, ada = taught.lead, taught.phone("Ada")
    lead.keyboard.press("e")
    lead.wait_for_function(f"() => ({EVENT})() > 2")
    expect(ada.get_by_text(text("class.follow.yes"))).to_be_visible()
    lead.keyboard.press("g")  # the pace of a story belongs to who is alone
    expect(lead.get_by_text(text("story.why.led"))).to_be_visible()
    play_and_pause(lead)
    lead.keyboard.press("ArrowLeft")
    lead.keyboard.press("ArrowLeft")
    taught.together(lead, ada)
    button(ada, "class.plan.explore").click()
    expect(ada.get_by_text(text("class.follow.no"))).to_be_visible()
    ada.wait_for_selector('.role:has-text("your own copy")', state="attached")
    expect(lead.get_by_text("0 of 1 are following")).to_be_visible()
    ada.keyboard.press("b")
    expect(ada.get_by_text(text("class.follow.yes"))).to_be_visible()
    event = taught.together(lead, ada)
    button(ada, "class.plan.explore").click()
    ada.wait_for_selector('.role:has-text("your own copy")', state="attached")
    expect(lead.get_by_text("0 of 1 are following")).to_be_visible()
    button(lead, "class.back").click()
    expect(ada.get_by_text(text("class.follow.yes"))).to_be_visible()
    tablet = lead.context.new_page()  # another page of the lead's goes where the class is, and may lead it
    tablet.goto(lead.url)
    tablet.wait_for_selector(".ready .node")
    assert taught.together(lead, ada, tablet) == event
    tablet.keyboard.press("ArrowLeft")
    assert taught.together(lead, ada, tablet, before=event) < event
    tablet.close()
    ada.reload()
    expect(ada.get_by_text("Ada", exact=True)).to_be_visible()
    lead.reload()
    expect(lead.locator(".k-roster")).to_contain_text("Ada")
    taught.together(lead, ada)


TOLD_AT_ONCE = """async () => {
  const said = [], {send} = WebSocket.prototype;
  WebSocket.prototype.send = function (text) { said.push(JSON.parse(text)); send.call(this, text); };
  document.body.dispatchEvent(new KeyboardEvent('keydown', {key: 'ArrowLeft', bubbles: true}));
  for (let i = 0; i < 500; i++) await null;
  WebSocket.prototype.send = send;
  return said.filter(({event}) => event?.type === 'place').map(({event}) => event.seq);
}"""
"""A key, and where its page says that it leads before it could have drawn anything."""

REDRAWN = """part => {
  const all = {subtree: true, childList: true, characterData: true, attributes: true};
  window.redrawn = [];
  new MutationObserver(changes => redrawn.push(...changes.map(({target}) => target.outerHTML ?? target.data)))
    .observe(document.querySelector(part), all);
}"""


@pytest.mark.slow
def test_a_step_is_told_before_it_is_drawn_and_leaves_the_rest_of_the_page_alone(taught: Held) -> None:
    lead, ada = taught.lead, taught.phone("Ada")
    play_and_pause(lead)
    expect(ada.locator(".steps")).to_have_count(0)
    lead.keyboard.press("ArrowLeft")
    before = taught.together(lead, ada)
    for page in (lead, ada):
        page.evaluate(REDRAWN, "#topbar")
    told = lead.evaluate(TOLD_AT_ONCE)
    assert told == [taught.together(lead, ada, before=before)]
    assert told[0] < before
    lead.wait_for_function(f"() => ({EVENT})() === {told[0]}")
    for page in (lead, ada):
        assert page.evaluate("redrawn") == []
