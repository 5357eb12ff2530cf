"""Changes cells of a teacher's file, and keeps the rest. It runs in the work queue."""

from __future__ import annotations

import csv
import io
import re
from collections.abc import Collection, Sequence

from app.sim.encoding import detect_encoding
from app.sim.errors import Refused
from app.sim.xml_text import without_forbidden
from app.teach.classes.export import Table
from app.teach.classes.workbook import workbook
from app.teach.courses.sheet_formulas import Place, with_values
from app.teach.courses.spreadsheets import XLS, ZIP, Sheet, decode, is_xlsx, open_xlsx

Cells = dict[Place, str | float]
SHEET_NAME = re.compile(r"[^][:*?/\\']{1,31}")


def with_cells(
    data: bytes, sheets: Sequence[Sheet], cells: Cells, names: Collection[Place], code_page: str
) -> tuple[bytes, str]:
    """Return the changed file and its extension. Formats that we can't write become XLSX. `names` are the
    cells that identify the students."""
    if is_xlsx(data):
        return _changed_xlsx(data, cells, names), "xlsx"
    if data.startswith((ZIP, XLS)) or re.match(r"\ufeff?\s*<", text := decode(data, code_page)):
        titles = (it.name if SHEET_NAME.fullmatch(it.name) else f"#{n}" for n, it in enumerate(sheets, 1))
        tables = (_changed(it, cells) for it in sheets)
        return workbook({name: _rectangular(it) for name, it in zip(titles, tables, strict=True)}), "xlsx"
    return _changed_text(text.lstrip("\ufeff"), sheets[0], cells, detect_encoding(data, code_page)), "csv"


def _changed_xlsx(data: bytes, cells: Cells, names: Collection[Place]) -> bytes:
    book, out = open_xlsx(data), io.BytesIO()
    for (sheet, row, column), value in cells.items():
        writable = without_forbidden(value) if isinstance(value, str) else value
        try:
            book[sheet].cell(row, column + 1).value = writable
        except AttributeError:
            raise Refused("marks-merged", row=row) from None
    book.save(out)
    return with_values(out.getvalue(), book, open_xlsx(data, data_only=True), cells, names)


def _changed(sheet: Sheet, cells: Cells) -> Table:
    rows: Table = [list(row) for row in sheet.rows]
    for (name, number, column), value in cells.items():
        if name == sheet.name:
            row = rows[number - 1]
            row += [""] * (column + 1 - len(row))
            row[column] = value
    return rows


def _rectangular(rows: Table) -> Table:
    width = max(map(len, rows), default=0)
    return [row + [""] * (width - len(row)) for row in rows]


def _changed_text(text: str, sheet: Sheet, cells: Cells, encoding: str | None) -> bytes:
    if sheet.separator == ";":  # that of the languages whose numbers have a comma
        cells = {at: str(it).replace(".", ",") if isinstance(it, float) else it for at, it in cells.items()}
    out, rows = io.StringIO(), _changed(sheet, cells)
    out.write("".join(re.findall(r'^"?sep=."?(?=\s)', text)))
    lines = (row if any(it != "" for it in row) else [] for row in _rectangular(rows))
    csv.writer(out, delimiter=sheet.separator or ",").writerows(lines)
    try:
        return out.getvalue().encode(encoding or "utf-8")
    except UnicodeError:  # such as a Chinese heading in a Western file
        return out.getvalue().encode("utf-8-sig")
