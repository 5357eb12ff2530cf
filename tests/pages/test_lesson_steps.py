"""Going through a lesson: keys, questions, the screens after a step, and what is spoken."""

import json
import re

import pytest

from app.texts import catalogue
from tests.browser.sizes import LAPTOP, PHONE
from tests.people.controls import at_rest, from_menu, text_of
from tests.people.learner import RAFT, WAITING, card, expect_step, lesson, shows, to_the_end, unfolded
from tests.people.moves import to_screen
from tests.people.spoken import LISTENING, spoken, wait_to_hear
from tests.simulated.expect import expect

RESULTS_ONLY = f"{LISTENING}; localStorage['quorumscope.announce'] = 'result';"


def heard(page):
    return " ".join(spoken(page))


def screen_of(page):
    return page.locator("#card").get_attribute("data-screen") or ""


def test_a_lesson_by_keyboard_alone(open_page):
    page = lesson(open_page)
    expect(page.locator(".l-caption")).to_contain_text("Five servers")
    page.keyboard.press("ArrowRight")
    page.wait_for_selector('#card[data-phase="ask"]')
    shows(page, "n3", "follower")
    page.keyboard.press("a")
    page.wait_for_selector('#card[data-phase="playing"]')
    page.keyboard.press(" ")
    at_rest(page, "document.querySelector('[data-timer=n1]').innerHTML")
    assert card(page) == "playing"
    to_the_end(page)
    shows(page, "n3", "candidate")
    to_screen(page, "mistake")
    expect(page.locator(".l-answer")).to_contain_text("Each timeout is drawn at random")
    for _ in range(60):
        if page.evaluate("location.hash") == "#majority":
            break
        page.keyboard.press({"ask": "b", "playing": "ArrowRight"}.get(card(page), "Enter"))
    expect(page).to_have_url(re.compile("#majority$"))
    page.keyboard.press("Enter")
    expect(page.locator(".l-challenge")).to_contain_text("no server can be elected")
    page.keyboard.press("Home")
    expect_step(page, 1)


def test_there_and_back_and_in_the_middle(open_page):
    page = lesson(open_page, f"{RAFT}#heartbeats")
    shows(page, "n3", "leader")
    page.locator(".l-dots").hover()
    expect(page.locator(".l-count")).to_have_text("4 / 9")
    page.keyboard.press("ArrowLeft")
    expect(page.locator(".l-count")).to_have_text("3 / 9")
    shows(page, "n3", "leader")
    expect(page.locator(".l-answer")).to_be_visible()
    page.keyboard.press("ArrowLeft")
    expect(page.locator(".l-verdict")).to_be_visible()
    last = page.locator(".l-caption").inner_text()
    page.keyboard.press("ArrowLeft")  # one sentence, and it stays there
    expect(page.locator(".l-caption")).not_to_have_text(last)
    expect(page.locator(".l-count")).to_have_text("3 / 9")
    expect(page.locator("#next")).to_contain_text("Next")
    page.keyboard.press("PageUp")
    shows(page, "n3", "candidate")
    page.keyboard.press(".")
    page.keyboard.press(">")
    expect(page.locator(".l-caption")).to_have_text(last)
    page.locator(".l-dot").nth(5).click()
    shows(page, "n3", "crashed")
    expect(page).to_have_url(re.compile("#back$"))
    for _ in ("the command", "the restart"):
        page.keyboard.press("Shift+ArrowRight")
    shows(page, "n3", "follower")


def test_beats_point_at_a_vote_and_then_at_the_majority(open_page):
    page = lesson(open_page, f"{RAFT}#votes")
    band = page.locator(".label-majority")
    expect(page.locator('[data-cell="vote"]')).to_have_count(5)
    expect(band).to_have_count(0)
    page.keyboard.press("b")
    page.locator(".l-dot[aria-current]").click()  # to where the step begins

    def step_to(words: str) -> None:
        for _ in range(60):
            if words in page.locator(".l-caption").inner_text():
                break
            page.keyboard.press("Shift+ArrowRight")
        expect(page.locator(".l-caption")).to_contain_text(words)

    step_to("Each voter saves")
    expect(page.locator("[data-server=n1] .cell:has(.decides)")).to_contain_text("n3")
    step_to("Three votes of five")
    expect(band).to_contain_text("voted for n3")


def test_a_word_under_the_pointer_gets_the_halo(open_page):
    page = lesson(open_page, f"{RAFT}#same-moment", script=WAITING)
    halo, words = page.locator("[data-halo]"), page.locator(".l-caption .word.node")
    page.locator(".l-choice").first.click()
    expect(words).to_have_count(3)
    words.last.hover()
    expect(halo).to_have_attribute("data-halo", "n4")
    page.locator("#title").hover()
    expect(halo).to_have_count(0)


@pytest.mark.basic
def test_a_question_is_answered_on_the_stage_and_remembered(open_page):
    """Where chance decides, no answer is wrong."""
    page = lesson(open_page, f"{RAFT}#crash")
    expect(page.locator(".l-aside")).to_contain_text("click it in the picture")
    page.keyboard.press("a")
    to_the_end(page)
    expect(page.locator(".l-verdict.chance")).to_contain_text("This time it was n5. It could have gone")
    page.get_by_role("button", name="Answer again").click()
    page.wait_for_selector('#card[data-phase="ask"]')
    page.locator('[data-node="n5"]').click()
    page.wait_for_selector('#card[data-phase="playing"]')
    to_the_end(page)
    expect(page.locator(".l-verdict.right")).to_contain_text("You said: n5")
    page.reload()
    page.wait_for_selector("body.ready .l-caption")
    expect(page.locator(".l-verdict.right")).to_contain_text("You said: n5")
    page.locator(".l-dot[aria-current]").click()
    assert card(page) == "ready", "it has been answered already"
    page.goto("/lessons")
    one = unfolded(page, '[data-lesson="raft-election"]')
    expect(one).to_contain_text(text_of("lessons.state.begun", at=5, of=9))
    expect(one.locator("h3 a")).to_have_attribute("href", f"{RAFT}#crash")


def test_a_question_sends_nobody_to_nodes_that_are_no_answers(open_page):
    """Its choices are n3 and “one of the other two”: a click on n1 would do nothing."""
    page = lesson(open_page, "/lessons/old-term#election")
    expect(page.locator(".l-peek")).to_have_text("Just show me")
    expect(page.locator(".l-aside")).to_have_count(0)


def test_without_motion_messages_do_not_fly(open_page):
    page = lesson(open_page, f"{RAFT}#votes", motion="reduce")
    page.keyboard.press("b")
    page.wait_for_selector('#card[data-phase="playing"]')
    shows(page, "n1", "follower")
    times = set(
        page.evaluate("""async () => {
            const seen = [], timer = document.querySelector('[data-timer=n1]');
            for (let i = 0; i < 4; i++) {
                seen.push(timer.innerHTML);
                await new Promise(requestAnimationFrame);
            }
            return seen; }""")
    )
    assert len(times) <= 2, "it steps from event to event"
    to_the_end(page)
    shows(page, "n3", "leader")


def test_a_beat_rests_before_the_event_of_the_next_sentence(open_page):
    page = lesson(open_page, f"{RAFT}#crash", script=WAITING)
    page.locator(".l-choice").first.click()
    for words, role in (("the rings run down", "follower"), ("asks for votes", "candidate")):
        expect(page.locator(".l-caption")).to_contain_text(words)
        at_rest(page, "[...document.querySelectorAll('#stage .timer')].map(it => it.outerHTML)")
        expect(page.locator('[data-node="n5"]')).to_have_attribute("aria-label", re.compile(role))
        page.locator("#next").click()
    expect(page.locator('[data-node="n5"]')).to_have_attribute("aria-label", re.compile("leader"))


def test_a_step_that_ends_by_itself_shows_its_last_event(open_page):
    page = lesson(open_page, f"{RAFT}#timers")
    page.locator(".l-choice").first.click()
    page.wait_for_selector('#card[data-phase="done"]')
    expect(page.locator('[data-node="n3"]')).to_have_attribute("aria-label", re.compile("candidate"))


def test_what_follows_a_last_sentence_has_screens_of_its_own(open_page):
    page = lesson(open_page, "/lessons/zk-lock#share", size=(1366, 768))
    page.locator(".l-choice").first.click()
    page.keyboard.press(">")
    expect(page.locator(".l-verdict.wrong")).to_be_visible()
    expect(page.locator(".zt-owned")).to_contain_text([f"{number:010}" for number in range(4)])
    last_sentence = screen_of(page)
    sequels = ["mistake", "explanation", "challenge", "ending"]
    for screen in sequels:
        page.locator("button#next").click()
        assert screen_of(page) == screen
    expect(page.locator("a#next")).to_be_visible()
    page.reload()
    page.wait_for_selector('.ready [data-screen="ending"]')
    for screen in reversed([last_sentence, *sequels[:-1]]):
        page.keyboard.press("ArrowLeft")
        assert screen_of(page) == screen


def test_a_term_from_an_earlier_lesson_is_touched_in_the_sentence(open_page):
    """The glossary has no entry for it. Whoever has come by its explanation does not need it."""
    page = lesson(open_page, "/lessons/raft-replication#request")
    term = page.locator(".l-caption .defined", has_text="leader")
    term.click()
    expect(page.locator("dialog[open] h3")).to_have_text("leader")
    done = {"at": "x", "far": 0, "done": True, "answers": {}, "solved": [], "again": {}}
    kept = json.dumps({"version": 1, "lessons": dict.fromkeys(("the-shop", "one-or-many"), done)})
    page.evaluate("kept => { localStorage['quorumscope.lessons'] = kept; }", kept)
    page.reload()
    page.wait_for_selector("body.ready .l-caption")
    page.wait_for_timeout(1000)
    assert term.count() == 0


@pytest.mark.basic
def test_a_step_is_spoken_once_and_the_focus_is_never_dropped(open_page):
    page = lesson(open_page, f"{RAFT}#votes", script=RESULTS_ONLY)
    wait_to_hear(page, "Step 3 of 9. What do you think?")
    assert "A: " in heard(page)
    page.get_by_label("Wait after each sentence").press("Space")
    page.locator("#next").press("Enter")
    expect(page.locator(".l-choices")).to_be_focused()
    page.keyboard.press("Tab")
    page.keyboard.press("Enter")
    sentences = []
    for _ in range(20):
        expect(page.locator("#next")).to_be_focused()
        sentences.append(" ".join(page.locator(".l-caption").inner_text().split()))
        wait_to_hear(page, sentences[-1])
        if card(page) == "done":
            break
        page.keyboard.press("Enter")
    wait_to_hear(page, "You said: ")
    assert len(sentences) > 2
    assert [heard(page).count(it) for it in sentences] == [1] * len(sentences)
    expect(page.locator(".l-earlier p").last).to_have_text(sentences[-2], use_inner_text=False)
    page.get_by_role("button", name="Answer again").press("Enter")
    expect(page.locator(".l-choices")).to_be_focused()


def test_beats_that_follow_by_themselves_are_spoken_or_wait(open_page):
    page = lesson(open_page, f"{RAFT}#votes", script=RESULTS_ONLY)
    page.keyboard.press("a")
    wait_to_hear(page, "None of them has voted")
    page.get_by_label("Wait after each sentence").press("Space")
    expect(page.locator("#next")).to_contain_text("Next")
    assert card(page) == "playing"


def test_words_and_terms_work_by_keyboard(open_page):
    page = lesson(open_page, f"{RAFT}#votes", script=LISTENING)
    word, lit = page.locator(".l-caption .word.node").first, page.locator("[data-halo=n3]")
    page.wait_for_selector("[data-node=n3][aria-label*=candidate]")  # the word tells what is drawn
    word.press("Enter")
    expect(lit.first).to_be_visible()
    page.wait_for_function("() => spoken.some(line => /(^|[.?] )n3.*candidate/.test(line))", polling=100)
    page.keyboard.press("Escape")
    page.keyboard.press("Home")
    term = page.locator(".l-caption .defined").first
    term.press("Enter")
    expect(page.locator("dialog[open]")).to_be_visible()
    page.keyboard.press("Escape")
    expect(term).to_be_focused()


def test_a_new_challenge_takes_the_focus_from_the_way_on(open_page):
    page = lesson(open_page, "/lessons/exam-vote-on-disk", size=LAPTOP)
    page.locator("#next").focus()
    while not page.locator(".l-challenge").count():
        page.keyboard.press("Enter")
    start = page.get_by_role("button", name="Start the challenge")
    expect(start).to_be_focused()
    page.keyboard.press("Tab")
    expect(page.locator("#next")).to_be_focused()


def test_try_it_without_a_connection_says_so_until_the_next_screen(open_page):
    page = lesson(open_page, "/lessons/raft-election", size=PHONE)
    page.evaluate("() => { window.fetch = () => Promise.reject(new TypeError('offline')); }")
    for go_on in (lambda: page.evaluate("dispatchEvent(new Event('online'))"), page.locator("#next").click):
        page.locator(".l-leave").click()
        expect(page.locator(".l-problem")).to_contain_text("server cannot be reached")
        go_on()
        expect(page.locator(".l-problem")).to_have_count(0)


def test_a_lesson_that_cannot_be_loaded_keeps_saying_so(open_page):
    page = open_page("/healthz", ready=False)
    with page.answering("/api/lessons/two-phases$", 500):
        page.goto("/lessons/two-phases")
        expect(page.locator("#opening")).not_to_have_text(catalogue("en", "lessons")["lesson.loading"])
        from_menu(page, "中文")
        expect(page.locator("#title")).to_contain_text("提交")
        assert page.locator("#opening").inner_text() != catalogue("zh", "lessons")["lesson.loading"]
    assert len(page.complaints) == 1
    page.complaints.clear()
