"""The znode explorer through a leader's crash, its watches, and its client's life."""

import pytest

from tests.browser.sizes import LAPTOP
from tests.people.controls import show
from tests.people.rooms import room_at
from tests.people.znodes import CALM, act, exported, row, show_tools
from tests.simulated.expect import expect


@pytest.fixture
def room(served):
    """n3 leads, and no session times out. Raft runs, too, so that `leader` can mean two nodes."""
    script = [{"at": "1500ms", "do": ["tell c1 zk 'create /shop open' on zookeeper"]}]
    config = {"services": ["zookeeper", "raft"], "nodes": 3, "clients": 1, "script": script, "options": CALM}
    return room_at(served, 2500, playing=True, speed=1, **config)


@pytest.fixture
def page(room, open_page):
    page = open_page(room.driver, size=LAPTOP, motion="reduce")
    show(page, "znodes")
    row(page, "/shop").click()
    expect(page.locator(".z-path")).to_contain_text("shop")
    return page


def create(page, name, choose=lambda: None):
    """By typing at once, and Enter."""
    act(page, "New child").click()
    page.keyboard.type(name)
    choose()
    page.keyboard.press("Enter")
    expect(row(page, f"/shop/{name}")).to_have_attribute("aria-selected", "true")


def test_the_tree_outlasts_its_leader_and_the_whole_ensemble(page, room):
    show_tools(page)
    note, servers = page.locator(".z-explorer .z-lag"), page.locator(".z-explorer .z-server select")
    expect(note).to_contain_text("leader n3")
    for node in ("n3", "n2", "n1"):
        room.command(f"crash {node}")
    expect(note).to_contain_text("last committed tree")
    page.reload()
    show_tools(page)
    expect(note).to_contain_text("last committed tree")
    row(page, "/shop").click()
    expect(page.locator(".z-data")).to_have_text("open")
    for node in ("n1", "n2"):
        room.command(f"restart {node}")
    expect(note).to_contain_text("leader n2")
    create(page, "later")
    expect(page.locator(".zt-znode .zt-note")).to_have_count(0)
    servers.select_option("n3")
    expect(note).to_have_text("n3 has crashed.")
    expect(page.get_by_role("tree")).to_have_count(0)
    page.get_by_role("button", name="Show the ensemble").click()
    expect(row(page, "/shop/later")).to_be_visible()


def test_ones_own_request_is_listed_first_and_opens_at_its_beginning(page, room):
    create(page, "mine")
    room.command("tell c1 zk 'create /shop/other' on zookeeper")
    expect(row(page, "/shop/other")).to_be_visible()
    show(page, "journey")
    expect(page.locator(".z-requests")).to_contain_text("/shop/other")
    first = page.locator(".z-requests button").first
    expect(first).to_contain_text("/shop/mine")
    first.click()
    expect(page.locator(".z-stop.current")).to_contain_text("/shop/mine")
    expect(page.locator(".z-stop:last-child")).to_have_attribute("aria-current", "step")
    expect(page.locator(".z-journey h3")).to_be_visible()


def test_a_watch_is_set_by_mouse_and_is_seen_to_fire_beside_the_data(page, room):
    fired = page.locator(".z-fired")
    act(page, "Watch").click()
    page.locator("dialog[open] [value=persistent]").check()
    page.get_by_role("button", name="Set the watch").click()
    expect(page.locator(".zt-eye")).to_have_count(1)
    create(page, "a")
    expect(fired).to_contain_text("the children of /shop changed")
    expect(page.locator(".zt-notice")).to_have_count(1)
    row(page, "/shop").click()
    for part in (row(page, "/shop/a"), page.locator(".z-data"), act(page, "Edit"), fired):
        expect(part).to_be_visible()
    act(page, "Stop watching").click()
    act(page, "Watch").click()
    page.get_by_label("data, once").check()
    page.keyboard.press("Enter")
    expect(act(page, "Stop watching")).to_be_visible()
    room.command("tell c1 zk 'set /shop closed' on zookeeper")
    expect(fired).to_contain_text("the data at /shop changed")
    expect(act(page, "Watch")).to_be_visible()


@pytest.mark.basic
def test_an_ephemeral_znode_survives_a_reload_and_goes_with_its_page(page, room, served, open_page):
    audience = served.hub.rooms[room.id].audience

    def end_grace():
        """A page that has left keeps its clients for a minute."""
        _, gone = page.world.until(lambda: audience._wills)[0]
        served.inside(lambda: audience.hasten_wills(gone.author))
        page.world.until(lambda: not audience._wills)

    open_page(room.viewer)  # keeps the clock running
    create(page, "mine", lambda: page.get_by_label("ephemeral").check())
    page.reload()
    show(page, "sessions")
    page.world.until(
        lambda: len(audience.viewers) == 2 and any(it.will for it in list(audience.viewers.values()))
    )
    end_grace()
    assert "z1" in served.hub.rooms[room.id].tree.current.cluster.machines
    page.locator("#panel").get_by_role("button", name="/shop/mine").click()
    expect(row(page, "/shop/mine")).to_have_attribute("aria-selected", "true")
    page.goto(f"{served.address}/healthz")
    end_grace()
    page.world.until(lambda: [znode["path"] for znode in exported(room, "/shop")] == ["/shop"])


def test_every_form_starts_where_one_types_or_confirms(page):
    show_tools(page)
    focused = page.locator(".z-form :focus")
    for action, control in {
        "Edit": "textarea", "New child": "input[type=text]", "Watch": "[type=submit]",
        "Delete": "[type=submit]", "Copy": "input[type=text]", "Rename": "input[type=text]",
    }.items():  # fmt: skip
        act(page, action).click()
        expect(focused.and_(page.locator(control))).to_have_count(1)
        page.keyboard.press("Escape")
    act(page, "Rename").click()
    page.keyboard.type("/store\n")
    expect(row(page, "/store")).to_be_visible()
