"""Lessons with pictures of their own: clients' lanes, a row of replicas, a map, the tree and shells."""

import re

from tests.browser.sizes import LAPTOP, PHONE
from tests.people.moves import address_of, play
from tests.people.spoken import LISTENING, spoken, wait_to_hear
from tests.people.stages import lesson, to_the_end
from tests.people.znodes import znode
from tests.simulated.expect import expect


def test_the_verdict_waits_for_the_answer_and_marks_the_forbidden_read(open_page):
    page = lesson(open_page, "/lessons/consistency-models#inversion", size=PHONE)
    expect(page.locator(".node[data-lit]")).to_have_count(3)
    expect(page.locator(".client[data-lit]")).to_have_count(2)
    bars = page.locator(".client-lanes .op:not(.value)")
    expect(bars).to_have_text(
        [re.compile(r"^writes new ?\(not done\)$"), re.compile(r"^reads new ?\(n1, n2\)$")]
    )
    page.locator(".l-choice").first.click()
    page.wait_for_selector('#card[data-phase="playing"]')
    to_the_end(page)
    expect(page.locator(".op.forbidden")).to_have_text(re.compile(r"^reads old ?\(n2, n3\)$"))
    expect(page.locator(".op-verdict")).to_have_text("✕ not linearizable")
    earlier, later = (bars.nth(i).locator("rect") for i in (1, 2))
    end = float(earlier.get_attribute("x")) + float(earlier.get_attribute("width"))
    assert end < float(later.get_attribute("x"))


def test_the_lanes_begin_at_the_step_that_they_name(open_page):
    page = lesson(open_page, "/lessons/own-writes#back")
    expect(page.locator(".client-lanes .op:not(.value)")).to_have_count(2)
    page.evaluate("location.hash = 'own'")
    expect(page.locator(".client-lanes .op:not(.value)")).to_have_text(["writes first (n1)"])
    expect(page.locator(".client-lanes .value")).to_have_text(["x = first", "x = first", "no x"])


def test_the_lesson_has_the_row_with_apples_for_the_principle(open_page):
    page = open_page("/lessons/pigeons#pigeons", ready=False)
    expect(page.locator(".row-server .apple.fresh")).to_have_count(2)
    expect(page.locator(".row-formula")).to_have_attribute("data-formula", "2 + 2 > 3")
    expect(page.locator(".playground")).to_have_count(0)


def test_the_lesson_as_text_has_the_row(open_page):
    page = open_page("/lessons/pigeons/text", ready=False)
    expect(page.locator(".lt-still .row-server").first).to_contain_text("old")


def test_a_lesson_plays_the_way_on_its_stage_and_then_goes_on(open_page):
    page = open_page("/lessons/2pc-blocks#every", ready=False)
    blocked = page.locator("#panel .m-dot.stuck", has_text=re.compile(r"^\s*×\s*w\s*w\s*w\s*$"))
    blocked.click()
    expect(blocked).to_have_attribute("aria-current", "true")
    expect(page.locator("#stage .node[data-node]")).to_have_count(3)
    expect(page.locator("#stage .node[data-node].crashed")).to_have_count(1)
    page.get_by_role("button", name="Next", exact=True).click()
    expect(page.locator("#stage .node[data-node]")).to_have_count(4)
    expect(page.locator("#stage .node[data-node].crashed")).to_have_count(0)


def test_the_stills_of_a_lesson_have_their_tables(open_page):
    page = open_page("/lessons/2pc-blocks/text", ready=False)
    expect(page.locator("body.ready figure td", has_text="voted yes").first).to_be_attached()


def test_a_challenge_is_told_in_the_trees_sentences(open_page, served):
    page = open_page(address_of(served, "zk-lock/past"), LAPTOP)
    expect(page.locator(".lm")).to_have_attribute("data-state", "open")
    page.locator('[data-move="c4"]').click()
    expect(page.locator(".caption-words")).to_contain_text("ZooKeeper deletes its ephemeral znode")


def test_a_text_page_and_a_topics_player_draw_the_tree(open_page):
    expect(znode(open_page("/lessons/zk-znodes/text", ready=False), "/app").first).to_be_attached()
    page = open_page("/topics/zookeeper", ready=False)
    page.locator('[data-play="zookeeper-ephemerals-stay"][aria-haspopup]').click()
    expect(znode(page, "/master")).to_be_visible()


def test_a_phone_lists_the_znodes_above_the_shells(open_page):
    page = open_page("/lessons/zk-stale#slow", PHONE)
    expect(page.locator(".zt-list b", has_text="/a")).to_be_visible()


def test_a_detour_from_a_lesson_keeps_the_tree(open_page):
    page = open_page("/lessons/zk-lock#middle", PHONE)
    expect(page.locator(".zt-owned")).to_have_count(5)
    page.get_by_role("button", name="Try it").click()
    expect(page.locator(".zt-search")).to_be_visible()
    page.get_by_role("tree").press("Home")
    page.locator('.zt-client[data-node="c1"] .zt-body').click(force=True)
    expect(page.locator(".caption-words")).to_contain_text("c1 has crashed")
    expect(page.locator(".zt-client")).to_have_count(5)


CHALLENGE = "zk-shell/same-again"


def test_a_lesson_speaks_the_fields_that_it_shows(open_page):
    page = lesson(open_page, "/lessons/zk-shell#again", script=LISTENING)
    to_the_end(page)
    assert "dataVersion = 3" in " ".join(spoken(page))
    assert "numChildren" not in " ".join(spoken(page))


def test_a_silent_command_in_a_challenge_is_said_to_be_done(open_page, served):
    page = open_page(address_of(served, CHALLENGE), script=LISTENING)
    play(page, "'c1: get /n'")
    assert "Done." not in spoken(page)
    play(page, "'c1: set /n 8'")
    wait_to_hear(page, "Done.")
    assert "time is paused" not in " ".join(spoken(page))
