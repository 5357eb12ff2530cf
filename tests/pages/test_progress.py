"""All that a learner has done is in one store: the file, *Forget it* and *Continue* cover it."""

import json

import pytest

from app.texts import catalogue
from tests.people.build_it import begin, choose
from tests.people.controls import text_of
from tests.people.learner import RAFT, SAMPLES, lesson, released, unfolded
from tests.people.moves import to_screen
from tests.people.practising import answer
from tests.people.progress import AT_RULE_7, contents, expect_both_games, load, play_both_games
from tests.simulated.expect import expect

TEXTS = catalogue("en", "lessons")


SETTINGS = {"quorumscope.story"}
"""What the games may store beside the progress."""


def saved(page):
    contents(page)
    return page.download(page.locator("#export").click)[1]


def test_a_file_brings_both_games_to_a_second_browser_and_forget_it_erases_them(open_page):
    first = open_page("/", ready=False)
    play_both_games(first)
    file = saved(first)
    first.locator("#forget").click()
    assert set(first.evaluate("Object.keys(localStorage)")) <= SETTINGS
    first.locator("#forget").click()
    assert json.loads(saved(first)) == json.loads(file)

    second = open_page("/lessons/build-it", ready=False)
    begin(second)
    choose(second, "need-boss")
    contents(second)
    load(second, file)
    expect(second.locator("#said")).to_contain_text(TEXTS["lessons.progress.has.game"])
    expect_both_games(second)

    second.goto("/lessons/build-it?path=need-boss")  # a friend's link, or an old tab
    second.wait_for_selector("[data-turn=need-deputy]")
    second.goto("/lessons/build-it")
    expect(second.locator(AT_RULE_7)).to_be_visible()


@pytest.mark.basic
def test_progress_is_taken_along(open_page):
    page = lesson(open_page, f"{RAFT}#votes")
    page.keyboard.press("b")
    file = saved(page)
    one, begun = unfolded(page, '[data-lesson="raft-election"]'), text_of("lessons.state.begun", at=3, of=9)
    page.locator("#forget").click()
    expect(one).to_contain_text(text_of("lessons.state.new"))
    page.get_by_role("button", name="Undo").click()
    expect(one).to_contain_text(begun)
    expect(page.locator("#loss")).to_contain_text("may delete your progress")
    page.locator("#forget").click()
    expect(page.locator("#loss")).to_be_hidden()
    load(page, file)
    expect(page.locator("#said")).to_have_text("Loaded: 1 lesson.")
    expect(one).to_contain_text(begun)
    load(page, b"[1, 2]")
    expect(page.locator("#said")).to_contain_text("does not contain progress")
    expect(one).to_contain_text(begun)


def test_a_file_is_read_as_editors_save_it_or_the_message_names_the_cause(open_page):
    page = open_page("/lessons", ready=False)
    page.wait_for_selector("#export:enabled")
    file = (SAMPLES / "1.4.0" / "progress-file.json").read_bytes()
    load(page, file[:-20])
    expect(page.locator("#said")).to_have_text(TEXTS["lessons.progress.damaged"])
    tasks = {"lesson:saga": {"at": "fails"}, "badge:gold": {}}
    text = json.dumps({"tasks": tasks, "version": 2}, indent=2).replace("\n", "\r\n")
    for encoding in ("utf-8-sig", "utf-16"):
        page.locator("#forget").click()
        load(page, text.encode(encoding))
        expect(page.locator("#said")).to_contain_text("1 lesson. 1 record was left out")


def test_an_exam_under_way_outlasts_its_tab_and_forget_it_erases_it(open_page):
    """1.4.0 has begun it, and has one answer."""
    sitting = json.loads(released("played")["sessionStorage"]["quorumscope.exam.sitting"]) | {
        "deadline": None
    }
    page = open_page("/healthz", ready=False)
    page.evaluate("it => { sessionStorage['quorumscope.exam.sitting'] = it; }", json.dumps(sitting))
    page.goto("/exam")
    answer(page, sitting["sheets"][1]["key"]["response"])
    page.evaluate("sessionStorage.clear()")
    page.reload()
    expect(page.locator(".pr-numbers .answered")).to_have_count(2)
    page.locator(".pr-numbers .answered").first.click()
    contents(page)
    page.locator("#forget").click()
    page.goto("/exam")
    expect(page.locator("#start")).to_be_visible()


@pytest.mark.parametrize("end", ["#twice", "#lesson.end"])
def test_a_link_to_the_end_begins_a_lesson_and_the_skipped_steps_finish_it(open_page, end):
    page = lesson(open_page, f"/lessons/snapshot{end}")
    page.wait_for_selector('#card[data-phase="done"]')
    contents(page)
    state = page.locator("[data-lesson=snapshot] .le-word")  # in a folded part
    expect(state).to_have_text(TEXTS["lessons.state.begun"].format(at=1, of=7), use_inner_text=False)
    page.goto("/lessons/snapshot#twice")
    to_screen(page, "ending")
    page.locator("#skipped").click()
    page.wait_for_url("**#bank")
    for step in range(1, 6):
        page.locator(".l-dot").nth(step).click()
    contents(page)
    expect(state).to_have_text(TEXTS["lessons.state.done"], use_inner_text=False)


def test_a_path_does_not_skip_a_lesson_whose_end_was_only_linked(open_page, served):
    page = lesson(open_page, "/lessons/one-or-many?path=short#lesson.end")
    contents(page)
    expect(page.locator("[data-stop].done")).to_have_count(0)
    first = served.http.get("/api/lessons/one-or-many").json()["steps"][0]["id"]
    expect(page.locator("main .primary")).to_have_attribute(
        "href", f"/lessons/one-or-many?path=short#{first}"
    )
