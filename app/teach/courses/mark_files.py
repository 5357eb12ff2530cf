"""Marks as the importers of Canvas and Moodle read them, and as a column of the teacher's own sheet.

The rules are those of Canvas's lib/gradebook_importer.rb, and of Moodle's grade/import/lib.php and
grade/import/csv/classes/load_data.php.
"""

from __future__ import annotations

import re
from codecs import BOM_UTF8
from collections import Counter
from collections.abc import Callable, Collection, Sequence
from itertools import count
from operator import attrgetter
from typing import Literal

import msgspec

from app.sim.errors import Refused
from app.teach.classes.csv_text import FORMULA, csv_text
from app.teach.courses.identifiers import harmless_identifiers, unsafe_identifiers, without_unsafe
from app.teach.courses.marks import Marks
from app.teach.courses.outside_marks import OutsideColumn
from app.teach.courses.roster import NOT_ENROLLED, SET_ASIDE, Line, Reason, Roster, refusal_for, roster_in
from app.teach.courses.roster_matching import Matching
from app.teach.courses.sheet_formulas import Place, without_value
from app.teach.courses.sheet_writing import Cells, with_cells
from app.teach.courses.spreadsheets import Row, Sheet, read_sheets
from app.teach.courses.students import Student, matches_among, name_key

TOTAL = "total"
CANVAS_HEADER = ("Student", "ID", "SIS User ID", "SIS Login ID", "Section")
CANVAS_SUMS = re.compile(r"(Current|Final|Override) (?=Score|Points|Grade)")
"""Canvas skips a column whose title contains one of these."""
MOODLE_MAXIMUM = 100
"""Of every grade item that Moodle's importer makes. No file can name another."""
Identifier = Literal["email", "login", "number"]
MOODLE_HEADINGS: dict[Identifier, str] = {
    "email": "Email address",
    "login": "Username",
    "number": "ID number",
}


class MarkFile(msgspec.Struct, frozen=True):
    data: bytes
    extension: str
    count: int
    """Of the students who are in it."""
    left_out: list[str]
    """The ids of the others."""
    header: Row = []
    unfilled: list[Line] = []
    """The rows of a teacher's sheet that stay as they were, each with its reason."""
    replaced: int = 0
    """Cells that had another value."""
    unsafe: list[str] = []
    """Those of `left_out` who have an identifier that a spreadsheet might run as a formula."""
    uncomputed: int = 0
    """Formulas that have no value until a spreadsheet opens the file."""
    identifier: Identifier | None = None
    """The one by which a file for Moodle names the students."""
    identifiers: dict[Identifier, int] = {}
    """Those that it could use, each with the count of students who would be in it."""
    lacking: list[str] = []
    """Those of `left_out` who are on the roster without that identifier."""


def _settled(marks: Marks) -> set[str]:
    """Return the students whose work can't be in another row that waits to be confirmed."""
    return {it.id for it in marks.students} - {it.into for it in matches_among(marks.students)}


def columns_in(marks: Marks, now: int) -> list[OutsideColumn]:
    """Return the assignments and the marks from elsewhere in one form. Work that has closed without an
    attempt is 0, because a platform leaves an empty cell out of its total."""
    settled = _settled(marks)
    exported = {row.id: row.exported_scores(marks.assignments, now) for row in marks.students}
    assignments = []
    for at, it in enumerate(marks.assignments):
        scores: dict[str, float] = {
            row.id: exported[row.id][at] or 0
            for row in marks.students
            if exported[row.id][at] is not None or (row.id in settled and row.is_past(it, now))
        }
        assignments.append(OutsideColumn(it.id, it.title, it.of, scores))
    return assignments + marks.outside


def total_of(marks: Marks, title: str, now: int) -> OutsideColumn:
    """Return the totals of the students who have a mark in any assignment."""
    of = sum(it.of for it in marks.assignments)
    marked = {id for it in columns_in(marks, now)[: len(marks.assignments)] for id in it.marks}
    totals: dict[str, float] = {it.id: it.score for it in marks.students if it.id in marked}
    return OutsideColumn(TOTAL, title.format(of=of), of, totals)


def _others(students: Sequence[Student], taken: Sequence[Student]) -> list[str]:
    ids = {it.id for it in taken}
    return [it.id for it in students if it.id not in ids]


def _known_by(students: Sequence[Student], key: Callable[[Student], str]) -> list[Student]:
    """Return the roster's rows that the key tells apart. What students have typed identifies nobody."""
    keys = [(it, key(it).casefold()) for it in students if it.listed]
    counts = Counter(value for _, value in keys)
    return [it for it, value in keys if value and counts[value] == 1]


def _file(rows: Sequence[Row], students: Sequence[Student], taken: Sequence[Student]) -> MarkFile:
    left_out = _others(students, taken)
    unsafe = {it.id: found for it in students if (found := unsafe_identifiers(it)) and it.id in left_out}
    if not taken:
        value = next((it for found in unsafe.values() for it in found.values()), "")
        raise Refused("marks-unsafe", value=value) if value else Refused("marks-roster")
    text = csv_text(rows, {"-", *harmless_identifiers(taken)})
    return MarkFile(text.encode(), "csv", len(taken), left_out, rows[0], unsafe=list(unsafe))


def _canvas_titles(columns: Sequence[OutsideColumn]) -> list[str]:
    """Canvas finds a column by its title, and takes a closing "(12)" for the id of an assignment."""
    titles = list(CANVAS_HEADER)
    for column in columns:
        title = CANVAS_SUMS.sub(r"\1-", re.sub(r"\((\d+)\)$", r"[\1]", column.title))
        titles.append(next(it for n in count(1) if (it := title + f" [{n}]" * (n > 1)) not in titles))
    return titles


def canvas_file(students: Sequence[Student], columns: Sequence[OutsideColumn]) -> MarkFile:
    def identifier(it: Student) -> str:
        return it.canvas_id or it.number or it.login or it.email

    safe = [new for it in students if identifier(new := without_unsafe(it)) or not identifier(it)]
    taken = _known_by(safe, lambda it: identifier(it) or name_key(it.name))
    rows = [
        [it.name, it.canvas_id, it.number * (it.number != it.canvas_id), it.login or it.email, ""]
        + [str(column.marks.get(it.id, "")) for column in columns]
        for it in taken
    ]
    possible = ["Points Possible", "", "", "", "", *(str(it.of) for it in columns)]
    file = _file([_canvas_titles(columns), possible, *rows], students, taken)
    # A byte order mark before a quoted heading would be malformed CSV.
    return msgspec.structs.replace(file, data=file.data.removeprefix(BOM_UTF8))


def _percent(mark: float, of: float) -> str:
    return f"{mark / of * MOODLE_MAXIMUM:.5f}".rstrip("0").removesuffix(".")


def moodle_file(
    students: Sequence[Student],
    columns: Sequence[OutsideColumn],
    points: bool = False,
    identifier: Identifier | None = None,
) -> MarkFile:
    """Give the marks out of 100, or as `points` for grade items that the teacher has made. Give one
    identifier, which every row has: Moodle gives a row without it to the student before. Unless it is
    chosen, it is the one that leaves out the fewest. Raises Refused."""

    def mark(column: OutsideColumn, student: Student) -> str:
        if (it := column.marks.get(student.id)) is None:
            return "-"
        return str(it) if points else _percent(it, column.of)

    safe = list(map(without_unsafe, students))
    known = {field: _known_by(safe, attrgetter(field)) for field in MOODLE_HEADINGS}
    commonest = max(known, key=lambda it: len(known[it]))
    field = identifier or commonest
    header = [MOODLE_HEADINGS[field], "Full name", *(it.title for it in columns)]
    rows = [[getattr(it, field), it.name, *(mark(column, it) for column in columns)] for it in known[field]]
    return msgspec.structs.replace(
        _file([header, *rows], students, known[field]),
        unsafe=[it.id for it in students if field in unsafe_identifiers(it)],
        identifier=field,
        identifiers={it: len(taken) for it, taken in known.items() if taken},
        lacking=[it.id for it in students if it.listed and not getattr(it, field)],
    )


def filled_sheet(
    data: bytes, students: Sequence[Student], column: OutsideColumn, into: int | None, code_page: str = ""
) -> MarkFile:
    """Return the teacher's file with the marks in its column `into`, or in a new one. Raises Refused."""
    sheets = read_sheets(data, code_page)
    roster = roster_in(sheets)
    if into in _identifying(roster):
        raise Refused("marks-identifiers")
    unconfirmed = {it.student for it in matches_among(students)}
    found = _students_by_line(roster, [it for it in students if it.id not in unconfirmed])
    widths = {it.name: _width(it) for it in sheets}
    lefts = sorted({it.left for it in roster.lines})
    cells: Cells = {}
    unfilled, replaced, shift = [], 0, into
    for index, line in enumerate(roster.lines):
        if line.reason == "heading" and into is not None:
            shift = _same_column(roster.header, into, line.cells)
        at = widths[line.sheet] + lefts.index(line.left) if into is None else line.left + (shift or 0)
        student = found.get(index)
        mark = column.marks.get(student.id) if student else None
        if line.reason == "heading" and into is None:
            cells[line.sheet, line.row, at] = FORMULA.sub("'", column.title)
        elif mark is not None and (into is None or shift is not None):
            cells[line.sheet, line.row, at] = mark
            replaced += "".join(line.cells[at - line.left :][:1]).replace(",", ".") not in ("", str(mark))
        elif line.reason not in ("title", "heading"):
            reason: Reason = "unknown" if not student else "no-mark" if mark is None else "no-column"
            unfilled.append(msgspec.structs.replace(line, reason=line.reason or reason))
    if not found:
        raise refusal_for(sheets, "marks-nobody")
    filled, extension = with_cells(data, sheets, cells, _name_cells(roster, found), code_page)
    marked = sum(not isinstance(it, str) for it in cells.values())
    header = roster.header or [""] * len(roster.lines[0].cells)
    uncomputed = len(without_value(filled)) if extension == "xlsx" else 0
    left_out = _others(students, [*found.values()])
    return MarkFile(filled, extension, marked, left_out, header, unfilled, replaced, uncomputed=uncomputed)


def _identifying(roster: Roster) -> set[int]:
    name, *identifiers = msgspec.structs.astuple(roster.columns)
    return {*name, *identifiers} - {None}


def _name_cells(roster: Roster, found: Collection[int]) -> set[Place]:
    """Return the cells that identify people, in the sheets of the lines in which students were found."""
    sheets, columns = {roster.lines[at].sheet for at in found}, _identifying(roster)
    people = (it for at, it in enumerate(roster.lines) if at in found or it.reason in ("", *NOT_ENROLLED))
    return {(it.sheet, it.row, it.left + at) for it in people if it.sheet in sheets for at in columns}


def _width(sheet: Sheet) -> int:
    return max([0, *map(len, sheet.rows), *(column + 1 for _, column in sheet.uncomputed)])


def _students_by_line(roster: Roster, students: Sequence[Student]) -> dict[int, Student]:
    """Return the students by the index of their line, also of one that an import would leave unticked."""
    matching = Matching(roster.entries, students)
    by_reason = {("",): matching.found, SET_ASIDE: matching.set_aside(roster.set_aside)}
    found: dict[int, Student] = {}
    for reasons, matched in by_reason.items():
        lines = [at for at, it in enumerate(roster.lines) if it.entry and it.reason in reasons]
        found |= {lines[index]: student for index, student in matched.items()}
    return found


def _same_column(first: Row, index: int, header: Row) -> int | None:
    """Return where a list with this header has the first list's column."""
    if header == first:
        return index
    return header.index(first[index]) if index < len(first) and first[index] in filter(None, header) else None
