"""What a key has done is heard, and at 400 % it is in the window."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import OpenPage
from tests.browser.test_lessons import RAFT, lesson
from tests.people.moves import to_whole_room
from tests.people.spoken import LISTENING, MAGNIFIED, wait_to_hear

pytestmark = pytest.mark.slow


def test_a_lesson_that_is_stepped_by_shortcuts_shows_its_words(open_page: OpenPage) -> None:
    page = lesson(open_page, "/lessons/the-shop", size=MAGNIFIED)
    page.keyboard.press("Enter")
    expect(page.locator("#next")).to_be_focused()
    expect(page.locator(".l-caption")).to_be_in_viewport(ratio=0.95)
    assert page.locator(".l-dots").bounding_box()["height"] < 100


def test_the_skip_link_leads_to_a_challenge_whose_success_comes_into_view(open_page: OpenPage) -> None:
    page = lesson(open_page, f"{RAFT}#majority", size=MAGNIFIED)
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


def test_keys_go_between_an_event_and_its_controls(open_page: OpenPage) -> None:
    page = open_page("/practice/cut#own=A: send m1, local; B: local, receive m1%0Acut: 1 1", ready=False)
    sender, receiver = (page.locator(f'[data-at="processes/{it}"]') for it in ("0/1", "1/0"))
    expect(page.locator("#own-status")).to_contain_text("Consistent")
    for back in ("Escape", "Enter"):
        sender.press("Enter")
        expect(page.get_by_role("button", name="Draw a message")).to_be_focused()
        page.keyboard.press(back)
        expect(sender).to_be_focused()
    receiver.press("Enter")
    expect(page.locator("#own-status")).to_contain_text("Not consistent")
    expect(receiver).to_be_focused()


def test_a_teachers_dialog_has_the_focus_before_its_field_and_loses_no_letter(open_page: OpenPage) -> None:
    script = "globalThis.focused = []; addEventListener('focusin', e => focused.push(e.target.localName))"
    page = open_page("/teach", ready=False, script=script)
    page.get_by_role("button", name="New course").press("Enter")
    page.keyboard.type("Systems")
    expect(page.get_by_label("Title")).to_have_value("Systems")
    assert page.evaluate("focused.slice(-2)") == ["dialog", "input"]


CAPTION_WHEN_SPOKEN = """() => new MutationObserver(() => {
  if (document.querySelector('#announcer').textContent.includes('Solved'))
    globalThis.caption ??= document.querySelector('.lv-said p').textContent;
}).observe(document.querySelector('#announcer'), {childList: true, subtree: true})"""


def test_a_levels_fast_run_waits_until_its_result_is_announced(open_page: OpenPage) -> None:
    page = open_page("/practice/rules/slow-heartbeat", ready=False, script=LISTENING)
    page.get_by_role("button", name=re.compile("^Harmless")).press("Enter")
    wait_to_hear(page, "Right. The change is harmless.")
    page.evaluate(CAPTION_WHEN_SPOKEN)
    page.get_by_role("button", name="Let it run").press("Enter")
    expect(page.locator(".lv-outcome")).to_be_visible()
    assert "has not heard from a leader" in page.evaluate("caption")
