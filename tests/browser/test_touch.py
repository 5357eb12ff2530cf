"""One finger works our controls. A second one cancels that, and the browser zooms."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import OpenPage
from tests.browser.fingers import ON_A_PHONE, Fingers, middle
from tests.browser.sizes import PHONE
from tests.people.controls import drawn, open_layers
from tests.people.held import PLAYHEAD
from tests.people.rooms import Room, room_at
from tests.serving import Served

NOTE_ACTIONS = """() => {
  const {actions} = quorumscopeModules.get('js/room/room.js').context, run = actions.run.bind(actions);
  globalThis.actionsRun = [];
  actions.run = (id, ...rest) => (actionsRun.push(id), run(id, ...rest));
}"""
HOLD_TIMERS = """() => {
  const held = new Map(), [set, clear] = [setTimeout, clearTimeout];
  globalThis.setTimeout = (then, ms, ...rest) => {
    if (!(ms > 300 && ms < 1000)) return set(then, ms, ...rest);
    const id = set(() => {});
    held.set(id, () => then(...rest));
    return id;
  };
  globalThis.clearTimeout = id => (held.delete(id), clear(id));
  globalThis.runTimers = () => [...held].forEach(([id, then]) => held.delete(id) && then());
}"""
"""A press becomes long only at `runTimers()`, however busy the machine is."""


@pytest.fixture
def room(served: Served) -> Room:
    return room_at(served, 400)


@pytest.fixture
def phone(open_page: OpenPage, room: Room) -> Page:
    page = open_page(room.driver, PHONE, **ON_A_PHONE)
    page.evaluate(NOTE_ACTIONS)
    page.evaluate(HOLD_TIMERS)
    return page


def expect_nothing_done(page: Page) -> None:
    drawn(page)
    page.evaluate("runTimers()")
    drawn(page)
    assert page.evaluate("actionsRun") == []
    expect(page.locator(".menu, .knife line")).to_have_count(0)


def test_a_pinch_zooms_and_then_one_finger_moves_the_page(phone: Page) -> None:
    x, y = middle(phone.locator(".ring-picture"))
    fingers = Fingers(phone)
    fingers.put((x - 30, y), (x + 30, y)).move((-100, 0), (100, 0)).lift()
    fingers.expect_zoom()
    phone.wait_for_selector("[data-zoomed]")
    left = phone.evaluate("visualViewport.offsetLeft")
    fingers.put((x + 100, y)).move((-200, 0)).lift()
    phone.wait_for_function("left => visualViewport.offsetLeft > left", arg=left)
    expect_nothing_done(phone)


@pytest.mark.slow
@pytest.mark.parametrize("second", [".ring-picture", ".topbar"])
def test_a_second_finger_anywhere_cancels_a_cut(phone: Page, second: str) -> None:
    x, y = middle(phone.locator(".ring-picture"))
    fingers = Fingers(phone)
    fingers.put((x - 20, y)).move((100, 0))
    expect(phone.locator(".knife line")).to_have_count(1)
    fingers.put(middle(phone.locator(second))).lift()
    expect_nothing_done(phone)
    fingers.put((x - 20, y)).move((100, 0)).lift()
    phone.wait_for_function("() => actionsRun.includes('network.partition')")


@pytest.mark.slow
def test_a_swipe_from_a_node_and_two_fingers_on_nodes_are_no_long_press(phone: Page) -> None:
    n2, n4 = (middle(phone.locator(f'[data-node="{node}"] .body')) for node in ("n2", "n4"))
    fingers = Fingers(phone)
    fingers.put(n2).move((-160, 0))
    expect_nothing_done(phone)
    fingers.lift()
    fingers.put(n2, n4)
    expect_nothing_done(phone)
    fingers.lift()
    expect_nothing_done(phone)
    fingers.put(n2)
    drawn(phone)
    phone.evaluate("runTimers()")
    expect(phone.locator(".menu")).to_contain_text("n2")
    fingers.lift()


@pytest.mark.slow
def test_a_finger_beside_the_diagram_cancels_a_press_on_it(open_page: OpenPage, room: Room) -> None:
    page = open_layers(open_page(room.driver, PHONE, **ON_A_PHONE), "diagram")
    on_it, beside = (middle(page.locator(part)) for part in (".p-spacetime canvas", ".caption-words"))
    fingers = Fingers(page)
    for order in ((on_it, beside), (beside, on_it)):
        fingers.put(*order).lift()
        drawn(page)
        assert page.evaluate(f"{PLAYHEAD}.shown.live")
    fingers.put(on_it).lift()
    page.wait_for_function(f"() => !{PLAYHEAD}.shown.live")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "part", "value", "by"),
    [
        ("/practice/cut?seed=4&generator=2", ".pd-handle", "aria-valuenow", (0, 200)),
        ("/practice/history#own=A: W(x)1 0-4%0AB: R(x)? 5-8", ".pe-bar", "aria-label", (80, 0)),
    ],
)
def test_what_is_dragged_goes_back_at_a_second_finger(
    open_page: OpenPage, path: str, part: str, value: str, by: tuple[int, int]
) -> None:
    page = open_page(path, PHONE, ready=False, **ON_A_PHONE)
    dragged = page.locator(part).first
    before = dragged.get_attribute(value) or ""
    x, y = middle(dragged)
    fingers = Fingers(page)
    fingers.put((x, y)).move(by)
    expect(dragged).not_to_have_attribute(value, before)
    fingers.put((x + 100, y - 60)).lift()
    expect(dragged).to_have_attribute(value, before)
    x, y = middle(dragged)
    fingers.put((x, y), (x + 40, y - 20)).move((-30, 30), (100, -100)).lift()
    fingers.expect_zoom()
    expect(dragged).to_have_attribute(value, before)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "part"),
    [
        ("/lessons/raft-election", ".stage-box .stage"),
        ("/embed/?scenario=10-leader-crash&paused=1", ".stage-box .stage"),
        ("/compare#map", "#maps .m-chart"),
    ],
)
def test_other_figures_can_be_zoomed(open_page: OpenPage, path: str, part: str) -> None:
    page = open_page(path, PHONE, ready=False, **ON_A_PHONE)
    x, y = middle(page.locator(part).first)
    fingers = Fingers(page)
    fingers.put((x - 30, y), (x + 30, y)).move((-100, 0), (100, 0)).lift()
    fingers.expect_zoom()
