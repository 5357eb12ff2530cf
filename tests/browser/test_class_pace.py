"""A class's screens show one thing at a time, agree with each other, and lose no press."""

import re

import msgspec
import pytest
from playwright.sync_api import Page, expect

from app.teach.classes.events import LEAD, Ask
from app.teach.classes.plan import ready_plans
from tests.browser.held import CONTEXT, PLAYHEAD, TIME, crash, on_lesson, on_plan
from tests.browser.spoken import LISTENING, wait_to_hear
from tests.browser.test_access_class import LAPTOP_MAGNIFIED, press
from tests.browser.test_predictions import quieten

pytestmark = pytest.mark.slow

_, TWO_LEADERS, _, REPLICATION, *_ = msgspec.to_builtins(ready_plans()["15-raft"].parts)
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
    expect(lead.locator(".k-next .primary")).to_have_text("Next sentence")
    while until not in (label := lead.locator(".k-next .primary").inner_text()):
        said = lead.locator(".k-caption").inner_text()
        press(lead, label)
        expect(lead.locator(".k-caption")).not_to_have_text(said)


def before_the_explanation(open_page, served):
    """A class whose one student has answered wrongly, and has seen the run."""
    part = {"kind": "lesson", "minutes": 5, "lesson": "raft-election", "from": "votes", "to": "crash"}
    held = on_plan(open_page, served, part)
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada")
    quieten(lead)
    lead.keyboard.press("PageDown")
    ada.locator(".k-way").last.click()
    expect(lead.get_by_text("1 of 1 answered")).to_be_visible()
    press(lead, "Reveal answer")
    through_sentences(lead, "Explain why")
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
    press(lead, "Explain why")
    wait_to_hear(ada, "commits nothing")
    expect(ada.locator(".k-why .k-piece").first).to_be_in_viewport(ratio=0.95)

    lead.keyboard.press("PageDown")
    wait_to_hear(ada, "Raft: replicating the log")
    expect(lead.locator(".k-lesson")).to_be_visible()
    crash(lead, "n1")
    expect(lead.get_by_role("button", name="Let the class predict")).to_be_visible()  # despite slow links


@pytest.mark.parametrize("pressed_on", ["lead", "wall"])
def test_a_press_while_the_pages_load_is_carried_out(open_page, served, pressed_on):
    slides = [{"kind": "slide", "minutes": 1, "text": {"en": text}} for text in ("One", "Two", "Three")]
    held = on_plan(open_page, served, *slides)
    lead, wall = held.lead, held.projector_beside_lead()
    lead.keyboard.press("PageDown")
    expect(wall.locator(".k-board")).to_contain_text("One")
    lead.route("**/later/class.json*", lambda route: None)
    with lead.expect_request("**/later/class.json*"):
        lead.reload(wait_until="commit")
    (lead if pressed_on == "lead" else wall).keyboard.press("PageDown")
    lead.unroute("**/later/class.json*")  # which lets the request go on
    expect(wall.locator(".k-board")).to_contain_text("Two")
    lead.reload()
    expect(lead.locator("#k-plan")).to_have_text("Part 2 of 3")
    assert held.session.state.progress.at == 1
    wall.close()


def test_nothing_flashes_around_a_reveal_and_two_detours(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "votes")
    lead, ada = held.lead, held.phone("Ada", script=LISTENING)
    lead.keyboard.press("x")
    ada.locator(".k-way").last.press("Enter")
    wait_to_hear(ada, "Your answer")
    record(ada, ".k-asked :is(.k-note, .k-verdict), .stage-box .caption-words")
    held.play_at_reading_pace()
    press(lead, "Reveal and play the run")
    wait_to_hear(ada, "make n3 the leader")
    for count in (1, 2):
        crash(lead, "n3")
        ada.wait_for_function("n => spoken.filter(it => it.includes('n3 is down')).length == n", arg=count)
        press(lead, "Back to the lesson")
        expect(ada.locator(".k-verdict")).to_have_text("Not this time")
        expect(lead.locator(".k-caption")).to_contain_text(
            "make n3 the leader"
        )  # or a click would restart n3
    flashes = ("Voting has closed", "You have not answered", "sends AppendEntries")
    assert [it for it in seen(ada) if any(words in it for words in flashes)] == []


def test_a_question_comes_back_with_its_step(open_page, served):
    held, wall, ada = before_the_explanation(open_page, served)
    lead = held.lead
    press(lead, "Explain why")
    press(lead, "Next step")
    expect(lead.locator(".k-caption:visible")).to_contain_text("pale dots")

    record(ada, ".k-ways")
    lead.keyboard.press("PageUp")
    expect(wall.locator(".k-caption:visible")).to_contain_text("make n3 the leader")
    expect(wall.locator(".k-results li:visible")).to_have_count(3)
    expect(ada.locator(".k-verdict")).to_have_text("Not this time")
    assert seen(ada) == []
    press(lead, "Explain why")
    press(lead, "Next step")
    expect(lead.locator(".k-caption:visible")).to_contain_text("pale dots")

    through_sentences(lead, "Next step")
    press(lead, "Next step")
    ada.locator(".k-way").first.click()
    expect(lead.get_by_text("1 of 1 answered")).to_be_visible()
    lead.keyboard.press("PageUp")
    expect(lead.locator(".k-caption:visible")).to_contain_text("restarts")
    press(lead, "Next step")
    expect(ada.locator(".k-way").first).to_have_attribute("aria-pressed", "true")
    assert [q.phase for q in held.session.state.questions] == ["revealed", "open"]


def test_only_the_lessons_sentences_show_on_the_way_back(open_page, served):
    part = {"kind": "lesson", "minutes": 5, "lesson": "paxos-parliament", "from": "leaves"}
    held = on_plan(open_page, served, part)
    lead, wall = held.lead, held.projector()
    caption = wall.locator(".caption-words:visible")
    held.begin()
    press(lead, "Next step")
    press(lead, "Reveal answer")
    expect(caption).to_contain_text("n2 still has")
    expect(lead.locator(".k-next .primary")).to_have_text("Explain why")
    record(wall, ".caption-words")
    lead.keyboard.press("PageUp")
    expect(caption).to_contain_text("n2 crashes")
    assert [it[:10] for it in seen(wall)] in (["n2 still h", "n2 crashes"], ["n2 crashes"])

    crash(lead, "n3")
    expect(lead.get_by_role("button", name="Let the class predict")).to_be_visible()
    expect(caption).to_contain_text("n3 is down")
    record(wall, ".caption-words")
    lead.keyboard.press("PageUp")
    expect(caption).to_contain_text("n2 crashes")
    assert {it[:10] for it in seen(wall)} <= {"n3 is down", "n2 crashes"}


def test_a_prediction_and_its_reason_show_what_each_acceptor_holds(open_page, served):
    held = on_lesson(open_page, served, "paxos-safe", "red-again")
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada")
    quieten(lead)
    lead.keyboard.press("PageDown")
    expect(lead.locator(".k-caption")).to_contain_text("Back to before")
    press(lead, "Next sentence")
    expect(lead.locator(".k-caption")).to_contain_text("It finds red")
    held.together(lead, wall)
    lead.locator('[data-node="n1"]').click()
    press(lead, "Let the class predict")
    evidence = [page.locator(".board", has_text=re.compile("blue.{1,5}ballot 3")) for page in (wall, ada)]
    ada.locator(".k-way").first.click()
    expect(lead.get_by_text("1 of 1 answered")).to_be_visible()
    press(lead, "Reveal answer")
    expect(ada.locator(".k-verdict")).to_be_visible()
    for board in evidence:
        expect(board).to_be_visible()
    press(lead, "Next sentence")
    expect(wall.locator(".board", has_text="last accepted")).to_have_count(0)


def test_a_detour_says_that_the_lesson_still_drops_messages(open_page, served):
    held = on_lesson(open_page, served, "2pc-blocks", "dies")
    lead = held.lead
    quieten(lead)
    lead.keyboard.press("PageDown")
    expect(lead.locator(".k-question")).to_contain_text("What does n3 do?")
    crash(lead, "n2")
    sentence = lead.locator(".caption-words:visible")
    for words in ("n2 is down", "still reaches n1", "sends the commit"):
        expect(sentence).to_contain_text(words)
        press(lead, "Next sentence")
    expect(sentence).to_contain_text("dropped or held on purpose")


def test_a_vote_goes_on_after_a_question_in_between_unless_it_is_skipped(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "votes")
    lead, ada = held.lead, held.phone("Ada")
    lead.keyboard.press("x")
    ada.locator(".k-way").last.click()
    expect(lead.get_by_text("1 of 1 answered")).to_be_visible()
    served.inside(lambda: held.session.say(LEAD, Ask("choices", "Too fast?", ("Yes", "No"))))
    expect(lead.locator(".k-question")).to_have_text("Too fast?")
    press(lead, "Done")
    press(lead, "Ask this step’s question")
    expect(ada.locator('.k-way[aria-pressed="true"]')).to_have_text("5")
    expect(lead.locator(".k-question")).to_contain_text("How many votes")
    press(lead, "Done")
    expect(lead.locator(".k-asked")).to_have_count(0)
    expect(lead.locator(".k-lesson .k-head .primary")).to_contain_text("Play")


def test_going_back_to_a_lesson_finds_its_final_challenge(open_page, served):
    part = {"kind": "lesson", "minutes": 5, "lesson": "raft-election", "from": "again", "to": "majority"}
    held = on_plan(open_page, served, part, TWO_LEADERS)
    lead, wall = held.lead, held.projector()
    quieten(lead)
    lead.keyboard.press("PageDown")
    through_sentences(lead, "Next step")
    press(lead, "Next step")
    expect(wall.locator(".k-asked")).to_contain_text("Challenge")
    press(lead, "Next part")
    expect(lead.locator(".k-question")).to_contain_text("basic Raft")
    lead.keyboard.press("PageUp")
    expect(lead.locator("#k-lesson")).to_have_text("Step 2 of 2")
    expect(wall.locator(".k-asked")).to_contain_text("Challenge")


def test_the_wall_keeps_up_with_answers_and_presses(open_page, served):
    held = on_plan(open_page, served, TWO_LEADERS)
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada")
    wall.evaluate("performance.now = () => 1")  # no turn ends
    lead.keyboard.press("PageDown")
    expect(wall.locator(".k-options")).to_have_css("opacity", "0")
    ada.locator(".k-way").first.click()
    expect(wall.locator(".k-options")).to_have_css("opacity", "1")
    press(lead, "Reveal")
    press(lead, "Explain why")
    expect(wall.locator(".k-why .k-piece > span").first).to_have_css("opacity", "1")


def test_the_explanation_has_a_press_of_its_own(open_page, served):
    held, wall, ada = before_the_explanation(open_page, served)
    lead = held.lead
    expect(wall.locator(".k-caption")).to_contain_text("make n3 the leader")
    assert [page.locator(".k-why").count() for page in (lead, wall, ada)] == [1, 0, 0]

    press(lead, "Explain why")
    for page in (wall, ada):
        expect(page.locator(".k-why .k-piece > span").last).to_have_css("opacity", "1")
        expect(page.locator(".k-caption")).to_be_hidden()
    expect(wall.locator(".k-results li:visible")).to_have_text(re.compile("✓.*3"))
    expect(ada.locator(".k-results")).to_be_hidden()
    ada.get_by_text("Everyone’s answers").click()
    expect(ada.locator(".k-results .own")).to_be_visible()

    lead.keyboard.press("PageUp")
    expect(wall.locator(".k-results li:visible")).to_have_count(3)
    expect(wall.locator(".k-caption:visible")).to_contain_text("make n3 the leader")
    press(lead, "Explain why")
    expect(wall.locator(".k-why")).to_be_visible()
    record(wall, ".k-caption")
    press(lead, "Next step")
    expect(wall.locator(".k-caption:visible")).to_contain_text("pale dots")
    assert [it for it in seen(wall) if "make n3 the leader" in it] == []
    expect(wall.locator(".k-asked")).to_have_count(0)


def test_the_way_back_from_a_detour_hides_the_end_of_the_step_for_a_moment(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "votes")
    lead, wall = held.lead, held.projector()
    lead.keyboard.press("x")
    press(lead, "Reveal and play the run")
    expect(wall.locator(".k-caption")).to_contain_text("asks the others")
    crash(lead, "n1")
    expect(wall.locator(".caption-words:visible")).to_contain_text("n1 is down")
    wall.evaluate(
        "addEventListener('animationstart', e => globalThis.unseen ||= e.target.matches('.stages'))"
    )
    lead.route("**/steps/votes", lambda route: route.fetch())  # the lead never hears that the room is back
    press(lead, "Back to the lesson")
    wall.wait_for_function("() => globalThis.unseen")
    expect(wall.locator(".stages")).to_have_css("opacity", "1")
    lead.unroute_all(behavior="ignoreErrors")


def test_the_desk_says_when_it_has_no_prediction(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "heartbeats")
    expect(held.lead.locator(".k-lesson")).to_be_visible()
    held.does("link n1 -> n2 delay 200ms")
    crash(held.lead, "n3")
    expect(held.lead.locator(".k-no-prediction")).to_contain_text("No prediction")


def test_a_predictions_vote_survives_page_up_and_a_reload(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "heartbeats")
    lead, ada = held.lead, held.phone("Ada")
    quieten(lead)
    lead.keyboard.press("PageDown")
    expect(ada.locator(".k-caption")).to_contain_text("pale dots")
    held.together(lead, ada)
    crash(lead, "n3")
    press(lead, "Let the class predict")
    ada.get_by_role("button", name="Another server").click()
    expect(lead.get_by_text("1 of 1 answered")).to_be_visible()
    lead.keyboard.press("PageUp")
    press(ada, "Try it yourself")
    expect(ada.locator("body.exploring")).to_be_attached()
    press(lead, "Let the class predict")
    expect(ada.locator('.k-way[aria-pressed="true"]')).to_have_text("Another server")
    expect(ada.locator("body.exploring")).to_have_count(0)
    lead.reload()
    lead.wait_for_function(
        f"() => document.querySelector('.k-count') && {PLAYHEAD}.roomPlayer?.openPrediction"
    )
    press(lead, "Reveal answer")
    expect(lead.locator(".k-next .primary")).to_have_text("Next sentence")
    assert len(held.session.state.questions) == 1


def test_no_page_leaps_to_the_end_of_the_first_step_that_plays(open_page, served):
    slide = {"kind": "slide", "minutes": 1, "text": {"en": "One"}}
    held = on_plan(open_page, served, slide, {"kind": "lesson", "minutes": 5, "lesson": "two-phases"})
    lead = held.lead
    press(lead, "Begin")
    press(lead, "Next part")
    expect(lead.locator(".k-caption")).to_be_visible()
    wall = held.projector()
    before = wall.evaluate(TIME)
    lead.route("**/steps/*", lambda route: route.fetch())  # the lead never hears that the room has gone on
    head = held.branch.timeline.head
    press(lead, "Next step")
    wall.wait_for_function(f"head => {CONTEXT}.store.head > head && !{PLAYHEAD}.following", arg=head)
    expect(wall.locator(".k-caption")).to_be_visible()
    assert wall.evaluate(TIME) == before
    lead.unroute_all(behavior="ignoreErrors")


def test_the_last_walls_after_two_protocols_side_by_side(open_page, served):
    part = {"kind": "lesson", "minutes": 5, "lesson": "three-phases", "to": "back"}
    held = on_plan(open_page, served, part, {"kind": "voices", "minutes": 1})
    lead, wall = held.lead, held.projector()
    held.begin()
    expect(wall.locator("body.pair")).to_be_attached()
    press(lead, "Next part")
    expect(wall.locator(".k-voices")).to_be_visible()
    expect(wall.locator(".caption:visible")).to_have_count(0)
    press(lead, "End the class")
    press(lead, "Yes")
    expect(wall.locator(".k-over")).to_be_visible()
    wall.set_viewport_size({"width": 1920, "height": 1080})
    assert wall.locator("#class").bounding_box()["width"] > 0.9 * wall.viewport_size["width"]


def test_page_down_undoes_page_up_in_a_question_of_ones_own(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "heartbeats")
    lead, ada = held.lead, held.phone("Ada")
    quieten(lead)
    served.inside(lambda: held.session.say(LEAD, Ask("choices", "Too fast?", ("Yes", "No"))))
    ada.locator(".k-way").first.click()
    expect(lead.get_by_text("1 of 1 answered")).to_be_visible()
    lead.keyboard.press("PageUp")
    press(lead, "Ask it again")
    expect(ada.locator('.k-way[aria-pressed="true"]')).to_have_text("Yes")
    expect(lead.locator(".k-next .primary")).to_have_text("Reveal answer")


def test_an_explained_question_does_not_come_back_after_a_detour(open_page, served):
    held, wall, ada = before_the_explanation(open_page, served)
    lead = held.lead
    press(lead, "Explain why")
    expect(wall.locator(".k-why")).to_be_visible()
    record(wall, ".caption-words")
    crash(lead, "n3")
    expect(wall.locator(".caption-words:visible")).to_contain_text("n3 is down")
    assert [it for it in seen(wall) if "make n3 the leader" in it] == []
    press(lead, "Back to the lesson")
    for page in (wall, ada):
        expect(page.locator(".k-caption:visible")).to_contain_text("make n3 the leader")
        expect(page.locator(".k-asked")).to_have_count(0)
    expect(lead.locator(".k-next .primary")).to_have_text("Next step")


def test_a_phone_keeps_the_board_when_a_question_comes_before_its_step(open_page, served):
    held = on_plan(
        open_page, served, {"kind": "lesson", "minutes": 5, "lesson": "paxos-parliament", "from": "promise"}
    )
    lead, ada = held.lead, held.phone("Ada")
    quieten(lead)
    lead.keyboard.press("PageDown")
    ada.locator(".k-way").first.click()
    expect(lead.get_by_text("1 of 1 answered")).to_be_visible()
    press(lead, "Reveal answer")
    through_sentences(lead, "Explain why")
    expect(ada.locator(".k-caption")).to_contain_text("three promises")
    served.inside(lambda: held.session.say(LEAD, Ask("choices", "Free?", ("Yes", "No"), step="accept")))
    expect(ada.locator(".k-way").first).to_be_visible()
    expect(ada.locator("#stage")).to_contain_class("on-board")
