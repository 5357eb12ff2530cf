"""The editor for one's own question, on a phone."""

import re

import pytest
from playwright.sync_api import expect

from app.learn.practice.instructions import instructions
from app.learn.practice.registry import KINDS
from tests.browser.sizes import LAPTOP, PHONE, viewport
from tests.browser.test_practice import AFTER_RAFT
from tests.learn.practice.test_guesses import MISREAD

UNREAD = "Some of the text wasn’t recognised"
DIFFERS = "Part of this text wasn’t recognised"
LARGEST = """() => {
  const all = [...document.querySelectorAll('.pr-own :not(svg *)')].filter(it => it.checkVisibility());
  const size = it => parseFloat(getComputedStyle(it).fontSize);
  const most = Math.max(...all.map(size));
  return all.filter(it => size(it) === most).every(it => it.matches('#own-status b'));
}"""
TWO_PHASES = (
    "In two-phase commit, the coordinator sends PREPARE to participants A, B and C. All three vote yes. "
    "The coordinator sends COMMIT to A and then crashes. A also crashes. What can B and C do?"
)
THREE_PROCESSES = (
    "Three processes P1, P2, P3. P1 has events a, b; P2 has events c, d; P3 has events e, f. At b, P1 sends "
    "m1, which is received at c. At d, P2 sends m2, which is received at f. Give the Lamport and vector "
    "timestamps of each event. Are b and e concurrent?"
)


def confirmation(page):
    return page.get_by_role("button", name="Show the answer")


def confirm(page):
    page.get_by_label("I’ve checked the board against my question").check()
    expect(page.locator("pq-diagram:not(:defined)")).to_have_count(0)  # nobody confirms an unseen board
    confirmation(page).click()


def unfold_omissions(page):
    """Beside a confirmed board's answer, what was not recognised is folded."""
    folded = page.locator("#own-outcome .pr-unread")
    if folded.get_attribute("open") is None:
        folded.locator("summary").click()
    return folded.locator("ul")


def editor(open_page, kind, text):
    page = open_page(f"/practice/{kind}#own={text}", PHONE, ready=False)
    page.wait_for_selector("#own-board input")
    return page


def test_the_answer_and_its_run_follow_the_board(open_page):
    page = editor(open_page, "raft-electable", "S1: 1 2; S2: 1")
    page.get_by_role("button", name="Add server").click()
    expect(page.get_by_role("textbox", name="entry 1, S3")).to_be_focused()
    page.keyboard.type("1 3 3")
    expect(page.locator("#own-status")).to_have_text("Answer: S1, S3")
    page.keyboard.press("Backspace")
    page.keyboard.press("Backspace")
    expect(page.get_by_role("textbox", name="entry 2, S3")).to_be_focused()
    page.get_by_role("button", name="down, S3").click()
    page.get_by_role("textbox", name="name, server 1").fill("Ann")
    expect(page.locator("#own-status")).to_have_text("Answer: Ann")
    page.locator("#own-answer [data-run=proof]").click()
    expect(page.locator(".pq-run .pq-board svg")).to_contain_text("Ann")
    page.get_by_role("textbox", name="entry 1, S2").fill("x")
    expect(page.get_by_role("textbox", name="entry 1, S2")).to_have_attribute("aria-invalid", "true")
    expect(page.locator("#own-status")).to_contain_text("“x” is not valid for")
    assert page.evaluate("document.documentElement.scrollWidth") <= PHONE[0]


@pytest.mark.slow
def test_a_board_stays_for_a_kind_with_the_same_rows_and_travels_in_a_link(open_page, served):
    page = editor(open_page, "raft-possible", "1 2%0A1 2%0A1 3%0Aterm: 3")
    expect(page.locator("#own-answer")).to_contain_text("if the cluster had reached term 4")
    page.get_by_role("textbox", name="highest term").fill("4")
    expect(page.locator("#own-answer [data-run=proof]")).to_be_visible()
    page.locator("#own-kind").select_option("raft-safe")
    expect(page.locator("#own-status")).to_have_text("Answer: up to index 1 (term 1)")
    page.locator("#own-share").click()
    link = page.locator("#own-link code").inner_text()
    other = open_page(link.removeprefix(served.address), PHONE, ready=False)
    expect(other.locator("#own-status")).to_have_text("Answer: up to index 1 (term 1)")
    expect(other.get_by_role("textbox", name="highest term")).to_have_value("4")


@pytest.mark.slow
def test_an_edit_does_not_stand_for_a_confirmation(open_page):
    page = editor(open_page, "raft-electable", "1")
    page.locator("#own-text").fill("S1: 1 2\nS2: 1\nS3: 1\nThink of <b> tags.\nWho wins?")
    expect(page.locator("#own-confirm q")).to_have_text("Think of <b> tags.")
    expect(page.locator("#own-answer")).to_have_attribute("inert", "")
    entry = page.get_by_role("textbox", name="entry 1, S2")
    entry.fill("x")
    expect(page.locator("#own-confirm")).to_contain_text("“x” is not valid for")
    page.get_by_label("I’ve checked the board against my question").check()
    expect(confirmation(page)).to_be_disabled()
    entry.fill("2")
    expect(page.locator("#own-confirm")).not_to_contain_text("is not valid for")
    expect(page.locator("#own-answer")).to_be_hidden()
    confirm(page)
    expect(page.locator("#own-status b")).to_have_text("Answer: S1, S2")
    expect(unfold_omissions(page)).to_have_text("Think of <b> tags.")
    entry.fill("1")
    expect(page.locator("#own-status b")).to_have_text("Answer: S1, S2, S3")
    page.locator("#own-text").fill("S1: 1 2\nS2: 1\nS3: 1\nThink of <i> tags.\nWho wins?")
    expect(confirmation(page)).to_be_disabled()


@pytest.mark.slow
def test_a_confirmed_board_needs_no_second_tick_and_its_text_stays_in_sight(open_page):
    page = editor(open_page, "raft-electable", "1")
    page.locator("#own-text").fill("S1: 1 2\nS2: 1 2\nS3: 1\nThink it over carefully. Who wins?")
    expect(page.locator("#own-status")).to_contain_text(UNREAD)
    page.wait_for_timeout(600)  # Scrolling is smooth.
    expect(page.locator("#own-text")).to_be_in_viewport(ratio=1)
    expect(page.locator("#own-board input").first).to_be_in_viewport(ratio=1)
    confirm(page)
    page.get_by_role("button", name="Which entries are safe?").click()
    expect(page.locator("#own-status")).to_contain_text("Answer: up to index")


@pytest.mark.slow
def test_every_kind_shows_its_answer_first_and_largest(open_page):
    page = editor(open_page, "raft-electable", "1")
    page.set_viewport_size(viewport(LAPTOP))
    for name, kind in KINDS.items():
        page.locator("#own-text").fill(f"kind: {name}\n{kind.example}\nend")
        expect(page.locator("#own-kind")).to_have_value(name)
        confirm(page)
        expect(page.locator("#own-outcome > :first-child b").first).to_be_in_viewport(ratio=1)
        assert page.evaluate(LARGEST), name
        expect(page.locator("#own-answer .pq-form .pq-option:visible")).to_have_count(0)


@pytest.mark.slow
def test_the_blocks_of_a_reply_are_answered_one_after_the_other(open_page):
    page = editor(open_page, "raft-electable", "1")
    blocks = ("raft-electable\nS1: 1 2\nS2: 1 2\nS3: 1", "paxos-value\nA: 3 x\nB: none")
    page.locator("#own-text").fill("\n".join(f"```\nkind: {it}\nend\n```" for it in blocks))
    expect(page.locator("#own-confirm")).to_contain_text("Question 1 of 2")
    confirm(page)
    expect(page.locator("#own-status")).to_have_text("Answer: S1, S2")
    page.locator("#own").get_by_role("button", name="Next question").click()
    expect(page.locator("#own-confirm")).to_contain_text("Question 2 of 2")
    expect(confirmation(page)).to_be_disabled()
    confirm(page)
    expect(page.locator("#own-status")).to_have_text("Answer: x")
    page.get_by_role("button", name="Previous question").click()
    expect(page.locator("#own-kind")).to_have_value("raft-electable")


@pytest.mark.slow
def test_a_bar_moves_by_dragging_by_keys_and_by_clicks(open_page):
    page = editor(open_page, "history", "A: W(x)1 0-4%0AB: R(x)? 5-8")
    answer, bar = page.locator("#own-status"), page.locator(".pe-bar").last
    expect(answer).to_have_text("Answer: 1")
    bar.hover()
    box = bar.bounding_box()
    page.mouse.down()
    page.mouse.move(box["x"] + box["width"] * (1 / 2 - 2 / 3), box["y"] + box["height"] / 2)
    page.mouse.up()
    expect(bar).to_have_accessible_name("R(x)? from 3 to 6, B")
    expect(answer).to_have_text("Answer: 0, 1")
    bar.press("ArrowRight")
    bar.press("Shift+ArrowRight")
    expect(bar).to_have_accessible_name("R(x)? from 4 to 8, B")
    expect(answer).to_have_text("Answer: 1")
    bar.click()
    page.get_by_role("button", name="Begin earlier").click()
    expect(answer).to_have_text("Answer: 0, 1")
    page.get_by_role("button", name="Add operation, A").click()
    page.get_by_role("textbox", name="value", exact=True).fill("2")
    expect(answer).to_have_text("Answer: 0, 1, 2")


@pytest.mark.slow
def test_the_editor_opens_with_a_solution_while_the_solver_starts(open_page):
    page = open_page("/practice/raft-possible", PHONE, ready=False)
    page.wait_for_selector(".pq-submit")
    page.route("**/draft", lambda _: None)
    with page.expect_request("**/raft-possible/draft"):
        page.locator("#ask").click()
    expect(page.locator("#own-answer")).to_contain_text("Worked solution")


@pytest.mark.slow
def test_the_editor_shows_the_present_question_only_after_its_answer(open_page, served):
    def cells():
        return page.locator("#own-board .filled").evaluate_all("all => all.map(it => it.value)")

    page = open_page("/practice/raft-electable?seed=0", PHONE, ready=False)
    page.wait_for_selector(".pq-submit")
    sheet = served.http.get("/api/practice/raft-electable/0").json()
    asked = [it["term"] for row in sheet["draft"]["tables"]["servers"] for it in row["items"]]
    page.evaluate("Math.random = (all => () => all.shift() ?? 0.5)([0])")  # the first example is the same one
    page.locator("#ask").click()
    expect(page.locator("#own-answer")).to_contain_text("Worked solution")
    assert cells() != asked
    page.locator("#back").click()
    page.locator("#question [data-option]").first.click()
    for _ in range(2):
        if page.locator(".pq-submit").count():
            page.locator(".pq-submit button").click()
    page.wait_for_selector("#question .pq-verdict")
    with page.expect_request("**/draft"):
        page.locator("#ask").click()
    assert cells() == asked


@pytest.mark.slow
def test_a_broken_link_still_opens_a_board(open_page, served):
    page = open_page("/healthz", ready=False).context.new_page()  # its console reports the refusal
    page.goto(f'{served.address}/practice/raft-safe#board={{"tables":7}}')
    page.get_by_role("button", name="Add server").click()
    page.keyboard.type("1 2")
    expect(page.locator("#own-status")).to_contain_text("up to index 2")


@pytest.mark.slow
def test_a_pasted_text_chooses_its_kind_and_is_never_a_dead_end(open_page):
    page = open_page("/practice/own", PHONE, ready=False)
    page.wait_for_selector("#own-board input")
    text, kind, status = (page.locator(f"#own-{it}") for it in ("text", "kind", "status"))
    text.fill("A: W(x)1 0-2\nB: R(x)0 3-4\nIs this linearizable?")
    expect(status).to_have_text("Answer: No")
    expect(status).to_be_in_viewport()
    expect(page.locator("#own-read")).to_have_text("Is this history linearizable?")
    kind.select_option("quorum")
    page.get_by_role("button", name="Switch to: Linearizability").click()
    expect(status).to_have_text("Answer: No")
    text.fill("S1: 1 2\nS2: 1\nWhat is nextIndex for S2?")
    expect(status).to_contain_text("seems to ask something else")
    expect(kind).to_have_value("raft-electable")
    text.fill("A: W(y)7\nB:       R(y)0\nIs this strictly consistent?")
    expect(page.locator("#own-confirm b")).to_have_text("Is this history linearizable?")
    confirm(page)
    expect(status.locator("b")).to_have_text("Answer: No")
    text.fill("Why is Kafka fast?")
    expect(kind).to_have_value("kafka-write")
    text.fill("Why is a majority needed?")
    expect(status).to_contain_text("could not be turned into a board")
    expect(page.locator("#own-answer")).to_be_hidden()
    page.get_by_role("link", name="Search for this question").click()
    expect(page.locator("#search-field")).to_have_value("Why is a majority needed?")


@pytest.mark.slow
def test_the_previous_question_does_not_choose_for_the_next_text(open_page):
    page = editor(open_page, "paxos-value", "A: 3 x%0AB: none")
    text, asked, status = (page.locator(f"#own-{it}") for it in ("text", "read", "status"))
    expect(status).to_have_text("Answer: x")
    page.get_by_role("button", name="New question").click()
    expect(text).to_be_focused()
    page.keyboard.insert_text("Acceptors\nA: (1, x)\nB: (1, x)\nC: (2, y)")
    expect(status).to_contain_text("What would you like to ask about this board")
    expect(page.locator("#own-answer")).to_be_hidden()
    page.get_by_role("button", name="Can the acceptors be in this state?").click()
    expect(status).to_have_text("Answer: It cannot occur")
    page.get_by_role("button", name="What must be proposed?").click()
    expect(status).to_have_text("Answer: y")
    expect(asked).to_contain_text("Which value must the proposer send")


@pytest.mark.slow
def test_any_text_that_is_left_over_waits_for_a_confirmation(open_page):
    page = editor(open_page, "raft-electable", "S1: 1 2%0AS2: 1%0AS3: 1%0AWho wins?")
    expect(page.locator("#own-status")).to_have_text("Answer: S1, S2, S3")
    page.locator("#own-text").fill("S1: 1 2\nS2: 1\nS3: 1\nShorter logs are preferred. Who wins?")
    expect(page.locator("#own-status")).to_contain_text(UNREAD)
    expect(page.locator("#own-confirm q")).to_have_text("Shorter logs are preferred.")
    expect(page.locator("#own-confirm q")).to_be_visible()
    expect(page.locator("#own-answer")).to_be_hidden()
    board = page.locator("#own-board")
    assert confirmation(page).bounding_box()["y"] > board.bounding_box()["y"] + board.bounding_box()["height"]
    confirm(page)
    expect(page.locator("#own-status b")).to_have_text("Answer: S1, S2, S3")
    expect(page.locator("#own-status")).to_be_in_viewport()
    expect(page.locator("#own-outcome")).to_be_focused()
    expect(unfold_omissions(page)).to_have_text("Shorter logs are preferred.")
    page.locator("#own-text").fill("raft logs\nS1: 1 2\nS2: 1 2\nS3: 1\nWho wins?")
    expect(page.locator("#own-status")).to_have_text("Answer: S1, S2")
    expect(page.locator(".pr-unread")).to_have_count(0)


@pytest.mark.slow
def test_prose_goes_to_an_assistant_and_its_reply_comes_back_to_be_checked(open_page):
    prose = "P1 multicasts x. P2 multicasts y. Both deliver y, then x. Is this total order?"
    page = editor(open_page, "raft-electable", "1")
    page.evaluate("void (navigator.clipboard.writeText = async text => (window.copied = text))")
    page.locator("#own-text").fill(prose)
    page.locator("#own-outcome").get_by_role("button", name="Copy instructions for an assistant").click()
    expect(page.locator("#own-outcome")).to_contain_text("paste its reply above")
    assert page.evaluate("window.copied") == f"{instructions().en}\n{prose}"
    block = (
        "kind: delivery\nP1: send x, receive y, receive x\nP2: send y, receive x\nIs this total order?\nend"
    )
    page.locator("#own-text").fill(f"Sure, P3 is not needed:\n```\n{block}\n```\nAnything else?")
    expect(page.locator("#own-status")).to_contain_text("AI assistants can misread")
    expect(page.locator("#own-kind")).to_have_value("delivery")
    expect(page.locator("#own-board")).to_be_in_viewport(ratio=0.5)
    confirm(page)
    expect(page.locator("#own-status b")).to_have_text("Answer: Yes")
    expect(page.locator("#own")).not_to_contain_text("not your text")


@pytest.mark.slow
def test_a_board_that_differs_from_the_text_is_withheld_and_an_empty_one_is_offered(open_page):
    page = editor(open_page, "raft-electable", "1")
    text, status, board = (page.locator(f"#own-{it}") for it in ("text", "status", "board"))
    for prose in (*MISREAD[:6], THREE_PROCESSES, "The Raft logs are shown below. Who can be elected?"):
        text.fill(prose)
        expect(status).to_contain_text(DIFFERS)
        expect(page.locator("#own-doubt .button").first).to_have_text("Copy instructions for an assistant")
        expect(page.get_by_role("button", name="Copy instructions")).to_have_count(1)
        expect(page.get_by_role("link", name="Search for this question")).to_be_visible()
        expect(board).to_be_hidden()
        expect(page.locator("#own-confirm *, #own q")).to_have_count(0)
        page.get_by_role("button", name="Enter it on the board").click()
        expect(board).to_be_visible()
        expect(board.locator(".filled, .pe-name")).to_have_count(0)
        expect(text).to_be_in_viewport(ratio=1)
        expect(page.locator("#own-answer")).to_be_hidden()
    page.get_by_role("button", name="Add server").click()
    page.keyboard.type("1 2")
    expect(status).to_have_text(re.compile("^Answer: .1$"))
    page.get_by_role("button", name="Empty the board").click()
    expect(text).to_have_value(prose)
    text.fill("S1: 1 2\nS2: 1 or 2\nS3: 1\nWho wins?")
    expect(page.locator("#own-outcome q")).to_have_text("S2: 1 or 2")
    expect(board).to_be_hidden()


@pytest.mark.slow
def test_a_long_answer_is_folded_after_its_timestamps(open_page):
    page = editor(open_page, "clocks", "P: a b c%0AQ: d e%0AR: f g%0Ab -> d%0Aat: c, g")
    expect(page.locator("#own-status span:visible")).to_have_count(11)
    expect(page.locator("#own-status span:visible").last).to_contain_text("vector timestamp of g")
    page.get_by_text("Other results").click()
    expect(page.locator("#own-status span").last).to_have_text("Concurrent with g a, b, c, d, e")


@pytest.mark.slow
def test_the_controls_of_a_selected_event_come_into_sight(open_page):
    page = editor(open_page, "clocks", "P: a b%0AQ: c%0AR: d%0Ab -> c")
    event = page.locator('[data-at="processes/0/0"]')
    event.evaluate("it => it.scrollIntoView({block: 'end', behavior: 'instant'})")
    event.click()
    expect(page.get_by_role("button", name="Draw a message")).to_be_in_viewport(ratio=1)


@pytest.mark.slow
def test_an_answer_names_its_subject_and_no_list_looks_like_a_vector(open_page):
    page = open_page(
        "/practice/clocks#own=P: a b%0AQ: c%0Ab -> c",
        PHONE,
        ready=False,
    )
    expect(page.locator("#own-status span").first).to_have_text(
        "What are the Lamport timestamps of a, b? 1, 2"
    )
    page.locator("#own-text").fill("kind: paxos-possible\nA: (1, x)\nB: (1, x)\nC: none\nend")
    confirm(page)
    expect(page.locator("#own-read")).to_contain_text("this state")
    page.locator("#own-text").fill("P: a b\nQ: c e\nb -> e\nAre b and c concurrent?")
    expect(page.locator("#own-status span").first).to_have_text("b and c? Concurrent")


@pytest.mark.slow
def test_going_back_to_practice_survives_a_reload(open_page):
    page = open_page("/practice/own", PHONE, ready=False, script=AFTER_RAFT)
    page.locator("#back").click()
    page.wait_for_selector(".pq-submit")
    page.reload()
    expect(page.locator("#question .pq-submit")).to_be_visible()
    expect(page.locator("#own")).to_be_hidden()


@pytest.mark.slow
def test_a_reply_that_leaves_a_fact_out_is_confirmed_where_its_board_is_seen(open_page):
    left_out = "unsupported: B has accepted (2, Y) but did not reply"
    page = editor(open_page, "raft-electable", "1")
    page.get_by_text("Input format").click()
    for block, omitted, answer in (
        (f"paxos-value\nown: Z\nballot: 3\nacceptors: 3\nA: 1 X\nC: -\n{left_out}", left_out, "Answer: X"),
        ("raft-electable\nS1: 1 2\nS2: 1\nS3: 1\ndown: S7", "“S7” is mentioned", "Answer: S1, S2, S3"),
    ):
        page.locator("#own-text").fill(f"Here it is:\n```\nkind: {block}\nend\n```")
        expect(page.locator("#own-confirm")).to_contain_text(omitted)
        expect(confirmation(page)).to_be_in_viewport(ratio=1)
        expect(page.locator("#own-board")).to_be_in_viewport(ratio=0.9)
        expect(page.locator("#own-syntax")).to_be_hidden()
        expect(page.get_by_role("button", name="Copy instructions")).to_have_count(0)
        confirm(page)
        expect(page.locator("#own-status b")).to_have_text(answer)
        expect(unfold_omissions(page)).to_contain_text(omitted)


@pytest.mark.slow
def test_the_text_survives_a_reload_until_it_is_cleared(open_page):
    page = editor(open_page, "raft-electable", "1")  # Neither this link nor the drill may come back.
    text = page.locator("#own-text")
    text.fill(TWO_PHASES)
    page.reload()
    expect(page.locator("#own-status")).to_contain_text(DIFFERS)
    expect(text).to_have_value(TWO_PHASES)
    page.get_by_role("button", name="New question").click()
    page.reload()
    expect(page.locator("#own-answer")).to_contain_text("Worked solution")
    expect(text).to_have_value("")
