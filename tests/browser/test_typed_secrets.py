"""A driver protects a znode in the shell. The room seals its past, and both pages go on."""

from playwright.sync_api import expect

from tests.browser.conftest import OpenPage
from tests.browser.sizes import LAPTOP
from tests.browser.test_tree import TREE, znode
from tests.browser.test_tree_browsing import creating, visit
from tests.browser.test_zookeeper import row
from tests.people.controls import show
from tests.serving import Served


def test_a_typed_secret_leaves_the_viewers_page(open_page: OpenPage, served: Served) -> None:
    room, driver = visit(open_page, served, creating("/open"))
    viewer = open_page(room.viewer + TREE, LAPTOP, motion="reduce")
    show(driver, "shell")

    def type_line(line: str, number: int) -> None:
        driver.locator("#z-line").fill(line)
        driver.keyboard.press("Enter")
        expect(driver.locator("label[for=z-line]")).to_contain_text(f" {number}]")

    type_line("create /a hidden", 1)
    expect(znode(viewer, "/a")).to_contain_text("hidden")
    for number, line in enumerate(["addauth digest me:hidden", "setAcl /a auth::cdrwa", "get /a"], 2):
        type_line(line, number)
    expect(driver.locator(".z-screen")).to_contain_text("6 protected bytes")
    expect(driver.locator(".z-screen")).to_contain_text("addauth digest me:•••")
    for page in (driver, viewer):
        expect(znode(page, "/a").locator(".zt-padlock")).to_be_visible()
    expect(viewer.locator("body")).not_to_contain_text("hidden")
    row(viewer, "/a").click()
    expect(viewer.locator(".z-withheld")).to_be_visible()
