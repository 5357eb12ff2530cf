"""Practice and the levels for somebody who listens, or uses only keys."""

import re
from itertools import count

from app.learn.levels.shelf import level_named
from app.learn.practice.exercises import generate
from tests.browser.sizes import PHONE
from tests.people.controls import like, text_of
from tests.people.practising import answer, expect_reading_from, key_of, listening
from tests.people.spoken import LISTENING, spoken, wait_to_hear
from tests.simulated.expect import expect


def test_reading_goes_on_from_the_verdict_of_a_typed_answer(open_page):
    page = listening(open_page, "/practice/clocks?seed=0&generator=2")
    expect(page.locator("input.pq-blank")).to_have_count(2)  # the diagram comes after the form
    for blank in page.locator("input.pq-blank").all():
        blank.fill(blank.get_attribute("placeholder").replace("_", "9"))
    page.keyboard.press("Enter")
    expect_reading_from(page, ".pq-verdict")


def test_a_part_without_an_answer_is_named_and_focused_and_a_log_is_read_in_words(open_page):
    page = listening(open_page, "/practice/raft-append?seed=0")
    first, second = page.locator(".pq-field").all()
    second.get_by_role("button").first.press("Space")
    page.locator(".pq-submit button").press("Enter")
    wait_to_hear(page, f"Choose an answer to “{first.get_attribute('aria-label')}” first.")
    expect(first.get_by_role("button").first).to_be_focused()
    expect(page.get_by_role("button", name=re.compile(r"^\d entr\w+, with terms? \d")).first).to_be_visible()


def test_a_part_that_may_stay_empty_is_named_and_focused_once(open_page):
    page = listening(open_page, "/practice/raft-electable?seed=0")
    page.locator(".pq-submit button").press("Enter")
    wait_to_hear(page, "Nothing is selected for “")
    expect(page.locator(".pq-option:focus")).to_have_count(1)
    page.locator(".pq-submit button").press("Enter")
    expect(page.locator(".pq-verdict")).to_be_visible()


def test_a_question_is_a_table_and_its_verdict_and_run_are_spoken(open_page, served):
    page = listening(open_page, "/practice/raft-electable?seed=0")
    cell = page.get_by_role("table").get_by_role("cell").first
    expect(cell).to_have_text(re.compile(text_of("practice.said.term", text=r"\d")), use_inner_text=False)
    expect(page.get_by_role("button", name=re.compile(r"^n1, index 1: term \d"))).to_be_attached()
    mistake = key_of(page, served)["mistakes"][0]
    answer(page, mistake["response"])
    wait_to_hear(page, mistake["diagnosis"]["en"])
    (verdict,) = spoken(page)
    assert verdict.startswith("Not right.")
    assert mistake["name"]["en"] in verdict
    assert "due for review today" not in verdict
    rule_fails = re.compile(f"See this rule fail ?: {mistake['name']['en']}")
    page.get_by_role("button", name=rule_fails).press("Enter")
    page.locator(".pq-run input").press("End")
    page.get_by_role("button", name="Previous step").press("Enter")
    page.get_by_role("button", name="Next step").press("Enter")
    wait_to_hear(page, page.locator(".pq-finding").inner_text())
    steps = page.get_by_role("list", name=text_of("practice.run.steps"))
    expect(steps).to_contain_text(text_of("practice.board.sent.RequestVote"), use_inner_text=False)
    page.locator("#next").press("Enter")
    expect(page.locator(".pq-prompt")).to_be_focused()


def test_a_history_is_a_list_and_its_run_plays_on_its_bars(open_page, served):
    page = listening(open_page, "/practice/history?seed=1")
    operations = page.get_by_role("list", name=text_of("practice.bars")).get_by_role("listitem")
    for key in ("practice.bar", "practice.history.said.write", "practice.bar.overlaps"):
        expect(operations.first).to_contain_text(like(key), use_inner_text=False)
    answer(page, key_of(page, served)["mistakes"][0]["response"])
    page.get_by_role("button", name="See this rule fail").first.click()
    page.locator(".pq-run input").press("End")
    expect(page.locator(".pq-order")).to_have_count(operations.count())
    expect(page.locator(".pq-bar.flagged")).to_have_count(3)  # the read and the two swapped writes
    page.get_by_role("button", name="See it in the cluster").click()
    expect(page.locator(".pq-player iframe")).to_be_attached()


def test_times_are_typed_and_only_then_events_show_their_past(open_page):
    drawn = (generate("clocks", seed, version=2) for seed in count())
    exercise = next(it for it in drawn if [f.numbers > 1 for f in it.question.fields] == [True, True])
    first, last = exercise.question.fields
    page = listening(open_page, f"/practice/clocks?seed={exercise.seed}&generator=2", PHONE)
    page.get_by_label(first.label.en).fill(exercise.key.response[first.name][0].strip("()").replace(",", " "))
    receipt = like("practice.diagram.receives", message="m1")
    expect(page.locator(".pd")).to_contain_text(receipt, use_inner_text=False)
    expect(page.locator(".pd button")).to_have_count(0)
    page.keyboard.press("Enter")
    expect(page.get_by_label(last.label.en)).to_be_focused()
    page.keyboard.press("Enter")
    wait_to_hear(page, f"Type {last.numbers} numbers")
    page.keyboard.type("9" * last.numbers)
    page.keyboard.press("Enter")
    wait_to_hear(page, exercise.key.response[last.name][0])
    expect(page.locator(".pq-blank.right")).to_have_count(1)
    expect(page.locator(".pq-blank.wrong s")).to_contain_text("(9,9")
    page.locator(f'[data-part="{last.at}"] button').press("Enter")
    wait_to_hear(page, f"Before {last.at}:")
    expect(page.locator(".pd .past").first).to_be_attached()
    page.get_by_role("button", name="Play the proof").click()
    page.locator(".pq-run input").press("End")
    expect(page.locator(".pq-run .pd")).to_contain_text(exercise.key.response[last.name][0])


def test_a_level_is_won_from_the_list_of_moves(open_page):
    page = listening(open_page, "/practice/rules/vote-in-memory")
    level = level_named("vote-in-memory")
    page.locator("[data-verdict=unsafe]").press("Enter")
    wait_to_hear(page, "2 messages are waiting, including “vote for me, term 1” (n1 to n2")
    head = page.get_by_text("All moves as a list")
    head.press("Enter")
    *moves, last = level.challenge.solution
    for move in moves:
        page.locator(f'[data-offer="{move}"]').press("Enter")
        expect(page.locator(".lv-table")).to_have_attribute("aria-busy", "false")
        expect(head).to_be_focused()
    page.locator(f'[data-offer="{last}"]').press("Enter")
    expect(page.locator(".won .lv-outcome")).to_be_visible()
    wait_to_hear(page, "n2 votes for n1 in term 1.")
    wait_to_hear(page, "Solved in 5 moves")
    assert "Broken: " in spoken(page)[-1]
    expect(page.locator(".won .lv-outcome b")).to_have_text("✓ Solved.")


CAPTION_WHEN_SPOKEN = """() => new MutationObserver(() => {
  if (document.querySelector('#announcer').textContent.includes('Solved'))
    globalThis.caption ??= document.querySelector('.lv-said p').textContent;
}).observe(document.querySelector('#announcer'), {childList: true, subtree: true})"""


def test_a_levels_fast_run_waits_until_its_result_is_announced(open_page):
    page = open_page("/practice/rules/slow-heartbeat", ready=False, script=LISTENING)
    page.get_by_role("button", name=re.compile("^Harmless")).press("Enter")
    wait_to_hear(page, "Right. The change is harmless.")
    page.evaluate(CAPTION_WHEN_SPOKEN)
    page.get_by_role("button", name="Let it run").press("Enter")
    expect(page.locator(".lv-outcome")).to_be_visible()
    assert "has not heard from a leader" in page.evaluate("caption")
