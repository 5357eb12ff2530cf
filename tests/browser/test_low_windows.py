"""A phone on its side shows the figure, its sentence and its buttons together."""

from playwright.sync_api import expect

from tests.browser.clock import pass_time, stop_clock
from tests.browser.pages import dress
from tests.people.controls import in_header, large_button, switch_details
from tests.people.held import on_room
from tests.people.moves import address_of, play
from tests.people.rooms import quiet, room_at

SIDEWAYS = ((667, 331), (568, 320), (640, 280), (740, 304), (844, 340))
"""What browsers' bars leave of phones' screens."""
STORY = ".stage-box.focus :is(.stage, .caption-words)"
ROW = "#controls :is(button, summary)"


def expect_in_every_window(page, *selectors):
    for size in SIDEWAYS:
        dress(page, size)
        page.evaluate("scrollTo(0, 0)")
        assert page.evaluate("document.documentElement.scrollWidth") <= size[0], size
        for selector in selectors:
            parts = page.locator(selector).filter(visible=True)
            expect(parts.first).to_be_visible()
            for part in parts.all():
                expect(part, f"{selector} at {size}").to_be_in_viewport(ratio=0.99)


def crash_and_hold(page):
    button = large_button(page, "crash-leader")
    stop_clock(page)
    button.click()
    pass_time(page, 2)
    page.locator(".trail-marks .told").first.wait_for(state="attached")
    page.keyboard.press("Space")
    pass_time(page, 1)


def test_a_story_has_its_buttons_in_the_window_also_in_a_class(open_page, served):
    room = room_at(served, 600, playing=True, speed=0.1, services=["raft", "paxos", "2pc"])
    quiet(room)
    page = open_page(room.driver, SIDEWAYS[0])
    crash_and_hold(page)
    expect_in_every_window(page, STORY, ROW, "#where")
    switch_details(page)
    page.locator(".clock").wait_for(state="attached")
    expect_in_every_window(page, STORY, ROW, "#where")

    held = on_room(open_page, room_at(served, 600))
    held.begin()
    expect_in_every_window(held.phone("Ada"), "#stage", ".k-bar-bottom .button")
    crash_and_hold(held.lead)
    expect_in_every_window(held.lead, STORY, ROW)


def test_a_round_and_a_lesson_have_their_words_and_buttons_beside_the_figure(open_page, served):
    page = open_page(address_of(served, "break-2pc/freeze"), SIDEWAYS[0])
    play(page)
    expect_in_every_window(page, "#stage", ".la-task", ".lm .button")
    play(page, ">")
    page.get_by_role("button", name="Crash n2").click()
    assert play(page) == "lost"
    expect_in_every_window(page, "#stage", ".lm-said", ".la-return")

    page.goto(f"{served.address}/lessons/raft-election")
    expect_in_every_window(page, "#stage", ".l-caption", "#next")
    in_header(page, ".l-place.question").click()
    page.locator(".l-choice").last.wait_for()
    page.evaluate("scrollTo(0, 100)")
    expect(page.locator("#stage")).to_be_in_viewport(ratio=0.99)
