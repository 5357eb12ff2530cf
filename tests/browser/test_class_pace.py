"""A class's screens show one thing at a time, agree with each other, and lose no press."""

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.test_access_class import LAPTOP_MAGNIFIED
from tests.people.desk import begin, button, main_button, press, reveal, text
from tests.people.held import PLAYHEAD, crash, on_lesson, on_plan, skip_prediction
from tests.people.spoken import LISTENING, wait_to_hear

pytestmark = pytest.mark.slow

TWO_LEADERS = {
    "kind": "question", "minutes": 3, "ask": "choices", "truth": "1", "scenario": "leader-cut-off",
    "at": "205ms",
    "text": {"en": "In basic Raft, the leader has not crashed, but it is cut off from all other servers. "
                   "They elect a new leader. Are there two leaders now?"},
    "choices": [{"en": "No, only one"}, {"en": "Yes, in different terms"}, {"en": "Yes, in the same term"}],
    "explanation": {"en": "The old leader hears nothing of the new term, so without check-quorum it stays "
                          "the leader of its own. It reaches no majority and commits nothing. Raft only "
                          "promises at most one leader in each term."},
}  # fmt: skip
REPLICATION = {"kind": "lesson", "minutes": 12, "lesson": "raft-replication", "to": "fork"}
RECORDING = """selector => {
  globalThis.seen = new Set();
  const isSeen = el => el.checkVisibility({visibilityProperty: true, opacityProperty: true});
  const look = () => {
    const texts = [...document.querySelectorAll(selector)].filter(isSeen).map(el => el.textContent.trim());
    seen.add(texts.join(' | '));
  };
  globalThis.observer?.disconnect();
  globalThis.observer = new MutationObserver(look);
  observer.observe(document.body, {subtree: true, childList: true, attributes: true});
}"""


def record(page: Page, selector: str) -> None:
    page.evaluate(RECORDING, selector)


def seen(page: Page) -> list[str]:
    """What the recorded elements said together, in order, however briefly."""
    return [it for it in page.evaluate("[...seen]") if it]


def through_sentences(lead: Page, until: str) -> None:
    """Presses on while the step has sentences left."""
    expect(main_button(lead)).to_have_text(text("story.go"))
    while main_button(lead).inner_text() != text(until):
        said = lead.locator(".k-caption").inner_text()
        main_button(lead).click()
        expect(lead.locator(".k-caption")).not_to_have_text(said)


def before_the_explanation(open_page, served):
    """A class whose one student has answered wrongly, and has seen the run."""
    part = {"kind": "lesson", "minutes": 5, "lesson": "raft-election", "from": "votes", "to": "crash"}
    held = on_plan(open_page, served, part)
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada")
    lead.keyboard.press("PageDown")
    ada.locator(".k-way").last.click()
    reveal(lead)
    through_sentences(lead, "class.step.explain")
    return held, wall, ada


def test_a_long_question_and_its_run_come_in_turns(open_page, served):
    held = on_plan(open_page, served, TWO_LEADERS, REPLICATION)
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada", script=LISTENING)
    ada.set_viewport_size(LAPTOP_MAGNIFIED)
    record(wall, ".k-piece > span, .k-options")
    lead.keyboard.press("PageDown")
    ada.locator(".k-way").first.press("Enter")
    for page in (wall, lead):  # a desk that knows of no answer only warns
        expect(page.locator(".k-count")).to_contain_text("1 of 1")
    first = seen(wall)[0]
    assert "basic Raft" in first
    assert "two leaders" not in first
    assert "No, only one" not in first

    record(wall, ".caption-words")
    lead.keyboard.press("PageDown")
    expect(ada.locator(".k-caption p", has_text="no more heartbeats")).to_be_in_viewport(ratio=0.95)
    expect(ada.locator('[data-node="n1"] .body')).to_be_in_viewport(ratio=0.95)
    expect(wall.locator(".k-results")).to_have_css("opacity", "1", timeout=25_000)
    expect(ada.locator(".k-verdict")).to_be_in_viewport(ratio=0.95, timeout=25_000)
    assert [it for it in seen(wall) if "hears nothing" in it and "n3 leads" not in it] == []
    press(lead, "class.step.explain")
    wait_to_hear(ada, "commits nothing")
    expect(ada.locator(".k-why .k-piece").first).to_be_in_viewport(ratio=0.95)

    lead.keyboard.press("PageDown")
    wait_to_hear(ada, "Raft: replicating the log")
    expect(lead.locator("#k-lesson")).to_be_visible()
    crash(lead, "n1")
    expect(button(lead, "class.predict.ask")).to_be_visible()  # despite slow links


def test_nothing_flashes_around_a_reveal_and_two_detours(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "votes")
    lead, ada = held.lead, held.phone("Ada", script=LISTENING)
    lead.keyboard.press("x")
    ada.locator(".k-way").last.press("Enter")
    wait_to_hear(ada, "Your answer")
    record(ada, ".k-asked :is(.k-note, .k-verdict), .stage-box .caption-words")
    held.play_at_reading_pace()
    reveal(lead)
    wait_to_hear(ada, "make n3 the leader")
    for count in (1, 2):
        crash(lead, "n3")
        wait_to_hear(ada, "n3 is down", times=count)
        press(lead, "class.detour.lesson")
        wait_to_hear(ada, "make n3 the leader", times=count + 1)  # or the next crash would be no news
        expect(ada.locator(".k-verdict")).to_have_text(text("class.question.wrong"))
        expect(lead.locator(".k-caption")).to_contain_text("make n3 the leader")
        expect(lead.locator(".node.crashed")).to_have_count(0)  # or a click would restart n3
    flashes = ("Voting has closed", "You have not answered", "sends AppendEntries")
    assert [it for it in seen(ada) if any(words in it for words in flashes)] == []


def test_only_the_lessons_sentences_show_on_the_way_back(open_page, served):
    part = {"kind": "lesson", "minutes": 5, "lesson": "paxos-parliament", "from": "leaves"}
    held = on_plan(open_page, served, part)
    lead, wall = held.lead, held.projector()
    caption = wall.locator(".caption-words:visible")
    held.begin()
    press(lead, "class.next")
    press(lead, "class.step.reveal")
    expect(caption).to_contain_text("n2 remembers")
    expect(main_button(lead)).to_have_text(text("class.step.explain"))
    record(wall, ".caption-words")
    for _ in ("to the vote", "to the step before"):
        lead.keyboard.press("PageUp")
    expect(caption).to_contain_text("n2 crashes")
    assert [it[:10] for it in seen(wall)] in (["n2 remembe", "n2 crashes"], ["n2 crashes"])

    crash(lead, "n3")
    expect(button(lead, "class.predict.ask")).to_be_visible()
    expect(caption).to_contain_text("n2, n3, n5 are down")
    record(wall, ".caption-words")
    lead.keyboard.press("PageUp")
    expect(caption).to_contain_text("n2 crashes")
    assert {it[:10] for it in seen(wall)} <= {"n2, n3, n5", "n2 crashes"}


def test_a_prediction_shows_what_each_acceptor_holds(open_page, served):
    held = on_lesson(open_page, served, "paxos-safe", "red-again")
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada")
    lead.keyboard.press("PageDown")
    expect(lead.locator(".k-caption")).to_contain_text("Back to before")
    press(lead, "story.go")
    expect(lead.locator(".k-caption")).to_contain_text("It finds red")
    held.together(lead, wall)
    lead.locator('[data-node="n1"]').click()
    press(lead, "class.predict.ask")
    ada.locator(".k-way").first.click()
    for page in (wall, ada):
        expect(page.locator(".k-question")).to_be_visible()
        for node, accepted in (("n1", "3.n1 blue"), ("n2", "1.n1 red"), ("n5", "4.n5 red")):
            expect(page.locator(f'[data-server="{node}"] .shelf')).to_contain_text(accepted)


def test_a_detour_says_that_the_lesson_still_drops_messages(open_page, served):
    held = on_lesson(open_page, served, "2pc-blocks", "dies")
    lead = held.lead
    lead.keyboard.press("PageDown")
    expect(lead.locator(".k-question")).to_contain_text("What does n3 do?")
    crash(lead, "n2")
    sentence = lead.locator(".caption-words:visible")
    expect(sentence).to_contain_text("n2 is down")
    skip_prediction(lead)
    for words in ("in flight to n1", "sends the commit"):
        expect(sentence).to_contain_text(words)
        press(lead, "story.go")
    expect(sentence).to_contain_text("Blocked")
    expect(lead.locator(".k-setup:visible")).to_contain_text("dropped or held on purpose")


def test_the_wall_keeps_up_with_answers_and_presses(open_page, served):
    held = on_plan(open_page, served, TWO_LEADERS)
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada")
    wall.evaluate("performance.now = () => 1")  # no turn ends
    lead.keyboard.press("PageDown")
    expect(wall.locator(".k-options")).to_have_css("opacity", "0")
    ada.locator(".k-way").first.click()
    expect(wall.locator(".k-options")).to_have_css("opacity", "1")
    reveal(lead)
    press(lead, "class.step.explain")
    expect(wall.locator(".k-why .k-piece > span").first).to_have_css("opacity", "1")


def test_the_explanation_has_a_press_of_its_own(open_page, served):
    held, wall, ada = before_the_explanation(open_page, served)
    lead = held.lead
    expect(wall.locator(".k-caption")).to_contain_text("make n3 the leader")
    assert [page.locator(".k-why").count() for page in (lead, wall, ada)] == [1, 0, 0]

    press(lead, "class.step.explain")
    for page in (wall, ada):
        expect(page.locator(".k-why .k-piece > span").last).to_have_css("opacity", "1")
        expect(page.locator(".k-caption")).to_be_hidden()
    expect(wall.locator(".k-results li:visible")).to_have_text(re.compile("✓.*3"))
    expect(ada.locator(".k-results")).to_be_hidden()
    ada.get_by_text(text("class.question.tally")).click()
    expect(ada.locator(".k-results .own")).to_be_visible()

    lead.keyboard.press("PageUp")
    expect(wall.locator(".k-results li:visible")).to_have_count(3)
    expect(wall.locator(".k-caption:visible")).to_contain_text("make n3 the leader")
    press(lead, "class.step.explain")
    expect(wall.locator(".k-why")).to_be_visible()
    record(wall, ".k-caption")
    press(lead, "class.next")
    expect(wall.locator(".k-caption:visible")).to_contain_text("These messages are its")
    assert [it for it in seen(wall) if "make n3 the leader" in it] == []
    expect(wall.locator(".k-asked")).to_have_count(0)


def test_the_desk_says_when_it_has_no_prediction(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "heartbeats")
    begin(held)
    held.does("link n1 -> n2 delay 200ms")
    held.lead.evaluate(f"{PLAYHEAD}.follow()")  # the screen rests before that command
    crash(held.lead, "n3")
    expect(held.lead.locator(".k-no-prediction")).to_contain_text(text("class.predict.own"))


def test_a_predictions_vote_survives_page_up_and_a_reload(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "heartbeats")
    lead, ada = held.lead, held.phone("Ada")
    lead.keyboard.press("PageDown")
    expect(ada.locator(".k-caption")).to_contain_text("These messages are its")
    held.together(lead, ada)
    crash(lead, "n3")
    press(lead, "class.predict.ask")
    ada.get_by_role("button", name="Another server").click()
    expect(lead.get_by_text(text("class.question.count", count=1, of=1))).to_be_visible()
    lead.keyboard.press("PageUp")
    press(ada, "class.plan.explore")
    expect(ada.locator("body.exploring")).to_be_attached()
    press(lead, "class.predict.ask")
    expect(ada.locator('.k-way[aria-pressed="true"]')).to_have_text("Another server")
    expect(ada.locator("body.exploring")).to_have_count(0)
    lead.reload()
    lead.wait_for_function(f"() => document.querySelector('.k-count') && {PLAYHEAD}.roomPlayer?.untoldOrigin")
    press(lead, "class.step.votes")
    expect(main_button(lead)).to_have_text(text("story.go"))
    assert len(held.session.state.questions) == 1


def test_the_last_walls_after_two_protocols_side_by_side(open_page, served):
    part = {"kind": "lesson", "minutes": 5, "lesson": "split-brain", "to": "agreed"}
    held = on_plan(open_page, served, part, {"kind": "voices", "minutes": 1})
    lead, wall = held.lead, held.projector()
    held.begin()
    expect(wall.locator("body.pair")).to_be_attached()
    press(lead, "class.plan.next")
    expect(wall.locator(".k-voices")).to_be_visible()
    expect(wall.locator(".caption:visible")).to_have_count(0)
    press(lead, "class.end")
    press(lead, "class.yes")
    expect(wall.locator(".k-over")).to_be_visible()
    wall.set_viewport_size({"width": 1920, "height": 1080})
    assert wall.locator("#class").bounding_box()["width"] > 0.9 * wall.viewport_size["width"]
