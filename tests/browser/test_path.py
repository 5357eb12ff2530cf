"""A path tells its lessons as one argument."""

import pytest
from playwright.sync_api import expect

from app.learn.lessons.paths import paths
from app.learn.topics.source import topics
from app.texts import catalogue
from tests.browser.pages import barriers
from tests.browser.test_lessons import having_read, lesson
from tests.people.controls import from_menu
from tests.people.held import on_lesson, on_plan
from tests.people.moves import to_screen


def test_a_path_opens_with_the_problem_leaves_out_steps_and_ends_with_the_rules(open_page):
    page = lesson(open_page, "/lessons/3pc-partition?path=short", script=having_read("3pc-partition", far=6))
    expect(page.locator(".l-path h2")).to_have_text(paths()["short"]["3pc"][1].en[0])
    assert not barriers(page)
    page.keyboard.press("ArrowRight")
    expect(page.locator(".l-path")).to_have_count(0)
    assert page.url.endswith("#assumption")
    expect(page.locator(".l-dot")).to_have_count(9)
    page.locator(".l-dot").nth(7).click()
    page.keyboard.press("ArrowLeft")
    page.wait_for_url("**#healed")
    page.locator("#next").click()
    page.wait_for_url("**#dilemma")
    to_screen(page, "ending")
    page.locator("a#next").click()
    rules = [rule.name["en"] for rule in topics()["3pc"].rule.values()]
    expect(page.locator(".l-path summary")).to_have_text(rules)
    expect(page.locator(".l-path .primary")).to_have_attribute("href", "/topics/3pc#predict")
    page.keyboard.press("Escape")
    expect(page.locator("#to-challenge")).to_have_attribute("href", "#only-slow")
    page.locator("#left-out").click()
    expect(page.locator(".l-dot")).to_have_count(11)
    page.locator(".top-crumb").click()
    expect(page.locator("[data-stop='3pc-partition']")).to_have_class("done")
    expect(page.locator("[data-lesson='3pc-partition'].done")).to_have_count(0)


@pytest.mark.slow
def test_a_topic_closes_with_a_prediction_that_leads_to_the_next_lesson(open_page):
    asked = topics()["3pc"].prediction
    page = lesson(open_page, "/lessons/3pc-partition?path=short#path.rules")
    page.locator(".l-path .primary").click()
    page.wait_for_selector("#player[data-run]")
    page.locator(".f-scrub").fill("1000")
    expect(page.locator(".f-words")).to_have_text(asked.question["en"])
    expect(page.locator(".tp-balances span")).to_have_text(["A: 5000 → 4000?", "B: 5000 → 6000?"])
    expect(page.locator(".is-harmed")).to_have_count(0)
    assert not barriers(page)
    page.locator("#prediction button").first.press("Enter")
    expect(page.locator("#prediction button").nth(asked.answer)).to_contain_text("✓")
    expect(page.locator("#prediction p")).to_have_text(catalogue("en", "topics")["topics.predict.wrong"])
    page.locator("#prediction .primary").click()
    page.wait_for_url("**/lessons/paxos-parliament?path=short*")


@pytest.mark.slow
def test_on_the_wall_each_client_stands_on_its_own_side_of_the_cut(open_page, served):
    held = on_lesson(open_page, served, "cap", "split")
    wall = held.projector()
    wall.set_viewport_size({"width": 1366, "height": 768})  # both upper corners are on one side
    held.lead.keyboard.press("PageDown")
    expect(wall.locator(".links line.bar")).to_have_count(1)
    expect(wall.locator(".links .belongs")).to_have_count(0)


@pytest.mark.slow
def test_so_it_does_in_a_vote_on_a_scenario(open_page, served):
    vote = {"kind": "question", "minutes": 3, "ask": "choices", "text": {"en": "What does it give up?"}}
    vote |= {"choices": [{"en": "C"}, {"en": "A"}], "scenario": "split-cart", "at": "10ms"}
    wall = on_plan(open_page, served, vote).projector()
    wall.set_viewport_size({"width": 1366, "height": 768})
    expect(wall.locator(".links line.bar")).to_have_count(1)
    expect(wall.locator(".links .belongs")).to_have_count(0)


@pytest.mark.slow
def test_a_lesson_that_cannot_be_loaded_keeps_saying_so(browser, served):
    with browser.new_page(locale="en-GB") as page:
        page.route("**/api/lessons/two-phases", lambda route: route.fulfill(status=500))
        page.goto(f"{served.address}/lessons/two-phases")
        expect(page.locator("#opening")).not_to_have_text(catalogue("en", "lessons")["lesson.loading"])
        from_menu(page, "中文")
        expect(page.locator("#title")).to_contain_text("提交")
        assert page.inner_text("#opening") != catalogue("zh", "lessons")["lesson.loading"]
