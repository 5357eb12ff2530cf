"""A class goes from one lesson to the next, and students try its challenges."""

import pytest
from playwright.sync_api import expect

from tests.browser.test_access_class import times_heard
from tests.people.desk import button, press, text
from tests.people.held import CONTEXT, crash, on_lesson, on_plan
from tests.people.spoken import LISTENING, wait_to_hear

pytestmark = pytest.mark.slow

WATCHES = {"kind": "lesson", "minutes": 5, "lesson": "zk-watches"}
TITLE = "Watches"


def on_a_challenge(open_page, served, first="majority"):
    """The last step of a lesson, which another follows."""
    held = on_plan(open_page, served, WATCHES | {"lesson": "raft-election", "from": first}, WATCHES)
    held.play_at_reading_pace()
    held.begin()
    return held, held.phone("Ada", script=LISTENING)


def test_a_draft_comes_along_and_enter_sends_it(open_page, served):
    held, ada = on_a_challenge(open_page, served)
    button(ada, "class.write").click()
    ada.keyboard.type("Why")
    ada.keyboard.press("Shift+Enter")
    press(held.lead, "class.plan.next")
    expect(ada.locator(".k-caption")).to_have_text(TITLE)
    expect(ada.locator(".k-write textarea")).to_have_value("Why\n")
    ada.keyboard.press("Enter")
    wait_to_hear(ada, "Your question was sent")
    assert [it.text for it in held.session.state.written] == ["Why"]


def test_who_explores_finds_a_later_challenge_on_coming_back(open_page, served):
    held, ada = on_a_challenge(open_page, served, first="again")
    expect(ada.locator(".k-caption")).to_contain_text("n1 wins term 4")
    press(ada, "class.plan.explore")
    ada.wait_for_selector('.role:has-text("your own copy")', state="attached")
    held.lead.keyboard.press("PageDown")
    expect(held.lead.get_by_text(text("class.challenge.count", count=0, of=1))).to_be_visible()
    held.together(held.lead)
    press(ada, "class.hand.up")  # the server answers in order
    wait_to_hear(ada, "Your hand is up")
    expect(ada.locator(".k-challenge")).to_have_count(0)
    press(ada, "class.return")
    press(ada, "class.challenge.start")
    expect(ada.locator(".k-challenge")).to_contain_text("Only you can see")


def test_a_second_move_takes_effect_at_the_moment_on_the_screen(open_page, served):
    """After the leader's crash, the student's cluster does not run ahead to the next leader."""
    held, ada = on_a_challenge(open_page, served)
    press(ada, "class.challenge.start")
    expect(ada.locator('[data-node="n1"]').first).to_be_focused()
    ada.evaluate(f"{CONTEXT}.story.changeSpeed('wait')")
    ada.keyboard.press("Enter")
    expect(ada.locator(".caption-words:visible")).to_contain_text("Leader n1 is down")
    crash(ada, "n2")
    ada.evaluate(f"{CONTEXT}.story.changeSpeed('read')")
    expect(held.lead.get_by_text(text("class.challenge.count", count=1, of=1))).to_be_visible()
    assert not times_heard(ada, "already moved on")


@pytest.mark.parametrize(
    ("lesson", "step", "said"),
    [("the-shop", "your-turn", "Click a machine to crash it."), ("did-it-happen", "puzzle", "All machines")],
)
def test_a_challenge_invites_a_click_only_if_that_is_a_move(open_page, served, lesson, step, said):
    held = on_lesson(open_page, served, lesson, step)
    ada = held.phone("Ada")
    held.play_at_reading_pace()
    held.lead.keyboard.press("PageDown")
    press(ada, "class.challenge.start")
    expect(ada.locator(".exploring .caption-words:visible")).to_contain_text(said)


def test_nobody_waits_for_a_goal_that_is_only_a_matter_of_time(open_page, served):
    """The story ends when the majority is gone. At this speed, the candidate would come minutes later."""
    _, ada = on_a_challenge(open_page, served)
    press(ada, "class.challenge.start")
    expect(ada.locator('[data-node="n1"]').first).to_be_focused()
    crash(ada, "n2")
    expect(ada.locator(".caption-words:visible")).to_contain_text("n2, n5 are down")
    crash(ada, "n1")
    expect(ada.locator(".caption-words:visible")).to_contain_text("Only 2 of 5")
    ada.evaluate(f"{CONTEXT}.playhead.setSpeed(1 / 1000)")
    expect(ada.locator(".k-verdict")).to_have_text(text("class.challenge.solved"))


SOURCE_OF_REQUEST = f"""() => {{
  const ctx = {CONTEXT}, {{sourceOf}} = quorumscopeModules.get('js/figure/stage/wording.js');
  const event = ctx.store.range(1, ctx.store.head).find(it => it.node === 'c1' && it.why.length);
  return event && sourceOf(ctx, event, event.why);
}}"""


def test_a_clients_rule_cites_one_paper(open_page, make_room):
    room = make_room(services=["paxos"])
    page = open_page(room.driver)
    room.command("request c1 propose blue")
    assert page.wait_for_function(SOURCE_OF_REQUEST).json_value().startswith("Raft §8 · event")
