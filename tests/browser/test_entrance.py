"""The way into the lessons, and through the ZooKeeper course."""

import pytest
from playwright.sync_api import expect

from tests.browser.pages import barriers
from tests.browser.test_lessons import having_read, lesson
from tests.people.moves import to_screen

NOTE = "async it => (await import('/static/js/learn/progress/store.js')).progress.note(...it)"


def test_a_chapter_ends_with_its_corrections_and_the_front_page_continues_there(open_page, served):
    page = lesson(open_page, "/lessons/zk-sessions?path=zookeeper", script=having_read("zk-sessions"))
    expect(page.locator(".l-path .l-kind")).to_contain_text("2.2")
    page.locator(".l-path button").click()
    page.keyboard.press("End")
    to_screen(page, "ending")
    page.locator("a#next").click()
    expect(page.locator("#znodes-tree")).to_be_in_viewport()
    expect(page.locator("[data-stop].done")).to_have_attribute("data-stop", "zk-sessions")
    assert not barriers(page)
    page.locator("#claim-numbered-globally a").click()
    expect(page.locator(".run-frame [src*='=47-zk-counter-per-parent']")).to_be_visible()
    page.locator("#claim-numbered-globally a").click()
    following = "/lessons/zk-watches?path=zookeeper"
    expect(page.locator("[open] > * > .ch-next")).to_have_attribute("href", following)
    page.locator("#shell").click()
    page.reload()
    expect(page.locator("#shell-create")).to_be_visible()
    for address, button in (("/", ".h-returning a:visible"), ("/lessons", "main .primary")):
        page.goto(served.address + address)
        expect(page.locator(button)).to_have_attribute("href", following)
    page.locator("#forget").click()
    expect(page.locator("main .primary")).to_have_attribute("href", "/lessons/one-or-many?path=short")


@pytest.mark.slow
def test_the_first_screen_has_both_paths_and_both_games(open_page):
    page = open_page("/lessons", ready=False)
    expect(page.locator("[data-path=short] .primary")).to_be_visible()
    for width, height in ((1366, 640), (390, 664)):
        page.set_viewport_size({"width": width, "height": height})
        for index in range(4):
            expect(page.locator(".le-ways .le-go").nth(index)).to_be_in_viewport(ratio=1)


@pytest.mark.slow
def test_a_won_game_counts_and_a_lesson_beside_the_paths_is_continued(open_page):
    page = open_page("/lessons", ready=False)
    page.evaluate(NOTE, ["challenge", "build-it/paxos", {"solved": True}])
    page.evaluate(NOTE, ["lesson", "saga", {"at": "fails", "far": 3}])
    page.reload()
    expect(page.locator("#bar")).to_have_js_property("value", 1)
    expect(page.locator("[data-game].done")).to_have_id("build")
    expect(page.locator("main .primary")).to_have_attribute("href", "/lessons/saga#fails")
