"""A link's reader gets the order of a class: the question, the run, the answer, the other ending."""

import pytest
from playwright.sync_api import expect

from tests.browser.hands import STEP_PACE, Hands
from tests.browser.pages import QUIET
from tests.browser.sizes import PHONE
from tests.browser.test_released_experiments import read_until
from tests.released.stored import EXPERIMENTS

OTHER_ENDING = '.forward-button[data-action="hands.other-ending"]'


@pytest.mark.parametrize("name", ["raft-before", "raft-after"])
def test_the_verdict_comes_with_the_answer_and_not_before(open_page, name):
    page = open_page(EXPERIMENTS[name]["link"], PHONE, ready=False, script=QUIET + STEP_PACE, motion="reduce")
    reader, card = Hands(page), page.locator(".ask-first")
    if EXPERIMENTS[name]["pose"]:
        read_until(page, "document.querySelector('.is-stopped')")
        reader.next.click()
    read_until(page, "document.querySelector('.is-asking')")
    expect(card).to_contain_text("Will x=8 survive?")
    expect(page.locator(".node.leads:not(.crashed)")).to_have_count(0)
    card.get_by_role("button", name="No", exact=True).click()
    expect(card).to_be_hidden()
    expect(reader.next).to_be_focused()
    read_until(page, "document.querySelector('.has-verdict')")
    expect(reader.caption).to_contain_text("x=8 survives")
    expect(card).to_contain_text("You said “No”. The answer is “Either")
    page.locator(OTHER_ENDING).click()
    expect(reader.caption).to_contain_text("nobody hears n2")
    expect(card).to_be_hidden()
    read_until(page, "document.querySelector('.caption-words').textContent.includes('x=8 is lost')")
    expect(card).to_be_hidden()
