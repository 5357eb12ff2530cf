"""Each tab of the live room as the public has it: in the quiet view, without the right to drive, and long
after others have used it."""

import re
from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Locator, expect

from app.rooms.room import Room
from tests.browser.conftest import TICKS, OpenPage
from tests.browser.pages import Pages
from tests.browser.sizes import LAPTOP, PHONE, Size
from tests.people.controls import in_header, large_button, show_me, skip_to_result
from tests.serving import Served, serving
from tests.sweeping import sampled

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
AGE_EVENTS = 60_000
SECOND_US = 1_000_000


def use(room: Room) -> None:
    line = room.tree.current.timeline
    for text in EARLIER:
        line.advance(line.time + 2 * SECOND_US)
        room.command(text, None)
    while line.head < AGE_EVENTS:
        line.advance(line.time + SECOND_US)


@pytest.fixture(scope="module")
def served() -> Iterator[Served]:
    with serving(live_loopback_drives=False, ticks_per_second=TICKS) as served:
        served.inside(lambda: use(served.hub.rooms["live"]))
        yield served


@pytest.fixture(scope="module")
def pages(browser: Browser, served: Served) -> Pages:
    return Pages(browser, served.address + "/")


def expect_to_read(place: Locator, words: str) -> None:
    expect(place).to_contain_text(re.compile(words))
    expect(place).to_be_visible()
    expect(place).to_be_in_viewport()


JOURNEYS = [
    ("Raft", PHONE, "crash-leader", r"n\d is the new leader"),
    ("ZAB", LAPTOP, "crash-leader", r"n\d leads epoch|c1 reconnects to n\d"),
    ("Znodes", LAPTOP, "tree-queue", "gets the lock"),
    ("NWR", PHONE, "write", r"wrote \d+"),
    ("Multi-Paxos", LAPTOP, "write", "It is committed"),
    ("Paxos", PHONE, "propose", r"has chosen \w+ for good"),
    ("2PC", LAPTOP, "transfer", "The transfer is complete"),
    ("3PC", PHONE, "transfer", "The transfer is complete"),
]


@pytest.mark.parametrize(
    ("tab", "size", "button", "result"), sampled(JOURNEYS, 3), ids=[it[0] for it in JOURNEYS]
)
def test_a_press_is_told_to_its_end_in_an_own_copy(
    open_page: OpenPage, served: Served, tab: str, size: Size, button: str, result: str
) -> None:
    page = open_page("/live", size)
    in_header(page, f'.lens-tab:text-is("{tab.removeprefix("Multi-")}")').click()
    if tab == "Multi-Paxos":
        show_me(page, "variant").click()
    service = SERVICES.get(tab, tab.lower())
    page.locator(f'.invitation[data-action^="invitation.{service}."]').first.wait_for(state="attached")
    large_button(page, button).click()
    skip_to_result(page)
    expect_to_read(page.locator(WRITER if tab == "NWR" else ".caption-words"), result)
    expect_to_read(page.locator(".own-copy summary"), "Your own copy")
    shared = served.hub.rooms["live"].tree.current.timeline
    assert [text for *_, text in shared.journal if not text.startswith("load")] == list(EARLIER)
