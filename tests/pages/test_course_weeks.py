"""A term in the teacher's pages: from a ready course to next year's copy."""

import base64
import hashlib
import json
import re

from app.learn.practice.registry import KINDS
from tests.people.teaching import Course, cells, downloaded, go_to, press
from tests.simulated.expect import expect
from tests.teach.classes.images import picture
from tests.teach.courses.term import LAB, PLAN, QUESTION, SKILL

IMAGE = hashlib.sha256(picture()).hexdigest()
SLIDES = PLAN | {"parts": [{"kind": "slide", "minutes": 3, "text": {"en": "# Mine"}, "image": IMAGE}]}
WORK = {
    "title": "One",
    "tasks": [LAB, QUESTION | {"hide_key": True}],
    "opens": {"day": 0, "time": "09:00"},
    "due": {"day": 9, "time": "18:00"},
}
FILE = {
    "version": 1,
    "title": "分布式系统",
    "weeks": [{"title": "First", "plan": SLIDES, "assignments": [WORK]}, {"plan": "2-all-or-nothing"}],
    "assignments": [WORK | {"title": "Project", "opens": {"day": 2, "time": "08:15"}}],
    "columns": [{"title": "Exam", "of": 62.5}],
    "images": {IMAGE: base64.b64encode(picture()).decode()},
}


def test_from_the_front_page_to_a_term_its_class_and_its_copy(open_page):
    page = open_page("/", ready=False)
    page.get_by_role("link", name="Teach", exact=True).first.click()
    press(page, "New course")
    expect(page.locator("#preview li")).to_have_count(12)
    press(page, "Create the course")
    press(page, "Import a roster")
    page.locator("#roster textarea").fill("2026001 Ada Lovelace\n2026002 Alan Turing")
    press(page, "Preview")
    press(page, "Import")  # the seventh action
    expect(page.locator("#roster")).to_contain_text("2 students were added")

    go_to(page, "Weeks")
    titles = page.locator(".tc-week h3")
    press(page, "Skip a holiday")
    press(page.locator("dialog"), "Save")
    expect(titles.nth(1)).to_have_text("Holiday")
    press(page, "Change: Replication in Kafka")
    page.get_by_label("Move to").select_option("0")
    press(page.locator("dialog"), "Save")
    expect(titles.first).to_have_text("Replication in Kafka")
    expect(titles.first).to_be_focused()
    expect(titles.nth(1)).to_have_text("Holiday")
    press(page, "Change: Consistency models and quorums")
    press(page, "Drop the week")
    press(page, "Drop the week")
    expect(titles).to_have_count(12)

    course = page.url
    press(page, "Start the class")
    page.wait_for_url(re.compile(r"/class/\w+/lead"))
    page.goto(course)
    expect(page.locator(".tc-week").first.get_by_role("link")).to_be_visible()
    press(page, "Copy to a new term")
    expect(page.locator("dialog [name=title]")).to_have_value(re.compile(r"Systems 20\d\d$"))
    press(page, "Make the copy")
    expect(page.get_by_text("There are no students in this course yet.")).to_be_visible()
    expect(titles).to_have_count(11)


def test_marks_come_from_elsewhere_and_go_to_a_platform(open_page, served):
    term = Course(served, "distributed-systems")
    term.post("/roster", 200, text="2026001 Ada Lovelace\n2026002 Alan Turing", save=True)
    page = term.lead(open_page, "marks")
    press(page, "Add marks from elsewhere")
    sheet = {"name": "exam.csv", "mimeType": "text/csv", "buffer": b"ID,Mark\n2026002,70\n2026009,1"}
    page.locator("#outside [type=file]").set_input_files(sheet)
    expect(page.locator("#outside")).to_contain_text("1 row has no unique matching student: 2026009 1")
    page.get_by_label("Ada Lovelace").fill("85,5")
    page.keyboard.press("Enter")
    expect(page.get_by_label("Alan Turing")).to_be_focused()
    press(page.locator("dialog"), "Save")
    expect(cells(page, "Ada")).to_have_text(["2026001", "0", "0", "85.5", re.compile("–")])
    expect(cells(page, "Alan").nth(3)).to_have_text("70")

    press(page, "Export to a platform")
    save = page.get_by_role("button", name="Download the file")
    assert "Ada Lovelace,,2026001,,,,85.5" in downloaded(page, save)
    expect(page.locator("#send")).to_contain_text("Importing again overwrites marks")
    press(page, "Moodle")
    expect(page.locator("#send")).to_contain_text("to “ID number”")
    assert "Exam (%)" in downloaded(page, save)
    page.get_by_label("As points").check()
    assert "Exam (of " in downloaded(page, save)
    press(page, "Your own sheet")
    sheet["buffer"] = b"Number,Name,Mark\n2026002,Alan Turing,\n2026009,Grace Hopper,"
    page.locator("#send [type=file]").set_input_files(sheet)
    page.locator("#send [name=column]").select_option(label="Exam")
    expect(page.locator("#send li")).to_have_text([re.compile("Ada Lovelace"), re.compile("Grace Hopper")])
    page.get_by_label("Into the column").select_option(label="Mark")
    assert "2026002,Alan Turing,70\r\n" in downloaded(page, save)


def test_the_search_for_tasks_offers_only_what_matches(open_page, served):
    page = Course(served).lead(open_page, "assignments")
    press(page, "New assignment")
    page.get_by_role("searchbox").fill("Raft election")
    expect(page.get_by_role("checkbox", name="Who can be elected?")).to_be_visible()
    expect(page.locator('[value="skill:quorum"]')).to_have_count(0)


def test_a_file_with_slides_is_opened_and_saved_again(open_page, tmp_path):
    page, file = open_page("/teach", ready=False), tmp_path / "course.json"
    file.write_text(json.dumps(FILE), encoding="utf-8")
    press(page, "New course")
    page.locator("dialog [type=file]").set_input_files(file)
    expect(page.get_by_label("Title")).to_have_attribute("placeholder", FILE["title"])
    press(page, "Create the course")
    go_to(page, "Settings")
    assert json.loads(downloaded(page, page.get_by_role("button", name="Save as a course file"))) == FILE


def test_a_roster_with_namesakes_and_a_student_who_joins_meanwhile(open_page, served):
    term = Course(served)
    for _ in range(2):
        term.hold_class(term.student(f"Guest {len(term.rows())}"))
    page = term.lead(open_page, "students", script="window.setInterval = () => 0")
    rows = ["ID,Name,Status", "412328,Wei Wang,", "412335,Wei Wang,", "499999,Gary Gone,Withdrawn"]
    page.locator("#roster textarea").fill("\n".join(rows + [f"5000{n},Zoe {n}," for n in range(30)]))
    press(page, "Preview")
    expect(page.locator("#roster tbody tr").first).to_contain_text("Status: Withdrawn")
    expect(page.get_by_label("Import row 4", exact=True)).not_to_be_checked()
    expect(page.get_by_role("button", name="Import")).to_be_visible()
    with page.holding("/roster"):
        for row in (5, 6):
            page.get_by_label(f"Import row {row}", exact=True).click()
        press(page, "Import")
    expect(page.locator("#roster")).to_contain_text("30 students were added")

    term.student("Wei Wang", number="412329")
    go_to(page, "Marks")
    expect(page.get_by_text("1 student will appear in more than one row")).to_be_visible()
    expect(page.locator("#behind")).to_contain_text("Wei Wang (412335)")
    press(page, "Review")
    press(page, "Confirm: Wei Wang")
    expect(page.locator("dialog")).to_contain_text("This could also be Wei Wang (412335).")
    press(page, "Choose 412335 instead")
    press(page.locator("dialog"), "Confirm")
    expect(page.locator("#matches")).to_have_count(0)
    joined = [it["number"] for it in term.get("/marks")["students"] if it["listed"] and it["joined"]]
    assert joined == ["412335"]


def test_two_rosters_with_different_identifiers_go_to_moodle(open_page, served):
    term = Course(served)
    term.post("/roster", 200, text="Name,ID\nGrace Hopper,2699", save=True)
    term.post("/columns", 201, title="Exam", of=90, marks={})
    page = term.lead(open_page, "students")
    rows = [
        "Name,Username,Student ID",
        "Pat Preview,pat_previewuser,",
        *(f"Zoe,z{n},260{n}" for n in range(4)),
    ]
    page.locator("#roster textarea").fill("\n".join(rows))
    press(page, "Preview")
    chosen = page.locator("#roster option:checked")  # an option has no box, though its list shows it
    expect(chosen).to_have_text(["Name", "Username", "Number"], use_inner_text=False)
    expect(page.locator("#roster select:visible")).to_have_count(3)
    expect(page.locator("#roster tbody tr").first).to_contain_text("No number, unlike the others")
    press(page, "Import")
    expect(page.locator("#roster")).to_contain_text("4 students were added")

    go_to(page, "Marks")
    press(page, "Export to a platform")
    press(page, "Moodle")
    expect(page.get_by_label("Student number (5 students)")).to_be_checked()
    page.get_by_label("Username (4 students)").check()
    expect(page.locator("#send li")).to_have_text([re.compile(r"Grace Hopper 2699\s*Has no username")])
    assert "z0,Zoe" in downloaded(page, page.get_by_role("button", name="Download the file"))


def test_a_rehearsal_is_not_held_and_wrong_answers_are_seen(open_page, served):
    term = Course(served, "consensus")
    term.end_class(term.teacher.post("classes", course=term.id, week=term.weeks()[0]["id"])["id"])
    ada, work = term.student(), term.get()["assignments"][0]["id"]
    for _ in range(4):
        answers = (ada.next_answer(work, it.name) for it in KINDS["raft-electable"].rules)
        ada.hand_in(work, SKILL, **next(it for it in answers if it != ada.next_answer(work)))
    page = open_page(term.post("/assistants", 201)["url"], ready=False)
    go_to(page, "Weeks")
    expect(page.get_by_role("button", name="Start the class")).to_have_count(2)
    go_to(page, "Marks")
    expect(page.locator("#behind li")).to_contain_text("4 of 4 answers wrong · To practise:")
    expect(page.locator("#behind li a")).to_have_attribute("href", "/practice/raft-electable")


def test_a_press_during_an_import_is_told_to_wait(open_page):
    page = open_page("/teach", ready=False)
    press(page, "New course")
    press(page, "Create the course")
    press(page, "Import a roster")
    page.locator("#roster textarea").fill("2026001 Ada Lovelace\n2026002 Alan Turing")
    press(page, "Preview")
    expect(page.locator(".tc-preview")).to_be_visible()
    with page.holding("/api/courses/.*/roster"):
        press(page, "Import")
        go_to(page, "Weeks")
        press(page, "Start the class")
        expect(page.locator(".tc-week .h-problem")).to_contain_text("still running")
    expect(page.locator(".tc-week .h-problem")).to_have_count(0)


def test_a_week_that_ran_out_of_time_says_so_and_goes_on(open_page, served):
    term = Course(served, "consensus")
    held = term.teacher.post("classes", course=term.id, week=term.weeks()[1]["id"])["id"]
    term.student().attend()
    term.teacher.jump(held, 0)
    term.end_class(held)
    page = open_page(term.post("/assistants", 201)["url"], ready=False)
    week = page.locator(".tc-week").last
    expect(week).to_contain_text("44 min left to teach")
    press(week, "Continue")
    expect(page.get_by_role("button", name="Begin where it ended")).to_be_visible()
