"""Finds students and their marks in a teacher's sheet. Like a roster, it is read in the work queue."""

from __future__ import annotations

import re
import unicodedata
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Sequence
from itertools import pairwise

import msgspec

from app.teach.courses.roster import refusal_for, tables_of
from app.teach.courses.spreadsheets import Row, read_sheets
from app.teach.courses.student_numbers import number_key
from app.teach.courses.students import Student, name_key

MARK = re.compile(r"[0-9]{1,5}([.,][0-9]+)?")
MAX_QUOTED_ROWS, MAX_QUOTED_CHARS = 20, 60


class SheetColumn(msgspec.Struct, frozen=True):
    heading: str
    marks: dict[str, float]
    """By student."""


class MarkSheet(msgspec.Struct, frozen=True):
    columns: list[SheetColumn]
    """Those that have marks, from left to right."""
    unmatched: list[str]
    """The first rows that name no student, several students, or one whom another row names too."""
    unmatched_count: int


class _Finder:
    """Finds the student of a row by a number in `number_column`, or else by a name that only one has."""

    def __init__(self, students: Sequence[Student], rows: Sequence[Row]) -> None:
        self._numbers = _index(students, lambda it: number_key(it.number))
        self._names = _index(students, lambda it: name_key(it.name))
        cells = {(index, number_key(cell)) for row in rows for index, cell in enumerate(row)}
        hits = Counter(index for index, key in cells if key in self._numbers)
        self.number_column = max(sorted(hits), key=hits.__getitem__, default=None)
        if not any(map(self._by_name, rows)):
            return
        if not any(set(self._by_number(row)) & set(self._by_name(row)) for row in rows):
            self.number_column = None  # they are marks that happen to be somebody's number

    def _by_number(self, row: Row) -> list[Student]:
        return self._numbers.get(number_key(_cell(row, self.number_column)), [])

    def _by_name(self, row: Row) -> list[Student]:
        names = [*row, *map(" ".join, pairwise(row)), *(f"{b} {a}" for a, b in pairwise(row))]
        return next((self._names[key] for key in map(name_key, names) if key in self._names), [])

    def student_of(self, row: Row) -> str:
        has_number = bool(_cell(row, self.number_column))
        found = self._by_number(row) or [it for it in self._by_name(row) if not (has_number and it.number)]
        found = [it for it in found if it.listed] or found
        return found[0].id if len(found) == 1 else ""


def _index(students: Iterable[Student], key_of: Callable[[Student], str]) -> dict[str, list[Student]]:
    found = defaultdict(list)
    for student in students:
        if key := key_of(student):
            found[key].append(student)
    return dict(found)


def _cell(row: Row, index: int | None) -> str:
    return row[index] if index is not None and index < len(row) else ""


def _mark(cell: str) -> float | None:
    text = unicodedata.normalize("NFKC", cell)
    return round(float(text.replace(",", ".")), 2) if MARK.fullmatch(text) else None


def _split_off_mark(row: Row) -> Row:
    """In a line without separators, such as "Ada Lovelace 85", the mark is the last word."""
    *first, last = row
    name, _, mark = last.rpartition(" ")
    return [*first, name, mark] if name and _mark(mark) is not None else row


def _joined_sections(tables: Sequence[list[Row]], students: Sequence[Student]) -> list[Row]:
    """Return the rows of all sheets that are sections of the course. A sheet that mostly names the same
    students again is another exam, and is left out."""
    if len(tables) == 1:
        return tables[0]
    rows: list[Row] = []
    seen: set[str] = set()
    for table in tables:
        named = set(map(_Finder(students, table).student_of, table)) - {""}
        if len(named & seen) * 2 <= len(named):
            rows += table
            seen |= named
    return rows


def read_mark_sheet(source: str | bytes, students: Sequence[Student], code_page: str = "") -> MarkSheet:
    """Read the marks from a text or a file. Raises Refused if it has none for these students."""
    sheets = read_sheets(source, code_page)
    rows = _joined_sections(tables_of(sheets), students)
    if all(len(row) <= 2 for row in rows):
        rows = list(map(_split_off_mark, rows))
    finder = _Finder(students, rows)
    owners = list(map(finder.student_of, rows))
    counts = Counter(owners)
    matched = {id: row for id, row in zip(owners, rows, strict=True) if id and counts[id] == 1}
    first = next((index for index, id in enumerate(owners) if id), 0)
    header = next((row for row in reversed(rows[:first]) if all(_mark(it) is None for it in row)), [])
    columns = [
        SheetColumn(_cell(header, index), marks)
        for index in range(max(map(len, matched.values()), default=0))
        if index != finder.number_column
        and (marks := {id: it for id, row in matched.items() if (it := _mark(_cell(row, index))) is not None})
    ]
    if not columns:
        raise refusal_for(sheets, "marks-none")
    unmatched = [
        " ".join(filter(None, row))[:MAX_QUOTED_CHARS]
        for id, row in zip(owners, rows, strict=True)
        if id not in matched and any(_mark(it) is not None for it in row)
    ]
    return MarkSheet(columns, unmatched[:MAX_QUOTED_ROWS], len(unmatched))
