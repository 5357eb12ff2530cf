"""A level's table under a finger: nothing moves, and every message can be read and pressed."""

import pytest
from playwright.sync_api import expect

from app.learn.levels.shelf import level_named
from tests.browser.sizes import LAPTOP, PHONE
from tests.people.levels import judged, play_moves
from tests.people.spoken import scrolls_sideways
from tests.sweeping import sampled

OTHER_PROTOCOLS = (
    "three-and-two",
    "one-acknowledgement",
    "presume-commit",
    "whoever-answers",
    "answer-first",
)
PLACES = """() => Object.fromEntries(
  [...document.querySelectorAll('.lv-controls button, .lv-figure, [data-node] .body, [data-message]')]
    .map(el => {
      const {x, y, width, height} = el.getBoundingClientRect();
      const node = el.closest('[data-node]')?.dataset.node;
      const name = el.dataset.message ?? node ?? (el.id || el.classList[0]);
      return [name, [x, y, width, height].map(Math.round)];
    }))"""
NO_SCROLL_MARGINS = "document.styleSheets[0].insertRule('* { scroll-margin: 0 !important }')"
"""They are for the keyboard. Playwright would scroll by them before a click, which a finger does not."""
UNREADABLE = """() => [...document.querySelectorAll('.lv-figure [data-move]')].filter(el => {
  if (!el.closest('.menu') && document.querySelector('.menu')) return false;
  el.scrollIntoView({block: 'nearest'});
  const {left, right, top, bottom, width, height} = el.getBoundingClientRect();
  const corners = [left + 6, right - 6].flatMap(x => [top + 6, bottom - 6].map(y => [x, y]));
  return Math.min(width, height) < 24 || el.scrollWidth > el.clientWidth
    || corners.some(([x, y]) => !el.contains(document.elementFromPoint(x, y)));
}).map(el => el.dataset.move)"""


TABLES = [("old-entries", PHONE), ("old-entries", LAPTOP), *((name, PHONE) for name in OTHER_PROTOCOLS)]


@pytest.mark.parametrize(("name", "size"), sampled(TABLES, 1))
def test_nothing_moves_under_the_finger(open_page, name, size):
    page = judged(open_page, name, size, motion="no-preference")
    page.locator(".lv-controls").evaluate("it => it.scrollIntoView()")  # all moves then fit one screen
    page.evaluate(NO_SCROLL_MARGINS)
    seen = [page.evaluate(PLACES)]
    for move in level_named(name).challenge.solution:
        if move == "run":
            break
        play_moves(page, [move])
        before, now = seen[-1], page.evaluate(PLACES)
        assert {key: before[key] for key in now if key in before} == {
            key: now[key] for key in before if key in now
        }, move
        assert {"undo", "hint", "n1", "lv-figure"} <= {*now}
        seen.append(now)
    page.locator("#undo").click()
    assert page.evaluate(PLACES) == seen[-2]
    play_moves(page, level_named(name).challenge.solution[len(seen) - 2 :])
    page.locator("#compare").click()
    page.locator(".lv-side.changed").wait_for()
    assert not scrolls_sideways(page)


def test_every_one_of_many_messages_on_a_link_can_be_read_and_pressed_on_a_phone(open_page):
    page = open_page("/practice/rules/old-entries", PHONE, ready=False, motion="reduce")
    expect(page.get_by_text("This is not the original rule.")).to_be_in_viewport()
    page.locator("[data-verdict=unsafe]").click()
    play_moves(page, ["timeout n1 election"] * 6)
    assert page.evaluate(UNREADABLE) == []
    page.locator(".lv-more").press("Enter")
    assert page.evaluate(UNREADABLE) == []
    for term in range(4, 10):
        expect(page.get_by_role("button", name=f"vote for me, term {term}")).to_have_count(4)
    page.get_by_role("button", name="Deliver to n3 from n1: vote for me, term 9").press("Enter")
    expect(page.locator(".lv-said")).to_contain_text("n3 votes for n1 in term 9")
    expect(page.locator("[data-node=n3]")).to_be_focused()
