"""The mock exam: its topics, its time and its results."""

import re

import pytest

from tests.people.practising import SITTING, answer, expect_reading_from, leave_seconds, listening, opened
from tests.people.spoken import wait_to_hear
from tests.simulated.expect import expect


@pytest.mark.basic
def test_the_exam_survives_a_reload_and_ends_when_time_is_up(open_page):
    page = opened(open_page, "/exam")
    page.locator("#start").click()
    page.wait_for_selector(".pq-submit")
    stored = page.evaluate("JSON.parse(sessionStorage['quorumscope.exam.sitting'])")
    answer(page, stored["sheets"][0]["key"]["response"])
    page.reload()
    expect(page.get_by_role("button", name="Question 1, answered")).to_be_visible()
    expect(page.locator(".pq-verdict")).to_have_count(0)
    page.evaluate("deadline => { Date.now = () => deadline; }", stored["deadline"])
    expect(page.locator("#result")).to_have_text("1 of 12 right")
    page.reload()
    expect(page.locator("#results li")).to_have_text([re.compile("1 of 12")])


def test_continue_asks_before_it_hands_in(open_page):
    page = opened(open_page, "/exam")
    page.locator("#start").click()
    page.wait_for_selector(".pq-submit")
    page.evaluate("""() => {
      const sitting = JSON.parse(sessionStorage['quorumscope.exam.sitting']);
      const responses = sitting.sheets.map(it => it.key.response);
      sessionStorage['quorumscope.exam.sitting'] = JSON.stringify({...sitting, responses, at: 10});
    }""")
    page.reload()
    for choice in (None, "Check my answers first", "Hand in"):
        page.get_by_role("button", name="Continue").click()
        if choice:
            page.get_by_role("dialog", name="Hand in now?").get_by_role("button", name=choice).click()
    expect(page.locator("#result")).to_have_text("12 of 12 right")


def test_the_exam_keeps_selections_and_marks_what_was_not_answered(open_page):
    page = opened(open_page, "/exam")
    page.locator("#start").click()
    page.wait_for_selector(".pq-submit")
    key = page.evaluate("JSON.parse(sessionStorage['quorumscope.exam.sitting']).sheets[0].key")
    for field, options in key["response"].items():
        for option in options:
            page.locator(f'[data-field="{field}"][data-option="{option}"]').first.click()
    page.get_by_role("button", name="Question 2, open").click()
    page.locator("#hand-in").click()
    expect(page.locator("#exam")).to_contain_text("11 questions have not been fully answered")
    page.locator("#hand-in").click()
    expect(page.locator("#topics li").first).to_have_text("Raft 1 of 4 right, 3 not answered")
    expect(page.locator(".pq-outcome")).to_contain_text("Not answered.")
    expect(page.locator(".pq-option.right")).to_have_count(0)
    expect(page.get_by_role("button", name="Question 2, not answered")).to_be_visible()


def test_the_exam_asks_its_topics_and_without_any_twelve_questions(open_page):
    page = listening(open_page, "/exam")
    expect(page.locator("#exam")).to_contain_text("12 questions")
    expect(page.get_by_label("Normal: 20 minutes")).to_be_checked()
    page.get_by_label("Time and order").check()
    page.reload()
    expect(page.locator("#exam")).to_contain_text("16 questions")
    while page.locator("[name=topic]:checked").count():
        page.locator("[name=topic]:checked").first.click()
    page.locator("#start").click()
    wait_to_hear(page, "Choose at least one topic.")
    page.get_by_label("Paxos").check()
    expect(page.get_by_label("Normal: 4 minutes")).to_be_checked()
    page.locator("#start").click()
    page.wait_for_selector(".pq-prompt")
    assert page.evaluate(f"{SITTING}.sheets.map(it => it.kind)") == ["paxos-value", "paxos-possible"]


def test_handing_in_says_the_score_and_reading_goes_on_from_it(open_page):
    page = listening(open_page, "/exam?topics=paxos")
    page.locator("#start").press("Enter")
    for _ in range(2):
        page.locator("#hand-in").press("Enter")
    wait_to_hear(page, "0 of 2 right. Time allowed: 4 minutes")
    expect_reading_from(page, "#result")


def test_the_exam_warns_and_can_be_extended_again_and_again(open_page):
    page = listening(open_page, "/exam?time=1.5")
    expect(page.get_by_role("radio", name="30 minutes")).to_be_checked()
    page.locator("#start").press("Enter")
    wait_to_hear(page, "Question 1 of 12")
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
