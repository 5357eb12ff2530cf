"""A room by keyboard alone, in every theme, and in windows of every size."""

import pytest
from playwright.sync_api import expect

from tests.browser.clock import pass_time, stop_clock
from tests.browser.pages import centre, dress, nothing_serious_in_any_theme, settled
from tests.browser.sizes import PHONE, PROJECTOR, WIDE
from tests.people.controls import choose, drawn, open_layers, share, switch_details, text_of
from tests.people.held import CONTEXT
from tests.people.rooms import room_at

OUTSIDE = """() => [...document.querySelectorAll('.topbar *, .controls *, .transport *, g.node, .chip')]
  .filter(e => e.checkVisibility() && !e.matches('.hidden'))
  .filter(e => { const b = e.getBoundingClientRect(); return b.width &&
    (b.right > innerWidth + 1 || b.left < -1); })
  .map(e => e.className.baseVal ?? e.className)"""
COVERED = """() => {
  const those = '.steps button, .clock, .pace, .tool, .laws, g.client .body';
  const parts = [...document.querySelectorAll(those)].filter(e => e.checkVisibility())
    .map(e => [e.getAttribute('class'), e.getBoundingClientRect()]);
  const over = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
  return parts.flatMap(([name, a], i) => parts.slice(i + 1).filter(([, b]) => over(a, b))
    .map(([other]) => `${name} on ${other}`));
}"""
SMALL_TARGETS = """() => [...document.querySelectorAll('button, a, input')]
  .filter(e => e.checkVisibility({visibilityProperty: true}) && !e.closest('.stages, .panel'))
  .filter(e => !e.matches('.until-focused'))
  .map(e => [e.className || e.id, Math.round(e.getBoundingClientRect().width),
    Math.round(e.getBoundingClientRect().height)])
  .filter(([, w, h]) => w < 43 || h < 43)"""
TWO_LINES = """() => {
  const box = name => document.querySelector(name).getBoundingClientRect();
  const words = document.querySelector('.caption-words');
  words.textContent = 'The leader goes on without it and commits. '.repeat(2);
  const isBeside = box('.stage-svg').right <= box('.caption-words').left;
  return isBeside && box('.controls').bottom <= innerHeight;
}"""
STORES_NOTHING = """for (const name of ['localStorage', 'sessionStorage', 'indexedDB'])
  Object.defineProperty(window, name, {get() { throw new DOMException('Insecure.', 'SecurityError'); }});"""
FIRST = '[data-node="n1"] .body'


@pytest.fixture
def room(served):
    """It has a leader and stands still."""
    return room_at(served, 600)


@pytest.mark.basic
def test_the_keyboard_reaches_everything_and_axe_finds_nothing_serious(open_page, room):
    page = open_page(room.driver)
    for _ in range(40):
        page.keyboard.press("Tab")
        if page.evaluate("document.activeElement.dataset.node") == "n1":
            break
    assert page.evaluate("document.activeElement.dataset.node") == "n1"
    page.keyboard.press("Enter")
    expect(page.get_by_role("menu")).to_be_visible()
    nothing_serious_in_any_theme(page)
    dress(page, WIDE, "light")
    page.keyboard.press("ArrowDown")
    assert page.evaluate("document.activeElement.dataset.action") == "node.pause"
    page.keyboard.press("Escape")
    expect(page.get_by_role("menu")).to_have_count(0)
    assert page.evaluate("document.activeElement.dataset.node") == "n1"
    page.keyboard.press("c")
    expect(page.locator('.node.crashed[data-node="n1"]')).to_be_visible()
    page.wait_for_function(f"() => {CONTEXT}.hands?.collectsMarks")
    page.keyboard.press("c")  # time stands still in a story, so the restart is planned
    expect(page.locator(".plan")).to_have_count(1)
    page.locator(".forward-button").press("Enter")
    expect(page.locator('.node.crashed[data-node="n1"]')).to_have_count(0)
    page.locator("#stage").focus()
    page.keyboard.press("?")
    expect(page.locator("dialog[open]")).to_be_visible()
    page.keyboard.press("Escape")
    expect(page.locator("dialog[open]")).to_have_count(0)
    open_layers(page, "tools")
    page.locator('[data-action="network.partition"]').click()
    page.locator("dialog[open]").wait_for()
    nothing_serious_in_any_theme(page, "dialog[open]")


def check_that_nothing_runs_off(page):
    for size in (PHONE, PROJECTOR, WIDE):
        dress(page, size)
        whole = page.evaluate("[document.documentElement.scrollWidth, document.documentElement.scrollHeight]")
        assert (tuple(whole), page.evaluate(OUTSIDE)) == (size, [])


def check_that_details_fit(page, size):
    dress(page, size)
    assert page.evaluate(COVERED) == [], size
    if page.locator(".board-alone").count():
        page.locator(".stage-swap").click()
        expect(page.locator(".board-alone")).to_have_count(0)
    ring, stage = (page.locator(it).bounding_box()["height"] for it in (".ring", ".stage"))
    assert ring > (0.28 if page.locator(".stage .card").count() else 0.38) * stage, size


def test_a_room_fits_every_window_with_and_without_details(open_page, room):
    page = open_page(room.driver)
    page.locator(".forward-button").wait_for()
    check_that_nothing_runs_off(page)
    switch_details(page)
    page.locator(".clock").wait_for()
    check_that_nothing_runs_off(page)
    for size in (768, 1024), (844, 390), (701, 360):
        check_that_details_fit(page, size)

    dress(page, PROJECTOR)  # there the drawer leaves the transport free
    page.locator(".panel-toggle").click()
    drawn(page)
    settled(page)
    panel, bottom = (page.locator(it).bounding_box() for it in (".panel", ".bottom"))
    assert panel["x"] + panel["width"] == PROJECTOR[0]
    assert panel["y"] + panel["height"] <= bottom["y"]
    page.locator(".live").click()


def test_a_phone_has_large_targets_and_fields_a_long_press_and_a_sheet(open_page, served):
    page = open_page(room_at(served, 0).driver, PHONE, has_touch=True)
    assert page.evaluate(SMALL_TARGETS) == []
    page.mouse.move(*centre(page, "n3"))
    page.mouse.down()
    expect(page.locator(".menu")).to_contain_text("n3")
    page.mouse.up()
    choose(page, text_of("actions.inspect"))
    expect(page.locator("#panel-node")).to_contain_text("currentTerm")
    page.locator(".panel-close").tap()
    expect(page.locator("#panel-node")).not_to_be_in_viewport()
    share(page)
    fields = page.locator(".p-export :is(input:not([type=checkbox]), select, textarea)")
    expect(fields.first).to_be_visible()
    assert set(fields.evaluate_all("all => all.map(e => getComputedStyle(e).fontSize)")) == {"16px"}


def test_the_picture_stays_in_sight_beside_a_notice_two_rules_and_magnified_text(open_page, make_room):
    page = open_page("/live", script=f"{STORES_NOTHING} testClock.stop();")
    pass_time(page, until=page.locator(".notice", has_text="This browser cannot store data"))
    for view in ("quiet", "Details"):
        said, first = (page.locator(it).bounding_box() for it in (".notice", FIRST))
        assert said["y"] > first["y"] + first["height"] or said["y"] + said["height"] < first["y"], view
        switch_details(page)
        page.locator(".clock").wait_for(state="attached")
        drawn(page)

    page = open_page("/live", size=(640, 400))  # a laptop at 200 %
    stop_clock(page)
    assert page.locator(".stage-svg").bounding_box()["height"] > 180
    expect(page.locator(".node text").first).to_be_visible()
    assert page.evaluate(TWO_LINES), "the sentence is beside the picture, and the controls are in the window"

    room = make_room()
    for node in ("n2", "n4"):
        room.command(f"hold every AppendEntries * -> {node} on raft")
    page = open_page(room.viewer, size=(320, 640))
    rules, name = (page.locator(it).bounding_box() for it in (".banner", FIRST))
    assert rules["y"] + rules["height"] <= name["y"]
