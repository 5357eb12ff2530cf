"""What a teacher writes in one tab survives a reload, and whatever is saved in another tab."""

from functools import partial

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.conftest import Js, OpenPage
from tests.browser.test_evening import choose_part
from tests.browser.test_teaching import go_to, press
from tests.people.held import on_plan
from tests.people.term import TASKS, Term
from tests.serving import Served

SLIDES = [{"kind": "slide", "minutes": 2, "text": {"en": text}} for text in ("One", "Two", "Three")]
AFTER_VOTE = "[data-screen$=vote] + li"


def second_tab(page: Page) -> Page:
    other = page.context.new_page()
    other.goto(page.url)
    return other


def open_storyboard(page: Page) -> None:
    page.get_by_role("button", name="Storyboard").first.click()
    page.locator(".storyboard[open]").wait_for()


def open_notes(page: Page) -> None:
    """The editor has its notes in the page."""
    if "/plan#" not in page.url:
        open_storyboard(page)


def note_of(page: Page, part: int) -> Locator:
    """Open and return the field of a part's first note. Skipped parts are not counted."""
    page.locator(".fs-card:not(.fs-off)").nth(part).click()
    first = page.locator("[data-screen]:not(.fs-off)").first
    first.wait_for()
    for button in first.get_by_role("button", name="Note").all():
        button.click()
    return first.locator(".fs-note")


def write_note(page: Page, part: int, text: str) -> None:
    note_of(page, part).fill(text)


def close_notes(page: Page) -> None:
    if "/plan#" in page.url:
        expect(page.get_by_text("Saved.", exact=True)).to_be_visible()
        return
    page.keyboard.press("Escape")
    expect(page.locator(".storyboard")).to_have_count(0)


def notes_after_reload(page: Page, count: int) -> list[str]:
    page.reload()
    open_notes(page)
    return [note_of(page, part).input_value() for part in range(count)]


def own_plan(open_page: OpenPage, served: Served, parts: list[dict] = SLIDES) -> Page:
    plan = {"version": 1, "title": {"en": "Mine"}, "parts": parts}
    return open_page(
        f"/plan#{served.http.post('/api/plans', json={'plan': plan}).json()['key']}", ready=False
    )


def ready_plan(open_page: OpenPage, served: Served) -> Page:
    return open_page("/plans", ready=False)


def a_week(open_page: OpenPage, served: Served) -> Page:
    page = open_page("/teach", ready=False)
    press(page, "New course")
    press(page, "Create the course")
    page.locator(".tc-week").first.wait_for()
    return page


def a_class(open_page: OpenPage, served: Served) -> Page:
    held = on_plan(open_page, served, *SLIDES)
    held.begin()
    return held.lead


slow = partial(pytest.param, marks=pytest.mark.slow)


@pytest.mark.parametrize("opened", [own_plan, slow(ready_plan), slow(a_week), slow(a_class)])
def test_the_notes_of_both_tabs_are_kept(open_page: OpenPage, served: Served, opened) -> None:
    first = opened(open_page, served)
    open_notes(first)
    with second_tab(first) as second:
        open_notes(second)
        second.locator(".fs-card").first.wait_for()
        for page, screen, name in ((first, 1, "first"), (second, 2, "second")):
            write_note(page, 0, f"both: {name}")
            write_note(page, screen, name)
            close_notes(page)
    assert notes_after_reload(first, 3) == ["both: first\nboth: second", "first", "second"]


@pytest.mark.slow
def test_a_ready_plans_copy_is_taught_until_the_teacher_goes_back(
    open_page: OpenPage, served: Served
) -> None:
    page = ready_plan(open_page, served)
    open_storyboard(page)
    write_note(page, 0, "Breathe")
    page.locator(".pl-copied").wait_for()  # without leaving the field
    page.goto(served.address + "/teach")
    expect(page.locator("#plans li")).to_have_count(1)
    page.get_by_role("button", name="your copy").click()
    press(page, "Begin")
    expect(page.locator(".k-notes").first).to_contain_text("Breathe")
    page.goto(served.address + "/plans")
    press(page, "Use the original")
    assert notes_after_reload(page, 1) == [""]


@pytest.mark.slow
def test_the_editor_merges_and_asks_only_about_a_conflict(open_page: OpenPage, served: Served) -> None:
    first = own_plan(open_page, served)

    def text(page: Page, part: int):
        return choose_part(page, part).locator("textarea").first

    def write(page: Page, part: int, words: str) -> None:
        text(page, part).fill(words)
        page.locator(".pl-conflict").or_(page.get_by_text("Saved.", exact=True)).wait_for()

    with second_tab(first) as second:
        text(second, 0).wait_for()
        write(first, 0, "Uno")
        write(second, 1, "Dos")
        expect(second.locator(".fs-title").first).to_have_text("Uno")
        expect(second.locator(".pl-fields textarea")).to_be_focused()
        write(first, 2, "Tres")
        write(second, 2, "Drei")
        write(second, 0, "Eins")
        press(second, "Take the other window’s")
        expect(text(second, 2)).to_have_value("Tres")
    first.reload()
    assert [text(first, n).input_value() for n in range(3)] == ["Eins", "Dos", "Tres"]


@pytest.mark.slow
def test_a_note_that_cannot_be_stored_keeps_its_storyboard_open(open_page: OpenPage, served: Served) -> None:
    with second_tab(a_class(open_page, served)) as page:
        open_storyboard(page)
        page.route("**/storyboard", lambda route: route.abort())
        write_note(page, 0, "Breathe")
        page.keyboard.press("Escape")
        expect(page.get_by_role("button", name="Close without saving")).to_be_visible()
        page.keyboard.insert_text("!")
        page.on("dialog", lambda dialog: dialog.accept())
        page.reload()
        page.unroute("**/storyboard")
        open_storyboard(page)  # the tab has kept the note
        close_notes(page)
        assert notes_after_reload(page, 1) == ["Breathe!"]


@pytest.mark.slow
def test_a_courses_forms_keep_what_was_changed_elsewhere(open_page: OpenPage, served: Served) -> None:
    term = Term(served, 1, 0)
    term.post(f"{term.api}/assignments", title="One", due=term.now + 86_400_000, tasks=TASKS)
    page = open_page(term.link, ready=False)
    page.get_by_role("link", name="Distributed Systems").click()
    go_to(page, "Assignments")
    page.get_by_role("button", name="Change").first.click()
    page.locator("#editor [name=title]").fill("Mine")
    page.locator(".tc-chosen li").first.get_by_role("button").last.click()
    (before,) = term.http.get(term.api).json()["assignments"]
    due, question = before["due"] + 3_600_000, {"question": {"ask": "text", "text": "Why?"}}
    path = f"{term.api}/assignments/{before['id']}"
    term.post(path, title="Theirs", due=due, tasks=[*TASKS, question], confirm=True)
    with second_tab(page) as other:
        other.goto(page.url.partition("#")[0] + "#settings")
        other.locator("[name=ends]").wait_for()
        term.post(term.api, title="Renamed")
        press(other, "Save")
        other.locator(".tc-done").wait_for()
    press(page, "Save")
    expect(page.locator("#editor .h-problem")).to_contain_text("another window")
    press(page, "Save")
    expect(page.locator("#editor")).to_have_count(0)
    course = term.http.get(term.api).json()
    (after,) = course["assignments"]
    assert (course["title"], after["title"], after["due"]) == ("Renamed", "Mine", due)
    assert [it["id"] for it in after["tasks"][:-1]] == TASKS[1:]
    assert after["tasks"][-1]["question"]["text"] == "Why?"


@pytest.mark.slow
def test_the_handout_has_answers_only_on_request(open_page: OpenPage, served: Served) -> None:
    question = {
        "kind": "question",
        "minutes": 2,
        "ask": "number",
        "text": {"en": "How many?"},
        "truth": "4711",
    }
    lesson = {"kind": "lesson", "minutes": 9, "lesson": "raft-election"}
    page = own_plan(open_page, served, [question | {"explanation": {"en": "Count them"}}, lesson])
    choose_part(page, 1)
    page.evaluate(
        "() => { print = () => { window.printed = document.querySelector('.sb-handout').textContent; }; }"
    )
    run, why = (page.locator(f".fs-pane {it} .sb-words").first for it in (AFTER_VOTE, "[data-screen$=why]"))
    answers = ["4711", "Count them", run.text_content(), why.text_content()]
    for has_answers in (False, True):
        page.get_by_label("with answers").set_checked(has_answers)
        page.evaluate("window.printed = ''")
        press(page, "Print a handout")
        printed = page.wait_for_function("() => window.printed").json_value()
        assert "How many?" in printed
        assert [it in printed for it in answers] == [has_answers] * 4


def test_the_workbench_keeps_what_another_tab_has_written(modules: Js) -> None:
    kept = modules("""
      const {Bench} = await m('learn/workbench/bench.js');
      const drafts = await m('learn/workbench/drafts.js');
      const tab = (source, task) => ({name: 'p', scenario: '', task, lastKept: {source, scenario: ''}});
      const type = (it, ...all) => all.map(source => Bench.prototype.keep.call(Object.assign(it, {source})));
      type(tab(''), 'old', 'first');
      type(tab('old'), 'sec', 'second');
      const task = {ownRecord: {}, keep: change => Object.assign(task.ownRecord, change)};
      type(tab('', task), 'lab', 'lab: first');
      type(tab('', task), 'lab: second');
      return [task.ownRecord.source, ...drafts.drafts().map(it => it.source).sort()];
    """)
    assert kept == ["lab: second", "first", "lab: first", "second"]
