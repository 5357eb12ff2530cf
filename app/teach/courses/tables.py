"""The table of marks as rows of cells, for CSV and for spreadsheets."""

from __future__ import annotations

from datetime import datetime, tzinfo

from app.teach.classes.export import Table
from app.teach.courses.marks import Marks
from app.texts import Lang, full_catalogue


def marks_table(marks: Marks, lang: Lang, zone: tzinfo, now: int) -> Table:
    """Return a row for each student. An assignment that has not been begun, or has no points and is not
    due yet, is an empty cell. The dates of classes are those in `zone`."""

    def say(key: str, **gaps: object) -> str:
        return full_catalogue(lang)[f"marks.column.{key}"].format(**gaps)

    def day(at: int) -> str:
        return f"{datetime.fromtimestamp(at / 1000, zone):%Y-%m-%d}"

    header: list[object] = [
        say("name"),
        say("number"),
        *(say("browser" if it.browser else "score", title=it.title, of=it.of, browser=it.browser)
          for it in marks.assignments),
        say("total", of=sum(it.of for it in marks.assignments)),
        say("missed"),
        say("attended", of=len(marks.classes)),
        *(f"{day(it.opened)} {it.title.get(lang, '')}".strip() for it in marks.classes),
        *(say("score", title=it.title, of=it.of) for it in marks.outside),
    ]  # fmt: skip
    rows: Table = [
        [it.name, it.number, *it.exported_scores(marks.assignments, now)]
        + [it.score, it.missed, sum(it.attended), *map(int, it.attended)]
        + [column.marks.get(it.id) for column in marks.outside]
        for it in marks.students
    ]
    return [header, *rows]
