"""The cells of a teacher's table, as text: pasted, CSV, XLSX, XLS, ODS, or HTML that is named .xls.

It runs in the work queue, because a small spreadsheet can unpack to any size.
"""

from __future__ import annotations

import csv
import io
import re
import zipfile
import zlib
from collections.abc import Iterable, Sequence
from html.parser import HTMLParser
from typing import Any

import msgspec

from app.sim.encoding import decode_text
from app.sim.errors import Refused
from app.sim.separators import sniff_separator
from app.teach.courses.sheet_bounds import (
    LAST_ROW,
    MAX_COLUMNS,
    check_xls_size,
    far_cell,
    is_far,
    ods_without_far_blanks,
    xlsx_without_far_blanks,
)
from app.teach.courses.sheet_formulas import without_value

ZIP, XLS = b"PK\x03\x04", b"\xd0\xcf\x11\xe0"
SEPARATORS = "\t;,|，；"
STAND_INS = "\t;,|\x1e\x1f"
"""The same for csv.Sniffer, which counts only ASCII characters."""
MAX_TITLE_ROWS = 30
MAX_ROWS = 5_000
"""Rows that are not empty, in all sheets."""
EXACT_DIGITS = 15
"""A spreadsheet rounds longer numbers."""
GUARD = re.compile(r"""^="(.*)"$|^'(?=\d|\S*\d\S*$)|^#(?=\S*\d[\w-]*$)""")

Row = list[str]


class Sheet(msgspec.Struct, frozen=True):
    name: str
    rows: list[Row]
    """Empty ones too, so that each has the number that a spreadsheet shows."""
    separator: str = ""
    """Of a text with columns."""
    uncomputed: list[tuple[int, int]] = []
    """The formulas whose values the file lacks, by their row from 1 and their column from 0."""


def read_sheets(source: str | bytes, code_page: str = "") -> list[Sheet]:
    """Return the sheets with their cells as they are written. Raises Refused."""
    if isinstance(source, bytes) and source.startswith((ZIP, XLS)):
        sheets = _read_workbook(source)
    else:
        text = source if isinstance(source, str) else decode(source, code_page)
        text = text.lstrip("\ufeff").replace("\0", "")
        sheets = _read_markup(text) if re.match(r"\s*<", text) else [_read_text(text)]
    if sum(not _is_blank(row) for sheet in sheets for row in sheet.rows) > MAX_ROWS:
        raise Refused("sheet-large", rows=MAX_ROWS, columns=MAX_COLUMNS)
    return [msgspec.structs.replace(it, rows=_near_rows(it)) for it in sheets]


def _is_blank(row: Row) -> bool:
    return not "".join(row).strip()


def _near_rows(sheet: Sheet) -> list[Row]:
    """Return the rows without the blank cells beyond the bounds. Raises Refused for any other there."""
    for number, row in enumerate(sheet.rows, 1):
        if row and is_far(number, len(row) - 1):
            for at, cell in enumerate(row):
                if cell.strip() and is_far(number, at):
                    raise far_cell(sheet.name, number, at)
    return [row[:MAX_COLUMNS] for row in sheet.rows[:LAST_ROW]]


def plain(cell: str) -> str:
    """Return a cell on one line, without the ="007", '007 or #007 with which exports guard numbers."""
    return cell and GUARD.sub(r"\1", " ".join(cell.replace("\ufeff", "").split()))


def decode(data: bytes, code_page: str) -> str:
    """Return a file's text. Raises Refused."""
    try:
        return decode_text(data, "roster", code_page)
    except Refused:
        raise Refused("roster-file") from None


# -- text ----------------------------------------------------------------------------------------------------


def _read_text(text: str) -> Sheet:
    text = re.sub(r"^\"?sep=.\"?[ \t]*(?=[\r\n])", "", text)
    lines = io.StringIO(text, newline="").readlines()
    while len(lines) > LAST_ROW and not lines[-1].strip(SEPARATORS + '" \r\n'):
        lines.pop()
    # A quote that is never closed would take all following rows into its cell.
    records = [[line] for line in lines] if text.count('"') % 2 else [lines]
    for separator in _likely_separators([line for line in lines if line.strip()]):
        try:
            rows = [
                row for it in records for row in csv.reader(it, delimiter=separator, skipinitialspace=True)
            ]
        except csv.Error:
            raise Refused("roster-file") from None
        if sum(len(row) > 1 for row in rows if any(row)) * 2 > sum(map(any, rows)):
            return Sheet("", rows, separator)
    return Sheet("", [[line.strip()] for line in lines])


def _likely_separators(lines: Sequence[str]) -> list[str]:
    """Return what csv.Sniffer finds in the first lines, and first what the next two lines confirm. It needs
    equal rows, so it would find nothing in a whole file that has a title, a footer or a short row."""
    top = [line.translate(str.maketrans(SEPARATORS, STAND_INS)) for line in lines[: MAX_TITLE_ROWS + 2]]
    found = {at: it for at, line in enumerate(top) if (it := sniff_separator([line], STAND_INS))}
    confirmed = [it for at, it in found.items() if sniff_separator(top[at : at + 3], it)]
    return [SEPARATORS[STAND_INS.index(it)] for it in dict.fromkeys([*confirmed, *found.values()])]


class _Tables(HTMLParser):
    """Collects the tables of HTML, and of Excel's XML from 2003."""

    def __init__(self) -> None:
        super().__init__()
        self.rows: list[Row] = []
        self._cell: int | None = None

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        numbers = {
            name: min(int(it), MAX_COLUMNS) for name, it in attrs if it and re.fullmatch("[0-9]{1,4}", it)
        }
        if tag in ("tr", "row"):
            self.rows.append([])
            self._cell = None
        elif tag in ("td", "th", "cell") and self.rows:
            row = self.rows[-1]
            row += [""] * (numbers.get("ss:index", 0) - 1 - len(row))
            self._cell = len(row)
            row += [""] * max(1, numbers.get("colspan", 1))
        elif tag in ("br", "p", "div"):
            self.handle_data(" ")

    def handle_endtag(self, tag: str) -> None:
        if tag in ("td", "th", "cell", "table"):
            self._cell = None

    def handle_data(self, data: str) -> None:
        if self._cell is not None:
            self.rows[-1][self._cell] += data


def _read_markup(text: str) -> list[Sheet]:
    tables = _Tables()
    tables.feed(text)
    if not any(tables.rows):
        raise Refused("roster-file")
    return [Sheet("", tables.rows)]


# -- workbooks -----------------------------------------------------------------------------------------------


def _has_part(data: bytes, name: str) -> bool:
    return data.startswith(ZIP) and name in zipfile.ZipFile(io.BytesIO(data)).namelist()


def is_xlsx(data: bytes) -> bool:
    return _has_part(data, "xl/workbook.xml")


def _read_workbook(data: bytes) -> list[Sheet]:
    from python_calamine import CalamineError, CalamineWorkbook  # few ask for it

    try:
        if is_xlsx(data):
            data = xlsx_without_far_blanks(data)
        elif _has_part(data, "content.xml"):
            data = ods_without_far_blanks(data)
        elif data.startswith(XLS):
            check_xls_size(data)
        uncomputed = without_value(data) if is_xlsx(data) else []
        book = CalamineWorkbook.from_filelike(io.BytesIO(data))
        values = {
            it: book.get_sheet_by_name(it, load_merged_cells=False).to_python(skip_empty_area=False)
            for it in book.sheet_names
        }
    except CalamineError, zipfile.BadZipFile, zlib.error, EOFError, KeyError, SyntaxError, RuntimeError:
        raise Refused("roster-file") from None
    sheets = [
        Sheet(name, list(map(_row_as_text, rows)), "", [it[1:] for it in uncomputed if it[0] == name])
        for name, rows in values.items()
    ]
    if is_xlsx(data):
        _pad_numbers(data, sheets)
    return sheets


def _row_as_text(row: Sequence[object]) -> Row:
    return [] if row.count("") == len(row) else list(map(_as_text, row))


def _as_text(value: object) -> str:
    if isinstance(value, float | int) and abs(value) >= 10**EXACT_DIGITS:
        return f"{value:.5E}"
    return str(int(value)) if isinstance(value, float) and value.is_integer() else str(value)


def open_xlsx(data: bytes, **options: bool) -> Any:
    """Return the workbook with its formats, which calamine does not read. Raises Refused."""
    from openpyxl import load_workbook  # few ask for it

    try:
        return load_workbook(io.BytesIO(data), **options)
    except KeyError, TypeError, ValueError, IndexError, SyntaxError, zipfile.BadZipFile:
        raise Refused("roster-file") from None


def _pad_numbers(data: bytes, sheets: Iterable[Sheet]) -> None:
    """Give numbers the leading zeros that a format such as 0000000 shows."""
    archive = zipfile.ZipFile(io.BytesIO(data))
    if "xl/styles.xml" not in archive.namelist() or b'formatCode="00' not in archive.read("xl/styles.xml"):
        return
    book = open_xlsx(data, read_only=True, data_only=True)
    for sheet in (it for it in sheets if any(it.rows)):
        cells = book[sheet.name].iter_rows(1, len(sheet.rows), 1, max(map(len, sheet.rows)))
        for row, formatted in zip(sheet.rows, cells, strict=False):
            for index, cell in enumerate(formatted[: len(row)]):
                if row[index].isdecimal() and (zeros := re.match(r"0+(?=$|[_;])", cell.number_format or "")):
                    row[index] = row[index].zfill(len(zeros[0]))
