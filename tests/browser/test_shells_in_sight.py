"""The shells of lessons and challenges stay in sight at 400 %, and three fit on a wall."""

import pytest
from playwright.sync_api import expect

from tests.people.held import on_lesson
from tests.people.moves import address_of, play
from tests.people.spoken import MAGNIFIED
from tests.people.stages import lesson, to_the_end
from tests.sweeping import sampled

EVIDENCE = {
    "zk-shell#create": '.z-screen div:text-is("Created /n")',
    "zk-drill#once": '.z-typed:text-is("get -w /servers")',
    "zk-lock#line": ".zt-owned",
}
ANSWERS = {
    "zk-shell/same-again": ("get -s /n", "dataVersion", 0.5),
    "zk-lock-shell/build": ("ls /", "[zookeeper]", 0.9),
}
"""A line, a word of its answer, and the share of that word's line that must be in sight."""


def in_a_lesson(open_page, step):
    page = lesson(open_page, f"/lessons/{step}", size=MAGNIFIED)
    to_the_end(page)
    page.locator(".l-caption").evaluate("el => el.scrollIntoView({block: 'end'})")
    expect(page.locator(EVIDENCE[step])).to_be_in_viewport(ratio=0.9)


def in_a_challenge(open_page, served, step):
    line, word, share = ANSWERS[step]
    page = open_page(address_of(served, step), size=MAGNIFIED)
    play(page, f"'c1: {line}'")
    expect(page.locator(".z-screen div", has_text=word).last).to_be_in_viewport(ratio=share)
    field = page.locator("#z-line")
    field.fill("set -v 4 /n 9")
    assert field.evaluate("el => el.scrollWidth <= el.clientWidth")


def on_a_wall(open_page, served):
    held = on_lesson(open_page, served, "zk-group", "again")
    wall = held.projector()
    held.lead.keyboard.press("PageDown")
    wall.set_viewport_size({"width": 1366, "height": 768})
    expect(wall.locator(".lt-client")).to_have_count(3)
    for shell in wall.locator(".lt-client:not(.lt-idle)").all():
        expect(shell).to_be_in_viewport(ratio=0.99)


@pytest.mark.parametrize("place", sampled([*EVIDENCE, *ANSWERS, "wall"], ["zk-shell/same-again"]))
def test_what_a_shell_answers_is_in_sight(open_page, served, place):
    if place in EVIDENCE:
        in_a_lesson(open_page, place)
    elif place in ANSWERS:
        in_a_challenge(open_page, served, place)
    else:
        on_a_wall(open_page, served)
