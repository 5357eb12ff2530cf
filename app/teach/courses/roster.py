"""A roster as registrars export it: pasted text, CSV or a spreadsheet, perhaps with titles above the header.

`read_roster` runs in the work queue, because a small spreadsheet can unpack to any size.
"""

from __future__ import annotations

import csv
import io
import re
import unicodedata
from collections import Counter
from collections.abc import Sequence
from itertools import islice

import msgspec

from app.sim.encoding import decode_text
from app.sim.errors import Refused
from app.teach.courses.students import MAX_STUDENTS, check_room_for, name_key, number_key

SPREADSHEETS = (b"PK\x03\x04", b"\xd0\xcf\x11\xe0")
"""The first bytes of .xlsx and .ods, and of .xls."""
SEPARATORS = "\t;,|，；"
MAX_ROWS, MAX_COLUMNS, MAX_TITLE_ROWS, PREVIEW_ROWS = 2 * MAX_STUDENTS, 100, 30, 5
HEADINGS = {
    "name": r"(student|full|display)?name|students?|(学生)?姓名|名字|学生",
    "given": r"(first|given|fore)names?|vorname|名",
    "family": r"(last|family|sur)name|nachname|姓氏?",
    "number": r"(student|matric\w*|registration|sis(user)?)(id|no|nr|number|nummer)|idnumber|sid|学生?编?号",
    "id": r"id|(user|net)id|number",
}
"""By preference within each kind: `id` is often a database's own, so it counts only without a `number`."""
NUMBER = re.compile(r"[A-Za-z]{0,4}-?\d[\dA-Za-z-]{3,}")

Row = list[str]


class Columns(msgspec.Struct, frozen=True):
    name: Sequence[int]
    """The columns that make the name, in their order."""
    number: int | None = None


class Entry(msgspec.Struct, frozen=True):
    name: str
    number: str


class Roster(msgspec.Struct, frozen=True):
    header: Row
    rows: list[Row]
    """The first few below the header, from which a teacher can choose other columns."""
    columns: Columns
    entries: list[Entry]
    skipped: int
    """Rows without a name, repeated ones, titles and footers."""


def read_roster(source: str | bytes, columns: Columns | None = None) -> Roster:
    """Read the students from a text or a file. Without `columns`, the header or the cells decide."""
    header, rows = _split_off_header(rows_of(source))
    if not rows:
        raise Refused("roster-empty")
    columns = columns or _columns_by_heading(header) or _columns_by_content(rows)
    entries = _entries(rows, columns)
    if not entries:
        raise Refused("roster-empty")
    check_room_for(len(entries))
    return Roster(header, rows[:PREVIEW_ROWS], columns, entries, len(rows) - len(entries))


# -- cells ---------------------------------------------------------------------------------------------------


def rows_of(source: str | bytes) -> list[Row]:
    if isinstance(source, bytes) and source.startswith(SPREADSHEETS):
        rows = _rows_of_spreadsheet(source)
    else:
        rows = _rows_of_text(source if isinstance(source, str) else decode_text(source, "roster"))
    filled = [cells for row in rows if any(cells := [_cell(it) for it in row[:MAX_COLUMNS]])]
    if len(filled) > MAX_ROWS:
        raise Refused("course-full", limit=MAX_STUDENTS)
    return filled


def _cell(value: object) -> str:
    """Return a cell as text. Exports guard numbers as ="007" or '007, and spreadsheets store 7 as 7.0."""
    text = str(int(value)) if isinstance(value, float) and value.is_integer() else str(value)
    return re.sub(r"^=\"(.*)\"$|^'(?=\d)", r"\1", " ".join(text.lstrip("\ufeff").split()))


def _rows_of_spreadsheet(data: bytes) -> Sequence[Sequence[object]]:
    """Return the first sheet with a header, or else the first that is not empty."""
    from python_calamine import CalamineError, CalamineWorkbook  # few ask for it

    try:
        book = CalamineWorkbook.from_filelike(io.BytesIO(data))
        sheets = [book.get_sheet_by_name(name).to_python() for name in book.sheet_names]
    except CalamineError:
        raise Refused("roster-file") from None
    headed = (
        rows for rows in sheets if any(_is_header(list(map(_cell, row))) for row in rows[:MAX_TITLE_ROWS])
    )
    return next(headed, None) or next(filter(None, sheets), [])


def _rows_of_text(text: str) -> list[Row]:
    if re.match(r"\s*<", text):
        raise Refused("roster-file")
    lines = re.sub(r"^\ufeff?\"?sep=.\"?\s*\n", "", text).replace("\0", "").splitlines()
    try:
        tables = [list(csv.reader(lines, delimiter=it, skipinitialspace=True)) for it in SEPARATORS]
    except csv.Error:
        raise Refused("roster-file") from None
    best = max(tables, key=_regularity)
    if _regularity(best) * 2 > sum(map(bool, lines)):
        return best
    return [_split_at_number(line) for line in lines]


def _regularity(rows: list[Row]) -> int:
    """Return how many rows have the commonest number of columns, if that is more than one."""
    return max(Counter(len(row) for row in rows if len(row) > 1).values(), default=0)


def _split_at_number(line: str) -> Row:
    """Split a line without separators, such as "3. Ada Lovelace 2026001", into a number and a name."""
    words = re.sub(r"^\s*\d{1,3}[.)、\s]", "", line).strip('" ').split()
    if len(words) > 1 and _is_header(words) and all(map(_kind_of, words)):
        return ["number", "name"]
    numbers = [word for word in words if _is_number(word)]
    return [*(numbers[:1] or [""]), " ".join(word for word in words if word not in numbers)]


# -- columns -------------------------------------------------------------------------------------------------


def _kind_of(heading: str) -> str:
    plain = re.sub(r"\(.*?\)|[\W_]", "", unicodedata.normalize("NFKC", heading).casefold().replace("#", "no"))
    return next((kind for kind, pattern in HEADINGS.items() if re.fullmatch(pattern, plain)), "")


def _is_header(row: Row) -> bool:
    return bool({"name", "family"} & set(map(_kind_of, row)))


def _is_number(cell: str) -> bool:
    return bool(NUMBER.fullmatch(unicodedata.normalize("NFKC", cell)))


def _split_off_header(rows: list[Row]) -> tuple[Row, list[Row]]:
    """Return the header and the rows below it, without the copies of it that printed lists have."""
    for index, row in enumerate(islice(rows, MAX_TITLE_ROWS)):
        if _is_header(row):
            return row, [it for it in rows[index + 1 :] if not _is_header(it)]
    return [], rows


def _columns_by_heading(header: Row) -> Columns | None:
    places = {_kind_of(heading): index for index, heading in reversed(list(enumerate(header)))}
    parts = ("given", "family") if "family" in places else ("given", "name")
    name = [places[part] for part in parts if part in places]
    if "name" in places and "family" in places:
        name = [places["name"]]
    number = places.get("number", places.get("id"))
    return Columns(name, number) if name else None


def _columns_by_content(rows: list[Row]) -> Columns:
    """Take the column with most different numbers, and the one with most different words."""
    width = range(max(map(len, rows)))
    columns = [{row[index] for row in rows if index < len(row)} for index in width]
    numbers = [sum(map(_is_number, cells)) for cells in columns]
    words = [sum(bool(re.fullmatch(r"[^\d@]+", cell)) for cell in cells) for cells in columns]
    number = max(width, key=numbers.__getitem__) if max(numbers) * 2 > len(rows) else None
    if number is None and len(columns) == 2 and min(words) * 2 > len(rows):
        return Columns([0, 1])
    return Columns([max(width, key=words.__getitem__)], number)


def _entries(rows: list[Row], columns: Columns) -> list[Entry]:
    """Return each student once. Where most have a number, first and last rows without one are not
    students."""
    found = [_entry(row, columns) for row in rows]
    found = [entry for entry in found if any(character.isalpha() for character in entry.name)]
    numbered = [index for index, entry in enumerate(found) if _is_number(entry.number)]
    if len(numbered) * 2 > len(found):
        found = found[numbered[0] : numbered[-1] + 1]
    return list({(number_key(it.number), name_key(it.name)): it for it in found}.values())


def _entry(row: Row, columns: Columns) -> Entry:
    def cell(index: int | None) -> str:
        return row[index] if index is not None and index < len(row) else ""

    parts = [part for index in columns.name if (part := cell(index))]
    is_chinese = all(ord(character) >= 0x2E80 for part in parts for character in part.replace(" ", ""))
    name = "".join(reversed(parts)).replace(" ", "") if is_chinese else " ".join(parts)
    return Entry(name, unicodedata.normalize("NFKC", cell(columns.number)))
