"""Practice where only a browser can tell: layout, contrast, focus and the pointer."""

from itertools import product

import pytest

from app.learn.levels.shelf import level_named
from app.learn.practice.exercises import generate
from app.learn.practice.registry import KINDS
from tests.browser.clock import pass_time
from tests.browser.pages import barriers, check_looks, dress, settled
from tests.browser.sizes import LAPTOP, PHONE
from tests.people.controls import from_menu
from tests.people.practising import (
    A_DAY_LATER,
    answer,
    confirm,
    confirmation,
    editor,
    expect_reading_from,
    having_read,
    key_of,
    leave_seconds,
    listening,
    opened,
)
from tests.people.spoken import MAGNIFIED, scrolls_sideways, spoken, unseen_stops, wait_to_hear
from tests.simulated.expect import expect
from tests.sweeping import sampled

LARGEST = """() => {
  const all = [...document.querySelectorAll('.pr-own :not(svg *)')].filter(it => it.checkVisibility());
  const size = it => parseFloat(getComputedStyle(it).fontSize);
  const most = Math.max(...all.map(size));
  return all.filter(it => size(it) === most).every(it => it.matches('#own-status b'));
}"""
ON_TOP = """() => {
  const layer = it => parseInt(getComputedStyle(it).zIndex) || 0;
  const parts = [...document.querySelectorAll('.pq-scene *')];
  return layer(document.querySelector('.pq-strip')) > Math.max(...parts.map(layer));
}"""
CLEAR = "rgba(0, 0, 0, 0)"
SLIGHT = ("minor", "moderate")
in_each_theme = pytest.mark.parametrize("theme", sampled(["light", "dark", "projector"], 1))


def expect_no_barriers(page, theme, part=None):
    page.evaluate("theme => document.documentElement.dataset.theme = theme", theme)
    settled(page)
    assert barriers(page, context=part) == []


def visit(page, served, path, shown=".pq-submit"):
    page.goto(served.address + path)
    page.locator(shown).first.wait_for()


@pytest.mark.basic
@in_each_theme
def test_a_verdict_and_its_run_are_in_sight_on_a_phone_and_after_the_lesson(open_page, served, theme):
    page = listening(open_page, "/practice/raft-electable?seed=0", PHONE)
    first, second = page.locator("button.pq-row").all()[:2]
    first.press("Space")
    first.press("Tab")
    expect(second).to_have_css("outline-style", "dotted")
    expect(second).to_have_css("background-color", CLEAR)
    expect(first).not_to_have_css("background-color", CLEAR)
    first.press("Space")
    answer(page, key_of(page, served)["mistakes"][0]["response"])
    expect_reading_from(page, ".pq-verdict")
    verdict = page.locator(".pq-outcome").inner_text()
    assert not scrolls_sideways(page)
    row = page.locator(".pq-row:has(.pq-state)").first
    outer, word = row.bounding_box(), row.locator(".pq-state").bounding_box()
    assert word["y"] + word["height"] <= outer["y"] + outer["height"] - 2
    expect_no_barriers(page, theme, "#drill")
    page.get_by_role("button", name="See this rule fail").first.click()
    expect(page.locator(".pq-run .pq-board")).to_be_in_viewport(ratio=0.9)
    page.locator(".pq-run input").press("End")
    expect_no_barriers(page, theme, ".pq-run")
    page.get_by_role("button", name="Back to the question").click()
    page.get_by_role("link", name="Go to the lesson").click()
    page.wait_for_selector("body.ready .l-caption")
    page.go_back()
    expect(page.locator(".pq-outcome")).to_have_text(verdict)


def guess_wrongly(page, served):
    steps = served.http.get("/api/lessons/two-phases").json()["steps"]
    right = next(it["predict"]["answer"] for it in steps if it["id"] == "veto")
    page.evaluate(having_read("two-phases", far=5))
    visit(page, served, "/lessons/two-phases?path=short#veto", '#card[data-phase="ask"]')
    page.locator(f'[data-choice]:not([data-choice="{right}"])').first.click()
    while page.locator("#card").get_attribute("data-phase") != "done":
        page.locator("button#next").click()


def test_a_phone_shows_what_to_do_first_and_what_to_review_the_next_day(open_page, served):
    page = opened(open_page, "/practice", motion="reduce")
    expect(page.locator("#choice .primary:visible")).to_be_in_viewport(ratio=1)
    check_looks(page, (PHONE, "light"), ignoring=SLIGHT)
    page.get_by_role("button", name="Plan for an exam").click()
    expect(page.get_by_role("button", name="Start today's session")).to_be_in_viewport()
    visit(page, served, "/practice/raft-safe?seed=0")
    answer(page, key_of(page, served)["mistakes"][0]["response"])
    page.locator(".pq-verdict").wait_for()
    guess_wrongly(page, served)
    page.evaluate(A_DAY_LATER)

    visit(page, served, "/practice")
    expect(page.locator("#advice")).to_contain_text("a mistake you may be making")
    expect(page.locator("#advice")).to_be_in_viewport()
    page.goto(served.address)
    expect(page.locator(".review-card")).to_be_in_viewport(ratio=1)
    page.locator(".review-card").click()
    expect(page.locator(".l-words .l-kind")).to_contain_text("Review 1 of")
    page.wait_for_selector(".stage-box [data-node][aria-label]", state="attached")
    check_looks(page, (PHONE, "light"), ignoring=SLIGHT)
    from_menu(page, "Report a mistake")
    page.locator("dialog.report textarea").fill("Typo")
    assert page.locator("dialog.report").evaluate("it => it.scrollWidth <= it.clientWidth")
    expect_no_barriers(page, "light", "dialog.report")


@pytest.mark.parametrize(
    ("kind", "theme"),
    sampled(
        [(kind, "light") for kind in KINDS] + list(product(["history", "clocks"], ["dark", "projector"])),
        [("raft-append", "light"), ("history", "light")],
    ),
)
def test_every_kind_fits_400_percent_and_has_distinct_names(open_page, served, kind, theme):
    page = listening(open_page, f"/practice/{kind}?seed=1&generator={KINDS[kind].since}", MAGNIFIED)
    if kind == "raft-append":  # its board is the widest
        board = page.locator(".pq-board")
        expect(board).to_contain_text("prevLogTerm = ")
        for size in ((342, 192), MAGNIFIED):
            dress(page, size)
            assert board.evaluate("el => el.offsetWidth <= el.closest('.pq-pictures').clientWidth")
    answer(page, key_of(page, served)["mistakes"][0]["response"])
    expect(page.locator(".pq-verdict")).to_be_in_viewport()
    names = page.locator(".pq-verdict :is(a, button)").all_text_contents()
    assert len(set(names)) == len(names)
    assert unseen_stops(page) == []
    assert not scrolls_sideways(page)
    if kind in ("history", "clocks"):  # these have no board
        expect_no_barriers(page, theme, "#drill")
        page.get_by_role("button", name="See this rule fail").first.click()
        page.locator(".pq-run input").press("End")
        expect_no_barriers(page, theme, ".pq-run")
    if kind == "history":
        page.get_by_role("button", name="See it in the cluster").click()
        page.locator(".pq-player iframe").scroll_into_view_if_needed()
        expect(page.frame_locator(".pq-player iframe").locator(".node").first).to_be_attached()


def lose_and_undo(page):
    """The loss is spoken, and undo restores the order of the messages."""
    page.locator("[data-verdict=unsafe]").press("Enter")
    page.locator(".lv-deliver").first.wait_for()
    order = "[...document.querySelectorAll('.lv-deliver[data-move]')].map(el => el.dataset.move)"
    moves = page.evaluate(order)
    for move in moves:
        page.locator(f'[data-move="{move}"]').press("Enter")
        expect(page.locator(".lv-table")).to_have_attribute("aria-busy", "false")
    wait_to_hear(page, "The change hasn’t come into play")
    assert "Not solved." in spoken(page)[-1]
    page.locator("#language").press("u")
    expect(page.locator(".lv-count")).to_contain_text("2 of")
    for _ in moves:
        page.locator("#undo").press("Enter")
    wait_to_hear(page, "Undone. 0 of")
    assert page.evaluate(order) == moves


@in_each_theme
def test_the_exam_and_a_level_are_done_with_keys_at_400_percent(open_page, served, theme):
    page = listening(open_page, "/exam?topics=paxos", MAGNIFIED)
    expect_no_barriers(page, theme, "#exam")
    page.locator("#start").press("Enter")
    page.wait_for_selector(".pq-submit")
    assert unseen_stops(page) == []
    leave_seconds(page, 100)
    pass_time(page, until=page.locator(".pr-warning[open]"))
    expect(page.locator(".pr-warning[open]")).to_be_focused()
    expect_no_barriers(page, theme, ".pr-warning[open]")
    leave_seconds(page, 0)
    pass_time(page, until=page.locator("#result"))
    expect_reading_from(page, "#result")
    assert not scrolls_sideways(page)

    visit(page, served, "/practice/rules/vote-in-memory", "[data-verdict]")
    page.locator("[data-verdict=unsafe]").press("Enter")
    page.get_by_text("All moves as a list").press("Enter")
    assert unseen_stops(page) == []
    assert not scrolls_sideways(page)
    expect_no_barriers(page, theme, "#level")
    for move in level_named("vote-in-memory").challenge.solution:
        expect(page.locator(".lv-table")).to_have_attribute("aria-busy", "false")
        page.locator(f'[data-offer="{move}"]').press("Enter")
    expect(page.locator(".won .lv-outcome")).to_be_in_viewport()
    dress(page, LAPTOP)
    visit(page, served, "/practice/rules/tired-of-waiting", "[data-verdict]")
    lose_and_undo(page)


@in_each_theme
def test_a_cut_is_dragged_and_a_finding_stays_in_sight_under_tall_lanes(open_page, served, theme):
    page = listening(open_page, "/practice/cut?seed=4&generator=2")
    handle = page.get_by_role("slider").first
    handle.drag_to(page.locator(".pd-head").first)
    expect(handle).to_have_attribute("aria-valuetext", "before all its events")
    page.locator(".pd-event").first.click()
    expect(handle).to_have_attribute("aria-valuenow", "1")
    expect_no_barriers(page, theme, "#drill")
    answer(page, generate("cut", 4, version=2).key.response)
    expect(page.locator(".pq-verdict.right")).to_be_visible()

    dress(page, PHONE)
    visit(page, served, "/practice/clocks?seed=1532&generator=2&play=receipt-free", ".pq-run .pd.down")
    page.locator(".pq-run input").press("End")
    page.locator(".pq-run").evaluate("it => it.scrollIntoView()")
    expect(page.locator(".pq-finding")).to_be_in_viewport(ratio=1)
    assert page.evaluate(ON_TOP)
    title, scene = (page.locator(f".pq-run {it}").bounding_box() for it in ("h3", ".pq-scene"))
    assert title["y"] < scene["y"], "the wrong rule's name must not head the caption of a correct step"
    dress(page, MAGNIFIED)
    assert not scrolls_sideways(page)


def drag_a_bar(page):
    page.locator("#own-text").fill("A: W(x)1 0-4\nB: R(x)? 5-8\nIs this linearizable?")
    bar = page.locator(".pe-bar").last
    expect(bar).to_have_accessible_name("R(x)? from 5 to 8, B")
    bar.hover()
    box = bar.bounding_box()
    page.mouse.down()
    page.mouse.move(box["x"] + box["width"] * (1 / 2 - 2 / 3), box["y"] + box["height"] / 2)
    page.mouse.up()
    expect(bar).to_have_accessible_name("R(x)? from 3 to 6, B")


def select_an_event(page):
    page.locator("#own-text").fill("P: a b\nQ: c\nR: d\nb -> c\nAre b and d concurrent?")
    event = page.locator('[data-at="processes/0/0"]')
    event.evaluate("it => it.scrollIntoView({block: 'end', behavior: 'instant'})")
    event.click()
    expect(page.get_by_role("button", name="Draw a message")).to_be_in_viewport(ratio=1)


@pytest.mark.parametrize(
    ("theme", "names"), sampled([("light", ["paxos-value"]), ("dark", list(KINDS)), ("projector", [])], 1)
)
def test_the_editor_keeps_its_text_its_board_and_its_answer_in_sight(open_page, theme, names):
    page = editor(open_page, "raft-electable", "1+" * 12, motion="reduce")
    text, status, board = (page.locator(f"#own-{it}") for it in ("text", "status", "board"))
    row = page.locator("#own-answer button.pq-row")
    outer, cell = row.bounding_box(), page.locator("#own-answer .board-cell").last.bounding_box()
    assert cell["x"] + cell["width"] + 24 <= outer["x"] + outer["width"], "the tick covers no entry"
    assert not scrolls_sideways(page)
    text.fill("S1: 1 2\nS2: 1 2\nS3: 1\nThink it over carefully. Who wins?")
    expect(status).to_contain_text("Some of the text wasn’t recognised")
    expect(text).to_be_in_viewport(ratio=1)
    expect(board.locator("input").first).to_be_in_viewport(ratio=1)
    assert confirmation(page).bounding_box()["y"] > board.bounding_box()["y"] + board.bounding_box()["height"]
    confirm(page)
    expect(status).to_be_in_viewport()
    page.get_by_text("Input format").click()
    text.fill("Here it is:\n```\nkind: raft-electable\nS1: 1 2\nS2: 1\nS3: 1\ndown: S7\nend\n```")
    expect(page.locator("#own-confirm")).to_contain_text("“S7” is mentioned")
    expect(confirmation(page)).to_be_in_viewport(ratio=1)
    expect(board).to_be_in_viewport(ratio=0.9)
    text.fill("The Raft logs are shown below. Who can be elected?")
    page.get_by_role("button", name="Enter it on the board").click()
    expect(text).to_be_in_viewport(ratio=1)
    drag_a_bar(page)
    select_an_event(page)
    expect_no_barriers(page, theme, "#own")
    text.fill("Compare (2,1,2) (3,2,2) (10,10,0)")
    expect(status).to_contain_text("The first happened before")
    assert page.get_by_label("compare these vectors").evaluate("it => it.scrollWidth <= it.clientWidth")
    dress(page, LAPTOP)
    for name in names:
        text.fill(f"kind: {name}\n{KINDS[name].example}\nend")
        expect(page.locator("#own-kind")).to_have_value(name)
        confirm(page)
        expect(page.locator("#own-outcome > :first-child b").first).to_be_in_viewport(ratio=1)
        assert page.evaluate(LARGEST), name
