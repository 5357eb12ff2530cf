"""ZooKeeper's explorer and shell beside a room's picture."""

import pytest

from tests.browser.sizes import PHONE
from tests.people.controls import choose_tab, show, skip_to_result, text_of
from tests.people.room_visits import CALM, open_room, zookeeper
from tests.people.rooms import room_at
from tests.people.spoken import LISTENING, wait_to_hear
from tests.simulated.expect import expect
from tests.sweeping import sampled

PASTE = """(field, text) => field.dispatchEvent(Object.assign(
  new Event('paste', {bubbles: true, cancelable: true}), {clipboardData: {getData: () => text}}))"""


def create(page, name):
    page.get_by_role("button", name="New znode").click()
    page.locator("dialog[open] input").first.fill(name)
    page.keyboard.press("Enter")


@pytest.mark.parametrize("other", sampled(["NWR", "2PC"], 1))
def test_the_explorer_closes_with_its_protocol(open_page, served, other):
    room = room_at(served, 600, services=["zookeeper", "2pc", "quorum"], nodes=3)
    page = open_room(open_page, room, "?show=zookeeper")
    expect(page.locator("#panel")).to_be_hidden()
    page.keyboard.press("p")
    expect(page.locator("#panel")).to_be_visible()
    page.locator(".lens-tabs button", has_text=other).click()
    expect(page.locator("#panel")).to_be_hidden()


def test_a_znode_may_begin_with_a_slash_and_its_skipped_story_can_be_followed(open_page, served):
    room = room_at(served, 2500, playing=True, services=["zookeeper"], nodes=3, options=CALM)
    page = open_room(open_page, room, "?open=sheet")
    create(page, "/shop")
    skip_to_result(page)
    expect(page.locator('.zt-item[data-path="/shop"]')).to_be_visible()
    page.get_by_role("button", name="Follow the last change").click()
    page.get_by_role("button", name="Watch it slowly").click()
    expect(page.locator(".z-stop").nth(1)).to_have_attribute("aria-current", "step")


def test_on_a_phone_a_viewer_creates_a_znode_and_the_search_is_among_the_tools(open_page, served):
    page = open_page(zookeeper(served).viewer + "?open=sheet", PHONE)
    create(page, "mine")
    expect(page.locator('.zt-item[data-path="/mine"]')).to_be_visible()
    expect(page.locator(".z-search")).to_have_count(0)
    page.get_by_role("button", name="Tools").click()
    expect(page.locator(".z-search")).to_be_visible()


def test_the_shell_gives_a_typing_mistake_one_line_and_announces_its_output(open_page, served):
    page = open_room(open_page, zookeeper(served), "?open=sheet", script=LISTENING)
    choose_tab(page, "shell")
    screen, line = page.locator(".z-screen"), page.locator("#z-line")
    line.fill("craete /a")
    line.press("Enter")
    expect(screen).to_contain_text("Command not found: craete. Type help")
    expect(screen).not_to_contain_text("getAcl")
    line.fill("help")
    line.press("Enter")
    expect(screen).to_contain_text("getAcl")
    line.fill("create /heard hello")
    line.press("Enter")
    wait_to_hear(page, "Created /heard")


def test_the_shell_loses_no_input(open_page, make_room):
    page = open_page(make_room(services=["zookeeper"], nodes=3).driver, motion="reduce")
    show(page, "shell")
    field, printed = page.locator("#z-line"), page.locator(".z-screen")
    field.evaluate(PASTE, f"create /a {'x' * 400}\r\n\r\ncreate /a/b\nstat /a\nquit")
    expect(printed).to_contain_text("dataLength = 400")
    expect(printed).to_contain_text("numChildren = 1")
    expect(page.locator(".z-closed")).to_have_text(text_of("zk.shell.closed"))
    field.evaluate(PASTE, "connect\nls /a\n")
    expect(printed).to_contain_text("[b]")
    expect(page.locator(".z-closed")).to_have_count(0)
    too_long = "set /a " + "y" * 11_990
    field.evaluate(PASTE, f"{too_long}\ndelete /a/b")
    expect(page.locator(".z-problem")).to_be_visible()
    expect(field).to_have_value(too_long)
    expect(printed).not_to_contain_text("delete")
