"""A class without eyes, without a mouse, and at 400 %."""

import time

import pytest
from playwright.sync_api import Page, expect

from app.teach.classes import session
from app.teach.classes.events import NO_LIMIT
from tests.browser.test_class_practice import answer
from tests.people.desk import (
    begin_with_details,
    button,
    choose_answer,
    press,
    reveal,
    reveal_unanswered,
    text,
    unfold,
)
from tests.people.held import CONTEXT, crash, on_lesson, on_plan, on_room, tell_to_the_end
from tests.people.spoken import LISTENING, MAGNIFIED, scrolls_sideways, spoken, unseen_stops, wait_to_hear
from tests.teach.classes.homework import Homework
from tests.teach.classes.images import picture

SLIDE = {"kind": "slide", "minutes": 1, "text": {"en": "# Raft\n\n- one **leader**\n- five nodes"}}
QUESTION = {
    "kind": "question", "minutes": 1, "ask": "choices", "text": {"en": "Who may vote?"}, "truth": "0",
    "choices": [{"en": "All"}, {"en": "Some"}], "explanation": {"en": "Each node has a vote."},
}  # fmt: skip
BREAK = {"kind": "break", "minutes": 5}
LAPTOP_MAGNIFIED = {"width": 342, "height": 192}
READING = """() => {
  globalThis.read = new Set();
  setInterval(() => {
    for (const el of document.querySelectorAll('.stage-area .caption-words'))
      if (el.checkVisibility({visibilityProperty: true}) && el.textContent) read.add(el.textContent);
  }, 100);
}"""

FIGURE_BELOW_SENTENCE_PX = """() => {
  const figure = [...document.querySelectorAll('#stage .node .body, #stage :is(.shelf, .board) text')]
    .filter(el => el.checkVisibility({visibilityProperty: true}));
  const {top} = document.querySelector('.k-caption .caption-words').getBoundingClientRect();
  return Math.max(...figure.map(el => el.getBoundingClientRect().bottom)) - top;
}"""


def listen(page: Page) -> Page:
    page.evaluate(f"() => {{{LISTENING}}}")
    return page


def times_heard(page: Page, words: str) -> int:
    return " ".join(spoken(page)).count(words)


def expect_focus_in(page: Page, selector: str) -> None:
    expect(page.locator(f"{selector}:focus-within")).to_have_count(1)


def give_time(lead: Page, name: str, percent: int) -> None:
    unfold(lead, ".k-roster")
    lead.locator(".k-roster li", has_text=name).locator(".k-more").click()
    lead.get_by_label(text("class.time.of", name=name)).select_option(str(percent))


def check_reflow(page: Page) -> None:
    page.set_viewport_size({"width": MAGNIFIED[0], "height": MAGNIFIED[1]})
    assert unseen_stops(page) == []
    assert not scrolls_sideways(page)


def test_a_student_hears_each_turn_of_a_class_once_and_keeps_the_focus(open_page, served):
    held = on_plan(open_page, served, BREAK, SLIDE, QUESTION, BREAK)
    lead, ada = listen(held.lead), held.phone("Ada", script=LISTENING)
    press(lead, "class.begin")
    expect(lead.locator(".k-lobby, section.k-top")).to_have_count(0)
    press(lead, "class.plan.next")
    wait_to_hear(ada, "Slide. Raft. one leader. five nodes.")
    press(lead, "class.plan.next")
    wait_to_hear(ada, "Who may vote? 2 choices. All. Some.")
    expect(ada.locator(":focus")).to_have_text(text("class.question"), use_inner_text=False)
    assert "2 choices" not in ada.locator(".k-asked").aria_snapshot()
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
    assert "Your answer. 1 of 1" in " ".join(ada.locator(".k-results .own").aria_snapshot().split())
    expect_focus_in(lead, ".k-next")
    assert times_heard(ada, "Each node has a vote.") == 0
    press(lead, "class.step.explain")
    wait_to_hear(ada, "Each node has a vote.")
    expect_focus_in(lead, "#class")
    press(lead, "class.end")
    expect_focus_in(lead, ".k-sure")
    press(lead, "class.yes")
    wait_to_hear(ada, text("class.over"))
    expect_focus_in(ada, "#class")
    for once in ("one leader", "2 choices", "Your answer", "Not quite", "Each node", "is over."):
        assert times_heard(ada, once) == 1, spoken(ada)
    assert times_heard(ada, "answered") == times_heard(lead, "1 has answered") == 0


@pytest.mark.slow
def test_after_a_question_the_focus_goes_to_what_is_on_and_not_before_the_nickname(open_page, served):
    held = on_plan(open_page, served, QUESTION, {"kind": "explore", "minutes": 5})
    lead, ada = held.lead, held.phone("Ada")
    press(lead, "class.begin")
    choose_answer(ada, "Some")
    reveal(lead)
    expect(ada.locator(".k-results")).to_be_attached()
    press(lead, "class.plan.next")
    expect(ada.locator(".k-asked")).to_have_count(0)
    expect(ada.locator("#class :is(h2, .k-state):focus")).to_have_count(1)


@pytest.mark.slow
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


@pytest.mark.slow
def test_the_reveal_waits_for_a_student_with_more_time(open_page, served):
    held = on_plan(open_page, served, QUESTION)
    lead, ada, bo = held.lead, held.phone("Ada", script=LISTENING), held.phone("Bo")
    press(lead, "class.begin")
    expect(lead.locator(".k-question")).to_be_visible()
    give_time(lead, "Ada", NO_LIMIT)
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


@pytest.mark.slow
def test_a_practice_round_is_spoken_and_can_be_answered_at_400_percent(open_page, make_room):
    held = on_room(open_page, make_room())
    lead, ada = held.lead, held.phone("Ada", script=LISTENING)
    begin_with_details(held)
    press(lead, "class.practice.open")
    expect_focus_in(lead, ".k-chooser")
    press(lead, "class.practice.start")
    wait_to_hear(ada, "Practice round.")
    expect(ada.locator(".pq-prompt")).to_be_focused()
    wait_to_hear(ada, ada.locator(".pq-prompt").inner_text()[:20])
    check_reflow(ada)
    answer(held, ada)
    wait_to_hear(ada, "Sent:")
    reveal(lead)
    expect(ada.locator(".pq-verdict")).to_be_focused()
    check_reflow(lead)


@pytest.mark.slow
def test_a_challenge_is_spoken(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "majority")
    ada = held.phone("Ada", script=LISTENING)
    held.lead.keyboard.press("x")
    wait_to_hear(ada, "Challenge. ")
    ada.set_viewport_size({"width": MAGNIFIED[0], "height": MAGNIFIED[1]})
    expect(ada.locator("#k-challenge")).to_be_in_viewport()  # else the window goes there between two Tabs
    check_reflow(ada)


@pytest.mark.slow
def test_a_reveal_says_its_run_then_its_verdict_and_the_wall_reflows(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "votes")
    lead, ada, wall = held.lead, held.phone("Ada", script=LISTENING), held.projector()
    wall.set_viewport_size({"width": MAGNIFIED[0], "height": MAGNIFIED[1]})
    lead.keyboard.press("PageDown")
    ada.locator(".k-way").first.click()
    stage, question = (wall.locator(it).bounding_box() for it in ("#stage", ".k-question"))
    assert stage["y"] + stage["height"] <= question["y"]
    assert not scrolls_sideways(wall)
    held.play_at_reading_pace()
    reveal(lead)
    wait_to_hear(ada, text("lesson.predict.wrong"))
    wait_to_hear(ada, "Three votes of five make n3 the leader")
    heard = " ".join(spoken(ada))
    assert heard.index("None of them has voted") < heard.index("Not quite.")


@pytest.mark.slow
@pytest.mark.parametrize(("step", "end"), [("crash", "n5 wins"), ("votes", "make n3 the leader")])
def test_a_run_is_seen_at_400_percent_and_each_of_its_sentences_is_heard_once(open_page, served, step, end):
    held = on_lesson(open_page, served, "raft-election", step)
    lead, ada = held.lead, held.phone("Ada", script=LISTENING)
    ada.set_viewport_size(LAPTOP_MAGNIFIED)
    lead.keyboard.press("x")
    ada.locator(".k-way").first.press("Enter")
    wait_to_hear(ada, "Your answer")
    ada.evaluate(READING)
    held.play_at_reading_pace()
    reveal(lead)
    expect(ada.locator(".k-results")).to_be_attached()
    sentence = ada.locator(".k-caption .caption-words")
    expect(sentence).to_be_in_viewport(ratio=0.95)
    ada.wait_for_function(f"() => ({FIGURE_BELOW_SENTENCE_PX})() <= 0", timeout=2000)  # it scrolls
    wait_to_hear(ada, end)
    expect(sentence).to_be_in_viewport(ratio=0.95)
    assert ada.evaluate(FIGURE_BELOW_SENTENCE_PX) <= 0
    read = ada.evaluate("[...read]")
    assert len(read) > 1
    assert [times_heard(ada, words) for words in read] == [1] * len(read), (read, spoken(ada))


@pytest.mark.slow
def test_a_detour_from_a_revealed_question_is_told_in_order_at_400_percent(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "crash")
    lead, ada = held.lead, held.phone("Ada", script=LISTENING)
    ada.set_viewport_size(LAPTOP_MAGNIFIED)
    lead.keyboard.press("x")
    ada.locator(".k-way").first.press("Enter")
    held.play_at_reading_pace()
    reveal(lead)
    ada.locator(".k-results").wait_for(state="attached")
    assert ada.locator("[data-waits]").count() == 0
    wait_to_hear(ada, "n5 wins")
    wait_to_hear(ada, "In this run: n5")
    assert times_heard(ada, "In this run: n5") == 1, spoken(ada)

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


@pytest.mark.slow
def test_only_the_button_takes_a_student_out_of_the_class(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "votes")
    lead, ada = held.lead, held.phone("Ada", script=LISTENING)
    lead.keyboard.press("x")
    choose_answer(ada, "3")
    reveal(lead)
    wait_to_hear(ada, "asks the others for their votes")
    held.together(lead, ada)
    for key in ("ArrowDown", "ArrowUp", "ArrowLeft", "ArrowRight", "Space", "Home", "End", "PageUp", *"rf,"):
        ada.keyboard.press(key)
    press(ada, "class.hand.up")  # the server answers in order
    wait_to_hear(ada, "Your hand is up")
    expect(ada.locator(".k-state")).to_have_text(text("class.follow.yes"), use_inner_text=False)
    held.together(lead, ada)
    press(ada, "class.plan.explore")
    wait_to_hear(ada, "To follow the teacher again")
    expect(button(ada, "class.return")).to_have_accessible_description("")


@pytest.mark.slow
def test_space_scrolls_a_students_page_and_says_nothing_of_a_driver(open_page, make_room):
    ada = on_room(open_page, make_room()).phone("Ada")
    ada.set_viewport_size(LAPTOP_MAGNIFIED)
    ada.keyboard.press("Space")
    assert "driver has paused" not in ada.locator("body").inner_text()
    ada.wait_for_function("() => scrollY > 100")


@pytest.mark.slow
def test_the_top_bar_of_a_student_who_explores_fits_a_narrow_phone(open_page, served):
    ada = on_lesson(open_page, served, "did-it-happen", "three-copies").phone("Ada")
    ada.set_viewport_size({"width": 360, "height": 740})
    press(ada, "class.plan.explore")
    expect(ada.locator(".panel-toggle")).to_be_visible()
    expect(ada.locator(".menu-button")).to_be_in_viewport(ratio=1)


@pytest.mark.slow
def test_page_down_scrolls_and_keeps_a_student_in_the_class(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "votes")
    lead, ada = held.lead, held.phone("Ada")
    lead.keyboard.press("x")
    expect_focus_in(ada, ".k-asked")
    ada.keyboard.press("PageDown")
    ada.set_viewport_size(LAPTOP_MAGNIFIED)
    ada.evaluate("scrollTo(0, 0)")
    ada.keyboard.press("PageDown")
    ada.wait_for_function("() => scrollY > 100")
    expect(ada.locator(".k-state.out")).to_have_count(0)


@pytest.mark.slow
@pytest.mark.parametrize("has_cluster", [False, True])
def test_back_in_the_class_its_verdict_is_in_the_window(open_page, served, has_cluster):
    if has_cluster:
        held = on_lesson(open_page, served, "raft-election", "votes")
    else:
        held = on_plan(open_page, served, QUESTION)
    lead, ada = held.lead, held.phone("Ada")
    ada.set_viewport_size(LAPTOP_MAGNIFIED)
    if has_cluster:
        lead.keyboard.press("x")
    else:
        press(lead, "class.begin")
    ada.locator(".k-way").first.press("Enter")
    expect(lead.locator(".k-count")).to_contain_text("1 of 1")
    held.play_at_reading_pace()
    lead.keyboard.press("x")
    expect(ada.locator(".k-verdict")).to_be_attached()
    press(ada, "class.plan.explore")
    press(ada, "class.return")
    expect(ada.locator(".k-state.out")).to_have_count(0)
    ada.wait_for_timeout(500)  # the class's stage comes back
    expect(ada.locator(".k-asked h2")).to_be_focused()
    expect(ada.locator(".k-verdict")).to_be_in_viewport()


@pytest.mark.slow
def test_nothing_covers_the_focus_at_400_percent(open_page, served):
    held = on_plan(open_page, served, SLIDE, QUESTION)
    lead, ada = held.lead, held.phone("Ada")
    check_reflow(lead)
    press(lead, "class.begin")
    check_reflow(ada)
    press(lead, "class.plan.next")
    press(ada, "class.hand.up")
    ada.locator(".k-ways").wait_for()
    check_reflow(ada)
    unfold(lead, ".k-roster")
    press(lead, "class.grid.open")
    expect_focus_in(lead, ".k-grid")
    check_reflow(lead)


@pytest.mark.slow
def test_a_teacher_is_asked_to_describe_each_image(open_page, served):
    plan = {"version": 1, "title": {"en": "A deck"}, "parts": [BREAK]}
    key = served.http.post("/api/plans", json={"plan": plan}).json()["key"]
    page = open_page(f"/plan#{key}", ready=False, script=LISTENING)
    files = [
        {"name": f"the log {n}.png", "mimeType": "image/png", "buffer": picture(n)} for n in ("red", "blue")
    ]
    press(page, "plan.add.last")
    page.get_by_label(text("plan.deck")).set_input_files(files)
    first = page.get_by_label(text("plan.slide.label")).first
    expect(first).to_be_focused()
    expect(first).to_have_value("")
    expect(page.locator(".pl-undescribed")).to_contain_text("2 images have no description")
    page.keyboard.type("Three logs of different lengths")
    expect(page.locator(".pl-undescribed")).to_contain_text("1 image has")
    page.get_by_role("button", name="Move part 2 earlier").press("Enter")
    wait_to_hear(page, "Part 2 is now part 1.")
    expect(page.get_by_role("button", name="Move part 1 earlier")).to_be_focused()
    check_reflow(page)

    press(page, "plan.more")
    with page.expect_download() as saved:
        press(page, "plan.file")
    page.goto(f"{served.address}/plans")
    expect(page.locator("#file")).to_be_enabled()
    page.locator("#file").set_input_files(saved.value.path())
    expect(first).to_have_value("Three logs of different lengths")
    page.locator(".fs-bar .primary").click()
    expect(page.locator(".k-slide-image")).to_have_attribute("alt", "Three logs of different lengths")
    wait_to_hear(page, "Image: Three logs of different lengths.")


@pytest.mark.slow
def test_a_teacher_extends_the_homework_of_one_student(open_page, served):
    homework = Homework(served)
    ada = open_page(f"/class/{homework.id}/homework", ready=False)
    ada.locator("[name=name]").fill("Ada")
    ada.keyboard.press("Enter")
    expect(ada.locator(".pq-prompt")).to_be_focused()
    lead = open_page(
        f"/class/{homework.id}/lead#lead={homework.made['token']}", ready=False, script=LISTENING
    )
    lead.get_by_role("button", name="Ada", exact=True).first.press("Enter")
    later = time.strftime("%Y-%m-%dT12:34", time.gmtime(time.time() + 9 * 86_400))
    lead.get_by_label("Extended deadline for Ada").fill(later)
    press(lead, "class.time.extend")
    wait_to_hear(lead, "Ada has until")
    ada.reload()
    expect(ada.locator(".a-about")).to_contain_text("12:34")
    check_reflow(ada)
    check_reflow(lead)


@pytest.mark.slow
@pytest.mark.parametrize(("opener", "form"), [(".k-name", ".k-rename"), (".k-ask", ".k-write")])
def test_escape_closes_a_students_form(open_page, served, opener, form):
    ada = on_lesson(open_page, served, "raft-election", "votes").phone("Ada")
    ada.locator(opener).press("Enter")
    expect(ada.locator(f"{form} :focus")).to_have_count(1)
    ada.keyboard.press("Escape")
    expect(ada.locator(form)).to_have_count(0)
    expect(ada.locator(opener)).to_be_focused()


@pytest.mark.slow
def test_a_student_who_follows_is_not_told_of_being_behind(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "votes")
    ada = held.phone("Ada", script=LISTENING)
    held.lead.keyboard.press("x")
    wait_to_hear(ada, "How many votes")
    ada.keyboard.press("Alt+w")
    wait_to_hear(ada, text("outage.led"))
    assert [it for it in spoken(ada) if "Paused" in it or "earlier point" in it] == []


@pytest.mark.slow
def test_a_withdrawn_prediction_is_heard_and_its_reason_is_seen_at_400_percent(open_page, make_room):
    held = on_room(open_page, make_room())
    lead, ada = held.lead, held.phone("Ada", script=LISTENING)
    ada.set_viewport_size(LAPTOP_MAGNIFIED)
    held.begin()
    lead.locator(".node.leads").click()
    press(lead, "class.predict.ask")
    wait_to_hear(ada, "Who will lead a majority now?")
    lead.keyboard.press("PageUp")
    wait_to_hear(ada, text("class.question.withdrawn"))
    press(lead, "class.predict.ask")
    reveal_unanswered(lead)
    tell_to_the_end(lead)
    press(lead, "class.step.explain")
    expect(ada.locator(".k-why")).to_be_in_viewport()
