"""The back row can read the wall, and pictures have room on it."""

import re

from playwright.sync_api import expect

from app.teach.classes.events import LEAD, Ask, End
from tests.browser.pages import barriers
from tests.browser.sizes import LAPTOP, PROJECTOR, WIDE, viewport
from tests.people.desk import button, caption, go_to_screen, next_part, text
from tests.people.held import crash, on_plan
from tests.people.lectures import BLOCKED, BY_A_BUTTON, TWO_LEADERS, experiment, slide, steps
from tests.people.spoken import MAGNIFIED, scrolls_sideways

WALL = {"width": 1920, "height": 1080}
COUNTING_LOCKS = "navigator.wakeLock.request = async () => ({release: () => locks--, n: locks++}); locks = 0"
SMALLEST_TYPE = """() => Math.min(
  ...[...document.querySelectorAll('.k-question, .k-options li, .k-value')]
    .map(it => parseFloat(getComputedStyle(it).fontSize) * it.currentCSSZoom))"""
LONG_ADDRESS = """() => {
  document.querySelector('.k-address b').textContent = 'quorumscope.informatics.some-university.example/join';
  dispatchEvent(new Event('resize'));
}"""
FITS = """() => {
  const it = document.getElementById('class');
  return it.scrollHeight <= it.clientHeight && it.scrollWidth <= it.clientWidth;
}"""
IS_ABOVE = """([upper, lower]) => document.querySelector(upper).getBoundingClientRect().bottom
  <= document.querySelector(lower).getBoundingClientRect().top"""


def expect_readable(wall):
    wall.wait_for_function(FITS)
    assert wall.evaluate(SMALLEST_TYPE) >= 36


def test_the_back_row_reads_slides_and_polls_on_a_wall_that_stays_awake(open_page, served):
    agenda = slide("# Agenda\n" + "- a point\n" * 14)
    held = on_plan(open_page, served, agenda, steps("raft-election", "timers"), TWO_LEADERS)
    lead, wall = held.lead, held.projector(script=COUNTING_LOCKS)
    wall.set_viewport_size({"width": 1280, "height": 720})
    wall.keyboard.press("PageDown")  # this is not the lead's browser
    expect(wall.get_by_text(text("class.clicker.no-rights")).first).to_be_in_viewport()
    button(wall, "class.full-screen").click()
    held.begin()
    expect(wall.locator(".k-board li").last).to_be_in_viewport(ratio=1)
    next_part(held)
    expect(wall.locator(".k-options li")).to_have_count(3)
    assert wall.evaluate("[Boolean(document.fullscreenElement), locks]") == [True, 1]
    wall.evaluate("document.exitFullscreen()")
    wall.set_viewport_size(viewport(MAGNIFIED))
    wall.wait_for_function(IS_ABOVE, arg=["#stage", ".k-question"])
    assert not scrolls_sideways(wall)
    wall.set_viewport_size(WALL)
    expect(wall.locator("[data-timer]").first).to_be_visible()
    expect_readable(wall)

    next_part(held)
    expect(wall.locator(".k-question")).to_contain_text("basic Raft")
    expect_readable(wall)
    button(lead, "class.step.reveal").or_(button(lead, "class.step.votes")).click()
    expect(wall.locator(".k-results")).to_be_visible()
    expect_readable(wall)
    button(lead, "class.step.explain").click()
    expect(wall.locator(".k-why")).to_have_css("font-size", "36px")
    expect_readable(wall)
    assert not barriers(wall)
    address = wall.locator(".k-unbroken")
    assert address.evaluate_all("all => all.map(it => it.offsetHeight < 40)") == [True, True]

    held.say(LEAD, Ask("choices", "Who wins?", ("n1", "nobody")))
    expect(wall.locator(".k-options li")).to_have_count(2)
    wall.set_viewport_size({"width": 683, "height": 512})  # at 150 %, as few points as a large phone
    wall.wait_for_function(IS_ABOVE, arg=[".k-asked", ".k-join"])
    wall.set_viewport_size(WALL)
    question = "What happens when a leader is cut off with a follower? "
    held.say(LEAD, Ask("choices", question * 4, ("It still leads, but it can commit nothing at all",) * 5))
    expect(wall.locator(".k-options li")).to_have_count(5)
    expect_readable(wall)
    wall.set_viewport_size(viewport(PROJECTOR))
    held.say(LEAD, Ask("choices", question * 3, ("It leads on, commits nothing",) * 7))
    expect(wall.locator(".k-options li")).to_have_count(7)
    wall.evaluate(LONG_ADDRESS)
    wall.wait_for_function(FITS)
    held.say(LEAD, End())
    wall.wait_for_function("() => locks === 0")


def test_a_lessons_pictures_have_room_on_wall_and_desk(open_page, served):
    parts = steps("raft-replication", "answer"), steps("zk-znodes", "child"), steps("2pc-blocks", "every")
    whole = ({"kind": "lesson", "minutes": 5, "lesson": it} for it in ("one-or-many", "split-brain"))
    held = on_plan(open_page, served, *parts, experiment(BY_A_BUTTON), *whole)
    lead, wall = held.lead, held.projector(script=BLOCKED)
    wall.set_viewport_size(WALL)
    held.begin()
    expect(wall.locator(".k-question")).to_be_visible()
    expect(wall.locator(".k-line")).to_have_count(0)  # only the desk speaks of missing sockets
    expect(wall.locator('.cell[data-look="solid"]')).to_be_visible()
    sizes = "all => all.map(it => parseFloat(getComputedStyle(it).fontSize))"
    assert min(wall.locator(".stage-svg .cell text:visible").evaluate_all(sizes)) >= 24
    next_part(held)
    expect(wall.locator('.zt-znode[data-path="/app"]')).to_be_in_viewport(ratio=1)
    next_part(held)
    for page in (lead, wall):
        expect(page.locator(".k-panel .m-chart").first).to_be_in_viewport()

    go_to_screen(lead, "3/pose")
    for page, size in ((lead, LAPTOP), (wall, (1280, 720))):
        page.set_viewport_size(viewport(size))
        expect(page.locator(".plan .plan-label")).to_be_in_viewport(ratio=1)
    lead.set_viewport_size(viewport(WIDE))
    next_part(held)
    expect(caption(lead)).to_contain_text("bicycle shop")
    crash(lead, "n1")
    expect(wall.locator(".k-detour")).to_be_visible()
    expect(wall.locator('[data-node="n4"] .body')).to_have_css("stroke-dasharray", re.compile("px"))
    expect(wall.locator('[data-node="n1"] .body')).to_have_css("stroke-dasharray", "none")

    button(lead, "class.detour.lesson").first.click()
    next_part(held)
    expect(lead.locator(".stage-name:visible")).to_have_count(2)
    stage, column = lead.locator(".stage-area").bounding_box(), lead.locator("#class").bounding_box()
    assert stage["height"] > 500
    assert stage["x"] + stage["width"] <= column["x"] + 1
    held.say(LEAD, End())
    expect(wall.locator(".k-over")).to_be_visible()
    wall.set_viewport_size(WALL)
    assert wall.locator("#class").bounding_box()["width"] > 0.9 * WALL["width"]
