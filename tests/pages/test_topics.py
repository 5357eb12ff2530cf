"""The topics' pages: a rule's run plays with one press."""

import pytest

from app.learn.topics.source import topics
from app.sim.scenario import shipped_scenario
from tests.people.controls import text_of
from tests.simulated.expect import expect


def test_one_press_plays_the_run_without_a_rule(open_page):
    raft = topics()["raft"]
    page = open_page(raft.address, ready=False)
    expect(page.locator("#print")).to_be_enabled()
    for id in ("up-to-date", "one-vote"):
        rule, link = raft.rule[id], page.locator(f"#rule-{id} a")
        link.click()
        expect(page.locator("#run-title")).to_contain_text(rule.name["en"])
        expect(page.locator(f"#player[data-run='{rule.run}'] .node .body").first).to_be_visible()
        if id == "one-vote":
            last = shipped_scenario(rule.run).config.script[-1].say
            expect(page.locator(".is-harmed")).to_have_count(0)
            page.locator(".f-scrub").fill("1000")
            expect(page.locator(".f-words")).to_have_text(last["en"])
            expect(page.locator(".tp-told li")).to_have_text(["c1 saved x = 1", "c2 found no x"])
            expect(page.locator("#player .node.leads")).to_have_count(2)
        page.keyboard.press("Escape")
        expect(link).to_be_focused()
    page.locator("#language").click()
    expect(page.locator(".tp-question")).to_have_text(raft.question["zh"])


def test_zookeepers_runs_show_the_tree_and_the_answers_in_the_order_asked(open_page):
    page = open_page("/topics/zookeeper", ready=False)
    expect(page.locator("#print")).to_be_enabled()
    page.locator("#rule-fifo a").click()
    page.wait_for_selector("#player[data-run] .zt")
    page.locator(".f-scrub").fill("1000")
    expect(page.locator(".tp-told li")).to_have_text(["c1 saved /a = new", "c1 read /a = old"])


@pytest.mark.parametrize(
    ("name", "answers", "evidence"),
    [
        ("cap", ["c1 saved x = 1", "c2 saved x = 2", "c1 read x = 1"], "value: x=1"),
        ("paxos", ["c2 told: blue is chosen", "c1 told: red is chosen"], text_of("board.paxos.chosen.short")),
    ],
)
def test_answers_stand_in_the_order_in_which_they_came(open_page, name, answers, evidence):
    topic = topics()[name]
    page = open_page(topic.address, ready=False)
    expect(page.locator("#print")).to_be_enabled()
    page.locator(f"#rule-{[*topic.rule][1]} a").click()
    page.locator(".f-scrub").fill("1000")
    expect(page.locator(".tp-told li")).to_have_text(answers)
    expect(page.locator(".is-harmed")).to_have_text(answers[-1])
    expect(page.locator("#player .stage-svg")).to_contain_text(evidence)
