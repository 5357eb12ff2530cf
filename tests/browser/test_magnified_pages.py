"""Lessons, and the pages that have no room, on a phone and at 400 %."""

import pytest

from tests.browser.pages import dress
from tests.browser.phone import Phone
from tests.browser.sizes import PHONE, WIDE
from tests.people.moves import to_whole_room
from tests.people.practising import lesson
from tests.people.spoken import LISTENING, MAGNIFIED, scrolls_sideways, spoken, unseen_stops
from tests.simulated.expect import expect
from tests.sweeping import sampled

PAGES = (
    *("/", "/protocols", "/lessons", "/lessons/2pc-blocks/text", "/foundations", "/models", "/cap"),
    *("/compare", "/museum", "/tools", "/glossary", "/manual", "/manual/accessibility", "/logs"),
    *("/topics/raft", "/topics/2pc-3pc-consensus", "/zookeeper-course"),
    "/practice/mistakes",
)


def lose_the_focus(page):
    """It stays where its control was."""
    page.locator("#skip").press("Enter")
    page.locator("main").evaluate("it => it.insertAdjacentHTML('afterbegin', '<p id=row><button>Go')")
    page.keyboard.press("Tab")
    expect(page.locator("#row button")).to_be_focused()  # the first link has skipped the navigation
    page.evaluate("document.activeElement.remove()")
    expect(page.locator("#row")).to_be_focused()


@pytest.mark.parametrize("path", sampled(PAGES, ["/compare", "/manual/accessibility", "/tools"]))
def test_a_page_opens_silently_and_shows_its_focus_at_400_percent(open_page, path):
    page = open_page(path, MAGNIFIED, ready=False, script=LISTENING, motion="reduce")
    expect(page.locator("#language")).to_be_enabled()
    assert not scrolls_sideways(page)
    assert unseen_stops(page, most=40) == []
    assert spoken(page) == []
    if path == "/compare":  # no place waits empty for a protocol's failure
        dress(page, WIDE)
        first, below = (page.locator(it).first.bounding_box() for it in (".c-question", ".m-hall"))
        assert first["width"] == below["width"]
    elif path == "/tools":
        lose_the_focus(page)
    elif path.startswith("/manual/"):  # it begins with its text
        dress(page, PHONE)
        page.evaluate("scrollTo(0, 0)")
        expect(page.locator("article p").first).to_be_in_viewport()
        expect(page.locator(".m-home")).to_be_in_viewport()


def test_a_lesson_keeps_its_words_and_its_success_in_the_window(open_page, served):
    page = lesson(open_page, "/lessons/the-shop", size=MAGNIFIED, motion="reduce")
    page.wait_for_selector(".stage-box [data-node][aria-label]", state="attached")
    page.keyboard.press("Enter")
    expect(page.locator("#next")).to_be_focused()
    expect(page.locator(".l-caption")).to_be_in_viewport(ratio=0.95)
    assert page.locator(".l-dots").bounding_box()["height"] < 100

    page.goto(f"{served.address}/lessons/raft-election#majority")
    start = page.get_by_role("button", name="Start the challenge")
    start.wait_for()
    page.locator("#skip").press("Enter")
    expect(start).to_be_focused()
    page.keyboard.press("Enter")
    to_whole_room(page)
    page.locator(".transport").scroll_into_view_if_needed()
    expect(page.locator(".la-task")).not_to_be_in_viewport()
    for name in ("n1", "n2"):
        page.evaluate(f"quorumscopeModules.get('js/room/room.js').context.connection.command('crash {name}')")
    expect(page.locator(".la-met")).to_be_in_viewport()

    dress(page, PHONE)
    page.goto(f"{served.address}/lessons/raft-replication")
    page.wait_for_selector(".ready .node")
    page.locator(".l-leave").click()
    for part in (".la-back", ".forward-button", ".hands .pause", ".try > summary"):
        expect(page.locator(part).first).to_be_in_viewport(ratio=1)
    phone = Phone(page, '[data-action="story.go"]')
    phone.look()
    phone.expect_no_faults()
