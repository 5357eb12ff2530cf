"""Pages that compute runs and play them: outages, consistency models, and the map of all that can happen."""

import asyncio
import re

import pytest

from tests.browser.sizes import PHONE, WIDE
from tests.simulated.expect import expect
from tests.sweeping import sampled

MEDIAN_RUN = "31-1139659"
"""Its seed and time of crash, with the longer time-out. It plays until a point is chosen."""
CLICK_THE_LAST_POINT = r"""path => {
  const [clientX, clientY] = path.getAttribute('d').split('M').at(-1).match(/[\d.]+/g).map(Number);
  path.dispatchEvent(new MouseEvent('click', {bubbles: true, clientX, clientY}));
}"""


def calculator(open_page, path="/outage"):
    page = open_page(path, ready=False)
    page.wait_for_selector("#outage[data-state=ready]")
    return page


def test_a_longer_time_out_is_a_longer_outage_and_a_point_is_a_run(open_page):
    page = calculator(open_page)
    expect(page.locator(".o-answer")).to_contain_text("writes are blocked for 1.")
    page.get_by_role("slider", name="Election timeout, shortest").press("ArrowRight")
    page.get_by_role("slider", name="Election timeout, shortest").press("ArrowRight")
    expect(page.locator(".o-answer")).to_contain_text("writes are blocked for 2.")
    page.wait_for_selector("#outage[data-state=ready]")
    player = page.locator("#o-player")
    expect(player).to_have_attribute("data-run", MEDIAN_RUN)
    page.locator(".o-dots.answered").evaluate(CLICK_THE_LAST_POINT)
    expect(player).not_to_have_attribute("data-run", MEDIAN_RUN)
    expect(player.locator(".f-words")).to_contain_text("is the leader, and the client sends")


def test_each_link_opens_and_times_with_which_no_leader_lasts_are_said(open_page):
    page = calculator(open_page, "/outage#%")
    expect(page.locator(".o-answer")).to_contain_text("for 1.")
    page.get_by_role("slider", name="Slow disks").press("End")
    expect(page.locator(".o-answer")).to_contain_text("produce no stable leader")
    expect(page.locator("#o-curve")).to_be_hidden()
    expect(page.locator("#o-tiles")).to_be_empty()
    page.evaluate("location.hash = 'consul'")  # as if another link was pasted into the address
    expect(page.locator(".o-answer")).to_contain_text("for 10.")


def test_while_more_leaders_crash_it_speaks_of_those_that_have(open_page):
    page = calculator(open_page)
    expect(page.locator(".o-more")).to_contain_text("The longest of 1000 lasted")
    asked = []

    async def only_the_first(respond):
        asked.append(respond)
        return await (respond() if len(asked) == 1 else asyncio.Event().wait())

    page.link.routes["POST /api/outage$"] = only_the_first
    page.get_by_role("button", name="ZooKeeper").click()
    expect(page.locator(".o-more")).to_contain_text("The longest of 100 lasted")


def test_what_to_set_is_proposed_and_can_be_used(open_page):
    page = open_page("/outage#consul", ready=False)
    expect(page.locator(".o-waits")).to_contain_text("Stale reads")
    page.get_by_role("button", name="What should I set?").click()
    best = page.locator(".o-settings .best")
    expect(best).to_contain_text("raft_multiplier 2")
    best.get_by_role("button", name="Use it").click()
    expect(page.locator(".o-answer")).to_contain_text("for 4.")


def test_ones_own_configuration_with_its_round_trips(open_page):
    page = open_page("/outage#mine", ready=False)
    expect(page.get_by_label("Configuration")).to_be_focused()
    page.get_by_role("link", name="Mine").click()
    page.get_by_label("Configuration").fill(
        "server.1=a.x:1:2\nserver.2=b.y:1:2\nserver.3=c.z:1:2\ntickTime=200\nweight.1=2"
    )
    page.get_by_label("Round trips").fill("x y 20\nx z 80\ny z 70")
    page.get_by_role("button", name="Crash its leader").click()
    expect(page.locator(".o-remarks")).to_contain_text("server has exactly one vote")
    expect(page.locator(".o-answer")).to_contain_text("for 1.")
    expect(page.locator(".o-cuts")).to_contain_text("c cut off: the others resume writes after")
    page.get_by_label("Configuration").fill("broker.id=1\nzookeeper.connect=a:1,b:1,c:1")
    page.get_by_label("Round trips").fill("")
    page.get_by_role("button", name="Crash its leader").click()
    expect(page.locator("#o-mine")).to_contain_text("a ZooKeeper lock determines")


CURES = {
    "primary": "Ask the primary",
    "window": "A time window after a write",
    "token": "Carry the version",
    "sticky": "Always ask the same replica",
}


def test_a_model_is_broken_mended_and_opened(open_page):
    page = open_page("/models", ready=False, motion="reduce")
    scene = page.locator("#read-your-writes")
    to_the_end = "(bar) => { bar.value = bar.max; bar.dispatchEvent(new Event('input', {bubbles: true})); }"
    scene.locator(".node").first.wait_for()
    scene.locator(".f-scrub").evaluate(to_the_end)
    expect(scene.locator(".md-law.broken")).to_contain_text("Read your writes")
    for cure, words in CURES.items():
        scene.get_by_role("button", name=words).click()
        scene.locator(f"[data-run={cure}] .node").first.wait_for()
        scene.locator(".f-scrub").evaluate(to_the_end)
        expect(scene.locator(".md-law.broken")).to_have_count(0)
    scene.locator(".f-room").click()
    page.wait_for_url("**/rooms/**")
    page.wait_for_selector(".ready .node")


def test_the_map_leads_to_its_models(open_page):
    page = open_page("/models", ready=False, locale="zh-CN")
    expect(page.locator(".md-node:visible", has_text="因果一致")).to_have_attribute("href", "#causal")
    expect(page.locator("#causal h2")).to_have_text("因果一致")


def open_map(open_page, size, number):
    page = open_page("/compare#map", tuple(size), ready=False)
    page.locator("#maps .m-chart").wait_for()
    page.locator("#maps .f-choice").nth(number).click()
    page.locator("#maps .m-chart").wait_for()
    return page


@pytest.mark.parametrize("size", sampled([[*WIDE], [*PHONE]], 1))
def test_a_click_plays_the_shortest_way_to_a_situation(open_page, size):
    """3PC with time-outs: the coordinator has committed and died, and one participant has aborted."""
    page = open_map(open_page, size, 1)
    split = page.locator("#maps .m-chart .m-dot.broken", has_text=re.compile(r"^\s*×\s*c\s*a\s*c\s*$"))
    split.click()
    way = split.get_attribute("data-at") or ""
    expect(page.locator("#maps .m-stage")).to_have_attribute("data-run", way)  # before, End is another way's
    page.locator("#maps .f-scrub").press("End")
    expect(split).to_have_attribute("aria-current", "true")
    expect(page.locator("#maps .node.crashed")).to_have_count(1)
    expect(page.locator("#maps .m-way.trodden")).not_to_have_count(0)
    expect(page.locator("#maps .m-says")).to_contain_text("n1 has crashed")
    page.locator("#maps .f-scrub").press("Home")
    expect(page.locator("#maps .m-dot.here")).to_have_text(re.compile(r"q\s*q\s*q"))


def test_a_map_is_walked_with_the_keyboard(open_page):
    page = open_map(open_page, WIDE, 0)
    page.locator("#maps .m-dot[tabindex='0']").focus()
    page.keyboard.press("ArrowRight")
    focused = page.locator("#maps .m-dot:focus")
    expect(focused).to_have_text(re.compile(r"w\s*q\s*q"))
    page.keyboard.press("Enter")
    expect(focused).to_have_attribute("aria-current", "true")
