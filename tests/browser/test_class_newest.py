"""A student sees and hears what is newest in a class, also on a phone and at 400 %."""

import pytest
from playwright.sync_api import Page, expect

from app.teach.classes.events import LEAD, Ask
from tests.browser.test_access_class import LAPTOP_MAGNIFIED, QUESTION, SLIDE, times_heard
from tests.people.desk import begin, button, choose_answer, press, reveal, reveal_unanswered, text
from tests.people.held import CONTEXT, CRASHED, Held, crash, on_lesson, on_plan, tell_to_the_end
from tests.people.spoken import LISTENING, spoken, wait_to_hear

pytestmark = [pytest.mark.slow, pytest.mark.patience(60)]

WATCHING = """() => {
  globalThis.seen = new Map();
  setInterval(() => {
    for (const el of document.querySelectorAll('.k-verdict, .k-truth')) {
      const {top, bottom} = el.getBoundingClientRect();
      if (top >= 0 && bottom <= innerHeight) seen.set(el.textContent, (seen.get(el.textContent) ?? 0) + 50);
    }
  }, 50);
}"""
"""Counts for how many milliseconds each verdict is in the window."""


def magnified(held: Held) -> Page:
    page = held.phone("Ada", script=LISTENING)
    page.set_viewport_size(LAPTOP_MAGNIFIED)
    page.evaluate(WATCHING)
    return page


def wait_to_see(page: Page, words: str, for_ms: int = 0) -> None:
    is_seen = f"words => [...seen].some(([text, ms]) => text.includes(words) && ms > {for_ms})"
    page.wait_for_function(is_seen, arg=words, polling=100)


def expect_sentence(page: Page, words: str = "") -> None:
    sentence = page.locator(".stage-area .caption-words:visible", has_text=words).last
    expect(sentence).to_be_in_viewport(ratio=0.95)
    expect(page.locator(".k-bar-bottom")).not_to_be_in_viewport()


def test_the_window_goes_from_question_to_run_to_verdict(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "votes")
    lead, ada = held.lead, magnified(held)
    lead.keyboard.press("x")
    expect(ada.locator(".k-asked h2")).to_be_in_viewport(ratio=0.95)
    ada.locator(".k-way").first.press("Enter")
    wait_to_hear(ada, "Your answer")
    reveal(lead)
    expect_sentence(ada, "asks the others")
    expect(ada.locator(".k-verdict, .k-results .right")).to_have_count(0)
    held.play_at_reading_pace()
    expect_sentence(ada, "make n3 the leader")
    wait_to_see(ada, text("class.question.wrong"))
    wait_to_see(ada, text("class.question.truth", value="3"))


def test_a_result_stays_in_the_window_until_the_next_press(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "crash")
    lead, ada = held.lead, magnified(held)
    lead.keyboard.press("x")
    ada.locator(".k-way").first.press("Enter")
    held.play_at_reading_pace()
    reveal(lead)
    wait_to_see(ada, "In this run: n5", for_ms=6000)
    lead.keyboard.press("x")
    expect(ada.locator(".k-why")).to_be_in_viewport()


def test_the_window_follows_a_detour_and_its_prediction(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "crash")
    lead, ada = held.lead, magnified(held)
    lead.keyboard.press("x")
    ada.locator(".k-way").first.press("Enter")
    crash(lead, "n3")
    expect_sentence(ada, "n3 is down")
    expect(ada.get_by_text(text("class.aside"), exact=True)).to_be_in_viewport(ratio=1)
    lead.keyboard.press("PageDown")
    expect(ada.get_by_role("heading", name="Who will lead")).to_be_in_viewport(ratio=0.95)
    choose_answer(ada, "No server")
    wait_to_hear(ada, "Your answer: No")
    lead.keyboard.press("PageDown")
    expect(lead.locator(".k-asked .k-results")).to_be_visible()  # an earlier press counts as a double one
    lead.keyboard.press("PageDown")
    expect_sentence(ada, "asks for votes")
    tell_to_the_end(lead)
    wait_to_see(ada, "Right answer: Another server")


def test_the_logs_close_up_gives_way_to_escape_and_to_a_verdict(open_page, served):
    held = on_lesson(open_page, served, "raft-replication", "told")
    lead, ada = held.lead, magnified(held)
    begin(held)
    crash(lead, "n3")
    press(lead, "class.predict.ask")
    ada.locator(".k-way").first.press("Enter")
    expect(lead.locator(".k-count")).to_contain_text("1 of 1")
    close_up = ada.locator(".board-close-up:popover-open")
    for page, key in ((ada, "Escape"), (lead, "PageDown")):
        ada.locator('.board-text [tabindex="0"]').press("ArrowDown")
        expect(close_up).to_be_visible()
        page.keyboard.press(key)
        expect(close_up).to_have_count(0)
    tell_to_the_end(lead)
    expect(ada.locator(".k-verdict")).to_be_in_viewport()


def test_a_second_vote_is_seen_and_takes_the_same_keys_as_the_first(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "votes")
    lead, ada = held.lead, magnified(held)
    lead.keyboard.press("x")
    ada.locator(".k-way").last.press("Enter")
    press(lead, "class.ask.again")
    expect(ada.locator(".k-eyebrow b")).to_be_in_viewport(ratio=0.9)
    ada.keyboard.press("Tab")
    expect(ada.locator(".k-way").first).to_be_focused()
    held.play_at_reading_pace()
    reveal_unanswered(lead)
    expect(ada.locator(".k-verdict")).to_have_text(
        text("class.question.wrong")
    )  # the first answer still counts


def test_a_right_answer_keeps_the_paragraph_that_a_wrong_one_needs(open_page, served):
    """If it went when a question returns from a detour, Orca would read the old explanation."""
    held = on_plan(open_page, served, QUESTION)
    ada = held.phone("Ada")
    press(held.lead, "class.begin")
    choose_answer(ada, "All")
    reveal(held.lead)
    expect(ada.locator(".k-verdict.right ~ .k-truth")).to_be_empty()


def test_a_new_part_comes_into_the_window(open_page, served):
    held = on_plan(open_page, served, QUESTION, SLIDE | {"text": {"en": "# Raft\n\n" + "- a line\n" * 9}})
    lead, ada = held.lead, magnified(held)
    press(lead, "class.begin")
    choose_answer(ada, "Some")
    reveal(lead)
    wait_to_see(ada, text("class.question.wrong"))
    press(lead, "class.plan.next")
    expect(ada.get_by_role("heading", name="Raft", exact=True)).to_be_in_viewport()


def test_a_phone_tells_of_a_detour_and_keeps_the_verdict_from_before_it(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "votes")
    lead, ada = held.lead, held.phone("Ada", script=LISTENING)
    lead.keyboard.press("x")
    ada.locator(".k-way").last.press("Enter")
    wait_to_hear(ada, "Your answer")
    held.play_at_reading_pace()
    reveal(lead)
    expect(ada.locator(".k-truth")).to_be_in_viewport(ratio=0.95)
    wait_to_hear(ada, "make n3 the leader")
    wait_to_hear(ada, text("class.question.wrong"))
    crash(lead, "n3")
    wait_to_hear(ada, "What if? A detour from the lesson.")
    expect(ada.locator(".k-me").get_by_text("A detour from the lesson")).to_be_in_viewport()
    expect(ada.locator(":focus")).to_have_text(text("class.own-controls"), use_inner_text=False)
    expect(ada.locator(".caption-words:visible")).to_contain_text("n3 is down")
    lead.keyboard.press("PageDown")
    expect(ada.get_by_role("heading", name="leader")).to_be_visible()
    reveal_unanswered(lead)
    tell_to_the_end(lead)
    wait_to_hear(ada, "You have not answered")
    verdict = ada.locator(".k-verdict").element_handle()
    press(lead, "class.detour.lesson")
    expect(ada.locator(".k-verdict")).to_have_text(text("class.question.wrong"))
    assert verdict.text_content() == "Not quite"  # Orca reads a paragraph that replaces its own
    wait_to_hear(ada, "Back to the lesson.")
    assert times_heard(ada, "You have not answered") == 1, spoken(ada)
    assert times_heard(ada, text("class.question.wrong")) == 1, spoken(ada)
    assert times_heard(ada, text("class.follow.yes")) <= 1, spoken(ada)


def test_the_window_shows_the_class_after_exploring_and_a_sentence_after_a_key(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "heartbeats")
    lead, ada = held.lead, magnified(held)
    lead.keyboard.press("x")
    expect_sentence(ada)
    press(ada, "class.plan.explore")
    button(ada, "actions.time.back").press("Enter")
    expect_sentence(ada)
    press(ada, "class.return")
    expect_sentence(ada, held.lead.locator(".k-caption").inner_text())
    button(ada, "class.hand.up").press("Shift")
    lead.keyboard.press("x")
    expect(ada.locator(".k-bar-bottom")).to_be_in_viewport()
    expect_sentence(ada)


HAS_HEALED = f"""() => {{ const {{store}} = {CONTEXT};
  return store.range(store.oldest, store.head).findLast(e => e.kind === 'command')?.body[0] === 'heal' }}"""


def test_a_challenge_is_solved_by_keyboard_in_a_short_window(open_page, served):
    held = on_lesson(open_page, served, "raft-survive", "rescue")
    held.play_at_reading_pace()
    ada = magnified(held)
    held.lead.keyboard.press("x")
    press(ada, "class.challenge.start")
    n1 = ada.locator('#stage [data-node="n1"]').first
    expect(n1).to_be_focused()
    wait_to_hear(ada, "Enter crashes or restarts")
    ada.keyboard.press("Enter")
    expect(n1).to_have_class(CRASHED)
    ada.get_by_role("button", name="Heal the network").press("Enter")
    ada.wait_for_function(HAS_HEALED)  # a move first asks the server for a verdict
    n1.press("Enter")
    expect(n1).not_to_have_class(CRASHED)
    ada.get_by_role("button", name="Let n1 time out").press("Enter")
    press(ada, "class.challenge.wait")
    expect_sentence(ada)
    expect(ada.locator(".k-challenge .k-verdict")).to_be_in_viewport(ratio=0.95)


def test_a_sent_practice_answer_is_confirmed_in_the_window(open_page, served):
    held = on_plan(open_page, served, {"kind": "practice", "minutes": 5, "skill": "raft-electable"})
    ada = magnified(held)
    press(held.lead, "class.begin")
    for field in (".pq-picture", ".pq-form"):
        ada.locator(f"{field} [aria-pressed]").first.press("Enter")
    press(ada, "class.practice.send")
    expect(ada.locator(".k-own")).to_be_in_viewport(ratio=0.95)


def test_the_laws_stand_above_the_figure_in_a_short_window(open_page, served):
    held = on_lesson(open_page, served, "safety-liveness", "safety")
    ada = magnified(held)
    held.lead.keyboard.press("x")
    expect_sentence(ada, "nothing bad ever happens")
    ada.wait_for_function("() => (scrollTo(0, 0), document.querySelector('.k-panel h3'))")
    assert ada.evaluate("""() => document.querySelector('.k-panel').getBoundingClientRect().bottom
        <= document.querySelector('#stage').getBoundingClientRect().top + 1""")


def test_trying_during_a_question_shows_the_cluster(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "heartbeats")
    lead, ada = held.lead, magnified(held)
    lead.keyboard.press("x")
    expect_sentence(ada)
    served.inside(lambda: held.session.say(LEAD, Ask("choices", "Too fast?", ("Yes", "No"))))
    expect(ada.locator(".k-asked h2")).to_be_in_viewport(ratio=0.95)
    ada.keyboard.press("Enter")
    press(ada, "class.plan.explore")
    expect(ada.locator('.exploring [data-node="n3"] .body')).to_be_in_viewport()
    assert not times_heard(ada, text("actions.why.choose-node"))


def test_a_failure_to_join_is_told_in_the_window(open_page):
    page = open_page("/join", ready=False)
    page.set_viewport_size(LAPTOP_MAGNIFIED)
    expect(page.locator("#enter")).to_be_enabled()
    page.evaluate("() => { globalThis.fetch = () => Promise.reject(new TypeError('offline')); }")
    page.locator("#code").fill("AAAAAAAA")
    page.keyboard.press("Enter")
    expect(page.locator("#problem:not(:empty)")).to_be_in_viewport(ratio=0.95)


def test_a_raised_hand_does_not_keep_the_next_sentence_waiting(open_page, served):
    held = on_lesson(open_page, served, "raft-replication", "request")
    lead, ada = held.lead, magnified(held)
    lead.keyboard.press("PageDown")
    expect_sentence(ada, "c1 asks")
    ada.evaluate("() => { const now = performance.now(); performance.now = () => now; }")  # no wait ends
    press(ada, "class.hand.up")
    wait_to_hear(ada, "Your hand is up")
    expect(ada.locator(".k-bar-bottom")).to_be_in_viewport()
    press(lead, "story.go")
    expect_sentence(ada)


def test_a_quick_explanation_does_not_pass_over_the_verdict(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "votes")
    lead, ada = held.lead, magnified(held)
    lead.keyboard.press("x")
    ada.locator(".k-way").first.press("Enter")
    wait_to_hear(ada, "Your answer")
    press(lead, "class.storyboard")
    press(lead.locator('[data-screen="0/votes/why"]'), "storyboard.jump")
    wait_to_see(ada, text("class.question.wrong"))
    expect(ada.locator(".k-why .k-piece").first).to_be_in_viewport(ratio=0.95)
