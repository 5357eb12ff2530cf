"""A link's reader gets the order of a class: the question, the run, the answer, the other ending."""

import pytest

from tests.browser.sizes import PHONE
from tests.people.hands import STEP_PACE, Hands
from tests.people.held import (
    CONTEXT,
)
from tests.people.readers import OTHER_ENDING, read_until
from tests.released.stored import EXPERIMENTS
from tests.simulated.expect import expect
from tests.sweeping import sampled


def opened(open_page, name, pace=STEP_PACE):
    page = open_page(EXPERIMENTS[name]["link"], PHONE, ready=False, script=pace, motion="reduce")
    expect(page.locator(".what-if h2")).to_contain_text("What if")
    return page


@pytest.mark.parametrize("name", sampled(["raft-before", "raft-after"], 1))
def test_the_verdict_comes_with_the_answer_and_not_before(open_page, name):
    page = opened(open_page, name)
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
    expect(page.locator(".guess")).to_contain_text("You said “No”. The answer is “Either")
    expect(page.locator(".what-if h2")).to_be_hidden()  # the verdict has its place, and covers no server
    page.locator(OTHER_ENDING).click()
    expect(reader.caption).to_contain_text("nobody hears n2")
    expect(page.locator(".guess")).to_be_hidden()
    read_until(page, "/x=8.* is lost/.test(document.querySelector('.caption-words').textContent)")
    expect(page.locator(".guess")).to_be_hidden()


def test_the_question_waits_while_marks_can_be_made(open_page):
    page = opened(open_page, "raft-after", pace="")
    page.locator(".is-asking").wait_for()
    page.evaluate(f"{CONTEXT}.actions.run('time.stop')")  # as a touch of a message does
    expect(page.locator(".ask-first")).to_be_hidden()
    Hands(page).next.click()
    expect(page.locator(".ask-first")).to_contain_text("Will x=8 survive?")
