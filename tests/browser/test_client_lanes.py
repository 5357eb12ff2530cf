"""The lessons that compare reads draw them: one lane for each client."""

from playwright.sync_api import expect

from tests.browser.sizes import PHONE
from tests.browser.test_lessons import lesson, to_the_end


def test_the_verdict_waits_for_the_answer_and_marks_the_forbidden_read(open_page):
    page = lesson(open_page, "/lessons/consistency-models#inversion", size=PHONE)
    bars = page.locator(".client-lanes .op:not(.value)")
    expect(bars).to_have_text(["writes new (not done)", "reads new (n1, n2)"])
    page.locator(".l-choice").first.click()
    page.wait_for_selector('#card[data-phase="playing"]')
    to_the_end(page)
    expect(page.locator(".op.forbidden")).to_have_text("reads old (n2, n3)")
    expect(page.locator(".op-verdict")).to_have_text("✕ not linearizable")
    earlier, later = (bars.nth(i).locator("rect").bounding_box() for i in (1, 2))
    assert earlier["x"] + earlier["width"] < later["x"]


def test_the_lanes_begin_at_the_step_that_they_name(open_page):
    page = lesson(open_page, "/lessons/own-writes#back")
    expect(page.locator(".client-lanes .op:not(.value)")).to_have_count(2)
    page.evaluate("location.hash = 'own'")
    expect(page.locator(".client-lanes .op:not(.value)")).to_have_text(["writes first (n1)"])
    expect(page.locator(".client-lanes .value")).to_have_text(["x = first", "x = first", "no x"])


def test_no_server_is_dimmed(open_page):
    page = lesson(open_page, "/lessons/consistency-models#inversion")
    expect(page.locator(".node[data-lit]")).to_have_count(3)
    expect(page.locator(".client[data-lit]")).to_have_count(2)
