"""Workbooks with formulas, and with cells far outside their table."""

import io
import struct
from datetime import datetime
from html import escape
from zipfile import ZipFile

import openpyxl
import pytest
from xlsxwriter import Workbook

from app.sim.errors import Refused
from app.teach.courses.mark_files import filled_sheet
from app.teach.courses.mark_sheets import read_mark_sheet
from app.teach.courses.outside_marks import OutsideColumn
from app.teach.courses.roster import read_roster
from app.teach.courses.spreadsheets import XLS, read_sheets
from app.teach.courses.students import Student
from tests.sweeping import for_each

STUDENTS = [Student("ada", "Ada & Co", "2601", 1)]
EXAM = OutsideColumn("exam", "Exam", 100, {"ada": 85})
ROWS = [["Name", "ID", "Homework", "Exam"], ["Ada & Co", "2601", 10]]


def xlsx(cells):
    """A formula is a pair of its text and its value."""
    data = io.BytesIO()
    with Workbook(data, {"in_memory": True}) as book:
        sheet, other = book.add_worksheet("Marks"), book.add_worksheet("Other one")
        book.define_name("Exam", "=Marks!$D$2")
        book.define_name("Given", "='Other one'!$A$1")
        other.write("A1", "Ada")
        other.write_formula("B1", "=Marks!D2", None, 0)
        for number, row in enumerate(ROWS):
            sheet.write_row(number, 0, row)
        for place, it in cells.items():
            if isinstance(it, tuple):
                sheet.write_formula(
                    place, it[0], book.add_format({"num_format": 14 * ("DATE" in it[0])}), it[1]
                )
            else:
                sheet.write(place, it)
    return data.getvalue()


def cell_in(data, place, **options):
    return openpyxl.load_workbook(io.BytesIO(data), **options)["Marks"][place].value


@for_each("formula", ['="Ada"&" & Co"', '=Given&" & Co"', "=VLOOKUP(B2,B:G,6)"])
def test_a_sheet_whose_names_are_formulas_can_be_filled_twice(formula):
    once = filled_sheet(xlsx({"A2": (formula, "Ada & Co")}), STUDENTS, EXAM, 3)
    twice = filled_sheet(once.data, STUDENTS, EXAM, None).data
    assert read_sheets(twice)[0].rows[1] == ["Ada & Co", "2601", "10", "85", "85"]
    assert cell_in(twice, "A2") == formula


@for_each(
    ("formula", "before", "after"),
    [
        ("=C2*2", 20, 20),
        ("=C2>1", True, True),
        ("=1/0", "#DIV/0!", "#DIV/0!"),
        ("=DATE(2027,1,1)", 46388, datetime(2027, 1, 1)),
        ("=LEN('Other one'!D1)", 0, 0),
        ("=C2+$D$2", 10, None),
        ("=SUM(C:E)", 10, None),
        ("{=SUM(C2:D2*2)}", 20, None),
        ("=E2*2", 20, None),
        ("='Other one'!B1", 0, None),
        ("=Exam", 0, None),
        ('=INDIRECT("D"&2)', 0, None),
    ],
)
def test_a_formula_keeps_its_value_unless_the_marks_may_change_it(formula, before, after):
    file = filled_sheet(xlsx({"E2": ("=C2+D2", 10), "F2": (formula, before)}), STUDENTS, EXAM, 3)
    assert cell_in(file.data, "F2", data_only=True) == after
    assert file.uncomputed == 2 + (after is None)


def test_a_title_loses_the_characters_that_a_workbook_cannot_hold():
    column = OutsideColumn("exam", "Ex\x02am\uffff", 100, {"ada": 85})
    assert cell_in(filled_sheet(xlsx({}), STUDENTS, column, None).data, "E1") == "Exam"


def test_a_new_column_does_not_replace_formulas_that_have_no_value():
    once = filled_sheet(xlsx({"E2": ("=C2+D2", 10)}), STUDENTS, EXAM, 3).data
    twice = filled_sheet(once, STUDENTS, EXAM, None).data
    assert [cell_in(twice, it) for it in ("E2", "F2")] == ["=C2+D2", 85]


@for_each("cells", [{"A2": "=G2", "C2": "Physics"}, {"A2": "=G2", "B2": "=H2", "C2": None}])
def test_names_without_values_are_named_as_the_cause(cells):
    book, data = openpyxl.load_workbook(io.BytesIO(xlsx({}))), io.BytesIO()
    del book["Other one"]
    for place, it in cells.items():
        book["Marks"][place] = it
    book.save(data)
    for read in (
        read_roster,
        lambda it: filled_sheet(it, STUDENTS, EXAM, 3),
        lambda it: read_mark_sheet(it, STUDENTS),
    ):
        with pytest.raises(Refused, match="formula in cell Marks!A2"):
            read(data.getvalue())


def ods(rows_between, cells_between, text):
    def cell(it):
        paragraph = f"<text:p>{escape(str(it))}</text:p>"
        return f'<table:table-cell office:value-type="string">{paragraph}</table:table-cell>'

    rows = "".join(f"<table:table-row>{''.join(map(cell, row))}</table:table-row>" for row in ROWS)
    rows += (
        f'<table:table-row table:number-rows-repeated="{rows_between}"><table:table-cell/></table:table-row>'
    )
    rows += f'<table:table-row><table:table-cell table:number-columns-repeated="{cells_between}"/>'
    table = f'<table:table table:name="Marks">{rows}{cell(text)}</table:table-row></table:table>'
    data = io.BytesIO()
    with ZipFile(data, "w") as book:
        book.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        book.writestr("META-INF/manifest.xml", "<manifest:manifest/>")
        book.writestr("content.xml", f"<office:document-content>{table}</office:document-content>")
    return data.getvalue()


FAR = {
    "Marks!H1048576": lambda it: xlsx({"H1048576": it}),
    "Marks!XFD1048576": lambda it: xlsx({"XFD1048576": it}),
    "Marks!XFD2": lambda it: xlsx({"XFD2": it}),
    "Marks!AMJ1048576": lambda it: ods(1_048_573, 1_023, it),
    "B30002": lambda it: ("Name,ID\nAda & Co,2601" + "\n" * 30_000 + f",{it}").encode(),
}


@pytest.mark.ci
@for_each("cell", FAR)
def test_a_far_cell_is_ignored_if_it_is_blank_and_else_named(cell):
    rows = read_sheets(FAR[cell](" "))[0].rows
    assert sum(map(len, rows)) <= 8
    assert read_roster(FAR[cell]("\xa0")).entries[0].name == "Ada & Co"
    assert filled_sheet(FAR[cell](" "), STUDENTS, EXAM, None).count == 1
    with pytest.raises(Refused, match=f"Cell {cell} "):
        read_roster(FAR[cell]("x"))


def test_an_xls_file_that_reaches_to_its_last_cell_is_refused_unread():
    dimensions = struct.pack("<HHIIHHH", 0x200, 14, 0, 65_536, 0, 256, 0)
    with pytest.raises(Refused, match="Cell IV65536 "):
        read_roster(XLS + bytes(600) + dimensions)
