"""The ring and the board for somebody who uses keys, forced colours, magnification or a screen reader."""

import re
from collections import Counter

import pytest
from playwright.sync_api import expect

from tests.browser.pages import dress
from tests.browser.parts import departures, roles_and_names, unnamed_controls
from tests.browser.sizes import LAPTOP, WIDE
from tests.people.controls import open_layers, switch_details
from tests.people.hands import STEP_PACE
from tests.people.spoken import FOCUS_FAULT
from tests.people.stages import add_writes, enter_table, with_writes
from tests.sweeping import sampled

TO_FIRST_WRITE = ("Control+Home", "ArrowDown", "ArrowRight", "ArrowRight", "ArrowRight")
"""The keys that lead to n2's entry x=0."""


def has_forced_colours(page, words, shape):
    ink = page.evaluate("getComputedStyle(document.body).color")
    for selector in words:
        expect(page.locator(selector).first).to_have_css("fill", ink)
    expect(page.locator(shape).first).not_to_have_css("fill", ink)


def logs_fill_a_magnified_window(page):
    dress(page, (342, 192))
    enter_table(page, *TO_FIRST_WRITE)
    close_up = page.locator(".board-close-up")
    expect(close_up.locator("> p")).to_contain_text("index 2 · x=0, term 1, known to be committed")
    for command in ("x=0", "x=1", "x=2"):
        copies = close_up.locator(".board-cell", has_text=command)
        expect(copies).to_have_count(5)
        for copy in copies.all():
            expect(copy).to_be_in_viewport(ratio=0.99)
    assert not page.evaluate(FOCUS_FAULT)["fault"]
    page.keyboard.press("Tab")
    expect(close_up.locator("svg")).to_have_count(0)


def table_stands_in_for_the_board(page):
    dress(page, (280, 600))
    expect(page.locator(".board .card")).to_have_count(0)
    cell = enter_table(page, *TO_FIRST_WRITE)
    expect(cell).to_contain_text("x=0", use_inner_text=False)
    expect(page.locator(".board-text.as-card")).to_be_visible()
    assert not page.evaluate(FOCUS_FAULT)["fault"]
    page.keyboard.press("Tab")
    expect(page.locator(".board-text.as-card")).to_have_count(0)


def read_cell_is_outlined(page):
    enter_table(page, *TO_FIRST_WRITE[1:])
    cell = page.locator(".column[data-key='2'] .board-cell[data-label-of=n2] rect").bounding_box()
    outline = page.locator(".board-text").bounding_box()
    for start, size in (("x", "width"), ("y", "height")):
        assert abs(cell[start] + cell[size] / 2 - outline[start] - outline[size] / 2) < 2
    assert not page.evaluate(FOCUS_FAULT)["fault"]


def every_control_has_a_name_and_no_server_two(page):
    heard = roles_and_names(page)
    assert unnamed_controls(heard) == []
    servers = Counter(name[:2] for role, name in heard if role == "button" and re.match(r"n\d", name))
    assert servers == {f"n{n}": 1 for n in range(1, 6)}


@pytest.mark.parametrize("scheme", sampled(["dark", "light"], 1))
def test_the_read_cell_is_in_sight_in_every_view_and_each_server_is_named_once(open_page, served, scheme):
    room = with_writes(served, 3)
    page = open_page(room.driver, LAPTOP, script=STEP_PACE, color_scheme=scheme, forced_colors="active")
    assert departures(page) == []
    has_forced_colours(page, [".node text"], ".node .body")
    expect(page.get_by_role("rowheader", name=re.compile(r"^n\d"))).to_have_count(5)
    page.locator('[data-server="n2"] .cell').first.click()
    expect(page.locator(".menu")).to_contain_text("n2")
    page.keyboard.press("Escape")
    expect(enter_table(page, *TO_FIRST_WRITE)).to_be_in_viewport()
    assert not page.evaluate(FOCUS_FAULT)["fault"]
    logs_fill_a_magnified_window(page)

    dress(page, WIDE)
    switch_details(page)
    has_forced_colours(
        page, [".node .name", ".label .role", ".board-cell text", ".phase text"], ".board-cell rect"
    )
    logs_fill_a_magnified_window(page)
    table_stands_in_for_the_board(page)
    dress(page, WIDE)
    page.reload()
    page.wait_for_selector(".ready .board-cell")
    read_cell_is_outlined(page)
    add_writes(room, 14)
    expect(page.locator(".node[data-node=n1]")).to_have_accessible_name(re.compile("18 log entries"))
    expect(page.locator(".column[data-key='2']")).to_be_visible()

    page.locator(".board-text :focus").blur()
    open_layers(page)
    expect(page.locator("#transport .round.main")).to_have_accessible_name(re.compile(".+"))
    every_control_has_a_name_and_no_server_two(page)
    page.keyboard.press("l")
    expect(page.locator("html")).to_have_attribute("lang", "zh-CN")
    every_control_has_a_name_and_no_server_two(page)
