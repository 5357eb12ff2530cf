"""An experiment goes from the room into a plan, through a class, and home with a student."""

import pytest
from playwright.sync_api import expect

from tests.browser.sizes import LAPTOP, PHONE
from tests.browser.test_class_experiments import ON_ONE_FOLLOWER, caption, forward, press, read_to_the_end
from tests.people.hands import STEP_PACE
from tests.people.held import Held, crash, on_room
from tests.people.rooms import Room


def end_class(lead):
    lead.get_by_role("button", name="End the class").click()
    lead.locator(".danger").click()


def test_share_adds_an_experiment_to_a_new_plan_and_then_to_the_same(open_page, served):
    room = open_page(f"/open?show=raft#e={ON_ONE_FOLLOWER}", LAPTOP, motion="reduce")
    room.locator(".what-if").wait_for()
    room.evaluate("quorumscopeModules.get('js/room/room.js').context.dialogs.exports()")
    for choice, count in (("New plan", 1), ("My class", 2)):
        with room.context.expect_page() as opened:
            room.get_by_role("link", name="Add to my plan").click()
        page = opened.value
        expect(page.locator("#adding")).to_contain_text("reaches only n4")
        page.locator("#adding").get_by_role("button", name=choice).click()
        expect(page.get_by_text("Saved.", exact=True)).to_be_visible()
        page.reload()
        expect(page.locator(".fs-card[data-kind=experiment]")).to_have_count(count)
        expect(page.locator(".fs-card")).to_have_count(count)
    page.get_by_role("button", name="Teach it now").click()
    page.wait_for_selector(".informed .node", state="attached")
    assert len(Held(open_page, served, page).session.state.parts) == 2


@pytest.mark.slow
def test_a_student_finds_the_class_and_an_experiment_without_a_vote_in_chinese(open_page, served):
    held = on_room(open_page, Room(served, services=["raft"]), after=1_000_000)
    lead, ada = held.lead, held.phone("Ada", locale="zh-CN")
    lead.keyboard.press("PageDown")
    for node in ("n2", "n3"):
        crash(lead, node)
        press(lead, "Let the class predict")
        lead.get_by_role("button", name="Done", exact=True).click()
        expect(lead.locator(".trail-marks .told")).to_have_count(2)
        if forward(lead).count():
            read_to_the_end(lead)
    end_class(lead)
    ada.locator(".k-watched").wait_for()

    for way_in in ("/", "/join"):
        ada.goto(served.address + way_in)
        ada.get_by_role("link", name="你的答案").click()
        links = ada.locator(".k-watched a")
        expect(links).to_have_count(2)
    expect(links.last).to_contain_text("n2 宕机")
    expect(links.last).to_contain_text("n3 宕机")
    reader = open_page(links.last.get_attribute("href"), PHONE, script=STEP_PACE, motion="reduce")
    expect(caption(reader)).to_contain_text("n2")
    expect(reader.locator(".node.crashed")).to_have_count(1)
