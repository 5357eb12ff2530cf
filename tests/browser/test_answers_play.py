"""An opened answer plays its run in place: in the glossary, in the search and under a correction."""

import re
from urllib.parse import quote

import pytest
from playwright.sync_api import expect

from app.learn.glossary.entries import questions
from app.sim.scenario import shipped_scenario
from tests.browser.sizes import PHONE

FRAME = ".run-frame iframe"
LOADED = "performance.getEntriesByType('resource').map(it => it.name).join(' ')"
CRASH = next(it for it in questions() if it.run == "10-leader-crash")
TAUGHT = next(it for it in questions() if it.step.startswith("raft-election#") and not it.run)


def sentences(scenario, lang="en"):
    return [step.say[lang] for step in shipped_scenario(scenario).config.script if step.say]


def words(page):
    return page.frame_locator(FRAME).locator(".ready .e-words")


def test_an_answer_plays_from_its_first_sentence_and_leads_to_the_room_at_that_moment(open_page):
    page = open_page("/glossary", PHONE, ready=False)
    page.locator("#filter:enabled").wait_for()
    assert not re.search("embed|recording", page.evaluate(LOADED))
    page.locator(f"#question-{CRASH.id} summary").click()
    expect(words(page)).to_have_text(sentences(CRASH.run)[0])
    frame = page.frame_locator(FRAME)
    expect(frame.locator(".e-play")).to_have_attribute("title", "Pause")
    assert page.locator(FRAME).bounding_box()["width"] == PHONE[0]
    frame.locator(".e-play").click()
    page.keyboard.press("ArrowRight")
    expect(words(page)).to_have_text(sentences(CRASH.run)[1])
    with page.context.expect_page() as opened:
        frame.locator(".e-act").click()
    expect(opened.value.locator(".node.crashed")).to_have_count(1)
    opened.value.close()
    page.locator(f"#question-{TAUGHT.id} summary").click()
    expect(page.locator(FRAME)).to_have_attribute("src", re.compile("lesson=raft-election&from="))
    expect(words(page)).not_to_be_empty()
    page.locator(f"#question-{TAUGHT.id} summary").click()
    expect(page.locator(FRAME)).to_have_count(0)


@pytest.mark.slow
def test_a_link_to_an_answer_plays_it_in_the_language_and_theme_of_the_page(open_page):
    page = open_page(f"/glossary#question-{CRASH.id}", ready=False, motion="reduce")
    expect(words(page)).to_have_text(sentences(CRASH.run)[0])
    for button in ("#language", "#theme"):
        page.locator(button).dispatch_event("click")
    expect(words(page)).to_have_text(sentences(CRASH.run, "zh")[0])
    expect(page.frame_locator(FRAME).locator("html")).to_have_attribute("data-theme", "dark")


@pytest.mark.slow
def test_a_result_plays_in_the_open_dialog_until_the_query_changes(open_page):
    page = open_page("/tools", ready=False)
    page.locator("#theme:enabled").wait_for(state="attached")
    page.keyboard.press("/")
    page.locator("#search-field").fill(CRASH.question["en"])
    result = page.locator(f"[data-state=ready] .se-result[href$='#question-{CRASH.id}']")
    result.press("Enter")
    expect(words(page)).to_have_text(sentences(CRASH.run)[0])
    expect(result).to_have_attribute("aria-expanded", "true")
    expect(page.locator(".se-source:visible")).to_have_attribute("href", f"/glossary#question-{CRASH.id}")
    page.keyboard.type("s")
    expect(page.locator(FRAME)).to_have_count(0)


@pytest.mark.slow
def test_a_scenario_that_was_found_plays_from_the_sentence_that_matches(open_page):
    query = quote("y = 8 in its own log, crashes before others hear")
    page = open_page(f"/search?q={query}", ready=False)
    page.locator("[data-state=ready] .se-result[href$='10-leader-crash&say=2']").click()
    expect(words(page)).to_have_text(sentences("10-leader-crash")[1])
