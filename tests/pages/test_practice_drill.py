"""Practice as a learner uses it: mistakes, the day's goal, sessions and a plan for an exam."""

import json
import re

import pytest

from app.learn.practice.registry import KINDS
from tests.people.practising import A_DAY_LATER, AFTER_RAFT, answer, key_of, next_question, opened
from tests.simulated.expect import expect


@pytest.mark.basic
def test_a_wrong_rule_is_named_played_and_remembered(open_page, served):
    page = opened(open_page, "/practice", script=AFTER_RAFT + "Math.random = (n => () => (++n % 97) / 97)(0)")
    answer(page, key_of(page, served)["mistakes"][0]["response"])
    expect(page.locator(".pq-verdict")).to_contain_text("You compared the lengths of the logs.")
    expect(page.locator(".pq-verdict")).to_be_focused()
    asked = page.locator(".pq-board .board-cell").all_text_contents()
    page.get_by_role("button", name="See this rule fail").first.click()  # several rules may fit the answer
    expect(page.locator(".pq-run .pq-board")).to_be_visible()
    page.locator(".pq-run input").press("End")
    expect(page.locator(".pq-run .pq-board svg")).to_contain_text(re.compile("leader|candidate"))
    page.locator(".pq-run input").press("Home")
    cells = page.locator(".pq-run .board-cell")
    expect(cells).to_have_count(len(asked))
    assert sorted(cells.all_text_contents()) == sorted(asked)  # a cell that returns is drawn last
    page.get_by_role("button", name="Back to the question").click()
    expect(page.get_by_role("button", name="See this rule fail").first).to_be_focused()
    expect(page.get_by_role("link", name="Go to the lesson")).to_have_attribute(
        "href", re.compile("^/lessons/raft-")
    )
    page.reload()
    expect(page.locator(".pq-verdict")).to_contain_text("You compared the lengths of the logs.")
    expect(page.locator("[data-skill=raft-electable]")).to_contain_text(re.compile("Shaky.*longer log", re.S))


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


def test_the_days_goal_ends_a_skill_until_tomorrow(open_page, served):
    page = opened(open_page, "/practice", script=AFTER_RAFT)
    for _ in range(5):
        expect(page.locator("#skill")).to_contain_text("Who can be elected?")
        answer(page, key_of(page, served)["response"])
        next_question(page)
    expect(page.locator("#skill")).to_contain_text("What does the follower do?")
    expect(page.locator("[data-skill=raft-electable]")).to_contain_text("Due tomorrow")
    page.evaluate(A_DAY_LATER)
    page.goto("/")
    expect(page.get_by_role("link", name="Review 1 skill is due today.")).to_be_visible()
    page.goto("/practice?again")
    expect(page.locator("#plan")).to_have_text("Still needed for this skill today: 5 right answers")
    expect(page.locator("#skill")).to_contain_text("Who can be elected?")
    expect(page.locator("[data-skill] .pr-plan").filter(has_text="of 15 points")).to_have_count(1)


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


def test_the_next_day_begins_with_advice_and_a_short_session(open_page, served):
    page = opened(open_page, "/practice/paxos-value")
    answer(page, key_of(page, served)["response"])
    page.goto("/practice/raft-safe?seed=0")
    page.wait_for_selector(".pq-submit")
    answer(page, key_of(page, served)["mistakes"][0]["response"])
    page.evaluate(A_DAY_LATER)
    page.goto("/practice")
    page.wait_for_selector(".pq-submit")
    expect(page.locator("#advice")).to_contain_text("check for a mistake you may be making: “An")
    expect(page.locator("#advice")).to_be_visible()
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


def test_a_plan_with_no_question_to_spare_promises_no_mastery(open_page):
    page = opened(open_page, "/practice")
    page.get_by_role("button", name="Plan for an exam").click()
    for topic in ("Raft", "Paxos", "2PC, 3PC", "ZAB", "ZooKeeper", "Quorum", "Kafka"):
        page.get_by_label(topic, exact=True).uncheck()
    outlook = page.locator("#planner .pr-status")
    expect(outlook).to_contain_text(re.compile("60 questions in total.*at least 60 correct answers"))


def test_a_plan_for_an_exam_has_its_topics_and_its_session_goes_on_after_a_break(open_page, served):
    page = opened(open_page, "/practice")
    page.get_by_role("button", name="Plan for an exam").click()
    expect(page.get_by_role("button", name="Start today's session")).to_be_visible()
    page.get_by_label("Date of the exam").fill("2020-01-01")
    expect(page.locator("#planner .pr-error")).to_contain_text("Choose a date")
    page.get_by_label("Date of the exam").fill(page.get_by_label("Date of the exam").get_attribute("value"))
    expect(page.locator("#planner").locator("[type=checkbox]:not(:checked)")).to_have_count(0)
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
    page.goto("/")
    expect(page.get_by_role("link", name="Review Your exam is in 3 days")).to_be_visible()
    page.goto("/practice?later")
    expect(page.locator("#today")).to_contain_text(re.compile("1 of 10 answered.*Exam in 3 days", re.S))
    expect(page.locator("#skill")).to_contain_text("Paxos")
    expect(page.locator("#skill")).not_to_have_text(first)
    for skill, answered in (("raft-safe", 1), ("paxos-value", 2)):  # Only Paxos is in the plan.
        page.locator(f'[data-skill="{skill}"] .pr-topic a').click()
        page.wait_for_url(f"**/{skill}")
        page.wait_for_selector(".pq-submit")
        answer(page, key_of(page, served)["response"])
        expect(page.locator("#today")).to_contain_text(f"{answered} of 10 answered")


def test_rules_that_fit_one_answer_are_not_said_to_have_been_used(open_page):
    page = open_page("/practice/mistakes", ready=False)
    expect(page.locator("#none")).to_be_visible()
    page.evaluate("""() => {
      const items = [...document.querySelectorAll('[data-skill="raft-electable"] li')].slice(0, 2);
      const rules = Object.fromEntries(items.map(it => [it.dataset.rule, {count: 1, seed: 5, generator: 2}]));
      localStorage['quorumscope.progress.mistakes:raft-electable'] = JSON.stringify({rules});
    }""")
    page.reload()
    expect(page.locator(".pr-state:visible")).to_contain_text(["matches 1 of your answers"] * 2)
    expect(page.get_by_text("An answer can match several rules")).to_be_visible()


def test_the_legend_explains_only_cells_that_are_on_the_board(open_page):
    page = opened(open_page, "/practice/kafka-truncate?seed=1856&generator=2&play=first-answer")
    page.locator(".pq-run input").press("Home")
    samples = page.locator(".pq-run .pq-sample:visible")
    expect(samples).to_have_count(0)
    page.locator(".pq-run input").press("End")
    expect(samples).to_have_text(["54"])
