"""What a teacher writes in one tab survives a reload, and whatever is saved in another tab."""

import pytest

from tests.people.held import on_plan
from tests.people.term import TASKS, Term
from tests.simulated.expect import expect

SLIDES = [{"kind": "slide", "minutes": 2, "text": {"en": text}} for text in ("One", "Two", "Three")]
AFTER_VOTE = "[data-screen$=vote] + li"


def press(within, name):
    within.get_by_role("button", name=name).first.click()


def choose_part(page, index):
    """Choose a card of the filmstrip, and return what stands beside the cards."""
    page.locator(".fs-card").nth(index).click()
    return page.locator(".fs-pane")


def open_storyboard(page):
    page.get_by_role("button", name="Storyboard").first.click()
    page.locator(".storyboard[open]").wait_for()


def open_notes(page):
    """The editor has its notes in the page."""
    if "/plan#" not in page.url:
        open_storyboard(page)


def note_of(page, part):
    """Open and return the field of a part's first note. Skipped parts are not counted."""
    page.locator(".fs-card:not(.fs-off)").nth(part).click()
    first = page.locator("[data-screen]:not(.fs-off)").first
    first.wait_for()
    for opener in first.get_by_role("button", name="Note").all():
        opener.click()
    return first.locator(".fs-note")


def close_notes(page):
    if "/plan#" in page.url:
        expect(page.get_by_text("Saved.", exact=True)).to_be_visible()
        return
    page.keyboard.press("Escape")
    expect(page.locator(".storyboard")).to_have_count(0)


def notes_after_reload(page, count):
    page.reload()
    open_notes(page)
    return [note_of(page, part).input_value() for part in range(count)]


def own_plan(open_page, served, parts=SLIDES):
    plan = {"version": 1, "title": {"en": "Mine"}, "parts": parts}
    return open_page(
        f"/plan#{served.http.post('/api/plans', json={'plan': plan}).json()['key']}", ready=False
    )


def ready_plan(open_page, served):
    return open_page("/plans", ready=False)


def a_week(open_page, served):
    page = open_page("/teach", ready=False)
    press(page, "New course")
    press(page, "Create the course")
    page.locator(".tc-week").first.wait_for()
    return page


def a_class(open_page, served):
    held = on_plan(open_page, served, *SLIDES)
    held.begin()
    return held.lead


@pytest.mark.parametrize("opened", [own_plan, ready_plan, a_week, a_class])
def test_the_notes_of_both_tabs_are_kept(open_page, served, opened):
    first = opened(open_page, served)
    open_notes(first)
    second = open_page(first.url, ready=False, beside=first)
    open_notes(second)
    second.locator(".fs-card").first.wait_for()
    for page, screen, name in ((first, 1, "first"), (second, 2, "second")):
        note_of(page, 0).fill(f"both: {name}")
        note_of(page, screen).fill(name)
        close_notes(page)
    second.close()
    assert notes_after_reload(first, 3) == ["both: first\nboth: second", "first", "second"]


def test_a_ready_plans_copy_is_taught_until_the_teacher_goes_back(open_page, served):
    page = ready_plan(open_page, served)
    open_storyboard(page)
    note_of(page, 0).fill("Breathe")
    page.locator(".pl-copied").wait_for()  # without leaving the field
    page.goto(served.address + "/teach")
    expect(page.locator("#plans li")).to_have_count(1)
    page.get_by_role("button", name="your copy").click()
    press(page, "Begin")
    expect(page.locator(".k-notes").first).to_contain_text("Breathe")
    page.goto(served.address + "/plans")
    press(page, "Use the original")
    assert notes_after_reload(page, 1) == [""]


def test_the_editor_merges_and_asks_only_about_a_conflict(open_page, served):
    def field(page, part):
        return choose_part(page, part).locator("textarea").first

    def write(page, part, words):
        field(page, part).fill(words)
        page.locator(".pl-conflict").or_(page.get_by_text("Saved.", exact=True)).wait_for()

    first = own_plan(open_page, served)
    second = open_page(first.url, ready=False, beside=first)
    field(second, 0).wait_for()
    write(first, 0, "Uno")
    write(second, 1, "Dos")
    expect(second.locator(".fs-title").first).to_have_text("Uno")
    expect(second.locator(".pl-fields textarea")).to_be_focused()
    write(first, 2, "Tres")
    write(second, 2, "Drei")
    write(second, 0, "Eins")
    press(second, "Take the other window’s")
    expect(field(second, 2)).to_have_value("Tres")
    expect(second.get_by_text("Saved.", exact=True)).to_be_visible()
    assert {*first.refusals(), *second.refusals()} == {"409 POST /api/plan"}
    first.reload()
    assert [field(first, n).input_value() for n in range(3)] == ["Eins", "Dos", "Tres"]


def test_a_note_that_cannot_be_stored_keeps_its_storyboard_open(open_page, served):
    page = a_class(open_page, served)
    open_storyboard(page)
    with page.answering("/storyboard$"):
        note_of(page, 0).fill("Breathe")
        page.keyboard.press("Escape")
        expect(page.get_by_role("button", name="Close without saving")).to_be_visible()
        page.keyboard.insert_text("!")
        page.reload()
    open_storyboard(page)  # the tab has kept the note
    close_notes(page)
    assert notes_after_reload(page, 1) == ["Breathe!"]


def test_a_courses_forms_keep_what_was_changed_elsewhere(open_page, served):
    term = Term(served, 1, 0)
    term.post(f"{term.api}/assignments", title="One", due=term.now + 86_400_000, tasks=TASKS)
    page = open_page(term.link, ready=False)
    page.get_by_role("link", name="Distributed Systems").click()
    page.locator(".tc-tabs").get_by_role("link", name="Assignments").click()
    page.get_by_role("button", name="Change").first.click()
    page.locator("#editor [name=title]").fill("Mine")
    page.locator(".tc-chosen li").first.get_by_role("button").last.click()
    (before,) = term.http.get(term.api).json()["assignments"]
    due, question = before["due"] + 3_600_000, {"question": {"ask": "text", "text": "Why?"}}
    path = f"{term.api}/assignments/{before['id']}"
    term.post(path, title="Theirs", due=due, tasks=[*TASKS, question], confirm=True)
    other = open_page(page.url.partition("#")[0] + "#settings", ready=False, beside=page)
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


def test_the_handout_has_answers_only_on_request(open_page, served):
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
        printed = page.wait_for_function("() => window.printed")
        assert "How many?" in printed
        assert [it in printed for it in answers] == [has_answers] * 4
