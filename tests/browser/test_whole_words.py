"""At rest, no word of the figure is cut short, and none lies on another, a disc or a crown."""

import pytest

from tests.browser.conftest import PHONE, OpenPage
from tests.browser.moves import address_of, play
from tests.browser.pages import at_rest, dress
from tests.browser.test_lessons import lesson, to_the_end
from tests.serving import Served
from tests.walk.screen import FIGURE

pytestmark = [pytest.mark.browser, pytest.mark.slow]

LAPTOP = (1366, 768)
DRAWN = "document.querySelector('.stage svg').innerHTML"


@pytest.mark.parametrize("locale", ["en-US", "zh-CN"])
@pytest.mark.parametrize(
    "step",
    ["zk-barrier#two", "kafka-acks#shrink", "zk-hdfs#epoch", "zab-election#epoch", "transfer#isolated"],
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
        assert page.evaluate(FIGURE) == [], size


def test_in_a_round_on_a_phone(open_page: OpenPage, served: Served) -> None:
    waits = """localStorage['quorumscope.story'] = '{"speed":"wait"}'"""
    page = open_page(address_of(served, "break-cut/twice"), size=PHONE, script=waits)
    play(page)
    for move, words in (("leader", "The cut leaves"), ("anna", "sends the others a copy")):
        page.locator(f'[data-move="{move}"]').click()
        page.locator(".trail-button.awaited").wait_for()
        while words not in page.locator(".caption-words").inner_text():
            page.locator(".trail-button.awaited").click()
            at_rest(page, DRAWN)
        at_rest(page, DRAWN)
        assert page.evaluate(FIGURE) == []
        play(page)


def test_the_labels_of_two_small_rings_stand_at_their_own_nodes(open_page: OpenPage) -> None:
    page = lesson(open_page, "/lessons/3pc-partition#healed", size=PHONE)
    at_rest(page, DRAWN)
    nearest = """() => [...document.querySelectorAll('.stage .label .role')].filter(it => it.textContent).map(role => {
      const {left, right, top, bottom} = role.getBoundingClientRect();
      const gap = disc => {
        const {x, y, width} = disc.getBoundingClientRect(), [cx, cy] = [x + width / 2, y + width / 2];
        return Math.hypot(Math.max(left - cx, 0, cx - right), Math.max(top - cy, 0, cy - bottom));
      };
      const [disc] = [...role.ownerSVGElement.querySelectorAll('.node .body')].sort((a, b) => gap(a) - gap(b));
      return [role.parentElement.dataset.labelOf, disc.parentElement.dataset.node];
    })"""
    pairs = page.evaluate(nearest)
    assert len(pairs) == 8
    assert [(own, near) for own, near in pairs if own != near] == []
