"""A roster as registrars export it. Every row is a student, or has a reason why it is none."""

from __future__ import annotations

import re
import unicodedata
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise
from typing import Literal, NamedTuple

import msgspec
from msgspec.structs import replace

from app.sim.errors import Refused
from app.teach.classes.wording import one_line
from app.teach.courses.roster_columns import (
    EMAIL,
    NAME_KINDS,
    ROUNDED,
    WORDS,
    Columns,
    block_starts,
    cell_at,
    columns_of,
    is_chinese,
    is_number,
    kind_of,
)
from app.teach.courses.roster_status import WITHDRAWN, is_status_heading, other_statuses
from app.teach.courses.roster_summaries import is_no_person
from app.teach.courses.sheet_bounds import cell_name
from app.teach.courses.spreadsheets import MAX_TITLE_ROWS, Row, Sheet, plain, read_sheets
from app.teach.courses.student_numbers import as_integer, number_key
from app.teach.courses.students import MAX_NAME_CHARS, check_room_for, name_key

PREVIEW_ROWS, MAX_IDENTIFIER_CHARS = 5, 254
MIN_NUMBERED_ROWS, MAX_UNNUMBERED_SHARE = 4, 0.1
"""Rows without a number are unticked if at least 4 rows have one, and at most one row or 10 % lack it."""
NO_IDENTIFIER = re.compile(r"[-–—]+|#?N/A|#[A-Z/0]+[!?]|NaN|NULL")

Reason = Literal[
    "", "title", "heading", "no-name", "no-number", "no-person", "repeated", "other-sheet", "chosen",
    "withdrawn", "status", "unknown", "no-mark", "no-column",
]  # fmt: skip
"""The last three say why a student's row of a teacher's sheet gets no mark."""
NOT_ENROLLED = ("withdrawn", "status")
"""The reasons that rest on a status or a role."""
SET_ASIDE = (*NOT_ENROLLED, "no-number")
"""A row with one of these reasons may still be a student of the course."""
Numbered = tuple[int, Row]


class Entry(msgspec.Struct, frozen=True):
    name: str
    number: str = ""
    email: str = ""
    login: str = ""
    canvas_id: str = ""

    @property
    def has_identifier(self) -> bool:
        return bool(self.number or self.email or self.login or self.canvas_id)


class Line(msgspec.Struct, frozen=True):
    """A row of the file, or its part in one of the lists that are printed side by side."""

    sheet: str
    row: int
    """From 1, as a spreadsheet shows it."""
    cells: Row
    reason: Reason = ""
    """Why it is no student."""
    entry: Entry | None = None
    """Also of a row with a reason, if the teacher can take it all the same."""
    left: int = 0
    """The sheet's column in which `cells` begin."""
    status: str = ""
    """The status or role that sets it apart from the students."""


class Roster(msgspec.Struct, frozen=True):
    header: Row
    columns: Columns
    """Both of the first list."""
    lines: list[Line]

    @property
    def entries(self) -> list[Entry]:
        return [it.entry for it in self.lines if it.entry and not it.reason]

    @property
    def set_aside(self) -> list[Entry]:
        return [it.entry for it in self.lines if it.entry and it.reason in SET_ASIDE]


class _Block(NamedTuple):
    """One list of students. `above` are its titles and its header."""

    sheet: str
    header: Row
    rows: list[Numbered]
    above: list[Line]
    left: int

    @property
    def cells(self) -> list[Row]:
        """Return the rows that show what each column has, which a total does not."""
        return [row for _, row in self.rows if not is_no_person(row)]


def read_roster(
    source: str | bytes,
    columns: Columns | None = None,
    include: Mapping[int, bool] | None = None,
    code_page: str = "",
) -> Roster:
    """Read the students from a text or a file. The teacher's `columns` apply to all lists with the first
    one's header, and `include` overrules whether a line is a student. Raises Refused."""
    sheets = read_sheets(source, code_page)
    roster = roster_in(sheets, columns)
    for index, is_student in (include or {}).items():
        if index < len(roster.lines) and (line := roster.lines[index]).entry:
            roster.lines[index] = replace(line, reason="" if is_student else line.reason or "chosen")
    if not any(line.entry for line in roster.lines):
        raise refusal_for(sheets, "roster-empty")
    check_room_for(len(roster.entries))
    return roster


def roster_in(sheets: Sequence[Sheet], chosen: Columns | None = None) -> Roster:
    blocks = [block for sheet in sheets for block in _blocks_of(sheet)]
    filled = [it for it in blocks if it.rows]
    if not filled:
        raise refusal_for(sheets, "roster-empty")
    _check_computed(sheets, blocks)
    first = next((it for it in filled if it.header), max(filled, key=lambda it: len(it.rows)))
    columns = columns_of(
        first.header, [row for it in filled if it.header == first.header for row in it.cells]
    )
    if chosen:
        columns = replace(chosen, login=columns.login, canvas_id=columns.canvas_id)
    lines: list[Line] = []
    people: dict[tuple[str, ...], list[int]] = defaultdict(list)
    for block in blocks:
        own = columns if block.header in (first.header, []) else columns_of(block.header, block.cells)
        found = _lines_of(block, own)
        if not block.header and block.sheet != first.sheet and not _mostly_identified(found):
            found = [replace(it, reason="other-sheet") for it in found]
        lines += block.above
        people[tuple(block.header)] += (at for at, it in enumerate(found, len(lines)) if not it.reason)
        lines += found
    for header, places in people.items():
        _mark_statuses(lines, places, list(header), columns if list(header) in (first.header, []) else None)
        _mark_unnumbered(lines, places)
    return Roster(first.header, columns, _without_repeats(lines))


def refusal_for(sheets: Sequence[Sheet], code: str) -> Refused:
    """Return why nothing was found: formulas without values, if there are any, or else `code`."""
    cell = next((cell_name(sheet.name, *it) for sheet in sheets for it in sheet.uncomputed), "")
    return Refused("sheet-uncomputed", cell=cell) if cell else Refused(code)


def _check_computed(sheets: Sequence[Sheet], blocks: Sequence[_Block]) -> None:
    """Raise Refused if names or numbers are formulas without values, or other columns would stand in."""
    uncomputed = {it.name: it.uncomputed for it in sheets}
    for block in (it for it in blocks if uncomputed[it.sheet]):
        kinds = [kind_of(it) for it in block.header]
        identifying = {
            block.left + at for at, kind in enumerate(kinds) if kind in (*NAME_KINDS, "number", "id")
        }
        rows = {number for number, row in block.rows if any(row)}
        found = [it for it in uncomputed[block.sheet] if it[0] in rows and it[1] in identifying]
        if len(found) * 2 > len(rows):
            raise Refused("sheet-uncomputed", cell=cell_name(block.sheet, *found[0]))


def tables_of(sheets: Sequence[Sheet]) -> dict[str, list[Row]]:
    """Return by their names the first sheet with a header, and each later one with the same header. Without
    any header, return the first sheet that is not empty. Lists side by side come one below the other."""
    tables = {sheet.name: rows for sheet in sheets if (rows := [row for _, row in _filled_rows(sheet)])}
    headers = {
        name: rows[places[0]]
        for name, rows in tables.items()
        if (places := _header_places(rows[:MAX_TITLE_ROWS]))
    }
    if not headers:
        return dict(list(tables.items())[:1])
    first = next(iter(headers.values()))
    bounds = list(pairwise([*block_starts(first, []), None]))
    return {
        name: [cells for left, right in bounds for row in tables[name] if any(cells := row[left:right])]
        for name, header in headers.items()
        if header == first
    }


# -- lists ---------------------------------------------------------------------------------------------------


def _filled_rows(sheet: Sheet) -> list[Numbered]:
    rows = [(at, cells) for at, row in enumerate(sheet.rows, 1) if any(cells := list(map(plain, row)))]
    if sheet.separator == "," and _is_column_of_names([row for _, row in rows]):
        return [(at, [", ".join(row)]) for at, row in rows]
    if all(len(row) == 1 for _, row in rows):
        return [(at, _split_line(row[0])) for at, row in rows]
    return rows


def _is_column_of_names(rows: Sequence[Row]) -> bool:
    """Return whether the only heading is that of the names, above lines such as `Lovelace, Ada`."""
    is_name = (len(row) <= 2 and all(map(WORDS.fullmatch, row)) and not _is_header(row) for row in rows[1:])
    return list(map(kind_of, rows[0] if rows else [])) == ["name"] and all(is_name)


def _split_line(line: str) -> Row:
    """Split a line without separators, such as "3. Ada Lovelace 2026001", into a number, a name, and perhaps
    an e-mail address."""
    words = re.sub(r"^\s*\d{1,3}[.)、\s]", "", line).strip('" ').split()
    if len(words) > 1 and _is_header(words) and all(map(kind_of, words)):
        return ["number", "name"]
    numbers, emails = list(filter(is_number, words)), list(filter(EMAIL.fullmatch, words))
    name = " ".join(word for word in words if word not in numbers + emails)
    return [*(numbers[:1] or [""]), name, *(it.strip("<>(),;") for it in emails[:1])]


def _is_header(row: Row) -> bool:
    kinds = [kind_of(cell) for cell in row]
    if not any(kind in NAME_KINDS for kind in kinds):
        return False
    return sum(map(bool, kinds)) > 1 or not any(is_number(cell) or EMAIL.fullmatch(cell) for cell in row)


def _heads_identifiers(row: Row, below: Row) -> bool:
    """Return whether the row is a header that names no column of names, such as `Student number, E-mail`."""
    has_heading = any(kind_of(cell) and _is_identifier(cell_at(below, at)) for at, cell in enumerate(row))
    has_only_headings = len(filled := list(filter(None, row))) > 1 and all(map(kind_of, filled))
    return (has_heading or has_only_headings) and not any(map(_is_identifier, row))


def _is_identifier(cell: str) -> bool:
    return bool(is_number(cell) or cell.isdecimal() or EMAIL.fullmatch(cell))


def _has_only_a_role(row: Row, header: Row) -> bool:
    """Return whether all that looks like a heading in the row stands below "Role" or "Status"."""
    return all(is_status_heading(cell_at(header, at)) for at, cell in enumerate(row) if kind_of(cell))


def _header_places(rows: Sequence[Row]) -> list[int]:
    """Return the rows that are headers. A cell such as "Student" that fills its column is a role."""
    found: list[int] = []
    for at, (row, below) in enumerate(pairwise([*rows, []])):
        is_header = _is_header(row) or _heads_identifiers(row, below)
        if is_header and not (found and _has_only_a_role(row, rows[found[-1]])):
            found.append(at)
    is_role = len(found) * 2 > len(rows) > 1
    return [at for at in found if not is_role or sum(map(bool, map(kind_of, rows[at]))) > 1]


def _blocks_of(sheet: Sheet) -> Iterator[_Block]:
    """Yield the lists of a sheet: below each header, and side by side."""
    rows = _filled_rows(sheet)
    places = _header_places([row for _, row in rows])
    before = rows[: places[0]] if places else rows
    if places and sum(any(map(is_number, row)) and sum(map(bool, row)) > 1 for _, row in before) < 3:
        yield _Block(sheet.name, [], [], [Line(sheet.name, *it, "title") for it in before], 0)
    elif before:
        yield from _side_by_side(sheet.name, (0, []), before)
    for start, end in zip(places, [*places[1:], len(rows)], strict=False):
        yield from _side_by_side(sheet.name, rows[start], rows[start + 1 : end])


def _side_by_side(sheet: str, heading: Numbered, rows: list[Numbered]) -> Iterator[_Block]:
    number, header = heading
    starts = block_starts(header, [row for _, row in rows])
    for left, right in zip(starts, [*starts[1:], None], strict=True):
        own = [(at, cells) for at, row in rows if any(cells := row[left:right])]
        headings = header[left:right]
        while headings and not headings[-1]:
            headings.pop()
        above = [Line(sheet, number, headings, "heading", left=left)] if header else []
        yield _Block(sheet, headings, own, above, left)


# -- students ------------------------------------------------------------------------------------------------


def _lines_of(block: _Block, columns: Columns) -> list[Line]:
    """Return the lines. Where most have an identifier, those before and after them are no students, and
    neither are their repetitions, such as an unknown header on each page."""
    lines = [_line(block, at, row, columns) for at, row in block.rows]
    identified = [at for at, line in enumerate(lines) if _is_identified(line)]
    if not _mostly_identified(lines):
        return lines
    outside = {tuple(it.cells) for it in (*lines[: identified[0]], *lines[identified[-1] + 1 :])}
    return [
        replace(it, reason=it.reason or "no-number") if tuple(it.cells) in outside else it for it in lines
    ]


def _is_identified(line: Line) -> bool:
    it = line.entry
    return bool(
        it and line.reason != "no-person" and (_is_identifier(it.number) or "@" in it.email or it.login)
    )


def _mostly_identified(lines: Sequence[Line]) -> bool:
    return sum(map(_is_identified, lines)) * 2 > sum(
        bool(it.entry) and it.reason != "no-person" for it in lines
    )


def _line(block: _Block, at: int, row: Row, columns: Columns) -> Line:
    entry = _entry(row, columns)
    if ROUNDED.fullmatch(entry.number):
        raise Refused("roster-rounded", row=at, value=entry.number)
    if (columns.name and not entry.name) or not (entry.has_identifier or any(map(str.isalpha, entry.name))):
        return Line(block.sheet, at, row, "no-name", None, block.left)
    reason: Reason = "no-person" if is_no_person(row, entry.name) else ""
    return Line(block.sheet, at, row, reason, entry, block.left)


def _mark_statuses(lines: list[Line], places: Sequence[int], header: Row, columns: Columns | None) -> None:
    """Among the lines at `places`, which have this header, give a reason to those who are set apart."""
    rows = [lines[at].cells for at in places]
    for at, status in zip(
        places, other_statuses(header, rows, columns or columns_of(header, rows)), strict=True
    ):
        if status:
            reason = "withdrawn" if WITHDRAWN.fullmatch(status) else "status"
            lines[at] = replace(lines[at], reason=reason, status=one_line(status, MAX_NAME_CHARS))


def _mark_unnumbered(lines: list[Line], places: Sequence[int]) -> None:
    """Among the lines at `places`, give a reason to the few without a number, such as a platform's test
    user. Canvas's ID counts as a number."""
    people = {at: it for at in places if (it := lines[at].entry) and not lines[at].reason}
    without = [at for at, it in people.items() if not (it.number or it.canvas_id)]
    are_few = len(without) <= max(1, len(people) * MAX_UNNUMBERED_SHARE)
    if are_few and len(people) - len(without) >= MIN_NUMBERED_ROWS:
        for at in without:
            lines[at] = replace(lines[at], reason="no-number")


def _identifier(cell: str) -> str:
    """Return it as it is, but without a guard or a fraction. Dashes and a program's errors stand for none."""
    text = one_line(unicodedata.normalize("NFKC", cell), MAX_IDENTIFIER_CHARS)
    return "" if NO_IDENTIFIER.fullmatch(text) else as_integer(re.sub("^[#']", "", text))


def _entry(row: Row, columns: Columns) -> Entry:
    parts = [part for index in columns.name if (part := cell_at(row, index))]
    name = "".join(reversed(parts)).replace(" ", "") if is_chinese("".join(parts)) else " ".join(parts)
    number, email, login, canvas_id = (
        _identifier(cell_at(row, index))
        for index in (columns.number, columns.email, columns.login, columns.canvas_id)
    )
    return Entry(one_line(name, MAX_NAME_CHARS), number, email, login, canvas_id)


def _without_repeats(lines: Sequence[Line]) -> list[Line]:
    """Mark namesakes as repeated only if their identifiers, or else their whole rows, are equal."""
    seen, marked = set(), []
    for line in lines:
        it, is_repeated = line.entry, False
        if it and not line.reason:
            identifier = number_key(it.number) or it.canvas_id or it.email.casefold() or it.login
            key = (name_key(it.name), identifier or tuple(filter(None, line.cells)))
            is_repeated = key in seen
            seen.add(key)
        marked.append(replace(line, reason="repeated") if is_repeated else line)
    return marked
