"""Each student tries a lesson's challenge on a copy, and the desk counts who has solved it."""

import pytest

from tests.people.controls import switch_details
from tests.people.desk import button, caption, press, text
from tests.people.held import CONTEXT, CRASHED, PLAYHEAD, TIME, crash, on_lesson, on_plan, solve
from tests.people.lectures import HAS_HEALED, times_heard
from tests.people.spoken import LISTENING, wait_to_hear
from tests.simulated.expect import expect

WATCHES = {"kind": "lesson", "minutes": 5, "lesson": "zk-watches"}


def on_a_challenge(open_page, served, first="majority"):
    """The last step of a lesson, which another follows."""
    held = on_plan(open_page, served, WATCHES | {"lesson": "raft-election", "from": first}, WATCHES)
    held.play_at_reading_pace()
    held.begin()
    return held, held.phone("Ada", script=LISTENING)


def test_a_lessons_challenge_is_tried_alone_and_counted(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "majority")
    lead, ada = held.lead, held.phone("Ada")
    switch_details(lead)  # for its button Play
    held.play_at_reading_pace()
    lead.keyboard.press("PageDown")
    expect(lead.locator("#k-lesson")).to_have_text("Step 1 of 1")
    lead.wait_for_function(f"() => {PLAYHEAD}.atHead && !{PLAYHEAD}.playing")
    begins = lead.evaluate(TIME)
    ada.wait_for_function(f"at => {TIME} === at", arg=begins)
    lead.locator('[data-action="time.toggle"]').click()  # the class goes on, its challenge does not
    ada.wait_for_function(f"at => {TIME} !== at", arg=begins)
    lead.locator('[data-action="time.toggle"]').click()
    ada.get_by_role("button", name="Start the challenge").click()
    ada.wait_for_selector('.role:has-text("your own copy")', state="attached")
    ada.wait_for_function(f"at => {TIME} === at", arg=begins)
    expect(lead.get_by_text("Solved: 0 of 1")).to_be_visible()
    ada.locator('[data-node="n2"]').press("Enter")
    expect(ada.locator('[data-node="n2"]')).to_have_class(CRASHED)
    expect(ada.get_by_role("menuitem")).to_have_count(0)
    crash(ada, "n3")
    ada.get_by_role("button", name="Back to the last moment that works").click()
    expect(ada.locator('[data-node="n3"]')).not_to_have_class(CRASHED)
    solve(ada, "n1")
    expect(lead.get_by_text("Solved: 1 of 1")).to_be_visible()
    expect(lead.locator('[data-node="n1"]')).not_to_have_class(CRASHED)  # it was hers alone

    lead.get_by_text("After class").click()
    lead.get_by_role("button", name="Delete the class now").click()
    lead.get_by_role("button", name="Yes").click()
    for page in (lead, ada):
        expect(page.locator("#class")).to_have_text("The class has been deleted.")
    assert lead.request("GET", lead.url).status_code == 404
    lead.refusals()


def test_who_explores_finds_a_later_challenge_and_takes_a_draft_to_the_next_lesson(open_page, served):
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

    press(ada, "class.return")
    button(ada, "class.write").click()
    ada.keyboard.type("Why")
    ada.keyboard.press("Shift+Enter")
    press(held.lead, "class.plan.next")
    expect(ada.locator(".k-caption")).to_have_text("Watches")
    expect(ada.locator(".k-write textarea")).to_have_value("Why\n")
    ada.keyboard.press("Enter")
    wait_to_hear(ada, "Your question was sent")
    assert [it.text for it in held.session.state.written] == ["Why"]


def test_a_second_move_takes_effect_at_the_moment_on_the_screen(open_page, served):
    """After the leader's crash, the student's cluster does not run ahead to the next leader."""
    held, ada = on_a_challenge(open_page, served)
    wait_to_hear(ada, "Challenge. ")
    press(ada, "class.challenge.start")
    expect(ada.locator('[data-node="n1"]').first).to_be_focused()
    ada.evaluate(f"{CONTEXT}.story.changeSpeed('wait')")
    ada.keyboard.press("Enter")
    expect(caption(ada)).to_contain_text("Leader n1 is down")
    crash(ada, "n2")
    ada.evaluate(f"{CONTEXT}.story.changeSpeed('read')")
    expect(held.lead.get_by_text(text("class.challenge.count", count=1, of=1))).to_be_visible()
    assert not times_heard(ada, "already moved on")


def test_nobody_waits_for_a_goal_that_is_only_a_matter_of_time(open_page, served):
    """The story ends when the majority is gone. At this speed, the candidate would come minutes later."""
    _, ada = on_a_challenge(open_page, served)
    press(ada, "class.challenge.start")
    expect(ada.locator('[data-node="n1"]').first).to_be_focused()
    crash(ada, "n2")
    expect(caption(ada)).to_contain_text("n2, n5 are down")
    crash(ada, "n1")
    expect(caption(ada)).to_contain_text("Only 2 of 5")
    ada.evaluate(f"{CONTEXT}.playhead.setSpeed(1 / 1000)")
    expect(ada.locator(".k-verdict")).to_have_text(text("class.challenge.solved"))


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


def test_a_challenge_that_is_typed_leads_to_its_shell(open_page, served):
    held = on_lesson(open_page, served, "zk-drill", "present")
    ada = held.phone("Ada")
    held.play_at_reading_pace()
    held.lead.keyboard.press("PageDown")
    ada.get_by_role("button", name="Start the challenge").click()
    ada.wait_for_selector('.role:has-text("your own copy")', state="attached")
    ada.get_by_role("button", name="c1 · Type commands").click()
    ada.locator("#z-line").fill("create -e /here")
    ada.locator("#z-line").press("Enter")
    expect(held.lead.get_by_text("Solved: 1 of 1")).to_be_visible()


def test_a_challenge_is_solved_by_keyboard(open_page, served):
    held = on_lesson(open_page, served, "raft-survive", "rescue")
    held.play_at_reading_pace()
    ada = held.phone("Ada", script=LISTENING)
    held.lead.keyboard.press("x")
    press(ada, "class.challenge.start")
    n1 = ada.locator('#stage [data-node="n1"]').first
    expect(n1).to_be_focused()
    wait_to_hear(ada, "Enter crashes or restarts")
    ada.keyboard.press("Enter")
    expect(n1).to_have_class(CRASHED)
    ada.get_by_role("button", name="Heal the network").press("Enter")
    ada.wait_for_function(HAS_HEALED)  # a move first asks the server for a verdict
    n1.press("Enter")
    expect(n1).not_to_have_class(CRASHED)
    ada.get_by_role("button", name="Let n1 time out").press("Enter")
    press(ada, "class.challenge.wait")
    expect(ada.locator(".k-challenge .k-verdict")).to_be_visible()


SOURCE_OF_REQUEST = f"""() => {{
  const ctx = {CONTEXT}, {{sourceOf}} = quorumscopeModules.get('js/figure/stage/wording.js');
  const event = ctx.store.range(1, ctx.store.head).find(it => it.node === 'c1' && it.why.length);
  return event && sourceOf(ctx, event, event.why);
}}"""


def test_a_clients_rule_cites_one_paper(open_page, make_room):
    room = make_room(services=["paxos"])
    page = open_page(room.driver)
    room.command("request c1 propose blue")
    assert page.wait_for_function(SOURCE_OF_REQUEST).startswith("Raft §8 · event")
