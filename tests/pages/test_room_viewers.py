"""Only a driver changes a room. Everybody else gets a copy of their own."""

import re

import pytest

from app.sim.errors import Refused
from tests.browser.sizes import LAPTOP, PHONE
from tests.people.controls import (
    choose,
    large_button,
    open_layers,
    show_me,
    skip_to_result,
    switch_details,
    text_of,
)
from tests.people.hands import STEP_PACE, Hands
from tests.people.room_visits import commands, disc, tab
from tests.people.rooms import room_at
from tests.simulated.expect import expect
from tests.sweeping import sampled


@pytest.fixture
def room(served):
    """n1 leads, and time stands still."""
    return room_at(served, 600, speed=0.1)


@pytest.mark.basic
def test_two_browsers_see_the_same_cluster_and_only_one_drives(open_page, room):
    page, viewer = open_page(room.driver), open_page(room.viewer)
    disc(page, "n5").click()
    expect(viewer.locator('.node.crashed[data-node="n5"]')).to_be_visible()
    for one, role in ((page, "driver"), (viewer, "viewer")):
        open_layers(one, "tools")
        expect(one.locator(".chip.role")).to_have_text(text_of(f"stage.role.{role}"))
    expect(page.locator(".chip.people")).to_have_text(text_of("stage.people", count=2))
    switch_details(viewer)
    expect(viewer.locator(".ring-stage .node.crashed")).to_be_visible()
    disc(viewer, "n5").click(button="right")
    choose(viewer, text_of("actions.restart"), exact=True)
    expect(viewer.locator(".own-copy summary")).to_be_visible()
    assert commands(room) == ["crash n5"]
    expect(page.locator(".node.crashed")).to_have_count(1)


def test_a_viewer_plays_privately_and_comes_back_with_one_key(open_page, room):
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


@pytest.mark.basic
def test_a_viewers_click_menu_and_button_each_act_on_a_copy(open_page, room):
    driver, page = open_page(room.driver), open_page(room.viewer)

    def from_its_menu():
        disc(page, "n1").click(button="right")
        choose(page, text_of("actions.crash"), exact=True)

    for crash in (disc(page, "n1").click, from_its_menu, lambda: large_button(page, "crash-leader").click()):
        crash()
        expect(page.locator(".node.crashed")).to_have_attribute("data-node", "n1")
        expect(driver.locator(".node.crashed")).to_have_count(0)
        assert commands(room) == []
        page.locator(".own-copy summary").click()
        page.get_by_role("button", name=text_of("actions.fork.on")).click()
        expect(page.locator(".node.crashed")).to_have_count(0)


def test_an_old_drivers_link_still_lets_its_owner_watch(open_page, make_room):
    page = open_page(f"{make_room().viewer}#driver=from-before-the-restart")
    expect(page.locator(".notice.shown")).to_contain_text("is for a different room")
    expect(page.locator("g.node")).to_have_count(5)
    assert page.evaluate("Object.entries(localStorage).filter(([k, v]) => k.includes('driver') && v)") == []


def test_a_drivers_start_over_gives_a_fresh_cluster_with_a_leader(open_page, served):
    room = room_at(served, 600, speed=0.5)
    room.command("crash n1")
    page = open_page(room.driver, LAPTOP)
    expect(page.locator(".node.crashed")).to_have_count(1)
    page.get_by_role("button", name="Start over").click()
    expect(page.locator(".node.crashed")).to_have_count(0)
    expect(page.locator(".node.leads")).to_have_count(1)


def test_a_driver_is_asked_before_the_room_is_reset_for_everybody(open_page, served):
    room = served.make(protocol="raft", time=1_000_000)
    viewer = open_page(f"/rooms/{room['id']}", LAPTOP)
    page = open_page(f"/rooms/{room['id']}#driver={room['token']}", LAPTOP)
    Hands(page).server("n1")
    crashed = viewer.locator('.node.crashed[data-node="n1"]')
    page.keyboard.press("o")
    for answer, left in (("branched.ask.no", 1), ("branched.reset.yes", 0)):
        page.locator(".tools").get_by_role("button", name=text_of("hands.reset")).click()
        page.get_by_role("dialog").get_by_role("button", name=text_of(answer)).click()
        expect(crashed).to_have_count(left)


def test_a_driver_is_asked_before_a_rewind_ends_real_sessions(open_page, served, room, monkeypatch):
    def refuse(*_):
        raise Refused("ends-sessions", count=1)

    shared = served.hub.rooms[room.id]
    monkeypatch.setattr(shared.branching, "must_keep_sessions", refuse)
    page = open_page(room.driver)
    page.keyboard.press("Home")
    expect(page.locator(".node.leads")).to_have_count(0)
    disc(page, "n2").click()
    page.get_by_role("dialog").get_by_role("button", name=text_of("branched.ask.no")).click()
    page.get_by_text(text_of("branched.cancelled")).wait_for()
    assert len(shared.tree) == 1
    disc(page, "n2").click()
    page.get_by_role("button", name=text_of("branched.ask.yes")).click()
    expect(page.locator(".node.crashed")).to_have_count(1)
    assert len(shared.tree) == 2


@pytest.mark.settings(live_loopback_drives=False)
def test_leaving_the_copy_takes_two_presses_and_can_be_undone(open_page):
    page = open_page("/live?show=raft", PHONE, script=STEP_PACE)
    Hands(page).press("crash-leader")
    sign, leave = page.locator(".own-copy summary"), page.locator(".own-copy button")
    sign.click()
    expect(leave).to_be_visible()
    leave.press("Escape")
    expect(leave).to_be_hidden()
    expect(page.locator(".node.crashed")).to_have_count(1)
    sign.click()
    leave.click()
    expect(sign).to_be_hidden()
    expect(page.locator(".node.crashed")).to_have_count(0)
    page.reload()
    page.locator(".undo").click()
    expect(sign).to_be_visible()
    expect(page.locator(".node.crashed")).to_have_count(1)


EARLIER = (
    "request c1 put x 9 on raft",
    "request c1 put x 8 on quorum",
    "request c1 put x 6 on multi-paxos",
    "request c1 propose red on paxos",
    "request c1 transfer 100 on 2pc",
    "request c1 transfer 100 on 3pc",
    "tell c1 zk 'create /earlier x'",
    "crash n3",
    "restart n3",
    "partition n1 n2 | n3 n4 n5",
    "heal",
)
"""What a driver has done, on every tab."""
SERVICES = {"Znodes": "zookeeper", "ZAB": "zookeeper", "NWR": "quorum"}
"""Of the tabs that are not named after theirs."""
WRITER = ".row-client.w"
"""NWR has its result in the picture, and a hint in the caption."""
SECOND_US = 1_000_000
JOURNEYS = [
    ("Raft", PHONE, "crash-leader", r"n\d is the new leader"),
    ("ZAB", LAPTOP, "crash-leader", r"n\d leads epoch|c1 reconnects to n\d"),
    ("Znodes", LAPTOP, "tree-queue", "gets the lock"),
    ("NWR", PHONE, "write", r"wrote \d+"),
    ("Multi-Paxos", LAPTOP, "write", "It is chosen"),
    ("Paxos", PHONE, "propose", r"has chosen \w+ for good"),
    ("2PC", LAPTOP, "transfer", "The transfer is complete"),
    ("3PC", PHONE, "transfer", "The transfer is complete"),
]


def use(room, events):
    line = room.tree.current.timeline
    for command in EARLIER:
        line.advance(line.time + 2 * SECOND_US)
        room.command(command, None)
    while line.head < events:
        line.advance(line.time + SECOND_US)


@pytest.mark.settings(live_loopback_drives=False)
@pytest.mark.parametrize(
    ("journeys", "events"), sampled([(JOURNEYS[:4:3], 10_000), *(([it], 60_000) for it in JOURNEYS)], 1)
)
def test_a_press_in_a_used_live_room_is_told_to_its_end_in_an_own_copy(open_page, served, journeys, events):
    served.inside(lambda: use(served.hub.rooms["live"], events))
    for name, size, action, result in journeys:
        page = open_page("/live", size)
        tab(page, name.removeprefix("Multi-")).click()
        if name == "Multi-Paxos":
            show_me(page, "variant").click()
        service = SERVICES.get(name, name.lower())
        page.locator(f'.invitation[data-action^="invitation.{service}."]').first.wait_for(state="attached")
        large_button(page, action).click()
        skip_to_result(page)
        place = page.locator(WRITER if name == "NWR" else ".caption-words")
        expect(place).to_contain_text(re.compile(result))
        expect(page.locator(".own-copy summary")).to_contain_text("Your own copy")
        page.close()
    shared = served.hub.rooms["live"].tree.current.timeline
    assert [command for *_, command in shared.journal if not command.startswith("load")] == list(EARLIER)
