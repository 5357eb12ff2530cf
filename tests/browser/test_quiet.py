"""The quiet view of a room, the switch for *Details*, and the ways back."""

from __future__ import annotations

import re
from typing import Any

import pytest
from playwright.sync_api import Page, Route, expect

from tests.browser.conftest import OpenPage
from tests.browser.pages import barriers, dress
from tests.browser.sizes import LAPTOP, PHONE
from tests.browser.test_zookeeper import CALM, row
from tests.limits import report_over
from tests.people.controls import (
    DETAILS_ON,
    FIRST_ACTION,
    choose_tab,
    drawn,
    in_header,
    large_button,
    open_class,
    show_me,
    skip_to_result,
    switch_details,
    text_of,
)
from tests.people.hands import GO_ON, take_fresh_copy
from tests.people.held import CONTEXT
from tests.people.rooms import Room, room_at
from tests.serving import Served

CONTROLS = """[...document.querySelectorAll('a[href], button, input, select, summary')]
  .filter(el => el.checkVisibility({visibilityProperty: true}) && el.offsetWidth > 2)
  .filter(el => !el.closest('.controls-middle, .brand, .top-parts'))
  .map(el => el.ariaLabel ?? el.textContent)"""
"""Without the header's links, and Back, the forward button and Pause."""
LOADED = "performance.getEntriesByType('resource').map(file => file.name).join(' ')"
CUT_OFF = """[...document.querySelectorAll(
  '.topbar :is(button, .chip, .own-copy):not(.until-focused, .own-copy *)')].filter(el => {
  const box = el.getBoundingClientRect();
  const at = x => el.contains(document.elementFromPoint(x, box.y + box.height / 2));
  return box.width && !(at(box.left + 6) && at(box.right - 6));
}).map(el => el.ariaLabel ?? el.textContent)"""


def open_quiet(open_page: OpenPage, room: Room, query: str = "", **options: Any) -> Page:
    address = room.driver.replace("#", f"{query}#")
    return open_page(address, **{"size": LAPTOP} | options)


def side_by_side(page: Page) -> None:
    """Open that dialog over the quiet view. Its button is among the tools of *Details*."""
    page.wait_for_selector(".ready")
    page.evaluate(f"{CONTEXT}.actions.run('page.compare')")


def zookeeper(served: Served) -> Room:
    return room_at(served, 2500, playing=True, speed=1, services=["zookeeper"], nodes=3, options=CALM)


def test_a_room_begins_quiet_and_details_are_remembered(open_page: OpenPage) -> None:
    page = open_page("/live", LAPTOP)
    expect(page.locator(".invitation").first).to_be_visible()
    report_over(17, "controls", page.evaluate(CONTROLS))
    assert not re.search("transport|details|panels", page.evaluate(LOADED))
    switch = page.locator(".site-menu").get_by_role("switch", name="Details", include_hidden=True)
    switch_details(page)
    expect(page.locator(".clock")).to_be_visible()
    page.reload()
    expect(page.locator(".clock")).to_be_visible()
    expect(switch).to_be_checked()
    switch_details(page)
    expect(page.locator(".clock")).to_be_hidden()
    page.reload()
    expect(switch).not_to_be_checked()


@pytest.mark.slow
@pytest.mark.parametrize(("name", "shown"), [("logs", "#panel-logs"), ("diagram", "#spacetime")])
def test_a_link_opens_details_for_this_visit(
    open_page: OpenPage, served: Served, name: str, shown: str
) -> None:
    room = room_at(served, 600)
    page = open_quiet(open_page, room, f"?open={name}")
    expect(page.locator(shown)).to_be_visible()
    expect(page.locator(".site-menu .details")).to_be_checked()
    page.goto(served.address + room.viewer)
    expect(page.locator(".site-menu .details")).not_to_be_checked()


PLACES = """[...document.querySelectorAll('.stage .node .body')].map(el => {
  const {e, f} = el.getScreenCTM();
  return [Math.round(e), Math.round(f)];
})"""


@pytest.mark.slow
@pytest.mark.parametrize("size", [LAPTOP, PHONE])
def test_the_logs_are_there_from_the_start_and_no_node_moves(
    open_page: OpenPage, served: Served, size: tuple[int, int]
) -> None:
    page = open_quiet(open_page, room_at(served, 1000, playing=True, services=["raft"], nodes=5), size=size)
    cells = page.locator('.shelf .cell:not([data-look="empty"])')
    expect(cells).to_have_text(["no-op"] * 5)
    write = large_button(page, "write")
    expect(write).to_be_visible()
    drawn(page)
    places = page.evaluate(PLACES)
    write.click()
    skip_to_result(page)
    expect(cells).to_have_text(["no-op", re.compile(r"^x=\d$")] * 5)
    assert page.evaluate(PLACES) == places


@pytest.mark.slow
def test_keys_work_in_the_quiet_view_and_a_pause_has_its_button(open_page: OpenPage, served: Served) -> None:
    page = open_quiet(open_page, room_at(served, 600))
    expect(page.locator(GO_ON)).to_be_visible()
    assert barriers(page) == []
    for key in "2c":
        page.keyboard.press(key)
    expect(page.locator('.crashed[data-node="n2"]')).to_be_visible()
    page.keyboard.press("p")
    expect(page.locator("#panel-node")).to_be_visible()
    expect(page.locator(".site-menu .details")).not_to_be_checked()
    page.keyboard.press("d")
    expect(page.locator("#spacetime")).to_be_visible()
    page.keyboard.press("v")
    expect(page.locator("#spacetime")).to_be_hidden()
    page.locator(".menu-button").press("Enter")
    expect(page.get_by_role("link", name="Summary")).to_have_attribute("href", "/topics/raft")
    assert barriers(page) == []
    page.keyboard.press("Escape")
    expect(page.locator(".menu-button")).to_be_focused()


@pytest.mark.slow
def test_a_broken_law_is_shown_in_the_quiet_view(open_page: OpenPage, served: Served) -> None:
    made = served.make(scenario="broadcast-ignores-positions")
    room = served.hub.rooms[made["id"]]
    served.inside(lambda: room.tree.current.timeline.advance(2_000_000))
    page = open_page(made["url"], LAPTOP)
    expect(page.locator(".chip.laws")).to_contain_text("is broken")
    expect(page.locator(".chip.laws")).to_be_visible()


@pytest.mark.slow
def test_nothing_in_the_top_bar_is_cut_off(open_page: OpenPage) -> None:
    page = open_page("/live", LAPTOP, script=DETAILS_ON)
    for key in "fo":  # a private branch and the tools add their chips
        page.keyboard.press(key)
    expect(page.locator(".chip.back")).to_be_visible()
    for _ in ("Details", "quiet"):
        for width in (1920, 1366, 1200, 1024, 800, 700, 390, 320):
            dress(page, (width, 768))
            drawn(page)
            assert page.evaluate(CUT_OFF) == [], width
        in_header(page, ".details").click()


@pytest.mark.slow
def test_start_over_gives_a_fresh_cluster(open_page: OpenPage, served: Served) -> None:
    room = room_at(served, 600, speed=0.5)
    room.command("crash n1")
    page = open_quiet(open_page, room)
    expect(page.locator(".node.crashed")).to_have_count(1)
    page.get_by_role("button", name="Start over").click()
    expect(page.locator(".node.crashed")).to_have_count(0)
    expect(page.locator(".node.leads")).to_have_count(1)


@pytest.mark.slow
@pytest.mark.parametrize("size", [LAPTOP, PHONE])
def test_ones_own_copy_says_so_and_leads_back(open_page: OpenPage, size: tuple[int, int]) -> None:
    page = open_page("/live?show=raft", size)
    back, tab = (
        page.locator(".own-copy summary"),
        page.locator(":is(.lens-tab.on, #where):visible"),
    )
    undo = page.get_by_role("button", name="Undo")
    expect(undo).to_be_visible()
    expect(back).to_be_hidden()
    places = [tab.bounding_box(), undo.bounding_box()]
    take_fresh_copy(page)
    expect(back).to_be_visible()
    assert [tab.bounding_box(), undo.bounding_box()] == [pytest.approx(it, abs=0.1) for it in places]
    page.reload()
    back.press("Enter")
    page.keyboard.press("Tab")
    page.keyboard.press("Enter")
    expect(back).to_be_hidden()


@pytest.mark.slow
def test_a_reloaded_own_copy_does_not_begin_with_the_shared_picture(open_page: OpenPage) -> None:
    page = open_page("/live?show=raft")
    take_fresh_copy(page)
    page.route("**/room-main*", lambda route: route.fulfill(body="", content_type="text/javascript"))
    page.reload()
    assert page.locator(".first-picture").count() == 1
    assert not page.locator(".first-picture").is_visible()


@pytest.mark.slow
def test_no_large_button_moves(open_page: OpenPage, served: Served) -> None:
    room = room_at(served, 600, services=["raft", "2pc"])
    page = open_quiet(open_page, room)
    for tab, request in [("Raft", "Write a value"), ("2PC", "Transfer 1000")]:
        in_header(page, f'.lens-tab:text-is("{tab}")').click()
        expect(page.locator(FIRST_ACTION)).to_have_text(request)
        buttons = [page.locator(f'.invitation[data-slot="{slot}"]') for slot in (1, 2, 3)]
        places = [it.bounding_box() for it in buttons]
        for fault, repair in [("crash n1", "Restart n1"), ("partition n1 n2 | n3 n4 n5", "Heal the network")]:
            room.command(fault)
            expect(page.get_by_role("button", name=repair, exact=True)).to_be_visible()
            assert [it.bounding_box() for it in buttons] == places
        room.command("restart n1")
        room.command("heal")


@pytest.mark.slow
@pytest.mark.parametrize("size", [LAPTOP, PHONE])
def test_a_tab_offers_its_pair_and_the_comparison_stays(
    open_page: OpenPage, served: Served, size: tuple[int, int]
) -> None:
    room = room_at(served, 600, playing=True, services=["quorum", "2pc", "3pc"])
    page = open_quiet(open_page, room, size=size)
    show_me(page, "calculator").wait_for()
    expect(show_me(page, "page.compareOwn")).to_have_count(0)
    page.keyboard.press("Escape")
    in_header(page, '.lens-tab:text-is("3PC")').click()
    show_me(page, "page.compareOwn").click()
    page.wait_for_selector('.stage-box[data-service="2pc"]', state="attached")
    drawn(page)
    large_button(page, "crash-after-votes").click()
    skip_to_result(page)
    sentence = page.locator(".focus .caption-words" if size == PHONE else ".compares .caption-words")
    expect(sentence).to_contain_text("2PC blocks participants until they learn the decision, while 3PC")
    expect(sentence).to_be_in_viewport(ratio=1)


@pytest.mark.slow
def test_start_over_leaves_no_trail(open_page: OpenPage, served: Served) -> None:
    page = open_quiet(open_page, room_at(served, 600, playing=True, services=["3pc"]))
    page.get_by_role("button", name="Transfer 1000").click()
    skip_to_result(page)
    expect(page.locator(".trail-marks")).to_be_visible()
    page.get_by_role("button", name="Start over").click()
    expect(page.get_by_text("starting with a fresh cluster.").first).to_be_visible()
    expect(page.locator(".trail-marks")).to_be_hidden()


@pytest.mark.slow
def test_a_class_opens_on_what_its_teacher_sees(open_page: OpenPage, served: Served) -> None:
    room = room_at(served, 600, services=["raft", "3pc"])
    room.command("crash n1")
    page = open_quiet(open_page, room, "?show=3pc")
    page.keyboard.press("f")
    page.wait_for_selector(".chip.back:not([hidden])", state="attached")
    take_fresh_copy(page)
    expect(page.locator(".node.crashed")).to_have_count(0)
    open_class(page)
    page.get_by_role("button", name="Begin").click()
    expect(page.locator(".stage-box")).to_have_attribute("data-service", "3pc")
    expect(page.locator('.node[data-node="n1"]:not(.crashed)')).to_be_visible()
    assert served.hub.rooms[room.id].audience.class_driver is None


@pytest.mark.slow
@pytest.mark.parametrize("size", [LAPTOP, PHONE])
def test_a_class_is_ended_without_scrolling_and_leads_back(
    open_page: OpenPage, served: Served, size: tuple[int, int]
) -> None:
    room = room_at(served, 600)
    page = open_quiet(open_page, room, size=size)
    open_class(page)
    expect(page.get_by_role("button", name="Begin")).to_be_visible()
    expect(page.get_by_role("button", name="End the class")).to_be_in_viewport(ratio=1)
    for name in ("End the class", "Yes"):
        page.get_by_role("button", name=name, exact=True).click()
    expect(page.get_by_role("heading", name="This class is over.")).to_be_visible()
    expect(page.locator(".k-link, .k-grid")).to_have_count(0)
    page.get_by_role("link", name="Back to the cluster").click()
    expect(page).to_have_url(re.compile(f"/rooms/{room.id}"))
    expect(page.get_by_role("button", name="Undo")).to_be_visible()


@pytest.mark.slow
def test_a_room_that_a_class_has_paused_leads_back_to_it_and_can_be_played(
    open_page: OpenPage, served: Served
) -> None:
    room = room_at(served, 600)
    page = open_quiet(open_page, room)
    open_class(page)
    page.get_by_role("button", name="Begin").click()
    expect(page.locator(".invitation").first).to_be_visible()
    lead = page.url.partition("?")[0]
    page.goto(served.address + room.viewer)
    page.locator(GO_ON).click()
    expect(page.locator(GO_ON)).to_be_hidden()
    assert not served.hub.rooms[room.id].tree.current.playing
    page.get_by_role("link", name="Your class is still open").click()
    expect(page).to_have_url(lead)


@pytest.mark.slow
def test_side_by_side_begins_with_a_question_and_each_side_has_its_choice(
    open_page: OpenPage, served: Served
) -> None:
    page = open_quiet(open_page, room_at(served, 600, services=["raft", "2pc", "3pc"]))
    side_by_side(page)
    expect(page.locator(".questions button")).to_have_text(["2PC or 3PC?"])
    page.get_by_role("button", name="2PC or 3PC?").click()
    expect(page).to_have_url(re.compile("show=2pc,3pc"))
    for side, name, shown in [(0, "raft", "raft,3pc"), (1, "2pc", "raft,2pc"), (1, "raft", "2pc,raft")]:
        page.locator(f'.side-choice[data-side="{side}"]').select_option(name)
        expect(page).to_have_url(re.compile(f"show={shown}"))
        expect(page.locator(".stage-box").first).to_have_attribute("data-service", shown.split(",")[0])
    page.get_by_role("button", name="One at a time").click()
    expect(page.locator(".stage-box")).to_have_count(1)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("before", "starts_over"),
    [("crash n1", True), ("cut n1 -> n2", True), ("request c1 put a 1 on raft", False), ("Transfer", True)],
)
def test_a_question_begins_on_an_undisturbed_cluster(
    open_page: OpenPage, served: Served, before: str, starts_over: bool
) -> None:
    room = room_at(served, 600, services=["raft", "2pc", "3pc"])
    page = open_quiet(open_page, room, "?show=3pc")
    if before == "Transfer":
        page.get_by_role("button", name="Transfer 1000").click()
        skip_to_result(page)
        expect(page.locator(".caption-words")).to_contain_text("The transfer is complete")
    else:
        room.command(before)
    drawn(page)
    side_by_side(page)
    page.get_by_role("button", name="2PC or 3PC?").click()
    expect(page.locator('.invitation[data-action*=".crash-after-"]')).to_have_count(1)  # 3PC alone has two
    notice = "repeated on both" if before == "Transfer" else "with a fresh cluster."
    expect(page.get_by_text(notice).first).to_be_visible(visible=starts_over)
    assert served.hub.rooms[room.id].tree.current.id == ("b2" if starts_over else "b1")


@pytest.mark.slow
def test_a_comparison_keeps_ones_znodes(open_page: OpenPage, served: Served) -> None:
    room = room_at(served, 2500, playing=True, services=["zookeeper", "raft"], nodes=3, options=CALM)
    room.command("request c1 put a 1 on raft")  # alone, that would start over
    page = open_quiet(open_page, room, "?show=zookeeper")
    page.get_by_role("button", name="Create a znode", exact=True).click()
    skip_to_result(page)
    expect(page.locator(".caption-words")).to_contain_text("was created")
    side_by_side(page)
    page.get_by_role("button", name="Raft or ZAB?").click()
    page.get_by_role("button", name="Send to both").click()
    expect(page.locator(".race")).to_be_visible()
    assert served.hub.rooms[room.id].tree.current.id == "b1"


@pytest.mark.slow
def test_heal_gives_up_its_place_under_a_resting_mouse(open_page: OpenPage, served: Served) -> None:
    room = room_at(served, 600, playing=True, services=["raft"])
    room.command("partition n1 n2 | n3 n4 n5")
    page = open_quiet(open_page, room)
    page.get_by_role("button", name="Heal the network").click()
    expect(page.get_by_role("button", name="Cut the network")).to_be_visible()


@pytest.mark.slow
def test_on_a_phone_the_two_choices_of_a_pair_share_a_line(open_page: OpenPage, served: Served) -> None:
    page = open_quiet(open_page, room_at(served, 600, services=["raft", "zookeeper"]), size=PHONE)
    side_by_side(page)
    left, right = (page.locator(".any-pair select").nth(side).bounding_box() for side in (0, 1))
    assert left["y"] == right["y"]


@pytest.mark.slow
def test_on_a_phone_a_visitor_creates_a_znode_under_the_figure(open_page: OpenPage, served: Served) -> None:
    page = open_page(zookeeper(served).viewer + "?open=sheet", PHONE)
    page.get_by_role("button", name="New znode").click()
    page.locator("dialog[open] input").first.fill("mine")
    page.keyboard.press("Enter")
    expect(row(page, "/mine")).to_be_visible()
    stage, panel = page.locator("#stage").bounding_box(), page.locator("#panel").bounding_box()
    assert stage["height"] > 350
    assert stage["y"] + stage["height"] <= panel["y"] + 1
    expect(page.locator(".z-search")).to_have_count(0)
    page.get_by_role("button", name="Tools").click()
    expect(page.locator(".z-search")).to_be_visible()


@pytest.mark.slow
@pytest.mark.parametrize("other", ["2PC", "NWR"])
def test_the_explorer_closes_with_its_protocol(open_page: OpenPage, served: Served, other: str) -> None:
    room = room_at(served, 600, services=["zookeeper", "2pc", "quorum"], nodes=3)
    page = open_quiet(open_page, room, "?show=zookeeper")
    expect(page.locator("#panel")).to_be_hidden()
    page.keyboard.press("p")
    expect(page.locator("#panel")).to_be_visible()
    page.locator(".lens-tabs button", has_text=other).click()
    expect(page.locator("#panel")).to_be_hidden()


@pytest.mark.slow
def test_a_new_znode_may_be_named_with_a_leading_slash(open_page: OpenPage, served: Served) -> None:
    page = open_quiet(open_page, zookeeper(served), "?open=sheet")
    page.get_by_role("button", name="New znode").click()
    page.locator("dialog[open] input").first.fill("/shop")
    page.keyboard.press("Enter")
    expect(row(page, "/shop")).to_be_visible()


@pytest.mark.slow
@pytest.mark.parametrize("size", [LAPTOP, PHONE])
def test_the_boards_controls_lead_to_a_stale_read(
    open_page: OpenPage, served: Served, size: tuple[int, int]
) -> None:
    room = room_at(served, 600, playing=True, services=["quorum"], options={"quorum": {"ask": "r"}})
    page = open_quiet(open_page, room, size=size)
    page.get_by_role("button", name=text_of("board.quorum.less", name="R")).click()
    page.get_by_role("button", name=text_of("board.quorum.do.slow.name", node="n3")).click()
    skip_to_result(page)
    page.get_by_role("button", name=text_of("board.quorum.do.read.name", key="x", node="n3")).click()
    expect(page.locator(".caption-words")).to_contain_text("The read is stale")


@pytest.mark.slow
def test_an_abort_rests_on_the_vote_that_is_missing(open_page: OpenPage, served: Served) -> None:
    room = room_at(served, 600, playing=True, services=["2pc"])
    room.command("crash n2")
    page = open_quiet(open_page, room)
    page.get_by_role("button", name="Transfer 1000", exact=True).click()
    expect(page.locator(".caption-words")).to_contain_text("No vote arrived from n2", timeout=40_000)
    expect(page.locator('[data-server="n1"]')).to_contain_text("no vote from n2")
    expect(page.locator(".stage-svg")).to_contain_text("vote missing")


@pytest.mark.slow
def test_no_word_of_the_replicas_is_cut_off_beside_the_panel(open_page: OpenPage, served: Served) -> None:
    room = room_at(served, 600, services=["quorum"], options={"quorum": {"ask": "r"}})
    room.command("hold every StoreRequest * -> n3 on quorum")
    page = open_quiet(open_page, room, "?open=sheet")
    for opens in (True, False):
        for width in (1366, 1200):
            dress(page, (width, 768))
            expect(page.locator(".board-control.on text")).to_have_text("Release")
            assert "…" not in "".join(page.locator("svg .board text").all_text_contents()), width
        switch_details(page)
        expect(page.locator(".clock")).to_be_visible(visible=opens)


@pytest.mark.slow
def test_at_400_percent_the_focus_follows_a_story_out_of_sight_of_its_button(
    open_page: OpenPage, served: Served
) -> None:
    page = open_quiet(open_page, room_at(served, 600, playing=True, speed=0.1), size=(342, 192))
    large_button(page, "crash-leader").press("Enter")
    expect(page.locator(".caption")).to_be_focused()
    expect(page.locator(".caption")).to_be_in_viewport()
    page.keyboard.press("Tab")
    expect(page.locator(":focus", has_text="Wait after each sentence")).to_be_in_viewport()
    page.keyboard.press("Tab")
    expect(page.locator("#controls :focus")).to_be_in_viewport()


@pytest.mark.slow
@pytest.mark.parametrize("hiding", ["display: none", "visibility: hidden"])
def test_a_control_that_a_style_hides_leaves_the_focus_nearby(
    open_page: OpenPage, served: Served, hiding: str
) -> None:
    page = open_quiet(open_page, room_at(served, 600))
    page.keyboard.press("Tab")
    page.locator(FIRST_ACTION).focus()
    page.evaluate("rule => document.styleSheets[0].insertRule(rule)", f".gone {{ {hiding} !important }}")
    page.evaluate("document.activeElement.classList.add('gone')")
    expect(page.locator(".invitation-list")).to_be_focused()


@pytest.mark.slow
def test_a_button_that_begins_a_story_keeps_the_focus(open_page: OpenPage, served: Served) -> None:
    page = open_quiet(open_page, room_at(served, 600, playing=True, speed=0.1))
    large_button(page, "write").click()
    expect(page.locator(".trail-marks")).to_be_visible()
    expect(large_button(page, "write")).to_be_focused()


@pytest.mark.slow
def test_a_teacher_on_a_phone_has_a_figure_that_can_be_tapped(open_page: OpenPage, served: Served) -> None:
    page = open_quiet(open_page, room_at(served, 600), size=PHONE)
    open_class(page)
    page.get_by_role("button", name="Begin").click()
    expect(page.locator(".lead-page.informed .forward-button")).to_be_in_viewport(ratio=1)
    page.wait_for_function("() => document.querySelector('.node .body').getBoundingClientRect().width >= 32")


@pytest.mark.slow
def test_a_story_comes_to_its_result_with_reduced_motion(open_page: OpenPage, served: Served) -> None:
    page = open_quiet(open_page, room_at(served, 400), motion="reduce")
    large_button(page, "crash-leader").click()
    expect(page.locator(".caption-words")).to_contain_text("is the new leader")


PAINTED = """
  globalThis.painted = [];
  for (const {prototype: pen} of [CanvasRenderingContext2D, OffscreenCanvasRenderingContext2D])
    pen.fillText = new Proxy(pen.fillText, {
      apply: (fill, self, how) => painted.push(how[0]) && fill.apply(self, how),
    });
"""


@pytest.mark.slow
def test_details_add_a_messages_real_name(open_page: OpenPage, served: Served) -> None:
    room = room_at(served, 600, nodes=2, clients=0)
    room.command("crash n1")
    room.command("restart n1")
    room.command("hold every RequestVote n1 -> n2")  # outside a story, only a held message has words
    room.command("timeout n1 election")
    page = open_quiet(open_page, room, script=PAINTED)
    expect(page.locator(".flight-words")).to_contain_text("vote for me")
    expect(page.locator(".flight-words")).not_to_contain_text("RequestVote")
    switch_details(page)
    page.wait_for_function("() => painted.join().includes('RequestVote')")


@pytest.mark.slow
def test_a_typing_mistake_in_the_shell_gets_one_line(open_page: OpenPage, served: Served) -> None:
    page = open_quiet(open_page, zookeeper(served), "?open=sheet")
    choose_tab(page, "shell")
    screen, line = page.locator(".z-screen"), page.locator("#z-line")
    line.fill("craete /a")
    line.press("Enter")
    expect(screen).to_contain_text("Command not found: craete. Type help")
    expect(screen).not_to_contain_text("getAcl")
    line.fill("help")
    line.press("Enter")
    expect(screen).to_contain_text("getAcl")


@pytest.mark.slow
def test_a_lesson_says_what_l_has_done_and_has_the_switch_for_single_keys(open_page: OpenPage) -> None:
    page = open_page("/lessons/raft-election")
    for words in ("Press L again for English", "再按 L"):
        page.keyboard.press("l")
        expect(page.locator("#announcer")).to_contain_text(words, use_inner_text=False)
    page.locator("#access").press("Enter")
    page.locator("dialog[open] [type=checkbox]").uncheck()
    page.keyboard.press("Escape")
    page.locator("#skip").press("Enter")
    page.keyboard.press("l")
    drawn(page)
    expect(page.locator("html")).to_have_attribute("lang", "en")


@pytest.mark.slow
def test_no_tick_of_an_earlier_transfer_stands_beside_an_abort(open_page: OpenPage, served: Served) -> None:
    script = [
        {"at": "10ms", "do": ["request c1 transfer 1000"]},
        {"at": "500ms", "do": ["partition n1 n5 | n2 n3 n4"]},
    ]
    room = room_at(served, 600, playing=True, services=["3pc"], nodes=5, clients=1, script=script)
    page = open_quiet(open_page, room)
    for label, result, state in (
        ("Transfer 1000", "to abort", "aborted"),
        ("Heal the network", "are up and connected", "idle"),  # the abort is no part of this story
    ):
        page.get_by_role("button", name=label, exact=True).click()
        skip_to_result(page)
        expect(page.locator(".caption-words")).to_contain_text(result)
        expect(page.locator('[data-server="n5"] .cell')).to_contain_text(state)
        expect(page.locator(".cell", has_text="committed")).to_have_count(0)


@pytest.mark.slow
def test_a_partition_has_its_majority_in_a_band(open_page: OpenPage, served: Served) -> None:
    script = [{"at": "0ms", "do": ["partition n3 | n1 n2 n4 n5"]}]
    room = room_at(served, 900, nodes=5, clients=1, script=script)
    page = open_quiet(open_page, room, size=PHONE)
    expect(page.locator(".label-majority")).to_contain_text("4 of 5")
    for name in ("n1", "n2"):
        room.command(f"crash {name}")
    expect(page.locator(".node.crashed")).to_have_count(2)
    expect(page.locator(".label-majority")).to_have_count(0)


@pytest.mark.slow
def test_a_journey_plays_from_its_beginning_after_its_story_was_skipped(
    open_page: OpenPage, served: Served
) -> None:
    page = open_quiet(
        open_page,
        room_at(served, 2500, playing=True, services=["zookeeper"], nodes=3, options=CALM),
        "?open=sheet",
    )
    page.get_by_role("button", name="New znode").click()
    page.locator("dialog[open] input").first.fill("pal")
    page.keyboard.press("Enter")
    skip_to_result(page)
    page.get_by_role("button", name="Follow the last change").click()
    page.get_by_role("button", name="Watch it slowly").click()
    expect(page.locator(".z-stop").nth(1)).to_have_attribute("aria-current", "step")


@pytest.mark.slow
@pytest.mark.parametrize("size", [LAPTOP, PHONE])
def test_a_long_notice_covers_no_server(open_page: OpenPage, served: Served, size: tuple[int, int]) -> None:
    page = open_quiet(open_page, room_at(served, 1000, services=["raft"]), size=size)
    page.evaluate("""() => quorumscopeModules.get('js/room/room.js').context.actions.notice(
      'The cluster had already moved on, so your action happened after the moment you saw.')""")
    expect(page.locator(".notice.shown")).to_be_in_viewport(ratio=1)
    notice = page.locator(".notice.shown").bounding_box()
    parts = page.locator(".stage-svg :is([data-node^='n'] .body, .crown, .shelf)")
    expect(parts).to_have_count(5 + 1 + 5)
    axes = (("x", "width"), ("y", "height"))
    for box in (it.bounding_box() for it in parts.all()):
        assert any(a[at] + a[long] <= b[at] for at, long in axes for a, b in ((notice, box), (box, notice)))


@pytest.mark.slow
def test_a_notice_in_chinese_stays_until_it_can_have_been_read(open_page: OpenPage, served: Served) -> None:
    page = open_quiet(open_page, room_at(served, 1000, services=["raft"]))
    stays_ms = page.evaluate("""() => {
      const [before, delays] = [setTimeout, []];
      window.setTimeout = (run, ms) => delays.push(ms) && before(run, ms);
      quorumscopeModules.get('js/room/room.js').context.actions.notice('字'.repeat(40));
      window.setTimeout = before;
      return Math.max(...delays);
    }""")
    assert stays_ms >= 400 + 125 * 40  # two characters count as a word, of which people read four a second


@pytest.mark.slow
def test_a_tab_shows_no_other_words_while_its_lens_is_on_its_way(open_page: OpenPage, served: Served) -> None:
    page = open_quiet(open_page, room_at(served, 1000, playing=True, services=["raft", "paxos"]))
    held: list[Route] = []
    page.route("**/lenses/paxos.js", lambda route: held.append(route))
    page.locator('.lens-tab[title="Paxos"]').click()
    stage = page.locator('.stage-box[data-service="paxos"] .stage-svg')
    expect(page.locator(".awaits-lens")).to_have_count(1)
    assert stage.locator("text:visible").all_text_contents() == []
    expect(page.locator(".invitation:visible")).to_have_count(0)
    held[0].continue_()
    expect(page.locator(".invitation:visible")).to_have_count(4)
    expect(stage.locator(".shelf")).to_have_count(5)
    expect(page.locator(".awaits-lens")).to_have_count(0)
