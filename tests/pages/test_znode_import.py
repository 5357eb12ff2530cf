"""Backup and restore of znodes, from the file to the servers. The rules have a table in tests/javascript."""

import json

import pytest

from tests.people.controls import show
from tests.people.rooms import room_at
from tests.people.teaching import downloaded
from tests.people.znodes import CALM, act, confirm_import, exported, open_import, pick_backup, show_tools
from tests.simulated.expect import expect

LINES = (
    "create /app one",
    "create /app/a 1",
    "create /app/b 2",
    "create /q",
    "create /fixed x world:anyone:r",
)


@pytest.fixture
def room(served):
    script = [{"at": "1500ms", "do": [f"tell c1 zk '{line}'" for line in LINES]}]
    config = {"services": ["zookeeper"], "nodes": 3, "clients": 1, "script": script, "options": CALM}
    return room_at(served, 2500, playing=True, speed=1, **config)


def explorer(open_page, address):
    page = open_page(address, motion="reduce")
    show_tools(page)
    page.get_by_role("tree").press("Home")
    show(page, "znodes")
    return page


@pytest.fixture
def page(open_page, room):
    return explorer(open_page, room.driver)


def texts(room, path="/"):
    return {it["path"]: it.get("text") for it in exported(room, path)}


def run(page, room, *lines):
    """Another client runs these lines."""
    for line in lines:
        room.command(f"tell c1 zk '{line}'")
    machines = room.served.hub.rooms[room.id].tree.current.cluster.processes
    (client,) = (it for it in machines if it.node == "c1" and it.service)
    page.world.until(lambda: not (client.state.lines or client.state.typing))


def test_an_export_of_the_root_is_restored_in_place_after_a_conflict_has_been_shown(page, room):
    run(page, room, "create /q/first", "delete /q/first", "create -s /q/job- x")
    before = texts(room)
    file = downloaded(page, act(page, "Export"))
    assert len(file.splitlines()) == len(before) + 2
    run(page, room, "set /app/a changed", "delete /app/b", "create /new", "deleteall /q")
    run(page, room, "setAcl /app world:anyone:cdrw")
    open_import(page, file.encode())
    expect(page.locator(".zi-summary")).to_contain_text("3 to create, 2 skipped")
    expect(page.locator(".zi-steps")).to_contain_text('"changed" → "1"')
    page.get_by_label("Restore", exact=True).check()
    expect(page.locator(".zi-summary")).to_contain_text("1 to delete, 2 to replace, 3 to create")

    run(page, room, "create /late")
    changed = texts(room)
    page.locator(".zi-dialog [type=submit]").click()
    expect(page.locator(".zi-problem")).to_contain_text("/late has changed since the preview")
    expect(page.locator(".zi-summary")).to_contain_text("2 to delete")
    assert texts(room) == changed
    confirm_import(page)
    assert texts(room) == before
    assert exported(room, "/app")[0]["acl"][0]["perms"] == 31
    run(page, room, "create -s /q/job- y")
    assert list(texts(room, "/q")) == ["/q", "/q/job-0000000001", "/q/job-0000000002"]


def test_a_bad_line_or_a_refusal_leaves_the_tree_as_it_was_and_the_dialog_open(page, room):
    before = texts(room)
    open_import(page, b"/app=port=8080\n/app=oops\n")
    expect(page.locator(".zi-problem")).to_contain_text("Line 2: “/app=oops”")
    expect(page.locator(".zi-dialog [type=submit]")).to_have_attribute("aria-disabled", "true")
    pick_backup(page, bytes(range(256)))
    expect(page.locator(".zi-problem")).to_have_text("backup.txt is not a text file.")
    page.locator(".zi-dialog textarea").fill("/app=port=<b>\n/fixed=child=1")
    expect(page.locator(".zi-dialog")).to_contain_text("An ACL restricts the change to /fixed/child")
    expect(page.locator(".zi-steps")).to_contain_text("<b>")
    page.locator(".zi-dialog [type=submit]").click()
    expect(page.locator(".zi-problem")).to_contain_text("Nothing was imported. NoAuth")
    assert texts(room) == before

    page.get_by_text("Only a part, or another place").click()
    page.get_by_label("Path in the file").fill("/app")
    page.get_by_label("Path in the tree").fill("/copy/of")
    confirm_import(page)
    assert texts(room) == before | {"/copy": "", "/copy/of": "", "/copy/of/port": "<b>"}


def test_files_are_read_in_the_encodings_that_windows_saves(page):
    act(page, "Import").click()
    chinese = "这是生产环境的数据库配置，请勿修改"
    for encoding, value in (
        ("utf-8-sig", "é 值"),
        ("utf-16", "值 é"),
        ("gb18030", chinese),
        ("cp1252", "Café Zürich"),
    ):
        pick_backup(page, f"# saved\r\n/app=name={value}\r\n".encode(encoding))
        expect(page.locator(".zi-values")).to_have_text(f'"{value}"')


def test_an_imported_secret_is_sealed_and_a_visitors_preview_does_not_confirm_a_guess(open_page, page, room):
    def backup(text):
        acl = [{"perms": 31, "scheme": "digest", "id": "alice:HASH"}]
        return json.dumps({"zookeeper": {"root": "/s"}, "znodes": [{"path": "/s", "text": text, "acl": acl}]})

    open_import(page, backup("SECRET").encode())
    confirm_import(page)
    journal = room.served.http.get(f"/api/rooms/{room.id}/branches/b1/journal").text
    assert "alice:~sealed~" in journal
    assert not [it for it in ("U0VDUkVU", "SECRET", "HASH") if it in journal]
    open_import(page, backup("SECRET").encode())
    expect(page.locator(".zi-summary")).to_have_text("1 already the same")

    visitor = explorer(open_page, room.viewer)
    act(visitor, "Import").click()
    for guess in ("wrong", "SECRET"):
        pick_backup(visitor, backup(guess).encode())
        expect(visitor.locator(".zi-values")).to_have_text(f'(not readable) → "{guess}"')
        expect(visitor.locator(".zi-summary")).to_have_text("1 skipped")
