"""While a story is on its way, the desk's main button must not offer to leave it: a clicker would skip it."""

import pytest
from playwright.sync_api import expect

from tests.browser.desk import begin, main_button, text
from tests.browser.held import crash, on_lesson
from tests.browser.pages import show_me

NOTE_LABELS = """
  window.labels = [];
  new MutationObserver(() => {
    const label = document.querySelector('.k-next .primary')?.textContent;
    if (label && label !== labels.at(-1)) labels.push(label);
  }).observe(document, {subtree: true, childList: true, characterData: true});
"""
COMING, NEXT, BACK = (text(key) for key in ("class.story.coming", "story.go", "class.detour.plan"))


@pytest.fixture
def lead(open_page, served):
    held = on_lesson(open_page, served, "raft-election")
    begin(held)
    held.lead.add_init_script(NOTE_LABELS)
    return held.lead


def labels_until(lead, last):
    expect(main_button(lead)).to_have_text(last)
    return lead.evaluate("labels.splice(0)")


def test_a_claim_is_told_before_the_way_back_is_offered(lead):
    lead.get_by_role("link", name="2PC", exact=True).click()
    expect(lead.locator('.forward-button[data-action^="invitation.2pc"]')).to_be_visible()
    lead.evaluate(NOTE_LABELS)
    show_me(lead, "2pc-blocking").click()
    assert labels_until(lead, NEXT) == [BACK, COMING, NEXT]
    lead.reload()
    assert set(labels_until(lead, NEXT)) <= {COMING, NEXT}


def test_a_detours_story_goes_on_after_a_reload(lead):
    predict = text("class.predict.ask")
    crash(lead, "n1")
    expect(main_button(lead)).to_have_text(predict)
    lead.reload()
    assert set(labels_until(lead, predict)) <= {COMING, predict}
