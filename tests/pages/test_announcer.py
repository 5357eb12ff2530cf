"""The announcer and the focus, on the pages that have no room."""

import pytest

from tests.people.spoken import LISTENING, spoken, wait_to_hear
from tests.simulated.expect import expect
from tests.sweeping import sampled

ADD = "markup => document.querySelector('main').insertAdjacentHTML('beforeend', markup)"


def opened(open_page, path, *size):
    page = open_page(path, *size, ready=False, script=LISTENING, motion="reduce")
    expect(page.locator("#language")).to_be_enabled()
    return page


@pytest.mark.basic
def test_the_announcer_speaks_whole_sentences_at_the_chosen_level(open_page):
    page = opened(open_page, "/tools")
    page.evaluate(ADD, '<p data-announce="event">A heartbeat.</p><p data-announce hidden>Later.</p>')
    page.evaluate(
        ADD, '<p data-announce="story">n5 is a <button>candidate</button><i aria-hidden="true">!</i>.</p>'
    )
    wait_to_hear(page, "n5")
    page.get_by_role("button", name="Screen reader and keys").press("Enter")
    page.get_by_role("radio").first.check()  # results only
    page.keyboard.press("Escape")
    page.evaluate(ADD, '<p data-announce="story">n5 leads.</p>')
    page.evaluate("document.querySelector('main p[hidden]').hidden = false")
    wait_to_hear(page, "Later.")
    page.evaluate(ADD, '<dialog id="asking"><p data-announce>Refused.</p></dialog>')
    page.evaluate("document.getElementById('asking').showModal()")
    wait_to_hear(page, "Refused.")
    expect(page.locator("dialog #announcer")).to_have_count(1)  # the rest of the page is inert
    assert spoken(page) == ["n5 is a candidate.", "Later.", "Refused."]


def test_announcements_that_follow_each_other_come_from_different_live_regions(open_page):
    """A busy Orca speaks only the latest change of each."""
    page = opened(open_page, "/tools")
    for words in ("Not this time.", "n1 is cut off."):
        page.evaluate(ADD, f"<p data-announce>{words}</p>")
        wait_to_hear(page, words)
    expect(page.locator("[aria-live=polite]:has(p)")).to_have_count(2)


@pytest.mark.parametrize("path", sampled(["/practice/rules/three-and-two", "/cap"], 1))
def test_every_figure_has_its_table_and_answers_the_key(open_page, path):
    page = opened(open_page, path)
    page.wait_for_selector(".board-text td", state="attached")
    assert page.locator("[inert] .board-text").count() == 0
    page.keyboard.press("Alt+w")
    wait_to_hear(page, " are up.")
