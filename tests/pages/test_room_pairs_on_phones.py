"""Two protocols in one room, on a phone."""

from app.texts import catalogue
from tests.browser.sizes import PHONE
from tests.people.controls import drawn, from_menu, show_me
from tests.people.hands import STEP_PACE, Hands
from tests.people.rooms import room_at
from tests.simulated.expect import expect

BLOCKS = catalogue("en", "conclusions")["comparison.outcome.blocked"]


NEXT_OR_SAID = """words => {
  const box = document.querySelector('.stage-box.focus');
  const said = box.querySelector('.caption-words').textContent;
  const next = document.querySelector('.forward-button[data-action="story.go"][aria-disabled="false"]');
  return (said.includes(words) || (said && next)) && [box.dataset.service, said];
}"""


def read_until(hands, words):
    """Press *Next* up to these words, and return whose stories were told, in their order."""
    told: list[str] = []
    while True:
        service, said = hands.page.wait_for_function(NEXT_OR_SAID, arg=words)
        told += [] if service in told[-1:] else [service]
        if words in said:
            return told
        hands.touch(hands.next)
        drawn(hands.page)


def test_a_phone_tells_one_half_then_the_other_and_then_compares(open_page, served):
    def enter(address):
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
    reader = enter(link.removeprefix(served.address))
    reader.begun()
    expect(reader.page.locator(".stage-box.focus .caption-words")).to_contain_text("c1 asks n1")
    assert read_until(reader, BLOCKS) == ["2pc", "3pc"]


def test_two_protocols_on_a_phone_offer_to_crash_the_leader(open_page, served):
    room = room_at(served, 2500, playing=True, services=["raft", "zookeeper"])
    page = open_page(room.driver.replace("#", "?show=raft,zookeeper#"), PHONE)
    expect(page.locator(".forward-button")).to_have_text("Crash the leader")
    page.locator(".try > summary").click()
    expect(page.locator(".try .invitation")).to_have_text(["Send to both", "Cut the network"])
