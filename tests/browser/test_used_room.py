"""What an earlier visitor has left in a room."""

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import OpenPage
from tests.browser.sizes import PHONE
from tests.people.controls import show_me
from tests.serving import Served


@pytest.fixture
def room(make_room, served: Served):
    """A partition has split a transfer of 3PC, and was healed."""
    steps = {"10ms": "request c1 transfer 1000 at n1", "45ms": "partition n1 n2 | n3 n4 n5", "2s": "heal"}
    script = [{"at": at, "do": [text]} for at, text in steps.items()]
    room = make_room(services=["3pc", "2pc"], nodes=5, clients=1, script=script, network={"delay": "10ms"})
    served.inside(lambda: served.hub.rooms[room.id].tree.current.timeline.advance(3_000_000))
    return room


@pytest.mark.slow
def test_an_old_violation_is_a_link_and_its_causes_are_fetched(open_page: OpenPage, room) -> None:
    page = open_page(room.driver, PHONE)
    expect(page.locator(".cell", has_text="no preCommit")).to_have_count(3)
    expect(page.locator("#stage.broken")).to_have_count(0)
    expect(show_me(page, "page.compareOwn")).to_be_visible()
    page.keyboard.press("Escape")
    page.locator(".earlier-law").click()
    expect(page.locator("#stage.broken")).to_have_count(1)


@pytest.mark.slow
@pytest.mark.parametrize("show", ["2pc,3pc", "3pc,2pc"])
def test_side_by_side_a_broken_law_stands_on_its_own_stage(open_page: OpenPage, room, show: str) -> None:
    page = open_page(room.driver.replace("#", f"?show={show}#"))
    page.locator(".earlier-law").click()
    chip = page.locator(".chip:visible", has_text="is broken")
    said, stage = chip.bounding_box(), page.locator('.stage-box[data-service="3pc"]').bounding_box()
    assert stage["x"] < said["x"] < stage["x"] + stage["width"]
