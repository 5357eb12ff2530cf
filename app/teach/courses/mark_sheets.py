"""Finds students and their marks in a teacher's sheet. Like a roster, it is read in the work queue."""

from __future__ import annotations

import re
import unicodedata
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from itertools import pairwise

import msgspec

from app.teach.courses.roster import refusal_for, tables_of
from app.teach.courses.spreadsheets import Row, read_sheets
from app.teach.courses.student_numbers import number_key
from app.teach.courses.students import Student, name_key

MARK = re.compile(r"([0-9]{1,5}(?:[.,][0-9]+)?) ?(?:[分点點점]|pts?\.?|points?)?", re.IGNORECASE)
NEARLY_A_MARK = re.compile(r"[-(<>]?[0-9]{1,3}([.,][0-9]+)? ?(/ ?[0-9]+|[-+*%?!)]+|\(.*\))?")
"""Such as `54*`, `85%` or `17/20`. Only the teacher knows how many points that is."""
MAX_QUOTED_ROWS, MAX_QUOTED_CHARS = 20, 60


class SheetColumn(msgspec.Struct, frozen=True):
    heading: str
    marks: dict[str, float]
    """By student."""
    unread: dict[str, str]
    """The students' other cells that are not empty."""


class MarkSheet(msgspec.Struct, frozen=True):
    columns: list[SheetColumn]
    """Those that have marks or something like them, from left to right."""
    unmatched: list[str]
    """The first rows that name no student, several students, or one whom another row names too."""
    unmatched_count: int
    other_sheets: list[str]
    """The names of those that were not read, and are not empty."""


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
    found = MARK.fullmatch(unicodedata.normalize("NFKC", cell))
    return round(float(found[1].replace(",", ".")), 2) if found else None


def _is_like_a_mark(cell: str) -> bool:
    text = unicodedata.normalize("NFKC", cell)
    return bool(MARK.fullmatch(text) or NEARLY_A_MARK.fullmatch(text))


def _column(heading: str, cells: Mapping[str, str]) -> SheetColumn:
    """Return the column that has these students' cells."""
    marks = {id: it for id, cell in cells.items() if (it := _mark(cell)) is not None}
    unread = {id: cell[:MAX_QUOTED_CHARS] for id, cell in cells.items() if cell and id not in marks}
    return SheetColumn(heading, marks, unread)


def _split_off_mark(row: Row) -> Row:
    """In a line without separators, such as "Ada Lovelace 85", the mark is the last word."""
    *first, last = row
    name, _, mark = last.rpartition(" ")
    return [*first, name, mark] if name and _is_like_a_mark(mark) else row


def _sections(tables: Mapping[str, list[Row]], students: Sequence[Student]) -> Mapping[str, list[Row]]:
    """Return the sheets that are sections of the course. A sheet that mostly names the same students again
    is another exam, and is left out."""
    if len(tables) == 1:
        return tables
    sections = {}
    seen: set[str] = set()
    for name, table in tables.items():
        named = set(map(_Finder(students, table).student_of, table)) - {""}
        if len(named & seen) * 2 <= len(named):
            sections[name] = table
            seen |= named
    return sections


def read_mark_sheet(source: str | bytes, students: Sequence[Student], code_page: str = "") -> MarkSheet:
    """Read the marks from a text or a file. Raises Refused if it has none for these students."""
    sheets = read_sheets(source, code_page)
    sections = _sections(tables_of(sheets), students)
    rows = [row for table in sections.values() for row in table]
    if all(len(row) <= 2 for row in rows):
        rows = list(map(_split_off_mark, rows))
    finder = _Finder(students, rows)
    owners = list(map(finder.student_of, rows))
    counts = Counter(owners)
    matched = {id: row for id, row in zip(owners, rows, strict=True) if id and counts[id] == 1}
    first = next((index for index, id in enumerate(owners) if id), 0)
    above = [row for row in rows[:first] if not any(map(_is_like_a_mark, row))]
    header = above[-1] if above else []
    columns = [
        _column(_cell(header, index), cells)
        for index in range(max(map(len, matched.values()), default=0))
        for cells in [{id: _cell(row, index) for id, row in matched.items()}]
        if index != finder.number_column and any(map(_is_like_a_mark, cells.values()))
    ]
    if not columns:
        raise refusal_for(sheets, "marks-none")
    headings = set(map(_quoted, above))
    unmatched = [
        text
        for id, row in zip(owners, rows, strict=True)
        if id not in matched and (text := _quoted(row)) not in headings
    ]
    others = [it.name for it in sheets if it.name not in sections and any(map(any, it.rows))]
    return MarkSheet(columns, unmatched[:MAX_QUOTED_ROWS], len(unmatched), others)


def _quoted(row: Row) -> str:
    return " ".join(filter(None, row))[:MAX_QUOTED_CHARS]
