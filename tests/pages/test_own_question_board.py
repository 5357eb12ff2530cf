"""The board on which a learner enters a question of their own."""

import asyncio

import pytest

from tests.browser.sizes import PHONE
from tests.people.practising import AFTER_RAFT, editor
from tests.simulated.expect import expect


@pytest.mark.basic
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


def test_a_board_stays_for_a_kind_with_the_same_rows_and_travels_in_a_link(open_page, served):
    page = editor(open_page, "raft-possible", "1 2%0A1 2%0A1 3%0Aterm: 3")
    expect(page.locator("#own-answer")).to_contain_text("if the cluster had reached term 4")
    page.get_by_role("textbox", name="highest term").fill("4")
    expect(page.locator("#own-answer [data-run=proof]")).to_be_visible()
    page.locator("#own-kind").select_option("raft-safe")
    expect(page.locator("#own-status")).to_have_text("Answer: up to index 1 (term 1)")
    page.locator("#own-share").click()
    link = page.locator("#own-link code").inner_text()
    other = open_page(link, PHONE, ready=False)
    expect(other.locator("#own-status")).to_have_text("Answer: up to index 1 (term 1)")
    expect(other.get_by_role("textbox", name="highest term")).to_have_value("4")


def test_a_bar_moves_by_keys_and_by_clicks(open_page):
    page = editor(open_page, "history", "A: W(x)1 0-4%0AB: R(x)? 5-8")
    answer, bar = page.locator("#own-status"), page.locator(".pe-bar").last
    expect(answer).to_have_text("Answer: 1")
    for _ in range(2):
        bar.press("ArrowLeft")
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


def test_a_message_that_is_drawn_in_the_editor_changes_the_answer(open_page):
    page = open_page("/practice/cut#own=A: send m1, local; B: local, receive m1%0Acut: 1 1", ready=False)
    expect(page.locator("#own-status")).to_contain_text("Consistent")
    page.locator('[data-at="processes/0/1"]').click()
    page.get_by_role("button", name="Draw a message").click()
    page.locator('[data-at="processes/1/0"]').click()
    expect(page.locator("#own-status")).to_contain_text("Not consistent")
    page.locator('[data-at="processes/1/add"]').click()
    expect(page.locator('[data-at="processes/1/2"]')).to_be_focused()


def test_keys_go_between_an_event_and_its_controls(open_page):
    page = open_page("/practice/cut#own=A: send m1, local; B: local, receive m1%0Acut: 1 1", ready=False)
    sender, receiver = (page.locator(f'[data-at="processes/{it}"]') for it in ("0/1", "1/0"))
    expect(page.locator("#own-status")).to_contain_text("Consistent")
    for back in ("Escape", "Enter"):
        sender.press("Enter")
        expect(page.get_by_role("button", name="Draw a message")).to_be_focused()
        page.keyboard.press(back)
        expect(sender).to_be_focused()
    receiver.press("Enter")
    expect(page.locator("#own-status")).to_contain_text("Not consistent")
    expect(receiver).to_be_focused()


def test_the_editor_opens_with_a_solution_while_the_solver_starts(open_page):
    page = open_page("/practice/raft-possible", PHONE, ready=False)
    page.wait_for_selector(".pq-submit")
    asked = []
    with page.routed("/raft-possible/draft", lambda _: asked.append(True) or asyncio.Event().wait()):
        page.locator("#ask").click()
        expect(page.locator("#own-answer")).to_contain_text("Worked solution")
        page.world.until(lambda: asked)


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
    page.link.responses.clear()
    page.locator("#ask").click()
    page.world.until(lambda: any(it.url.path.endswith("/draft") for it in page.link.responses))
    assert cells() == asked


def test_a_broken_link_still_opens_a_board(open_page):
    page = open_page('/practice/raft-safe#board={"tables":7}', ready=False)
    page.get_by_role("button", name="Add server").click()
    page.keyboard.type("1 2")
    expect(page.locator("#own-status")).to_contain_text("up to index 2")
    assert page.refusals() == ["422 POST /api/practice/raft-safe/draft"]


def test_a_long_answer_is_folded_after_its_timestamps(open_page):
    page = editor(open_page, "clocks", "P: a b c%0AQ: d e%0AR: f g%0Ab -> d%0Aat: c, g")
    expect(page.locator("#own-status span:visible")).to_have_count(11)
    expect(page.locator("#own-status span:visible").last).to_contain_text("vector timestamp of g")
    page.get_by_text("Other results").click()
    expect(page.locator("#own-status span").last).to_have_text("Concurrent with g a, b, c, d, e")


def test_going_back_to_practice_survives_a_reload(open_page):
    page = open_page("/practice/own", PHONE, ready=False, script=AFTER_RAFT)
    page.locator("#back").click()
    page.wait_for_selector(".pq-submit")
    page.reload()
    expect(page.locator("#question .pq-submit")).to_be_visible()
    expect(page.locator("#own")).to_be_hidden()
