"""What a click on a server or a client does, their menus, and the network's controls."""

import pytest

from tests.browser.sizes import LAPTOP, PHONE
from tests.people.controls import DETAILS_ON, choose, like, open_layers, skip_to_result, text_of
from tests.people.hands import GO_ON
from tests.people.held import PLAYHEAD
from tests.people.room_visits import commands, disc, heal
from tests.people.rooms import quiet, room_at
from tests.simulated.expect import expect


@pytest.fixture
def room(served):
    """n1 leads, and time stands still."""
    return room_at(served, 600, speed=0.1)


@pytest.fixture
def page(room, open_page):
    """The driver's, while time stands still."""
    page = open_page(room.driver)
    expect(page.locator(GO_ON)).to_be_visible()
    return page


def shown_us(page):
    """Return the moment that the page shows."""
    return float(page.evaluate(f"{PLAYHEAD}.shown.time"))


@pytest.mark.basic
def test_the_leader_crashes_by_a_click_and_another_follows(page, room):
    quiet(room)
    page.locator(GO_ON).click()
    disc(page, "n1").click()
    expect(page.locator('.node.crashed[data-node="n1"]')).to_be_visible()
    skip_to_result(page)
    leader = page.locator(".node.leads:not(.crashed)").get_attribute("data-node")
    expect(page.locator(".caption-words")).to_contain_text(like("conclusion.elected.raft", leader=leader))
    disc(page, "n1").dblclick()
    expect(page.locator(".node.crashed")).to_have_count(0)
    assert commands(room)[-2:] == ["crash n1", "restart n1"]


def test_the_disk_of_a_crashed_server_is_erased_from_its_menu(page, room):
    room.command("crash n5")
    expect(page.locator('.node.crashed[data-node="n5"]')).to_be_visible()
    shelf = page.locator('[data-server="n5"] .shelf')
    expect(shelf).to_contain_text("no-op")
    disc(page, "n5").click(button="right")
    choose(page, text_of("actions.erase"), exact=True)
    expect(shelf).not_to_contain_text("no-op")
    assert commands(room) == ["crash n5", "erase n5"]


def test_what_would_change_nothing_is_greyed_and_says_why(page):
    disc(page, "n1").click(button="right")
    page.locator(".menu-more").click()
    item = page.get_by_role("menuitem", name=text_of("actions.timeout.named", timer="election"))
    expect(item).to_have_attribute("aria-disabled", "true")
    expect(item).to_contain_text(text_of("actions.why.no-timer"))
    page.keyboard.press("Escape")
    page.keyboard.press("h")
    expect(page.locator(".notice.shown")).to_contain_text(text_of("actions.why.whole"))


def test_a_nodes_menu_cuts_a_single_link(open_page, served):
    room = room_at(served, 600)
    page = open_page(room.driver, PHONE)
    disc(page, "n2").click(button="right")
    expect(page.locator(".menu-title")).to_have_text("n2")  # a role would go stale while it is open
    page.locator(".menu-more").click()
    peers = page.locator('.menu [data-action="link.cutBoth"]')
    expect(peers).to_have_text(["n1", "n3", "n4", "n5"])
    peers.nth(2).click()
    page.locator(".cut-link").first.wait_for()
    assert commands(room) == ["cut n2 -- n4"]
    heal(page)
    expect(page.locator(".cut-link")).to_have_count(0)


def test_the_partition_dialog_splits_nine_in_three_and_puts_a_client_where_it_is_told(open_page, served):
    page = open_page(room_at(served, 0, nodes=9, clients=2).driver)
    open_layers(page, "tools")
    page.locator('[data-action="network.partition"]').click()
    page.get_by_role("button", name="3 | 3 | 3").click()
    expect(page.locator(".bar")).to_have_count(3)
    page.locator('[data-action="network.partition"]').click()
    page.get_by_role("group", name="c1").get_by_role("radio", name="B").check()
    page.get_by_role("button", name=text_of("stage.partition.split")).click()
    expect(page.locator(".banner")).to_contain_text("n1 n2 n3 n4 | n5 n6 n7 n8 n9 c1")


def test_you_are_the_network(open_page, make_room):
    """Every message is held, time stands still; a candidate's are delivered by hand until it leads:
    two requests and the first vote."""
    page = open_page(make_room(nodes=3, clients=0).driver)
    page.keyboard.press("n")
    expect(page.locator(".banner")).to_contain_text(text_of("actions.manual"))
    page.wait_for_function(f"() => !{PLAYHEAD}.playing")
    disc(page, "n2").click(button="right")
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


def test_delivery_by_hand_is_ended_beside_its_banner(open_page, served):
    room = room_at(served, 600)
    room.command("network manual")
    page = open_page(room.driver, LAPTOP)
    page.get_by_role("button", name=text_of("actions.manual.on")).click()
    expect(page.locator(".banner")).to_be_hidden()


def test_a_client_asks_and_is_answered(page, room):
    quiet(room)
    page.locator(GO_ON).click()
    page.locator('.client[data-node="c1"]').click()
    page.get_by_label(text_of("stage.form.value")).fill("7")
    page.get_by_role("button", name=text_of("stage.form.send")).click()
    skip_to_result(page)
    expect(page.locator("g.client")).to_have_attribute("data-mood", "glad")
    expect(page.locator(".label-request")).to_contain_text("x=7")
    expect(page.locator('[data-server="n1"] .cell[data-look="solid"]')).to_contain_text("x=7")


def test_rewinding_shows_the_past_and_one_click_brings_the_present_back(open_page, room):
    page = open_page(room.driver, script=DETAILS_ON)
    expect(page.locator(".clock b")).to_have_text("0.600 s")
    reached = shown_us(page)
    page.keyboard.press("Home")
    expect(page.locator(".clock b")).to_have_text("0.000 s")
    assert page.locator(".node.leads").count() == 0
    for _ in range(9):
        page.keyboard.press("Shift+ArrowRight")
    expect(page.locator(".clock b")).not_to_have_text("0.000 s")
    assert shown_us(page) < reached
    page.keyboard.press("ArrowLeft")
    page.locator('[data-action="time.live"]').first.click()
    expect(page.locator(".node.leads")).to_be_visible()
    assert shown_us(page) >= reached


@pytest.mark.basic
def test_an_intervention_in_the_past_starts_a_branch_and_keeps_the_old_future(open_page, room):
    page = open_page(room.driver, script=DETAILS_ON)
    expect(page.locator(".clock b")).to_have_text("0.600 s")
    leader = page.locator(".node.leads").get_attribute("data-node")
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


def test_a_double_or_triple_click_counts_as_one(open_page, served):
    room = room_at(served, 600, playing=True)
    page = open_page(room.driver)
    for node, clicks, down in (("n2", 1, 1), ("n3", 2, 2), ("n4", 3, 3), ("n2", 1, 2)):
        disc(page, node).click(click_count=clicks)
        expect(page.locator(".node.crashed")).to_have_count(down)
    expect(page.locator(".menu")).to_have_count(0)
    assert commands(room) == ["crash n2", "crash n3", "crash n4", "restart n2"]
