"""A class in the live cluster: the clicker skips no coming story, and *Start over* begins anew."""

import pytest
from playwright.sync_api import expect

from app.teach.classes.watched import experiments_of
from tests.people.controls import large_button, show_me
from tests.people.desk import begin, main_button, press, text
from tests.people.held import crash, on_lesson
from tests.serving import wait_until

NOTE_LABELS = """
  window.labels = [];
  new MutationObserver(() => {
    const label = document.querySelector('.k-next .primary')?.textContent;
    if (label && label !== labels.at(-1)) labels.push(label);
  }).observe(document, {subtree: true, childList: true, characterData: true});
"""
COMING, NEXT, BACK = (text(key) for key in ("story.next", "story.go", "class.detour.plan"))


@pytest.fixture
def lead(open_page, served):
    held = on_lesson(open_page, served, "raft-election")
    begin(held)
    held.lead.add_init_script(NOTE_LABELS)
    return held.lead


def labels_until(lead, last):
    expect(main_button(lead)).to_have_text(last)
    return lead.evaluate("labels.splice(0)")


def go_live(lead, tab):
    lead.get_by_role("link", name=tab, exact=True).click()
    expect(lead.locator(f'.forward-button[data-action^="invitation.{tab.lower()}"]')).to_be_visible()


def test_a_claim_is_told_before_the_way_back_is_offered(lead):
    go_live(lead, "2PC")
    lead.evaluate(NOTE_LABELS)
    show_me(lead, "2pc-blocking").click()
    assert labels_until(lead, NEXT) == [BACK, COMING, NEXT]
    lead.reload()
    assert set(labels_until(lead, NEXT)) <= {COMING, NEXT}


def test_students_find_a_claim_that_was_shown_to_its_end(open_page, served):
    held = on_lesson(open_page, served, "raft-election")
    begin(held)
    go_live(held.lead, "2PC")
    for name, sentences in (("2pc-blocking", 2), ("2pc-veto", 5)):
        show_me(held.lead, name).click()
        for told in range(1, sentences + 1):
            if told > 1:
                held.lead.keyboard.press("PageDown")
            expect(held.lead.locator(".trail-marks .told")).to_have_count(told)
            expect(main_button(held.lead)).to_have_text(BACK if told == 5 else NEXT)
    wait_until(lambda: held.session.state.watched)
    assert experiments_of(held.session.state) == [
        {"title": {"en": "One no vetoes", "zh": "一票否决"}, "link": "/show/2pc-veto", "isOther": False}
    ]


def test_a_detours_story_goes_on_after_a_reload(lead):
    predict = text("class.predict.ask")
    crash(lead, "n1")
    expect(main_button(lead)).to_have_text(predict)
    lead.reload()
    assert set(labels_until(lead, predict)) <= {COMING, predict}


def test_start_over_tells_a_claim_again(lead):
    go_live(lead, "2PC")
    show_me(lead, "2pc-blocking").click()
    expect(main_button(lead)).to_have_text(NEXT)
    caption = lead.locator(".caption-words")
    expect(caption).to_contain_text("c1 asks")
    lead.keyboard.press("PageDown")
    expect(lead.locator(".trail-marks .told")).to_have_count(2)
    lead.locator(".start-over").click()
    expect(lead.locator(".trail-marks .told")).to_have_count(1)
    expect(caption).to_contain_text("c1 asks")
    expect(main_button(lead)).to_have_text(NEXT)


def test_start_over_waits_for_a_predictions_votes_and_then_ends_it(lead):
    go_live(lead, "Raft")
    large_button(lead, "crash-leader").click()
    press(lead, "class.predict.ask")
    expect(lead.locator(".k-question")).to_be_visible()
    lead.locator(".start-over").click()
    expect(lead.get_by_text(text("story.why.asking")).first).to_be_visible()
    expect(lead.locator(".node.crashed")).to_have_count(1)
    lead.keyboard.press("PageDown")
    expect(lead.locator(".k-asked > .k-results")).to_be_visible()
    lead.locator(".start-over").click()
    expect(lead.locator(".node.crashed")).to_have_count(0)
    expect(lead.locator(".k-question")).to_have_count(0)
