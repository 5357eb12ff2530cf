"""An opened answer gets a frame for its run: in the glossary and in the search."""

from urllib.parse import parse_qsl, urlsplit

from app.learn.glossary.entries import questions
from tests.simulated.expect import expect

FRAME = ".run-frame iframe"
CRASH = next(it for it in questions() if it.run == "10-leader-crash")
TAUGHT = next(it for it in questions() if it.step.startswith("raft-election#") and not it.run)


def played(page):
    """Return the options in the address of the frame."""
    return dict(parse_qsl(urlsplit(page.locator(FRAME).get_attribute("src")).query))


def test_one_answer_plays_at_a_time_in_the_language_and_theme_of_the_page(open_page):
    page = open_page(f"/glossary#question-{CRASH.id}", ready=False)
    assert played(page).items() >= {"scenario": CRASH.run, "lang": "en", "theme": "light"}.items()
    for control in ("#language", "#theme"):
        page.locator(control).dispatch_event("click")
    assert played(page).items() >= {"scenario": CRASH.run, "lang": "zh", "theme": "dark"}.items()
    page.locator(f"#question-{TAUGHT.id} summary").click()
    assert "{lesson}#{from}".format(**played(page)) == TAUGHT.step
    page.locator(f"#question-{TAUGHT.id} summary").click()
    expect(page.locator(FRAME)).to_have_count(0)


def test_a_result_plays_in_the_open_dialog_until_the_query_changes(open_page):
    page = open_page("/tools", ready=False)
    page.locator("#theme:enabled").wait_for(state="attached")
    page.keyboard.press("/")
    page.locator("#search-field").fill(CRASH.question["en"])
    result = page.locator(f"[data-state=ready] .se-result[href$='#question-{CRASH.id}']")
    result.press("Enter")
    assert played(page)["scenario"] == CRASH.run
    expect(result).to_have_attribute("aria-expanded", "true")
    expect(page.locator(".se-source:visible")).to_have_attribute("href", f"/glossary#question-{CRASH.id}")
    page.keyboard.type("s")
    expect(page.locator(FRAME)).to_have_count(0)
    page.locator("#search-field").fill("y = 8 in its own log, crashes before others hear")
    page.locator("[data-state=ready] .se-result[href$='10-leader-crash&say=2']").click()
    assert played(page).items() >= {"scenario": "10-leader-crash", "say": "2"}.items()
