"""ZooKeeper's tab: the tree as the picture, which a visitor folds, searches and changes."""

import asyncio

import httpx
import pytest

from tests.browser.sizes import LAPTOP
from tests.people.controls import large_button
from tests.people.hands import STEP_PACE, Hands
from tests.people.rooms import room_at
from tests.people.znodes import CALM, TREE, creating, forgetful_room, row, visit, znode
from tests.simulated.expect import expect


def test_a_visitor_types_opens_a_znode_and_sees_how_the_servers_agreed(open_page, served):
    page = open_page(forgetful_room(served, 2500, playing=True).viewer, LAPTOP)
    expect(page.locator(".to-summary")).to_have_attribute("href", "/topics/zab")
    page.locator(".lens-tabs").get_by_role("button", name="Znodes").click()
    expect(page.locator(".to-summary")).to_have_attribute("href", "/topics/zookeeper")
    expect(znode(page, "/old")).to_contain_text("kept")
    page.locator('[data-opens="shell"]').click()
    for line, shape in (
        ("create -e /mine", ".zt-owns"),
        ("get -w /old", ".zt-eye"),
        ("set /old new", ".zt-notice"),
    ):
        page.locator("#z-line").fill(line)
        page.locator("#z-line").press("Enter")
        expect(page.locator(shape)).to_have_count(1)
    page.locator('.zt-item[data-path="/old"]').click()
    expect(page.locator(".z-card .z-data")).to_have_text("new")
    page.locator(".zt-agreed").click()
    expect(page.locator(".caption-words")).to_contain_text("PROPOSAL")
    expect(znode(page, "/old")).to_contain_text("new")


@pytest.mark.parametrize(
    ("query", "tab"), [("show=zookeeper", "ZAB"), ("show=zookeeper&open=sheet", "Znodes")]
)
def test_released_links_open_what_they_meant(open_page, query, tab):
    expect(open_page(f"/live?{query}", LAPTOP).locator(".lens-tab.on")).to_have_text(tab)


def test_the_ring_seats_the_client_that_a_sentence_names(open_page, served):
    script = [{"at": "600ms", "do": ["tell c5 zk 'create /a'"]}]
    room = room_at(served, 1500, playing=True, services=["zookeeper"], nodes=3, clients=5, script=script)
    page = open_page(room.driver, LAPTOP)
    page.locator('#stage .node[data-node="n2"]').click()
    expect(page.locator(".caption-words")).to_contain_text("c5 reconnects")
    expect(page.locator('#stage [data-node="c5"]').first).to_be_visible()


def test_the_keys_belong_to_the_story_of_a_button_that_has_gone(open_page):
    hands = Hands(open_page(f"/live{TREE}", LAPTOP, script=STEP_PACE, motion="reduce"))
    hands.start_over()
    page, told = hands.page, hands.page.locator(".trail-marks .told")
    large_button(page, "tree-queue").click()
    hands.story()
    crash = page.locator('.zt-action[data-action$="crash-holder"]')
    crash.click()
    expect(crash).to_be_hidden()
    hands.begun()
    page.keyboard.press("ArrowRight")
    expect(told).to_have_count(2)


def test_a_client_that_has_released_the_lock_leaves(open_page, served):
    room = room_at(served, 2500, playing=True, services=["zookeeper"], nodes=3, options=CALM)
    page = open_page(room.driver.replace("#", f"{TREE}#"), LAPTOP)
    for count in (1, 2, 3):
        page.get_by_role("button", name="Queue for the lock").click()
        expect(page.locator(".zt-owned")).to_have_count(count)
    for holder in ("c3", "c4"):
        page.locator('[data-action$="tree-release"]').click()
        expect(page.locator(f'.zt-client[data-node="{holder}"]')).to_contain_text("has the lock")
    expect(page.locator('.zt-client[data-node="c2"]')).to_have_count(0)


def test_undo_after_start_over_keeps_the_folds(open_page, served):
    _, page = visit(open_page, served)
    page.locator(".start-over").click()
    page.locator(".notice.shown").wait_for()
    large_button(page, "tree-setting").click()
    expect(znode(page, "/config")).to_be_visible()
    row(page, "/zookeeper").locator(".zt-fold").click()
    expect(row(page, "/zookeeper/quota")).to_be_visible()
    page.locator(".undo").click()
    expect(row(page, "/config")).to_have_count(0)
    expect(row(page, "/zookeeper/quota")).to_be_visible()


def test_the_last_whole_tree_stays_while_a_gap_is_filled(open_page, served):
    page = open_page(forgetful_room(served, 6000, playing=False).viewer + TREE, LAPTOP)
    expect(znode(page, "/old")).to_contain_text("kept")
    page.link.routes["/znodes/outline"] = lambda _: asyncio.sleep(0, httpx.Response(200, json={}))
    page.evaluate("""() => {
        const {store, playhead} = quorumscopeModules.get('js/room/room.js').context;
        store.histories.set(store.branch, Object.create(store.history, {find: {value: () => undefined},
            view: {value: store.history.view.bind(store.history)}}));
        playhead.changed({all: true});
    }""")
    expect(page.locator(".zt")).to_have_attribute("aria-busy", "true")
    expect(znode(page, "/old")).to_contain_text("kept")


def test_children_can_be_sorted_by_name(open_page, served):
    _, page = visit(open_page, served, creating("/b"), creating("/a"))
    expect(page.locator(".zt-item").nth(2)).to_have_attribute("data-path", "/b")
    page.get_by_role("button", name="A–Z").click()
    expect(page.locator(".zt-item").nth(1)).to_have_attribute("data-path", "/a")
