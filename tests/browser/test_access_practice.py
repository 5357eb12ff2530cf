"""Practice, the mock exam and the levels for somebody who listens, uses only keys, or magnifies."""

import re

import pytest
from playwright.sync_api import expect

from app.learn.levels.shelf import level_named
from app.learn.practice.registry import KINDS
from tests.browser.sizes import LAPTOP
from tests.browser.test_looks import nothing_serious_in_any_theme
from tests.browser.test_practice import answer, key_of
from tests.people.controls import like, text_of
from tests.people.spoken import LISTENING, MAGNIFIED, scrolls_sideways, spoken, unseen_stops, wait_to_hear

SITTING = "JSON.parse(sessionStorage['quorumscope.exam.sitting'])"


def listening(open_page, path, size=LAPTOP, **options):
    page = open_page(path, size, ready=False, script=LISTENING, motion="reduce", **options)
    page.wait_for_selector(".pq-submit, #start, [data-verdict]")
    return page


def leave_seconds(page, seconds):
    page.evaluate(f"(now => {{ Date.now = () => now; }})({SITTING}.deadline - {seconds * 1000})")


def expect_reading_from(page, selector):
    expect(page.locator(selector)).to_be_focused()
    page.wait_for_function("() => document.activeElement.contains(getSelection().focusNode)")


@pytest.mark.slow
def test_handing_in_says_the_score_and_reading_goes_on_from_it(open_page):
    page = listening(open_page, "/exam?topics=paxos")
    page.locator("#start").press("Enter")
    for _ in range(2):
        page.locator("#hand-in").press("Enter")
    wait_to_hear(page, "0 of 2 right. Time allowed: 4 minutes")
    expect_reading_from(page, "#result")


@pytest.mark.slow
def test_reading_goes_on_from_the_verdict_of_a_typed_answer(open_page):
    page = listening(open_page, "/practice/clocks?seed=0&generator=2")
    expect(page.locator("input.pq-blank")).to_have_count(2)  # the diagram comes after the form
    for blank in page.locator("input.pq-blank").all():
        blank.fill(blank.get_attribute("placeholder").replace("_", "9"))
    page.keyboard.press("Enter")
    expect_reading_from(page, ".pq-verdict")


@pytest.mark.slow
def test_a_part_without_an_answer_is_named_and_focused(open_page):
    page = listening(open_page, "/practice/raft-append?seed=0")
    first, second = page.locator(".pq-field").all()
    second.get_by_role("button").first.press("Space")
    page.locator(".pq-submit button").press("Enter")
    wait_to_hear(page, f"Choose an answer to “{first.get_attribute('aria-label')}” first.")
    expect(first.get_by_role("button").first).to_be_focused()


@pytest.mark.slow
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
    page.get_by_role("button", name=f"See this rule fail : {mistake['name']['en']}").press("Enter")
    page.locator(".pq-run input").press("End")
    page.get_by_role("button", name="Previous step").press("Enter")
    page.get_by_role("button", name="Next step").press("Enter")
    wait_to_hear(page, page.locator(".pq-finding").inner_text())
    steps = page.get_by_role("list", name=text_of("practice.run.steps"))
    expect(steps).to_contain_text(text_of("practice.board.sent.RequestVote"), use_inner_text=False)
    page.locator("#next").press("Enter")
    expect(page.locator(".pq-prompt")).to_be_focused()


@pytest.mark.slow
def test_a_log_on_a_button_is_read_in_words_and_a_selected_row_is_filled(open_page):
    page = listening(open_page, "/practice/raft-append?seed=0")
    expect(page.get_by_role("button", name=re.compile(r"^\d entr\w+, with terms? \d")).first).to_be_visible()
    page = listening(open_page, "/practice/raft-electable?seed=0")
    first, second = page.locator("button.pq-row").all()[:2]
    first.press("Space")
    first.press("Tab")
    expect(second).to_have_css("outline-style", "dotted")
    expect(second).to_have_css("background-color", "rgba(0, 0, 0, 0)")
    expect(first).not_to_have_css("background-color", "rgba(0, 0, 0, 0)")


@pytest.mark.slow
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
    expect(page.frame_locator(".pq-player iframe").locator(".node").first).to_be_attached()


@pytest.mark.slow
@pytest.mark.parametrize("kind", KINDS)
def test_every_kind_fits_400_percent_and_has_distinct_names(open_page, served, kind):
    page = listening(open_page, f"/practice/{kind}?seed=1&generator={KINDS[kind].since}", MAGNIFIED)
    answer(page, key_of(page, served)["mistakes"][0]["response"])
    expect(page.locator(".pq-verdict")).to_be_in_viewport()
    names = page.locator(".pq-verdict :is(a, button)").all_text_contents()
    assert len(set(names)) == len(names)
    assert unseen_stops(page) == []
    assert not scrolls_sideways(page)


@pytest.mark.slow
def test_the_exam_warns_and_can_be_extended_again_and_again(open_page):
    page = listening(open_page, "/exam?time=1.5", MAGNIFIED)
    expect(page.get_by_role("radio", name="30 minutes")).to_be_checked()
    page.locator("#start").press("Enter")
    wait_to_hear(page, "Question 1 of 12")
    assert unseen_stops(page) == []
    for _ in range(10):
        leave_seconds(page, 100)
        warning = page.get_by_role("dialog", name="Less than 2 minutes left")
        expect(warning).to_be_focused()
        wait_to_hear(page, "When time runs out, the exam is handed in automatically.")
        warning.get_by_role("button", name="Add 5 minutes").press("Enter")
        expect(page.get_by_role("timer")).to_have_text("6:40 left")
    leave_seconds(page, 100)
    warning.press("Escape")
    expect(page.locator("#extend")).to_be_visible()
    leave_seconds(page, 0)
    wait_to_hear(page, "Time is up. 0 of 12 right. Time allowed: 80 minutes")
    expect(page.locator("#result")).to_be_focused()
    expect(page.locator("#results")).to_contain_text("0 of 12 · 80 minutes")
    assert not scrolls_sideways(page)


@pytest.mark.slow
def test_an_exam_without_a_limit_does_not_end_and_an_older_sitting_has_twenty_minutes(open_page):
    page = listening(open_page, "/exam")
    page.get_by_role("radio", name="No limit").check()
    assert page.url.endswith("?time=none")
    page.locator("#start").click()
    expect(page.get_by_role("timer")).to_have_text("No limit")
    page.reload()
    expect(page.get_by_role("timer")).to_have_text("No limit")
    older = f"{{...{SITTING}, began: undefined, deadline: Date.now()}}"
    page.evaluate(f"sessionStorage['quorumscope.exam.sitting'] = JSON.stringify({older})")
    page.reload()
    expect(page.locator("#allowed")).to_have_text("Time allowed: 20 minutes")


@pytest.mark.slow
def test_a_level_is_won_from_the_list_of_moves_at_400_percent(open_page):
    page, level = (
        listening(open_page, "/practice/rules/vote-in-memory", MAGNIFIED),
        level_named("vote-in-memory"),
    )
    page.locator("[data-verdict=unsafe]").press("Enter")
    wait_to_hear(page, "2 messages are waiting, including “vote for me, term 1” (n1 to n2")
    head = page.get_by_text("All moves as a list")
    head.press("Enter")
    assert unseen_stops(page) == []
    assert not scrolls_sideways(page)
    *moves, last = level.challenge.solution
    for move in moves:
        page.locator(f'[data-offer="{move}"]').press("Enter")
        expect(page.locator(".lv-table")).to_have_attribute("aria-busy", "false")
        expect(head).to_be_focused()
    page.locator(f'[data-offer="{last}"]').press("Enter")
    expect(page.locator(".won .lv-outcome")).to_be_in_viewport()
    wait_to_hear(page, "n2 votes for n1 in term 1.")
    wait_to_hear(page, "Solved in 5 moves")
    assert "Broken: " in spoken(page)[-1]
    expect(page.locator(".won .lv-outcome b")).to_have_text("✓ Solved.")


@pytest.mark.slow
def test_a_loss_is_spoken_and_undo_restores_the_order_of_the_messages(open_page):
    page = listening(open_page, "/practice/rules/tired-of-waiting")
    page.locator("[data-verdict=unsafe]").press("Enter")
    order = "[...document.querySelectorAll('.lv-deliver[data-move]')].map(el => el.dataset.move)"
    moves = page.evaluate(order)
    for move in moves:
        page.locator(f'[data-move="{move}"]').press("Enter")
        expect(page.locator(".lv-table")).to_have_attribute("aria-busy", "false")
    wait_to_hear(page, "The change hasn’t come into play")
    assert "Not solved." in spoken(page)[-1]
    page.locator("#language").press("u")
    expect(page.locator(".lv-count")).to_contain_text("2 of")
    for _ in moves:
        page.locator("#undo").press("Enter")
    wait_to_hear(page, "Undone. 0 of")
    assert page.evaluate(order) == moves


@pytest.mark.slow
def test_axe_finds_nothing_serious_in_a_verdict_a_run_a_warning_and_a_level(open_page, served):
    for kind in ("raft-safe", "history"):
        page = listening(open_page, f"/practice/{kind}?seed=1")
        answer(page, key_of(page, served)["mistakes"][0]["response"])
        nothing_serious_in_any_theme(page, "#drill")
        page.get_by_role("button", name="See this rule fail").first.click()
        page.locator(".pq-run input").press("End")
        nothing_serious_in_any_theme(page, ".pq-run")
    page = listening(open_page, "/exam")
    nothing_serious_in_any_theme(page, "#exam")
    page.locator("#start").click()
    page.wait_for_selector(".pq-submit")
    leave_seconds(page, 100)
    page.wait_for_selector(".pr-warning[open]")
    nothing_serious_in_any_theme(page, ".pr-warning")
    page = listening(open_page, "/practice/rules/tired-of-waiting")
    page.locator("[data-verdict=unsafe]").click()
    page.get_by_text("All moves as a list").click()
    nothing_serious_in_any_theme(page, "#level")


@pytest.mark.slow
@pytest.mark.parametrize("size", [(342, 192), MAGNIFIED])
def test_at_400_percent_a_board_is_not_cut_off(open_page, size):
    page = listening(open_page, "/practice/raft-append?seed=1", size)
    board = page.locator(".pq-board")
    expect(board).to_contain_text("prevLogTerm = ")
    assert board.evaluate("el => el.offsetWidth <= el.closest('.pq-pictures').clientWidth")
