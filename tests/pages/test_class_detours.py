"""A teacher leaves a lesson to try something, and comes back to the sentence that the class had."""

import pytest

from tests.people.controls import choose, like, switch_details
from tests.people.desk import begin, button, caption, go_on, main_button, predict_and_reveal, press, text
from tests.people.hands import Hands
from tests.people.held import (
    CONTEXT,
    CRASHED,
    PLAYHEAD,
    crash,
    on_lesson,
    on_plan,
    skip_prediction,
    tell_to_the_end,
)
from tests.people.lectures import QUESTION, record, seen
from tests.simulated.expect import expect
from tests.sweeping import sampled


def crash_before_first_sentence(lead, node):
    """Only *Details* has the cluster beside the lobby. The detour then goes on in the ring."""
    switch_details(lead)
    lead.locator(".stage-svg:not(.ring-picture) .node").first.wait_for()
    crash(lead, node)
    switch_details(lead)
    lead.locator(".ring-picture .node").first.wait_for()
    lead.evaluate("document.activeElement.blur()")  # a clicker's keys do not work in the menu


def tell_to_propose(lead, node, value):
    lead.locator(f'[data-node="{node}"]').click(button="right")
    choose(lead, "Tell it: propose")
    lead.locator(".menu-form input").fill(value)
    lead.get_by_role("button", name=text("stage.form.send"), exact=True).click()


def test_a_detour_goes_on_and_back_by_sentences_on_all_screens(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "heartbeats")
    lead, wall, ada = held.lead, held.projector_beside_lead(), held.phone("Ada")

    def all_show(words):
        for page in (lead, wall, ada):
            expect(caption(page)).to_contain_text(words)
            expect(page.locator('[data-node="n3"]')).to_have_class(CRASHED)

    lead.keyboard.press("PageDown")
    expect(wall.locator(".k-caption")).to_contain_text("These messages are its")
    left = held.together(lead, wall, ada)
    lead.locator('[data-node="n3"]').dblclick()  # which must not restart it
    all_show("n3 is down")
    skip_prediction(lead)
    all_show("timer runs out")
    lead.keyboard.press("PageUp")
    all_show("n3 is down")
    wall.keyboard.press("PageDown")
    all_show("timer runs out")
    button(lead, "class.clicker.back").click()
    all_show("n3 is down")
    lead.reload()
    all_show("n3 is down")
    expect(wall.locator(".k-detour")).to_have_text(text("class.detour.wall.lesson"))
    expect(wall.locator(".trail-button:visible")).to_have_count(0)
    button(lead, "class.detour.lesson").click()
    for page in (lead, wall, ada):
        expect(page.locator(".k-caption")).to_contain_text("These messages are its")
        expect(page.locator('[data-node="n3"]')).not_to_have_class(CRASHED)
    expect(wall.locator(".k-detour")).to_have_count(0)
    assert held.together(lead, wall, ada) == left


def test_only_the_lessons_sentences_show_on_the_way_back(open_page, served):
    part = {"kind": "lesson", "minutes": 5, "lesson": "paxos-parliament", "from": "leaves"}
    held = on_plan(open_page, served, part)
    lead, wall = held.lead, held.projector()
    held.begin()
    press(lead, "class.next")
    press(lead, "class.step.reveal")
    expect(caption(wall)).to_contain_text("n2 remembers")
    expect(main_button(lead)).to_have_text(text("class.step.explain"))
    record(wall, ".caption-words")
    for _ in ("to the vote", "to the step before"):
        lead.keyboard.press("PageUp")
    expect(caption(wall)).to_contain_text("n2 crashes")
    assert [it[:10] for it in seen(wall)] in (["n2 remembe", "n2 crashes"], ["n2 crashes"])

    crash(lead, "n3")
    expect(button(lead, "class.predict.ask")).to_be_visible()
    expect(caption(wall)).to_contain_text("n2, n3, n5 are down")
    record(wall, ".caption-words")
    lead.keyboard.press("PageUp")
    expect(caption(wall)).to_contain_text("n2 crashes")
    assert {it[:10] for it in seen(wall)} <= {"n2, n3, n5", "n2 crashes"}


def test_a_scenario_says_nothing_of_its_own_during_a_detour(open_page, served):
    held = on_plan(open_page, served, QUESTION | {"scenario": "leader-cut-off", "at": "205ms"})
    lead = held.lead
    button(lead, "class.begin").click()
    expect(lead.locator(".k-question")).to_be_visible()
    record(lead, ".caption-words")
    held.play_at_reading_pace()
    crash(lead, "n1")
    expect(caption(lead)).to_contain_text("n1 is down")
    button(lead, "story.go").click()  # in a class, the first one waits
    expect(caption(lead)).to_contain_text("n3 is the new leader")
    assert [it for it in seen(lead) if "still the leader of term 1" in it] == []


def test_a_detour_says_that_the_lesson_still_drops_messages(open_page, served):
    held = on_lesson(open_page, served, "2pc-blocks", "dies")
    lead = held.lead
    lead.keyboard.press("PageDown")
    expect(lead.locator(".k-question")).to_contain_text("What does n3 do?")
    crash(lead, "n2")
    sentence = caption(lead)
    expect(sentence).to_contain_text("n2 is down")
    skip_prediction(lead)
    for words in ("still reaches n1", "sends the commit"):
        expect(sentence).to_contain_text(words)
        press(lead, "story.go")
    expect(sentence).to_contain_text("Blocked")
    expect(lead.locator(".k-setup:visible")).to_contain_text("dropped or held on purpose")


def test_the_desk_says_when_it_has_no_prediction(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "heartbeats")
    begin(held)
    held.does("link n1 -> n2 delay 200ms")
    held.lead.evaluate(f"{PLAYHEAD}.follow()")  # the screen rests before that command
    crash(held.lead, "n3")
    expect(held.lead.locator(".k-no-prediction")).to_contain_text(text("class.predict.own"))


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


def test_a_predicted_election_is_shown_though_the_lessons_timers_are_long(open_page, served):
    held = on_lesson(open_page, served, "raft-figure-8", "rule")
    lead = held.lead
    held.play_at_reading_pace()
    lead.keyboard.press("PageDown")
    expect(lead.locator(".k-caption")).to_contain_text("The logs are equal")
    expect(lead.locator(".node.leads")).to_have_count(1)
    crash(lead, "n1")
    go_on(lead, "class.predict.ask", "class.step.votes")
    tell_to_the_end(lead)
    expect(lead.locator(".node.leads:not(.crashed)")).to_have_count(1)


@pytest.mark.parametrize(
    ("step", "victim", "question", "ending"),
    sampled(
        [
            (
                "paxos-parliament/promise",
                "n2",
                "Can n1 still get blue chosen?",
                "c1 learns that blue is chosen",
            ),
            ("paxos-parliament/promise", "n1", "Will blue survive", "blue was certain to be lost"),
            ("paxos-parliament/accept", "n1", "Will blue survive", "blue was certain to survive"),
            ("paxos-duel/duel", "n1", "a new proposal", "c2 "),
            ("paxos-duel/duel", "n5", "a new proposal", "c1 "),
        ],
        2,
    ),
)
def test_a_detour_is_about_the_lessons_open_request(open_page, served, step, victim, question, ending):
    held = on_lesson(open_page, served, *step.split("/"))
    lead = held.lead
    crash_before_first_sentence(lead, victim)
    go_on(lead, "class.predict.ask")
    expect(lead.locator(".k-question")).to_contain_text(question)
    go_on(lead, "class.step.votes")
    tell_to_the_end(lead)
    expect(caption(lead)).to_contain_text(ending)


def test_a_crashed_leaders_answer_was_sent_before_the_crash(open_page, served):
    lead = on_lesson(open_page, served, "raft-replication", "answer").lead
    crash_before_first_sentence(lead, "n1")
    go_on(lead, "class.predict.ask", "class.step.votes", "story.go")
    expect(caption(lead)).to_contain_text("still reaches")
    go_on(lead, "story.go")
    expect(caption(lead)).to_contain_text("sent its answer before it crashed")


def test_a_detour_leaves_comments_to_its_sentences_unless_details_are_on(open_page, served):
    held = on_lesson(open_page, served, "paxos-parliament", "promise")
    lead = held.lead
    figure = lead.locator("#stage .stage-svg")
    crash_before_first_sentence(lead, "n2")
    expect(caption(lead)).to_contain_text("n2, n5 are down")
    expect(figure).to_contain_text("promised")
    expect(figure).not_to_contain_text(like("board.paxos.wants"))
    switch_details(lead)
    expect(figure).to_contain_text(like("board.paxos.wants", node="n1", wanted="blue"))


def test_a_restarted_coordinator_shows_what_it_had_saved(open_page, served):
    held = on_lesson(open_page, served, "two-phases", "commit")
    lead, wall = held.lead, held.projector()
    switch_details(lead)  # only the board shows a write to disk that is under way
    writing, undecided = (
        lead.locator("#stage svg").get_by_text(text(f"board.commit.saved.{it}"))
        for it in ("writing", "undecided")
    )
    expect(writing).to_be_visible()
    crash(lead, "n1")
    expect(lead.get_by_role("button", name=text("class.predict.ask")).first).to_be_visible()
    Hands(lead).stop()
    lead.locator('[data-node="n1"]').click()
    lead.keyboard.press("PageDown")
    expect(wall.locator(".k-question")).to_contain_text("n1 has just restarted.")
    expect(wall.locator('[data-node="n1"].crashed')).to_have_count(0)
    expect(writing).to_have_count(0)
    expect(undecided).to_be_visible()
    expect(wall.locator('[data-server="n1"] .cell')).to_contain_text(text("shelf.commit.cause.no-record"))


def test_the_ballot_that_was_asked_about_is_played_next(open_page, served):
    held = on_lesson(open_page, served, "paxos-safe", "crash")
    lead, ada = held.lead, held.phone("Ada")
    lead.keyboard.press("PageDown")
    expect(lead.locator(".k-caption")).to_contain_text("Next, n3 wants blue.")
    expect(lead.locator('[data-node="n1"].crashed')).to_be_visible()
    held.together(lead)
    crash(lead, "n4")
    predict_and_reveal(lead)
    expect(ada.locator(".k-tally")).to_be_visible()
    expect(main_button(lead)).to_have_text(text("class.predict.show"))
    lead.keyboard.press("PageDown")
    expect(caption(lead)).to_contain_text("n5 wants purple")
    expect(main_button(lead)).to_have_text(text("story.go"))
    expect(lead.locator(".k-no-prediction")).to_have_count(0)
    lead.keyboard.press("PageDown")
    expect(caption(lead)).to_contain_text("n2 reports red, so n5 must propose it")
    tell_to_the_end(lead)

    lead.get_by_role("button", name=text("class.detour.lesson")).first.click()
    expect(lead.locator(".k-caption")).to_contain_text("Next, n3 wants blue.")
    tell_to_propose(lead, "n5", "purple")
    predict_and_reveal(lead)  # by hand, it is not the demonstration, so it gets a question
    expect(lead.locator(".k-question")).to_contain_text("Will red survive the next proposal?")


def test_a_dropped_vote_is_predicted_and_told_press_by_press(open_page, served):
    held = on_lesson(open_page, served, "two-phases", "yes")
    lead, ada = held.lead, held.phone("Ada")
    held.play_at_reading_pace()
    lead.keyboard.press("PageDown")
    expect(lead.locator(".k-caption")).to_contain_text("vote yes")
    held.together(lead)
    votes = f"Object.entries({PLAYHEAD}.shown.view.messages).filter(([, m]) => m.src === 'n3')"
    lead.wait_for_function(f"() => {votes}.length")
    lead.evaluate(f"{CONTEXT}.actions.run('message.drop', {votes}[0][0])")
    expect(caption(lead)).to_have_text("A message from n3 to n1 is lost.")
    predict_and_reveal(lead)
    lead.keyboard.press("PageDown")
    expect(caption(lead)).to_contain_text("No vote arrived from n3 in time")
    lead.keyboard.press("PageUp")
    expect(caption(lead)).to_contain_text("is lost")
    tell_to_the_end(lead)
    lead.keyboard.press("PageDown")
    expect(ada.locator(".k-why")).to_contain_text("No vote will arrive from n3")
