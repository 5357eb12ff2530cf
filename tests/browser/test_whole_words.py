"""At rest, no word of the figure is cut short, and none lies on another, a disc or a crown."""

from itertools import product
from pathlib import Path

import pytest
from playwright.sync_api import expect

from tests.browser.clock import pass_time
from tests.browser.pages import dress
from tests.browser.sizes import LAPTOP, PHONE
from tests.people.controls import at_rest
from tests.people.hands import STEP_PACE
from tests.people.moves import address_of, play
from tests.people.stages import lesson, to_the_end
from tests.sweeping import sampled

CLASHES = Path(__file__).with_name("clashes.js").read_text(encoding="utf-8")
DRAWN = "document.querySelector('.stage svg, .zt-svg').innerHTML"
STEPS = ["zk-barrier#two", "kafka-acks#shrink", "zk-hdfs#epoch", "transfer#isolated"]
FROM_N3_PX = """shelf => {
  const a = shelf.getBoundingClientRect();
  const b = shelf.ownerSVGElement.querySelector('[data-server="n3"] .body').getBoundingClientRect();
  return Math.max(a.left - b.right, b.left - a.right, a.top - b.bottom, b.top - a.bottom);
}"""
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


def clashes(page):
    pass_time(page, 1)
    at_rest(page, DRAWN, pictures=2)
    return page.evaluate(CLASHES)


def side_by_side(route):
    given = route.fetch().json()
    route.fulfill(json=given | {"steps": [it | {"show": ["2pc", "3pc"]} for it in given["steps"]]})


@pytest.mark.parametrize(("step", "locale"), sampled(product(STEPS, ["en-US", "zh-CN"]), 1))
def test_in_a_lesson_and_in_two_small_pictures(open_page, served, step, locale):
    page = lesson(open_page, f"/lessons/{step}", size=PHONE, locale=locale)
    if page.locator("#card").get_attribute("data-phase") != "done":
        if page.locator(".l-choice").count():
            page.locator(".l-choice").first.click()
            page.wait_for_selector('#card[data-phase="playing"]')
        to_the_end(page)
    for size in (LAPTOP, PHONE):
        dress(page, size)
        assert clashes(page) == [], size

    page.route("**/api/lessons/3pc-partition", side_by_side)
    page.goto(f"{served.address}/lessons/3pc-partition#healed")
    page.wait_for_selector("body.ready .stage svg")
    beside = page.locator('.stage :is([data-server="n2"], [data-server="n4"]) .shelf')
    expect(beside).to_have_count(4)
    assert clashes(page) == []
    for shelf in beside.all():
        assert shelf.evaluate(FROM_N3_PX) > 0


def test_in_a_round_on_a_phone_where_chinese_lines_end_between_words(open_page, served):
    page = open_page(address_of(served, "break-cut/twice"), size=PHONE, script=STEP_PACE)
    play(page)
    for move, words in (("leader", "The partition leaves"), ("anna", "replicates it to followers")):
        page.locator(f'[data-move="{move}"]').click()
        pass_time(page, until=page.locator(".awaited"))
        while words not in page.locator(".caption-words").inner_text():
            page.locator(".awaited").click()
            pass_time(page, 1)
            pass_time(page, until=page.locator(".awaited"))
        assert clashes(page) == []
        play(page)

    page = open_page(address_of(served, "break-lock/jam"), size=PHONE, locale="zh-CN", motion="reduce")
    assert play(page, "leader till") == "won"
    for width in range(320, 480, 16):
        page.set_viewport_size({"width": width, "height": PHONE[1]})
        for part in (".la-task", ".lm-said"):
            assert page.locator(part).evaluate(TORN_WORDS, "收银机|服务器|会话|节点") == [], (part, width)
