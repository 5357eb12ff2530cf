"""The tree in a room that is in use: the visitor folds, scrolls and searches it, and it stays still."""

from __future__ import annotations

import json
import re

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.browser.conftest import OpenPage
from tests.browser.pages import barriers, dress
from tests.browser.sizes import LAPTOP
from tests.browser.test_tree import TREE, forgetful_room, znode
from tests.browser.test_zookeeper import ANYONE, CALM, find, row
from tests.people.controls import large_button
from tests.people.hands import take_fresh_copy
from tests.people.rooms import Room, room_at
from tests.serving import Served
from tests.zookeeper.live import eventually, live

COLUMNS = """screen => {
    const style = getComputedStyle(screen), pen = new OffscreenCanvas(1, 1).getContext('2d');
    pen.font = style.font;
    return (screen.clientWidth - 2 * parseFloat(style.paddingLeft)) / pen.measureText('0').width;
}"""
JOINED_LABEL = 'label-content-name-mismatch: <g class="zt-client'


def creating(*paths: str) -> str:
    parts = [{"op": "create", "path": path, "data": "", "acl": ANYONE} for path in paths]
    return f"tell c1 ask '{json.dumps({'op': 'multi', 'operations': parts})}'"


def visit(open_page: OpenPage, served: Served, *commands: str, clients: int = 1) -> tuple[Room, Page]:
    script = [{"at": f"{1500 + 400 * i}ms", "do": [it]} for i, it in enumerate(commands)]
    config = {"services": ["zookeeper"], "nodes": 3, "clients": clients, "script": script, "options": CALM}
    room = room_at(served, 2500 + 400 * len(commands), playing=True, speed=1, **config)
    return room, open_page(room.driver.replace("#", f"{TREE}#"), LAPTOP, motion="reduce")


@pytest.mark.ci
def test_rows_keep_their_places_through_writes_and_an_outage(open_page: OpenPage, served: Served) -> None:
    room, page = visit(open_page, served, creating("/early", *(f"/n{n:02}" for n in range(30))))
    tree = page.get_by_role("tree")
    expect(row(page, "/n00")).to_be_visible()
    tree.press("End")
    expect(row(page, "/n29")).to_be_in_viewport()
    place = pytest.approx(znode(page, "/n25").bounding_box(), abs=1)
    room.command("tell c1 zk 'create -e /early/mine'")
    expect(page.locator(".zt-owns")).to_have_count(1)
    assert znode(page, "/n25").bounding_box() == place
    for name in ("n1", "n2", "n3"):
        room.command(f"crash {name}")
    expect(page.locator('.zt-server[data-status="crashed"]')).to_have_count(3)
    assert znode(page, "/n25").bounding_box() == place


def test_a_laptop_shows_twelve_rows_and_a_larger_screen_more(open_page: OpenPage, served: Served) -> None:
    _, page = visit(open_page, served, creating(*(f"/n{n:02}" for n in range(30))))
    expect(row(page, "/n09")).to_be_in_viewport(ratio=0.9)
    page.set_viewport_size({"width": 1920, "height": 1000})
    expect(row(page, "/n15")).to_be_in_viewport(ratio=0.9)


def test_a_znode_is_created_and_shows_its_stat_without_tools(open_page: OpenPage, served: Served) -> None:
    _, page = visit(open_page, served)
    page.get_by_role("button", name="New znode").click()
    page.get_by_label("Name", exact=True).fill("mine")
    page.keyboard.press("Enter")
    expect(page.locator(".z-card .z-path")).to_have_text("/mine")
    expect(page.locator(".z-card .z-stat")).to_contain_text("dataVersion")


@pytest.mark.slow
def test_a_client_that_has_released_the_lock_leaves(open_page: OpenPage, served: Served) -> None:
    room = room_at(served, 2500, playing=True, services=["zookeeper"], nodes=3, options=CALM)
    page = open_page(room.driver.replace("#", f"{TREE}#"), LAPTOP)
    for count in (1, 2, 3):
        page.get_by_role("button", name="Queue for the lock").click()
        expect(page.locator(".zt-owned")).to_have_count(count)
    for holder in ("c3", "c4"):
        page.locator('[data-action$="tree-release"]').click()
        expect(page.locator(f'.zt-client[data-node="{holder}"]')).to_contain_text("has the lock")
    expect(page.locator('.zt-client[data-node="c2"]')).to_have_count(0)


@pytest.mark.slow
def test_every_one_of_5000_children_can_be_reached(open_page: OpenPage, served: Served) -> None:
    room, page = visit(open_page, served, creating("/many"))
    expect(row(page, "/many")).to_be_visible()
    for start in range(0, 5000, 1000):
        room.command(creating(*(f"/many/{n:04}" for n in range(start, start + 1000))))
    expect(page.locator('[aria-setsize="5000"]').first).to_be_attached()
    tree, search = page.get_by_role("tree"), page.get_by_role("searchbox")
    tree.press("End")
    tree.press("ArrowUp")
    expect(tree.get_by_role("treeitem", name="/many/4998", selected=True)).to_be_in_viewport()
    assert tree.get_by_role("treeitem").count() < 20
    page.locator(".zt-edge", has_text="/many").click()
    row(page, "/many").locator(".zt-fold").click()
    expect(znode(page, "/many")).to_have_text("many +5000")
    find(page, "/many/2500")
    expect(row(page, "/many/2500")).to_be_in_viewport()
    search.fill("777")
    search.press("Enter")
    expect(page.locator(".zt-search")).to_have_text("2 / 5")
    expect(row(page, "/many/1777")).to_be_in_viewport()


@pytest.mark.slow
def test_in_a_crowd_every_client_is_reached_and_the_holder_has_its_button(
    open_page: OpenPage, served: Served
) -> None:
    queue = [f"tell c{n} run lock-demo /lock 999999999" for n in range(2, 10)]
    _, page = visit(open_page, served, "tell c1 zk 'ls /'", *queue, clients=9)
    dress(page, (LAPTOP[0], 540))  # a laptop has room for all nine
    expect(page.locator(".zt-unseated")).to_be_visible()
    expect(page.locator('.zt-client[data-node="c1"]')).to_have_count(0)
    page.locator(".zt-unseated").select_option("c1")
    expect(page.locator('.zt-client[data-node="c1"]')).to_be_visible()
    page.get_by_role("tree").press("Home")
    expect(row(page, "/lock")).to_be_in_viewport()
    # axe joins two SVG texts without a space, and so looks for "c2has the lock" in a client's name.
    assert [it for it in barriers(page) if not it.startswith(JOINED_LABEL)] == []
    expect(page.get_by_role("button", name="c2, has the lock")).to_be_visible()
    release = page.get_by_role("button", name="Release the lock")
    for name in ("c2", "c3"):
        holder = page.locator(f'.zt-client[data-node="{name}"]')
        expect(holder).to_contain_text("has the lock")
        assert abs(release.bounding_box()["y"] - holder.locator(".zt-body").bounding_box()["y"]) < 5
        release.click()


@pytest.mark.ci
def test_the_shell_has_80_columns_and_runs_a_transcripts_commands(
    open_page: OpenPage, served: Served
) -> None:
    _, page = visit(open_page, served, creating(*(f"/n{n}" for n in range(30))))
    page.locator('[data-opens="shell"]').click()
    page.locator("#z-line").focus()
    page.keyboard.insert_text("[zkshell: 1] create /a\nCreated /a\n[zkshell: 2] create -s /a/b\nCreated")
    expect(page.get_by_role("treeitem", name="/a/b0000000000", selected=True)).to_be_in_viewport()
    expect(page.locator(".z-typed")).to_have_count(2)
    assert page.locator(".z-screen").evaluate(COLUMNS) >= 80
    page.locator("#panel-shell .z-wider").click()
    assert page.locator(".z-screen").evaluate(COLUMNS) >= 100


@pytest.mark.slow
def test_undo_after_start_over_keeps_the_folds(open_page: OpenPage, served: Served) -> None:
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


@pytest.mark.slow
def test_a_real_session_keeps_its_name_and_colour_and_a_copy_says_where_it_is(browser: Browser) -> None:
    with live(speed=0.02) as room, browser.new_page() as page:
        page.goto(f"{room.served.address}/live{TREE}")
        expect(page.locator(".zt-address")).to_contain_text(f"127.0.0.1:{room.served.zookeeper['n1'][1]}")
        client = room.client(timeout=30.0)
        client.create("/mine", ephemeral=True)
        [name] = room.machines()
        disc = page.locator(".zt-client", has=page.get_by_text(name, exact=True))
        colour = disc.get_attribute("class")
        room.do("crash n1", "crash n2", "crash n3")
        eventually(lambda: not client.connected)
        room.do("restart n1", "restart n2", "restart n3")
        eventually(lambda: client.connected)
        assert re.fullmatch(f"{name}[a-z]+", room.machines()[-1])
        page.reload()
        expect(disc).to_have_attribute("class", colour)
        expect(row(page, "/mine")).to_have_accessible_name(re.compile(f"owned by {name}$"))
        page.locator(".zt-copy").select_option("n2")
        take_fresh_copy(page)
        expect(page.locator(".zt-address")).to_have_text("Connect your program…")
        expect(page.locator(".zt-copy")).to_have_value("")
        page.locator(".zt-address").click()
        page.get_by_role("button", name="Go to the shared room").click()
        expect(row(page, "/mine")).to_be_visible()
        page.locator(".start-over").click()
        page.get_by_role("dialog").get_by_role("button", name="Start over").click()
        expect(row(page, "/mine")).to_have_count(0)
        expect(page.locator(".zt-address")).to_contain_text("127.0.0.1")


@pytest.mark.slow
def test_the_last_whole_tree_stays_while_a_gap_is_filled(open_page: OpenPage, served: Served) -> None:
    page = open_page(forgetful_room(served, 6000, playing=False).viewer + TREE, LAPTOP)
    expect(znode(page, "/old")).to_contain_text("kept")
    page.route("**/znodes/outline?**", lambda route: route.fulfill(json={}))
    page.evaluate("""() => {
        const {store, playhead} = quorumscopeModules.get('js/room/room.js').context;
        store.histories.set(store.branch, Object.create(store.history, {find: {value: () => undefined},
            view: {value: store.history.view.bind(store.history)}}));
        playhead.changed({all: true});
    }""")
    expect(page.locator(".zt")).to_have_attribute("aria-busy", "true")
    expect(znode(page, "/old")).to_contain_text("kept")
