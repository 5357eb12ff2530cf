"""The board as a table: exploring it by keys, acting in it, and keeping one's place while the run goes on."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.conftest import OpenPage
from tests.people.controls import DETAILS_ON, open_layers, show
from tests.people.rooms import Room, quiet, room_at
from tests.people.spoken import FOCUS_FAULT, LISTENING, wait_to_hear
from tests.serving import Served


def with_writes(served: Served, count: int) -> Room:
    room = room_at(served, 600)
    quiet(room)
    write(room, count)
    return room


def write(room: Room, count: int) -> None:
    branch = room.served.hub.rooms[room.id].tree.current
    for value in range(count):
        room.command(f"request c1 put x {value}")
        room.served.inside(
            lambda: branch.show_events(branch.timeline.advance(branch.timeline.time + 200_000))
        )


def enter(page: Page, *keys: str) -> Locator:
    """Goes to the table's one tab stop, and presses keys there."""
    page.locator(".board-text [tabindex='0']").focus()
    for key in keys:
        page.keyboard.press(key)
    return page.locator(".board-text :focus")


def test_a_cell_is_read_and_acted_on(open_page: OpenPage, served: Served) -> None:
    """The ring has no board, so the table itself is shown."""
    page = open_page(with_writes(served, 1).driver)
    cell = enter(page, "ArrowDown", "ArrowRight", "ArrowRight", "ArrowRight")
    expect(cell).to_have_text("x=0, term 1, known to be committed")
    assert not page.evaluate(FOCUS_FAULT)["fault"]
    page.keyboard.press("Enter")
    page.get_by_role("menuitem", name=re.compile("^Crash")).first.press("Enter")
    expect(page.get_by_role("rowheader", name="n2, crashed")).to_be_attached()
    expect(cell).to_contain_text("x=0, term 1")


@pytest.mark.slow
def test_with_details_the_read_cell_is_outlined_on_the_board(open_page: OpenPage, served: Served) -> None:
    room = with_writes(served, 1)
    page = open_page(room.driver, script=DETAILS_ON)
    enter(page, "ArrowDown", "ArrowRight", "ArrowRight", "ArrowRight")
    drawn = page.locator(".column[data-key='2'] .board-cell[data-label-of=n2] rect").bounding_box()
    outline = page.locator(".board-text").bounding_box()
    assert drawn
    assert outline
    for start, size in (("x", "width"), ("y", "height")):
        assert abs(drawn[start] + drawn[size] / 2 - outline[start] - outline[size] / 2) < 2  # type: ignore[literal-required]
    assert not page.evaluate(FOCUS_FAULT)["fault"]
    write(room, 16)
    expect(page.locator(".node[data-node=n1]")).to_have_accessible_name(re.compile("18 log entries"))
    expect(page.locator(".column[data-key='2']")).to_be_visible()


@pytest.mark.slow
def test_the_reader_keeps_the_place_in_a_growing_log(open_page: OpenPage, served: Served) -> None:
    room = with_writes(served, 1)
    page = open_page(room.driver, script=LISTENING)
    cell = enter(page, "ArrowRight", "ArrowRight", "ArrowRight")
    expect(cell).to_contain_text("x=0")
    page.evaluate("globalThis.read = document.activeElement")
    write(room, 16)
    expect(page.locator("[data-server=n1] .cell").last).to_contain_text("x=15")
    assert page.evaluate("read === document.activeElement")
    expect(cell).to_be_in_viewport()
    page.keyboard.press("Alt+w")
    wait_to_hear(page, "n1, n2, n3, n4, n5 hold entries 1 to 18.")
    for _ in range(16):
        page.keyboard.press("ArrowRight")
    expect(cell).to_contain_text("x=15")
    for _ in range(17):
        page.keyboard.press("ArrowLeft")
    expect(cell).to_contain_text("no-op")


@pytest.mark.slow
def test_without_room_for_the_board_the_table_itself_is_shown(open_page: OpenPage, served: Served) -> None:
    page = open_page(with_writes(served, 1).driver, size=(280, 600), script=DETAILS_ON)
    expect(page.locator(".board .card")).to_have_count(0)
    cell = enter(page, "Control+End", "ArrowUp", "ArrowLeft", "ArrowLeft")
    expect(cell).to_contain_text("x=0", use_inner_text=False)
    expect(page.locator(".board-text.as-card")).to_be_visible()
    assert not page.evaluate(FOCUS_FAULT)["fault"]
    page.keyboard.press("Tab")
    expect(page.locator(".board-text.as-card")).to_have_count(0)


@pytest.mark.slow
@pytest.mark.parametrize("view", [{}, {"script": DETAILS_ON}], ids=["quiet", "details"])
def test_at_400_percent_the_logs_fill_the_window(open_page: OpenPage, served: Served, view: dict) -> None:
    page = open_page(with_writes(served, 6).driver, size=(342, 192), **view)
    enter(page, "ArrowDown", "ArrowRight", "ArrowRight", "ArrowRight")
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


@pytest.mark.slow
def test_the_history_and_the_diagram_are_lists(open_page: OpenPage, served: Served) -> None:
    page = open_page(with_writes(served, 2).driver, script=LISTENING)
    show(page, "history")
    expect(page.locator(".p-history ol > li").first).to_contain_text(
        re.compile(r"c1: put x 0 returned .*, from"), use_inner_text=False
    )
    open_layers(page, "diagram")
    events = page.locator(".p-spacetime li")
    expect(events.filter(has_text="n1 receives from c1: write x=1")).to_have_count(1)
    page.get_by_role("button", name="Logical clocks").press("Enter")
    page.get_by_role("button", name="Select the previous event").press("Enter")
    wait_to_hear(page, "selected")
    expect(events.filter(has_text="happened before the selected event").first).to_contain_text(
        "clock: ", use_inner_text=False
    )


@pytest.mark.slow
@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_forced_colours_reach_the_drawn_board(open_page: OpenPage, served: Served, scheme: str) -> None:
    page = open_page(
        with_writes(served, 1).driver, color_scheme=scheme, forced_colors="active", script=DETAILS_ON
    )
    ink = page.evaluate("getComputedStyle(document.body).color")
    for words in (".node .name", ".label .role", ".board-cell text", ".phase text"):
        expect(page.locator(words).first).to_have_css("fill", ink)
    expect(page.locator(".board-cell rect").first).not_to_have_css("fill", ink)


@pytest.mark.slow
def test_a_levels_menu_gives_the_focus_back_to_the_table(open_page: OpenPage) -> None:
    page = open_page("/practice/rules/three-and-two", ready=False, motion="reduce")
    enter(page, "ArrowDown", "Enter")
    expect(page.locator(".lv-figure .menu-title")).to_have_text("n2")
    page.keyboard.press("Escape")
    expect(page.locator(".board-text :focus")).to_contain_text("n2", use_inner_text=False)


@pytest.mark.slow
def test_the_stills_of_a_lesson_have_their_tables(open_page: OpenPage) -> None:
    page = open_page("/lessons/2pc-blocks/text", ready=False)
    expect(page.locator("body.ready figure td", has_text="voted yes").first).to_be_attached()
