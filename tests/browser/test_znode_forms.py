"""The explorer's forms keep what was typed, and a protected znode shows its data only to drivers."""

from __future__ import annotations

import json

from playwright.sync_api import Locator, Page, expect

from app.texts import catalogue
from tests.browser.conftest import OpenPage
from tests.browser.sizes import LAPTOP
from tests.browser.test_tree import TREE, znode
from tests.browser.test_tree_browsing import creating, visit
from tests.browser.test_zookeeper import row
from tests.people.controls import show
from tests.serving import Served

TEXT = catalogue("en", "zookeeper", "tree")
PROTECT = "tell c1 zk 'create /secret hidden digest:alice:aYXlLOpEooaV1cRAvUL1fp9Qt7E=:cdrwa'"


def button(page: Page, key: str) -> Locator:
    return page.locator(".z-explorer").get_by_role("button", name=TEXT[key], exact=True)


def test_a_form_keeps_its_data_when_its_request_fails(open_page: OpenPage, served: Served) -> None:
    _, page = visit(open_page, served, creating("/taken"))
    form = page.locator(".z-form")
    row(page, "/").click()
    button(page, "zk.act.create").click()
    form.get_by_label(TEXT["zk.form.name"], exact=True).fill("taken")
    form.locator("textarea").fill("a long text")
    form.locator("button.primary").click()
    expect(form.locator(".z-problem")).to_have_text(TEXT["zk.error.110"].format(path="/taken"))
    expect(form.locator(".z-problem")).to_be_in_viewport()
    form.get_by_label(TEXT["zk.form.name"], exact=True).fill("free")
    page.keyboard.press("Enter")
    expect(form).to_be_hidden()
    expect(znode(page, "/free")).to_contain_text("a long text")


def test_on_a_laptop_the_result_of_a_form_or_a_line_is_in_sight(open_page: OpenPage, served: Served) -> None:
    _, page = visit(open_page, served, creating("/long"))
    row(page, "/long").click()
    button(page, "zk.act.edit").click()
    page.locator(".z-form textarea").fill("a line\n" * 9)
    page.locator(".z-form button.primary").click()
    expect(page.locator(".z-data")).to_contain_text("a line")
    expect(page.locator(".z-request")).to_be_in_viewport(ratio=1)
    show(page, "shell")
    for line in ("help", "stat /long"):
        page.locator("#z-line").fill(line)
        page.keyboard.press("Enter")
    expect(page.locator(".z-screen")).to_contain_text("numChildren = 0")
    expect(page.locator(".z-line")).to_be_in_viewport(ratio=1)
    assert page.locator(".z-screen").evaluate("it => it.scrollHeight - it.scrollTop - it.clientHeight") < 2


def test_a_refusal_ends_with_the_next_line_of_the_shell(open_page: OpenPage, served: Served) -> None:
    _, page = visit(open_page, served, PROTECT)
    refusal = page.locator(".caption-words", has_text="NoAuth")
    show(page, "shell")
    for line, count in (("get /secret", 1), ("whoami", 0), ("get /secret", 1), ("addauth digest alice:x", 0)):
        page.locator("#z-line").fill(line)
        page.keyboard.press("Enter")
        expect(refusal).to_have_count(count)
    sentence = TEXT["beat.tree.authenticated"].format(who="z1")
    expect(page.locator(".caption-words")).to_contain_text(sentence)


def test_a_protected_znode_has_a_padlock_and_data_for_drivers(open_page: OpenPage, served: Served) -> None:
    room, driver = visit(open_page, served, PROTECT)
    viewer = open_page(room.viewer + TREE, LAPTOP, motion="reduce")
    for page in (driver, viewer):
        expect(znode(page, "/secret").locator(".zt-padlock")).to_be_visible()
        expect(znode(page, "/secret")).not_to_contain_text("hidden")
        row(page, "/secret").click()
    expect(viewer.locator(".z-withheld")).to_have_text(TEXT["zk.data.withheld"])
    expect(driver.locator(".z-data")).to_have_text("hidden")
    button(driver, "zk.tools").click()
    button(driver, "stage.tabs.more").click()
    with driver.expect_download() as download:
        button(driver, "zk.act.export").click()
    assert json.loads(download.value.path().read_text())["znodes"][0]["text"] == "hidden"


def test_a_znode_that_was_created_again_is_not_overwritten_unseen(
    open_page: OpenPage, served: Served
) -> None:
    room, page = visit(open_page, served, creating("/a"))
    form = page.locator(".z-form")

    def create_again(data: str) -> None:
        room.command("tell c1 zk 'delete /a'")
        room.command(f"tell c1 zk 'create /a {data}'")
        expect(znode(page, "/a")).to_contain_text(data)

    def expect_conflict(anyway: str) -> None:
        form.locator("button.primary").click()
        expect(form.locator("button.primary")).to_have_text(TEXT[anyway])
        expect(form.locator(".z-problem")).to_have_text(TEXT["zk.form.replaced"])

    row(page, "/a").click()
    button(page, "zk.act.edit").click()
    form.locator("textarea").fill("mine")
    create_again("theirs")
    expect_conflict("zk.anyway.edit")
    form.locator("button.primary").click()
    expect(page.locator(".z-data")).to_have_text("mine")
    expect(form).to_be_hidden()
    button(page, "zk.act.delete").click()
    create_again("again")
    expect_conflict("zk.anyway.delete")
    expect(znode(page, "/a")).to_contain_text("again")
