"""ZooKeeper's tree and explorer, and rooms that have some znodes."""

import json

from tests.browser.sizes import LAPTOP
from tests.people.controls import show, text_of
from tests.people.rooms import room_at
from tests.simulated.expect import expect

TREE = "?show=zookeeper&picture=tree"


ANYONE = [{"perms": 31, "scheme": "world", "id": "anyone"}]


CALM = {
    "zookeeper": {"maxSessionTimeout": "1h", "tick": "500ms"},
    "client-zookeeper": {"sessionTimeout": "1h"},
}
"""Nobody says all the time that it is there."""


def row(page, path):
    return page.locator(f'.zt-item[data-path="{path}"]')


def znode(page, path):
    return page.locator(f'.zt-znode[data-path="{path}"]')


def show_tools(page):
    """Open the explorer with its search, its choice of servers and all actions."""
    show(page, "znodes")
    page.get_by_role("button", name=text_of("zk.tools")).click()


def find(page, path):
    page.get_by_role("searchbox").fill(path)
    page.get_by_role("searchbox").press("Enter")
    expect(row(page, path)).to_have_attribute("aria-selected", "true")


def act(page, name):
    """A button of the chosen znode. *More* is opened if it is not one of the usual three."""
    if name not in ("Edit", "New child", "Watch", "Stop watching"):
        more = page.locator(".z-actions .z-more")
        if more.get_attribute("aria-expanded") == "false":
            more.click()
    return page.locator(".z-actions").get_by_role("button", name=name, exact=True)


def open_import(page, content: bytes):
    act(page, "Import").click()
    pick_backup(page, content)


def pick_backup(page, content: bytes):
    file = {"name": "backup.txt", "mimeType": "text/plain", "buffer": content}
    page.locator(".zi-dialog input[type=file]").set_input_files(file)


def confirm_import(page):
    page.locator(".zi-dialog [type=submit][aria-disabled=false]").click()
    expect(page.locator(".zi-dialog")).to_have_count(0)
    expect(page.locator(".z-status")).to_contain_text("done")


def exported(room, path):
    url = f"/api/rooms/{room.id}/branches/b1/znodes/export?path={path}"
    return room.served.http.get(url).json()["znodes"]


def creating(*paths):
    parts = [{"op": "create", "path": path, "data": "", "acl": ANYONE} for path in paths]
    return f"tell c1 ask '{json.dumps({'op': 'multi', 'operations': parts})}'"


def visit(open_page, served, *commands, clients: int = 1):
    script = [{"at": f"{1500 + 400 * i}ms", "do": [it]} for i, it in enumerate(commands)]
    config = {"services": ["zookeeper"], "nodes": 3, "clients": clients, "script": script, "options": CALM}
    room = room_at(served, 2500 + 400 * len(commands), playing=True, speed=1, **config)
    return room, open_page(room.driver.replace("#", f"{TREE}#"), LAPTOP, motion="reduce")


def forgetful_room(served, ms, playing):
    """The logs have lost /old before the page comes."""
    lines = ["create /old kept", *["set / x"] * 8]
    script = [{"at": "600ms", "do": [f"tell c1 zk '{line}'" for line in lines]}]
    options = {"zookeeper": {"snapshotEvery": 2, "committedLog": 2}}
    return room_at(
        served, ms, playing=playing, services=["zookeeper"], nodes=3, script=script, options=options
    )
