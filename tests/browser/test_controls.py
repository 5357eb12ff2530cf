"""The room's small controls: the panel's tabs, dialogs, a node's menu, and the phone's labels."""

from __future__ import annotations

from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import OpenPage
from tests.browser.pages import dress
from tests.browser.sizes import PHONE
from tests.people.controls import DETAILS_ON, in_header, open_layers, text_of
from tests.people.rooms import room_at
from tests.serving import Served

SEVEN = ["raft", "zookeeper", "quorum", "multi-paxos", "paxos", "2pc", "3pc"]
SCRIPTS = Path(__file__).parents[2] / "static" / "js"


def protocol(page: Page, name: str) -> None:
    in_header(page, ".lens-tabs").get_by_role("button", name=name, exact=True).click()


@pytest.mark.slow
def test_the_panel_has_the_protocols_tabs_and_the_rest_under_more(
    open_page: OpenPage, served: Served
) -> None:
    page = open_layers(open_page(room_at(served, 0, services=SEVEN).driver, script=DETAILS_ON), "panel")
    tabs, more = page.get_by_role("tab"), page.locator(".tabs-more")
    for name, wanted in {
        "Paxos": ["Node", "Messages", "Code"],
        "ZAB": [text_of("stage.tab.znodes"), text_of("stage.tab.shell"), "Journey"],
        "Raft": ["Node", text_of("stage.tab.logs"), "Messages"],
    }.items():
        protocol(page, name)
        expect(tabs).to_have_text(wanted)
    more.locator("summary").press("Enter")
    expect(more.get_by_role("button")).to_have_text(
        ["Code", text_of("stage.tab.laws"), "Events", "History", "Cost"]
    )
    for key in ("ArrowDown", "ArrowDown", "Enter"):
        page.keyboard.press(key)
    expect(tabs).to_have_text(["Node", text_of("stage.tab.logs"), "Messages", text_of("stage.tab.laws")])
    expect(page.get_by_role("tab", selected=True)).to_be_focused()
    expect(page.locator("#panel-laws")).to_be_visible()
    for dismiss in (lambda: page.keyboard.press("Escape"), lambda: page.locator("#panel-laws").click()):
        more.locator("summary").click()
        expect(more.get_by_role("button").first).to_be_visible()
        dismiss()
        expect(more.get_by_role("button")).to_have_count(0)


@pytest.mark.slow
def test_no_dialog_starts_on_its_close_button(open_page: OpenPage, served: Served) -> None:
    assert [file.name for file in SCRIPTS.rglob("*.js") if "showModal" in file.read_text()] == ["dialog.js"]
    page = open_page(room_at(served, 0).driver)
    for dialog, focused in {
        "partition": ".preset", "branches": ".here", "exports": ".primary", "help": "dialog",
    }.items():  # fmt: skip
        page.evaluate("name => quorumscopeModules.get('js/room/room.js').context.dialogs[name]()", dialog)
        expect(page.locator(f"{focused}:focus")).to_have_count(1)
        page.keyboard.press("Escape")


@pytest.mark.slow
def test_a_wait_is_named_only_on_the_tab_whose_client_waits(open_page: OpenPage, served: Served) -> None:
    script = [
        *({"at": f"{at}ms", "do": ["request c1 put x 1 on raft"]} for at in (800, 1000, 1200)),
        {"at": "1400ms", "do": ["crash n1", "crash n2", "crash n3", "request c1 put x 2 on raft"]},
    ]
    page = open_page(
        room_at(served, 4000, services=["raft", "paxos"], script=script).driver, script=DETAILS_ON
    )
    expect(page.locator(".service text")).to_have_text(text_of("service.wait", time="2.6 s"))
    protocol(page, "Paxos")
    expect(page.locator(".service text")).to_have_count(0)


OVERPRINTED = """() => {
  const boxes = selector => [...document.querySelectorAll(selector)].filter(el => el.checkVisibility())
    .map(el => ({el, box: el.getBoundingClientRect()}));
  const meet = (a, b) => a.left < b.right && b.left < a.right && a.top + 3 < b.bottom && b.top + 3 < a.bottom;
  const chips = boxes('.stage-top :is(.banner, .chip), .caption-words');
  return boxes('.ring-picture text').filter(({box}) => chips.some(chip => meet(box, chip.box)))
    .map(({el}) => el.outerHTML);
}"""


@pytest.mark.slow
def test_a_phone_shows_all_seven_protocols_and_no_label_under_other_words(
    open_page: OpenPage, served: Served
) -> None:
    script = [
        {"at": "10ms", "do": ["request c1 propose blue at n1 on paxos"]},
        {"at": "400ms", "do": ["partition n1 n2 | n3 n4 n5"]},
    ]
    page = open_page(room_at(served, 500, services=SEVEN, script=script).driver, size=PHONE)
    protocol(page, "Paxos")
    expect(page.locator('[data-server="n1"]')).to_contain_text("blue")
    assert page.evaluate(OVERPRINTED) == []
    for width in (390, 360):
        dress(page, (width, PHONE[1]))
        assert in_header(page, ".lens-tabs").evaluate("tabs => tabs.scrollWidth <= tabs.clientWidth"), width
