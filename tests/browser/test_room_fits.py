"""A room's parts, the site's header and a class's pages fit their windows."""

import json

import pytest
from playwright.sync_api import expect

from tests.browser.clock import pass_time
from tests.browser.pages import barriers, dress
from tests.browser.sizes import LAPTOP, PHONE, PROJECTOR, WIDE
from tests.people.controls import (
    DETAILS_ON,
    in_header,
    open_class,
    show,
    switch_details,
)
from tests.people.desk import button, unfold
from tests.people.held import Held
from tests.people.room_visits import (
    CALM,
    SEVEN_SERVICES,
    open_room,
    side_by_side,
    split_transfer,
    tab,
    zookeeper,
)
from tests.people.rooms import room_at
from tests.released.stored import HERE
from tests.sweeping import sampled

CUT_OFF = """[...document.querySelectorAll(
  '.topbar :is(button, .chip, .own-copy):not(.until-focused, .own-copy *)')].filter(el => {
  const box = el.getBoundingClientRect();
  const at = x => el.contains(document.elementFromPoint(x, box.y + box.height / 2));
  return box.width && !(at(box.left + 6) && at(box.right - 6));
}).map(el => el.ariaLabel ?? el.textContent)"""
OVERPRINTED = """() => {
  const boxes = selector => [...document.querySelectorAll(selector)].filter(el => el.checkVisibility())
    .map(el => ({el, box: el.getBoundingClientRect()}));
  const meet = (a, b) => a.left < b.right && b.left < a.right && a.top + 3 < b.bottom && b.top + 3 < a.bottom;
  const chips = boxes('.stage-top :is(.banner, .chip), .caption-words');
  return boxes('.ring-picture text').filter(({box}) => chips.some(chip => meet(box, chip.box)))
    .map(({el}) => el.outerHTML);
}"""
UNFIT = """() => [...document.querySelectorAll('.invitation, .hands .pause, .undo')].filter(el => {
  const {left, right, bottom} = el.getBoundingClientRect();
  return left < 0 || right > innerWidth || bottom > innerHeight || el.scrollWidth > el.clientWidth + 1;
}).map(el => el.textContent)"""
PLACES = """() => [...document.querySelectorAll('.top-links :is(.top-tabs a, .lens-tab)')]
  .filter(el => el.checkVisibility()).map(el => [el.textContent, Math.round(el.getBoundingClientRect().x)])"""
SEVEN = ["2PC", "3PC", "Paxos", "Raft", "ZAB", "Znodes", "NWR"]
NARROWEST = (320, 568)
HANGING = """window.WebSocket = class {
  static CONNECTING = 0; static OPEN = 1; static CLOSED = 3;
  readyState = 0;
  close() {}
};"""
ELSEWHERE = (
    "document.addEventListener('readystatechange', () => { document.body.dataset.join = 'a.test/join' })"
)
"""A wall shows a code for cameras only if phones can reach its address."""


def expect_nothing_cut_off_in_the_top_bar(page):
    for key in "fo":  # a private branch and the tools add their chips
        page.keyboard.press(key)
    expect(page.locator(".chip.back")).to_be_visible()
    for _ in ("Details", "quiet"):
        for width in (1920, 1366, 1200, 1024, 800, 700, 390, 320):
            dress(page, (width, 768))
            assert page.evaluate(CUT_OFF) == [], width
        in_header(page, ".details").click()


def expect_narrow_header(page, opener):
    dress(page, NARROWEST)
    assert page.evaluate("[topbar.offsetHeight, topbar.scrollWidth]") == [44, NARROWEST[0]]
    page.locator(opener).press("Enter")
    assert barriers(page, context="header") == []
    page.keyboard.press("Escape")


def test_the_header_fits_and_has_its_tabs_in_one_place_from_the_front_page_to_a_room(open_page, served):
    page = open_page("/lessons/raft-election#votes", PHONE, motion="reduce")
    page.wait_for_function("Object.keys(localStorage).some(key => key.includes('lesson:raft-election'))")
    expect_narrow_header(page, ".places > summary")
    dress(page, PHONE)
    page.goto(served.address)
    expect(page.locator(".h-returning a:visible")).to_be_in_viewport()
    last_tab = page.locator(":is(.top-tabs, .sp-tabs) a:visible").last
    expect(last_tab).to_be_in_viewport(ratio=1)
    dress(page, LAPTOP)
    expect(last_tab).to_be_in_viewport(ratio=1)
    expect_narrow_header(page, ".menu-button")
    for path in ("/lessons/shop-split", "/lessons/build-it", "/glossary"):
        page.goto(served.address + path)
        page.wait_for_selector("#theme:enabled", state="attached")
        expect_narrow_header(page, ".places > summary")
    dress(page, LAPTOP)
    links = page.evaluate(PLACES)
    assert [label for label, _ in links] == SEVEN
    page.get_by_role("link", name="Znodes", exact=True).first.click()
    expect(page.locator(".lens-tab.on")).to_have_text("Znodes")
    assert page.evaluate(PLACES) == links
    expect(page.locator(".top-parts a")).to_have_text(["Learn", "Practice", "Teach"])
    expect_narrow_header(page, ".places > summary")
    dress(page, LAPTOP)
    page.evaluate(DETAILS_ON)
    page.goto(f"{served.address}/live")
    page.wait_for_selector(".ready .node")
    expect_nothing_cut_off_in_the_top_bar(page)


def test_a_phone_has_room_for_labels_tabs_the_explorer_and_a_links_marks(open_page, served):
    script = [
        {"at": "10ms", "do": ["request c1 propose blue at n1 on paxos"]},
        {"at": "400ms", "do": ["partition n1 n2 | n3 n4 n5"]},
    ]
    room = room_at(served, 500, services=SEVEN_SERVICES, script=script)
    page = open_room(open_page, room, "?show=paxos", size=PHONE, motion="reduce")
    expect(page.locator('[data-server="n1"]')).to_contain_text("blue")
    assert page.evaluate(OVERPRINTED) == []
    for width in (360, 390):
        dress(page, (width, PHONE[1]))
        assert in_header(page, ".lens-tabs").evaluate("tabs => tabs.scrollWidth <= tabs.clientWidth"), width
    tab(page, "ZAB").click()
    side_by_side(page)
    left, right = (page.locator(".any-pair select").nth(side).bounding_box() for side in (0, 1))
    assert left["y"] == right["y"]

    page.goto(f"{served.address}{zookeeper(served).viewer}?open=sheet")
    page.get_by_role("button", name="New znode").wait_for()
    stage, panel = page.locator("#stage").bounding_box(), page.locator("#panel").bounding_box()
    assert stage["height"] > 350
    assert stage["y"] + stage["height"] <= panel["y"] + 1

    posed = json.loads((HERE / "experiment-links.json").read_text(encoding="utf-8"))["posed"]["packed"]
    page.evaluate("localStorage.clear()")
    page.goto(f"{served.address}/open?show=raft#e={posed}")
    pass_time(page, until=page.locator('.ready [data-action="hands.clear"]'))
    assert page.evaluate(UNFIT) == []


def expect_on_the_stage_of_3pc(page, words):
    said = page.locator(".chip:visible", has_text=words).bounding_box()
    stage = page.locator('.stage-box[data-service="3pc"]').bounding_box()
    assert stage["x"] < said["x"] < stage["x"] + stage["width"]


@pytest.mark.parametrize("pair", sampled(["2pc,3pc", "3pc,2pc"], 1))
def test_words_are_whole_and_in_their_place_beside_another_stage_or_the_panel(open_page, served, pair):
    page = open_room(open_page, split_transfer(served), f"?show={pair}", size=WIDE)
    page.locator(".earlier-law").click()
    expect_on_the_stage_of_3pc(page, "is broken")

    options = {"quorum": {"ask": "r"}} | CALM
    room = room_at(served, 600, services=["quorum", "zookeeper"], options=options)
    room.command("hold every StoreRequest * -> n3 on quorum")
    page.goto(served.address + room.driver.replace("#", "?open=sheet#"))
    for has_details in (False, True):
        page.wait_for_selector(".ready .node")
        expect(page.locator(".clock")).to_be_visible(visible=has_details)
        for width in (1366, 1200):
            dress(page, (width, 768))
            expect(page.locator(".board-control.on text")).to_have_text("Release")
            assert "…" not in "".join(page.locator("svg .board text").all_text_contents()), width
        switch_details(page)
    expect(page.locator(".clock")).to_be_hidden()
    tab(page, "ZAB").click()
    page.wait_for_selector(".node.leads")
    page.locator(":focus").evaluate_all("all => all.forEach(it => it.blur())")  # the menu takes no shortcuts
    show(page, "shell")
    field, printed = (page.locator(it).bounding_box() for it in ("#z-line", ".z-screen"))
    assert field["width"] > 0.6 * printed["width"]


def test_a_class_fits_a_teachers_phone_and_the_wall_and_gets_by_without_sockets(open_page, served):
    lead = open_room(open_page, room_at(served, 600), size=PHONE, motion="reduce")
    open_class(lead)
    expect(lead.get_by_role("button", name="Begin")).to_be_visible()
    for size in (LAPTOP, PHONE):
        dress(lead, size)
        expect(lead.get_by_role("button", name="End the class")).to_be_in_viewport(ratio=1)
    held = Held(open_page, served, lead)
    wall = open_page(f"/class/{held.id}/projector", PROJECTOR, script=ELSEWHERE, motion="reduce")
    ada = open_page("/healthz", PHONE, ready=False, script=HANGING, motion="reduce")
    ada.request.post(f"{served.address}/api/join", data={"id": held.id, "name": "Ada"})
    ada.goto(f"{served.address}/class/{held.id}")
    expect(wall.locator(".k-lobby .k-code")).to_be_visible()
    assert barriers(wall) == []

    held.begin()
    expect(lead.locator(".lead-page.informed .forward-button")).to_be_in_viewport(ratio=1)
    lead.wait_for_function("() => document.querySelector('.node .body').getBoundingClientRect().width >= 32")
    pass_time(ada, until=ada.locator(".ready .node"))
    ada.get_by_role("button", name="Raise hand").click()
    expect(lead.get_by_role("button", name="Lower the hand")).to_be_attached()
    code = wall.locator(".k-grow")
    expect(code).to_have_attribute("aria-expanded", "false")
    small = code.bounding_box()
    code.click()
    expect(code).to_have_attribute("aria-expanded", "true")
    assert code.bounding_box()["width"] > 2 * small["width"]
    assert barriers(wall) == []
    unfold(lead, ".k-roster")
    button(lead, "class.grid.open").click()
    expect(lead.locator(".k-grid tbody th")).to_contain_text("Ada")
    assert barriers(lead) == []
