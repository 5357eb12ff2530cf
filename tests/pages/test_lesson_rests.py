"""A lesson's picture agrees with its sentence, its question and its challenge's verdict."""

import pytest

from tests.browser.sizes import PHONE
from tests.people.held import on_lesson
from tests.people.learner import lesson
from tests.people.moves import address_of, play
from tests.simulated.expect import expect
from tests.sweeping import sampled

MARK = ".plan .plan-label"


def test_a_question_marks_a_restart_until_it_is_answered(open_page):
    page = lesson(open_page, "/lessons/zab-recovery#trunc", size=PHONE)
    expect(page.locator(MARK)).to_have_text("will restart")
    page.locator(".l-choice").first.click()
    expect(page.locator(MARK)).to_have_count(0)


def test_a_server_that_has_never_run_is_marked_to_start(open_page):
    page = lesson(open_page, "/lessons/zab-election#second", size=PHONE)
    expect(page.locator(MARK)).to_have_text("will start")


def test_a_class_sees_the_mark_at_its_vote(open_page, served):
    taught = on_lesson(open_page, served, "zab-recovery", "trunc")
    wall = taught.projector()
    taught.lead.keyboard.press("PageDown")
    expect(wall.locator(MARK)).to_have_text("will restart")


def test_a_stale_read_rests_on_a_server_that_lacks_the_value(open_page):
    page = lesson(open_page, "/lessons/zab-broadcast#stale", size=PHONE)
    page.locator('.l-choice[data-choice="new"]').click()
    page.wait_for_selector('#card[data-phase="playing"]')
    page.keyboard.press("ArrowRight")
    page.wait_for_selector('#card[data-phase="done"]')
    for name in ("n1", "n2"):
        expect(page.locator(f'[data-server="{name}"] .cell', has_text="x=1")).to_be_visible()
    expect(page.locator('[data-server="n2"] .cell', has_text="x=1")).to_have_attribute("data-look", "dashed")
    expect(page.locator(".ring-picture")).to_contain_text("no value")


def test_all_that_have_stored_a_write_are_drawn_with_it(open_page, served):
    page = open_page(address_of(served, "one-or-many/grow"), motion="reduce")
    assert play(page, "n4 n5 @n1 @n2 write") == "won"
    for name in ("n3", "n4", "n5"):
        expect(page.locator(f'[data-server="{name}"] .cell')).to_contain_text("y=9")


def test_a_win_stays_where_a_participant_is_blocked(open_page, served):
    page = open_page(address_of(served, "2pc-lost-commit/one-message"), motion="reduce")
    assert play(page, "> > > commit") == "won"
    expect(page.locator("#stage svg text", has_text="voted yes")).to_have_count(1)


@pytest.mark.parametrize(
    ("challenge", "presses", "reason"),
    sampled(
        [
            ("3pc-partition/only-slow", "slow", "n1 has missed the vote of n4"),
            ("raft-partition/depose", "followers", "n3 still reaches a majority"),
        ],
        1,
    ),
)
def test_a_lost_challenge_says_why(open_page, served, challenge, presses, reason):
    page = open_page(address_of(served, challenge), motion="reduce")
    assert play(page, presses) == "lost"
    expect(page.locator(".lm-said")).to_contain_text(reason)


def test_a_message_can_be_dropped_only_at_the_rest_at_which_it_flies(open_page, served):
    page = open_page(address_of(served, "two-phases/one-message"))
    play(page, ">")
    page.locator(".lm-on").click()
    page.wait_for_selector('[data-move="prepare"][aria-disabled="true"]')
    page.reload()
    page.locator('[data-move][aria-disabled="false"]').click()
    assert play(page) == "won", page.locator(".lm").inner_text()
