"""The cells of a teacher's file as they are read, and as they are written back."""

from codecs import BOM_UTF8

import pytest

from app.sim.errors import Refused
from app.teach.classes.workbook import workbook
from app.teach.courses.mark_files import canvas_file, filled_sheet, moodle_file
from app.teach.courses.mark_sheets import read_mark_sheet
from app.teach.courses.outside_marks import OutsideColumn
from app.teach.courses.spreadsheets import plain, read_sheets
from app.teach.courses.students import Student
from tests.sweeping import for_each

ADA, ALAN = Student("ada", "Ada Lovelace", "2601", 1), Student("alan", "Alan Turing", "2602", 1)
EXAM = OutsideColumn("exam", "Exam", 30, {"ada": 7.5, "alan": 0})


@for_each(
    ("text", "rows"),
    [
        ("sep=;\na;b\nc;d", [[], ["a", "b"], ["c", "d"]]),
        ("\ufeffa, b\0\nc, d", [["a", "b"], ["c", "d"]]),
        ("甲，1\n乙，2", [["甲", "1"], ["乙", "2"]]),
        ("a,1\nb", [["a,1"], ["b"]]),
        ("a,1\nb,2\nc", [["a", "1"], ["b", "2"], ["c"]]),
        ('"a\nb",1\nc,2\nd,3', [["a\nb", "1"], ["c", "2"], ["d", "3"]]),
        ('a,1\nb,"2\nc,3', [["a", "1"], ["b", "2\n"], ["c", "3"]]),
        ("<tr><th colspan=2>a</th>x<td>b<br>c<tr>y<td colspan=0>d", [["a", "", "b c"], ["d"]]),
        ('<Row><Cell>a</Cell><Cell ss:Index="3">b</Cell></Row>', [["a", "", "b"]]),
    ],
)
def test_a_text_is_cut_into_the_cells_that_a_spreadsheet_shows(text, rows):
    assert read_sheets(text)[0].rows == rows


def test_only_the_guards_of_numbers_are_removed():
    guarded = {'="007"': "007", "'007": "007", "'A7": "A7", "#007": "007", " a\n b ": "a b"}
    cells = guarded | {it: it for it in ("'t Hooft", "#N/A", "#DIV/0!", "O'1")}
    assert {it: plain(it) for it in cells} == cells


def test_a_number_beyond_fifteen_digits_is_shown_as_rounded():
    book = workbook({"A": [["a", "b", "c", "d"], [10**15 - 1, 10**15, 7.0, 7.5]]})
    assert read_sheets(book)[0].rows[1] == ["999999999999999", "1.00000E+15", "7", "7.5"]


def test_empty_rows_do_not_count_towards_the_limit(monkeypatch):
    monkeypatch.setattr("app.teach.courses.spreadsheets.MAX_ROWS", 2)
    assert len(read_sheets("a,1\n,\n\nb,2")[0].rows) == 4
    with pytest.raises(Refused):
        read_sheets("a,1\nb,2\nc,3")


def test_a_sheet_that_repeats_half_of_its_students_is_still_a_section():
    head, ada, alan = ["ID", "Name", "Mark"], [2601, ADA.name, "1 pt"], [2602, ALAN.name, "2,126"]
    sheet = read_mark_sheet(workbook({"A": [head, ada], "B": [head, ada, alan]}), [ADA, ALAN])
    assert ([it.marks for it in sheet.columns], sheet.other_sheets) == ([{"alan": 2.13}], [])
    assert sheet.unmatched == ["2601 Ada Lovelace 1 pt"] * 2


def test_all_unmatched_rows_are_counted_and_twenty_are_quoted():
    sheet = read_mark_sheet("2601,5 points\n" + f"{'x' * 70},1\n" * 21, [ADA])
    assert (sheet.columns[0].marks, sheet.unmatched, sheet.unmatched_count) == (
        {"ada": 5},
        ["x" * 60] * 20,
        21,
    )


@for_each(
    ("separator", "before", "after", "replaced"),
    [(";", "7,5", "7,5", 1), (";", "", "7,5", 1), (",", "7", "7.5", 2), ("\t", "7.5", "7.5", 1)],
)
def test_a_filled_text_keeps_its_separator_and_counts_the_marks_that_it_replaces(
    separator, before, after, replaced
):
    def text(ada, alan):
        rows = [
            ["Name", "ID", "Exam"],
            [ADA.name, "2601", ada],
            [ALAN.name, "2602", alan],
            ["Eve Else", "2699", "4"],
        ]
        return "".join(separator.join(row) + "\r\n" for row in rows).encode()

    file = filled_sheet(text(before, "3"), [ADA, ALAN, Student("bob", "Bob", "2603", 1)], EXAM, 2)
    assert (file.data.removeprefix(BOM_UTF8), file.count, file.replaced) == (text(after, "0"), 2, replaced)
    assert (file.left_out, [it.reason for it in file.unfilled]) == (["bob"], ["unknown"])


def test_platforms_get_a_zero_but_no_missing_mark_and_nobody_whom_they_cannot_tell_apart():
    twins = [Student(it, it, it, 1) for it in ("a1", "A1")]
    students = [ADA, ALAN, Student("bob", "Bob", "2603", 1), Student("typed", "Typed", "2604"), *twins]
    canvas, moodle = canvas_file(students, [EXAM]), moodle_file(students, [EXAM])
    marks = [[row[-1] for row in read_sheets(it.data)[0].rows] for it in (canvas, moodle)]
    assert marks == [["Exam", "30", "7.5", "0", ""], ["Exam", "25", "0", "-"]]
    assert canvas.left_out == moodle.left_out == ["typed", "a1", "A1"]
