"""The levels of /practice/rules, played with a finger and with the keyboard."""

import pytest

from app.learn.levels.shelf import level_named
from tests.browser.sizes import LAPTOP, PHONE
from tests.people.controls import like, text_of
from tests.people.levels import judged, play_moves
from tests.simulated.expect import expect

FACTS = {
    "old-entries": (6, [like("levels.field.votedFor", value="n1"), like("stage.era.term", era=4)]),
    "presume-commit": (1, [like("levels.unsaved.log")]),
}


@pytest.mark.parametrize("name", FACTS)
def test_the_shelves_show_what_a_move_depends_on(open_page, name):
    moves, facts = FACTS[name]
    page = judged(open_page, name)
    play_moves(page, level_named(name).challenge.solution[:moves])
    for fact in facts:
        expect(page.locator(".ring-picture")).to_contain_text(fact)


def test_a_board_does_not_ask_for_more_copies_than_the_changed_rule(open_page):
    page = judged(open_page, "minimum-of-copies", LAPTOP)
    expect(page.locator(".lv-figure")).to_contain_text("ISR confirms: 1 of 3")
    solution = level_named("minimum-of-copies").challenge.solution
    play_moves(page, solution[:2])  # x is acknowledged, and still above the high watermark
    expect(page.locator(".lv-figure")).not_to_contain_text("ISR confirms: ")
    expect(page.locator(".lv-figure")).not_to_contain_text("Watermark passes")
    play_moves(page, solution[2:])
    expect(page.locator(".lv-figure")).to_contain_text("acknowledged but lost: x")


def test_the_verdict_comes_before_the_moves_and_is_asked_once(open_page):
    page = open_page("/practice/rules/three-and-two", ready=False, motion="reduce")
    expect(page.locator(".lv-figure [data-cell=promised]").first).to_be_attached()
    expect(page.locator(".lv-code").first).to_be_hidden()
    page.locator(".lv-deliver").first.click(force=True)
    expect(page.locator(".lv-said")).to_have_text(text_of("levels.cannot.asked"))
    page.locator("[data-verdict=stalls]").click()
    expect(page.locator(".lv-deliver").first).to_have_attribute("aria-disabled", "false")
    page.reload()
    expect(page.locator(".lv-judged")).to_have_text("The change is unsafe. Now prove it.")
    expect(page.locator("[data-verdict]")).to_have_count(0)


def test_a_lost_attempt_and_a_message_that_must_wait_say_why(open_page):
    page = judged(open_page, "tired-of-waiting")
    play_moves(page, ["deliver Commit n1 -> n2", "deliver Commit n1 -> n3"])
    expect(page.locator(".lv-outcome")).to_contain_text("The change hasn’t come into play")

    page = judged(open_page, "vote-in-memory")
    play_moves(page, ["deliver RequestVote n1 -> n2"])
    expect(page.locator(".ring-picture")).to_contain_text(f"n2: {text_of('levels.unsaved.votedFor')}")
    page.locator("[data-server=n3] .cell").first.click(force=True)
    page.get_by_role("dialog", name="n3").get_by_role("button", name=text_of("levels.move.crash")).click()
    expect(page.locator(".lv-count")).to_contain_text("2 of")
    page.locator('[data-move="deliver RequestVote n1 -> n3"]').click(force=True)
    expect(page.locator(".lv-said")).to_have_text(text_of("levels.cannot.down", dst="n3"))


@pytest.mark.basic
def test_a_level_is_judged_solved_compared_and_remembered(open_page):
    page = open_page("/museum", PHONE, ready=False, motion="reduce")
    page.locator("#bug-counts-old-terms").get_by_role("link", name="Break it yourself").click()
    page.locator(".lv-change summary").click()
    expect(page.locator(".lv-code .added")).to_contain_text("return True")
    page.locator("[data-verdict=harmless]").click()
    expect(page.locator(".lv-judged")).to_have_text("Not “Harmless”. The change is unsafe. Now prove it.")
    play_moves(page, ["timeout n4 election"])
    page.locator("#undo").click()
    play_moves(page, level_named("old-entries").challenge.solution)
    expect(page.locator("#result h2")).to_have_text("Solved in 10 moves, right on par.")
    page.locator("#compare").click()
    expect(page.locator(".lv-saving .saves")).to_contain_text("== s.current_term")
    expect(page.locator(".lv-side.correct > p")).to_contain_text("not committed yet")
    expect(page.locator(".lv-side.changed > p")).to_contain_text("n1 commits entry 2")
    page.locator("#language").click()
    expect(page.locator("#result h2")).to_contain_text("10 步通关")
    page.locator("#language").click()
    page.locator(".lv-trail a").first.click()
    expect(page.locator("[data-level=old-entries] .lv-result")).to_have_text("★ 10 moves, par 10")
    expect(page.locator("#score")).to_contain_text("0 of 1 judged correctly")


def test_a_level_says_at_first_sight_that_its_rule_is_changed(open_page):
    page = open_page("/practice/rules/longer-log", PHONE, ready=False)
    page.locator(".lv-change summary").click()
    expect(page.locator(".lv-legend")).to_have_text("- Original + Changed")
    expect(page.locator("h1")).to_have_text("Changed rule: The longer log wins")
    expect(page).to_have_title("Changed rule: The longer log wins · Quorumscope")
    expect(page.get_by_text("This is not the original rule.")).to_be_visible()
    page.locator("#language").click()
    expect(page.locator("h1")).to_have_text("改动后的规则：日志长的获胜")


def test_hints_lead_to_a_stall_by_keyboard_and_do_not_count_as_a_score(open_page):
    page = open_page("/practice/rules/equal-timeouts", ready=False, motion="reduce")
    page.locator("[data-verdict=stalls]").press("Enter")
    expect(page.locator(".lv-progress")).to_contain_text("a new client reads and then writes")
    play_moves(page, ["crash n1", "run"])
    expect(page.locator(".lv-outcome")).to_contain_text("made progress")
    page.keyboard.press("u")
    page.keyboard.press("h")
    expect(page.locator(".lv-hint")).to_contain_text("Hint 1 of 2")
    page.keyboard.press("h")
    for move in level_named("equal-timeouts").challenge.solution:
        page.keyboard.press("h")
        expect(page.locator(f'[data-move="{move}"]')).to_be_focused()
        page.keyboard.press("Enter")
        expect(page.locator(".lv-table")).to_have_attribute("aria-busy", "false")
    expect(page.locator(".lv-said")).to_contain_text("the run repeats")
    expect(page.locator("[data-node=c1]")).to_be_visible()
    expect(page.locator("#result")).to_contain_text("solved it after seeing the solution")
    expect(page.locator("#result")).to_contain_text("An exhaustive search of")


def test_a_phone_shows_what_a_proof_depends_on_and_leaves_room_for_a_detour(open_page):
    page = open_page("/practice/rules/always-truncate", PHONE, ready=False, motion="reduce")
    page.locator("[data-verdict=unsafe]").click()
    expect(page.locator(".lv-instant")).to_be_visible()
    play_moves(page, ["deliver AppendEntries n1 -> n2 (2)", "deliver AppendEntries n1 -> n2"])
    expect(page.locator("[data-server=n2] .cell:not([data-look=empty])")).to_have_count(1)
    expect(page.locator(".lv-said")).to_have_text("n2 accepts the entries from n1, 0 of which are new.")
    play_moves(page, ["timeout n3 election", "deliver RequestVote n3 -> n2"])
    play_moves(page, ["timeout n2 election", "deliver RequestVote n2 -> n3"])
    expect(page.locator("#result h2")).to_have_text("Solved in 6 moves. Par is 4.")
