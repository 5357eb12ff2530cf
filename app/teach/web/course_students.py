"""A course's students, for its teacher: the roster, personal links, merging and deleting."""

import asyncio
from typing import Annotated

from fastapi import APIRouter, Depends, Request, Response
from pydantic import Base64Bytes, Field

from app.jobs.queue import compute
from app.rendering.language import code_page, language
from app.sim.errors import Refused
from app.storage.database import keep
from app.teach.classes.csv_text import csv_text
from app.teach.courses import students
from app.teach.courses.course import Course
from app.teach.courses.deleting import UNLINK, delete_student, erase_from_classes, note_seats
from app.teach.courses.identifiers import harmless_identifiers
from app.teach.courses.merging import later_answers, note_merge, supersede
from app.teach.courses.platforms import owe_scores
from app.teach.courses.qr_codes import qr_codes
from app.teach.courses.roster import PREVIEW_ROWS, read_roster
from app.teach.courses.roster_columns import Columns
from app.teach.courses.roster_matching import changes_by
from app.teach.courses.seats import course_of_class, set_attendance
from app.teach.courses.sheet_bounds import MAX_COLUMNS
from app.teach.courses.spreadsheets import MAX_ROWS
from app.teach.courses.students import MAX_STUDENTS, Student
from app.teach.web.class_access import SomeClasses, private_json
from app.teach.web.class_lead_link import PrivateLink, with_qr_code
from app.teach.web.class_results import download
from app.teach.web.course_access import ACourse, ADatabase, Id, Now, Staffed, Taught
from app.texts import full_catalogue
from app.visitors import public_address
from app.web.dependencies import Strict

router = APIRouter(prefix="/api/courses/{id}", tags=["courses"])
Column = Annotated[int, Field(ge=0, lt=MAX_COLUMNS)]
StudentId = Annotated[str, Field(max_length=20)]
Typed = Annotated[str, Field(max_length=200)]
QR_BATCH = 200
"""QR codes in one job of the work queue, which limits the time of each."""


class RosterColumns(Strict):
    name: Annotated[list[Column], Field(max_length=4, description="Given name first; from 0.")]
    number: Column | None = None
    email: Column | None = None


class RosterUpload(Strict):
    text: str = ""
    data: Annotated[Base64Bytes, Field(description="A CSV, XLSX, XLS or ODS file in base64.")] = b""
    save: Annotated[bool, Field(description="Without it, the roster is only read.")] = False
    columns: RosterColumns | None = None
    include: Annotated[
        dict[Annotated[int, Field(ge=0)], bool],
        Field(
            max_length=MAX_ROWS, description="By its index in `lines`, whether a row is a student after all."
        ),
    ] = Field(default_factory=dict)


class StudentChange(Strict):
    name: Typed | None = None
    number: Typed | None = None


class Attendance(Strict):
    id: Annotated[str, Field(max_length=20, description="Of the class.")]
    present: bool


class SamePerson(Strict):
    student: StudentId
    into: StudentId


class Merges(Strict):
    pairs: Annotated[list[SamePerson], Field(min_length=1, max_length=MAX_STUDENTS)]


async def the_student(db: ADatabase, course: ACourse, student: Id) -> Student:
    return await students.find_student(db, course.id, student)


Named = Annotated[Student, Depends(the_student)]


def personal_link(request: Request, course: Course, token: str) -> str:
    return f"{public_address(request)}/course/{course.id}#student={token}"


@router.post("/roster")
async def import_roster(upload: RosterUpload, request: Request, db: ADatabase, course: Taught) -> Response:
    """For the teacher: reads a roster. With `save`, it adds the rows that are new and corrects the others.
    Nobody is removed. The answer is `{header, rows, columns, students, skipped, lines}`, where `lines` are
    all rows of the file, each with its `entry` or the `reason` why it is no student, and the `status`
    that the reason rests on."""
    columns = Columns(**upload.columns.model_dump()) if upload.columns else None
    source = upload.data or upload.text
    roster = await compute(request, read_roster, source, columns, upload.include, code_page(request))
    known = await students.students_of(db, course.id)
    changes = await asyncio.to_thread(changes_by, roster.entries, known, roster.set_aside)
    students.check_room_for(len(known) + sum(before is None for before, _ in changes))
    if upload.save:
        for before, after in changes:
            if before != after:
                (students.change_student if before else students.add_student)(db, course.id, after)
        await keep(db, db.last_write)
    found = [
        {"name": it.name, "number": it.number, "is_new": not before, "was": before if before != it else None}
        for before, it in changes
    ]
    body = [it.cells for it in roster.lines if it.reason not in ("title", "heading")]
    about = {
        "header": roster.header,
        "rows": body[:PREVIEW_ROWS],
        "columns": roster.columns,
        "students": found,
    }
    return private_json(about | {"skipped": len(body) - len(found), "lines": roster.lines})


async def _new_links(request: Request, db: ADatabase, course: Taught, now: Now) -> list[dict[str, str]]:
    them = await students.students_of(db, course.id)
    tokens = await students.issue_tokens(db, course.id, them, now)
    if tokens:
        await keep(db, db.last_write)
    urls = {id: personal_link(request, course, token) for id, token in tokens.items()}
    return [{"id": it.id, "name": it.name, "number": it.number, "url": urls[it.id]} for it in them]


@router.post("/links")
async def issue_links(
    request: Request, db: ADatabase, course: Taught, now: Now, qr: bool = False
) -> Response:
    """For the teacher: makes a personal link for every student, `{students: [{id, name, number, url}]}`, with
    `qr` also its picture. A student's last ten links stay valid."""
    links = await _new_links(request, db, course, now)
    for batch in (links[n : n + QR_BATCH] for n in range(0, len(links), QR_BATCH) if qr):
        pictures = await compute(request, qr_codes, [it["url"] for it in batch])
        for link, picture in zip(batch, pictures, strict=True):
            link["qr"] = picture
    return private_json({"students": links})


@router.post("/links.csv")
async def issue_links_as_csv(request: Request, db: ADatabase, course: Taught, now: Now) -> Response:
    """For the teacher: makes the same links, as a table for a mail merge."""
    columns, texts = ("name", "number", "url"), full_catalogue(language(request))
    rows = [[link[it] for it in columns] for link in await _new_links(request, db, course, now)]
    verbatim = harmless_identifiers(await students.students_of(db, course.id))
    text = csv_text([[texts[f"marks.column.{it}"] for it in columns], *rows], verbatim)
    return Response(text, 200, download(f"personal-links-{course.code}.csv"), "text/csv; charset=utf-8")


@router.post("/merges", status_code=204)
async def merge_students(merges: Merges, db: ADatabase, course: Taught) -> None:
    """For the teacher: says of each pair that it is one person. `into` gets the work and the devices of both.
    This is also how somebody who has joined takes a row of the roster."""
    known = {it.id: it for it in await students.students_of(db, course.id)}
    leaving = [pair.student for pair in merges.pairs]
    if len(set(leaving)) < len(leaving) or {pair.into for pair in merges.pairs} & set(leaving):
        raise Refused("class-merge-same")
    if any(id not in known for pair in merges.pairs for id in (pair.student, pair.into)):
        raise Refused("unknown-student")
    for assignment, answers in await later_answers(
        db, course.id, {it.student: it.into for it in merges.pairs}
    ):
        supersede(db, assignment, answers)
    for pair in merges.pairs:
        note_merge(db, course.id, pair.student, pair.into)
        known[pair.into] = students.merge(db, course.id, known[pair.student], known[pair.into])
        owe_scores(db, course.id, student=pair.into)
    await keep(db, db.purge("course_student"))


@router.post("/students/{student}", status_code=204)
async def edit_student(change: StudentChange, db: ADatabase, course: Staffed, it: Named) -> None:
    """For the teacher and assistants: corrects a student's name or number."""
    name = it.name if change.name is None else change.name
    number = it.number if change.number is None else change.number
    await keep(db, students.change_student(db, course.id, students.named(it, name, number)))


@router.post("/students/{student}/attendance", status_code=204)
async def correct_attendance(said: Attendance, db: ADatabase, course: Staffed, it: Named) -> None:
    """For the teacher and assistants: says whether a student was present in a class."""
    if await course_of_class(db, said.id) != course.id:
        raise Refused("unknown-class", name=said.id)
    await keep(db, set_attendance(db, course.id, said.id, it.id, said.present))


@router.post("/students/{student}/link", status_code=201)
async def new_student_link(
    request: Request, db: ADatabase, course: Taught, it: Named, classes: SomeClasses, now: Now
) -> PrivateLink:
    """For the teacher: makes a student's personal link, and ends the student's other links and devices."""
    token = students.replace_tokens(db, course.id, it.id, now)
    note_seats(db, course.id, it.id, UNLINK)
    await keep(db, db.last_write)
    await erase_from_classes(db, classes)
    return with_qr_code(personal_link(request, course, token))


@router.delete("/students/{student}", status_code=204)
async def remove_student(db: ADatabase, course: Taught, it: Named, classes: SomeClasses) -> None:
    """For the teacher: deletes a student with all marks. In classes, answers stay without a name."""
    await delete_student(db, classes, course.id, it.id)
