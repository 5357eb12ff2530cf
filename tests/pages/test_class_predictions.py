"""A "what if" becomes a question: for a class, and for somebody alone."""

import re

import pytest

from tests.browser.sizes import LAPTOP
from tests.people.controls import choose, from_menu, large_button, skip_to_result
from tests.people.desk import (
    advance,
    button,
    caption,
    end_class,
    go_on,
    main_button,
    predict_and_reveal,
    press,
    text,
)
from tests.people.held import PLAYHEAD, begun, crash, on_lesson, skip_prediction, tell_to_the_end
from tests.people.lectures import expect_quiet
from tests.people.rooms import Room
from tests.people.spoken import LISTENING, wait_to_hear
from tests.simulated.expect import expect


def shown(page, *selectors):
    """Return those of which a sighted person can read something."""
    return [it for it in selectors if any(page.locator(it).read("visible_text"))]


def test_a_class_predicts_with_a_clicker(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "heartbeats")
    lead, wall, ada = held.lead, held.projector_beside_lead(), held.phone("Ada", locale="zh-CN")
    held.play_at_reading_pace()
    lead.keyboard.press("PageDown")
    expect(wall.locator(".k-caption")).to_contain_text("Each heartbeat restarts")
    held.together(lead, wall, ada)
    crash(lead, "n3")
    expect(lead.get_by_role("button", name=text("class.predict.ask")).first).to_be_visible()

    wall.keyboard.press("PageDown")
    expect(wall.locator(".k-question")).to_have_text(
        "Raft: Of the 5 servers, n3 is down. n3 was the leader. Who will lead a majority now?"
    )
    ada.get_by_role("button", name="另一台服务器").click()
    expect(lead.locator(".k-count")).to_contain_text("1 of 1")
    expect(ada.get_by_role("button", name="自己动手")).to_have_count(0)
    ada.get_by_role("button", name="举手").click()
    expect(lead.locator(".k-hands")).to_be_visible()
    expect_quiet(lead)
    for key in (" ", ">", "."):
        lead.keyboard.press(key)
    expect(lead.get_by_text(text("story.why.asking")).first).to_be_visible()
    assert len(held.branch.story.steps) == 1

    wall.keyboard.press("PageDown")
    expect(wall.locator(".k-results")).to_be_visible()
    expect(wall.locator(".k-results .right, .k-why, .k-detour")).to_have_count(0)
    expect(main_button(lead)).to_have_text(text("story.go"))
    assert len(held.branch.story.steps) == 1  # the votes have their own moment
    wall.keyboard.press("PageDown")
    expect(caption(wall)).to_contain_text("timer runs out")
    expect(ada.locator(".k-verdict")).to_have_count(0)
    expect_quiet(lead)

    tell_to_the_end(lead)
    expect(wall.locator(".k-results .right")).to_contain_text(text("predict.choice.new-leader"))
    expect(ada.locator(".k-verdict.right")).to_be_visible()
    assert held.session.state.questions[-1].mark_of("p1") == "right"
    wall.keyboard.press("PageDown")
    expect(wall.locator(".k-why")).to_contain_text("That majority elects a leader.")
    expect(main_button(lead)).to_have_text(text("class.detour.lesson"))
    wall.keyboard.press("PageDown")
    expect(wall.locator(".k-detour")).to_have_count(0)
    expect(wall.locator(".k-question")).to_have_count(0)


def test_a_predictions_vote_survives_page_up_and_a_reload(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "heartbeats")
    lead, ada = held.lead, held.phone("Ada", script=LISTENING)
    lead.keyboard.press("PageDown")
    expect(ada.locator(".k-caption")).to_contain_text("These messages are its")
    held.together(lead, ada)
    crash(lead, "n3")
    press(lead, "class.predict.ask")
    wait_to_hear(ada, "Who will lead a majority now?")
    ada.get_by_role("button", name="Another server").click()
    expect(lead.get_by_text(text("class.question.count", count=1, of=1))).to_be_visible()
    lead.keyboard.press("PageUp")
    wait_to_hear(ada, text("class.question.withdrawn"))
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


def test_ask_me_first(open_page, served):
    room = served.make(protocol="raft", time=1_000_000)
    page = open_page(f"/rooms/{room['id']}#driver={room['token']}", LAPTOP, motion="reduce")
    from_menu(page, text("story.ask"))
    page.locator(".ask-first").wait_for(state="attached")
    page.get_by_role("button", name=text("invitation.crash-leader"), exact=True).click()
    expect(page.locator(".ask-first")).to_contain_text("Who will lead a majority now?")
    page.get_by_role("button", name=text("predict.choice.no-leader")).click()
    expect(page.locator(".ask-first")).to_be_hidden()
    guess = page.locator(".what-if .guess")
    expect(guess).to_have_text(text("predict.yours", answer=text("predict.choice.no-leader")))
    skip_to_result(page)
    expect(guess).to_contain_text("The answer is “Another server”.")
    guess.get_by_role("button", name="Close").click()
    expect(guess).to_be_hidden()


def test_a_prediction_shows_its_question_then_its_story_then_its_reason(open_page, served):
    held = begun(open_page, Room(served, services=["2pc"]))
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada")
    parts = (".k-given", ".k-why", ".caption-words")
    crash(lead, "n2")
    go_on(lead, "class.predict.ask")
    expect(wall.locator(".k-given")).to_contain_text("n2 is down.")
    assert shown(wall, *parts) == [".k-given"]
    expect(ada.locator("#stage svg").get_by_text("account A")).to_be_visible()

    ada.get_by_role("button", name="Yes").click()
    expect(ada.locator(".k-own")).to_be_visible()
    go_on(lead, "class.step.votes")
    expect(ada.locator(".k-tally")).to_be_visible()
    lead.keyboard.press("PageDown")
    expect(caption(wall)).to_contain_text("A transfer needs every participant")
    assert shown(ada, *parts) == [".caption-words"]

    expect(wall.locator(".k-results .right")).to_contain_text("No")  # that was the story's last sentence
    lead.keyboard.press("PageDown")
    for page in (wall, ada):
        expect(page.locator(".k-why")).to_contain_text("A commit needs every server")
        assert shown(page, *parts) == [".k-why"]
    advance(lead, "Done")
    expect(ada.locator(".k-asked")).to_have_count(0)


def test_the_sides_are_counted_only_after_the_vote(open_page, served):
    held = begun(open_page, Room(served, services=["raft"]))
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada")
    counts = wall.locator(".wall-sides, .label-majority")
    large_button(lead, "cut").click()
    expect(caption(wall)).to_contain_text("partition")
    expect(counts.filter(has_text=re.compile(r"\d"))).to_have_count(0)  # they would give the answer away
    expect(ada.locator(".board-text")).to_contain_text(text("stage.table.sides"), use_inner_text=False)
    expect(ada.locator(".label-majority")).to_have_count(0)
    go_on(lead, "class.predict.ask")
    expect(wall.locator(".k-eyebrow")).to_have_text(text("class.prediction"))
    expect(counts.filter(has_text=re.compile(r"\d"))).to_have_count(0)

    ada.get_by_role("button", name=text("predict.choice.no-leader")).click()
    expect(lead.locator(".k-count")).to_contain_text("1 of 1")
    go_on(lead, "class.step.votes")
    expect(counts).to_contain_text(["3 of 5"])


def test_another_protocols_tab_waits_for_the_votes_and_then_takes_the_class_along(open_page, served):
    held = begun(open_page, Room(served, services=["2pc", "raft"]))
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada", script=LISTENING)
    raft = lead.get_by_role("button", name="Raft", exact=True)
    crash(lead, "n2")
    go_on(lead, "class.predict.ask")
    expect(lead.locator(".k-question")).to_be_visible()
    raft.click()
    expect(lead.locator(".notice.shown")).to_have_text(text("story.why.asking"))
    expect(lead.locator(".lens-tabs .on")).to_have_text("2PC")
    go_on(lead, "class.step.votes", "class.step.anyway")
    expect(ada.locator(".k-tally")).to_be_visible()
    raft.click()
    expect(ada.locator(".k-asked")).to_have_count(0)
    expect(wall.locator(".stage-name:visible")).to_have_text("Raft")
    expect(ada.locator("#where")).to_have_text("Raft")
    wait_to_hear(ada, "Raft")


def test_a_press_does_not_reveal_while_phones_are_away_and_they_find_the_reason_later(open_page, served):
    held = begun(open_page, Room(served, services=["2pc"]))
    lead = held.lead
    ada = held.phone("Ada")
    held.cut_off(ada)
    crash(lead, "n2")
    expect(lead.get_by_text("0 here")).to_be_attached()
    predict_and_reveal(lead)
    expect(lead.locator(".k-results")).to_be_visible()
    ada.evaluate("goOn()")
    end_class(lead)
    expect(ada.locator(".k-mine").get_by_text("A commit needs every server")).to_be_visible()


def test_a_duel_says_who_wants_which_value(open_page, served):
    held = begun(open_page, Room(served, services=["paxos"]))
    held.lead.get_by_role("button", name=text("invitation.duel")).click()
    go_on(held.lead, "class.predict.ask")
    expect(held.lead.locator(".k-question")).to_have_text(
        "Paxos: n1 wants purple. n5 wants blue. Which value can be chosen?"
    )


def test_an_order_from_a_servers_menu_is_predicted(open_page, served):
    lead = begun(open_page, Room(served, services=["paxos"])).lead
    lead.locator('[data-node="n5"]').click(button="right")
    choose(lead, "Tell it: propose")
    lead.locator(".menu-form input").fill("green")
    button(lead, "stage.form.send").click()
    go_on(lead, "class.predict.ask")
    expect(lead.locator(".k-question")).to_have_text("Paxos: n5 wants green. Which value can be chosen?")


def test_a_detour_counts_a_candidates_votes_once(open_page, served):
    room = Room(served)
    made = served.make(protocol="raft", time=1_000_000)
    room.id, room.token = made["id"], made["token"]
    held = begun(open_page, room)
    lead, wall = held.lead, held.projector()
    large_button(lead, "crash-leader").click()
    expect(lead.get_by_role("button", name=text("class.predict.ask")).first).to_be_visible()
    skip_prediction(lead)
    expect(lead.locator("#stage .rim")).to_have_attribute("data-votes", "1")
    expect(wall.locator("#stage .rim")).to_have_attribute("data-votes", "1")
    expect(wall.locator("#stage .stage-svg")).not_to_contain_text("has 1 vote")


def test_a_question_about_a_new_transfer_does_not_show_the_outcome_of_the_last(open_page, served):
    room = Room(served, services=["2pc"])
    room.command("request c1 transfer 1000")
    lead = begun(open_page, room).lead
    figure = lead.locator("#stage .stage-svg")
    expect(figure).to_contain_text("committed")
    large_button(lead, "crash-after-votes").click()
    go_on(lead, "class.predict.ask")
    expect(lead.locator(".k-question")).to_contain_text("n1 will crash once the votes are in.")
    expect(figure).not_to_contain_text("committed")
    expect(figure.get_by_text("idle", exact=True)).to_have_count(5)


@pytest.mark.parametrize("loss", ["0", "0.5"])
def test_nothing_is_predicted_while_a_link_loses_messages(open_page, served, loss):
    room = Room(served, services=["2pc"])
    for command in ("link n1 -- n3 loss 1", f"link n1 -- n3 loss {loss}"):
        room.command(command)
    lead = begun(open_page, room).lead
    crash(lead, "n2")
    expect(main_button(lead)).to_have_text(text("class.predict.ask") if loss == "0" else text("story.go"))
