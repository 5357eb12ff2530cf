"""The tree of znodes in a room that is in use: what is in sight, and what keeps its place."""

import pytest
from playwright.sync_api import expect

from tests.browser.clock import pass_time
from tests.browser.pages import barriers, dress, settled
from tests.browser.sizes import LAPTOP, PHONE
from tests.people.controls import at_rest, show
from tests.people.rooms import room_at
from tests.people.spoken import scrolls_sideways
from tests.people.znodes import CALM, act, creating, find, row, visit, znode
from tests.sweeping import sampled

COLUMNS = """screen => {
    const style = getComputedStyle(screen), pen = new OffscreenCanvas(1, 1).getContext('2d');
    pen.font = style.font;
    return (screen.clientWidth - 2 * parseFloat(style.paddingLeft)) / pen.measureText('0').width;
}"""


def choose(page, path):
    """Until the next picture, the buttons are those of the znode that was chosen before."""
    row(page, path).click()
    expect(page.locator(".z-path")).to_contain_text(path.removeprefix("/"))


def results_of_forms_are_in_sight(page):
    page.get_by_role("tree").press("Home")
    row(page, "/").click()
    act(page, "New child").click()
    page.get_by_label("Name", exact=True).fill("early")
    page.locator(".z-form button.primary").click()
    expect(page.locator(".z-form .z-problem")).to_contain_text("NodeExists")
    expect(page.locator(".z-form .z-problem")).to_be_in_viewport()
    page.get_by_role("button", name="Cancel").click()
    choose(page, "/early")
    act(page, "Edit").click()
    page.locator(".z-form textarea").fill("a line\n" * 9)
    page.locator(".z-form button.primary").click()
    expect(page.locator(".z-data")).to_contain_text("a line")
    expect(page.locator(".z-request")).to_be_in_viewport(ratio=1)


def a_long_preview_of_an_import_works_by_keyboard_and_fits_a_phone(page):
    page.get_by_role("button", name="Tools").click()
    act(page, "Import").press("Enter")
    expect(page.locator(".zi-dialog input[type=file]")).to_be_focused()
    page.keyboard.press("Tab")
    page.keyboard.insert_text(f"/={'long' * 30}=1\n/=early=2\n")
    expect(page.locator(".zi-summary")).to_have_text("1 to create, 1 skipped")
    for key in ("Tab", "ArrowRight", "ArrowRight"):
        page.keyboard.press(key)
    expect(page.locator(".zi-summary")).to_contain_text("30 to delete")
    dress(page, PHONE)
    expect(page.locator(".zi-dialog [type=submit]")).to_be_in_viewport(ratio=1)
    assert page.locator(".zi-body").evaluate("it => it.scrollWidth <= it.clientWidth")
    assert barriers(page) == []
    dress(page, LAPTOP)
    page.keyboard.press("Escape")
    expect(act(page, "Import")).to_be_focused()
    page.get_by_role("button", name="Tools").click()


def the_shell_has_80_columns_and_its_last_line_in_sight(page):
    show(page, "shell")
    screen = page.locator(".z-screen")
    page.locator("#z-line").focus()
    page.keyboard.insert_text("[zkshell: 1] help\n[zkshell: 2] create /z\nCreated /z\n[zkshell: 3] stat /z\n")
    expect(screen).to_contain_text("numChildren = 0")
    expect(page.get_by_role("treeitem", name="/z", exact=True, selected=True)).to_be_in_viewport()
    expect(page.locator(".z-line")).to_be_in_viewport(ratio=1)
    assert screen.evaluate("it => it.scrollHeight - it.scrollTop - it.clientHeight") < 2
    assert screen.evaluate(COLUMNS) >= 80
    page.locator("#panel-shell .z-wider").click()
    assert screen.evaluate(COLUMNS) >= 100


def a_watch_and_a_request_are_in_sight(page, served):
    script = [{"at": "1500ms", "do": ["tell c1 zk 'create /shop open'", "tell c1 zk 'create -e -s /e-'"]}]
    config = {"services": ["zookeeper"], "nodes": 3, "clients": 1, "script": script, "options": CALM}
    page.goto(served.address + room_at(served, 2500, playing=True, speed=1, **config).driver)
    show(page, "znodes")
    choose(page, "/shop")
    act(page, "Watch").click()
    page.locator("dialog[open] [value=persistent]").check()
    page.get_by_role("button", name="Set the watch").click()
    expect(page.locator(".zt-eye")).to_have_count(1)
    act(page, "New child").click()
    page.get_by_label("Name", exact=True).fill("a")
    page.keyboard.press("Enter")
    fired = page.locator(".z-fired")
    expect(fired).to_contain_text("the children of /shop changed")
    expect(row(page, "/shop/a")).to_have_attribute("aria-selected", "true")
    choose(page, "/shop")
    for part in (row(page, "/shop/a"), page.locator(".z-data"), act(page, "Edit"), fired):
        expect(part).to_be_in_viewport(ratio=1)
    show(page, "journey")
    page.locator(".z-requests button", has_text="/shop/a").first.click()
    expect(page.locator(".z-stop:last-child")).to_have_attribute("aria-current", "step")
    expect(page.locator(".z-journey h3")).to_be_in_viewport()


def sessions_and_watches_fit_a_phone(page):
    dress(page, PHONE)
    page.keyboard.press("l")
    for tab, path in (("sessions", "/e-0"), ("watches", "/shop")):
        show(page, tab)
        expect(page.locator(f".z-{tab}")).to_contain_text(path)
        assert not scrolls_sideways(page), tab


def test_on_a_laptop_rows_keep_their_places_and_results_are_in_sight(open_page, served):
    room, page = visit(open_page, served, creating("/early", *(f"/n{n:02}" for n in range(30))))
    expect(row(page, "/n09")).to_be_in_viewport(ratio=0.9)
    dress(page, (1920, 1000))
    expect(row(page, "/n15")).to_be_in_viewport(ratio=0.9)
    dress(page, LAPTOP)
    results_of_forms_are_in_sight(page)
    assert barriers(page) == []
    a_long_preview_of_an_import_works_by_keyboard_and_fits_a_phone(page)
    the_shell_has_80_columns_and_its_last_line_in_sight(page)

    page.get_by_role("tree").press("End")
    expect(row(page, "/n29")).to_be_in_viewport()
    settled(page)  # the panel has just become wider
    at_rest(page, """document.querySelector('.zt-znode[data-path="/n29"]').getBoundingClientRect()""", 3)
    place = pytest.approx(znode(page, "/n29").bounding_box(), abs=1)
    room.command("tell c1 zk 'create -e /early/mine'")
    expect(page.locator(".zt-unseated option", has_text="c1")).to_be_attached()
    expect(page.locator(".caption-words")).to_contain_text("/early/mine")
    assert znode(page, "/n29").bounding_box() == place
    for name in ("n1", "n2", "n3"):
        room.command(f"crash {name}")
    pass_time(page, until=page.locator('.zt-server[data-status="crashed"]').nth(2))
    assert znode(page, "/n29").bounding_box() == place

    page.evaluate("localStorage.clear()")
    a_watch_and_a_request_are_in_sight(page, served)
    sessions_and_watches_fit_a_phone(page)


@pytest.mark.parametrize("count", sampled([2000, 5000], 1))
def test_every_one_of_thousands_of_children_can_be_reached(open_page, served, count):
    room, page = visit(open_page, served, creating("/many"))
    expect(row(page, "/many")).to_be_visible()
    for start in range(0, count, 1000):
        room.command(creating(*(f"/many/{n:04}" for n in range(start, start + 1000))))
    expect(page.locator(f'[aria-setsize="{count}"]').first).to_be_attached()
    tree, search = page.get_by_role("tree"), page.get_by_role("searchbox")
    tree.press("End")
    expect(tree.get_by_role("treeitem", name=f"/many/{count - 1:04}", selected=True)).to_be_attached()
    tree.press("ArrowUp")
    expect(tree.get_by_role("treeitem", name=f"/many/{count - 2:04}", selected=True)).to_be_in_viewport()
    assert tree.get_by_role("treeitem").count() < 20
    page.locator(".zt-edge", has_text="/many").click()
    row(page, "/many").locator(".zt-fold").click()
    expect(znode(page, "/many")).to_have_text(f"many +{count}")
    find(page, "/many/0500")
    expect(row(page, "/many/0500")).to_be_in_viewport()
    search.fill("777")
    search.press("Enter")
    expect(page.locator(".zt-search")).to_have_text(f"2 / {count // 1000}")
    expect(row(page, "/many/1777")).to_be_in_viewport()


def test_in_a_crowd_every_client_can_be_reached(open_page, served):
    queue = [f"tell c{n} run lock-demo /lock 999999999" for n in range(2, 10)]
    _, page = visit(open_page, served, creating("/many"), *queue, clients=9)
    dress(page, (LAPTOP[0], 540))
    page.get_by_role("tree").press("Home")
    expect(page.locator(".zt-unseated")).to_be_visible()
    expect(page.locator('.zt-client[data-node="c9"]')).to_have_count(0)
    page.locator(".zt-unseated").select_option("c9")
    expect(page.locator('.zt-client[data-node="c9"]')).to_be_visible()
    page.get_by_role("tree").press("Home")
    expect(row(page, "/lock")).to_be_in_viewport()
    assert barriers(page) == []
    expect(page.get_by_role("button", name="c2, has the lock")).to_be_visible()
    release = page.get_by_role("button", name="Release the lock")
    for name in ("c2", "c3"):
        holder = page.locator(f'.zt-client[data-node="{name}"]')
        expect(holder).to_contain_text("has the lock")
        button, face = release.bounding_box(), holder.locator(".zt-body").bounding_box()
        assert button["y"] + button["height"] / 2 == pytest.approx(face["y"] + face["height"] / 2, abs=5)
        release.click()
