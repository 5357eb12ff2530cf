"""At rest, no word of the figure is cut short, and none lies on another, a disc or a crown."""

from pathlib import Path

import pytest
from playwright.sync_api import Route, expect

from tests.browser.conftest import OpenPage
from tests.browser.pages import dress
from tests.browser.sizes import LAPTOP, PHONE
from tests.browser.test_lessons import lesson, to_the_end
from tests.browser.test_quiet import CUT_OFF, open_quiet
from tests.people.controls import at_rest, in_header
from tests.people.moves import address_of, play
from tests.people.rooms import room_at
from tests.serving import Served

pytestmark = pytest.mark.slow

CLASHES = Path(__file__).with_name("clashes.js").read_text(encoding="utf-8")
DRAWN = "document.querySelector('.stage svg').innerHTML"
FROM_N3_PX = """shelf => {
  const a = shelf.getBoundingClientRect();
  const b = shelf.ownerSVGElement.querySelector('[data-server="n3"] .body').getBoundingClientRect();
  return Math.max(a.left - b.right, b.left - a.right, a.top - b.bottom, b.top - a.bottom);
}"""


@pytest.mark.parametrize("locale", ["en-US", "zh-CN"])
@pytest.mark.parametrize(
    "step",
    ["zk-barrier#two", "kafka-acks#shrink", "zk-hdfs#epoch", "transfer#isolated"],
)
def test_in_a_lesson(open_page: OpenPage, step: str, locale: str) -> None:
    page = lesson(open_page, f"/lessons/{step}", size=PHONE, locale=locale)
    if page.locator("#card").get_attribute("data-phase") != "done":
        if page.locator(".l-choice").count():
            page.locator(".l-choice").first.click()
            page.wait_for_selector('#card[data-phase="playing"]')
        to_the_end(page)
    for size in (PHONE, LAPTOP):
        dress(page, size)
        at_rest(page, DRAWN)
        assert page.evaluate(CLASHES) == [], size


def test_in_a_round_on_a_phone(open_page: OpenPage, served: Served) -> None:
    waits = """localStorage['quorumscope.story'] = '{"speed":"wait"}'"""
    page = open_page(address_of(served, "break-cut/twice"), size=PHONE, script=waits)
    play(page)
    for move, words in (("leader", "The partition leaves"), ("anna", "replicates it to followers")):
        page.locator(f'[data-move="{move}"]').click()
        page.locator(".awaited").wait_for()
        while words not in page.locator(".caption-words").inner_text():
            page.locator(".awaited").click()
            at_rest(page, DRAWN)
        at_rest(page, DRAWN)
        assert page.evaluate(CLASHES) == []
        play(page)


def test_the_shelves_of_two_small_pictures_keep_clear_of_their_neighbours(open_page: OpenPage) -> None:
    def side_by_side(route: Route) -> None:
        given = route.fetch().json()
        route.fulfill(json=given | {"steps": [it | {"show": ["2pc", "3pc"]} for it in given["steps"]]})

    page = lesson(open_page, "/lessons/3pc-partition#healed", size=PHONE)
    page.route("**/api/lessons/3pc-partition", side_by_side)
    page.reload()
    page.wait_for_selector("body.ready .stage svg")
    at_rest(page, DRAWN)
    beside = page.locator('.stage :is([data-server="n2"], [data-server="n4"]) .shelf')
    expect(beside).to_have_count(4)
    for shelf in beside.all():
        assert shelf.evaluate(FROM_N3_PX) > 0
    assert page.evaluate(CLASHES) == []


@pytest.mark.parametrize("size", [PHONE, (360, 740)])
def test_a_phone_has_room_for_the_way_out_of_a_pair(
    open_page: OpenPage, served: Served, size: tuple[int, int]
) -> None:
    page = open_quiet(open_page, room_at(served, 600, services=["2pc", "3pc"]), "?show=2pc,3pc", size=size)
    assert page.evaluate(CUT_OFF) == []
    in_header(page, ".pairing").click(timeout=10_000)
    expect(page.locator(".pair")).to_have_count(0)


def test_two_protocols_on_a_phone_offer_to_crash_the_leader(open_page: OpenPage, served: Served) -> None:
    room = room_at(served, 2500, playing=True, services=["raft", "zookeeper"])
    page = open_quiet(open_page, room, "?show=raft,zookeeper", size=PHONE)
    expect(page.locator(".forward-button")).to_have_text("Crash the leader")
    page.locator(".try > summary").click()
    expect(page.locator(".try .invitation")).to_have_text(["Send to both", "Cut the network"])


TORN_WORDS = """(element, words) => {
  const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT), tops = [];
  let all = '';
  while (texts.nextNode()) {
    for (let i = 0; i < texts.currentNode.length; i++) {
      const range = new Range();
      range.setStart(texts.currentNode, i);
      range.setEnd(texts.currentNode, i + 1);
      tops.push(range.getBoundingClientRect().top);
    }
    all += texts.currentNode.data;
  }
  const found = [...all.matchAll(new RegExp(words, 'g'))];
  const isTorn = ({0: word, index}) => tops[index + word.length - 1] - tops[index] > 8;
  return found.length ? found.filter(isTorn).map(([word]) => word) : ['none of the words is there'];
}"""


def test_chinese_lines_of_a_challenge_end_between_words(open_page: OpenPage, served: Served) -> None:
    page = open_page(address_of(served, "break-lock/jam"), size=PHONE, locale="zh-CN", motion="reduce")
    assert play(page, "leader till") == "won"
    for width in range(320, 480, 8):
        page.set_viewport_size({"width": width, "height": PHONE[1]})
        for part in (".la-task", ".lm-said"):
            assert page.locator(part).evaluate(TORN_WORDS, "收银机|服务器|会话|节点") == [], (part, width)
