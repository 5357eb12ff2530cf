"""Finding things: the search, definitions in place, the glossary and the paths through the course."""

import asyncio
import re

from app.learn.glossary.entries import sources
from tests.browser.sizes import PHONE
from tests.people.moves import to_screen
from tests.simulated.expect import expect

RESULTS = "[data-state=ready] .se-result"


def withhold(page, pattern="/search/.*json"):
    """These parts of the index never come."""
    page.link.routes[pattern] = lambda _: asyncio.Event().wait()


def test_a_key_opens_the_search_and_a_result_opens_its_step(open_page):
    page = open_page("/lessons/saga")
    page.locator(".defined").first.wait_for()
    page.keyboard.type("/split vote")  # at once, and “l”, “p” and “t” are keys of the lesson
    expect(page.locator("#search-field")).to_have_value("split vote")
    step = page.locator(f"{RESULTS}[href$='#same-moment']")
    expect(step.locator(".h-still")).to_be_visible()
    expect(page.locator("html")).to_have_attribute("data-theme", "light")
    page.keyboard.press("ArrowDown")
    expect(page.locator(RESULTS).first).to_be_focused()
    step.click()
    expect(page.locator("#card")).to_contain_text("at the same moment")


def test_an_address_holds_a_query_and_what_is_found_is_marked_and_leads_to_its_entry(open_page):
    """The queries share a page, because its index takes seconds to build."""
    page = open_page("/search?q=半数机制", PHONE, ready=False)
    field = page.locator("#search-field")
    expect(page.locator(RESULTS).first).to_contain_text("More than half")
    page.locator("#language").click()
    expect(page.locator(RESULTS).first).to_contain_text("超过一半的投票服务器")
    field.fill("<img src=x> pizza recipe")
    expect(page.locator(".se-status")).to_contain_text("没有找到与“<img src=x> pizza recipe”")
    expect(page.locator(".se-offers a.chip").first).to_be_visible()
    expect(page).to_have_url(re.compile("q=.*pizza"))
    page.locator("#language").click()

    field.fill("the longer log wins")
    titles = page.locator(f"{RESULTS} b", has_text=re.compile("The longer log wins$"))
    expect(titles).to_have_count(2)
    warnings = {it.partition(":")[0] for it in titles.all_inner_texts()}
    assert warnings == {"Known bug", "What if this were the rule"}

    field.fill("Kafka dropped ZooKeeper in 2.8")
    wrong = page.locator(RESULTS, has_text="Wrong claim: Kafka dropped ZooKeeper in 2.8")
    address = wrong.get_attribute("href")

    field.fill("why does nobody use three phase commit in production")
    answer = page.locator(f"{RESULTS}[href*='#question-']").first
    text = answer.locator(".se-text").inner_text()
    answer.click()  # it plays in place, and offers its entry
    page.locator(".se-source:visible").click()
    expect(page.locator(".gl-term details[open] > p").first).to_have_text(text)
    expect(page.locator(".gl-term details[open] > .run-frame")).to_be_visible()

    page.goto(address)
    claim = page.locator("#claim-kafka-dropped-zookeeper:target")
    expect(claim.locator("h3")).to_contain_text("Wrong claim:")
    expect(claim.locator(".gl-sources a").last).to_have_attribute("href", sources()["kafka-4"].url)


def test_a_sentence_of_a_scenario_opens_at_its_moment_where_a_panel_defines_its_terms(open_page):
    page = open_page("/open?scenario=10-leader-crash&say=2")
    expect(page.locator(".node.crashed")).to_have_count(1)
    expect(page.locator("#stage")).to_contain_text("crashes before the others hear of it")
    page.keyboard.press("p")
    page.locator("#panel .defined", has_text="votedFor").click()
    expect(page.locator(".gl-definition")).to_contain_text("could vote twice")
    page.keyboard.press("Escape")
    withhold(page)
    page.keyboard.press("Control+k")
    expect(page.locator("#search-field")).to_be_focused()


def test_a_term_in_a_lesson_opens_its_definition_and_the_lesson_stays(open_page):
    page = open_page("/lessons/raft-election", PHONE, locale="zh-CN")
    term = page.locator(".l-caption .defined").first
    term.press("Enter")
    expect(page.locator(".gl-definition")).to_contain_text(term.inner_text())
    expect(page.locator(".gl-definition")).to_be_visible()
    page.keyboard.press("ArrowRight")
    page.keyboard.press("Escape")
    expect(term).to_be_focused()
    expect(page.locator(".l-dot").first).to_have_attribute("aria-current", re.compile("."))


def test_the_glossary_is_filtered_by_any_name(open_page):
    page = open_page("/glossary", ready=False)
    page.locator("#filter").fill("Zombie-Leader")
    expect(page.locator(".gl-term:visible h3")).to_have_text(["deposed leader 旧领导者"])
    page.locator("#filter").fill("pizza")
    expect(page.locator("#none a")).to_have_attribute("href", "/search?q=pizza")
    withhold(page)
    page.keyboard.press("Enter")
    expect(page.locator("#search-field")).to_have_value("pizza")


def test_terms_are_found_while_the_rest_is_on_its_way_and_the_query_is_kept(open_page):
    page = open_page("/tools", ready=False)
    withhold(page, "/search/questions.json")
    page.locator("#theme:enabled").wait_for(state="attached")
    page.keyboard.type("/whats a term")
    expect(page.locator(".se-status")).to_contain_text("Only terms are available so far")
    page.locator(".se-result[href$='#term-term']").click()
    page.locator("#filter:enabled").wait_for()
    page.locator("#theme:enabled").wait_for(state="attached")  # from then on the page hears keys
    page.keyboard.press("/")
    expect(page.locator("#search-field")).to_have_value("whats a term")


def test_a_path_leads_from_lesson_to_lesson(open_page):
    page = open_page("/lessons", ready=False)
    expect(page.locator("[data-path=short] .le-left")).to_contain_text("lessons")
    page.locator("[data-path=short] summary").click()
    page.locator("[data-path=short] [data-stop=one-or-many]").click()
    page.wait_for_selector(".ready .node")
    page.goto(page.url.partition("?")[0])  # as after a challenge
    page.wait_for_selector(".ready .node")
    page.locator(".l-path button").click()
    for step in page.locator(".l-dot").all()[1:]:  # a step that is skipped leaves the lesson open
        step.click()
    to_screen(page, "ending")
    expect(page.locator("a#next")).to_have_attribute("href", "/lessons/transfer?path=short")
    page.locator(".top-crumb").click()
    expect(page.locator("[data-path=short] [data-stop=one-or-many]")).to_have_class("done")
    expect(page.locator("[data-path=short] .le-go")).to_have_text("Continue")
