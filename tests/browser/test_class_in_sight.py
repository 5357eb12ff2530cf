"""What a class's screens keep in sight."""

import json
import zlib

import pytest
from playwright.sync_api import expect

from tests.browser.pages import dress
from tests.browser.sizes import LAPTOP, PROJECTOR
from tests.people.controls import switch_details
from tests.people.held import on_plan, on_room

pytestmark = pytest.mark.slow


@pytest.fixture
def held(open_page, make_room):
    held = on_room(open_page, make_room())
    switch_details(held.lead)
    held.lead.get_by_role("button", name="Practise").wait_for()
    return held


def test_the_desk_has_no_sideways_scrollbar(held):
    for size in (LAPTOP, PROJECTOR):
        dress(held.lead, size)
        assert held.lead.locator(".class").evaluate("it => it.scrollWidth - it.clientWidth") == 0


def test_a_phone_that_has_reloaded_shows_its_first_mistake(held):
    lead, phone = held.lead, held.phone("Ada")
    lead.get_by_role("button", name="Practise").click()
    lead.locator("select[name=who]").select_option("own")
    lead.locator("select[name=aim]").select_option("longer-log")
    lead.get_by_role("button", name="Ask now").click()
    first = phone.locator('[data-field="now"][data-option="n1"]').first
    first.wait_for()
    sheet = json.loads(zlib.decompress(held.session.state.question.practice.variant_of("p1").sheet))
    if "n1" not in sheet["key"]["response"]["now"]:
        first.click()
    phone.get_by_role("button", name="Send answer").dblclick()  # an empty selection takes two presses
    expect(phone.get_by_text("Sent:")).to_be_visible()
    phone.reload()
    expect(phone.get_by_text("Sent:")).to_be_visible()
    lead.get_by_role("button", name="Reveal", exact=True).click()
    expect(phone.locator(".pq-verdict.wrong")).to_be_focused()
    expect(first).to_be_in_viewport(ratio=0.9)


def test_a_phone_shows_that_a_long_answer_must_be_sent(open_page, served):
    held = on_plan(open_page, served, {"kind": "practice", "minutes": 5, "skill": "raft-append"})
    phone = held.phone("Ada")
    phone.set_viewport_size({"width": 360, "height": 560})
    held.lead.keyboard.press("PageDown")
    expect(phone.get_by_role("button", name="Send answer")).to_be_in_viewport(ratio=0.9)


def test_the_wall_keeps_a_theme_of_its_own(held):
    wall = held.projector_beside_lead()
    wall.keyboard.press("t")
    for page, theme in ((wall, "dark"), (held.lead, "light")):
        page.reload()
        page.wait_for_selector(".informed .node", state="attached")
        expect(page.locator("html")).to_have_attribute("data-theme", theme)
