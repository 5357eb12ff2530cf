"""CAP and BASE: the runs side by side, and the cluster in one's own hand."""

import re

from tests.simulated.expect import expect

KEYS = re.compile(r"\b(?:home|pages|player|cap)\.[a-z0-9][\w.-]*|\{\w+\}")


def wait_for_the_run(page):
    page.locator("#played .f-stage .node").first.wait_for()


def test_the_recorded_run_is_told_side_by_side(open_page):
    page = open_page("/cap", ready=False)
    wait_for_the_run(page)
    page.get_by_role("button", name="Three pieces").click()
    expect(page.locator("#played .f-choice[aria-pressed=true]")).to_contain_text("Three pieces")
    page.locator("#played .f-scrub").press("Home")  # it stands there
    expect(page.locator("#played .f-words")).to_contain_text("There are three pieces")
    page.locator("#played .f-scrub").press("End")
    expect(page.locator("#played .k-ledger")).to_have_count(2)
    expect(page.locator("#played .k-ledger[data-service=raft] .k-lied")).to_have_count(0)
    expect(page.locator("#played .k-base")).to_contain_text("The next client to write must merge 2, 3")
    page.locator("#played .f-room").click()
    page.wait_for_url("**/rooms/*show=raft*")
    page.wait_for_selector(".ready .node")
    expect(page.locator("body")).to_have_class(re.compile(r"\bpair\b"))


def test_a_cluster_in_ones_own_hand(served, open_page):
    page = open_page("/cap", ready=False)
    hand = page.locator("#hand")
    hand.get_by_label("The consistent store").select_option("zab")
    hand.get_by_role("button", name="Make the cluster").click()
    hand.locator(".f-stage .node").first.wait_for()
    room = page.evaluate("Object.keys(localStorage).find(k => k.startsWith('quorumscope.driver.'))").rsplit(
        ".", 1
    )[1]
    line = served.hub.rooms[room].tree.current.timeline
    assert line.config.services == ["zab", "quorum"]
    for node in ("n1", "n2"):
        hand.get_by_role("button", name=f"{node} is on c1’s side").click()
    hand.get_by_role("button", name="Cut the network").click()
    expect(hand.locator(".h-problem")).to_have_text("Each side needs at least one machine.")
    hand.get_by_role("button", name="n5 is on c2’s side").click()
    hand.get_by_role("button", name="Cut the network").click()
    hand.get_by_role("button", name="Cut it like this").wait_for()
    assert line.view()["network"]["groups"] == [["n5", "c1"], ["n1", "n2", "n3", "n4", "c2"]]
    hand.locator("[data-service=quorum] [data-node=n3]").press("Enter")
    expect(hand.locator(".node.crashed")).to_have_count(2)  # on both stages: it is one machine
    hand.locator(".k-ledger[data-service=quorum] .k-asked li").first.wait_for(state="attached")
    hand.get_by_role("button", name="Heal").click()
    hand.get_by_role("button", name="Cut the network").wait_for()
    assert line.view()["network"]["groups"] == []


def test_it_speaks_both_languages_in_place(open_page):
    page = open_page("/cap", ready=False, locale="zh-CN")
    wait_for_the_run(page)
    assert KEYS.findall(page.locator("body").inner_text()) == []
    page.locator("#language").click()
    expect(page.locator("h1")).to_have_text("CAP: what do you give up?")
    expect(page.locator("main")).not_to_have_text(re.compile("[\u4e00-\u9fff]"))
