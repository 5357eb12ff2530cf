"""Columns for marks from elsewhere, such as a paper exam."""

from typing import Annotated

from fastapi import APIRouter, Depends, Request, Response
from pydantic import Base64Bytes, Field

from app.jobs.queue import compute
from app.rendering.language import code_page
from app.sim.errors import Refused
from app.storage.database import Database, keep
from app.teach.courses.course import Course, new_id, read_title
from app.teach.courses.mark_sheets import read_mark_sheet
from app.teach.courses.outside_marks import (
    MAX_COLUMNS,
    MAX_POINTS,
    OutsideColumn,
    columns_of,
    delete_column,
    find_column,
    store_column,
    store_marks,
)
from app.teach.courses.students import MAX_STUDENTS, students_of
from app.teach.web.class_access import private_json
from app.teach.web.course_access import ADatabase, Id, Now, Taught
from app.teach.web.courses import Title
from app.web.dependencies import Strict

router = APIRouter(prefix="/api/courses/{id}", tags=["courses"])


class ColumnOfMarks(Strict):
    title: Title
    of: Annotated[float, Field(ge=0.01, le=MAX_POINTS)]
    marks: Annotated[
        dict[str, float | None],
        Field(max_length=MAX_STUDENTS, description="By student. Null removes a mark; the others stay."),
    ] = Field(default_factory=dict)


class MarksUpload(Strict):
    text: str = ""
    data: Annotated[Base64Bytes, Field(description="A CSV, XLSX, XLS or ODS file in base64.")] = b""


async def the_column(db: ADatabase, course: Taught, column: Id) -> OutsideColumn:
    return await find_column(db, course.id, column)


AColumn = Annotated[OutsideColumn, Depends(the_column)]


async def _store(db: Database, course: Course, before: OutsideColumn, asked: ColumnOfMarks, now: int) -> None:
    column = OutsideColumn(before.id, read_title(asked.title), asked.of)
    names = {it.id: it.name for it in await students_of(db, course.id)}
    if not asked.marks.keys() <= names.keys():
        raise Refused("unknown-student")
    for student, points in (before.marks | asked.marks).items():
        if points is not None and not 0 <= points <= asked.of:
            raise Refused(
                "marks-range", name=names.get(student, ""), points=f"{points:g}", of=f"{asked.of:g}"
            )
    store_column(db, course.id, column, now)
    store_marks(db, course.id, column.id, asked.marks)
    await keep(db, db.last_write)


@router.post("/columns", status_code=201)
async def make_column(asked: ColumnOfMarks, db: ADatabase, course: Taught, now: Now) -> dict[str, str]:
    """For the teacher: adds a column for marks from elsewhere to the table, and gives its `id`."""
    if len(await columns_of(db, course.id)) >= MAX_COLUMNS:
        raise Refused("marks-columns", limit=MAX_COLUMNS)
    column = OutsideColumn(new_id(), "", 0)
    await _store(db, course, column, asked, now)
    return {"id": column.id}


@router.post("/columns/{column}", status_code=204)
async def change_column(asked: ColumnOfMarks, db: ADatabase, course: Taught, it: AColumn, now: Now) -> None:
    """For the teacher: changes such a column, and the marks of the students who are named."""
    await _store(db, course, it, asked, now)


@router.delete("/columns/{column}", status_code=204)
async def remove_column(db: ADatabase, course: Taught, it: AColumn) -> None:
    """For the teacher: deletes such a column with its marks."""
    await keep(db, delete_column(db, course.id, it.id))


@router.post("/mark-sheet")
async def read_marks(upload: MarksUpload, request: Request, db: ADatabase, course: Taught) -> Response:
    """For the teacher: finds students and their marks in a sheet, and stores nothing. The answer is
    `{columns: [{heading, marks}…], unmatched, unmatched_count}`."""
    students = await students_of(db, course.id)
    source = upload.data or upload.text
    return private_json(await compute(request, read_mark_sheet, source, students, code_page(request)))
