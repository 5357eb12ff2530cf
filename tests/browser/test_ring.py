"""The ring with shelves in a real page: what a click hits, forced colours, and a comparison on a phone."""

import re

import pytest
from playwright.sync_api import expect

from app.texts import catalogue
from tests.browser.sizes import LAPTOP, PHONE
from tests.people.controls import drawn, from_menu, show_me
from tests.people.hands import STEP_PACE, Hands
from tests.people.rooms import room_at

BLOCKS = catalogue("en", "conclusions")["comparison.outcome.blocked"]
NEXT_OR_SAID = """words => {
  const box = document.querySelector('.stage-box.focus');
  const said = box.querySelector('.caption-words').textContent;
  const next = document.querySelector('.forward-button[data-action="story.go"][aria-disabled="false"]');
  return (said.includes(words) || (said && next)) && [box.dataset.service, said];
}"""


def test_the_middle_of_a_server_crashes_it_and_its_shelf_opens_the_menu(open_page, served):
    room = room_at(served, 1000, services=["raft"], nodes=5)
    page = open_page(room.driver, LAPTOP, script=STEP_PACE, forced_colors="active")
    ink = page.evaluate("getComputedStyle(document.body).color")
    expect(page.locator(".node text").first).to_have_css("fill", ink)
    expect(page.locator(".node .body").first).not_to_have_css("fill", ink)
    expect(page.get_by_role("rowheader", name=re.compile(r"^n\d"))).to_have_count(5)

    page.locator('[data-server="n2"] .cell').first.click()
    expect(page.locator(".menu")).to_contain_text("n2")
    page.keyboard.press("Escape")
    page.locator('[data-node="n2"]').click()
    expect(page.locator(".node.crashed")).to_have_attribute("data-node", "n2")


def read_until(hands: Hands, words: str) -> list[str]:
    """Press *Next* up to these words, and return whose stories were told, in their order."""
    told: list[str] = []
    while True:
        service, said = hands.page.wait_for_function(NEXT_OR_SAID, arg=words).json_value()
        told += [] if service in told[-1:] else [service]
        if words in said:
            return told
        hands.touch(hands.next)
        drawn(hands.page)


@pytest.mark.slow
def test_a_phone_tells_one_half_then_the_other_and_then_compares(open_page, served):
    def enter(address: str) -> Hands:
        return Hands(open_page(address, PHONE, script=STEP_PACE, motion="reduce"))

    author = enter("/live?show=2pc")
    author.start_over()
    author.press("crash-after-votes")
    read_until(author, "blocked")
    show_me(author.page, "page.compareOwn").click()
    expect(author.page.locator("body.pair")).to_be_attached()
    assert read_until(author, BLOCKS) == ["2pc", "3pc"]

    from_menu(author.page, "Share")
    link = author.page.locator("dialog textarea[readonly]").input_value()
    assert read_until(enter(link.removeprefix(served.address)), BLOCKS) == ["2pc", "3pc"]
