"""Marks from elsewhere: typed or read from a sheet, and kept apart from the points for practice."""

import base64

import pytest

from app.sim.errors import Refused
from app.teach.classes.workbook import workbook
from app.teach.courses.mark_sheets import read_mark_sheet
from app.teach.courses.students import Student
from tests.teach.courses.term import LAB, Term

STUDENTS = [
    Student("ada", "Ada Lovelace", "002601", 1),
    Student("twin", "ada lovelace", "2601"),
    Student("alan", "Alan Turing", "2602", 1),
    Student("zhang", "张三", "2603", 1),
    Student("zhang2", "张三", "2604", 1),
    Student("li", "李四", "70", 1),
]


@pytest.mark.parametrize(
    ("text", "marks", "unmatched"),
    [
        ("Number,Mark\n2601,85\n2602,70.5\n9999,1", {"ada": 85, "alan": 70.5}, 1),
        ("Ada Lovelace 85\nTuring Alan 0", {"ada": 85, "alan": 0}, 0),
        ("2601 85\n2603 9", {"ada": 85, "zhang": 9}, 0),
        ("Exam\nLast name;First name;Q1;Total\nLovelace;Ada;3;85,5\nTuring;Alan;4;absent", {"ada": 85.5}, 0),
        ("姓名\t成绩\n张三\t80\n李四\t９０", {"li": 90}, 1),
        ("学号,姓名,成绩\n2604,张三,80\n2699,李四,60", {"zhang2": 80}, 1),
        ("Alan Turing,70\nAda Lovelace,60", {"alan": 70, "ada": 60}, 0),
        ("2601,1\n2601,2\n2602,3", {"alan": 3}, 2),
    ],
)
def test_a_mark_goes_to_the_one_student_whom_its_row_names(text, marks, unmatched):
    sheet = read_mark_sheet(text, STUDENTS)
    assert (sheet.columns[-1].marks, sheet.unmatched_count) == (marks, unmatched)


def test_each_section_may_have_a_sheet_and_another_exam_is_not_mixed_in():
    head = ["ID", "Name", "Mark"]
    sheets = {
        "A": [head, [2601, "Ada Lovelace", 85]],
        "A again": [head, [2601, "Ada Lovelace", 1]],
        "B": [head, [2602, "Alan Turing", 60]],
    }
    sheet = read_mark_sheet(workbook(sheets), STUDENTS)
    assert [it.marks for it in sheet.columns] == [{"ada": 85, "alan": 60}]
    assert sheet.other_sheets == ["A again"]


@pytest.mark.parametrize("form", ["{},{}", "{} {}", "{}\t{}"])
@pytest.mark.parametrize("cell", ["54*", "absent", "17/20", "85%", "缺考", "-3", "#DIV/0!"])
def test_a_cell_that_is_no_number_is_listed(form, cell):
    rows = [("Ada Lovelace", "88"), ("Alan Turing", cell), ("李四", "85分")]
    sheet = read_mark_sheet("\n".join(form.format(*it) for it in rows), STUDENTS)
    assert sheet.columns[-1].marks == {"ada": 88, "li": 85}
    assert sheet.columns[-1].unread == {"alan": cell} or sheet.unmatched == [f"Alan Turing {cell}"]


def test_a_column_of_unread_marks_is_not_passed_over_for_another():
    sheet = read_mark_sheet("No.,Name,Exam,Date\n1,Ada Lovelace,88%,2026-09-01\n2,Alan Turing,54%,", STUDENTS)
    last = sheet.columns[-1]
    assert (last.heading, last.marks, last.unread) == ("Exam", {}, {"ada": "88%", "alan": "54%"})


def test_every_row_that_gives_nobody_a_mark_is_listed():
    text = "Exam\nName,Mark\nNobody,54*\nAda Lovelace,88\nName,Mark\n张三,absent\nAverage,88"
    sheet = read_mark_sheet(text, STUDENTS)
    assert (sheet.columns[0].heading, sheet.unmatched) == (
        "Mark",
        ["Nobody 54*", "张三 absent", "Average 88"],
    )


def test_in_lists_side_by_side_each_has_the_own_mark():
    sheet = read_mark_sheet("Name,Mark,Name,Mark\nAda Lovelace,88,Alan Turing,54\n李四,60,,", STUDENTS)
    assert [it.marks for it in sheet.columns] == [{"ada": 88, "alan": 54, "li": 60}]


@pytest.mark.parametrize("text", ["", "85\n60", "Ada Lovelace\nAlan Turing", "Nobody,5"])
def test_a_sheet_without_marks_of_these_students_is_refused(text):
    with pytest.raises(Refused, match="No marks were found"):
        read_mark_sheet(text, STUDENTS)


@pytest.mark.ci
def test_a_column_is_in_the_table_and_its_downloads_but_in_no_total(served):
    term = Term(served)
    ada, bob, twin = term.student(number="2601"), term.student("Bob"), term.student("Bobby")
    ada.hand_in(term.assign(LAB), LAB, passed=True)

    def lines():
        return term.teacher.http.get(f"/api/{term.path}/marks.csv").text.replace('"', "").splitlines()

    def marks():
        return term.get("/marks")["outside"][0]["marks"]

    before = lines()
    data = base64.b64encode(workbook({"Exam": [["ID", "Q1", "Sum"], [2601, 3, 85.25]]}, 0, 0)).decode()
    columns = term.post("/mark-sheet", 200, data=data)["columns"]
    assert [(it["heading"], it["marks"]) for it in columns] == [("Q1", {ada.id: 3}), ("Sum", {ada.id: 85.25})]
    path = "/columns/" + term.post("/columns", 201, title="Exam", of=90, marks=columns[1]["marks"])["id"]
    term.post(path, title="Exam", of=90, marks={twin.id: 40})
    assert lines() == [a + b for a, b in zip(before, (",Exam (of 90)", ",85.25", ",", ",40"), strict=True)]
    assert "85.25" not in str(ada.page())
    assert term.get(f"/students/{ada.id}/export")["outside"] == [{"title": "Exam", "of": 90, "points": 85.25}]
    for of, given in ((90, {bob.id: 91}), (90, {bob.id: -1}), (50, {})):
        assert term.post(path, 422, title="Exam", of=of, marks=given)["code"] == "marks-range"
    term.post(path, 404, title="Exam", of=90, marks={bob.id: 1, "gone": 1})
    term.post("/merges", pairs=[{"student": twin.id, "into": bob.id}])
    assert marks() == {ada.id: 85.25, bob.id: 40}
    term.post(path, title="Exam", of=90, marks={bob.id: None})
    assert term.delete(f"/students/{ada.id}") == 204
    assert marks() == {}
    assert (term.delete(path), term.get("/marks")["outside"]) == (204, [])
