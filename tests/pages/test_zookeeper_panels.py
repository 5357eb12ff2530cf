"""ZooKeeper's panels: the znodes of a server, a shell, sessions, and the way of one request."""

import asyncio
import base64
import json
import re

import pytest

from tests.browser.sizes import PHONE, viewport
from tests.people.controls import DETAILS_ON, show, text_of
from tests.people.rooms import room_at
from tests.people.znodes import CALM, act, confirm_import, exported, find, open_import, row, show_tools
from tests.simulated.expect import expect

SHELL = [
    "tell c1 zk 'create /a one'",
    "tell c1 zk 'create -e -s /a/e- x'",
    *(f"tell c1 zk 'create /{name}'" for name in ("b", "edited", "hostile", "imported", "kept")),
    "tell c1 zk 'get -w /kept'",
]


@pytest.fixture
def room(served):
    """Its ensemble works already, at full speed: a hop takes twenty milliseconds."""
    script = [{"at": "1500ms", "do": SHELL}]
    config = {"services": ["zookeeper"], "nodes": 3, "clients": 1, "script": script, "options": CALM}
    return room_at(served, 2500, playing=True, speed=1, **config)


@pytest.fixture
def znodes(room, open_page):
    """The driver's page, at the top of the tree."""
    driver = open_page(room.driver, motion="reduce")
    show_tools(driver)
    driver.get_by_role("tree").press("Home")
    show(driver, "znodes")  # a press outside the tree lets it follow the run again
    return driver


def test_the_tree_by_keyboard_and_an_edit_that_the_ensemble_makes(znodes):
    page = znodes
    row(page, "/a").click()
    tree = page.get_by_role("tree")
    tree.press("ArrowLeft")
    expect(row(page, "/a")).to_have_accessible_name(re.compile("1 child not shown"))
    tree.press("ArrowRight")
    expect(row(page, "/a/e-0000000000")).to_be_visible()
    tree.press("ArrowDown")
    chosen = tree.locator("[role=treeitem][aria-selected=true]")
    expect(chosen).to_have_attribute("data-path", "/a/e-0000000000")
    expect(chosen).to_have_attribute("aria-level", "3")
    tree.press("ArrowLeft")
    expect(chosen).to_have_attribute("data-path", "/a")
    expect(page.locator(".z-data")).to_have_text("one")
    act(page, "New child").click()
    expect(page.locator(".z-form textarea")).to_have_value("")
    page.get_by_label("Name", exact=True).fill("..")
    page.locator(".z-form button.primary").click()
    expect(page.locator(".z-form .z-problem")).to_contain_text("A name must not be empty")
    page.get_by_role("button", name="Cancel").click()
    act(page, "Edit").click()
    page.locator(".z-form textarea").fill("two “both” ' and \"\nlines")
    page.locator(".z-form button.primary").click()
    expect(page.locator(".z-status")).to_contain_text("Edit /a: done")
    expect(page.locator(".z-data")).to_have_text("two “both” ' and \"\nlines")
    expect(page.locator(".z-stat")).to_be_hidden()
    page.get_by_text("Stat and access control").click()
    page.locator(".z-stat div", has_text="dataVersion").focus()
    expect(page.locator(".z-about")).to_contain_text("times this znode’s data has been set")


def test_a_change_behind_ones_back_is_told_and_a_refusal_too(znodes, room):
    page = znodes
    find(page, "/a")
    act(page, "Edit").click()
    room.command("tell c1 zk 'set /a theirs'")
    expect(page.locator(".z-form")).to_contain_text("This znode has changed")
    page.get_by_role("button", name="Cancel").click()
    act(page, "Delete").click()
    page.locator(".z-form button.primary").click()
    expect(page.locator(".z-status")).to_contain_text("NotEmpty")
    expect(row(page, "/a")).to_be_visible()


def test_a_server_that_lags_is_seen_beside_the_leader(znodes, room):
    """Until it has caught up."""
    page = znodes
    room.command("tell c1 connect n2")
    room.command("pause n1")
    room.command("tell c1 zk 'create /late'")
    page.locator(".z-explorer .z-server select").select_option("n1")
    expect(row(page, "/late")).to_have_accessible_name("/late, n1 lacks it")
    room.command("resume n1")
    expect(row(page, "/late")).to_have_accessible_name("/late")

    room.command("tell c1 zk 'create /build-1767225600000 a'")
    expect(row(page, "/build-1767225600000")).to_be_attached()
    find(page, "/build-1767225600000")
    expect(page.locator(".z-path")).to_contain_text("build-1767225600000")
    expect(page.locator(".z-what")).to_have_text("A persistent znode.", use_inner_text=True)


@pytest.mark.basic
def test_the_shell_completes_runs_and_shows_what_a_line_did(znodes):
    page = znodes
    show(page, "shell")
    line = page.get_by_label("A line of the shell")
    line.fill("create /b/c hi")
    line.press("Enter")
    expect(page.get_by_role("group", name="Output of the shell")).to_contain_text("Created /b/c")
    line.press_sequentially("dele")
    line.press("Tab")
    expect(line).to_have_value("delete")
    line.fill("get /b/")
    line.press("Tab")
    expect(line).to_have_value("get /b/c")
    line.fill("")
    line.press("ArrowUp")
    expect(line).to_have_value("create /b/c hi")
    line.fill("set /b later")
    line.press("Enter")
    expect(page.get_by_role("group", name="Output of the shell")).to_contain_text("set /b later")
    expect(page.locator(".z-waits")).to_have_count(0)
    page.reload()
    show(page, "shell")
    expect(page.locator("#panel-shell select")).to_have_value(re.compile("^z"))
    page.locator(".z-actions").get_by_role("button", name="Show what this did").click()
    stops = page.locator(".z-stop")
    expect(stops.first).to_contain_text("setData /b")
    expect(stops.filter(has_text="commits")).to_have_count(1)
    expect(stops.filter(has_text="applies it")).to_have_count(3)
    expect(stops.filter(has_text="has its answer")).to_have_count(1)
    live = page.get_by_role("button", name=text_of("actions.time.live"), exact=True)
    live.click()
    show(page, "shell")
    page.locator(".z-typed", has_text="create /b/c hi").get_by_role("button").click()
    expect(stops.first).to_contain_text("create /b/c")


def test_a_clients_menu_leads_to_its_shell_where_time_can_go_on(znodes):
    """On a phone the panel lies over the button that plays."""
    page = znodes
    page.keyboard.press("p")
    page.set_viewport_size(viewport(PHONE))
    page.get_by_role("button", name="Pause", exact=True).click()
    page.locator('[data-node="c1"]').click()
    page.get_by_role("menuitem", name="Type commands").click()
    line = page.get_by_label("A line of the shell")
    client = page.locator(".z-shell select")
    client.select_option("")  # a new one, which has no connection yet
    line.fill("create /later")
    line.press("Enter")
    expect(page.locator(".z-waits").first).to_contain_text("create /later")
    client.select_option("c1")
    line.fill("create /called")
    line.press("Enter")
    page.locator(".z-waits").get_by_role("button", name="Play").click()
    expect(page.get_by_role("group", name="Output of the shell")).to_contain_text("Created /called")


def test_sessions_and_watches_are_listed_and_a_session_whose_client_is_gone_is_ended_by_hand(znodes, room):
    page = znodes
    room.command("join k1 on zookeeper")
    room.command("tell k1 zk 'create -e /left'")
    expect(row(page, "/left")).to_be_visible()
    room.command("leave k1")
    show(page, "sessions")
    left = page.locator(".z-sessions > li", has_text="/left")
    left.locator("[title*='The client is not responding']").click()
    expect(left).to_have_count(0)
    expect(page.locator(".z-sessions")).to_contain_text("/a/e-0000000000")
    show(page, "watches")
    expect(page.locator(".z-watches")).to_contain_text("/kept")


def test_a_viewer_edits_a_private_copy_and_opens_no_ports(room, open_page):
    ports = room.served.state.client_ports
    ports.settings = ports.settings.model_copy(update={"zookeeper": True})
    page = open_page(room.viewer, motion="reduce")
    show(page, "ports")
    expect(page.get_by_role("button", name="Open ports")).to_have_attribute("aria-disabled", "true")
    show(page, "znodes")
    row(page, "/a").click()
    act(page, "Edit").click()
    page.locator(".z-form textarea").fill("mine")
    page.locator(".z-form button.primary").click()
    expect(page.locator(".z-data")).to_have_text("mine")
    expect(page.locator(".own-copy summary")).to_be_visible()
    assert exported(room, "/a")[0]["text"] == "one"


def test_with_details_a_viewer_is_told_that_the_tree_is_read_only(room, open_page):
    page = open_page(room.viewer, script=DETAILS_ON)
    find(page, "/b")
    expect(act(page, "Edit")).to_have_attribute("aria-disabled", "true")
    expect(page.get_by_text(text_of("zk.readonly"))).to_be_visible()


def test_an_edit_keeps_what_nobody_touched(znodes, room):
    """A text box shows neither a byte-order mark nor how a line ends."""
    data = base64.b64encode("\ufeffone\r\ntwo\r\nthree\n".encode()).decode()
    page = znodes
    find(page, "/edited")
    room.command(f"tell c1 ask '{json.dumps({'op': 'setData', 'path': '/edited', 'data': data})}'")
    expect(page.locator(".z-data")).to_contain_text("three")
    act(page, "Edit").click()
    expect(page.locator(".z-form textarea")).to_have_value("one\ntwo\nthree\n")
    page.locator(".z-form textarea").fill("one\n2\nand a half\nthree\n")
    page.locator(".z-form button.primary").click()
    expect(page.locator(".z-status")).to_contain_text("Edit /edited: done")
    (znode,) = exported(room, "/edited")
    assert znode["text"] == "\ufeffone\r\n2\r\nand a half\r\nthree\n"


def test_a_rename_loses_no_value_that_was_set_in_the_meantime(znodes, room):
    """A rename deletes only what it has copied."""
    page = znodes
    room.command("tell c1 zk 'create /before old'")
    expect(row(page, "/before")).to_be_visible()
    find(page, "/before")
    act(page, "Rename").click()
    page.get_by_label("New path").fill("/its-new-name")

    is_set = asyncio.Event()

    async def answer_late(respond):
        copied = await respond()
        await is_set.wait()
        return copied

    with page.routed(r"/export\?", answer_late):
        page.locator(".z-form button.primary").click()
        room.command("tell c1 zk 'set /before new'")
        page.world.until(lambda: exported(room, "/before")[0]["text"] == "new")
    room.served.inside(is_set.set)
    expect(page.locator(".z-form")).to_contain_text("BadVersion: /before was changed in the meantime.")
    page.get_by_role("button", name="Cancel").click()
    assert exported(room, "/before")[0]["text"] == "new"


def test_as_much_as_one_znode_holds_is_imported_and_can_be_edited(znodes, room):
    page = znodes
    long = "é" * 450_000
    open_import(page, f"/=long={long}\n".encode())
    confirm_import(page)
    find(page, "/long")
    act(page, "Edit").click()
    page.locator(".z-form textarea").fill(page.locator(".z-form textarea").input_value() + "!")
    page.locator(".z-form button.primary").click()
    expect(page.locator(".z-status")).to_contain_text("Edit /long: done")
    assert exported(room, "/long")[0]["text"] == long + "!"
