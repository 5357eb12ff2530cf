"""*Build it*, from the first rule to a friend's link."""

import pytest

from app.texts import catalogue
from tests.browser.sizes import PHONE
from tests.learn.invent.test_guide import WINNING
from tests.people.build_it import WATCH, begin, choose
from tests.people.controls import in_header
from tests.simulated.expect import expect

TEXTS = catalogue("en", "build")
DUEL = ("stall", "stall0-anna", "stall0-bob", "stall1-anna", "stall2-anna", "stall3-bob", "leader")


@pytest.mark.basic
def test_paxos_is_invented_and_stalled(open_page):
    page = open_page("/lessons/shop-post", PHONE, ready=False)
    page.locator(".sp-build").click()
    begin(page)
    assert choose(page, "need-boss") == ["stuck"]
    assert choose(page, "need-deputy") == ["held", "twice"]
    expect(page.locator(".bi-buttons")).to_be_focused()
    page.goto("/lessons/build-it")
    expect(page.locator(".is-tried")).to_contain_text(TEXTS["build.stamp.twice"])
    page.locator('[data-turn="need-two"]').press("Enter")
    page.reload()
    page.locator('[data-do="go"]').wait_for()
    assert page.evaluate(WATCH) == ["held", "held", "held", "stuck"]
    in_header(page, '[data-do="restart"]').click()
    page.locator('[data-do="undo"]').click()
    in_header(page, '[data-attack="crash"]').click()
    assert page.evaluate(WATCH) == ["held"]
    assert choose(page, "conflict-rank") == ["held", "stuck"]
    expect(page.locator("#sentence")).to_have_text(TEXTS["build.conclusion.conflict"])
    expect(page.locator(".bi-buttons button")).to_have_count(1)
    assert choose(page, WINNING[1]) == ["held", "held", "twice"]
    expect(page.locator('[data-attack="second"]')).to_have_count(0)
    for turn in WINNING[2:-1]:
        choose(page, turn)
    page.locator(f'[data-turn="{WINNING[-1]}"]').press("Enter")
    expect(page.locator('[data-state="telling"] .primary[data-do="go"]')).to_be_visible()  # it waits
    expect(page.locator(".bi-picture")).not_to_contain_text(TEXTS["build.picture.proposer"])
    assert page.evaluate(WATCH) == ["held", "won", "won"]
    for role in ("proposer", "acceptors"):
        expect(page.locator(".bi-picture")).to_contain_text(TEXTS[f"build.picture.{role}"])
    expect(page.locator("#sentence")).to_have_text(TEXTS["build.won"])
    expect(page.locator(".bi-card b")).to_have_count(len(WINNING))
    page.locator('[data-do="share"]').click()
    expect(page.locator(".bi-note")).to_contain_text("2 wrong turns")
    assert [it for turn in DUEL for it in choose(page, turn) if it != "open"] == ["missed", "stalled"]
    links = [it.get_attribute("href") for it in page.locator(".bi-onward a:visible").all()]
    assert links == ["/live?show=paxos", "/lessons/raft-election?path=raft"]


def test_a_changed_design_is_passed_on_without_its_result(open_page):
    page = open_page(f"/lessons/build-it?path={','.join([*WINNING, *DUEL])}", PHONE, ready=False)
    page.locator('[data-do="free"]').click()
    in_header(page, '[data-card="answered"] select').select_option("none")
    expect(page.locator(".bi-lamp.broken")).to_have_attribute("data-lamp", "twice")
    expect(page.locator('[data-lamp="stuck"] i')).to_have_text("?")
    page.locator('[data-do="share.design"]').click()
    page.goto(page.locator(".bi-note:not(:empty)").inner_text().split()[-1])
    expect(page.locator('[data-card="answered"] select')).to_have_value("none")
    expect(page.locator(".bi-lamp.broken")).to_have_count(0)
    page.locator('[data-do="go"]').click()
    expect(page.locator(".bi-lamp.broken")).to_have_count(1)


def test_a_link_is_followed_as_far_as_it_can_be_played(open_page):
    path = "need-two,conflict-undo,conflict-rank,conflict-switch"
    page = open_page(f"/lessons/build-it?path={path}", ready=False)
    expect(page.locator("#sentence")).to_have_text(TEXTS["build.question.ask"])
    page.goto("/lessons/build-it?path=need-two,pick-higher&design=x")
    expect(page.locator(".bi-note")).to_have_text(TEXTS["build.bad-link"])
    expect(page.locator("#sentence")).to_have_text(TEXTS["build.question.conflict"])


def test_the_win_outlasts_starting_over(open_page):
    path = ["need-all", *WINNING]
    page = open_page(f"/lessons/build-it?path={','.join(path[:-1])}", ready=False)
    choose(page, path[-1])
    in_header(page, '[data-do="restart"]').click()
    for shown in (path, WINNING):
        page.goto("/lessons")
        page.locator("#build.done .le-go").click()
        expect(page.locator("#sentence")).to_have_text(TEXTS["build.won"])
        assert page.url.endswith(f"?path={','.join(shown)}")
        # Release 1.5.0 has stored only that the game was won.
        page.evaluate("localStorage.removeItem('quorumscope.progress.game:build-it/win')")


def test_a_rule_that_changes_with_another_is_told(open_page):
    page = open_page("/lessons/build-it?design=two-switch-two-finish-number-promise-higher", ready=False)
    page.locator('[data-card="late"] select').select_option("lease")
    expect(page.locator(".bi-note")).to_have_text(f"Also changed: {TEXTS['build.card.pick.own']}")
    page.locator('[data-card="late"] select').select_option("number")
    expect(page.locator(".bi-note")).to_be_empty()
