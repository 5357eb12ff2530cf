"""The board as a table: exploring it by keys, acting in it, and keeping one's place while the run goes on."""

import re

from tests.people.spoken import LISTENING, wait_to_hear
from tests.people.stages import add_writes, enter_table, with_writes
from tests.simulated.expect import expect


def test_a_cell_is_read_and_acted_on(open_page, served):
    """The ring has no board, so the table itself is shown."""
    page = open_page(with_writes(served, 1).driver)
    cell = enter_table(page, "ArrowDown", "ArrowRight", "ArrowRight", "ArrowRight")
    expect(cell).to_have_text("x=0, term 1, known to be committed")
    page.keyboard.press("Enter")
    page.get_by_role("menuitem", name=re.compile("^Crash")).first.press("Enter")
    expect(page.get_by_role("rowheader", name="n2, crashed")).to_be_attached()
    expect(cell).to_contain_text("x=0, term 1")


def test_the_reader_keeps_the_place_in_a_growing_log(open_page, served):
    room = with_writes(served, 1)
    page = open_page(room.driver, script=LISTENING)
    cell = enter_table(page, "ArrowRight", "ArrowRight", "ArrowRight")
    expect(cell).to_contain_text("x=0")
    page.evaluate("globalThis.read = document.activeElement")
    add_writes(room, 16)
    expect(page.locator("[data-server=n1] .shelf")).to_contain_text("x=15")
    assert page.evaluate("read === document.activeElement")
    page.keyboard.press("Alt+w")
    wait_to_hear(page, "n1, n2, n3, n4, n5 hold entries 1 to 18.")
    for _ in range(16):
        page.keyboard.press("ArrowRight")
    expect(cell).to_contain_text("x=15")
    for _ in range(17):
        page.keyboard.press("ArrowLeft")
    expect(cell).to_contain_text("no-op")


def test_a_levels_menu_gives_the_focus_back_to_the_table(open_page):
    page = open_page("/practice/rules/three-and-two", ready=False, motion="reduce")
    enter_table(page, "ArrowDown", "Enter")
    expect(page.locator(".lv-figure .menu-title")).to_have_text("n2")
    page.keyboard.press("Escape")
    expect(page.locator(".board-text :focus")).to_contain_text("n2", use_inner_text=False)
