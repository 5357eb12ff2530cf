"""A course for its teacher and assistants: making, changing and deleting it, and its classes."""

import asyncio
from typing import Annotated, Any

import msgspec
from fastapi import APIRouter, BackgroundTasks, Request, Response
from msgspec.structs import replace
from pydantic import Field

from app.learn.web.shelf import AShelf
from app.rooms.quotas import COURSES
from app.sim.errors import Refused
from app.storage.database import Database, keep
from app.teach.classes.registry import assistant_cookie
from app.teach.courses.assignments import LATE_DAYS, Assignment, assignments_of, extensions_of, latest_date
from app.teach.courses.attempts import count_begun
from app.teach.courses.course import (
    add_course,
    change_course,
    check_end,
    new_course,
    new_token,
    read_title,
    set_assistant_token,
)
from app.teach.courses.deleting import delete_course
from app.teach.courses.seats import adopt_class, classes_of, count_present
from app.teach.courses.students import count_students, mark_joined, student_with
from app.teach.web.class_access import SomeClasses, private_json
from app.teach.web.class_lead_link import PrivateLink, with_qr_code
from app.teach.web.course_access import (
    ACourse,
    ADatabase,
    Now,
    Staffed,
    Taught,
    become_student,
    course_days,
    is_assistant_token,
    remember,
    role_in,
)
from app.teach.web.identity import PersonalProof, check_same_student
from app.teach.web.teacher import hang_up_leads, teacher_or_new
from app.visitors import address, prefix, public_address
from app.web.dependencies import LAST, AHub, Strict, admit

router = APIRouter(prefix="/api/courses", tags=["courses"])
Title = Annotated[str, Field(max_length=200)]
Time = Annotated[int, Field(ge=0, le=LAST, description="Milliseconds since 1970.")]


class NewCourse(Strict):
    title: Title
    ends: Time


class MadeCourse(Strict):
    id: str
    code: str
    url: str


class CourseChange(Strict):
    title: Title | None = None
    ends: Time | None = None
    locked: Annotated[bool | None, Field(description="Whether only personal links let students in.")] = None


class AddedClass(Strict):
    id: Annotated[str, Field(max_length=20)]


@router.post("", status_code=201)
async def make_course(
    new: NewCourse, request: Request, response: Response, db: ADatabase, hub: AHub, now: Now
) -> MadeCourse:
    """Make a course. A browser without a teacher's link gets one."""
    title = read_title(new.title)
    check_end(new.ends, now)
    hub.check_new_room(address(request), "teaching")
    admission = await admit(request, COURSES)
    teacher, _ = await teacher_or_new(request, response, now)
    course = await new_course(db, teacher.id, title, new.ends)
    admission.record(db, course.id)
    await keep(db, add_course(db, course))
    return MadeCourse(id=course.id, code=course.code, url=f"{prefix(request)}/course/{course.id}")


@router.get("/{id}")
async def get_course(request: Request, db: ADatabase, course: Staffed, shelf: AShelf, now: Now) -> Response:
    """For the teacher and assistants: gives the course with its assignments and classes."""
    assignments, begun = await assignments_of(db, course.id), await count_begun(db, course.id)
    extensions = await extensions_of(db, course.id)

    def describe(it: Assignment) -> dict[str, Any]:
        own = {student: due for (student, id), due in extensions.items() if id == it.id}
        return it.describe(shelf.folder) | {"begun": begun.get(it.id, 0), "extensions": own}

    return private_json(course.describe(now, course_days(request)) | {
        "role": await role_in(request, course),
        "join": with_qr_code(f"{public_address(request)}/course/{course.id}").model_dump(),
        "has_assistants": bool(course.assistant),
        "assignments": await asyncio.to_thread(lambda: list(map(describe, assignments))),
        "classes": await _describe_classes(request, db, course.id, now),
    })  # fmt: skip


async def _describe_classes(request: Request, db: Database, course: str, now: int) -> list[dict[str, Any]]:
    present = await count_present(db, course)
    return [
        msgspec.structs.asdict(it)
        | {"url": f"{prefix(request)}/class/{it.id}/lead", "present": present.get(it.id, 0)}
        for it in await classes_of(db, course, now)
    ]


@router.post("/{id}", status_code=204)
async def edit_course(change: CourseChange, db: ADatabase, course: Taught, now: Now) -> None:
    """For the teacher: changes the title or the end, or locks the course against newcomers."""
    if change.title is not None:
        course = replace(course, title=read_title(change.title))
    if change.locked is not None:
        course = replace(course, locked=int(change.locked))
    if change.ends is not None and change.ends != course.ends:
        check_end(change.ends, now)
        course = replace(course, ends=change.ends)
        dates = [it.due for it in await assignments_of(db, course.id)]
        if max([0, *dates, *(await extensions_of(db, course.id)).values()]) > latest_date(course):
            raise Refused("course-due-late", days=LATE_DAYS)
    await keep(db, change_course(db, course))


@router.delete("/{id}", status_code=204)
async def remove_course(db: ADatabase, course: Taught, classes: SomeClasses) -> None:
    """For the teacher: deletes the course with its students, marks and classes, for good."""
    await delete_course(db, classes, course.id)


@router.post("/{id}/assistants", status_code=201)
async def new_assistant_link(
    request: Request, db: ADatabase, course: Taught, classes: SomeClasses, after: BackgroundTasks, now: Now
) -> PrivateLink:
    """For the teacher: makes the link with which assistants lead classes and read marks. The old one ends."""
    token = new_token()
    await keep(db, set_assistant_token(db, course, token))
    if course.assistant:
        after.add_task(hang_up_leads, classes, [it.id for it in await classes_of(db, course.id, now)])
    return with_qr_code(f"{public_address(request)}/course/{course.id}/lead#assistant={token}")


@router.delete("/{id}/assistants", status_code=204)
async def end_assistant_link(db: ADatabase, course: Taught, classes: SomeClasses, now: Now) -> None:
    """For the teacher: ends the assistants' link."""
    await keep(db, set_assistant_token(db, course, ""))
    await hang_up_leads(classes, [it.id for it in await classes_of(db, course.id, now)])


@router.post("/{id}/enter")
async def enter_course(
    proof: PersonalProof,
    request: Request,
    response: Response,
    db: ADatabase,
    course: ACourse,
    hub: AHub,
    now: Now,
) -> dict[str, str]:
    """Exchange the token of an assistant's or a student's link for its cookie, and give the `role`."""
    if is_assistant_token(course, proof.token):
        remember(request, response, assistant_cookie(course.id), proof.token)
        return {"role": "assistant"}
    student = await student_with(db, course.id, proof.token)
    if student is None:
        hub.count_wrong_token(address(request))
        raise Refused("course-link")
    if not proof.replace:
        await check_same_student(request, course, student)
    await keep(db, mark_joined(db, course.id, student.id, now))
    await become_student(request, response, course.id, proof.token)
    return {"role": "student"}


@router.post("/{id}/classes", status_code=204)
async def add_class(
    added: AddedClass, request: Request, db: ADatabase, course: Taught, classes: SomeClasses
) -> None:
    """For the teacher: moves a class that this browser leads into the course. Its seats become students."""
    await classes.locate(added.id)
    if await classes.role_of(classes.get(added.id), request.cookies) != "teacher":
        raise Refused("class-lead")
    students = await count_students(db, course.id)
    session = classes.get(added.id)
    if session.class_facts.course not in ("", course.id):
        raise Refused("course-other")
    session.check_storable()
    if not session.class_facts.course:
        adopt_class(classes, session, course, students)
    await session.keep()
