"""What a newcomer does in a room, in a real browser."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from typing import Any

import pytest
from playwright.sync_api import Page, WebSocketRoute, expect

from tests.browser.conftest import OpenPage
from tests.browser.lasting import kept_open
from tests.browser.pages import Pages, centre
from tests.people.controls import (
    DETAILS_ON,
    choose,
    like,
    open_layers,
    show,
    skip_to_result,
    switch_details,
    text_of,
)
from tests.people.hands import GO_ON
from tests.people.held import CONTEXT, PLAYHEAD
from tests.people.rooms import Room, quiet, room_at
from tests.serving import Served
from tests.zookeeper.live import eventually

MakeRoom = Callable[..., Room]
LEADER = ".node.leads:not(.crashed)"
CAPTION = ".caption-words"


@pytest.fixture
def room(served: Served) -> Room:
    """n1 leads, and time stands still."""
    return room_at(served, 600, speed=0.1)


@pytest.fixture
def page(room: Room, open_page: OpenPage) -> Page:
    """The driver's, while time stands still."""
    page = open_page(room.driver)
    expect(page.locator(GO_ON)).to_be_visible()
    return page


def commands(room: Room) -> list[str]:
    """Return what people have done on the room's own branch."""
    return [text for _, _, text in room.served.hub.rooms[room.id].tree.current.timeline.journal]


def shown_us(page: Page) -> float:
    """Return the moment that the page shows."""
    return float(page.evaluate(f"{PLAYHEAD}.shown.time"))


def leader_of(page: Page) -> str:
    page.wait_for_selector(LEADER)
    return page.get_attribute(LEADER, "data-node") or ""


def heal(page: Page) -> None:
    """Time stands still in a story, so the key plans the repair, and *Go on* makes it."""
    page.wait_for_function(f"() => {CONTEXT}.hands?.collectsMarks")  # until then, the key would heal at once
    page.keyboard.press("h")
    page.locator('[data-action="hands.clear"]').wait_for()
    page.locator(GO_ON).click()


def click_node(page: Page, node: str, **options: Any) -> None:
    page.mouse.click(*centre(page, node), **options)


def test_an_election_is_watched(open_page: OpenPage, served: Served) -> None:
    page = open_page(room_at(served, 140, speed=0.02).driver)
    page.locator(GO_ON).click()
    leader = leader_of(page)
    expect(page.locator(CAPTION)).to_contain_text(leader)
    assert page.locator("g.node").count() == 5
    expect(page.locator(LEADER)).to_have_attribute("aria-label", re.compile("leader"))
    switch_details(page)
    page.locator("#stage").press("e")
    expect(page.locator(".caption-source")).to_contain_text("§")


@pytest.mark.slow
def test_the_caption_tells_the_situation_in_both_languages(page: Page) -> None:
    words = page.locator(CAPTION)
    page.keyboard.press("Home")
    expect(words).to_have_text(text_of("situation.raft.nobody"))
    page.keyboard.press("l")
    expect(words).to_have_text(text_of("situation.raft.nobody", "zh"))
    page.keyboard.press("End")
    expect(words).to_contain_text(re.compile(r"n1.*[一-龥]"))


@pytest.mark.slow
def test_where_two_sentences_do_not_fit_the_caption_says_the_weightier_one(page: Page) -> None:
    said = page.evaluate("""async () => {
        const {Caption} = await import('/static/js/figure/caption.js');
        const root = document.createElement('div');
        root.className = 'caption';
        document.querySelector('.stage-box').append(root);
        const lens = {service: 'x', wordPattern: /((?!))/, wordColour: () => ''};
        const [light, grave] = ['light', 'grave'].map(
            key => ({text: `A ${key} sentence, quite long. `}));
        const caption = width => {
            Object.assign(root.style, {width, flex: 'none'});
            new Caption(root, {lens}).drawSpeech({parts: [light, grave], brief: [grave], source: ''});
            const words = [...root.querySelectorAll('.caption-words')].at(-1).textContent;
            return [words.includes('light'), words.includes('grave')];
        };
        const said = [caption('1200px'), caption('330px')];
        root.remove();
        return said;
    }""")
    assert said == [[True, True], [False, True]]


@pytest.mark.basic
def test_the_leader_crashes_by_a_click_and_another_follows(page: Page, room: Room) -> None:
    quiet(room)
    page.locator(GO_ON).click()
    click_node(page, "n1")
    expect(page.locator('.node.crashed[data-node="n1"]')).to_be_visible()
    skip_to_result(page)
    expect(page.locator(CAPTION)).to_contain_text(like("conclusion.elected.raft", leader=leader_of(page)))
    click_node(page, "n1", click_count=2, delay=20)
    expect(page.locator(".node.crashed")).to_have_count(0)
    assert commands(room)[-2:] == ["crash n1", "restart n1"]


@pytest.mark.slow
def test_the_disk_of_a_crashed_server_is_erased_from_its_menu(page: Page, room: Room) -> None:
    room.command("crash n5")
    expect(page.locator('.node.crashed[data-node="n5"]')).to_be_visible()
    shelf = page.locator('[data-server="n5"] .shelf')
    expect(shelf).to_contain_text("no-op")
    click_node(page, "n5", button="right")
    choose(page, text_of("actions.erase"), exact=True)
    expect(shelf).not_to_contain_text("no-op")
    assert commands(room) == ["crash n5", "erase n5"]


@pytest.mark.slow
def test_what_would_change_nothing_is_greyed_and_says_why(page: Page) -> None:
    click_node(page, leader_of(page), button="right")
    page.locator(".menu-more").click()
    item = page.get_by_role("menuitem", name=text_of("actions.timeout.named", timer="election"))
    expect(item).to_have_attribute("aria-disabled", "true")
    expect(item).to_contain_text(text_of("actions.why.no-timer"))
    page.keyboard.press("Escape")
    page.keyboard.press("h")
    expect(page.locator(".notice.shown")).to_contain_text(text_of("actions.why.whole"))


@pytest.mark.slow
def test_rewinding_shows_the_past_and_one_click_brings_the_present_back(
    open_page: OpenPage, room: Room
) -> None:
    page = open_page(room.driver, script=DETAILS_ON)
    expect(page.locator(".clock b")).to_have_text("0.600 s")
    reached = shown_us(page)
    page.keyboard.press("Home")
    expect(page.locator(".clock b")).to_have_text("0.000 s")
    assert page.locator(LEADER).count() == 0
    for _ in range(9):
        page.keyboard.press("Shift+ArrowRight")
    expect(page.locator(".clock b")).not_to_have_text("0.000 s")
    assert shown_us(page) < reached
    page.keyboard.press("ArrowLeft")
    page.locator('[data-action="time.live"]').first.click()
    expect(page.locator(LEADER)).to_be_visible()
    assert shown_us(page) >= reached


def test_an_intervention_in_the_past_starts_a_branch_and_keeps_the_old_future(
    open_page: OpenPage, room: Room
) -> None:
    page = open_page(room.driver, script=DETAILS_ON)
    expect(page.locator(".clock b")).to_have_text("0.600 s")
    leader = leader_of(page)
    page.keyboard.press("e")
    page.keyboard.press("Home")
    expect(page.locator(".clock b")).to_have_text("0.000 s")
    page.keyboard.press(leader.removeprefix("n"))
    page.keyboard.press("c")
    expect(page.locator(f'.node.crashed[data-node="{leader}"]')).to_be_visible()
    expect(page.locator(".caption-words")).to_contain_text(like("panels.did.crash", node=leader))
    page.keyboard.press("e")
    open_layers(page, "tools")
    expect(page.get_by_role("button", name=text_of("stage.branch", at=2, of=2))).to_be_visible()
    page.get_by_role("button", name=text_of("stage.branch", at=2, of=2)).click()
    page.locator(".tree button").first.click()
    expect(page.locator(f'.node.leads[data-node="{leader}"]')).to_be_visible()
    expect(page.get_by_role("button", name=text_of("stage.branch", at=1, of=2))).to_be_visible()


@pytest.mark.slow
def test_two_browsers_see_the_same_cluster_and_only_one_drives(
    page: Page, room: Room, open_page: OpenPage
) -> None:
    viewer = open_page(room.viewer)
    click_node(page, "n5")
    expect(viewer.locator('.node.crashed[data-node="n5"]')).to_be_visible()
    for one, role in ((page, "driver"), (viewer, "viewer")):
        open_layers(one, "tools")
        expect(one.locator(".chip.role")).to_have_text(text_of(f"stage.role.{role}"))
    expect(page.locator(".chip.people")).to_have_text(text_of("stage.people", count=2))
    switch_details(viewer)
    expect(viewer.locator(".ring-stage .node.crashed")).to_be_visible()
    click_node(viewer, "n5", button="right")
    choose(viewer, text_of("actions.restart"), exact=True)
    expect(viewer.locator(".own-copy summary")).to_be_visible()
    assert commands(room) == ["crash n5"]
    expect(page.locator(".node.crashed")).to_have_count(1)


@pytest.mark.slow
def test_a_viewer_plays_privately_and_comes_back_with_one_key(open_page: OpenPage, room: Room) -> None:
    viewer = open_page(room.viewer)
    sign, crashed = viewer.locator(".own-copy summary"), viewer.locator('.node.crashed[data-node="n1"]')
    viewer.keyboard.press("f")
    expect(sign).to_have_text(text_of("stage.own"))
    for key in "1c":
        viewer.keyboard.press(key)
    expect(crashed).to_be_visible()
    viewer.reload()
    viewer.wait_for_selector(".ready .node")
    expect(sign).to_be_visible()
    expect(crashed).to_be_visible()
    viewer.keyboard.press("f")
    expect(sign).to_be_hidden()
    expect(crashed).to_have_count(0)
    assert commands(room) == []


def test_a_reload_and_a_lost_line_resume(open_page: OpenPage, served: Served) -> None:
    page = open_page(room_at(served, 600, playing=True, speed=0.2).driver, ready=False)
    lines: list[WebSocketRoute] = []
    dead = False

    def connect(line: WebSocketRoute) -> None:
        lines.append(line)
        line.close() if dead else line.connect_to_server()

    page.route_web_socket("**/ws/rooms/**", connect)
    page.reload()
    page.wait_for_selector(".ready .node")
    leader_of(page)
    reached = shown_us(page)
    dead = True
    lines[-1].close()
    expect(page.locator(".chip.state")).to_be_visible()
    dead = False
    expect(page.locator(".chip.state")).to_be_hidden()
    expect(page.locator(LEADER)).to_be_visible()
    page.wait_for_function(f"at => {PLAYHEAD}.shown.time > at", arg=reached)
    page.reload()
    page.wait_for_selector(".ready .node")
    assert page.evaluate(f"{CONTEXT}.store.you.role") == "driver"
    assert shown_us(page) > reached


@pytest.mark.slow
def test_an_old_drivers_link_still_lets_its_owner_watch(open_page: OpenPage, make_room: MakeRoom) -> None:
    page = open_page(f"{make_room().viewer}#driver=from-before-the-restart")
    expect(page.locator(".notice.shown")).to_contain_text("is for a different room")
    expect(page.locator("g.node")).to_have_count(5)
    assert page.evaluate("Object.entries(localStorage).filter(([k, v]) => k.includes('driver') && v)") == []


@pytest.mark.slow
def test_a_drag_across_the_ring_splits_it_and_h_heals(page: Page, room: Room) -> None:
    (x1, y1), (x2, y2) = centre(page, "n1"), centre(page, "n2")
    (x5, y5), (x4, y4) = centre(page, "n5"), centre(page, "n4")
    page.mouse.move((x1 + x2) / 2 + 60, (y1 + y2) / 2 - 60)
    page.mouse.down()
    page.mouse.move((x1 + x4) / 2, (y1 + y4) / 2, steps=5)
    page.mouse.move((x5 + x4) / 2 - 60, (y5 + y4) / 2 + 20, steps=5)
    page.mouse.up()
    wall = page.locator("[data-wall]")
    expect(wall).to_be_visible()
    (cut,) = commands(room)
    sides = [{name for name in side.split() if name.startswith("n")} for side in cut.split("|")]
    assert sorted(sides, key=len) == [{"n1", "n5"}, {"n2", "n3", "n4"}]
    heal(page)
    expect(wall).to_have_count(0)


@pytest.mark.slow
def test_the_partition_dialog_splits_nine_in_three_and_puts_a_client_where_it_is_told(
    open_page: OpenPage, served: Served
) -> None:
    page = open_page(room_at(served, 0, nodes=9, clients=2).driver)
    open_layers(page, "tools")
    page.locator('[data-action="network.partition"]').click()
    page.get_by_role("button", name="3 | 3 | 3").click()
    expect(page.locator(".bar")).to_have_count(3)
    page.locator('[data-action="network.partition"]').click()
    page.get_by_role("group", name="c1").get_by_role("radio", name="B").check()
    page.get_by_role("button", name=text_of("stage.partition.split")).click()
    expect(page.locator(".banner")).to_contain_text("n1 n2 n3 n4 | n5 n6 n7 n8 n9 c1")


@pytest.mark.slow
def test_one_direction_of_one_link_is_cut_by_clicking_it(page: Page, room: Room) -> None:
    """Between two followers: on a leader's link a heartbeat may stand where one clicks."""
    (x1, y1), (x2, y2) = centre(page, "n3"), centre(page, "n4")
    for y in range(int((y1 + y2) / 2), int(centre(page, "n2")[1]), -6):  # the route bends inwards
        page.mouse.move((x1 + x2) / 2, y)
        if page.locator(".ring-stage.pointing").count():
            break
    page.mouse.down()
    page.mouse.up()
    choose(page, text_of("actions.link.cut", src="n3", dst="n4"))
    expect(page.locator(".cut-link")).to_have_count(1)
    assert commands(room) == ["cut n3 -> n4"]
    heal(page)
    expect(page.locator(".cut-link")).to_have_count(0)


def test_you_are_the_network(open_page: OpenPage, make_room: MakeRoom) -> None:
    """Every message is held, time stands still; a candidate's are delivered by hand until it leads:
    two requests and the first vote."""
    page = open_page(make_room(nodes=3, clients=0).driver)
    page.keyboard.press("n")
    expect(page.locator(".banner")).to_contain_text(text_of("actions.manual"))
    page.wait_for_function(f"() => !{PLAYHEAD}.playing")
    click_node(page, "n2", button="right")
    choose(page, text_of("actions.timeout.named", timer="election"))
    expect(page.locator('[data-node="n2"] .rim')).to_have_attribute("data-votes", "1")
    stood = shown_us(page)
    for _ in range(3):
        before = page.evaluate(f"{PLAYHEAD}.shown.seq")
        page.keyboard.press("m")
        page.keyboard.press("Enter")
        choose(page, text_of("actions.message.deliver"))
        page.wait_for_function(f"seq => {PLAYHEAD}.shown.seq > seq", arg=before)
    expect(page.locator('.node.leads[data-node="n2"]')).to_be_visible()
    assert shown_us(page) == stood


@pytest.mark.slow
def test_a_message_is_delivered_by_a_click(open_page: OpenPage, served: Served) -> None:
    """One click on the held request, and the other server votes."""
    room = room_at(served, 0, nodes=2, clients=0)
    for text in ("network manual", "timeout n1 election"):
        room.command(text)
    page = open_page(room.driver, motion="reduce")
    expect(page.locator(".banner")).to_have_text(text_of("stage.manual"))
    box = page.locator(".flights [data-message] circle").first.bounding_box()
    assert box
    page.mouse.move(box["x"] + box["width"] / 2, box["y"] + box["height"] / 2)
    expect(page.locator(".ring-stage")).to_have_attribute("title", re.compile("n1 → n2"))
    page.mouse.down()
    page.mouse.up()
    eventually(lambda: commands(room)[-1].startswith("deliver"))
    voter = f"{PLAYHEAD}.shown.view.nodes.n2.services.raft.state"
    page.wait_for_function(f"() => {voter}.votedFor === 'n1'")


@pytest.mark.slow
def test_a_client_asks_and_is_answered(page: Page, room: Room) -> None:
    quiet(room)
    page.locator(GO_ON).click()
    page.locator('.client[data-node="c1"]').click()
    page.get_by_label(text_of("stage.form.value")).fill("7")
    page.get_by_role("button", name=text_of("stage.form.send")).click()
    skip_to_result(page)
    expect(page.locator("g.client")).to_have_attribute("data-mood", "glad")
    expect(page.locator(".label-request")).to_contain_text("x=7")
    expect(page.locator('[data-server="n1"] .cell[data-look="solid"]')).to_contain_text("x=7")


@pytest.mark.slow
def test_a_broken_law_reddens_the_stage_and_is_one_click_away(open_page: OpenPage, served: Served) -> None:
    made = served.make(scenario="61-figure-8-mutant")
    served.inside(lambda: served.hub.rooms[made["id"]].tree.current.timeline.advance(2_000_000))
    page = open_page(f"{made['url']}#driver={made['token']}")
    expect(page.locator("#stage")).to_have_class(re.compile("broken"))
    page.locator(".chip.laws").click()
    expect(page.locator(CAPTION)).not_to_be_empty()
    expect(page.get_by_role("tab", name=text_of("stage.tab.laws"))).to_have_attribute("aria-selected", "true")


def expect_clients(page: Page, count: int) -> None:
    """How many are drawn depends on the stage's size, and so on the fonts. A number stands for all others."""
    page.wait_for_function(
        """count => {
          const drawn = document.querySelectorAll('g.client').length;
          const more = document.querySelector('.more-clients');
          return drawn >= 2 && more.textContent === `+${count - drawn}`
            && more.getAttribute('aria-label') === `and ${count - drawn} more clients`;
        }""",
        arg=count,
    )


@pytest.mark.slow
def test_clients_that_join_are_drawn_while_there_is_room_and_may_leave(
    open_page: OpenPage, served: Served
) -> None:
    room = room_at(served, 600, playing=True, speed=0.2, clients=1)
    room.command("crash n5")  # so the room never begins anything by itself, with a guest of its own
    page = open_page(room.driver, script=DETAILS_ON)  # the ring has at most two clients
    leader_of(page)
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
def events(served: Served, pages: Pages) -> Iterator[Page]:
    """The list of a room that runs two protocols and stands still."""
    room = room_at(served, 600, services=["raft", "zookeeper"], nodes=3)
    with kept_open(pages, served.address + room.driver) as page:
        show(page, "events")
        page.evaluate("document.activeElement.blur()")  # the arrows are a tab's as long as it has the focus
        yield page


@pytest.mark.slow
def test_the_shown_event_is_in_view_when_it_was_fetched_later(events: Page) -> None:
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


@pytest.mark.slow
def test_lists_and_steps_keep_to_the_protocol_on_stage(events: Page) -> None:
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
