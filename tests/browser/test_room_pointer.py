"""What a real mouse and real fingers hit in a room's picture, and in other figures."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.clock import pass_time, stop_clock
from tests.browser.fingers import ON_A_PHONE, Fingers, middle
from tests.browser.pages import centre, dress
from tests.browser.sizes import PHONE, PROJECTOR, WIDE
from tests.people.controls import choose, drawn, open_layers, text_of
from tests.people.hands import GO_ON
from tests.people.held import PLAYHEAD
from tests.people.room_visits import (
    commands,
    disc,
    heal,
)
from tests.people.rooms import room_at
from tests.serving import wait_until
from tests.sweeping import sampled

COVERED = """() => {
    const menu = document.querySelector('.menu').getBoundingClientRect();
    const others = [...document.querySelectorAll('.node .body, g.client, .caption-words')];
    return others.map(el => el.getBoundingClientRect()).filter(box => box.width && box.left + 12 < menu.right
        && menu.left < box.right - 12 && box.top + 12 < menu.bottom && menu.top < box.bottom - 12).length;
}"""
"""Inside a small ring, a menu may touch the rims."""
NOTE_ACTIONS = """() => {
  const {actions} = quorumscopeModules.get('js/room/room.js').context, run = actions.run.bind(actions);
  globalThis.actionsRun = [];
  actions.run = (id, ...rest) => (actionsRun.push(id), run(id, ...rest));
}"""
FIGURES = [
    ("/practice/cut?seed=4&generator=2", ".pd-handle", "aria-valuenow", (0, 200)),
    ("/practice/history#own=A: W(x)1 0-4%0AB: R(x)? 5-8", ".pe-bar", "aria-label", (80, 0)),
    ("/lessons/raft-election", ".stage-box .stage", "", None),
    ("/embed/?scenario=10-leader-crash&paused=1", ".stage-box .stage", "", None),
    ("/compare#map", "#maps .m-chart", "", None),
]
"""A page and a part of it. If that can be dragged: the attribute that changes, and the way."""


def open_link_between_followers(page):
    """On a leader's link, a heartbeat may stand where one clicks."""
    (x1, y1), (x2, y2) = centre(page, "n3"), centre(page, "n4")
    for y in range(int((y1 + y2) / 2), int(centre(page, "n2")[1]), -6):  # the route bends inwards
        page.mouse.move((x1 + x2) / 2, y)
        if page.locator(".ring-stage.pointing").count():
            break
    page.mouse.down()
    page.mouse.up()


def drag_across_the_ring(page):
    (x1, y1), (x2, y2), (x4, y4), (x5, y5) = (centre(page, node) for node in ("n1", "n2", "n4", "n5"))
    page.mouse.move((x1 + x2) / 2 + 60, (y1 + y2) / 2 - 60)
    page.mouse.down()
    page.mouse.move((x1 + x4) / 2, (y1 + y4) / 2, steps=5)
    page.mouse.move((x5 + x4) / 2 - 60, (y5 + y4) / 2 + 20, steps=5)
    page.mouse.up()


def expect_menus_of_message_and_sender(page):
    for part, kind in (
        (page.locator(".flights [data-message]").first, "message"),
        (disc(page, "n1"), "node"),
    ):
        page.mouse.click(*middle(part), button="right")
        expect(page.locator(f'.menu [data-action^="{kind}."]').first).to_be_visible()
        page.keyboard.press("Escape")


def expect_long_menu_beside(page, node):
    page.locator(".menu-more").click()
    menu, (x, y) = page.locator(".menu").bounding_box(), centre(page, node)
    apart_x = max(menu["x"] - x, x - menu["x"] - menu["width"])
    apart_y = max(menu["y"] - y, y - menu["y"] - menu["height"])
    assert max(apart_x, apart_y) >= disc(page, node).bounding_box()["width"] / 2, node
    page.keyboard.press("Escape")


@pytest.mark.basic
def test_a_mouse_hits_a_message_a_server_a_link_and_the_way_through_the_ring(open_page, served):
    room = room_at(served, 597)  # n1 has sent its heartbeats 1 ms ago
    page = open_page(room.driver)
    page.locator(GO_ON).wait_for()
    stop_clock(page)
    expect_menus_of_message_and_sender(page)
    open_link_between_followers(page)
    choose(page, text_of("actions.link.cut", src="n3", dst="n4"))
    pass_time(page, until=page.locator(".ring-picture:has(.cut-link)"))
    pass_time(page, 1)
    page.locator(GO_ON).click()  # the message's menu has stopped time, so the cut was only planned
    wait_until(lambda: commands(room))
    assert commands(room) == ["cut n3 -> n4"]

    room = room_at(served, 600)
    page.goto(served.address + room.driver)
    page.locator(GO_ON).wait_for()
    drag_across_the_ring(page)
    expect(page.locator("[data-wall]")).to_be_visible()
    (cut,) = commands(room)
    sides = [{name for name in side.split() if name.startswith("n")} for side in cut.split("|")]
    assert sorted(sides, key=len) == [{"n1", "n5"}, {"n2", "n3", "n4"}]
    heal(page)
    expect(page.locator("[data-wall]")).to_have_count(0)


def test_a_servers_menu_covers_nobody_and_a_click_delivers_a_held_message(open_page, served):
    room = room_at(served, 0)
    page = open_page(room.driver, PROJECTOR, motion="reduce")
    for node in "12345":
        page.keyboard.press(node)
        page.keyboard.press("Enter")
        expect(page.get_by_role("menuitem")).to_have_count(5)
        assert page.evaluate(COVERED) == 0, node
        page.keyboard.press("Escape")
    dress(page, (800, 600))
    for node in ("n1", "n2", "n4"):
        page.mouse.click(*centre(page, node), button="right")
        expect_long_menu_beside(page, node)
    dress(page, WIDE)
    for node in ("n3", "n5"):
        page.mouse.move(*centre(page, node))
        page.get_by_role("button", name=text_of("stage.node.menu", node=node)).click()
        expect_long_menu_beside(page, node)
    assert commands(room) == []

    for command in ("network manual", "timeout n1 election"):
        room.command(command)
    expect(page.locator(".banner")).to_have_text(text_of("stage.manual"))
    drawn(page)
    page.mouse.move(*middle(page.locator(".flights [data-message] circle").first))
    expect(page.locator(".ring-stage")).to_have_attribute("title", re.compile("n1 → n"))
    voter = re.search(r"n1 → (n\d)", page.locator(".ring-stage").get_attribute("title"))[1]
    page.mouse.down()
    page.mouse.up()
    page.wait_for_function(f"() => {PLAYHEAD}.shown.view.nodes.{voter}.services.raft.state.votedFor === 'n1'")
    assert commands(room)[-1].startswith("deliver")


def expect_nothing_done(page):
    """Not even after the time of a long press."""
    drawn(page)
    pass_time(page, 1)
    assert page.evaluate("actionsRun") == []
    expect(page.locator(".menu, .knife line")).to_have_count(0)


def expect_only_a_resting_finger_to_open_a_menu(page, fingers):
    n2, n4 = middle(disc(page, "n2")), middle(disc(page, "n4"))
    fingers.put(n2).move((-160, 0))
    expect_nothing_done(page)
    fingers.lift()
    fingers.put(n2, n4)
    expect_nothing_done(page)
    fingers.lift()
    expect_nothing_done(page)
    fingers.put(n2)
    pass_time(page, until=page.locator(".menu", has_text="n2"))
    fingers.lift()
    page.keyboard.press("Escape")
    page.evaluate("actionsRun.length = 0")


def test_one_finger_works_a_room_and_a_second_one_cancels_that_and_zooms(open_page, served):
    page = open_page(room_at(served, 400).driver, PHONE, **ON_A_PHONE)
    page.locator(GO_ON).wait_for()
    stop_clock(page)
    page.evaluate(NOTE_ACTIONS)
    fingers = Fingers(page)
    expect_only_a_resting_finger_to_open_a_menu(page, fingers)
    x, y = middle(page.locator(".ring-picture"))
    for second in (".ring-picture", ".topbar"):
        fingers.put((x - 20, y)).move((100, 0))
        expect(page.locator(".knife line")).to_have_count(1)
        fingers.put(middle(page.locator(second))).lift()
        expect_nothing_done(page)
    fingers.put((x - 20, y)).move((100, 0)).lift()
    page.wait_for_function("() => actionsRun.includes('network.partition')")

    open_layers(page, "diagram")
    pass_time(page, until=page.locator(".p-spacetime canvas"))
    page.keyboard.press("End")
    page.wait_for_function(f"() => {PLAYHEAD}.shown.live")
    on_it, beside = (middle(page.locator(part)) for part in (".p-spacetime canvas", ".caption-words"))
    for order in ((on_it, beside), (beside, on_it)):
        fingers.put(*order).lift()
        drawn(page)
        assert page.evaluate(f"{PLAYHEAD}.shown.live")
    fingers.put(on_it).lift()
    page.wait_for_function(f"() => !{PLAYHEAD}.shown.live")

    page.keyboard.press("v")
    page.evaluate("actionsRun.length = 0")
    x, y = middle(page.locator(".ring-picture"))
    fingers.put((x - 30, y), (x + 30, y)).move((-100, 0), (100, 0)).lift()
    fingers.expect_zoom()
    page.wait_for_selector("[data-zoomed]")
    left = page.evaluate("visualViewport.offsetLeft")
    fingers.put((x + 100, y)).move((-200, 0)).lift()
    page.wait_for_function("left => visualViewport.offsetLeft > left", arg=left)
    expect_nothing_done(page)


@pytest.mark.parametrize(("path", "selector", "value", "way"), sampled(FIGURES, FIGURES[:3]))
def test_a_second_finger_puts_back_what_is_dragged_and_zooms(open_page, path, selector, value, way):
    page = open_page(path, PHONE, ready=False, **ON_A_PHONE)
    part, fingers = page.locator(selector).first, Fingers(page)
    x, y = middle(part)
    if not way:
        fingers.put((x - 30, y), (x + 30, y)).move((-100, 0), (100, 0)).lift()
        fingers.expect_zoom()
        return
    before = part.get_attribute(value)
    fingers.put((x, y)).move(way)
    expect(part).not_to_have_attribute(value, before)
    fingers.put((x + 100, y - 60)).lift()
    expect(part).to_have_attribute(value, before)
    x, y = middle(part)
    fingers.put((x, y), (x + 40, y - 20)).move((-30, 30), (100, -100)).lift()
    fingers.expect_zoom()
    expect(part).to_have_attribute(value, before)
