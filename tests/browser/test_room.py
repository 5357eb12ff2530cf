"""What a newcomer does in a room, in a real browser."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from typing import Any

import pytest
from playwright.sync_api import Page, WebSocketRoute, expect

from tests.browser.conftest import OpenPage, Room
from tests.browser.lasting import kept_open, quiet, room_at
from tests.browser.pages import Pages, choose, open_layers, show
from tests.serving import Served
from tests.zookeeper.live import eventually

MakeRoom = Callable[..., Room]
LEADER = ".node.leads:not(.crashed)"
TOGGLE = '[data-action="time.toggle"]'


@pytest.fixture
def room(served: Served) -> Room:
    """n1 leads, and time stands still."""
    return room_at(served, 600, speed=0.2)


@pytest.fixture
def driver(room: Room, served: Served, pages: Pages) -> Iterator[Page]:
    with kept_open(pages, served.address + room.driver) as page:
        yield page


@pytest.fixture
def viewer(room: Room, served: Served, pages: Pages) -> Iterator[Page]:
    with kept_open(pages, served.address + room.viewer) as page:
        yield page


@pytest.fixture
def page(driver: Page) -> Page:
    """The driver's, while time stands still."""
    driver.wait_for_selector(".ready .node")
    expect(driver.locator(TOGGLE)).to_have_attribute("aria-label", "Play")
    return driver


def clock(page: Page) -> float:
    shown = page.locator(".clock b")
    expect(shown).not_to_be_empty()  # the bar comes after the picture
    return float(shown.inner_text().removesuffix(" s"))


def hurry(page: Page, presses: int = 3) -> None:
    """A quicker pace, so that a test need not wait for a real election."""
    for _ in range(presses):
        page.keyboard.press("ArrowUp")


def leader_of(page: Page) -> str:
    page.wait_for_selector(LEADER)
    return page.get_attribute(LEADER, "data-node") or ""


def follower_of(page: Page) -> str:
    """Time stands still: without its leader the cluster would have none for the next test."""
    return "n5" if leader_of(page) != "n5" else "n4"


def centre(page: Page, node: str) -> tuple[float, float]:
    box = page.locator(f'[data-node="{node}"] .border').bounding_box()
    assert box
    return box["x"] + box["width"] / 2, box["y"] + box["height"] / 2


def click_node(page: Page, node: str, **options: Any) -> None:
    page.mouse.click(*centre(page, node), **options)


def test_an_election_is_watched(open_page: OpenPage, served: Served) -> None:
    page = open_page(room_at(served, 140, playing=True).driver)
    hurry(page)
    leader = leader_of(page)
    expect(page.locator(".caption-words")).to_contain_text(leader)
    page.keyboard.press("e")
    expect(page.locator(".caption-source")).to_contain_text("§")
    assert page.locator("g.node").count() == 5
    expect(page.locator(".node.leads").first).to_have_attribute("aria-label", re.compile("leader"))


@pytest.mark.slow
def test_the_caption_tells_the_situation_in_both_languages(page: Page) -> None:
    words = page.locator(".caption-words")
    page.keyboard.press("Home")
    expect(words).to_contain_text("There is no leader yet")
    page.keyboard.press("l")
    expect(words).to_contain_text("还没有领导者")
    page.locator('[data-action="time.live"]').first.click()
    expect(words).to_contain_text(re.compile(r"n\d.*[一-龥]"))  # whoever leads, or has restarted
    page.keyboard.press("l")
    expect(page.locator("html")).to_have_attribute("lang", "en")


@pytest.mark.slow
def test_where_two_sentences_do_not_fit_the_caption_says_the_weightier_one(page: Page) -> None:
    said = page.evaluate("""async () => {
        const {Caption} = await import('/static/js/figure/caption.js');
        const root = document.createElement('div');
        root.className = 'caption';
        document.querySelector('.stage-box').append(root);
        const lens = {service: 'x', wordPattern: /((?!))/, wordColour: () => ''};
        const [light, grave] = ['light', 'grave'].map(
            key => ({text: `A ${key} sentence, quite long. `.repeat(3)}));
        const caption = width => {
            root.style.width = width;
            new Caption(root, {lens}).drawSpeech({parts: [light, grave], brief: [grave], source: ''});
            const words = [...root.querySelectorAll('.caption-words')].at(-1).textContent;
            return [words.includes('light'), words.includes('grave')];
        };
        const said = [caption('900px'), caption('330px')];
        root.remove();
        return said;
    }""")
    assert said == [[True, True], [False, True]]


@pytest.mark.basic
def test_the_leader_crashes_by_a_click_and_another_follows(page: Page, room: Room) -> None:
    quiet(room)
    page.locator(TOGGLE).click()
    first = leader_of(page)
    click_node(page, first)
    expect(page.locator(f'.node.crashed[data-node="{first}"]')).to_be_visible()
    expect(page.locator(LEADER)).to_be_visible()
    click_node(page, first, click_count=2, delay=20)
    expect(page.locator(f'.node[data-node="{first}"]')).not_to_have_class(re.compile("crashed"))
    page.locator(TOGGLE).click()


@pytest.mark.slow
def test_the_disk_of_a_crashed_server_is_erased_from_its_menu(page: Page, room: Room) -> None:
    node = follower_of(page)
    room.command(f"crash {node}")
    expect(page.locator(f'.node.crashed[data-node="{node}"]')).to_be_visible()
    page.keyboard.press("e")  # the caption tells event by event
    click_node(page, node, button="right")
    choose(page, "Erase its disk", exact=True)
    expect(page.get_by_text(f"{node}’s disk is erased").first).to_be_visible()
    page.keyboard.press("e")
    room.command(f"restart {node}")


@pytest.mark.slow
def test_what_would_change_nothing_is_greyed_and_says_why(page: Page) -> None:
    click_node(page, leader_of(page), button="right")
    page.locator(".menu-more").click()
    item = page.get_by_role("menuitem", name="Let its election timer run out now")
    expect(item).to_have_attribute("aria-disabled", "true")
    expect(item).to_contain_text("This timer is not running")
    expect(page.locator('[data-action="network.heal"]')).to_have_attribute(
        "title", re.compile("The network is already fully connected")
    )
    page.keyboard.press("Escape")


@pytest.mark.slow
def test_rewinding_shows_the_past_and_one_click_brings_the_present_back(page: Page) -> None:
    leader_of(page)
    reached = clock(page)
    page.keyboard.press("Home")
    expect(page.locator(".clock b")).to_have_text("0.000 s")
    assert page.locator(LEADER).count() == 0
    for _ in range(9):
        page.keyboard.press("Shift+ArrowRight")
    expect(page.locator(".clock b")).not_to_have_text("0.000 s")
    assert clock(page) < reached
    page.keyboard.press("ArrowLeft")
    page.locator('[data-action="time.live"]').first.click()
    expect(page.locator(LEADER)).to_be_visible()
    assert clock(page) >= reached


def test_an_intervention_in_the_past_starts_a_branch_and_keeps_the_old_future(page: Page) -> None:
    leader = leader_of(page)
    page.keyboard.press("e")
    page.keyboard.press("Home")
    expect(page.locator(".clock b")).to_have_text("0.000 s")
    page.keyboard.press(leader.removeprefix("n"))
    page.keyboard.press("c")
    expect(page.locator(f'.node.crashed[data-node="{leader}"]')).to_be_visible()
    expect(page.locator(".caption-words")).to_contain_text(f"{leader} crashes")  # what made the branch
    page.keyboard.press("e")
    open_layers(page, "tools")
    expect(page.get_by_role("button", name="branch 2 of 2")).to_be_visible()
    page.get_by_role("button", name="branch 2 of 2").click()
    page.locator(".tree button").first.click()
    expect(page.locator(f'.node.leads[data-node="{leader}"]')).to_be_visible()
    expect(page.get_by_role("button", name="branch 1 of 2")).to_be_visible()
    open_layers(page, "tools")


@pytest.mark.slow
def test_two_browsers_see_the_same_cluster_and_only_one_drives(page: Page, viewer: Page) -> None:
    expect(page.locator(".chip.role")).to_have_text("driver")
    expect(viewer.locator(".chip.role")).to_have_text("viewer")
    expect(page.locator(".chip.people")).to_have_text("2 here")
    node = follower_of(page)
    click_node(page, node)
    expect(viewer.locator(f'.node.crashed[data-node="{node}"]')).to_be_visible()
    click_node(viewer, node, button="right")
    expect(viewer.get_by_role("menuitem", name="Restart")).to_be_enabled()  # on a private branch
    viewer.keyboard.press("Escape")
    click_node(page, node, button="right")
    choose(page, "Restart", exact=True)
    expect(viewer.locator(".node.crashed")).to_have_count(0)


@pytest.mark.slow
def test_a_viewer_plays_privately_and_comes_back_with_one_key(page: Page, viewer: Page) -> None:
    leader = leader_of(viewer)
    viewer.keyboard.press("f")
    expect(viewer.locator(".chip.role")).to_have_text("your own copy")
    viewer.keyboard.press(leader.removeprefix("n"))
    viewer.keyboard.press("c")
    expect(viewer.locator(f'.node.crashed[data-node="{leader}"]')).to_be_visible()
    viewer.reload()
    viewer.wait_for_selector(".ready .node")
    expect(viewer.locator(".chip.role")).to_have_text("your own copy")
    expect(viewer.locator(f'.node.crashed[data-node="{leader}"]')).to_be_visible()
    viewer.keyboard.press("f")
    expect(viewer.locator(".chip.role")).to_have_text("viewer")
    expect(viewer.locator(f'.node.crashed[data-node="{leader}"]')).to_have_count(0)
    assert page.locator(".node.crashed").count() == 0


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
    reached = clock(page)
    dead = True
    lines[-1].close()
    expect(page.locator(".chip.state")).to_be_visible()
    dead = False
    expect(page.locator(".chip.state")).to_be_hidden()
    expect(page.locator(LEADER)).to_be_visible()
    page.wait_for_function(
        "at => parseFloat(document.querySelector('.clock b').textContent) > at", arg=reached
    )
    page.reload()
    page.wait_for_selector(".ready .node")
    expect(page.locator(".chip.role")).to_have_text("driver")
    assert clock(page) > reached


@pytest.mark.slow
def test_an_old_drivers_link_still_lets_its_owner_watch(open_page: OpenPage, make_room: MakeRoom) -> None:
    page = open_page(f"{make_room().viewer}#driver=from-before-the-restart")
    expect(page.locator(".notice.shown")).to_contain_text("is for a different room")
    expect(page.locator("g.node")).to_have_count(5)
    assert page.evaluate("Object.entries(localStorage).filter(([k, v]) => k.includes('driver') && v)") == []


@pytest.mark.slow
def test_a_drag_across_the_ring_splits_it_and_h_heals(page: Page) -> None:
    (x1, y1), (x2, y2) = centre(page, "n1"), centre(page, "n2")
    (x5, y5), (x4, y4) = centre(page, "n5"), centre(page, "n4")
    page.mouse.move((x1 + x2) / 2 + 60, (y1 + y2) / 2 - 60)
    page.mouse.down()
    page.mouse.move((x1 + x4) / 2, (y1 + y4) / 2, steps=5)
    page.mouse.move((x5 + x4) / 2 - 60, (y5 + y4) / 2 + 20, steps=5)
    page.mouse.up()
    expect(page.locator(".bar")).to_be_visible()
    expect(page.locator(".banner")).to_contain_text("n1 n5")
    page.keyboard.press("h")
    expect(page.locator(".bar")).to_have_count(0)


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
    page.get_by_role("button", name="Partition like this").click()
    expect(page.locator(".banner")).to_contain_text("n1 n2 n3 n4 | n5 n6 n7 n8 n9 c1")


@pytest.mark.slow
def test_one_direction_of_one_link_is_cut_by_clicking_it(page: Page) -> None:
    """Between two followers: on a leader's link a heartbeat may stand where one clicks."""
    one, other = ("n2", "n4") if leader_of(page) in ("n1", "n3") else ("n1", "n3")
    (x1, y1), (x2, y2) = centre(page, one), centre(page, other)
    page.mouse.click(x1 + (x2 - x1) * 0.3, y1 + (y2 - y1) * 0.3)
    choose(page, f"Cut {one} → {other}")
    expect(page.locator(".cut")).to_have_count(1)
    page.keyboard.press("h")
    expect(page.locator(".cut")).to_have_count(0)


def test_you_are_the_network(open_page: OpenPage, make_room: MakeRoom) -> None:
    """Every message is held, time stands still; a candidate's are delivered by hand until it leads:
    two requests and the first vote."""
    page = open_page(make_room(nodes=3, clients=0).driver)
    page.keyboard.press("n")
    expect(page.locator(".banner")).to_contain_text("Deliver by hand")
    expect(page.locator(TOGGLE)).to_have_attribute("aria-label", "Play")
    click_node(page, "n2", button="right")
    choose(page, "Let its election timer run out now")
    expect(page.locator('.node.looks[data-node="n2"]')).to_be_visible()
    stood = clock(page)
    for _ in range(3):
        before = page.locator(".stage-svg").text_content()
        page.keyboard.press("m")
        page.keyboard.press("Enter")
        choose(page, "Deliver now")
        expect(page.locator(".stage-svg")).not_to_have_text(before or "")
    expect(page.locator('.node.leads[data-node="n2"]')).to_be_visible()
    assert clock(page) == stood


@pytest.mark.slow
def test_a_message_on_the_canvas_is_delivered_by_a_click(open_page: OpenPage, make_room: MakeRoom) -> None:
    """The held one waits in the middle of its line; one click, and the other node votes."""
    patient = {"raft": {"electionTimeout": "20s..30s"}}
    page = open_page(make_room(nodes=2, clients=0, options=patient).driver)
    page.keyboard.press("n")
    expect(page.locator(".banner")).to_be_visible()
    click_node(page, "n1", button="right")
    choose(page, "Let its election timer run out now")
    expect(page.locator('.node.looks[data-node="n1"]')).to_be_visible()
    page.locator(TOGGLE).click()
    (x1, y1), (x2, y2) = centre(page, "n1"), centre(page, "n2")
    x, y = (x1 + x2) / 2, (y1 + y2) / 2

    def pointed_at() -> str:
        """A title comes when the pointer moves."""
        page.mouse.move(x, y + 1)
        page.mouse.move(x, y)
        return page.locator(".stage").get_attribute("title") or ""

    eventually(lambda: "“vote for me, term 1” n1 → n2" in pointed_at())
    page.keyboard.press(" ")
    expect(page.locator(TOGGLE)).to_have_attribute("aria-label", "Play")
    page.mouse.click(x, y)
    expect(page.locator(".caption-words")).to_contain_text("n1’s log is at least as new, so it grants")


@pytest.mark.slow
def test_a_client_asks_and_is_answered(page: Page, room: Room) -> None:
    quiet(room)
    page.locator(TOGGLE).click()
    page.mouse.click(*centre_of_client(page))
    page.get_by_label("Value").fill("7")
    page.get_by_role("button", name="Send").click()
    expect(page.locator(".client .note")).to_contain_text("done: x=7")
    expect(page.locator(".board-cell.solid").filter(has_text="x=7").first).to_be_visible()
    page.locator(TOGGLE).click()


def centre_of_client(page: Page) -> tuple[float, float]:
    box = page.locator(".client > .body").bounding_box()
    assert box
    return box["x"] + box["width"] / 2, box["y"] + box["height"] / 2


@pytest.mark.slow
def test_a_broken_law_reddens_the_stage_and_is_one_click_away(open_page: OpenPage, served: Any) -> None:
    made = served.make(scenario=mutant(served))
    page = open_page(f"{made['url']}#driver={made['token']}")
    hurry(page, 9)
    expect(page.locator("#stage")).to_have_class(re.compile("broken"))
    page.locator(".chip.laws").click()
    expect(page.locator(".caption-words")).not_to_be_empty()
    expect(page.get_by_role("tab", name="Laws")).to_have_attribute("aria-selected", "true")


def mutant(served: Any) -> str:
    names = [s["name"] for s in served.http.get("/api/scenarios").json()]
    return next(str(name) for name in names if "mutant" in name)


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
    page = open_page(room.driver)
    leader_of(page)
    for n in range(1, 11):
        room.command(f"join k{n}")
    expect_clients(page, 11)
    room.command("load k10 100ms")  # not drawn: its messages fly from where the number stands
    room.command("leave k1")
    expect(page.locator('[data-node="k1"]')).to_have_count(0)
    expect_clients(page, 10)
    page.locator('[data-node="k2"] .body').click()
    choose(page, "Remove this client")
    expect(page.locator('[data-node="k2"]')).to_have_count(0)
    expect(page.locator('[data-node="k3"]')).to_have_count(1)
    expect_clients(page, 9)
    page.locator('[data-node="c1"] .body').click()
    choose(page, "Add another client")
    expect_clients(page, 10)
    page.locator('[data-node="c1"] .body').click()
    choose(page, "Inspect")
    expect(page.locator("select.p-select").first).to_contain_text("k11")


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
    expect(page.get_by_role("tab", name="Znodes")).to_be_hidden()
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
    expect(page.get_by_role("tab", name="Znodes")).to_be_visible()
    expect(rows.filter(has_text="leader of term")).to_have_count(0)
