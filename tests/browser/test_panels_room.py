"""What the panels show and do in a room, in a real browser."""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from typing import Any

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import OpenPage
from tests.browser.pages import barriers, settled
from tests.people.controls import DETAILS_ON, drawn, open_layers, room_of, show
from tests.people.rooms import Room, room_at
from tests.serving import Served

MakeRoom = Callable[..., Room]
TABS = ("node", "logs", "messages", "laws", "events", "history", "cost", "code")


def branch_of(served: Served, room: str) -> Any:
    return served.hub.rooms[room].tree.current.timeline


@pytest.fixture
def room(served: Served) -> Room:
    """It stands still soon after its first election, with one write in flight."""
    room = room_at(served, 600)
    room.command("request c1 put x 7")
    served.inside(lambda: branch_of(served, room.id).advance(650_000))
    return room


@pytest.fixture
def page(room: Room, open_page: OpenPage) -> Page:
    """With *Details*, at the latest moment."""
    driver = open_page(room.driver, script=DETAILS_ON)
    driver.locator('[data-action="time.live"]').first.click()
    return driver


@pytest.mark.slow
def test_the_node_tab_explains_and_marks_what_changed(page: Page) -> None:
    show(page, "node")
    page.evaluate("document.activeElement.blur()")  # the arrows are a tab's as long as it has the focus
    page.keyboard.press("Home")
    for _ in range(400):
        if page.locator(".p-node tr.changed th", has_text="currentTerm").count():
            break
        page.keyboard.press("Shift+ArrowRight")
        drawn(page)
    row = page.locator(".p-node tr.changed", has_text="currentTerm")
    expect(row).to_contain_text("0 → 1")
    expect(page.locator(".p-node .p-why")).to_contain_text("§5.2")
    expect(page.locator(".p-node .p-code .ran").first).to_contain_text("explain")


@pytest.mark.slow
def test_of_a_crashed_node_the_node_tab_shows_what_is_left(make_room: MakeRoom, open_page: OpenPage) -> None:
    room = make_room()
    room.command("crash n2")
    page = open_layers(open_page(room.driver), "panel")
    page.keyboard.press("2")
    page.locator(".p-node h2", has_text="n2").wait_for()
    fields = page.locator(".p-node .p-state th")
    expect(fields.filter(has_text="votedFor")).to_have_count(1)
    expect(fields.filter(has_text="configurationIndex")).to_have_count(0)
    page.keyboard.press("1")
    expect(fields.filter(has_text="configurationIndex")).to_have_count(1)


@pytest.mark.slow
def test_the_inbox_delivers_and_drops_by_hand(served: Served, open_page: OpenPage) -> None:
    room = room_at(served, 0)  # paused, so that no other election begins while the page loads
    room.command("network manual")
    room.command("timeout n1 election")
    page = open_layers(open_page(room.driver), "panel")
    page.locator('[data-node="n2"]').first.focus()
    page.keyboard.press("2")
    page.locator(".p-node h2", has_text="n2").wait_for()
    ask = page.locator(".p-node .p-message", has_text="RequestVote")
    expect(ask).to_contain_text("held")
    ask.get_by_role("button", name="Deliver now").click()
    expect(page.locator(".p-node .p-why")).to_contain_text("so it grants the vote")
    show(page, "messages")
    answer = page.locator(".p-message:not(.past)", has_text="RequestVoteReply")
    answer.get_by_role("button", name="Drop").click()
    expect(page.locator(".p-message.past.drop")).to_contain_text("by command")


@pytest.mark.slow
def test_the_logs_tab_shows_every_log_with_the_leaders_marks(page: Page) -> None:
    show(page, "logs")
    expect(page.locator(".p-logs .board-head")).to_have_count(5)
    expect(page.locator(".p-logs .board-cell", has_text="x=7").first).to_be_visible()
    expect(page.locator(".p-logs .board-note", has_text=re.compile(r"match \d+next \d+"))).to_have_count(4)


@pytest.mark.slow
def test_a_long_log_shows_its_newest_entries_and_one_can_go_back(
    served: Served, make_room: MakeRoom, open_page: OpenPage
) -> None:
    log = [{"term": 1, "command": f"k={i}"} for i in range(1, 401)]
    room = make_room(initial={f"n{i}": {"raft": {"log": log}} for i in range(1, 6)})
    page = open_page(room.viewer)
    show(page, "logs")
    newest = page.locator(".p-logs .board-cell", has_text="k=400").first
    expect(newest).to_be_in_viewport()
    page.locator(".p-logs input").press("Home")
    expect(page.locator(".p-logs .board-cell", has_text="k=1").first).to_be_in_viewport()
    expect(newest).to_have_count(0)


def test_the_code_tab_shows_the_source_and_what_ran(page: Page, served: Served) -> None:
    show(page, "code")
    source = served.http.get("/api/source/raft").json()["source"]
    expect(page.locator(".p-code-whole .py-line")).to_have_count(source.count("\n") + 1)
    expect(page.locator(".p-code-whole .py-line.ran").first).to_be_in_viewport()
    expect(page.locator(".p-rules li").first).to_contain_text("§")


@pytest.mark.slow
def test_a_law_shows_its_plain_definition_and_how_far_back_it_looks(page: Page) -> None:
    show(page, "laws")
    law = page.locator(".p-law", has_text="Election Safety")
    expect(law).to_contain_text("looks back 500 terms")
    law.get_by_text("Definition").click()
    expect(law.locator(".p-code")).to_contain_text("def election_safety(history")
    expect(law.locator(".p-code")).to_contain_text("def one_value_per_key(")
    expect(page.locator(".p-law", has_text="Log Matching")).not_to_contain_text("looks back")


@pytest.mark.slow
def test_a_broken_law_names_the_bug_and_leads_to_its_event(served: Served, open_page: OpenPage) -> None:
    made = served.make(scenario="61-figure-8-mutant")
    served.inside(lambda: branch_of(served, made["id"]).advance(2_000_000))
    page = open_page(made["url"])
    show(page, "laws")
    expect(page.locator(".p-mutant").first).to_contain_text("Commits entries of earlier terms")
    broken = page.locator(".p-law.bad").first
    expect(broken.locator(".p-broken")).to_contain_text("committed in term")
    link = broken.locator(".p-link")
    seq = (link.text_content() or "").rsplit(" ", 1)[1]
    link.click()
    show(page, "events")
    current = page.locator('.p-event[aria-current="true"]')
    expect(current).to_have_class("p-event violation current ")
    expect(current).to_have_attribute("aria-posinset", seq)


def test_the_event_list_is_whole_filtered_and_seeks(page: Page, room: Room, served: Served) -> None:
    show(page, "events")
    first = page.locator(".p-event").first
    assert int(first.get_attribute("aria-setsize") or 0) >= branch_of(served, room.id).head - 50
    page.get_by_role("button", name="Explained").click()
    page.locator(".p-events-scroll").evaluate("el => el.scrollTop = 0")
    election = page.locator(".p-event", has_text="becomes the leader").first
    election.get_by_role("button").click()
    expect(page.locator('.p-event[aria-current="true"]')).to_contain_text("becomes the leader")
    expect(page.locator(".caption")).to_contain_text("becomes the leader")


@pytest.mark.slow
def test_the_diagram_hovers_clicks_and_zooms(page: Page) -> None:
    open_layers(page, "diagram")
    canvas = page.locator(".p-spacetime canvas")
    box = canvas.bounding_box()
    assert box
    found = ""
    for x in range(int(box["width"]) - 30, 60, -6):
        page.mouse.move(box["x"] + x, box["y"] + box["height"] * 0.45)
        if page.locator(".p-tip").is_visible():
            found = page.locator(".p-tip").text_content() or ""
            break
    assert " s · " in found
    page.mouse.down()
    page.mouse.up()
    expect(page.locator(".clock b")).to_have_text(found.split(" · ")[0])
    canvas.hover()
    page.mouse.wheel(0, -400)
    canvas.focus()
    for key in "+-[]0":
        page.keyboard.press(key)
    clocks = page.get_by_role("button", name="Logical clocks")
    for said in ("Lamport clocks.", "Vector clocks.", ""):
        clocks.click()
        expect(page.locator(".p-order")).to_contain_text(said)
    open_layers(page, "diagram")


def test_a_link_to_this_moment_reproduces_it_for_anybody(
    page: Page, room: Room, served: Served, open_page: OpenPage
) -> None:
    room.command("crash n1")
    expect(page.locator(".node.crashed")).to_have_count(1)
    open_layers(page, "tools")
    page.get_by_role("button", name="link to").click()
    address = page.locator(".p-export textarea").input_value()
    shown = page.locator(".p-said").text_content() or ""
    seq = int(shown.split("event ")[1].split(" ")[0])
    other = open_page(address.removeprefix(served.address))
    other.wait_for_url("**/rooms/*")
    copy = served.hub.rooms[room_of(other)].tree.current.timeline
    assert copy.head >= seq
    original = branch_of(served, room.id)
    assert json_of(copy, seq) == json_of(original, seq)
    expect(other.locator(".chip.role")).to_contain_text("driver")
    room.command("restart n1")
    page.keyboard.press("Escape")
    open_layers(page, "tools")


def json_of(line: Any, seq: int) -> Any:
    return json.loads(line.chunk(seq).events_json)[: seq - line.chunk(seq).first + 1]


@pytest.mark.slow
def test_a_link_that_was_cut_short_says_so(open_page: OpenPage) -> None:
    page = open_page("/open#j=abc", ready=False)
    expect(page.locator("#opening")).to_contain_text("This link is cut off")


@pytest.mark.slow
def test_the_help_sheet_draws_the_grammar_in_both_languages(page: Page) -> None:
    page.keyboard.press("?")
    expect(page.locator(".p-help .ring-picture")).to_have_count(13)
    expect(page.locator(".p-help h2")).to_have_text("How to read the picture")
    page.keyboard.press("Escape")
    page.keyboard.press("l")
    page.keyboard.press("?")
    expect(page.locator(".p-help h2")).to_have_text("怎样看懂画面")
    page.keyboard.press("Escape")
    page.keyboard.press("l")
    expect(page.locator("html")).to_have_attribute("lang", "en")


TOGETHER = "tabs => tabs.forEach(tab => { document.getElementById(`panel-${tab}`).hidden = false; })"


@pytest.mark.slow
def test_no_panel_has_serious_barriers(served: Served, open_page: OpenPage) -> None:
    """All are looked at together. The code is that of a short protocol: a long one has only more lines."""
    room = room_at(served, 260, services=["raft", "ricart-agrawala"], nodes=3)
    page = open_layers(open_page(room.driver, motion="reduce", script=DETAILS_ON))
    for tab in TABS:
        if tab == "code":
            page.locator("button.lens-tab:not(.pairing)").nth(1).click()
            expect(page.locator("#tab-code")).to_be_visible()  # for this protocol it moves out of *More*
        show(page, tab)
        drawn(page)
    page.evaluate(TOGETHER, TABS)
    expect(page.locator(".panel [role=tabpanel]:visible")).to_have_count(len(TABS))
    for theme in ("light", "dark"):
        page.evaluate("theme => document.documentElement.dataset.theme = theme", theme)
        settled(page)
        found = barriers(page, context=".panel, .spacetime", only_contrast=theme != "light")
        assert found == [], theme
