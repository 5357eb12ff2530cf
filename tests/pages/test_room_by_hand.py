"""Textbook situations are posed by touches, undone and shared."""

import pytest

from app.texts import catalogue
from tests.browser.sizes import LAPTOP, PHONE
from tests.people.controls import from_menu
from tests.people.hands import GO_ON, STEP_PACE, Hands
from tests.people.held import CONTEXT
from tests.people.room_visits import enter
from tests.people.spoken import LISTENING, spoken, wait_to_hear
from tests.simulated.expect import expect
from tests.sweeping import sampled

pytestmark = pytest.mark.settings(live_seed=7)  # n3 leads Raft

TEXTS = catalogue("en", "hands", "branched")
MAX_TOUCHES = 10


def reach_only_n2(hands):
    hands.press("write")
    hands.stop_at("store x")
    hands.lose("→ n1", "→ n4", "→ n5")
    hands.server("n3")


def open_shared(hands, open_page, served):
    from_menu(hands.page, "Share")
    link = hands.page.locator("dialog textarea[readonly]").input_value()
    hands.page.close()
    return Hands(open_page(link.removeprefix(served.address), LAPTOP, script=STEP_PACE))


def test_one_press_shows_the_other_ending_but_not_a_quick_press_of_next(open_page):
    hands = enter(open_page, script=LISTENING + STEP_PACE, motion="reduce")
    page = hands.page
    reach_only_n2(hands)
    hands.go()
    answer = hands.story()[-1]
    expect(hands.next).to_have_attribute("data-action", "hands.other-ending")
    expect(hands.next).to_contain_text("What if nobody hears n")
    wait_to_hear(page, hands.next.inner_text())
    page.evaluate("() => { globalThis.now = performance.now; performance.now = () => 0 }")  # just after Next
    hands.next.press("Enter")
    page.evaluate("() => { performance.now = now }")
    expect(page.locator(".notice")).to_have_text(TEXTS["story.why.changed"])
    expect(hands.caption).to_have_text(answer)
    hands.next.click()
    expect(hands.caption).to_contain_text("; nobody hears n")  # the story, after its question
    assert {"is lost" in it for it in (answer, hands.story()[-1])} == {True, False}
    expect(hands.next).not_to_contain_text("What if")


def test_a_phone_gets_both_endings_across_a_reload_and_shares_one(open_page, served):
    hands = enter(open_page, size=PHONE, has_touch=True, motion="reduce")
    reach_only_n2(hands)
    hands.timer("n2")
    hands.go()
    assert "x=8 survives: " in hands.story()[-1]
    hands.page.reload()
    expect(hands.page.locator(".undo")).to_be_enabled()
    hands.undo()
    hands.timer("n4")
    hands.go()
    story = hands.story()
    assert "x=8 is lost: " in story[-1]
    assert hands.touches == 8 + 3

    reader = open_shared(hands, open_page, served)
    assert reader.story() == ["c1 sends x=8 to n3.", "n3 logs x=8 and replicates it to followers.", *story]
    expect(reader.next).to_contain_text("What if nobody hears")
    reader.undo()
    expect(reader.page.locator('.message-target[aria-pressed="true"]')).to_have_count(3)


def test_a_link_tells_each_action_on_its_tab(open_page, served):
    def shown_tab(hands):
        return hands.page.locator(".lens-tab.on")

    hands, stories = enter(open_page, "2pc"), []
    for name, action in (("2PC", "transfer"), ("Paxos", "propose")):
        hands.page.locator(".lens-tab").get_by_text(name, exact=True).click()
        hands.press(action)
        hands.begun()
        stories.append(hands.story())
    hands.page.locator(".lens-tab").get_by_text("Raft", exact=True).click()

    reader = open_shared(hands, open_page, served)
    expect(shown_tab(reader)).to_have_text("2PC")
    assert reader.story() == [*stories[0], *stories[1]]
    reader.page.get_by_text(TEXTS["hands.link.yours"]).wait_for()
    expect(shown_tab(reader)).to_have_text("Paxos")  # the answer stays until the reader acts
    reader.next.click()
    expect(shown_tab(reader)).to_have_text("Raft")
    reader.page.locator(".undo").click()  # a lone action is gone, and time runs on
    expect(shown_tab(reader)).to_have_text("Paxos")


def test_a_link_tells_no_prevented_arrival_and_starts_over_quietly(open_page, served):
    hands = enter(open_page)
    reach_only_n2(hands)
    hands.go()
    hands.stop_at("→ n2")
    hands.server("n2")
    hands.go()
    reader = open_shared(hands, open_page, served)
    assert "reaches" not in " ".join(reader.story())
    reader.page.locator(".start-over").click()
    expect(reader.page.locator(".node.crashed")).to_have_count(0)
    reader.page.locator(".node.leads").wait_for()
    reader.press("write")
    expect(reader.caption).to_have_text("c1 sends x=8 to n3.")


SITUATIONS = [
    ("raft", "press write; stop_at store x; lose → n1, → n2, → n4, → n5; server n3; go", "to be lost"),
    ("raft", "press write; stop_at store x; lose → n1, → n4; server n3; timer n4; go", "certain to survive"),
    ("raft", "press write; stop_at → c1; server n3; go", "certain to survive"),
    ("raft", "stop; server n3; timer n1; timer n2; go; stop_at vote for; lose n1 → n4, n2 → n5; go",
     "is split"),
    ("zookeeper", "press create; stop_at n5 → n2; lose → n1, → n2, → n3, → n4; server n5; go; story; "
     "press restart; begun", "n5 discards"),
    ("paxos", "press propose; stop_at accept blue; lose → n3, → n4, → n5; server n1; server n3; "
     "press overrule; begun",
     "blue was certain to survive"),
    ("paxos", "press propose; stop_at accept blue; lose → n4, → n5; server n1; go", "certain to survive"),
    ("2pc", "press transfer; stop_at I vote; lose n2 →; go", "certain to abort"),
    ("2pc", "press transfer; stop_at commit the; lose → n3, → n4, → n5; server n1; go",
     "n3, n4, n5 are certain to stay blocked"),
    ("3pc", "press transfer; stop_at pre-commit; server n1; go", "commits even without n1"),
    ("3pc", "press transfer; stop_at pre-commit; lose → n2, → n3, → n4, → n5; server n1; go",
     "aborts without n1"),
    ("3pc", "press transfer; stop_at pre-commit; lose → n3, → n4; server n1; go", "certain to break"),
]  # fmt: skip


@pytest.mark.parametrize(
    ("service", "steps", "ending"),
    sampled(SITUATIONS, [SITUATIONS[1], SITUATIONS[8]]),
    ids=range(len(SITUATIONS)),
)
def test_a_situation_takes_at_most_ten_touches(open_page, service, steps, ending):
    hands = enter(open_page, service)
    for step in steps.split("; "):
        method, _, arguments = step.partition(" ")
        getattr(hands, method)(*filter(None, arguments.split(", ")))
    assert ending in " ".join(hands.story())
    assert hands.touches <= MAX_TOUCHES


def test_a_restart_and_a_cut_link_have_their_own_marks(open_page):
    page = open_page("/live?show=raft", LAPTOP, script=STEP_PACE)
    hands = Hands(page)
    hands.server("n1")
    hands.story()
    hands.stop()
    hands.server("n1")
    page.evaluate(f"{CONTEXT}.actions.run('link.cut', {{src: 'n2', dst: 'n4'}})")
    expect(page.locator(".plan")).to_have_text(["will restart"])
    expect(page.locator('[data-plans~="cut"] .cut-link')).to_have_count(1)
    expect(page.locator(".node.crashed")).to_have_count(1)


def test_a_touch_in_a_lesson_begins_a_quiet_detour(open_page):
    page = open_page("/lessons/raft-election#heartbeats", LAPTOP, script=STEP_PACE)
    page.locator('.node[data-node="n3"]').click()
    page.locator(".is-quiet .plan").wait_for()
    hands = Hands(page)
    hands.timer("n5")
    hands.go()
    assert "n5 is the new leader" in " ".join(hands.story())
    page.locator(".la-back").click()
    page.wait_for_url("**/lessons/raft-election#heartbeats")


def test_a_detour_that_begins_too_early_can_step_on(open_page):
    page = open_page("/lessons/raft-replication", LAPTOP, script=STEP_PACE)
    while "asks the leader" not in page.locator("#card").inner_text():
        page.locator("#next").click()
    expect(page.locator("#stage")).to_contain_text("x=5")
    page.locator('.node[data-node="n1"]').click()
    hands = Hands(page)
    page.locator('[data-action="hands.clear"]').click()
    page.locator(GO_ON).click()
    hands.stop_at("n1 → n2")
    hands.lose("n1 → n2", "n1 → n3")
    hands.go()
    expect(hands.caption).to_contain_text("reaches only n4 and n5")


NOTE_FRAMES = """ctx => {
  Object.assign(window, {wasDown: false, written: []});
  const note = () => {
    const isDown = Object.values(ctx.playhead.shown.view.nodes).some(it => it.status === 'crashed');
    window.wasDown ||= isDown && !ctx.playhead.directed && !ctx.playhead.roomPlayer?.plan;
    for (const words of document.querySelectorAll('.flight text, .flight-words'))
      window.written.push([words.textContent, document.querySelector('.caption-words').textContent]);
    requestAnimationFrame(note);
  };
  note();
}"""
SLOW_STORY = """({showing}) => {
  const {fetch} = showing;
  showing.fetch = names => new Promise(go => setTimeout(go, 500)).then(() => fetch.call(showing, names));
}"""


@pytest.mark.parametrize("service", sampled(["raft", "zab"], 1))
def test_a_timed_fault_shows_its_story_in_order_and_nothing_else(open_page, service):
    hands = enter(open_page, service, script=LISTENING)
    page = hands.page
    for script in (NOTE_FRAMES, SLOW_STORY):
        page.evaluate(f"({script})({CONTEXT})")
    hands.press("interrupt-write")
    hands.begun()
    assert not page.evaluate("wasDown")
    assert "is dropped" not in " ".join(spoken(page))
    if service == "raft":
        expect(hands.caption).to_contain_text("elects")
        written = page.evaluate("written")
        assert "x=8" in {words for words, _ in written}
        assert [words for words, sentence in written if "reaches only" in sentence and "vote" in words] == []
