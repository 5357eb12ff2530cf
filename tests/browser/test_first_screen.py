"""What a room shows first: the picture and three things to try; and how everything else is opened."""

from __future__ import annotations

import re
import time
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import OpenPage
from tests.browser.sizes import PHONE
from tests.people.controls import DETAILS_ON, drawn, large_button, like, open_layers, skip_to_result, text_of
from tests.people.rooms import Room, quiet, room_at
from tests.serving import Served
from tests.sweeping import sampled
from tests.zookeeper.live import eventually

MakeRoom = Callable[..., Room]
WELCOME = like("welcome.raft", count=5)


def accept(page: Page, name: str) -> None:
    page.locator(".invitations").get_by_role("button", name=name, exact=True).click()


def crashed(page: Page, count: int) -> None:
    expect(page.locator(".node.crashed")).to_have_count(count)


@pytest.mark.slow
def test_rafts_invitations_follow_what_goes_on(open_page: OpenPage, served: Served) -> None:
    room = room_at(served, 600, playing=True, speed=0.1)
    quiet(room)
    page = open_page(room.driver, motion="reduce")
    expect(page.locator(".invitation")).to_have_text(
        [
            text_of("invitation.interrupt-write"),
            text_of("invitation.write"),
            text_of("invitation.cut"),
            text_of("invitation.crash-leader"),
        ]
    )
    page.wait_for_selector(".node.leads")
    accept(page, text_of("invitation.write"))
    expect(page.locator(".label-request")).to_contain_text(re.compile(r"x=\d"))
    accept(page, text_of("invitation.crash-leader"))
    crashed(page, 1)
    large_button(page, "crash-more").click()
    crashed(page, 2)
    large_button(page, "write").click()
    expect(page.locator(".label-request")).to_contain_text(re.compile(r"x=\d"))
    accept(page, text_of("invitation.restart-all"))
    crashed(page, 0)
    accept(page, text_of("invitation.cut"))
    expect(page.locator("[data-wall]")).not_to_have_count(0)
    accept(page, text_of("invitation.heal"))
    expect(page.locator("[data-wall]")).to_have_count(0)


@pytest.mark.slow
def test_a_press_ends_in_a_conclusion_for_all_who_watch(open_page: OpenPage, served: Served) -> None:
    room = room_at(served, 600, playing=True, speed=0.1)
    quiet(room)
    page, other = open_page(room.driver, motion="reduce"), open_page(room.driver, motion="reduce")
    page.wait_for_selector(".node.leads")
    accept(page, text_of("invitation.crash-leader"))
    skip_to_result(page)
    for one in (page, other):
        expect(one.locator(".caption-words")).to_contain_text(like("conclusion.elected.raft"))
    expect(page.locator(".invitation.suggested")).to_have_text(text_of("invitation.write"))


@pytest.mark.slow
def test_a_press_in_the_past_is_concluded_on_its_new_branch(open_page: OpenPage, served: Served) -> None:
    room = room_at(served, 600, playing=True, speed=0.1)
    quiet(room)
    page = open_page(room.driver, motion="reduce")
    page.wait_for_selector(".node.leads")
    page.keyboard.press("ArrowLeft")
    accept(page, text_of("invitation.crash-leader"))
    skip_to_result(page)
    expect(page.locator(".caption-words")).to_contain_text(like("conclusion.elected.raft"))
    assert served.hub.rooms[room.id].tree.current.id == "b2"


@pytest.mark.slow
def test_transactions_are_asked_for_and_refused(open_page: OpenPage, make_room: MakeRoom) -> None:
    page = open_page(make_room(services=["2pc"], speed=0.1).driver, motion="reduce")
    for name, mood, outcome in (("transfer", "glad", "committed"), ("refuse", "sad", "aborted")):
        large_button(page, name).click()
        expect(page.locator("g.client")).to_have_attribute("data-mood", "waiting")
        skip_to_result(page)
        expect(page.locator("g.client")).to_have_attribute("data-mood", mood)
        expect(page.locator('[data-server="n1"] .cell')).to_contain_text(outcome)


@pytest.mark.slow
def test_the_coordinator_crashes_when_all_have_voted(open_page: OpenPage, make_room: MakeRoom) -> None:
    """Slowly: the votes are on their way for two seconds."""
    room = make_room(services=["2pc"], speed=0.005)
    quiet(room)
    page = open_page(room.driver, motion="reduce")
    large_button(page, "crash-after-votes").click()
    skip_to_result(page)
    expect(page.locator('.node.crashed[data-node="n1"]')).to_be_visible()
    expect(page.locator('.server[data-status="up"] .cell')).to_contain_text(
        [text_of("shelf.commit.state.locked")] * 4
    )


@pytest.mark.slow
def test_other_protocols_have_invitations_of_their_own(open_page: OpenPage, served: Served) -> None:
    room = room_at(served, 1000, playing=True, services=["paxos", "quorum", "zookeeper"], speed=0.1)
    quiet(room)
    znodes = f"/api/rooms/{room.id}/branches/b1/znodes/export?path=/"
    page = open_page(room.driver, motion="reduce")
    large_button(page, "propose").click()
    skip_to_result(page)
    expect(page.locator('[data-server="n1"]')).to_contain_text(re.compile("red|blue|purple|green|gold"))
    page.get_by_role("button", name="NWR", exact=True).click()
    accept(page, text_of("invitation.write"))
    expect(page.locator(".row-client.w")).to_contain_text("wrote 42")
    accept(page, text_of("invitation.read"))
    expect(page.locator(".row-client.r")).to_contain_text("got 42")
    page.get_by_role("button", name="ZAB", exact=True).click()
    page.wait_for_selector(".node.leads")
    accept(page, text_of("invitation.create"))
    eventually(lambda: "/hello-" in room.served.http.get(znodes).text)
    page.locator(".lens-tabs").get_by_role("button", name=text_of("stage.tab.znodes")).click()
    large_button(page, "tree-queue").click()
    eventually(lambda: "/lock" in room.served.http.get(znodes).text)
    page.get_by_role("button", name="NWR", exact=True).click()
    page.locator("[data-row] .node[data-node=n3]").click()
    crashed(page, 1)


def test_who_may_not_drive_gets_a_branch_by_the_same_click(open_page: OpenPage, served: Served) -> None:
    room = room_at(served, 600, speed=0.1)
    driver, viewer = open_page(room.driver), open_page(room.viewer)
    viewer.wait_for_selector(".node.leads")
    accept(viewer, text_of("invitation.crash-leader"))
    expect(viewer.locator(".own-copy summary")).to_be_visible()
    crashed(viewer, 1)
    crashed(driver, 0)
    viewer.locator(".own-copy summary").click()
    viewer.get_by_role("button", name=text_of("actions.fork.on")).click()
    crashed(viewer, 0)


@pytest.mark.slow
def test_the_welcome_gives_way_to_what_somebody_does(open_page: OpenPage, served: Served) -> None:
    """Also before it has been read: five servers do not keep one list when one of them is down."""
    page = open_page(room_at(served, 1000, playing=True, speed=0.02).driver)
    words = page.locator(".caption-words")
    expect(words).to_contain_text(WELCOME)
    accept(page, text_of("invitation.crash-leader"))
    crashed(page, 1)
    for _ in range(2):  # pictures, not seconds: the welcome would leave by itself if the test waited
        drawn(page)
    assert not WELCOME.search(words.inner_text())


@pytest.mark.slow
def test_what_is_opened_stays_open(open_page: OpenPage, served: Served) -> None:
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


def test_a_link_opens_what_it_says(open_page: OpenPage, served: Served) -> None:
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


@pytest.mark.slow
def test_a_race_of_two_protocols_and_the_way_back(open_page: OpenPage, make_room: MakeRoom) -> None:
    page = open_page(
        f"{make_room(services=['2pc', '3pc'], speed=0.1).driver.replace('#', '?show=2pc,3pc#')}",
        motion="reduce",
    )
    accept(page, text_of("invitation.race"))
    skip_to_result(page)
    rows = page.locator(".race tr")
    expect(rows.nth(1)).to_have_text("2PC1629none")
    expect(rows.nth(2)).to_have_text("3PC24414none")
    page.get_by_role("button", name=text_of("actions.pair.off")).click()
    expect(page.locator(".stage-box")).to_have_count(1)
    expect(page.locator(".race")).to_be_hidden()


@pytest.mark.slow
@pytest.mark.parametrize("show", sampled(["raft,3pc", "3pc,raft"], 1))
def test_side_by_side_the_stuck_protocol_is_blamed_on_its_own_stage(
    open_page: OpenPage, make_room: MakeRoom, show: str
) -> None:
    room = make_room(services=["raft", "3pc"], speed=0.1)
    page = open_page(room.driver.replace("#", f"?show={show}#"), motion="reduce", script=DETAILS_ON)
    page.locator('[data-service="raft"] [data-node="n3"]').dblclick()
    chip = page.locator(".chip:visible", has_text=text_of("stage.laws.stuck"))
    expect(chip).to_have_count(1)
    said, stage = chip.bounding_box(), page.locator('.stage-box[data-service="3pc"]').bounding_box()
    assert stage["x"] < said["x"] < stage["x"] + stage["width"]


@pytest.mark.slow
def test_side_by_side_keeps_the_protocol_that_was_shown(open_page: OpenPage, make_room: MakeRoom) -> None:
    page = open_page(
        make_room(services=["raft", "2pc", "3pc"], speed=0.1).driver, motion="reduce", script=DETAILS_ON
    )
    page.locator('[data-action="page.tools"]').click()
    for name, shown in [
        ("2PC", "2pc"),
        (text_of("actions.pair"), "2pc"),
        (text_of("stage.pairs.compare"), "2pc,3pc"),
        ("Raft", "2pc,raft"),
        ("3PC", "2pc,3pc"),
    ]:
        page.get_by_role("button", name=name, exact=True).click()
        expect(page).to_have_url(re.compile(f"show={shown}(#|$)"))


@pytest.mark.slow
def test_a_race_with_one_that_has_just_been_fetched(open_page: OpenPage, make_room: MakeRoom) -> None:
    page = open_page(make_room(services=["raft", "2pc"], speed=0.1).driver, motion="reduce")
    page.route("**/lenses/2pc.js", lambda route: (time.sleep(0.5), route.continue_()))
    page.keyboard.press("s")
    accept(page, text_of("invitation.race"))
    skip_to_result(page)
    expect(page.locator(".race tr").nth(2)).to_have_text("2PC1629none")


@pytest.mark.slow
def test_the_crash_waits_for_both_coordinators_also_on_a_phone(
    open_page: OpenPage, make_room: MakeRoom
) -> None:
    address = make_room(services=["2pc", "3pc"], speed=0.1).driver.replace("#", "?show=3pc,2pc#")
    page = open_page(address, size=PHONE, motion="reduce")
    sent = []
    page.on("websocket", lambda socket: socket.on("framesent", lambda text: sent.append(text)))
    page.reload()
    large_button(page, "crash-after-votes").click()
    skip_to_result(page)
    blocks = text_of("comparison.outcome.blocked")
    expect(page.locator('.focus[data-service="2pc"] .caption-words')).to_contain_text(
        like("comparison.differ", right="2PC", other=blocks)
    )
    assert any("crash n1 before save on 3pc,2pc" in text for text in sent)


COVERED = """() => {
    const menu = document.querySelector('.menu').getBoundingClientRect();
    const others = [...document.querySelectorAll('.node .body, g.client, .caption-words')];
    return others.map(el => el.getBoundingClientRect()).filter(box => box.width && box.left + 12 < menu.right
        && menu.left < box.right - 12 && box.top + 12 < menu.bottom && menu.top < box.bottom - 12).length;
}"""
"""Inside a small ring, a menu may touch the rims."""


@pytest.mark.slow
def test_a_nodes_menu_is_short_and_covers_nobody(open_page: OpenPage, served: Served) -> None:
    page = open_page(room_at(served, 0).driver, size=(1024, 768))
    for node in "12345":
        page.keyboard.press(node)
        page.keyboard.press("Enter")
        expect(page.get_by_role("menuitem")).to_have_count(5)
        assert page.evaluate(COVERED) == 0, node
        page.keyboard.press("Escape")


@pytest.mark.slow
def test_on_a_phone_more_is_a_sheet_of_words(open_page: OpenPage, served: Served) -> None:
    page = open_page(room_at(served, 0).driver, size=PHONE, has_touch=True, script=DETAILS_ON)
    page.get_by_role("button", name=text_of("actions.tools"), exact=True).tap()
    expect(page.locator(".tools").get_by_text(text_of("actions.partition"))).to_be_visible()


@pytest.mark.slow
def test_a_newcomer_is_told_what_is_to_be_seen(open_page: OpenPage, make_room: MakeRoom) -> None:
    """Once: the next time, the story goes on at once."""
    page = open_page(make_room().driver)
    words = page.locator(".caption-words")
    expect(words).to_have_text(WELCOME)
    expect(words).not_to_contain_text(WELCOME)
    page.reload()
    page.wait_for_selector(".ready .node")
    expect(words).not_to_have_text("")
    expect(words).not_to_contain_text(WELCOME)


@pytest.mark.slow
def test_marks_on_a_phones_time_line_do_not_overlap(open_page: OpenPage, served: Served) -> None:
    room = room_at(served, 600, playing=False)
    for text in ("crash n1", "restart n1", "crash n2", "restart n2"):
        room.command(text)
    page = open_page(room.driver, size=PHONE, script=DETAILS_ON)
    expect(page.locator(".marks .crash")).to_have_count(1)
    expect(page.locator(".marks .election")).to_have_count(1)
    expect(page.locator(".marks .restart")).to_have_count(0)


@pytest.mark.slow
def test_a_request_avoids_a_server_whose_crash_is_still_being_sent(
    open_page: OpenPage, make_room: MakeRoom, served: Served
) -> None:
    room = make_room(services=["raft", "quorum"], speed=0.1)
    page = open_page(room.driver.replace("#", "?show=raft,quorum#"), motion="reduce")
    page.evaluate("""() => {
      const {send} = WebSocket.prototype;
      WebSocket.prototype.send = function (data) { setTimeout(() => send.call(this, data), 2000); };
    }""")
    page.locator('[data-service="raft"] [data-node="n1"]').dblclick()
    page.get_by_role("button", name=text_of("invitation.race")).click()
    line = served.hub.rooms[room.id].tree.current.timeline
    eventually(lambda: "on quorum" in str(line.journal))
    assert "at n2 on quorum" in str(line.journal)
