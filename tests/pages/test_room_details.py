"""The quiet view of a room, the switch for *Details*, and the layers that it opens."""

import re
from pathlib import Path

import pytest

from tests.browser.sizes import LAPTOP, PHONE
from tests.limits import report_over
from tests.people.controls import DETAILS_ON, choose, open_layers, show, show_me, switch_details, text_of
from tests.people.hands import GO_ON
from tests.people.held import CONTEXT
from tests.people.room_visits import open_room, split_transfer, tab
from tests.people.rooms import room_at
from tests.simulated.expect import expect
from tests.sweeping import sampled

CONTROLS = """[...document.querySelectorAll('a[href], button, input, select, summary')]
  .filter(el => el.checkVisibility({visibilityProperty: true}) && el.offsetWidth > 2)
  .filter(el => !el.closest('.controls-middle, .brand, .top-parts'))
  .map(el => el.ariaLabel ?? el.textContent)"""
"""Without the header's links, and Back, the forward button and Pause."""
LOADED = "performance.getEntriesByType('resource').map(file => file.name).join(' ')"
SCRIPTS = Path(__file__).parents[2] / "static" / "js"


@pytest.mark.basic
def test_a_room_begins_quiet_and_details_are_remembered(open_page):
    page = open_page("/live", LAPTOP)
    expect(page.locator(".invitation").first).to_be_visible()
    report_over(17, "controls", page.evaluate(CONTROLS))
    assert not re.search("transport|details|panels", page.evaluate(LOADED))
    switch = page.locator(".site-menu").get_by_role("switch", name="Details", include_hidden=True)
    switch_details(page)
    expect(page.locator(".clock")).to_be_visible()
    page.reload()
    expect(page.locator(".clock")).to_be_visible()
    expect(switch).to_be_checked()
    switch_details(page)
    expect(page.locator(".clock")).to_be_hidden()
    page.reload()
    expect(switch).not_to_be_checked()


@pytest.mark.parametrize(("name", "shown"), sampled([("logs", "#panel-logs"), ("diagram", "#spacetime")], 1))
def test_a_link_opens_details_for_this_visit(open_page, served, name, shown):
    room = room_at(served, 600)
    page = open_room(open_page, room, f"?open={name}")
    expect(page.locator(shown)).to_be_visible()
    expect(page.locator(".site-menu .details")).to_be_checked()
    page.goto(served.address + room.viewer)
    expect(page.locator(".site-menu .details")).not_to_be_checked()


def test_keys_work_in_the_quiet_view_and_a_pause_has_its_button(open_page, served):
    page = open_room(open_page, room_at(served, 600))
    expect(page.locator(GO_ON)).to_be_visible()
    for key in "2c":
        page.keyboard.press(key)
    expect(page.locator('.crashed[data-node="n2"]')).to_be_visible()
    page.keyboard.press("p")
    expect(page.locator("#panel-node")).to_be_visible()
    expect(page.locator(".site-menu .details")).not_to_be_checked()
    page.keyboard.press("d")
    expect(page.locator("#spacetime")).to_be_visible()
    page.keyboard.press("v")
    expect(page.locator("#spacetime")).to_be_hidden()
    page.locator(".menu-button").press("Enter")
    expect(page.get_by_role("link", name="Summary")).to_have_attribute("href", "/topics/raft")
    page.keyboard.press("Escape")
    expect(page.locator(".menu-button")).to_be_focused()


def test_what_is_opened_stays_open(open_page, served):
    page = open_page(room_at(served, 600).driver, script=DETAILS_ON)
    layers = [page.locator(name) for name in ("#panel", "#spacetime", ".tools")]
    for layer in layers:
        expect(layer).to_be_hidden()
    page.get_by_role("button", name=text_of("actions.tools"), exact=True).click()
    page.get_by_role("button", name=text_of("actions.diagram")).click()
    page.keyboard.press("p")
    page.reload()
    page.wait_for_selector(".ready .node")
    for layer in layers:
        expect(layer).to_be_visible()
    open_layers(page)  # the same keys close them
    page.reload()
    page.wait_for_selector(".ready .node")
    for layer in layers:
        expect(layer).to_be_hidden()


def test_a_link_opens_what_it_says(open_page, served):
    page = open_page(f"{room_at(served, 600).viewer}?open=logs,diagram")
    expect(page.get_by_role("tab", name=text_of("stage.tab.logs"))).to_have_attribute("aria-selected", "true")
    expect(page.locator("#spacetime")).to_be_visible()
    expect(page.locator(".tools")).to_be_hidden()
    open_layers(page, "tools")
    page.get_by_role("button", name=text_of("actions.copy-link")).click()
    link = page.locator(".p-export textarea").input_value()
    assert "?open=logs,diagram,tools#" in link
    older = open_page(re.sub(r".*/open\?[^#]*", "/open", link))
    expect(older.locator("#panel")).to_be_visible()
    expect(older.locator("#spacetime")).to_be_visible()


def test_the_tools_for_experts_are_behind_details(open_page):
    page = open_page("/live?open=tools", LAPTOP)
    tools = page.locator(".tools")
    for key in ("actions.pace", "story.level.events", "story.background"):
        switch = tools.get_by_role("button", name=text_of(key))
        was_on = switch.get_attribute("aria-pressed") == "true"
        for is_on in (not was_on, was_on):
            switch.click()
            expect(switch).to_have_attribute("aria-pressed", str(is_on).lower())
    tools.get_by_role("button", name=text_of("actions.pair")).click()
    expect(page.get_by_role("button", name="2PC or 3PC?")).to_be_visible()


def test_the_panel_has_the_protocols_tabs_and_the_rest_under_more(open_page, served):
    room = room_at(served, 0, services=["raft", "zookeeper", "paxos"])
    page = open_layers(open_page(room.driver, script=DETAILS_ON), "panel")
    tabs, more = page.get_by_role("tab"), page.locator(".tabs-more")
    for name, wanted in {
        "Paxos": ["Node", "Messages", "Code"],
        "ZAB": [text_of("stage.tab.znodes"), text_of("stage.tab.shell"), "Journey"],
        "Raft": ["Node", text_of("stage.tab.logs"), "Messages"],
    }.items():
        tab(page, name).click()
        expect(tabs).to_have_text(wanted)
    more.locator("summary").press("Enter")
    expect(more.get_by_role("button")).to_have_text(
        ["Code", text_of("stage.tab.laws"), "Events", "History", "Cost"]
    )
    for key in ("ArrowDown", "ArrowDown", "Enter"):
        page.keyboard.press(key)
    expect(tabs).to_have_text(["Node", text_of("stage.tab.logs"), "Messages", text_of("stage.tab.laws")])
    expect(page.locator('[role="tab"][aria-selected="true"]')).to_be_focused()
    expect(page.locator("#panel-laws")).to_be_visible()
    for dismiss in (lambda: page.keyboard.press("Escape"), lambda: page.locator("#panel-laws").click()):
        more.locator("summary").click()
        expect(more.get_by_role("button").first).to_be_visible()
        dismiss()
        expect(more.get_by_role("button")).to_have_count(0)


def test_only_one_script_opens_dialogs():
    assert [file.name for file in SCRIPTS.rglob("*.js") if "showModal" in file.read_text()] == ["dialog.js"]


def test_no_dialog_starts_on_its_close_button(open_page, served):
    page = open_page(room_at(served, 0).driver)
    for dialog, focused in {
        "partition": ".preset", "branches": ".here", "exports": ".primary", "help": "dialog",
    }.items():  # fmt: skip
        page.evaluate(f"name => {CONTEXT}.dialogs[name]()", dialog)
        expect(page.locator(f"{focused}:focus")).to_have_count(1)
        page.keyboard.press("Escape")


def test_a_wait_is_named_only_on_the_tab_whose_client_waits(open_page, served):
    script = [
        *({"at": f"{at}ms", "do": ["request c1 put x 1 on raft"]} for at in (800, 1000, 1200)),
        {"at": "1400ms", "do": ["crash n1", "crash n2", "crash n3", "request c1 put x 2 on raft"]},
    ]
    page = open_page(
        room_at(served, 4000, services=["raft", "paxos"], script=script).driver, script=DETAILS_ON
    )
    expect(page.locator(".service text")).to_have_text(text_of("service.wait", time="2.6 s"))
    tab(page, "Paxos").click()
    expect(page.locator(".service text")).to_have_count(0)


def test_on_a_phone_more_is_a_sheet_of_words(open_page, served):
    page = open_page(room_at(served, 0).driver, size=PHONE, has_touch=True, script=DETAILS_ON)
    page.get_by_role("button", name=text_of("actions.tools"), exact=True).tap()
    expect(page.locator(".tools").get_by_text(text_of("actions.partition"))).to_be_visible()


def test_a_broken_law_reddens_the_stage_and_is_one_click_away(open_page, served):
    made = served.make(scenario="61-figure-8-mutant")
    served.inside(lambda: served.hub.rooms[made["id"]].tree.current.timeline.advance(2_000_000))
    page = open_page(f"{made['url']}#driver={made['token']}")
    expect(page.locator(".chip.laws")).to_contain_text("is broken")
    expect(page.locator("#stage")).to_have_class(re.compile("broken"))
    page.locator(".chip.laws").click()
    expect(page.locator(".caption-words")).not_to_be_empty()
    expect(page.get_by_role("tab", name=text_of("stage.tab.laws"))).to_have_attribute("aria-selected", "true")


def test_an_old_violation_is_a_link_and_its_causes_are_fetched(open_page, served):
    page = open_page(split_transfer(served).driver, PHONE)
    expect(page.locator(".cell", has_text="no preCommit")).to_have_count(3)
    expect(page.locator("#stage.broken")).to_have_count(0)
    expect(show_me(page, "page.compareOwn")).to_be_visible()
    page.keyboard.press("Escape")
    page.locator(".earlier-law").click()
    expect(page.locator("#stage.broken")).to_have_count(1)


def expect_clients(page, count):
    """A number stands for all others."""
    page.wait_for_function(
        """count => {
          const drawn = document.querySelectorAll('g.client').length;
          const more = document.querySelector('.more-clients');
          return drawn >= 2 && more.textContent === `+${count - drawn}`
            && more.getAttribute('aria-label') === `and ${count - drawn} more clients`;
        }""",
        arg=count,
    )


def test_clients_that_join_are_drawn_while_there_is_room_and_may_leave(open_page, served):
    room = room_at(served, 600, playing=True, speed=0.2, clients=1)
    room.command("crash n5")  # so the room never begins anything by itself, with a guest of its own
    page = open_page(room.driver, script=DETAILS_ON)  # the ring has at most two clients
    for n in range(1, 11):
        room.command(f"join k{n}")
    expect_clients(page, 11)
    room.command("load k10 100ms")  # not drawn: its messages fly from where the number stands
    room.command("leave k1")
    expect(page.locator('[data-node="k1"]')).to_have_count(0)
    expect_clients(page, 10)
    page.locator('[data-node="k2"] .body').click()
    choose(page, text_of("actions.leave"))
    expect(page.locator('[data-node="k2"]')).to_have_count(0)
    expect(page.locator('[data-node="k3"]')).to_have_count(1)
    expect_clients(page, 9)
    page.locator('[data-node="c1"] .body').click()
    choose(page, text_of("actions.join"))
    expect_clients(page, 10)
    page.locator('[data-node="c1"] .body').click()
    choose(page, text_of("actions.inspect"))
    expect(page.locator("select.p-select").first.locator("option", has_text="k11")).to_have_count(1)


@pytest.fixture
def events(open_page, served):
    """The list of a room that runs two protocols and stands still."""
    page = open_page(room_at(served, 600, services=["raft", "zookeeper"], nodes=3).driver)
    show(page, "events")
    page.evaluate("document.activeElement.blur()")  # the arrows are a tab's as long as it has the focus
    return page


def test_the_shown_event_is_in_view_when_it_was_fetched_later(events):
    page = events
    expect(page.locator(".p-event.current")).to_be_visible()
    page.evaluate("""() => {
      const {playhead, store} = quorumscopeModules.get('js/room/room.js').context;
      const known = store.event;
      store.event = seq => seq < 30 ? undefined : known.call(store, seq);
      window.fetched = () => { delete store.event; playhead.changed({history: true}); };
    }""")
    page.keyboard.press("Home")
    expect(page.locator(".p-event.future").first).to_be_visible()
    page.evaluate("fetched()")
    expect(page.locator(".p-event.current")).to_contain_text("starts")


def test_lists_and_steps_keep_to_the_protocol_on_stage(events):
    """The machines run another one, too, whose events nobody would see."""
    page = events
    expect(page.get_by_role("tab", name=text_of("stage.tab.znodes"))).to_be_hidden()
    rows = page.locator(".p-event")
    shown = page.locator(".p-event.current")
    expect(rows.first).to_be_visible()
    page.keyboard.press("Home")
    expect(shown).to_contain_text("starts")
    first = int(shown.get_attribute("aria-posinset") or 0)
    for row in range(first + 1, first + 5):
        page.keyboard.press("ArrowRight")
        expect(shown).to_have_attribute("aria-posinset", str(row))
    page.get_by_role("button", name="ZAB", exact=True).click()
    expect(page.get_by_role("tab", name=text_of("stage.tab.znodes"))).to_be_visible()
    expect(rows.filter(has_text="leader of term")).to_have_count(0)


PAINTED = """
  globalThis.painted = [];
  for (const {prototype} of [HTMLCanvasElement, OffscreenCanvas])
    prototype.getContext = new Proxy(prototype.getContext, {
      apply: (get, canvas, how) => Object.assign(get.apply(canvas, how), {fillText: it => painted.push(it)}),
    });
"""


def test_details_add_a_messages_real_name(open_page, served):
    room = room_at(served, 600, nodes=2, clients=0)
    room.command("crash n1")
    room.command("restart n1")
    room.command("hold every RequestVote n1 -> n2")  # outside a story, only a held message has words
    room.command("timeout n1 election")
    page = open_room(open_page, room, script=PAINTED)
    expect(page.locator(".flight-words")).to_contain_text("vote for me")
    expect(page.locator(".flight-words")).not_to_contain_text("RequestVote")
    switch_details(page)
    page.wait_for_function("() => painted.join().includes('RequestVote')")


def test_marks_on_a_phones_time_line_do_not_overlap(open_page, served):
    room = room_at(served, 600, playing=False)
    for command in ("crash n1", "restart n1", "crash n2", "restart n2"):
        room.command(command)
    page = open_page(room.driver, size=PHONE, script=DETAILS_ON)
    expect(page.locator(".marks .crash")).to_have_count(1)
    expect(page.locator(".marks .election")).to_have_count(1)
    expect(page.locator(".marks .restart")).to_have_count(0)
