"""A course for a student: joining it, what is due, and past classes."""

import asyncio
from typing import Annotated, Any

import msgspec
from fastapi import APIRouter, Request, Response
from pydantic import Field

from app.learn.lessons.shelf import Shelf
from app.learn.web.shelf import AShelf
from app.settings import Settings
from app.sim.errors import Refused
from app.storage.database import Database
from app.teach.classes.disclosure import key_of, may_name, reached_parts
from app.teach.classes.plan import LessonPart
from app.teach.classes.registry import seat_cookie
from app.teach.classes.state import ClassState, Question
from app.teach.classes.watched import experiments_of
from app.teach.courses.agenda import agenda_of, calendar_of
from app.teach.courses.course import Course, courses_with_ids
from app.teach.courses.reports import state_of
from app.teach.courses.seats import classes_of, count_present, live_class, seats_of
from app.teach.courses.students import Student, has_roster
from app.teach.lecture.lesson_rooms import explanation_of
from app.teach.lecture.part_rooms import brings_stage
from app.teach.lecture.screens import title_of
from app.teach.web.class_access import SomeClasses, delete_cookie, private_json
from app.teach.web.class_lead_link import PrivateLink, with_qr_code
from app.teach.web.class_plan import reached_slides
from app.teach.web.course_access import (
    ACourse,
    ADatabase,
    Enrolled,
    Id,
    Now,
    Staffed,
    course_days,
    ids_in_cookies,
    known_student,
    remember,
    role_in,
    student_cookie,
)
from app.teach.web.course_joining import Newcomer, join_course
from app.teach.web.course_students import Named, personal_link
from app.visitors import prefix
from app.web.dependencies import Strict

router = APIRouter(prefix="/api/courses", tags=["courses"])


class Enrolment(Strict):
    name: Annotated[str, Field(max_length=200)]
    number: Annotated[str, Field(max_length=200)] = ""
    unique: Annotated[bool, Field(description="Refuse a name or number that is taken.")] = False


@router.get("")
async def own_courses(request: Request, db: ADatabase, shelf: AShelf, now: Now) -> Response:
    """List the courses of which this browser is a student, with the number of `open` tasks, the `next`
    date, and the class that is `live`."""
    found = []
    for course in await courses_with_ids(db, ids_in_cookies(request, student_cookie(""))):
        student, _ = await known_student(request, course)
        if student is not None:
            agenda = await agenda_of(db, course.id, student.id, shelf.folder, now)
            dates = [it["due"] for it in agenda if it["open"] for task in it["tasks"] if not task["closed"]]
            about = {"id": course.id, "title": course.title, "url": f"{prefix(request)}/course/{course.id}"}
            about["live"] = live_class(await classes_of(db, course.id, now))
            found.append(about | {"name": student.name, "open": len(dates), "next": min(dates, default=0)})
    return private_json(found)


async def _page_of(
    request: Request, db: Database, course: Course, it: Student | None, now: int
) -> dict[str, Any]:
    classes = await classes_of(db, course.id, now)
    about = course.describe(now, course_days(request)) | {
        "has_roster": await has_roster(db, course.id),
        "you": it,
    }
    del about["code"]
    if it is None:
        return about | {"live": "", "assignments": [], "classes": []}
    seats = await seats_of(db, course.id, it.id)
    seated, attended = (
        {seat.class_id for seat in seats if seat.is_taken},
        {seat.class_id for seat in seats if seat.attended},
    )
    about |= await calendar_of(db, course.id, now)
    listed = seated | (await count_present(db, course.id)).keys()  # any other class was a rehearsal
    return about | {
        "live": live_class(classes),
        "assignments": await agenda_of(db, course.id, it.id, request.app.state.lessons.folder, now),
        "classes": [
            msgspec.structs.asdict(held)
            | {
                "attended": held.id in attended,
                "url": f"{prefix(request)}/class/{held.id}" * (held.id in seated),
            }
            for held in classes
            if held.ended and held.id in listed
        ],
    }


@router.get("/{id}/me")
async def own_course(request: Request, db: ADatabase, course: ACourse, now: Now) -> Response:
    """Give the course's title, and for a student (`you`) the assignments with their progress, the class that
    is `live`, and past classes."""
    student, token = await known_student(request, course)
    response = private_json(await _page_of(request, db, course, student, now))
    if student is not None:
        remember(request, response, student_cookie(course.id), token)
    return response


@router.get("/{id}/students/{student}")
async def course_of_student(
    request: Request, db: ADatabase, course: Staffed, it: Named, now: Now
) -> Response:
    """For the teacher and assistants: gives what that student's own page has."""
    return private_json(await _page_of(request, db, course, it, now))


@router.post("/{id}/join", status_code=201)
async def enrol_in_course(
    asked: Enrolment, request: Request, response: Response, course: ACourse
) -> dict[str, str]:
    """Make the visitor a new student, and give the `id` and the `name`. A student of the course stays the
    same."""
    student = await join_course(request, response, course, Newcomer(asked.name, asked.number, asked.unique))
    return {"id": student.id, "name": student.name}


@router.post("/{id}/me/link")
async def own_course_link(request: Request, course: ACourse, _: Enrolled) -> PrivateLink:
    """For a student: gives the personal link, with which another device becomes the same student."""
    return with_qr_code(personal_link(request, course, (await known_student(request, course))[1]))


@router.post("/{id}/me/leave", status_code=204)
async def leave_course(
    request: Request, response: Response, db: ADatabase, course: ACourse, now: Now
) -> None:
    """Make this browser forget its student and the student's seats. Nothing is deleted."""
    seats = [seat_cookie(it.id) for it in await classes_of(db, course.id, now)]
    for name in (student_cookie(course.id), *seats):
        if name in request.cookies:
            delete_cookie(request, response, name)


@router.get("/{id}/classes/{held}/review")
async def review_class(
    request: Request, db: ADatabase, course: ACourse, held: Id, classes: SomeClasses, shelf: AShelf, now: Now
) -> Response:
    """For everybody in the course: gives the `slides`, `runs` and `questions` of a class that has ended."""
    if (await known_student(request, course))[0] is None and not await role_in(request, course):
        raise Refused("course-student")
    past = {it.id: it for it in await classes_of(db, course.id, now) if it.ended}
    state = await state_of(db, classes, held) if held in past else None
    if state is None:
        raise Refused("unknown-class", name=held)
    settings, base = request.app.state.settings, prefix(request)
    runs = await asyncio.to_thread(_runs, state, past[held].title, shelf, settings, base)
    questions = await asyncio.to_thread(lambda: [_asked(state, it, shelf, base) for it in state.questions])
    slides = await asyncio.to_thread(reached_slides, state)
    return private_json({"slides": slides, "runs": runs, "questions": questions})


def _asked(state: ClassState, q: Question, shelf: Shelf, base: str) -> dict[str, Any]:
    """Return a question without anybody's answer, and its key if the class saw that. A round of practice
    leads to its skill or level."""
    asked = {name: getattr(q, name) for name in ("kind", "text", "choices", "messages", "words")}
    if q.practice:
        pose = q.practice.pose
        return asked | {"url": f"{base}/practice/" + (f"rules/{pose.level}" if pose.level else pose.skill)}
    key = key_of(state, q, "review", lambda it: explanation_of(state, it, shelf))
    return asked | ({"truth": key.truth, "explanation": key.explanation} if key else {})


def _runs(
    state: ClassState, title: dict[str, str], shelf: Shelf, settings: Settings, base: str
) -> list[dict[str, Any]]:
    """Return the lessons and rooms of the parts that the class came to, then the stories that it has seen to
    their ends. A story that has the title of a room is listed in its stead, with that `room`."""
    runs, rooms = [], state.progress.rooms
    stories = [
        {"title": it["title"], "url": it["link"] and base + it["link"], "isOther": it["isOther"]}
        for it in experiments_of(state)
    ]

    def add_room(number: int, name: dict[str, str]) -> None:
        url = settings.address_of_room(rooms[number])
        if story := next((it for it in stories if it["title"] == name and "room" not in it), None):
            story["room"] = url
        else:
            runs.append({"title": name, "url": url})

    if not state.parts:
        add_room(0, title)
    for number, part in reached_parts(state).items():
        if isinstance(part, LessonPart) and may_name(state, shelf.lesson(part.lesson)):
            url = f"{base}/lessons/{part.lesson}" + f"#{part.first}" * bool(part.first)
            runs.append({"title": title_of(part, shelf), "url": url})
        elif number in rooms and brings_stage(part):
            add_room(number, title_of(part, shelf) or title)
    return runs + stories
