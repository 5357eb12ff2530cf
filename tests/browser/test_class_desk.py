"""The desk on a laptop, and what the wall shows of it."""

import pytest
from playwright.sync_api import expect

from app.texts import full_catalogue
from tests.browser.pages import barriers
from tests.browser.sizes import LAPTOP, viewport
from tests.people.held import on_plan, on_room
from tests.serving import wait_until

TEXTS = full_catalogue("en")
VOTES = {"kind": "lesson", "minutes": 9, "lesson": "raft-election", "from": "votes", "to": "votes"}
FILLED = """() => {
  const colour = it => getComputedStyle(it).backgroundColor;
  const filled = colour(document.querySelector('.k-next .primary'));
  return [...document.querySelectorAll('button')]
    .filter(it => it.checkVisibility({visibilityProperty: true}) && colour(it) === filled)
    .map(it => it.textContent);
}"""


def click(page, key):
    page.get_by_role("button", name=TEXTS[key], exact=True).click()


def press(held, key="PageDown"):
    turn = held.session.state.turn
    held.lead.keyboard.press(key)
    wait_until(lambda: held.session.state.turn != turn)


def expect_whole(lead, *selectors):
    for selector in (".k-next .primary", ".k-roster summary", *selectors):
        expect(lead.locator(selector)).to_be_in_viewport(ratio=1)
    assert lead.locator("#class").evaluate("it => it.scrollHeight - it.clientHeight") <= 1
    assert len(lead.evaluate(FILLED)) == 1


def test_the_desk_is_whole_on_a_laptop_and_ends_with_the_results(open_page, served):
    held = on_plan(open_page, served, VOTES | {"notes": {"votes/vote": "Say more. " * 90}})
    lead, ada = held.lead, held.phone("Ada")
    lead.set_viewport_size(viewport(LAPTOP))
    held.begin()
    click(ada, "class.hand.up")
    ada.locator(".k-way").first.click()
    expect_whole(lead, ".k-hands li", ".k-count", ".k-notes", ".hands .pause", ".topbar .undo")
    assert not barriers(lead)
    press(held)
    expect_whole(lead, ".k-hands li", ".k-results", ".k-preview .sb-words", ".k-end button")
    lead.locator('[data-node="n2"]').click()
    expect_whole(lead, ".k-detour")
    click(lead, "class.end")
    click(lead, "class.yes")
    expect(lead.locator(".k-grid")).to_be_visible()
    expect(lead.locator(":is(.bottom, .lens-tab, .node, .undo):visible")).to_have_count(0)


@pytest.mark.slow
def test_a_scenario_and_a_skipped_vote_are_sentences_on_the_wall(open_page, served):
    scenario = {"kind": "scenario", "minutes": 1, "scenario": "10-all-vote-yes"}
    lesson = {"lesson": "zk-purpose", "from": "change", "to": "change", "hide": ["change/vote"]}
    held = on_plan(open_page, served, VOTES | lesson, scenario)
    wall = held.projector()
    caption = wall.locator(".k-caption")
    while held.screen.kind != "explanation":
        press(held)
    expect(caption).to_contain_text("fires only once")
    expect(wall.locator(".k-asked")).to_have_count(0)
    for key in ("PageDown", "PageDown", "PageUp", "PageDown"):
        press(held, key)
        assert held.screen.part == 1
        for page in (wall, held.lead):
            expect(page.locator(".k-caption")).to_have_text(held.screen.words["en"])


def test_the_wall_shows_the_shell_and_the_chosen_znode(open_page, make_room):
    held = on_room(open_page, make_room(services=["zookeeper"], nodes=3, speed=0.2))
    lead, wall = held.lead, held.projector()
    lead.set_viewport_size(viewport(LAPTOP))
    held.begin()
    lead.locator(".lens-tabs").get_by_role("button", name="Znodes").click()
    click(lead, "class.paused.run")
    lead.locator("[data-opens=shell]").click()
    lead.locator("#z-line").fill("create /a <b>x</b>")
    lead.keyboard.press("Enter")
    card = wall.locator(".k-opened")
    expect(card).to_contain_text("Created /a")
    expect(card.locator("h2")).to_have_text("create /a <b>x</b>")
    lead.locator(".k-next button").first.click(trial=True)  # the panel does not cover it
    lead.locator('.zt [data-path="/a"][role=treeitem]').click()
    expect(card.locator("h2")).to_have_text("/a")
    expect(card).to_contain_text("<b>x</b>")
    lead.locator(".panel-head").get_by_role("button", name="Close").click()
    expect(card).to_have_count(0)


@pytest.mark.slow
def test_the_wall_names_the_chosen_timer_and_a_driver_has_the_large_buttons(open_page, make_room):
    held = on_room(open_page, make_room(services=["raft", "paxos"], clients=1))
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada")
    held.begin()
    expect(lead.get_by_role("button", name="Paxos", exact=True)).to_be_visible()
    click(lead, "class.paused.run")
    lead.locator(".hands .pause[aria-pressed=false]").click()
    lead.locator(".timer-target").first.click()
    expect(wall.locator(".plan .plan-label")).to_have_text(TEXTS["hands.plan.timer"])
    click(lead, "hands.clear")
    lead.locator(".hands .pause").click()
    expect(ada.locator(".invitation")).to_have_count(0)
    click(ada, "class.hand.up")
    click(lead, "class.roster.give")
    ada.locator('[data-action="invitation.raft.crash-leader"]').click()
    expect(wall.locator(".node.crashed")).to_have_count(1)
    click(lead, "class.roster.take")
    expect(ada.locator(".invitation")).to_have_count(0)
