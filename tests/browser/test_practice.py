"""Practice and the timed exam, as a learner uses them."""

import json
import re

import pytest
from playwright.sync_api import expect

from app.learn.practice.registry import KINDS
from tests.browser.sizes import PHONE, viewport

A_DAY_LATER = """() => {
  for (const key of Object.keys(localStorage).filter(key => key.includes('.skill:'))) {
    const skill = JSON.parse(localStorage[key]);
    localStorage[key] = JSON.stringify({...skill, day: skill.day - 1, due: skill.due - 1});
  }
}"""


def with_progress(records):
    """Return a script that stores these records, by their task ids, unless they are there."""
    return "".join(
        f"localStorage['quorumscope.progress.{id}'] ??= {json.dumps(json.dumps(it))};"
        for id, it in records.items()
    )


AFTER_RAFT = with_progress({"lesson:raft-replication": {"far": 10}})


def opened(open_page, path, **options):
    page = open_page(path, PHONE, ready=False, **options)
    page.wait_for_selector(".pq-prompt:visible, #start, #choice:visible")
    return page


def key_of(page, served):
    shown = page.evaluate("history.state.practice")
    address = f"/api/practice/{shown['kind']}/{shown['seed']}?generator={shown.get('generator') or 1}"
    return served.http.get(address).json()["key"]


def give(page, field, value):
    """Select an option, type in a blank, or else move the cut."""
    button, blank = f'[data-field="{field}"][data-option="{value}"]', f'input[data-field="{field}"]'
    page.locator(f"{button}, {blank}, .pd-handle").first.wait_for()
    if page.locator(button).count():
        page.locator(button).first.click()
    elif page.locator(blank).count():
        page.locator(blank).fill(value)
    else:
        for handle, events in zip(page.locator(".pd-handle").all(), re.findall(r"\d+", value), strict=True):
            for key in ["Home", *["ArrowRight"] * int(events)]:
                handle.press(key)


def answer(page, response):
    for field, values in response.items():
        for value in values:
            give(page, field, value)
    for _ in range(1 if all(response.values()) else 2):
        page.locator(".pq-submit button").click()


def next_question(page):
    page.locator("#next").click()
    page.wait_for_selector(".pq-submit")


def test_a_wrong_rule_is_named_played_and_remembered(open_page, served):
    page = opened(open_page, "/practice", script=AFTER_RAFT + "Math.random = (n => () => (++n % 97) / 97)(0)")
    answer(page, key_of(page, served)["mistakes"][0]["response"])
    expect(page.locator(".pq-verdict")).to_contain_text("You compared the lengths of the logs.")
    expect(page.locator(".pq-verdict")).to_be_focused()
    assert page.evaluate("document.documentElement.scrollWidth") <= PHONE[0]
    asked = page.locator(".pq-board .board-cell").all_text_contents()
    page.get_by_role("button", name="See this rule fail").first.click()  # several rules may fit the answer
    expect(page.locator(".pq-run .pq-board")).to_be_in_viewport(ratio=0.9)
    page.locator(".pq-run input").press("End")
    expect(page.locator(".pq-run .pq-board svg")).to_contain_text(re.compile("leader|candidate"))
    page.locator(".pq-run input").press("Home")
    cells = page.locator(".pq-run .board-cell")
    expect(cells).to_have_count(len(asked))
    assert sorted(cells.all_text_contents()) == sorted(asked)  # a cell that returns is drawn last
    page.get_by_role("button", name="Back to the question").click()
    expect(page.get_by_role("button", name="See this rule fail").first).to_be_focused()
    page.get_by_role("link", name="Go to the lesson").click()
    page.wait_for_selector("body.ready .l-caption")
    page.go_back()
    expect(page.locator(".pq-verdict")).to_contain_text("You compared the lengths of the logs.")
    expect(page.locator("[data-skill=raft-electable]")).to_contain_text(re.compile("Shaky.*longer log", re.S))


@pytest.mark.slow
def test_a_repeated_mistake_unfolds_the_solution_and_its_clearing_is_told(open_page, served):
    page = opened(open_page, "/practice/raft-electable?seed=0")
    page.evaluate(
        "localStorage['quorumscope.progress.skill:raft-electable'] = JSON.stringify({answered: 9})"
    )  # a beginner's first questions would try each rule in turn
    page.evaluate("Math.random = (n => () => (++n % 97) / 200)(0)")  # below 0.5, questions aim at the mistake
    first = key_of(page, served)["mistakes"][0]
    answer(page, first["response"])
    expect(page.locator(".pq-legend")).to_contain_text("Thick borders")
    expect(page.locator(".pq-verdict li").first).to_be_hidden()
    row = page.locator(".pq-row:has(.pq-state)").first
    outer, word = row.bounding_box(), row.locator(".pq-state").bounding_box()
    assert word["y"] + word["height"] <= outer["y"] + outer["height"] - 2
    next_question(page)
    answer(
        page, next(it for it in key_of(page, served)["mistakes"] if it["rule"] == first["rule"])["response"]
    )
    expect(page.locator(".pq-verdict li").first).to_be_visible()
    for note in ["answer 1 more question where that rule would give the wrong answer", "Mistake cleared"]:
        next_question(page)
        answer(page, key_of(page, served)["response"])
        expect(page.locator(".pr-note").first).to_contain_text(note)
    next_question(page)
    answer(page, key_of(page, served)["response"])
    expect(page.locator(".pq-verdict")).not_to_contain_text("Mistake cleared")


@pytest.mark.slow
def test_a_right_answer_that_does_not_test_a_mistake_says_so(open_page, served):
    keys = (
        (seed, served.http.get(f"/api/practice/raft-electable/{seed}").json()["key"]) for seed in range(99)
    )
    rule = KINDS["raft-electable"].rules[0].name
    seed, key = next(it for it in keys if rule not in [mistake["rule"] for mistake in it[1]["mistakes"]])
    skill = json.dumps({"answered": 9, "suspected": {rule: 1}})
    script = f"localStorage['quorumscope.progress.skill:raft-electable'] = '{skill}'"
    page = opened(open_page, f"/practice/raft-electable?seed={seed}", script=script)
    answer(page, key["response"])
    expect(page.locator(".pr-note").first).to_contain_text("wrong answer. That was not the case")


@pytest.mark.slow
def test_a_plan_with_no_question_to_spare_promises_no_mastery(open_page):
    page = opened(open_page, "/practice")
    page.get_by_role("button", name="Plan for an exam").click()
    for topic in ("Raft", "Paxos", "2PC, 3PC", "ZAB", "ZooKeeper", "Quorum", "Kafka"):
        page.get_by_label(topic, exact=True).uncheck()
    outlook = page.locator("#planner .pr-status")
    expect(outlook).to_contain_text(re.compile("60 questions in total.*at least 60 correct answers"))


@pytest.mark.slow
def test_the_days_goal_ends_a_skill_until_tomorrow(open_page, served):
    page = opened(open_page, "/practice", script=AFTER_RAFT)
    for _ in range(5):
        expect(page.locator("#skill")).to_contain_text("Who can be elected?")
        answer(page, key_of(page, served)["response"])
        next_question(page)
    expect(page.locator("#skill")).to_contain_text("What does the follower do?")
    expect(page.locator("[data-skill=raft-electable]")).to_contain_text("Due tomorrow")
    page.evaluate(A_DAY_LATER)
    page.goto(f"{served.address}/")
    expect(page.get_by_role("link", name="Review 1 skill is due today.")).to_be_in_viewport()
    page.goto(f"{served.address}/practice?again")
    expect(page.locator("#plan")).to_have_text("Still needed for this skill today: 5 right answers")
    expect(page.locator("#skill")).to_contain_text("Who can be elected?")
    expect(page.locator("[data-skill] .pr-plan").filter(has_text="of 15 points")).to_have_count(1)


@pytest.mark.slow
def test_a_link_by_keyboard_and_in_the_other_language(open_page, served):
    page = opened(open_page, "/practice/paxos-value?seed=3")
    (value,) = served.http.get("/api/practice/paxos-value/3").json()["key"]["response"]["value"]
    page.locator(".pq-submit button").press("Enter")
    expect(page.locator(".pq-submit")).to_contain_text("Choose an answer first.")
    page.locator(f"[data-option={value}]").first.press("Space")
    page.locator("#language").click()
    expect(page.locator(".pq-status")).to_have_text(f"已选：{value}")
    page.locator(".pq-submit button").press("Enter")
    expect(page.locator(".pq-outcome")).to_contain_text("答对了")


@pytest.mark.slow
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


@pytest.mark.slow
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


@pytest.mark.slow
def test_none_is_an_answer_with_a_button(open_page, served):
    page = opened(open_page, "/practice/zab-sync?seed=572214")
    none, write = page.get_by_role("button", name="None of them"), page.locator("button.pq-spot").first
    none.click()
    write.click()
    expect(none).to_have_attribute("aria-pressed", "false")
    none.click()
    expect(write).to_have_attribute("aria-pressed", "false")
    answer(page, {field: it for field, it in key_of(page, served)["response"].items() if it})
    expect(page.locator(".pq-outcome")).to_contain_text("Right.")
    expect(none).to_have_class(re.compile(r"\bright\b"))


@pytest.mark.slow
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


@pytest.mark.slow
def test_the_next_day_begins_with_advice_and_a_short_session(open_page, served):
    page = opened(open_page, "/practice/paxos-value")
    answer(page, key_of(page, served)["response"])
    page.goto(f"{served.address}/practice/raft-safe?seed=0")
    page.wait_for_selector(".pq-submit")
    answer(page, key_of(page, served)["mistakes"][0]["response"])
    page.evaluate(A_DAY_LATER)
    page.goto(f"{served.address}/practice")
    page.wait_for_selector(".pq-submit")
    expect(page.locator("#advice")).to_contain_text("check for a mistake you may be making: “An")
    expect(page.locator("#advice")).to_be_in_viewport()
    page.get_by_role("button", name="Today's session: 4 questions").click()
    for number, topic in enumerate(["Raft", "Paxos", "Raft", "Paxos"]):
        if number:
            next_question(page)
        expect(page.locator("#advice")).to_contain_text(f"{number} of 4 answered")
        expect(page.locator("#skill")).to_contain_text(topic)
        answer(page, key_of(page, served)["response"])
    expect(page.locator("#advice")).to_have_text("Done for today: 4 of 4 right")
    page.locator(".pq-verdict").get_by_role("link", name="Your mistakes").click()
    expect(page.locator(".pr-mistakes li:visible h3").first).to_contain_text("Wrong: An")
    expect(page.locator(".pr-mistakes section:visible")).to_have_count(1)
    page.get_by_role("link", name="See this rule fail").first.click()
    expect(page.locator(".pq-transport")).to_be_visible()


@pytest.mark.slow
def test_a_plan_for_an_exam_has_its_topics_and_its_session_goes_on_after_a_break(open_page, served):
    page = opened(open_page, "/practice")
    page.get_by_role("button", name="Plan for an exam").click()
    page.set_viewport_size(viewport(PHONE))
    expect(page.get_by_role("button", name="Start today's session")).to_be_in_viewport()
    page.get_by_label("Date of the exam").fill("2020-01-01")
    expect(page.locator("#planner .pr-error")).to_contain_text("Choose a date")
    page.get_by_label("Date of the exam").fill(page.get_by_label("Date of the exam").get_attribute("value"))
    expect(page.locator("#planner").get_by_role("checkbox", checked=False)).to_have_count(0)
    for topic in ("Raft", "2PC, 3PC", "ZAB", "ZooKeeper", "Quorum", "Time and order", "Kafka"):
        page.get_by_label(topic, exact=True).uncheck()
    page.get_by_label("10", exact=True).check()
    expect(page.locator(".pr-days li")).to_contain_text(
        ["10 questions on Paxos", "Tomorrow", "Your mistakes"]
    )
    page.get_by_role("button", name="Start today's session").click()
    expect(page.locator("#skill")).to_contain_text("Paxos")
    first = page.locator("#skill").inner_text()
    answer(page, key_of(page, served)["response"])
    page.goto(f"{served.address}/")
    expect(page.get_by_role("link", name="Review Your exam is in 3 days")).to_be_visible()
    page.goto(f"{served.address}/practice?later")
    expect(page.locator("#today")).to_contain_text(re.compile("1 of 10 answered.*Exam in 3 days", re.S))
    expect(page.locator("#skill")).to_contain_text("Paxos")
    expect(page.locator("#skill")).not_to_have_text(first)
    for skill, answered in (("raft-safe", 1), ("paxos-value", 2)):  # Only Paxos is in the plan.
        page.locator(f'[data-skill="{skill}"] .pr-topic a').click()
        page.wait_for_url(f"**/{skill}")
        page.wait_for_selector(".pq-submit")
        answer(page, key_of(page, served)["response"])
        expect(page.locator("#today")).to_contain_text(f"{answered} of 10 answered")


@pytest.mark.slow
def test_rules_that_fit_one_answer_are_not_said_to_have_been_used(open_page):
    page = open_page("/practice/mistakes", ready=False)
    expect(page.locator("#none")).to_be_visible()
    page.evaluate("""async () => {
      const {progress} = await import('/static/js/learn/progress/store.js');
      const items = [...document.querySelectorAll('[data-skill="raft-electable"] li')].slice(0, 2);
      const rules = Object.fromEntries(items.map(it => [it.dataset.rule, {count: 1, seed: 5, generator: 2}]));
      progress.note('mistakes', 'raft-electable', {rules});
    }""")
    page.reload()
    expect(page.locator(".pr-state:visible")).to_contain_text(["matches 1 of your answers"] * 2)
    expect(page.get_by_text("An answer can match several rules")).to_be_visible()


@pytest.mark.slow
def test_the_tick_of_a_long_log_covers_no_entry(open_page):
    page = opened(open_page, "/practice/raft-electable#own=" + "1+" * 12)
    row = page.locator("#own-answer button.pq-row")
    outer, cell = row.bounding_box(), page.locator("#own-answer .board-cell").last.bounding_box()
    assert cell["x"] + cell["width"] + 24 <= outer["x"] + outer["width"]


def test_the_legend_explains_only_cells_that_are_on_the_board(open_page):
    page = opened(open_page, "/practice/kafka-truncate?seed=1856&generator=2&play=first-answer")
    page.locator(".pq-run input").press("Home")
    samples = page.locator(".pq-run .pq-sample:visible")
    expect(samples).to_have_count(0)
    page.locator(".pq-run input").press("End")
    expect(samples).to_have_text(["54"])
