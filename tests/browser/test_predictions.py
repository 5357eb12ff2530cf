"""A "what if" becomes a question: for a class, and for somebody alone."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.sizes import LAPTOP, viewport
from tests.limits import report_over
from tests.people.controls import (
    choose,
    from_menu,
    large_button,
    like,
    skip_to_result,
    switch_details,
    text_of,
)
from tests.people.hands import Hands
from tests.people.held import CONTEXT, PLAYHEAD, crash, on_lesson, on_room, skip_prediction, tell_to_the_end
from tests.people.rooms import Room
from tests.people.spoken import LISTENING, wait_to_hear

MOST_CONTROLS = 15
CONTROLS = """() => [...document.querySelectorAll('a[href], button, input, select, summary')]
  .filter(it => it.checkVisibility({visibilityProperty: true}) && !it.closest('.hidden, .until-focused'))
  .map(it => it.textContent.trim() || it.ariaLabel)"""


def quieten(lead):
    lead.set_viewport_size(viewport(LAPTOP))


def begun(open_page, room, **options):
    """Return a class on this room, whose desk has left the lobby."""
    held = on_room(open_page, room, **options)
    held.begin()
    return held


def crash_before_first_sentence(lead, node):
    """Only *Details* has the cluster beside the lobby. The detour then goes on in the ring."""
    switch_details(lead)
    lead.locator(".stage-svg:not(.ring-picture) .node").first.wait_for()
    crash(lead, node)
    switch_details(lead)
    lead.locator(".ring-picture .node").first.wait_for()
    lead.evaluate("document.activeElement.blur()")  # a clicker's keys do not work in the menu


def press(lead, *keys):
    """Press the desk's forward button each time that it has the next of these texts."""
    for key in keys:
        lead.locator(".k-next").get_by_role("button", name=text_of(key), exact=True).click()


def predict_and_reveal(lead):
    """Nobody answers."""
    press(lead, "class.predict.ask", "class.step.votes", "class.step.anyway")


def expect_quiet(lead):
    report_over(MOST_CONTROLS, "controls", lead.evaluate(CONTROLS))


@pytest.mark.slow
def test_a_class_predicts_with_a_clicker(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "heartbeats")
    lead, wall, ada = held.lead, held.projector_beside_lead(), held.phone("Ada", locale="zh-CN")
    held.play_at_reading_pace()
    quieten(lead)
    lead.keyboard.press("PageDown")
    expect(wall.locator(".k-caption")).to_contain_text("Each heartbeat restarts")
    held.together(lead, wall, ada)
    crash(lead, "n3")
    expect(lead.get_by_role("button", name=text_of("class.predict.ask")).first).to_be_visible()

    wall.keyboard.press("PageDown")
    expect(wall.locator(".k-question")).to_have_text(
        "Raft: Of the 5 servers, n3 is down. n3 was the leader. Who will lead a majority now?"
    )
    ada.get_by_role("button", name="另一台服务器").click()
    expect(lead.locator(".k-count")).to_contain_text("1 of 1")
    expect(ada.get_by_role("button", name="自己动手")).to_have_count(0)
    ada.get_by_role("button", name="举手").click()
    expect(lead.locator(".k-hands")).to_be_in_viewport(ratio=1)
    expect_quiet(lead)
    for key in (" ", ">", "."):
        lead.keyboard.press(key)
    expect(lead.get_by_text(text_of("story.why.asking")).first).to_be_visible()
    assert len(held.branch.story.steps) == 1

    wall.keyboard.press("PageDown")
    expect(wall.locator(".k-results")).to_be_visible()
    expect(wall.locator(".k-results .right, .k-why, .k-detour")).to_have_count(0)
    expect(lead.locator(".k-next .primary")).to_have_text(text_of("story.go"))
    assert len(held.branch.story.steps) == 1  # the votes have their own moment
    wall.keyboard.press("PageDown")
    expect(wall.locator(".caption-words:visible")).to_contain_text("timer runs out")
    expect(ada.locator(".k-verdict")).to_have_count(0)
    expect_quiet(lead)

    tell_to_the_end(lead)
    expect(wall.locator(".k-results .right")).to_contain_text(text_of("predict.choice.new-leader"))
    expect(ada.locator(".k-verdict.right")).to_be_visible()
    assert held.session.state.questions[-1].mark_of("p1") == "right"
    wall.keyboard.press("PageDown")
    expect(wall.locator(".k-why")).to_contain_text("That majority elects a leader.")
    expect(lead.locator(".k-next .primary")).to_have_text(text_of("class.detour.lesson"))
    wall.keyboard.press("PageDown")
    expect(wall.locator(".k-detour")).to_have_count(0)
    expect(wall.locator(".k-question")).to_have_count(0)


def test_ask_me_first(open_page, served):
    room = served.make(protocol="raft", time=1_000_000)
    page = open_page(f"/rooms/{room['id']}#driver={room['token']}", LAPTOP, motion="reduce")
    from_menu(page, text_of("story.ask"))
    page.locator(".ask-first").wait_for(state="attached")
    page.get_by_role("button", name=text_of("invitation.crash-leader"), exact=True).click()
    expect(page.locator(".ask-first")).to_contain_text("Who will lead a majority now?")
    page.get_by_role("button", name=text_of("predict.choice.no-leader")).click()
    expect(page.locator(".ask-first")).to_be_hidden()
    skip_to_result(page)
    expect(page.locator(".ask-first")).to_contain_text("The answer is “Another server”.")
    page.locator(".ask-first").get_by_role("button", name="Close").click()
    expect(page.locator(".ask-first")).to_be_hidden()


@pytest.mark.slow
def test_a_predicted_election_is_shown_though_the_lessons_timers_are_long(open_page, served):
    held = on_lesson(open_page, served, "raft-figure-8", "rule")
    lead = held.lead
    held.play_at_reading_pace()
    lead.keyboard.press("PageDown")
    expect(lead.locator(".k-caption")).to_contain_text("The logs are equal")
    expect(lead.locator(".node.leads")).to_have_count(1)
    crash(lead, "n1")
    press(lead, "class.predict.ask", "class.step.votes")
    tell_to_the_end(lead)
    expect(lead.locator(".node.leads:not(.crashed)")).to_have_count(1)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("step", "victim", "question", "ending"),
    [
        ("paxos-parliament/promise", "n2", "Can n1 still get blue chosen?", "c1 learns that blue is chosen"),
        ("paxos-parliament/promise", "n1", "Will blue survive", "blue was certain to be lost"),
        ("paxos-parliament/accept", "n1", "Will blue survive", "blue was certain to survive"),
        ("paxos-duel/duel", "n1", "a new proposal", "c2 "),
        ("paxos-duel/duel", "n5", "a new proposal", "c1 "),
    ],
)
def test_a_detour_is_about_the_lessons_open_request(open_page, served, step, victim, question, ending):
    held = on_lesson(open_page, served, *step.split("/"))
    lead = held.lead
    crash_before_first_sentence(lead, victim)
    lead.get_by_role("button", name=text_of("class.predict.ask")).first.click()
    expect(lead.locator(".k-question")).to_contain_text(question)
    press(lead, "class.step.votes")
    tell_to_the_end(lead)
    expect(lead.locator(".caption-words:visible")).to_contain_text(ending)


@pytest.mark.slow
def test_a_crashed_leaders_answer_was_sent_before_the_crash(open_page, served):
    lead = on_lesson(open_page, served, "raft-replication", "answer").lead
    crash_before_first_sentence(lead, "n1")
    press(lead, "class.predict.ask", "class.step.votes", "story.go")
    expect(lead.locator(".caption-words:visible")).to_contain_text("still in flight")
    press(lead, "story.go")
    expect(lead.locator(".caption-words:visible")).to_contain_text("sent its answer before it crashed")


IS_SEEN = """it => it.offsetHeight > 1 && it.checkVisibility({visibilityProperty: true})"""


def seen(page, *selectors):
    return [it for it in selectors if any(el.evaluate(IS_SEEN) for el in page.locator(it).all())]


@pytest.mark.slow
def test_a_prediction_shows_its_question_then_its_story_then_its_reason(open_page, served):
    held = begun(open_page, Room(served, services=["2pc"]))
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada")
    parts = (".k-given", ".k-why", ".caption-words")
    crash(lead, "n2")
    lead.get_by_role("button", name=text_of("class.predict.ask")).first.click()
    expect(wall.locator(".k-given")).to_contain_text("n2 is down.")
    assert seen(wall, *parts) == [".k-given"]
    expect(ada.locator("#stage svg").get_by_text("account A")).to_be_visible()
    asked_about = ada.locator("#stage").bounding_box()

    ada.get_by_role("button", name="Yes").click()
    expect(ada.locator(".k-own")).to_be_visible()
    assert ada.locator("#stage").bounding_box() == pytest.approx(asked_about, abs=3)
    press(lead, "class.step.votes")
    expect(ada.locator(".k-tally")).to_be_visible()
    lead.keyboard.press("PageDown")
    expect(wall.locator(".caption-words:visible")).to_contain_text("A transfer needs every participant")
    assert seen(ada, *parts) == [".caption-words"]

    expect(wall.locator(".k-results .right")).to_contain_text("No")  # that was the story's last sentence
    lead.keyboard.press("PageDown")
    for page in (wall, ada):
        expect(page.locator(".k-why")).to_contain_text("A commit needs every server")
        assert seen(page, *parts) == [".k-why"]


@pytest.mark.slow
def test_the_sides_are_counted_only_after_the_vote(open_page, served):
    held = begun(open_page, Room(served, services=["raft"]))
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada")
    counts = wall.locator(".wall-sides, .label-majority")
    large_button(lead, "cut").click()
    expect(wall.locator(".caption-words:visible")).to_contain_text("partition")
    expect(counts.filter(has_text=re.compile(r"\d"))).to_have_count(0)  # they would give the answer away
    expect(ada.locator(".board-text")).to_contain_text(text_of("stage.table.sides"), use_inner_text=False)
    expect(ada.locator(".label-majority")).to_have_count(0)
    lead.get_by_role("button", name=text_of("class.predict.ask")).first.click()
    expect(wall.locator(".k-eyebrow")).to_have_text(text_of("class.prediction"))
    expect(counts.filter(has_text=re.compile(r"\d"))).to_have_count(0)

    ada.get_by_role("button", name=text_of("predict.choice.no-leader")).click()
    expect(lead.locator(".k-count")).to_contain_text("1 of 1")
    press(lead, "class.step.votes")
    expect(counts).to_contain_text(["3 of 5"])


@pytest.mark.slow
def test_a_small_phone_shows_the_logs_beside_a_question(open_page, served):
    room = Room(served, services=["raft"])
    room.command("partition n5 | n1 n2 n3 n4")
    held = begun(open_page, room, after=1_000_000)
    lead, ada = held.lead, held.phone("Ada")
    ada.set_viewport_size({"width": 360, "height": 540})
    crash(lead, "n2")
    lead.get_by_role("button", name=text_of("class.predict.ask")).first.click()
    expect(ada.locator(".k-ways")).to_be_visible()
    expect(ada.locator("#stage .node.crashed")).to_have_count(1)
    expect(ada.locator(".cell", has_text="no-op").last).to_be_in_viewport(ratio=0.999)
    expect(ada.locator('[data-server="n5"]')).not_to_contain_text("no-op")


@pytest.mark.slow
def test_a_duel_says_who_wants_which_value(open_page, served):
    held = begun(open_page, Room(served, services=["paxos"]))
    held.lead.get_by_role("button", name=text_of("invitation.duel")).click()
    held.lead.get_by_role("button", name=text_of("class.predict.ask")).first.click()
    expect(held.lead.locator(".k-question")).to_have_text(
        "Paxos: n1 wants purple. n5 wants blue. Which value can be chosen?"
    )


@pytest.mark.slow
def test_a_detour_leaves_comments_to_its_sentences_unless_details_are_on(open_page, served):
    held = on_lesson(open_page, served, "paxos-parliament", "promise")
    lead = held.lead
    picture = lead.locator("#stage .stage-svg")
    crash_before_first_sentence(lead, "n2")
    expect(lead.locator(".caption-words:visible")).to_contain_text("n2, n5 are down")
    expect(picture).to_contain_text("promised")
    expect(picture).not_to_contain_text(like("board.paxos.wants"))
    switch_details(lead)
    expect(picture).to_contain_text(like("board.paxos.wants", node="n1", wanted="blue"))


@pytest.mark.slow
def test_a_detour_counts_a_candidates_votes_once(open_page, served):
    room = Room(served)
    made = served.make(protocol="raft", time=1_000_000)
    room.id, room.token = made["id"], made["token"]
    held = begun(open_page, room)
    lead, wall = held.lead, held.projector()
    large_button(lead, "crash-leader").click()
    expect(lead.get_by_role("button", name=text_of("class.predict.ask")).first).to_be_visible()
    skip_prediction(lead)
    expect(lead.locator("#stage .rim")).to_have_attribute("data-votes", "1")
    expect(wall.locator("#stage .rim")).to_have_attribute("data-votes", "1")
    expect(wall.locator("#stage .stage-svg")).not_to_contain_text("has 1 vote")


@pytest.mark.slow
def test_a_missed_prediction_is_kept_with_its_reason(open_page, served):
    held = begun(open_page, Room(served, services=["2pc"]))
    lead, ada = held.lead, held.phone("Ada")
    quieten(lead)
    crash(lead, "n2")
    predict_and_reveal(lead)
    lead.get_by_role("button", name=text_of("class.end")).click()
    lead.locator(".danger").click()
    expect(ada.locator(".k-mine").get_by_text("A commit needs every server")).to_be_visible()


@pytest.mark.slow
def test_a_restarted_coordinator_shows_what_it_had_saved(open_page, served):
    held = on_lesson(open_page, served, "two-phases", "commit")
    lead, wall = held.lead, held.projector()
    switch_details(lead)  # only the board shows a write to disk that is under way
    writing, undecided = (
        lead.locator("#stage svg").get_by_text(text_of(f"board.commit.saved.{it}"))
        for it in ("writing", "undecided")
    )
    expect(writing).to_be_visible()
    crash(lead, "n1")
    expect(lead.get_by_role("button", name=text_of("class.predict.ask")).first).to_be_visible()
    Hands(lead).stop()
    lead.locator('[data-node="n1"]').click()
    lead.keyboard.press("PageDown")
    expect(wall.locator(".k-question")).to_contain_text("n1 has just restarted.")
    expect(wall.locator('[data-node="n1"].crashed')).to_have_count(0)
    expect(writing).to_have_count(0)
    expect(undecided).to_be_visible()
    expect(wall.locator('[data-server="n1"] .cell')).to_contain_text(text_of("shelf.commit.cause.no-record"))


def tell_to_propose(lead, node, value):
    lead.locator(f'[data-node="{node}"]').click(button="right")
    choose(lead, "Tell it: propose")
    lead.locator(".menu-form input").fill(value)
    lead.get_by_role("button", name=text_of("stage.form.send"), exact=True).click()


@pytest.mark.slow
def test_the_ballot_that_was_asked_about_is_played_next(open_page, served):
    held = on_lesson(open_page, served, "paxos-safe", "crash")
    lead, ada = held.lead, held.phone("Ada")
    quieten(lead)
    lead.keyboard.press("PageDown")
    expect(lead.locator(".k-caption")).to_contain_text("Next, n3 wants blue.")
    expect(lead.locator('[data-node="n1"].crashed')).to_be_visible()
    held.together(lead)
    crash(lead, "n4")
    predict_and_reveal(lead)
    expect(ada.locator(".k-tally")).to_be_visible()
    expect(lead.locator(".k-next .primary")).to_have_text(text_of("class.predict.show"))
    lead.keyboard.press("PageDown")
    expect(lead.locator(".caption-words:visible")).to_contain_text("n5 wants purple")
    expect(lead.locator(".k-next .primary")).to_have_text(text_of("story.go"))
    expect(lead.locator(".k-no-prediction")).to_have_count(0)
    lead.keyboard.press("PageDown")
    expect(lead.locator(".caption-words:visible")).to_contain_text("n2 reports red, so n5 must propose it")
    tell_to_the_end(lead)

    lead.get_by_role("button", name=text_of("class.detour.lesson")).first.click()
    expect(lead.locator(".k-caption")).to_contain_text("Next, n3 wants blue.")
    tell_to_propose(lead, "n5", "purple")
    predict_and_reveal(lead)  # it no longer counts as the demonstration, so it gets a question
    expect(lead.locator(".k-question")).to_contain_text("Will red survive the next proposal?")


@pytest.mark.slow
@pytest.mark.parametrize("way", ["clicker", "tab"])
def test_a_prediction_leaves_after_its_story_or_with_its_protocol(open_page, served, way):
    held = begun(open_page, Room(served, services=["2pc", "raft"]))
    lead, ada = held.lead, held.phone("Ada")
    quieten(lead)
    crash(lead, "n2")
    predict_and_reveal(lead)
    expect(ada.locator(".k-tally")).to_be_visible()
    if way == "tab":
        lead.get_by_role("button", name="Raft", exact=True).click()
    else:
        tell_to_the_end(lead)
        lead.keyboard.press("PageDown")
        expect(lead.locator(".k-next .primary")).to_have_text("Done")
        lead.keyboard.press("PageDown")
    expect(ada.locator(".k-asked")).to_have_count(0)


@pytest.mark.slow
def test_another_protocols_tab_does_not_end_a_vote(open_page, served):
    lead = begun(open_page, Room(served, services=["2pc", "raft"])).lead
    crash(lead, "n2")
    lead.get_by_role("button", name=text_of("class.predict.ask")).first.click()
    expect(lead.locator(".k-question")).to_be_visible()
    lead.get_by_role("button", name="Raft", exact=True).click()
    expect(lead.locator(".notice.shown")).to_have_text(text_of("story.why.asking"))
    expect(lead.locator(".lens-tabs .on")).to_have_text("2PC")


@pytest.mark.slow
def test_wall_and_phone_name_the_protocol_that_the_lead_shows(open_page, served):
    held = begun(open_page, Room(served, services=["2pc", "raft"]))
    wall, ada = held.projector(), held.phone("Ada", script=LISTENING)
    held.lead.get_by_role("button", name="Raft", exact=True).click()
    expect(wall.locator(".stage-name:visible")).to_have_text("Raft")
    expect(ada.locator("#where")).to_have_text("Raft")
    wait_to_hear(ada, "Raft")


@pytest.mark.slow
def test_the_quiet_desks_protocols_are_in_sight_and_stay_put_under_the_pointer(open_page, served):
    lead = begun(open_page, Room(served, services=["2pc", "raft"])).lead
    quieten(lead)
    raft = lead.get_by_role("button", name="Raft", exact=True)
    expect(lead.locator("body.quiet-desk")).to_be_attached()
    expect(raft).to_be_in_viewport(ratio=1)
    box = raft.bounding_box()
    raft.click()
    expect(lead.locator(".lens-tabs .on")).to_have_text("Raft")
    assert raft.bounding_box() == pytest.approx(box, abs=3)


@pytest.mark.slow
def test_a_question_about_a_new_transfer_does_not_show_the_outcome_of_the_last(open_page, served):
    room = Room(served, services=["2pc"])
    room.command("request c1 transfer 1000")
    lead = begun(open_page, room).lead
    quieten(lead)
    picture = lead.locator("#stage .stage-svg")
    expect(picture).to_contain_text("committed")
    large_button(lead, "crash-after-votes").click()
    lead.get_by_role("button", name=text_of("class.predict.ask")).first.click()
    expect(lead.locator(".k-question")).to_contain_text("n1 will crash once the votes are in.")
    expect(picture).not_to_contain_text("committed")
    expect(picture.get_by_text("idle", exact=True)).to_have_count(5)


@pytest.mark.slow
def test_a_dropped_vote_is_predicted_and_told_press_by_press(open_page, served):
    held = on_lesson(open_page, served, "two-phases", "yes")
    lead, ada = held.lead, held.phone("Ada")
    caption = lead.locator(".caption-words:visible")
    held.play_at_reading_pace()
    quieten(lead)
    lead.keyboard.press("PageDown")
    expect(lead.locator(".k-caption")).to_contain_text("vote yes")
    held.together(lead)
    votes = f"Object.entries({PLAYHEAD}.shown.view.messages).filter(([, m]) => m.src === 'n3')"
    lead.wait_for_function(f"() => {votes}.length")
    lead.evaluate(f"{CONTEXT}.actions.run('message.drop', {votes}[0][0])")
    expect(caption).to_have_text("A message from n3 to n1 is lost.")
    predict_and_reveal(lead)
    lead.keyboard.press("PageDown")
    expect(caption).to_contain_text("No vote arrived from n3 in time")
    lead.keyboard.press("PageUp")
    expect(caption).to_contain_text("is lost")
    tell_to_the_end(lead)
    lead.keyboard.press("PageDown")
    expect(ada.locator(".k-why")).to_contain_text("No vote will arrive from n3")


@pytest.mark.slow
def test_an_order_from_a_servers_menu_is_predicted(open_page, served):
    lead = begun(open_page, Room(served, services=["paxos"])).lead
    tell_to_propose(lead, "n5", "green")
    lead.get_by_role("button", name=text_of("class.predict.ask")).first.click()
    expect(lead.locator(".k-question")).to_have_text("Paxos: n5 wants green. Which value can be chosen?")


@pytest.mark.slow
@pytest.mark.parametrize("loss", ["0", "0.5"])
def test_nothing_is_predicted_while_a_link_loses_messages(open_page, served, loss):
    room = Room(served, services=["2pc"])
    for text in ("link n1 -- n3 loss 1", f"link n1 -- n3 loss {loss}"):
        room.command(text)
    lead = begun(open_page, room).lead
    quieten(lead)
    crash(lead, "n2")
    expect(lead.locator(".k-next .primary")).to_have_text(
        text_of("class.predict.ask") if loss == "0" else text_of("story.go")
    )


@pytest.mark.slow
def test_a_press_does_not_reveal_a_question_while_the_phones_are_away(open_page, served):
    held = begun(open_page, Room(served, services=["2pc"]))
    lead = held.lead
    held.cut_off(held.phone("Ada"))
    quieten(lead)
    crash(lead, "n2")
    expect(lead.get_by_text("0 here")).to_be_attached()
    predict_and_reveal(lead)
    expect(lead.locator(".k-results")).to_be_visible()
