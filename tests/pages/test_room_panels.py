"""What the panels show and do in a room."""

import json
import re

import pytest

from tests.people.controls import DETAILS_ON, open_layers, room_of, show
from tests.people.held import TIME
from tests.people.rooms import room_at
from tests.people.spoken import LISTENING, wait_to_hear
from tests.people.stages import branch_of, with_writes
from tests.simulated.expect import expect


@pytest.fixture
def room(served):
    """It stands still soon after its first election, with one write in flight."""
    room = room_at(served, 600)
    room.command("request c1 put x 7")
    served.inside(lambda: branch_of(served, room.id).advance(650_000))
    return room


@pytest.fixture
def page(room, open_page):
    """With *Details*, at the latest moment."""
    driver = open_page(room.driver, script=DETAILS_ON)
    driver.locator('[data-action="time.live"]').first.click()
    return driver


def test_the_node_tab_explains_and_marks_what_changed(page):
    show(page, "node")
    page.evaluate("document.activeElement.blur()")  # the arrows are a tab's as long as it has the focus
    page.keyboard.press("Home")
    for _ in range(400):
        if page.locator(".p-node tr.changed th", has_text="currentTerm").count():
            break
        page.keyboard.press("Shift+ArrowRight")
    row = page.locator(".p-node tr.changed", has_text="currentTerm")
    expect(row).to_contain_text("0 → 1")
    expect(page.locator(".p-node .p-why")).to_contain_text("§5.2")
    expect(page.locator(".p-node .p-code .ran").first).to_contain_text("explain")


def test_of_a_crashed_node_the_node_tab_shows_what_is_left(make_room, open_page):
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


def test_the_inbox_delivers_and_drops_by_hand(served, open_page):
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


@pytest.mark.basic
def test_the_tabs_show_the_logs_the_laws_and_the_code(page, served):
    show(page, "logs")
    expect(page.locator(".p-logs .board-head")).to_have_count(5)
    expect(page.locator(".p-logs .board-cell", has_text="x=7").first).to_be_visible()
    expect(page.locator(".p-logs .board-note", has_text=re.compile(r"match \d+next \d+"))).to_have_count(4)

    show(page, "laws")
    law = page.locator(".p-law", has_text="Election Safety")
    expect(law).to_contain_text("looks back 500 terms")
    law.get_by_text("Definition").click()
    expect(law.locator(".p-code")).to_contain_text("def election_safety(history")
    expect(law.locator(".p-code")).to_contain_text("def one_value_per_key(")
    expect(page.locator(".p-law", has_text="Log Matching")).not_to_contain_text("looks back")

    show(page, "code")
    source = served.http.get("/api/source/raft").json()["source"]
    expect(page.locator(".p-code-whole .py-line")).to_have_count(source.count("\n") + 1)
    expect(page.locator(".p-code-whole .py-line.ran").first).to_be_visible()
    expect(page.locator(".p-rules li").first).to_contain_text("§")


def test_a_long_log_shows_its_newest_entries_and_one_can_go_back(served, make_room, open_page):
    log = [{"term": 1, "command": f"k={i}"} for i in range(1, 401)]
    room = make_room(initial={f"n{i}": {"raft": {"log": log}} for i in range(1, 6)})
    page = open_page(room.viewer)
    show(page, "logs")
    newest = page.locator(".p-logs .board-cell", has_text="k=400").first
    expect(newest).to_be_visible()
    page.locator(".p-logs input").press("Home")
    expect(page.locator(".p-logs .board-cell", has_text="k=1").first).to_be_visible()
    expect(newest).to_have_count(0)


def test_a_broken_law_names_the_bug_and_leads_to_its_event(served, open_page):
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


def test_the_event_list_is_whole_filtered_and_seeks(page, room, served):
    show(page, "events")
    first = page.locator(".p-event").first
    assert int(first.get_attribute("aria-setsize") or 0) >= branch_of(served, room.id).head - 50
    page.get_by_role("button", name="Explained").click()
    page.locator(".p-events-scroll").evaluate(
        "el => { el.scrollTop = 0; el.dispatchEvent(new Event('scroll')); }"
    )
    election = page.locator(".p-event", has_text="becomes the leader").first
    election.get_by_role("button").click()
    expect(page.locator('.p-event[aria-current="true"]')).to_contain_text("becomes the leader")
    expect(page.locator(".caption")).to_contain_text("becomes the leader")


def json_of(line, seq):
    return json.loads(line.chunk(seq).events_json)[: seq - line.chunk(seq).first + 1]


def test_a_link_to_this_moment_reproduces_it_for_anybody(page, room, served, open_page):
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


def test_the_help_sheet_draws_the_grammar_in_both_languages(page):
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


def worked(served, make_room, *commands, **config):
    """A room that stands still after some seconds of steady work."""
    room = make_room(clients=2, script=[{"at": "1s", "do": ["load c1 300ms", "load c2 400ms"]}], **config)
    line = branch_of(served, room.id)
    served.inside(lambda: setattr(served.hub.rooms[room.id].tree.current, "playing", False))
    served.inside(lambda: line.advance(3_000_000))
    for text in commands:
        room.command(text)
    served.inside(lambda: line.advance(6_000_000))
    return room


def test_the_history_is_drawn_up_to_the_moment_shown(served, make_room, open_page):
    page = open_page(worked(served, make_room).driver)
    show(page, "history")
    expect(page.locator(".p-history .p-lead.good")).to_contain_text("Linearizable. Operations: 2")
    expect(page.locator(".p-bars-name")).to_have_text(["c1", "c2"])
    bars = page.locator(".p-op")
    expect(bars).to_have_count(18)
    bars.nth(2).click()
    expect(page.locator(".p-history .p-lead.good")).not_to_contain_text("Operations: 2")
    expect(page.locator(".p-op.open")).not_to_have_count(0)
    page.keyboard.press("Home")
    expect(page.locator(".p-history .p-empty")).to_contain_text("No client has sent")


def test_a_stale_read_is_red_and_explained(served, make_room, open_page):
    """ZAB reads from the server that is asked; n1 lags behind the leader."""
    room = make_room(services=["zab"], nodes=3, clients=2, seed=2)
    line = branch_of(served, room.id)
    served.inside(lambda: setattr(served.hub.rooms[room.id].tree.current, "playing", False))
    for until, commands in (
        (3_000_000, ["request c1 put x 1 at n3"]),
        (4_000_000, ["link n3 -> n1 delay 100ms", "request c1 put x 2 at n3"]),
        (4_110_000, ["request c2 get x at n1"]),
        (6_000_000, []),
    ):
        served.inside(lambda until=until: line.advance(until))
        for text in commands:
            room.command(text)
    page = open_page(room.driver)
    show(page, "history")
    expect(page.locator(".p-history .p-lead.bad")).to_contain_text("Not linearizable")
    expect(page.locator(".p-op.refused")).to_have_attribute("aria-label", "c2: get x → 1")
    expect(page.locator(".p-refusal")).to_contain_text("It could have returned 2.")
    expect(page.locator(".p-refusal li")).to_have_count(2)
    page.locator(".p-refusal .p-link").last.click()
    page.wait_for_function(f"() => {TIME} === '4.142 s'")
    expect(page.locator(".p-history .p-lead.bad")).to_be_visible()
    page.keyboard.press("ArrowLeft")
    expect(page.locator(".p-history .p-lead.good")).to_be_visible()


def test_a_cost_stands_beside_its_formula(served, make_room, open_page):
    page = open_page(worked(served, make_room, services=["2pc"]).driver)
    show(page, "cost")
    messages = page.locator(".p-cost tbody tr").first
    expect(messages).to_have_text("Messages164n = 16")
    expect(page.locator(".p-costs")).to_contain_text("2 / 3")
    page.locator(".p-promises summary").click()
    expect(page.locator(".p-promises")).to_contain_text("CAP")


def test_the_history_and_the_diagram_are_lists(open_page, served):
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
    for said in ("Vector clocks.", "", "Lamport clocks."):
        page.get_by_role("button", name="Logical clocks").click()
        expect(page.locator(".p-order")).to_contain_text(said)
