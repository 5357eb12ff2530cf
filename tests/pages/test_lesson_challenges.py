"""A lesson's challenges and *Try it*, which are rooms of one's own, and the exam's tasks."""

import re

import pytest

from tests.browser.sizes import PHONE
from tests.people.controls import room_of, switch_details
from tests.people.hands import STEP_PACE
from tests.people.learner import RAFT, card, lesson, shows
from tests.people.moves import address_of, play, to_whole_room
from tests.people.spoken import LISTENING, wait_to_hear
from tests.simulated.expect import expect
from tests.sweeping import sampled

RESULTS_ONLY = f"{LISTENING}; localStorage['quorumscope.announce'] = 'result';"
EXAM = "/lessons/exam-half-a-transfer"


RECORD_CAPTIONS = """() => {
  window.captions = new Set();
  const note = () => {
    const words = document.querySelector('.caption-words');
    if (words?.checkVisibility({visibilityProperty: true})) captions.add(words.textContent);
  };
  new MutationObserver(note).observe(document.body, {subtree: true, childList: true, attributes: true});
}"""


def asks_for_nothing_to_go_on(served, page):
    audience = served.hub.rooms[room_of(page)].audience
    assert [viewer.shown_services for viewer in audience.viewers.values()] == [()]


def in_whole_room(open_page, served, challenge, **options):
    """Open a challenge as the links of earlier releases do, with all of the room's controls."""
    page = open_page(address_of(served, challenge).replace("challenge=moves", "challenge=1"), **options)
    page.wait_for_selector(".la-given")
    return page


def test_the_first_challenge_speaks_plainly_and_starts_with_the_first_command(open_page, served):
    page = in_whole_room(open_page, served, "the-shop/your-turn")
    expect(page.locator(".caption")).to_contain_text("Click a machine")
    page.locator('[data-node="shop"]').click()
    expect(page.locator(".caption")).to_contain_text("is the leader and keeps working without shop")
    expect(page.locator(".moment.violation, .mark.violation")).to_have_count(0)
    page.get_by_role("button", name="Pause", exact=True).click()
    page.get_by_role("button", name="Start the clock").click()
    expect(page.get_by_role("button", name="Pause", exact=True)).to_be_visible()


def test_the_first_challenge_is_met_with_its_large_buttons(open_page, served):
    page = in_whole_room(open_page, served, "the-shop/your-turn", motion="reduce")
    expect(page.locator(".invitation")).to_have_text(["Crash the leader", "Anna: read bob"])
    page.locator('[data-node="anna"]').click()
    expect(page.locator(".menu-form").get_by_label("Operation")).to_have_value("get")
    page.keyboard.press("Escape")
    for name in ("Crash the leader", "Anna: read bob"):
        page.get_by_role("button", name=name).click()
    expect(page.locator(".la-met")).to_be_visible()


def test_a_challenge_that_needs_commands_at_one_moment_waits(open_page, served):
    page = in_whole_room(open_page, served, "snapshot/twice")
    page.evaluate("quorumscopeModules.get('js/room/room.js').context.connection.command('tell n1 snapshot')")
    expect(page.get_by_role("button", name="Start the clock")).to_be_visible()
    assert not served.hub.rooms[room_of(page)].tree.current.playing


def test_a_challenge_is_met_in_a_room_of_ones_own(open_page):
    page = lesson(open_page, f"{RAFT}#majority")
    page.locator(".l-challenge .l-button").click()
    to_whole_room(page)
    expect(page.locator(".la .la-task")).to_contain_text("crash just enough servers")
    page.wait_for_selector("body.ready .node")
    expect(page.locator(".la")).to_contain_text("Commands given: 0")
    page.get_by_role("button", name="A hint").click()
    expect(page.locator(".la-hints li")).to_have_count(1)
    page.locator(".la").evaluate("el => document.activeElement.blur()")
    for number in "12":
        page.keyboard.press(number)
        page.keyboard.press("c")
        expect(page.locator(f'.crashed[data-node="n{number}"]')).to_be_visible()
    for _ in range(4):
        page.keyboard.press("ArrowUp")
    page.wait_for_selector(".la.met")
    page.get_by_role("link", name="Back to the lesson").click()
    page.wait_for_selector("body.ready .l-challenge.solved")


def test_a_challenge_with_moves_has_no_menus_and_leads_on_along_the_path(open_page):
    page = lesson(open_page, "/lessons/one-or-many?path=short&challenge=grow#grow")
    page.locator(".l-challenge .l-button").click()
    play(page)
    expect(page.locator(".node .spare")).to_have_count(2)
    expect(page.locator("[data-server=n2] .cell")).to_have_text("x=8")
    page.locator('[data-node="bob"]').click()
    expect(page.locator(".notice.shown")).to_contain_text("You can click")
    play(page, "n4")
    page.locator(".la-anew").click()
    assert play(page, "n4 n5 @n1 @n4 write") == "won"
    expect(page.locator(".la-next")).to_have_attribute("href", "/lessons/one-or-many#lesson.end")


def test_the_first_challenge_says_nothing_of_the_log(open_page, served):
    page = open_page(address_of(served, "one-or-many/grow"), PHONE, motion="reduce")
    play(page)
    page.evaluate(RECORD_CAPTIONS)
    play(page, "@n1 n4 n5")
    said = " ".join(page.evaluate("[...captions]"))
    assert "remains leader" in said
    expect(page.locator(".lm-said")).to_contain_text("Click a machine")
    assert not re.search("index|entr|commit|voter", said)


def test_what_cannot_be_met_any_more_offers_the_way_back(open_page, served):
    """And what would not count is not even done: neither by the large buttons nor by hand."""
    page = in_whole_room(open_page, served, "raft-election/majority")
    asks_for_nothing_to_go_on(served, page)
    expect(page.locator(".invitation", has_text="Crash")).to_be_visible()
    expect(page.locator(".invitation", has_text="Cut")).to_have_count(0)
    room = served.hub.rooms[room_of(page)]
    roles = {
        name: machine.processes[0].state.role for name, machine in room.tree.current.cluster.machines.items()
    }
    followers = [name for name, role in roles.items() if role == "follower" and name != "n5"]
    for name in followers[:2]:
        page.keyboard.press(name[1])
        page.keyboard.press("c")
        expect(page.locator(f'.crashed[data-node="{name}"]')).to_be_visible()
    expect(page.locator(".la .la-problem")).to_contain_text("can no longer be reached")
    expect(page.locator(".la-play")).to_have_count(0)  # it would not help
    page.locator(".la-return").click()
    expect(page.locator(f'[data-node="{followers[1]}"]:not(.crashed)')).to_be_visible()
    expect(page.locator(".la .la-problem")).to_have_count(0)
    expect(page.locator(f'.crashed[data-node="{followers[0]}"]')).to_be_visible()
    given = len(room.tree.current.timeline.journal)
    page.locator(f'[data-node="{followers[1]}"]').click(button="right")
    expect(page.get_by_role("menuitem").first).to_be_visible()
    expect(page.get_by_role("menuitem", name="Pause", exact=True)).to_have_count(0)
    assert len(room.tree.current.timeline.journal) == given


def test_try_it_is_a_quiet_room_with_details_and_a_way_back(open_page, served):
    page = lesson(open_page, f"{RAFT}#votes")
    page.keyboard.press("p")
    page.wait_for_selector("body.ready .node")
    page.wait_for_selector(".la-back")
    asks_for_nothing_to_go_on(served, page)
    shows(page, "n3", "candidate")
    page.keyboard.press("3")
    page.keyboard.press("c")
    expect(page.locator('[data-node="n3"].crashed')).to_have_count(1)
    expect(page.locator("body.is-quiet")).to_be_attached()
    expect(page.locator("#transport")).to_be_hidden()
    switch_details(page)
    expect(page.locator("#transport")).to_be_visible()
    page.locator(".la-back").click()
    page.wait_for_selector('#card[data-phase="ask"]')
    shows(page, "n3", "candidate")  # the lesson is as it was


def test_a_challenge_its_hints_and_its_outcome_are_spoken(open_page):
    page = lesson(open_page, f"{RAFT}#majority", script=RESULTS_ONLY)
    wait_to_hear(page, "crash just enough servers")
    page.locator(".l-challenge .l-button").press("Enter")
    page.get_by_role("button", name="A hint").focus()
    for _ in range(3):
        page.keyboard.press("Enter")
        wait_to_hear(page, page.locator(".la-hints").inner_text())
    expect(page.locator(".la-solve")).to_be_focused()
    for name in ("n2", "n1"):
        play(page)
        page.locator(f'.node[data-node="{name}"]').press("Enter")
    play(page)
    wait_to_hear(page, "Solved!")
    expect(page.locator(".la-next")).to_be_focused()


def test_a_guess_in_the_exam_does_not_count(open_page):
    """It is told as one, nothing is played, and the task comes back."""
    page = lesson(open_page, f"{EXAM}#answer")
    page.get_by_role("button", name="It cannot").click()
    expect(page.locator(".l-verdict.right")).to_contain_text("You guessed right.")
    page.keyboard.press("a")
    expect(page.locator(".l-verdict")).to_contain_text("You said: It cannot")
    assert card(page) == "ask"
    page.goto("/exam")
    expect(page.locator("#score")).to_have_text("0 of 8 done.")
    expect(page.locator("[data-task=exam-half-a-transfer] .le-word")).to_have_text(
        "You guessed right. Now prove it"
    )


def test_the_exam_is_judged_by_what_one_does(open_page):
    """What is impossible has to be tried first, until a node refuses. Then its explanation is played, and
    nothing is asked. No solution is shown before."""
    page = lesson(open_page, f"{EXAM}?challenge=task#task", motion="reduce")
    page.locator(".l-challenge .l-button").click()
    assert play(page, "impossible") == "open"
    expect(page.locator(".lm-said")).to_contain_text("You guessed right")
    expect(page.locator(".la-hints")).to_be_visible()
    expect(page.get_by_role("button", name="Show the solution")).to_have_count(0)
    assert play(page, "drop @n3 @n3") == "open"  # the refusal alone does not count
    assert play(page, "impossible") == "won"
    expect(page.locator(".lm-said")).to_contain_text("Every possible order of events was checked")
    page.get_by_role("link", name="See why").click()
    page.wait_for_selector('#card[data-phase="ready"]')
    page.goto("/exam")
    expect(page.locator("#score")).to_have_text("1 of 8 done.")


def test_a_server_that_has_missed_the_decision_is_seen_to_ask(open_page, served):
    page = open_page(address_of(served, "paxos-parliament/absent"), PHONE, motion="reduce", script=STEP_PACE)
    play(page)
    assert play(page, "@n4 @n5") == "open"  # meanwhile, the last Chosen has missed n5
    expect(page.locator(".lm button")).to_have_text(["Let n5 ask the others"])
    page.locator('[data-move="ask"]').click()
    sentence = page.locator(".caption-words:visible")
    expect(sentence).to_contain_text("timer runs out")
    page.locator('[data-action="story.go"]').click()
    expect(sentence).to_contain_text("n5 does not know what is chosen")
    assert play(page) == "won"


@pytest.mark.parametrize("challenge", sampled(["consistency-models/again", "own-writes/mend"], 1))
def test_a_challenge_keeps_the_clients_lanes(open_page, served, challenge):
    page = open_page(address_of(served, challenge), PHONE, motion="reduce")
    expect(page.locator(".client-lanes .op:not(.value)").first).to_be_visible()


def test_a_beginners_challenge_prints_each_balance_once(open_page, served):
    page = open_page(address_of(served, "transfer/spoil"), (664, 390), motion="reduce")
    play(page)
    expect(page.locator(".stage-svg text", has_text="7500")).to_have_count(1)
