"""What stands beside a stage from the start, ZooKeeper's tree; and the quorum store's board and panel."""

import re

from tests.browser.sizes import PHONE
from tests.people.controls import DETAILS_ON, show, skip_to_result, text_of
from tests.people.rooms import Room
from tests.simulated.expect import expect

BOTH = ["raft", "zookeeper", "quorum"]


def looks(page):
    return page.evaluate(
        "[document.documentElement.lang, document.documentElement.dataset.theme, document.body.className]"
    )


def test_with_details_the_tree_stands_beside_the_ring_and_marks_a_new_znode(open_page, served):
    room = Room(served, services=BOTH)
    page = open_page(room.driver, motion="reduce", script=DETAILS_ON)
    expect(page.locator("#panel")).to_be_hidden()
    page.get_by_role("button", name="ZAB", exact=True).click()
    expect(page.locator("#panel-znodes .zt-item[data-path='/zookeeper']")).to_be_visible()
    page.get_by_role("button", name=text_of("invitation.create")).click()
    skip_to_result(page)
    expect(page.locator("#panel-znodes [data-marked=true]", has_text="hello-")).to_be_visible()
    expect(page.get_by_role("treeitem", name="hello-")).to_have_attribute("aria-selected", "true")
    page.locator(".panel-close").click()
    page.get_by_role("button", name="Raft", exact=True).click()
    page.get_by_role("button", name="ZAB", exact=True).click()
    expect(page.locator("#panel")).to_be_hidden()  # somebody wants the stage alone
    page.locator(".chip.beside").click()
    expect(page.locator("#panel-znodes")).to_be_visible()


def test_who_opens_the_shell_types_there_and_letters_are_no_shortcuts(open_page, served):
    page = open_page(Room(served, services=["zookeeper"]).driver, motion="reduce")
    show(page, "znodes")
    before = looks(page)
    page.get_by_role("tab", name=text_of("stage.tab.shell")).click()
    expect(page.locator("#z-line")).to_be_focused()
    page.keyboard.type("create /a hello")
    page.keyboard.press("Enter")
    expect(page.locator(".z-screen")).to_contain_text("Created /a")
    page.locator("#stage").click()
    page.evaluate("document.activeElement.blur()")
    page.keyboard.type("ls /")
    expect(page.locator("#z-line")).to_have_value("ls /")
    assert looks(page) == before


def test_a_stale_read_takes_three_clicks_on_the_board(open_page, served):
    room = Room(served, services=["quorum"], speed=0.2, options={"quorum": {"ask": "r"}})
    page = open_page(room.driver, motion="reduce")
    board = page.locator("#stage .stage-svg")
    board.get_by_role("button", name="Lower R").press("Enter")
    expect(board).to_contain_text("a read can miss a write")
    board.get_by_role("button", name="Slow: hold writes on their way to n3").click()
    board.get_by_role("button", name="Read x at n3").click()
    stale = board.get_by_text(re.compile(r"Stale read: c1 got x = (\d+), not (?!\1\.)\d+\."))
    expect(stale).to_be_visible()
    expect(page.locator("#panel")).to_be_hidden()
    room.command("partition n1 n2 | n3 n4 n5")
    expect(board.locator(".bar")).to_be_attached()
    board.get_by_role("button", name="Release the writes to n3").click()
    cluster = served.hub.rooms[room.id].tree.current.cluster
    page.world.until(lambda: not cluster.network.rules)
    room.command("heal")
    expect(board.locator(".bar")).to_have_count(0)
    assert any(it.held for it in list(cluster.moved.values()))  # it has not crossed the cut
    board.get_by_role("button", name="Release the writes to n3").click()
    expect(board.get_by_role("button", name="Slow: hold writes on their way to n3")).to_be_visible()


def test_a_viewer_sees_what_the_driver_sets_in_the_panel_and_in_place(open_page, served):
    room = Room(served, services=["quorum", "raft"], speed=0.2)
    viewer = open_page(room.viewer, motion="reduce")
    page = open_page(room.driver, motion="reduce", script=DETAILS_ON)
    page.locator(".chip.beside").click()
    panel = page.locator("#panel-levels")
    panel.get_by_role("button", name=text_of("quorum.classic.fast")).click()
    expect(panel).to_contain_text("a read may miss the latest write")
    page.get_by_role("button", name="Raise N").click()
    expect(viewer.locator(".row-formula")).to_have_attribute("data-formula", "1 + 1 ≤ 4")
    panel.get_by_role("button", name="a stand-in").click()
    expect(viewer.locator("[role=switch][data-name=sloppy]")).to_have_attribute("aria-checked", "true")


def test_with_details_a_phone_has_the_tree_behind_a_button(open_page, served):
    page = open_page(
        Room(served, services=["zookeeper"]).driver, size=PHONE, motion="reduce", script=DETAILS_ON
    )
    page.get_by_role("button", name=text_of("stage.tab.znodes")).click()
    expect(page.locator("#panel-znodes .zt-item[data-path='/zookeeper']")).to_be_visible()
