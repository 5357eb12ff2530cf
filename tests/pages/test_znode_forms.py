"""Forms and the shell keep what was typed, and a protected znode shows its data only to drivers."""

import json
import re

import pytest

from app.texts import catalogue
from tests.browser.sizes import LAPTOP
from tests.people.controls import show
from tests.people.hands import Hands
from tests.people.held import CONTEXT
from tests.people.rooms import room_at
from tests.people.znodes import TREE, creating, forgetful_room, row, visit, znode
from tests.simulated.expect import expect
from tests.sweeping import sampled

TEXT = catalogue("en", "zookeeper", "tree")


PROTECT = "tell c1 zk 'create /secret hidden digest:alice:aYXlLOpEooaV1cRAvUL1fp9Qt7E=:cdrwa'"


def button(page, key):
    return page.locator(".z-explorer").get_by_role("button", name=TEXT[key], exact=True)


def test_a_form_keeps_its_data_when_its_request_fails(open_page, served):
    _, page = visit(open_page, served, creating("/taken"))
    form = page.locator(".z-form")
    row(page, "/").click()
    button(page, "zk.act.create").click()
    form.get_by_label(TEXT["zk.form.name"], exact=True).fill("taken")
    form.locator("textarea").fill("a long text")
    form.locator("button.primary").click()
    expect(form.locator(".z-problem")).to_have_text(TEXT["zk.error.110"].format(path="/taken"))
    form.get_by_label(TEXT["zk.form.name"], exact=True).fill("free")
    page.keyboard.press("Enter")
    expect(form).to_be_hidden()
    expect(znode(page, "/free")).to_contain_text("a long text")


def test_a_refusal_ends_with_the_next_line_of_the_shell(open_page, served):
    _, page = visit(open_page, served, PROTECT)
    refusal = page.locator(".caption-words", has_text="NoAuth")
    show(page, "shell")
    for line, count in (("get /secret", 1), ("whoami", 0), ("get /secret", 1), ("addauth digest alice:x", 0)):
        page.locator("#z-line").fill(line)
        page.keyboard.press("Enter")
        expect(refusal).to_have_count(count)
    sentence = TEXT["beat.tree.authenticated"].format(who="z1")
    expect(page.locator(".caption-words")).to_contain_text(sentence)


@pytest.mark.basic
def test_a_protected_znode_has_a_padlock_and_data_for_drivers(open_page, served):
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
    _, file = driver.download(button(driver, "zk.act.export").click)
    assert json.loads(file)["znodes"][0]["text"] == "hidden"


def test_a_znode_that_was_created_again_is_not_overwritten_unseen(open_page, served):
    room, page = visit(open_page, served, creating("/a"))
    form = page.locator(".z-form")

    def create_again(data):
        room.command("tell c1 zk 'delete /a'")
        room.command(f"tell c1 zk 'create /a {data}'")
        expect(znode(page, "/a")).to_contain_text(data)

    def expect_conflict(anyway):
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


def test_a_typed_secret_leaves_the_viewers_page(open_page, served):
    room, driver = visit(open_page, served, creating("/open"))
    viewer = open_page(room.viewer + TREE, LAPTOP, motion="reduce")
    show(driver, "shell")

    def type_line(line, number):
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


def test_a_znode_is_created_and_shows_its_stat_without_tools(open_page, served):
    _, page = visit(open_page, served)
    page.get_by_role("button", name="New znode").click()
    page.get_by_label("Name", exact=True).fill("mine")
    page.keyboard.press("Enter")
    expect(page.locator(".z-card .z-path")).to_have_text("/mine")
    expect(page.locator(".z-card .z-stat")).to_contain_text("dataVersion")


def test_the_shell_runs_the_commands_of_a_pasted_transcript(open_page, served):
    _, page = visit(open_page, served)
    page.locator('[data-opens="shell"]').click()
    page.locator("#z-line").focus()
    page.keyboard.insert_text("[zkshell: 1] create /a\nCreated /a\n[zkshell: 2] create -s /a/b\nCreated")
    expect(row(page, "/a/b0000000000")).to_have_attribute("aria-selected", "true")
    expect(page.locator(".z-typed")).to_have_count(2)


def test_what_is_typed_while_the_shell_loads_reaches_its_prompt(open_page, served):
    page = open_page(forgetful_room(served, 2500, playing=True).viewer + TREE, LAPTOP)
    page.locator('[data-opens="shell"]').evaluate("""button => {
        button.click();
        for (const key of [...'get /old', 'Enter', ...'ls /'])
            button.dispatchEvent(new KeyboardEvent('keydown', {key, bubbles: true}));
    }""")
    expect(page.locator("#z-line")).to_have_value("ls /")
    expect(page.locator(".z-screen")).to_contain_text("kept")
    expect(page.locator("#z-line")).to_be_focused()


def type_while_nothing_loads(page, opening, text):
    """Type in the moment of the press. Return the actions that the letters have run."""
    with page.at_once():
        page.evaluate(f"() => {{ {opening}; window.ran = []; {CONTEXT}.actions.run = id => ran.push(id); }}")
        for key in text:
            page.keyboard.press(key)
        assert not page.locator("dialog[open]").count()
    return page.evaluate("ran")


def test_a_name_that_is_typed_before_the_form_has_loaded_is_kept(open_page, served):
    _, page = visit(open_page, served)
    expect(page.get_by_role("button", name="New znode")).to_be_visible()
    twice = "for (const _ of [1, 2]) document.querySelector('.zt-create').click()"
    assert type_while_nothing_loads(page, twice, "cat") == []
    expect(page.get_by_label("Name", exact=True)).to_have_value("cat")
    page.keyboard.type("s\n")
    expect(page.locator(".z-card .z-path")).to_have_text("/cats")


def test_no_letter_is_a_shortcut_while_a_dialog_loads(open_page, served):
    page = open_page(room_at(served, 600).driver, LAPTOP)
    assert type_while_nothing_loads(page, f"{CONTEXT}.dialogs.help()", "t") == []
    expect(page.locator("dialog[open]")).to_be_visible()
    page.keyboard.press("Escape")
    page.wait_for_function("() => !document.activeElement.closest('dialog')")
    page.keyboard.type("t")
    assert len(page.evaluate("ran")) == 1


@pytest.mark.parametrize("ttl_ms", sampled([3000, 20_000], 1))
def test_the_time_left_passes_and_can_be_skipped(open_page, ttl_ms):
    hands = Hands(open_page("/live?show=zookeeper&picture=tree", LAPTOP))
    page, what = hands.page, hands.page.locator(".z-what")
    hands.start_over()
    page.locator('[data-opens="shell"]').click()
    for line in ("create -t 1000 /parent x", "create /parent/child", f"create -t {ttl_ms} /short x"):
        page.locator("#z-line").fill(line)
        page.locator("#z-line").press("Enter")
    page.locator('.zt-item[data-path="/short"]').click()
    expect(what).to_contain_text("expires in")
    first = what.inner_text()
    assert 0 < float(re.search(r"([\d.]+) s", first)[1]) <= ttl_ms / 1000
    expect(what).not_to_have_text(first)
    page.get_by_role("button", name="Skip to the expiry").click()
    expect(hands.caption).to_contain_text("ZooKeeper itself deletes /short")
    expect(what).to_have_count(0)
    page.locator('.zt-item[data-path="/parent"]').click()
    expect(what).to_contain_text("does not expire while it has children")
    expect(page.locator(".z-skip")).to_have_count(0)
