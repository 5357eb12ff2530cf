"""A teacher's pages: the private link, a course, its roster and assignments, and the table of marks."""

import csv
import io
import re

import pytest

from tests.people.teaching import Course, cells, downloaded, go_to, press
from tests.people.term import Term, name_of
from tests.simulated.expect import expect

REGISTRAR = "选课名单\n学号;姓名;导师\n2026001;张三;王老师\n2026002;=李四;王老师\n".encode("gbk")


@pytest.mark.basic
def test_from_a_new_course_to_its_marks_on_another_laptop(open_page, served):
    page = open_page("/teach", ready=False)
    press(page, "New course")
    page.get_by_label("An empty course").check()
    page.get_by_label("Title").fill("Distributed <Systems>")
    press(page, "Create the course")
    press(page, "Save my link")
    note = downloaded(page, page.get_by_role("button", name="Save as a file"))
    press(page, "I have saved it")
    expect(page.locator("#unsaved")).to_have_count(0)

    press(page, "Import a roster")
    page.locator("#roster textarea").fill("2026001 Ada Lovelace\n2026002 Alan Turing")
    press(page, "Preview")
    expect(page.locator("#roster")).to_contain_text("2 students (2 new)")
    press(page, "Import")
    expect(page.locator("#roster")).to_contain_text("2 students were added")

    go_to(page, "Assignments")
    press(page, "New assignment")
    page.get_by_role("searchbox").fill("second vote")
    page.locator('[value="level:second-vote"]').check()
    press(page, "Write a question")
    page.keyboard.type("Why?")
    page.get_by_label("Students answer with").select_option("number")
    page.get_by_role("textbox", name="Right answer").fill("3")
    press(page, "Set the assignment")
    expect(page.get_by_role("heading", name="Assignment 1")).to_be_focused()

    api = f"/api/courses/{page.url.split('/')[-2]}"
    with served.client() as ada:
        ada.post(f"{api}/join", json={"name": "ada lovelace", "number": "2026001"})
        (work,) = ada.get(f"{api}/me").json()["assignments"]
        answer = {"task": work["tasks"][1]["id"], "submission": {"value": "3"}}
        assert ada.post(f"{api}/assignments/{work['id']}/attempts", json=answer).json()["right"]

    laptop = open_page("/teach", ready=False)
    laptop.locator("#empty summary").click()
    laptop.get_by_label("Your private link").fill(note)
    laptop.keyboard.press("Enter")
    laptop.get_by_role("link", name="Distributed <Systems>").click()
    press(laptop, "Review")
    press(laptop, "Confirm all that are certain (1)")
    expect(laptop.locator("#matches")).to_have_count(0)
    go_to(laptop, "Marks")
    expect(laptop.locator(".tc-marks tbody th")).to_have_text(["Ada Lovelace", "Alan Turing not joined"])
    expect(cells(laptop, "Ada")).to_have_text(["2026001", "1", "0", "1"])


def test_enter_adds_a_choice_and_sets_no_assignment_and_a_reload_keeps_the_draft(open_page, served):
    page = Course(served).lead(open_page, "assignments")
    press(page, "New assignment")
    press(page, "Write a question")
    page.keyboard.type("Why?")
    page.get_by_role("textbox", name="Choice 1").fill("Two")
    page.keyboard.press("Enter")
    page.keyboard.type("Three\n")
    expect(page.get_by_role("textbox", name="Choice 3")).to_be_focused()
    page.get_by_label("Students answer with").select_option("number")
    page.get_by_role("textbox", name="Right answer").fill("3")
    page.evaluate("addEventListener('submit', () => (window.submitted = true))")
    for field in ("Right answer", "Title"):
        page.get_by_role("textbox", name=field).press("Enter")
    assert not page.evaluate("window.submitted")
    page.reload()
    expect(page.locator(".tc-question textarea")).to_have_value("Why?")


def test_the_settings_say_saved_only_of_what_is(open_page, served):
    page = Course(served).lead(open_page, "settings")
    press(page, "Save")
    page.locator(".tc-done").wait_for()
    page.locator("[name=title]").press("x")
    expect(page.locator(".tc-done")).to_have_count(0)


def test_the_table_says_who_is_behind_and_the_download_has_its_scores(open_page, served):
    term = Term(served, students=62, assignments=3)
    page = term.enter(open_page(term.link, ready=False))
    rows = page.locator(".tc-marks tbody tr")
    expect(rows).to_have_count(60)
    press(page, "Show all 62")
    expect(rows).to_have_count(62)
    shown = rows.evaluate_all("""rows => rows.map(row => [row.querySelector('button'),
        ...row.querySelectorAll('.tc-mark, .tc-total')].map(it => it.textContent.replace('–', '')))""")
    _, *table = csv.reader(io.StringIO(downloaded(page, page.get_by_role("link", name="Download CSV"))))
    assert sorted(shown) == sorted([name, total, *scores] for name, _, *scores, total, _, _ in table)

    behind = [it for it in term.marks()["students"] if it["behind"]]
    press(page, "show in the table")
    expect(rows).to_have_count(len(behind))
    expect(rows.first.locator(".tc-missed")).to_have_text(str(max(it["missed"] for it in behind)))

    press(page.locator("#marks"), "behind")
    expect(rows).to_have_count(62)
    late = name_of(7)
    expect(cells(page, late).locator(".tc-overdue")).to_have_count(2)
    press(page.locator(".tc-marks"), late)
    for title in ("Week 1", "Week 2"):
        week = page.locator(".tc-result", has_text=title)
        week.locator("summary").click()
        press(week, "Extend")
        expect(week).to_contain_text("Extended until")
    page.keyboard.press("Escape")
    expect(cells(page, late).locator(".tc-extended")).to_have_count(2)
    expect(cells(page, late).locator(".tc-overdue")).to_have_count(0)

    page.locator("#rules .tc-name").first.click()
    press(page, "Assign its skill")
    expect(page.locator(".tc-chosen")).to_contain_text("Who can be elected?")
    go_to(page, "Marks")
    page.locator("#rules .tc-name").first.click()
    press(page, "Open a class with a round on it")
    page.get_by_role("link", name="Back to the course").click()
    expect(page.get_by_role("link", name="Return to the class")).to_be_visible()


def test_a_change_of_begun_work_is_asked_about_and_an_assistant_only_reads(open_page, served):
    term = Term(served, students=3, assignments=1)
    page = term.enter(open_page(term.link, ready=False))
    go_to(page, "Assignments")
    press(page, "Change: Week 1")
    page.locator(".tc-topics summary", has_text="Raft").click()
    page.locator('.tc-offer [value^="challenge:raft-election/"]').first.check()
    press(page.locator("#editor"), "Save")
    expect(page.get_by_role("dialog")).to_contain_text("Students have already started")
    assert term.marks()["assignments"][0]["of"] == 4
    press(page, "Change it anyway")
    expect(page.locator("#assignments")).to_contain_text("5 tasks")
    assert len(page.refusals()) == 1

    go_to(page, "Settings")
    press(page, "Make a link for assistants")
    link = page.get_by_role("textbox", name="Link for assistants").input_value()
    assistant = open_page(link, ready=False)
    expect(assistant.locator(".tc-marks tbody tr")).to_have_count(3)
    assert "#" not in assistant.url
    for view in ("Assignments", "Students", "Settings"):
        go_to(assistant, view)
        expect(assistant.locator(".tc-tabs [aria-current]")).to_have_text(view)
        expect(assistant.get_by_role("button", name=re.compile("Delete|Change|Preview"))).to_have_count(0)

    page.keyboard.press("Escape")
    press(page, "End their access")
    press(page.get_by_role("dialog"), "End their access")
    expect(page.get_by_role("button", name="Make a link for assistants")).to_be_visible()
    assistant.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
    expect(assistant.get_by_role("link", name="Enter my link")).to_be_visible()
    assert assistant.refusals()

    press(page, "Delete the course")
    press(page.get_by_role("dialog"), "Delete the course")
    expect(page.locator("#courses")).to_contain_text("In a course, students join once")


def test_a_registrars_file_becomes_personal_links(open_page, served):
    term = Term(served, students=1, assignments=0)
    page = term.enter(open_page(term.link, ready=False))
    go_to(page, "Students")
    file = {"name": "名单.csv", "mimeType": "text/csv", "buffer": REGISTRAR.replace(b"2026", b"2027")}
    page.locator("#roster [type=file]").set_input_files(file)
    page.get_by_label("姓名").select_option("unused")
    expect(page.locator("#roster")).to_contain_text("No column has names")
    page.get_by_label("姓名").select_option("name")
    press(page, "Import")
    expect(page.locator("#roster")).to_contain_text("2 students were added")

    text = downloaded(page, page.get_by_role("button", name="Download for mailing"))
    links = {name: url for name, _, url in csv.reader(io.StringIO(text))}
    assert "'=李四" in links, "a spreadsheet finds no formula"
    press(page, "Print as slips")
    expect(page.locator(".tc-slip img")).to_have_count(3)
    page.change_device(media="print")
    expect(page.locator(".tc-slip", has_text="张三")).to_be_visible()
    expect(page.locator("main")).to_be_hidden()
    with served.client() as student:
        student.post(f"{term.api}/enter", json={"token": links["张三"].partition("=")[2]})
        assert student.get(f"{term.api}/me").json()["you"]["number"] == "2027001"


def test_a_plan_made_under_the_computers_other_name_is_one_link_away(open_page):
    page = open_page("/teach", ready=False)
    expect(page.locator("#other-name")).to_be_hidden()
    page.locator("#empty summary").click()
    expect(page.locator("#empty")).to_contain_text("There are no accounts")
    expect(page.get_by_role("link", name="at 127.0.0.1")).to_have_attribute("href", "http://127.0.0.1/teach")
    page.goto("/plans")
    press(page, "New plan")
    page.locator(".fs-bar").wait_for()
    page.evaluate("localStorage.clear()")  # the cookie alone lists the plan
    page.goto("/teach")
    expect(page.get_by_role("link", name="My class")).to_be_visible()
    expect(page.locator("#other-name")).to_have_count(0)


def test_earlier_classes_and_plans_join_the_link_with_one_press(open_page):
    page = open_page("/plans", ready=False)
    press(page, "New plan")
    page.locator(".fs-bar").wait_for()
    page.profile.cookies.clear()  # up to 1.2.0, a plan brought none
    page.get_by_role("link", name="Teach", exact=True).click()
    press(page.locator("#single"), "Agreeing: Raft and Paxos")
    page.locator(".k-desk-lobby").wait_for()
    page.goto("/teach")
    expect(page.locator("#loose")).to_contain_text("2 of the classes and plans")
    press(page, "Get one link for all devices")
    link = page.get_by_role("textbox", name="Your private link").input_value()
    expect(page.locator("#loose")).to_have_count(0)
    expect(page.locator("#plans li")).to_have_count(1)

    hall = open_page(link, ready=False)
    expect(hall.locator("#classes li")).to_have_count(1)
    hall.get_by_role("link", name="My class").click()
    hall.get_by_role("region", name="Add").wait_for()  # an empty plan opens with its search
    hall.get_by_role("button", name="More", exact=True).click()
    expect(hall.get_by_text("Your private link opens this plan.")).to_be_visible()
    hall.go_back()
    press(hall, "Forget me in this browser")
    press(hall.get_by_role("dialog"), "Forget me in this browser")
    expect(hall.locator("#empty")).to_be_visible()

    press(page, "Replace the link")
    press(page, "Replace the link")
    expect(page.get_by_role("textbox", name="Your private link")).not_to_have_value(link)


def test_the_week_after_a_class_that_was_left_open(open_page, served):
    term = Term(served, students=3, assignments=1)
    term.post("/api/classes", lesson="the-shop", course=term.id)
    laptop = open_page(f"/course/{term.id}", ready=False)
    laptop.get_by_label("Your name").fill("ada")
    laptop.get_by_label("Student number").fill("2026001")
    press(laptop, "Join")
    press(laptop, "Join anyway")
    expect(laptop.locator(".s-you")).to_contain_text("ada")
    laptop.refusals()

    page = term.enter(open_page(term.link, ready=False))
    expect(page.locator(".tc-head")).to_contain_text("3 students")
    expect(page.locator(".tc-marks").get_by_text("to confirm")).to_have_count(2)
    press(page, "End the class")
    press(page.get_by_role("dialog"), "End the class")
    expect(page.get_by_role("button", name="Hold a class")).to_be_visible()
    press(page, "Review")
    expect(page.locator("#matches")).to_contain_text("joined twice?")

    page.goto("/assign")
    page.get_by_role("link", name="Distributed Systems").click()
    expect(page.locator("#editor")).to_contain_text("New assignment")


def test_a_teachers_dialog_has_the_focus_before_its_field_and_loses_no_letter(open_page):
    script = "globalThis.focused = []; addEventListener('focusin', e => focused.push(e.target.localName))"
    page = open_page("/teach", ready=False, script=script)
    page.get_by_role("button", name="New course").press("Enter")
    page.keyboard.type("Systems")
    expect(page.get_by_label("Title")).to_have_value("Systems")
    assert page.evaluate("focused.slice(-2)") == ["dialog", "input"]
