"""A class without eyes and without a mouse."""

import pytest

from app.teach.classes import session
from tests.browser.sizes import viewport
from tests.people.desk import (
    begin,
    button,
    caption,
    choose_answer,
    press,
    read_to_the_end,
    reveal,
    reveal_unanswered,
    text,
    unfold,
)
from tests.people.held import CONTEXT, crash, on_lesson, on_plan, tell_to_the_end
from tests.people.lectures import (
    BREAK,
    QUESTION,
    SLIDE,
    expect_focus_in,
    exposed,
    record,
    seen,
    times_heard,
)
from tests.people.spoken import LISTENING, MAGNIFIED, spoken, wait_to_hear
from tests.simulated.expect import expect


def listen(page):
    page.evaluate(f"() => {{{LISTENING}}}")
    return page


def magnified(held):
    """A simulated page never outgrows its window by itself."""
    page = held.phone("Ada", script=LISTENING)
    page.set_viewport_size(viewport(MAGNIFIED))
    page.evaluate("void Object.defineProperty(document.documentElement, 'scrollHeight', {value: 1000})")
    return page


def give_time(lead, name, percent):
    unfold(lead, ".k-roster")
    lead.locator(".k-roster li", has_text=name).locator(".k-more").click()
    lead.get_by_label(text("class.time.of", name=name)).select_option(str(percent))


@pytest.mark.basic
def test_a_student_hears_each_turn_of_a_class_once_and_keeps_the_focus(open_page, served):
    held = on_plan(open_page, served, BREAK, SLIDE, QUESTION, {"kind": "explore", "minutes": 5})
    lead, ada = listen(held.lead), held.phone("Ada", script=LISTENING)
    press(lead, "class.begin")
    expect(lead.locator(".k-lobby, section.k-top")).to_have_count(0)
    press(lead, "class.plan.next")
    wait_to_hear(ada, "Slide. Raft. one leader. five nodes.")
    press(lead, "class.plan.next")
    wait_to_hear(ada, "Who may vote? 2 choices. All. Some.")
    expect(ada.locator(":focus")).to_have_text(text("class.question"), use_inner_text=False)
    assert "2 choices" not in exposed(ada.locator(".k-asked"))
    ada.keyboard.press("Tab")
    ada.keyboard.press("Tab")
    ada.keyboard.press("Enter")
    wait_to_hear(ada, text("class.question.yours", value="Some"))
    wait_to_hear(lead, text("class.ask.all"))
    reveal(lead)
    wait_to_hear(ada, "Not quite. Right answer: All.")
    wait_to_hear(lead, "Some: 1 of 1.")
    expect(ada.locator(".k-asked :focus")).to_have_text(text("class.question.revealed"), use_inner_text=False)
    ada.get_by_text(text("class.question.tally")).click()
    assert "Your answer. 1 of 1" in exposed(ada.locator(".k-results .own"))
    expect_focus_in(lead, ".k-next")
    assert times_heard(ada, "Each node has a vote.") == 0
    press(lead, "class.step.explain")
    wait_to_hear(ada, "Each node has a vote.")
    expect_focus_in(lead, "#class")
    press(lead, "class.plan.next")
    expect(ada.locator(".k-asked")).to_have_count(0)
    expect(ada.locator("#class :is(h2, .k-state):focus")).to_have_count(1)
    press(lead, "class.end")
    expect_focus_in(lead, ".k-sure")
    press(lead, "class.yes")
    wait_to_hear(ada, text("class.over"))
    expect_focus_in(ada, "#class")
    for once in ("one leader", "2 choices", "Your answer", "Not quite", "Each node", "is over."):
        assert times_heard(ada, once) == 1, spoken(ada)
    assert times_heard(ada, "answered") == times_heard(lead, "1 has answered") == 0


def test_a_countdown_is_spoken_at_its_start_and_near_its_end(open_page, served, monkeypatch):
    held = on_plan(open_page, served, {"kind": "explore", "minutes": 5})
    ada, bo = (held.phone(name, script=LISTENING) for name in ("Ada", "Bo"))
    wait_to_hear(ada, "Try it yourself. 5 minutes left.")
    unfold(held.lead, ".k-lobby-more")
    give_time(held.lead, "Bo", 200)
    wait_to_hear(bo, "10 minutes left.")
    press(held.lead, "class.begin")
    expect(held.lead.locator("section.k-top")).to_have_count(0)
    for seconds, words in ((241, "seconds left."), (300, "Time to stop exploring.")):
        now = held.session.state.progress.since + seconds * 1000
        monkeypatch.setattr(session, "wall_milliseconds", lambda now=now: now)
        ada.locator(".k-raise").click()  # the next message has the server's time
        wait_to_hear(ada, words)
    assert times_heard(bo, "seconds left") == times_heard(bo, "is over") == 0


def test_a_reveal_and_two_detours_are_heard_in_order_and_nothing_flashes(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "votes")
    lead, ada = held.lead, held.phone("Ada", script=LISTENING)
    lead.keyboard.press("x")
    ada.locator(".k-way").last.press("Enter")
    wait_to_hear(ada, "Your answer")
    record(ada, ".k-asked :is(.k-note, .k-verdict), .stage-box .caption-words")
    held.play_at_reading_pace()
    reveal(lead)
    expect(ada.locator(".k-truth")).to_be_visible()
    wait_to_hear(ada, "make n3 the leader")
    wait_to_hear(ada, text("class.question.wrong"))
    heard = " ".join(spoken(ada))
    assert heard.index("None of them has voted") < heard.index("Not quite.")
    crash(lead, "n3")
    wait_to_hear(ada, "n3 is down")
    press(lead, "class.detour.lesson")
    wait_to_hear(ada, "make n3 the leader", times=2)
    expect(ada.locator(".k-verdict")).to_have_text(text("class.question.wrong"))
    expect(lead.locator(".node.crashed")).to_have_count(0)
    flashes = ("Voting has closed", "You have not answered", "sends AppendEntries")
    assert [it for it in seen(ada) if any(words in it for words in flashes)] == []

    crash(lead, "n3")
    wait_to_hear(ada, "What if? A detour from the lesson.", times=2)
    expect(ada.locator(".k-me").get_by_text("A detour from the lesson")).to_be_visible()
    expect(ada.locator(":focus")).to_have_text(text("class.own-controls"), use_inner_text=False)
    expect(caption(ada)).to_contain_text("n3 is down")
    lead.keyboard.press("PageDown")
    expect(ada.get_by_role("heading", name="leader")).to_be_visible()
    reveal_unanswered(lead)
    tell_to_the_end(lead)
    wait_to_hear(ada, "You have not answered")
    ada.locator(".k-verdict").evaluate("it => void (globalThis.verdict = it)")
    press(lead, "class.detour.lesson")
    expect(ada.locator(".k-verdict")).to_have_text(text("class.question.wrong"))
    assert ada.evaluate("verdict.textContent") == "Not quite"  # Orca reads a paragraph that replaces its own
    wait_to_hear(ada, "Back to the lesson.", times=2)
    assert times_heard(ada, "You have not answered") == 1, spoken(ada)
    assert times_heard(ada, text("class.question.wrong")) == 1, spoken(ada)
    assert times_heard(ada, text("class.follow.yes")) <= 1, spoken(ada)


def test_a_detour_from_a_revealed_question_is_told_in_order_at_400_percent(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "crash")
    lead, ada = held.lead, magnified(held)
    lead.keyboard.press("x")
    ada.locator(".k-way").first.press("Enter")
    wait_to_hear(ada, "Your answer")
    record(ada, ".stage-area .caption-words")
    held.play_at_reading_pace()
    reveal(lead)
    ada.locator(".k-results").wait_for(state="attached")
    assert ada.locator("[data-waits]").count() == 0
    wait_to_hear(ada, "n5 wins")
    wait_to_hear(ada, "In this run: n5")
    assert times_heard(ada, "In this run: n5") == 1, spoken(ada)
    assert len(seen(ada)) > 1
    assert {times_heard(ada, words) for words in seen(ada)} == {1}, (seen(ada), spoken(ada))

    lead.evaluate(f"{CONTEXT}.story.changeSpeed('wait')")
    crash(lead, "n5")
    wait_to_hear(ada, "n5 is down")
    assert spoken(ada)[-1].startswith("What if? A detour from the lesson. Leader n5 is down"), spoken(ada)
    lead.keyboard.press("PageDown")
    wait_to_hear(ada, "can confirm writes? 2 choices.")
    ada.locator(".k-way").first.press("Enter")
    wait_to_hear(ada, text("class.question.yours", value="Yes"))
    expect(lead.locator(".k-count")).to_contain_text("1 of 1")
    lead.keyboard.press("PageDown")
    wait_to_hear(ada, text("class.question.running"))
    tell_to_the_end(lead)
    wait_to_hear(ada, "is the new leader")
    assert not times_heard(ada, "which is a majority")
    press(lead, "class.step.explain")
    wait_to_hear(ada, "which is a majority")
    before = len(spoken(ada))
    ada.wait_for_timeout(3500)  # Orca has been this far behind
    assert "which is a majority" in ada.locator("#announcer").text_content()
    press(lead, "class.detour.lesson")
    ada.wait_for_function("n => spoken.slice(n).some(it => it.includes('n5 wins'))", arg=before)
    assert spoken(ada)[before:] == [
        "Back to the lesson. n5 wins with three of the five votes. n1 also became a candidate, but too late."
    ]


def test_only_the_button_takes_a_student_out_of_the_class(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "votes")
    lead, ada = held.lead, held.phone("Ada", script=LISTENING)
    lead.keyboard.press("x")
    wait_to_hear(ada, "How many votes")
    ada.keyboard.press("Alt+w")
    wait_to_hear(ada, text("outage.led"))
    assert [it for it in spoken(ada) if "Paused" in it or "earlier point" in it] == []
    choose_answer(ada, "3")
    reveal(lead)
    wait_to_hear(ada, "asks the others for their votes")
    held.together(lead, ada)
    with ada.at_once():
        for key in (
            "ArrowDown",
            "ArrowUp",
            "ArrowLeft",
            "ArrowRight",
            "Space",
            "Home",
            "End",
            "PageUp",
            "PageDown",
            *"rf,",
        ):
            ada.keyboard.press(key)
    assert "driver has paused" not in ada.locator("body").inner_text()
    press(ada, "class.hand.up")  # the server answers in order
    wait_to_hear(ada, "Your hand is up")
    expect(ada.locator(".k-state")).to_have_text(text("class.follow.yes"), use_inner_text=False)
    held.together(lead, ada)
    press(ada, "class.plan.explore")
    wait_to_hear(ada, "To follow the teacher again")
    expect(button(ada, "class.return")).to_have_accessible_description("")
    press(ada, "class.return")
    expect(ada.locator(".k-state.out")).to_have_count(0)
    expect(ada.locator(".k-asked h2")).to_be_focused()


def test_a_vote_closes_menus_and_a_second_one_takes_the_same_keys(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "votes")
    lead, ada = held.lead, held.phone("Ada")
    ada.evaluate(f"{CONTEXT}.dialogs.node('n1')")
    expect(ada.locator(".menu")).to_be_visible()
    lead.keyboard.press("x")
    expect(ada.locator(".k-asked .k-eyebrow")).to_be_focused()
    expect(ada.locator(".menu")).to_have_count(0)
    ada.locator(".k-way").last.press("Enter")
    ada.keyboard.press("?")
    expect(ada.locator("dialog[open]")).to_be_visible()
    press(lead, "class.ask.again")
    expect(ada.locator("dialog[open]")).to_have_count(0)
    expect(ada.locator(".k-eyebrow b")).to_be_visible()
    ada.keyboard.press("Tab")
    expect(ada.locator(".k-way").first).to_be_focused()
    reveal_unanswered(lead)
    expect(ada.locator(".k-results")).to_be_attached()
    expect(ada.locator(".k-verdict, .k-results .right")).to_have_count(0)
    read_to_the_end(lead)
    expect(ada.locator(".k-verdict")).to_have_text(text("class.question.wrong"))  # the first answer counts


def test_escape_closes_a_students_forms_and_leaving_lowers_the_hand(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "votes")
    ada = held.phone("Ada")
    for opener, form in ((".k-name", ".k-rename"), (".k-ask", ".k-write")):
        ada.locator(opener).press("Enter")
        expect(ada.locator(f"{form} :focus")).to_have_count(1)
        ada.keyboard.press("Escape")
        expect(ada.locator(form)).to_have_count(0)
        expect(ada.locator(opener)).to_be_focused()
    held.begin()
    button(ada, "class.hand.up").click()
    expect(button(ada, "class.hand.down")).to_be_visible()
    ada.get_by_role("link", name=text("class.leave")).press("Enter")
    expect(held.lead.locator(".k-people")).to_contain_text("0 here")
    assert not held.session.state.people["p1"].hand


def test_the_logs_close_up_gives_way_to_escape_and_to_a_verdict(open_page, served):
    held = on_lesson(open_page, served, "raft-replication", "told")
    lead, ada = held.lead, magnified(held)
    begin(held)
    crash(lead, "n3")
    press(lead, "class.predict.ask")
    ada.locator(".k-way").first.press("Enter")
    expect(lead.locator(".k-count")).to_contain_text("1 of 1")
    close_up = ada.locator(".board-close-up:popover-open")
    for page, key in ((ada, "Escape"), (lead, "PageDown")):
        ada.locator('.board-text [tabindex="0"]').press("ArrowDown")
        expect(close_up).to_be_visible()
        page.keyboard.press(key)
        expect(close_up).to_have_count(0)
    tell_to_the_end(lead)
    expect(ada.locator(".k-verdict")).to_be_visible()
