"""Two protocols beside each other: how they are chosen, and what one press does to both."""

import re

import pytest

from tests.browser.sizes import LAPTOP, PHONE, WIDE
from tests.people.controls import (
    DETAILS_ON,
    drawn,
    large_button,
    like,
    show_me,
    skip_to_result,
    text_of,
)
from tests.people.room_visits import CALM, open_room, side_by_side, tab
from tests.people.rooms import room_at
from tests.simulated.expect import expect
from tests.sweeping import sampled


def accept(page, name):
    page.locator(".invitations").get_by_role("button", name=name, exact=True).click()


@pytest.mark.parametrize("size", sampled([(LAPTOP,), (PHONE,)], 1))
def test_a_tab_offers_its_pair_and_the_comparison_stays(open_page, served, size):
    room = room_at(served, 600, playing=True, services=["quorum", "2pc", "3pc"])
    page = open_room(open_page, room, size=size)
    show_me(page, "calculator").wait_for()
    expect(show_me(page, "page.compareOwn")).to_have_count(0)
    page.keyboard.press("Escape")
    tab(page, "3PC").click()
    show_me(page, "page.compareOwn").click()
    page.wait_for_selector('.stage-box[data-service="2pc"]', state="attached")
    drawn(page)
    large_button(page, "crash-after-votes").click()
    skip_to_result(page)
    sentence = page.locator(".focus .caption-words" if size == PHONE else ".compares .caption-words")
    expect(sentence).to_contain_text("2PC blocks participants until they learn the decision, while 3PC")


def test_side_by_side_begins_with_a_question_and_each_side_has_its_choice(open_page, served):
    page = open_room(open_page, room_at(served, 600, services=["raft", "2pc", "3pc"]))
    side_by_side(page)
    expect(page.locator(".questions button")).to_have_text(["2PC or 3PC?"])
    page.get_by_role("button", name="2PC or 3PC?").click()
    expect(page).to_have_url(re.compile("show=2pc,3pc"))
    for side, name, shown in [(0, "raft", "raft,3pc"), (1, "2pc", "raft,2pc"), (1, "raft", "2pc,raft")]:
        page.locator(f'.side-choice[data-side="{side}"]').select_option(name)
        expect(page).to_have_url(re.compile(f"show={shown}"))
        expect(page.locator(".stage-box").first).to_have_attribute("data-service", shown.split(",")[0])
    page.get_by_role("button", name="One at a time").click()
    expect(page.locator(".stage-box")).to_have_count(1)


@pytest.mark.parametrize(
    ("before", "starts_over"),
    sampled(
        [
            ("crash n1", True),
            ("cut n1 -> n2", True),
            ("request c1 put a 1 on raft", False),
            ("Transfer", True),
        ],
        2,
    ),
)
def test_a_question_begins_on_an_undisturbed_cluster(open_page, served, before, starts_over):
    room = room_at(served, 600, services=["raft", "2pc", "3pc"])
    page = open_room(open_page, room, "?show=3pc")
    if before == "Transfer":
        page.get_by_role("button", name="Transfer 1000").click()
        skip_to_result(page)
        expect(page.locator(".caption-words")).to_contain_text("The transfer is complete")
    else:
        room.command(before)
    drawn(page)
    side_by_side(page)
    page.get_by_role("button", name="2PC or 3PC?").click()
    expect(page.locator('.invitation[data-action*=".crash-after-"]')).to_have_count(1)  # 3PC alone has two
    notice = "repeated on both" if before == "Transfer" else "with a fresh cluster."
    page.get_by_text(notice).first.wait_for("visible" if starts_over else "hidden")
    assert served.hub.rooms[room.id].tree.current.id == ("b2" if starts_over else "b1")


def test_a_comparison_keeps_ones_znodes(open_page, served):
    room = room_at(served, 2500, playing=True, services=["zookeeper", "raft"], nodes=3, options=CALM)
    room.command("request c1 put a 1 on raft")  # alone, that would start over
    page = open_room(open_page, room, "?show=zookeeper")
    page.get_by_role("button", name="Create a znode", exact=True).click()
    skip_to_result(page)
    expect(page.locator(".caption-words")).to_contain_text("was created")
    side_by_side(page)
    page.get_by_role("button", name="Raft or ZAB?").click()
    page.get_by_role("button", name="Send to both").click()
    expect(page.locator(".race")).to_be_visible()
    assert served.hub.rooms[room.id].tree.current.id == "b1"


def test_a_race_of_two_protocols_and_the_way_back(open_page, make_room):
    page = open_page(
        make_room(services=["2pc", "3pc"], speed=0.1).driver.replace("#", "?show=2pc,3pc#"),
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


def test_side_by_side_keeps_the_protocol_that_was_shown(open_page, make_room):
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


def test_the_crash_waits_for_both_coordinators_also_on_a_phone(open_page, make_room):
    address = make_room(services=["2pc", "3pc"], speed=0.1).driver.replace("#", "?show=3pc,2pc#")
    page = open_page(address, size=PHONE, motion="reduce")
    large_button(page, "crash-after-votes").click()
    skip_to_result(page)
    blocks = text_of("comparison.outcome.blocked")
    expect(page.locator('.focus[data-service="2pc"] .caption-words')).to_contain_text(
        like("comparison.differ", right="2PC", other=blocks)
    )
    assert "crash n1 before save on 3pc,2pc" in str(page.link.messages)


def test_a_request_avoids_a_server_whose_crash_is_still_being_sent(open_page, make_room, served):
    room = make_room(services=["raft", "quorum"], speed=0.1)
    page = open_page(room.driver.replace("#", "?show=raft,quorum#"), motion="reduce")
    page.link.delay = 2
    page.locator('[data-service="raft"] [data-node="n1"]').dblclick()
    page.get_by_role("button", name=text_of("invitation.race")).click()
    line = served.hub.rooms[room.id].tree.current.timeline
    page.world.until(lambda: "on quorum" in str(line.journal))
    assert "at n2 on quorum" in str(line.journal)


def test_a_race_begins_as_soon_as_the_other_protocol_is_there(open_page, make_room):
    page = open_page(make_room(services=["raft", "2pc"], speed=0.1).driver, motion="reduce")
    with page.at_once():
        page.keyboard.press("s")
        accept(page, text_of("invitation.race"))
    skip_to_result(page)
    expect(page.locator(".race tr").nth(2)).to_have_text("2PC1629none")


@pytest.mark.parametrize("pair", sampled(["raft,3pc", "3pc,raft"], 1))
def test_the_stuck_protocol_is_blamed_on_its_own_stage(open_page, make_room, pair):
    room = make_room(services=["raft", "3pc"], speed=0.1)
    page = open_room(open_page, room, f"?show={pair}", size=WIDE, motion="reduce", script=DETAILS_ON)
    page.locator('[data-service="raft"] [data-node="n3"]').dblclick()
    chip = page.locator(".chip:visible", has_text=text_of("stage.laws.stuck"))
    expect(chip).to_have_count(1)
    assert chip.evaluate("it => it.closest('.stage-box').dataset.service") == "3pc"
