"""A page that the browser's Back has restored is as alive as it was."""

from playwright.sync_api import expect

from tests.people.hands import STEP_PACE, Hands
from tests.people.held import CONTEXT


def test_a_restored_tab_and_its_duplicate_both_undo_start_over(open_page, served):
    page = open_page("/live?show=raft", script=STEP_PACE, motion="reduce")
    hands = Hands(page)
    hands.start_over()
    hands.server("n1")
    expect(page.locator(".node.crashed")).to_have_count(1)
    hands.start_over()
    expect(page.locator(".node.crashed")).to_have_count(0)
    page.evaluate("window.isRestored = true")
    page.goto(f"{served.address}/healthz")
    page.go_back()
    page.wait_for_function(f"() => window.isRestored && {CONTEXT}.connection.state === 'open'")
    branch = page.evaluate(f"{CONTEXT}.store.branch")
    with page.expect_popup() as opened:
        page.evaluate("void open(location.href)")  # which copies sessionStorage, as duplicating does
    twin = opened.value
    twin.locator(".ready .own-copy").wait_for()
    assert twin.evaluate(f"{CONTEXT}.store.branch") != branch, "the duplicate has displaced its original"
    for tab in (twin, page):
        tab.bring_to_front()
        tab.locator(".undo").click()
        expect(tab.locator(".node.crashed")).to_have_count(1)
