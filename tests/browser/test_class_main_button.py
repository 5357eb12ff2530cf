"""The desk's main button ignores a press that was meant for what it said before."""

from playwright.sync_api import expect

from tests.browser.desk import button, main_button, text
from tests.browser.held import crash, on_plan

SLIDE = {"kind": "slide", "minutes": 5, "text": {"en": "# Why agree?"}}
PRESS_AT_ONCE = """words => new MutationObserver((_, observer) => {
  const button = document.querySelector('.k-next .primary');
  if (button?.textContent !== words) return;
  observer.disconnect();
  button.click();
  window.hasPressed = true;
}).observe(document.body, {subtree: true, childList: true, characterData: true})"""
"""Presses the button as soon as it has these words, however busy the machine is."""


def test_a_press_to_return_to_the_plan_opens_no_vote_after_a_crash(open_page, served):
    held = on_plan(open_page, served, SLIDE)
    lead = held.lead
    held.begin()
    lead.locator("#topbar").get_by_role("link", name="Raft").first.click()
    expect(main_button(lead)).to_have_text(text("class.detour.plan"))
    lead.evaluate(PRESS_AT_ONCE, text("class.predict.ask"))
    crash(lead, "n2")
    lead.wait_for_function("() => window.hasPressed")
    expect(lead.locator(".k-next .primary:not(.settling)")).to_have_text(text("class.predict.ask"))
    assert not held.session.state.questions

    button(lead, "class.predict.ask").click()
    expect(lead.locator(".k-question")).to_be_visible()
    assert len(held.session.state.questions) == 1
