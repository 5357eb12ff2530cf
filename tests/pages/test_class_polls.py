"""A teacher asks, phones answer, and the wall shows only what the teacher has released."""

import re

import pytest

from app.teach.classes.events import LEAD, NO_LIMIT, Answer, Ask, End, Present, Reveal, Share, Write
from tests.browser.sizes import PHONE
from tests.people.desk import ask, button, choose_answer, press, reveal, reveal_unanswered, text, unfold
from tests.people.held import on_plan, on_room
from tests.people.lectures import QUESTION, slide, times_heard
from tests.people.spoken import LISTENING, wait_to_hear
from tests.simulated.expect import expect


def joined_by_code(held, name):
    code = held.lead.locator(".k-top .k-code").inner_text()
    page = held.open_page("/join", PHONE, ready=False)
    page.locator("#code").fill(code.lower())
    page.locator("#name").fill(name)
    page.locator("#enter").click()
    page.locator(".k-bar-bottom").wait_for()
    return page


@pytest.mark.basic
def test_answers_are_hidden_until_the_reveal_and_marked_as_the_teacher_says(world, open_page, make_room):
    held = on_room(open_page, make_room())
    lead, wall = held.lead, held.projector()
    ada, ming = joined_by_code(held, "Ada"), held.phone("小明", locale="zh-CN")
    expect(wall.locator(".k-code")).to_contain_text(lead.locator(".k-top .k-code").inner_text())
    expect(wall.locator(".k-people")).to_contain_text("2 here")
    held.begin()
    ask(lead, "Who <b>wins</b>?", choices="n1\nnobody")
    world.until(lambda: not held.branch.playing)  # the run would give it away
    held.cut_off(ada)
    ada.get_by_role("button", name="nobody").click()
    expect(ada.get_by_text("Your answer, nobody, is saved on this device")).to_be_visible()
    ada.evaluate("goOn()")
    ming.get_by_role("button", name="n1", exact=True).click()
    expect(ming.get_by_text("你的答案：n1")).to_be_visible()
    expect(wall.get_by_text(text("class.question.count", count=2, of=2))).to_be_visible()
    expect(wall.locator(".k-question")).to_have_text("Who <b>wins</b>?")
    assert wall.locator(".k-results").count() == 0, "hidden until it is revealed"
    button(lead, "class.ask.again").click()
    for page in (ada, ming):
        page.get_by_role("button", name="nobody").click()
    expect(wall.get_by_text(text("class.question.count", count=2, of=2))).to_be_visible()
    reveal(lead, 2, of=2)
    expect(wall.locator(".k-results li")).to_have_count(2)
    expect(wall.get_by_text("The outcome is random")).to_have_count(0)
    expect(lead.get_by_label(text("class.ask.truth"))).to_have_value("")  # nothing is right by a slip
    lead.get_by_label(text("class.ask.truth")).select_option("nobody")
    button(lead, "class.save").click()
    expect(ada.get_by_text(text("class.question.right"), exact=True)).to_be_visible()
    expect(ming.get_by_text("正确", exact=True)).to_be_visible()


def test_an_answer_that_comes_too_late_is_not_taken_for_none(open_page, make_room):
    """The phone has no connection when it is given, and the class goes on meanwhile."""
    held = on_room(open_page, make_room())
    ada = held.phone("Ada")
    held.begin()
    ask(held.lead, "Who wins?", choices="n1\nnobody")
    ada.get_by_role("button", name="nobody").wait_for()
    held.cut_off(ada)
    ada.get_by_role("button", name="nobody").click()
    expect(ada.get_by_text("Your answer, nobody, is saved on this device")).to_be_visible()
    reveal_unanswered(held.lead)
    held.lead.get_by_label(text("class.ask.truth")).select_option("nobody")
    button(held.lead, "class.save").click()
    ada.evaluate("goOn()")
    expect(ada.get_by_text("Your answer, nobody, arrived too late to be counted")).to_be_visible()
    expect(ada.get_by_text(text("class.question.right"), exact=True)).to_be_visible()


def a_message_is_chosen(held, ada, wall):
    """The world stands still for it."""
    lead = held.lead
    button(lead, "class.paused.run").click()
    expect(lead.locator(".k-paused")).to_have_count(0)
    ask(lead, "Which one?", "message")
    lead.world.until(lambda: not held.branch.playing)
    message = ada.locator(".k-way").first
    words = message.inner_text()
    assert re.fullmatch(r"\w+ \w+ → \w+", words)
    message.click()
    reveal(lead, 1, of=2)
    expect(wall.locator(".k-results .k-value")).to_have_text(words)


def the_lead_hides_a_free_answer(lead, ada, bob, wall):
    ask(lead, "Who decides?", "text")
    for page, answer in ((ada, "a majority"), (bob, "rubbish")):
        page.get_by_label(text("class.question.text")).fill(answer)
        button(page, "class.question.send").click()
    button(lead.locator('.k-free li:has(.k-who:has-text("rubbish"))'), "class.free.hide").click()
    lead.locator('.k-free li:has(.k-who:has-text("a majority"))').get_by_text(text("class.release")).click()
    reveal(lead, 2, of=2)
    expect(wall.locator(".k-results .k-value")).to_have_text(["a majority"])


def test_a_message_and_free_words_are_asked_for_and_shown_on_the_wall(open_page, make_room):
    held = on_room(open_page, make_room(options={"raft": {"heartbeat": "2ms"}}))  # some are always in flight
    lead, ada, bob, wall = held.lead, held.phone("Ada"), held.phone("Bob"), held.projector()
    held.begin()
    a_message_is_chosen(held, ada, wall)
    the_lead_hides_a_free_answer(lead, ada, bob, wall)


@pytest.mark.basic
def test_the_lead_releases_a_name_a_question_and_an_answer(open_page, make_room):
    held = on_room(open_page, make_room())
    lead, wall = held.lead, held.projector()

    held.phone("Ada")
    expect(wall.locator(".k-arrived li")).to_have_text(text("class.guest", number=1))
    lead.locator(".k-held summary").click()
    lead.get_by_role("button", name=text("class.release.names")).click()
    expect(wall.locator(".k-arrived li")).to_have_text("Ada")

    held.say(LEAD, Share(True))
    held.say("p1", Write("Something rude"), Write("Why a majority?"))
    lead.get_by_role("group", name="Why a majority?").get_by_text(text("class.release")).click()
    expect(wall.locator(".k-voices li span")).to_have_text(["Why a majority?"])
    held.say("p1", Write("Ruder"))
    lead.get_by_role("group", name="Ruder").get_by_text(text("class.discard")).click()
    expect(lead.locator(".k-hands li")).to_have_count(2)

    held.say(LEAD, Ask("text", "Who decides?"))
    held.say("p1", Answer("q1", "the leader"))
    held.say(LEAD, Reveal())
    expect(wall.locator(".k-results + .k-note")).to_be_visible()
    lead.locator(".k-free").get_by_text(text("class.release")).click()
    expect(wall.locator(".k-results")).to_contain_text("the leader")

    held.say(LEAD, End())
    expect(lead.locator("#k-hands")).to_have_text(text("class.hands.unanswered"))
    lead.get_by_role("button", name=text("class.settle")).first.click()
    expect(lead.locator(".k-hands li")).to_have_count(1)


def test_the_reveal_waits_for_a_student_with_more_time(open_page, served):
    held = on_plan(open_page, served, QUESTION)
    lead, ada, bo = held.lead, held.phone("Ada", script=LISTENING), held.phone("Bo")
    press(lead, "class.begin")
    expect(lead.locator(".k-question")).to_be_visible()
    unfold(lead, ".k-roster")
    lead.locator(".k-roster li", has_text="Ada").locator(".k-more").click()
    lead.get_by_label(text("class.time.of", name="Ada")).select_option(str(NO_LIMIT))
    expect(ada.locator(".k-me")).to_contain_text(text("class.time.0"))
    choose_answer(bo, "Some")
    reveal(lead, 1, of=2)
    expect(lead.locator(".k-working")).to_contain_text("1 student with extra time can still answer")
    expect(bo.get_by_text("Voting has closed").first).to_be_visible()
    wait_to_hear(ada, text("class.time.yours"))
    choose_answer(ada, "All")
    expect(lead.locator(".k-working")).to_have_count(0)
    reveal(lead, 2, of=2)
    expect(ada.locator(".k-verdict")).to_have_text(text("class.question.right"))
    assert times_heard(ada, "Voting has closed") == 0
    # Orca would read the old explanation if this paragraph went when a question returns from a detour.
    expect(ada.locator(".k-verdict.right ~ .k-truth")).to_be_empty()


def test_the_wall_answers_every_key_of_a_clicker(open_page, served):
    question = {"kind": "question", "minutes": 1, "ask": "number", "text": {"en": "How many?"}}
    held = on_plan(open_page, served, question)
    wall = held.projector_beside_lead()
    ada = held.phone("Ada")
    for name in ("Bob", "Cy"):
        held.phone(name)
    button(held.lead, "class.begin").first.click()
    expect(wall.locator(".k-question")).to_be_visible()
    for key in (".", "b"):
        wall.keyboard.press(key)
        expect(held.lead.locator("body.blanked")).to_have_count(1)
        wall.keyboard.press("PageDown")
        expect(held.lead.locator("body.blanked")).to_have_count(0)
    wall.keyboard.press("PageDown")
    expect(wall.locator(".k-for-lead")).to_contain_text("Nobody has answered yet")
    ada.get_by_role("spinbutton").fill("2")
    ada.keyboard.press("Enter")
    expect(wall.locator(".k-asked + .k-for-lead")).to_contain_text("Most have not answered yet")
    assert held.session.state.vote
    wall.keyboard.press("PageDown")
    expect(held.lead.locator(".k-asked > .k-results")).to_be_visible()
    expect(wall.locator(".k-for-lead")).to_have_count(0)
    wall.keyboard.press("PageDown")
    expect(wall.locator(".k-for-lead")).to_contain_text("That was the last step")


def test_a_walls_keys_work_without_the_desk_but_only_in_the_leads_browser(world, open_page, served):
    held = on_plan(open_page, served, *(slide(it) for it in "ABC"))
    stranger, wall = held.projector(), held.projector_beside_lead()
    stranger.keyboard.press("PageDown")
    expect(stranger.get_by_text(text("class.clicker.no-rights")).first).to_be_visible()
    assert held.screen.kind == "lobby"
    wall.keyboard.press("PageDown")
    expect(held.lead.locator(".k-slide-text")).to_have_text("A")
    held.lead.goto("/healthz")
    world.until(lambda: not held.session.state.leads)
    held.say(LEAD, Ask("number", "Seen?"))  # so the wall has heard of that too
    expect(wall.locator(".k-question")).to_have_text("Seen?")
    held.say(LEAD, Present())
    for key, shown in (("PageDown", "B"), ("PageDown", "C"), ("PageUp", "B")):
        wall.keyboard.press(key)
        expect(wall.locator(".k-slide-text")).to_have_text(shown)


@pytest.mark.basic
def test_a_vote_calls_an_explorer_back_until_its_reveal(world, open_page, served):
    lesson = {"kind": "lesson", "minutes": 5, "lesson": "raft-election", "from": "heartbeats", "to": "crash"}
    held = on_plan(open_page, served, lesson)
    ada = held.phone("Ada")
    explore, back = (
        ada.get_by_role("button", name=text(it)) for it in ("class.plan.explore", "class.return")
    )

    held.lead.keyboard.press("PageDown")
    explore.click()
    expect(back).to_be_visible()
    while held.screen.kind != "vote":
        held.lead.keyboard.press("PageDown")
    ada.locator(".k-way").first.click()
    expect(explore.or_(back)).to_have_count(0)
    world.until(lambda: not any(it.private for it in held.session.room.audience.viewers.values()))
    world.until(lambda: held.session.state.question.answers)
    while held.screen.kind == "vote":
        held.lead.keyboard.press("PageDown")
    expect(explore).to_be_visible()
