"""The table of marks, and all that a teacher can take away of a course."""

import asyncio
from contextlib import suppress
from datetime import tzinfo
from typing import Annotated, Any, Literal

import msgspec
from fastapi import APIRouter, Query, Request, Response
from pydantic import Base64Bytes, Field

from app.jobs.queue import compute
from app.learn.lessons.shelf import Shelf
from app.learn.practice.registry import KINDS
from app.learn.practice.text import say
from app.learn.web.shelf import AShelf
from app.rendering.language import code_page, language
from app.sim.errors import Refused
from app.storage.database import Database
from app.teach.classes.csv_text import csv_text
from app.teach.classes.export import Table
from app.teach.classes.homework.report import describe_step
from app.teach.classes.time_zones import zone_or_offset
from app.teach.classes.workbook import workbook
from app.teach.courses.assignments import shipped_item
from app.teach.courses.course import Course
from app.teach.courses.exports import export_course, export_student
from app.teach.courses.identifiers import harmless_identifiers
from app.teach.courses.mark_files import (
    TOTAL,
    Identifier,
    canvas_file,
    columns_in,
    filled_sheet,
    moodle_file,
    total_of,
)
from app.teach.courses.marks import Records, marks_of, records_of
from app.teach.courses.misconceptions import Misconception, misconceptions_of, rule_signs
from app.teach.courses.reports import reports_of
from app.teach.courses.struggles import Struggle, homework_tallies, struggles_of
from app.teach.courses.students import matches_among, students_of
from app.teach.courses.tables import marks_table
from app.teach.web.class_access import SomeClasses, private_json
from app.teach.web.class_results import XLSX, ReadersZone, download
from app.teach.web.course_access import ADatabase, Now, Staffed, Taught, course_days
from app.teach.web.course_students import Column, Named
from app.texts import LANGS, Lang, full_catalogue
from app.web.dependencies import Strict

router = APIRouter(prefix="/api/courses/{id}", tags=["courses"])
LARGE_STANDINGS = 10_000
"""Pairs of a student and a begun task. Beyond them, counting the wrong rules delays the table noticeably."""
Ahead = Annotated[int, Query(ge=-1440, le=1440, description="The reader's minutes ahead of UTC.")]


class MarkFileRequest(Strict):
    to: Literal["canvas", "moodle", "sheet"]
    data: Annotated[Base64Bytes, Field(description="The sheet: CSV, XLSX, XLS or ODS in base64.")] = b""
    column: Annotated[
        str, Field(max_length=20, description="For a sheet: `total`, or an assignment's or a column's id.")
    ] = TOTAL
    into: Annotated[Column | None, Field(description="The sheet's column, from 0. Null adds one.")] = None
    points: Annotated[bool, Field(description="For Moodle: points, instead of marks out of 100.")] = False
    identifier: Annotated[
        Identifier | None,
        Field(description="For Moodle: `email`, `login` or `number`. Null leaves out the fewest students."),
    ] = None


@router.get("/marks")
async def course_marks(
    db: ADatabase, course: Staffed, classes: SomeClasses, shelf: AShelf, now: Now, quick: bool = False
) -> Response:
    """For the teacher and assistants: gives the table, `{assignments, classes, students}`, the students who
    may be the same person (`matches`), the wrong `rules`, and the `struggles` by student. With `quick`, a
    large course's `rules` and `struggles` are null."""
    records, rules, struggles = await records_of(db, course.id, now), None, None
    if not quick or len(records.standings) <= LARGE_STANDINGS:
        signs, reports = await rule_signs(db, course.id), await reports_of(db, classes, course.id)
        rules = await asyncio.to_thread(
            lambda: [_describe_rule(it, shelf) for it in misconceptions_of(records, signs, reports)]
        )
        homework = await homework_tallies(db, course.id)
        struggles = await asyncio.to_thread(
            lambda: _describe_struggles(struggles_of(records, homework, reports), records, shelf)
        )
    table = msgspec.structs.asdict(await asyncio.to_thread(marks_of, records, now))
    return private_json(
        table | {"matches": matches_among(records.students), "rules": rules, "struggles": struggles}
    )


def _describe_struggles(struggles: dict[str, Struggle], records: Records, shelf: Shelf) -> dict[str, Any]:
    """Name what to practise. A lesson that the server no longer has is left out."""
    about: dict[str, dict[str, Any]] = {
        f"assignment:{it.id}": {"title": dict.fromkeys(LANGS, it.title), "address": ""}
        for it in records.assignments
    }
    for topic in {topic for it in struggles.values() for topic in it.topics} - about.keys():
        with suppress(Refused):
            task = shipped_item(topic, shelf.folder).task(shelf.folder)
            about[topic] = {"title": task.title, "address": task.address}
    return {
        id: {
            "wrong": it.wrong,
            "answers": it.answers,
            "practise": [about[t] for t in it.topics if t in about],
        }
        for id, it in struggles.items()
    }


def _describe_rule(it: Misconception, shelf: Shelf) -> dict[str, Any]:
    rule = next(rule for rule in KINDS[it.skill].rules if rule.name == it.rule)
    about = {"name": say(f"{it.skill}.rule.{it.rule}"), "lesson": describe_step(rule.lesson, shelf)}
    return msgspec.structs.asdict(it) | about


async def _table(db: Database, course: Course, lang: Lang, zone: tzinfo, now: int) -> Table:
    records = await records_of(db, course.id, now)
    return await asyncio.to_thread(lambda: marks_table(marks_of(records, now), lang, zone, now))


@router.get("/marks.csv")
async def marks_as_csv(
    request: Request, db: ADatabase, course: Staffed, now: Now, ahead: Ahead = 0, zone: ReadersZone = ""
) -> Response:
    """For the teacher and assistants: gives the table, in the language of the browser or of `?lang=`."""
    table = await _table(db, course, language(request), zone_or_offset(zone, ahead), now)
    rows = (["" if it is None else str(it) for it in row] for row in table)
    text = await asyncio.to_thread(csv_text, rows, harmless_identifiers(await students_of(db, course.id)))
    return Response(text, 200, download(f"marks-{course.code}.csv"), "text/csv; charset=utf-8")


@router.get("/marks.xlsx")
async def marks_as_xlsx(
    request: Request, db: ADatabase, course: Staffed, now: Now, ahead: Ahead = 0, zone: ReadersZone = ""
) -> Response:
    """For the teacher and assistants: gives the same table as a spreadsheet."""
    lang = language(request)
    table = await _table(db, course, lang, zone_or_offset(zone, ahead), now)
    sheets = {full_catalogue(lang)["marks.column.sheet"]: table}
    data = await asyncio.to_thread(workbook, sheets, ahead, now)
    return Response(data, 200, download(f"marks-{course.code}.xlsx"), XLSX)


@router.post("/mark-file")
async def marks_for_platform(
    asked: MarkFileRequest, request: Request, db: ADatabase, course: Staffed, now: Now
) -> Response:
    """For the teacher and assistants: makes a file for Canvas or Moodle, or fills a column of a sheet. The
    answer has the file (`data`, in base64), the students who are `left_out`, and a sheet's `unfilled`
    rows."""
    records, texts = await records_of(db, course.id, now), full_catalogue(language(request))
    marks = await asyncio.to_thread(marks_of, records, now)
    if not (columns := await asyncio.to_thread(columns_in, marks, now)):
        raise Refused("marks-empty")
    if asked.to == "canvas":
        return private_json(await asyncio.to_thread(canvas_file, records.students, columns))
    title = texts[
        "marks.column.percent" if asked.to == "moodle" and not asked.points else "marks.column.score"
    ]
    columns = [msgspec.structs.replace(it, title=title.format(title=it.title, of=it.of)) for it in columns]
    if asked.to == "moodle":
        file = await asyncio.to_thread(moodle_file, records.students, columns, asked.points, asked.identifier)
        return private_json(file)
    columns.append(await asyncio.to_thread(total_of, marks, texts["marks.column.total"], now))
    if not (column := next((it for it in columns if it.id == asked.column), None)):
        raise Refused("unknown-column")
    return private_json(
        await compute(
            request, filled_sheet, asked.data, records.students, column, asked.into, code_page(request)
        )
    )


def _json_file(name: str, data: object) -> Response:
    return Response(msgspec.json.encode(data), 200, download(f"{name}.json"), "application/json")


@router.get("/export")
async def course_export(
    request: Request, db: ADatabase, course: Taught, classes: SomeClasses, now: Now
) -> Response:
    """For the teacher: gives all that is stored of the course and its classes, without secrets."""
    return _json_file(
        f"course-{course.code}", await export_course(db, classes, course, now, course_days(request))
    )


@router.get("/students/{student}/export")
async def student_export(
    db: ADatabase, course: Staffed, it: Named, classes: SomeClasses, now: Now
) -> Response:
    """For the teacher and assistants: gives all that is stored of one student, and nothing of the others."""
    return _json_file(f"student-{it.id}", await export_student(db, classes, course, it, now))
