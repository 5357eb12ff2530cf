"""At 400 %, a student's window goes to what is newest, and nothing covers the focus."""

from playwright.sync_api import expect

from app.teach.classes.events import LEAD, Ask
from tests.browser.clock import pass_time, stop_clock
from tests.browser.pages import barriers
from tests.browser.sizes import viewport
from tests.people.desk import (
    button,
    caption,
    go_on,
    go_to_screen,
    next_part,
    press,
    read_to_the_end,
    reveal,
    text,
    unfold,
)
from tests.people.held import CRASHED, crash, on_lesson, on_plan, tell_to_the_end
from tests.people.lectures import (
    HAS_HEALED,
    LAPTOP_MAGNIFIED,
    TWO_LEADERS,
    VOTES,
    editor_of,
    expect_focus_in,
    slide,
    steps,
    times_heard,
)
from tests.people.spoken import LISTENING, MAGNIFIED, scrolls_sideways, unseen_stops
from tests.teach.classes.homework import Homework
from tests.teach.classes.images import picture

SHARE_IN_WINDOW = """it => {
  const {top, bottom, height} = it.getBoundingClientRect();
  return (Math.min(bottom, innerHeight) - Math.max(top, 0)) / height;
}"""
FIGURE_BELOW_SENTENCE_PX = """() => {
  const figure = [...document.querySelectorAll('#stage .node .body, #stage :is(.shelf, .board) text')]
    .filter(el => el.checkVisibility({visibilityProperty: true}));
  const {top} = document.querySelector('.k-caption .caption-words').getBoundingClientRect();
  return Math.max(...figure.map(el => el.getBoundingClientRect().bottom)) - top;
}"""


def magnified(held):
    page = held.phone("Ada", script=LISTENING)
    page.set_viewport_size(LAPTOP_MAGNIFIED)
    stop_clock(page)
    return page


def comes_into_window(part, seconds=2):
    """Once it is on the page, it is in the window within these seconds of the page's clock."""
    pass_time(part.page, until=part)
    for _ in range(2 * seconds):
        pass_time(part.page, 0.5)
        if part.evaluate(SHARE_IN_WINDOW) >= 0.95:
            return
    expect(part).to_be_in_viewport(ratio=0.95)


def expect_sentence(page, words):
    sentence = page.locator(".stage-area .caption-words:visible", has_text=words).last
    pass_time(page, until=sentence)
    pass_time(page, 2)
    expect(sentence).to_be_in_viewport(ratio=0.95)
    expect(page.locator(".k-bar-bottom")).not_to_be_in_viewport()


def explore(page):
    press(page, "class.plan.explore")
    page.wait_for_selector('.role:has-text("your own copy")', state="attached")
    pass_time(page, 1)


def check_reflow(page):
    page.set_viewport_size(viewport(MAGNIFIED))
    assert unseen_stops(page) == []
    assert not scrolls_sideways(page)


def test_the_window_goes_from_question_to_run_to_verdict_and_follows_a_detour(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "votes")
    lead, ada = held.lead, magnified(held)
    held.begin()
    comes_into_window(ada.locator(".k-asked h2"))
    ada.locator(".k-way").first.press("Enter")
    expect(lead.locator(".k-count")).to_contain_text("1 of 1")
    press(lead, "class.ask.again")
    comes_into_window(ada.locator(".k-eyebrow b"))
    ada.locator(".k-way").last.press("Enter")
    reveal(lead)
    expect_sentence(ada, "asks the others")
    assert ada.evaluate(FIGURE_BELOW_SENTENCE_PX) <= 0
    read_to_the_end(lead)
    pass_time(ada, until=caption(ada).filter(has_text="make n3 the leader"))
    comes_into_window(ada.locator(".k-verdict"), seconds=10)
    pass_time(ada, 7)
    expect(ada.locator(".k-verdict")).to_be_in_viewport(ratio=0.95)
    explore(ada)
    press(ada, "class.return")
    expect(ada.locator(".k-state.out")).to_have_count(0)
    comes_into_window(ada.locator(".k-verdict"), seconds=10)
    press(lead, "class.step.explain")
    comes_into_window(ada.locator(".k-why .k-piece").first)

    crash(lead, "n3")
    expect_sentence(ada, "n3 is down")
    expect(ada.get_by_text(text("class.aside"), exact=True)).to_be_in_viewport(ratio=1)
    go_on(lead, "class.predict.ask")
    comes_into_window(ada.locator(".k-asked h2", has_text="leader"))
    ada.locator(".k-way").first.press("Enter")
    reveal(lead)
    expect(lead.locator(".k-asked .k-results")).to_be_visible()
    go_on(lead, "story.go")
    expect(caption(lead)).not_to_contain_text("n3 is down")
    expect_sentence(ada, caption(lead).inner_text())
    tell_to_the_end(lead)
    comes_into_window(ada.locator(".k-verdict"), seconds=12)
    press(lead, "class.step.explain")
    comes_into_window(ada.locator(".k-why .k-piece").first)


def test_the_window_returns_to_the_class_after_keys_a_hand_and_exploring(open_page, served):
    held = on_plan(
        open_page, served, steps("raft-replication", "request"), steps("safety-liveness", "safety")
    )
    lead, ada = held.lead, magnified(held)
    held.begin()
    expect_sentence(ada, "c1 asks")
    press(ada, "class.hand.up")
    expect(button(ada, "class.hand.down")).to_be_in_viewport()
    go_on(lead, "story.go")
    expect(caption(lead)).not_to_contain_text("c1 asks")
    said = lead.locator(".k-caption").inner_text()
    expect_sentence(ada, said)

    explore(ada)
    button(ada, "actions.time.back").press("Enter")
    expect_sentence(ada, "")
    press(ada, "class.return")
    expect_sentence(ada, said)
    for key in ("Space", "PageDown"):
        ada.evaluate("document.activeElement.blur(), scrollTo(0, 0)")
        ada.keyboard.press(key)
        ada.wait_for_function("() => scrollY > 100")
    button(ada, "class.hand.down").press("Shift")
    next_part(held)
    expect(ada.locator(".k-bar-bottom")).to_be_in_viewport()  # it stays for a while after a key
    expect_sentence(ada, "nothing bad ever happens")
    pass_time(ada, until=ada.locator(".k-panel"))
    ada.keyboard.press("Shift")  # or the window would return to the sentence
    ada.locator(".k-panel").scroll_into_view_if_needed()  # only then is it drawn
    pass_time(ada, until=ada.locator(".k-panel .p-law").first)
    panel, stage = (
        ada.locator(it).evaluate("it => it.getBoundingClientRect()") for it in (".k-panel", "#stage")
    )
    assert panel["bottom"] <= stage["top"] + 1

    held.say(LEAD, Ask("choices", "Too fast?", ("Yes", "No")))
    comes_into_window(ada.locator(".k-asked h2"))
    ada.keyboard.press("Enter")
    explore(ada)
    expect(ada.locator('.exploring [data-node="n3"] .body')).to_be_in_viewport()
    assert not times_heard(ada, text("actions.why.choose-node"))


def expect_a_prepared_questions_run(held, ada):
    comes_into_window(ada.locator(".k-asked h2"))
    ada.locator(".k-way").first.press("Enter")
    reveal(held.lead)
    comes_into_window(ada.locator(".k-caption p", has_text="no more heartbeats"))
    expect(ada.locator('[data-node="n1"] .body')).to_be_in_viewport(ratio=0.95)
    comes_into_window(ada.locator(".k-verdict"), seconds=25)


def expect_the_verdict_of_a_rescue(ada):
    press(ada, "class.challenge.start")
    n1 = ada.locator('#stage [data-node="n1"]').first
    expect(n1).to_be_focused()
    ada.keyboard.press("Enter")
    expect(n1).to_have_class(CRASHED)
    ada.get_by_role("button", name="Heal the network").press("Enter")
    ada.wait_for_function(HAS_HEALED)  # a move first asks the server for a verdict
    n1.press("Enter")
    expect(n1).not_to_have_class(CRASHED)
    ada.get_by_role("button", name="Let n1 time out").press("Enter")
    press(ada, "class.challenge.wait")
    comes_into_window(ada.locator(".k-challenge .k-verdict"), seconds=25)


def test_each_part_comes_into_the_window_and_nothing_covers_the_focus(open_page, served):
    practice = {"kind": "practice", "minutes": 5, "skill": "raft-electable"}
    long = slide("# Raft\n\n" + "- a line\n" * 9)
    challenges = steps("raft-election", "majority"), steps("raft-survive", "rescue")
    held = on_plan(open_page, served, VOTES, long, TWO_LEADERS, practice, *challenges)
    lead, ada = held.lead, magnified(held)
    check_reflow(lead)
    press(lead, "class.begin")
    comes_into_window(ada.locator(".k-asked h2"))
    check_reflow(ada)
    ada.set_viewport_size(LAPTOP_MAGNIFIED)
    ada.locator(".k-way").first.press("Enter")
    expect(lead.locator(".k-count")).to_contain_text("1 of 1")
    press(lead, "class.storyboard")
    press(lead.locator('[data-screen="0/votes/why"]'), "storyboard.jump")
    comes_into_window(ada.locator(".k-verdict"))  # a quick explanation does not pass over it
    comes_into_window(ada.locator(".k-why .k-piece").first, seconds=6)

    next_part(held)
    comes_into_window(ada.get_by_role("heading", name="Raft", exact=True))
    next_part(held)
    expect_a_prepared_questions_run(held, ada)
    next_part(held)
    pass_time(ada, until=ada.locator(".pq-submit"))
    for field in (".pq-picture", ".pq-form"):
        ada.locator(f"{field} [aria-pressed]").first.press("Enter")
    press(ada, "class.practice.send")
    comes_into_window(ada.locator(".k-own"))
    check_reflow(ada)
    reveal(lead)
    expect(ada.locator(".pq-verdict")).to_be_attached()
    expect(lead.locator(".k-count")).to_have_count(0)
    check_reflow(lead)
    next_part(held)
    comes_into_window(ada.locator("#k-challenge"))
    check_reflow(ada)
    ada.set_viewport_size(LAPTOP_MAGNIFIED)
    rescue = next(it for it in held.session.lecture.screens if (it.step, it.kind) == ("rescue", "challenge"))
    go_to_screen(lead, f"{rescue.part}/{rescue.name}")
    pass_time(ada, until=ada.locator(".k-challenge", has_text="committed all the same"))
    expect_the_verdict_of_a_rescue(ada)
    unfold(lead, ".k-roster")
    press(lead, "class.grid.open")
    expect_focus_in(lead, ".k-grid")
    check_reflow(lead)


def test_the_editor_and_the_homework_pages_reflow(open_page, served):
    page = editor_of(open_page, served, VOTES)
    expect(page.locator('[data-screen="0/votes/vote"] .sb-words')).to_be_visible()
    assert not barriers(page)
    press(page, "plan.add.last")
    deck = [{"name": f"{it}.png", "mimeType": "image/png", "buffer": picture(it)} for it in ("red", "blue")]
    page.get_by_label(text("plan.deck")).set_input_files(deck)
    expect(page.get_by_label(text("plan.slide.label"))).to_be_focused()
    expect(page.locator(".pl-undescribed")).to_contain_text("2 images have no description")
    check_reflow(page)

    homework = Homework(served)
    ada = open_page(f"/class/{homework.id}/homework", ready=False)
    ada.locator("[name=name]").fill("Ada")
    ada.keyboard.press("Enter")
    expect(ada.locator(".pq-prompt")).to_be_focused()
    check_reflow(ada)
    page.goto(f"{served.address}/class/{homework.id}/lead#lead={homework.made['token']}")
    page.get_by_role("button", name="Ada", exact=True).first.press("Enter")
    expect(page.get_by_label("Extended deadline for Ada")).to_be_visible()
    check_reflow(page)
