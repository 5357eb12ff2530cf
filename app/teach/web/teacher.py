"""The one private link that opens a teacher's courses, classes and plans. See docs/reference/courses.md."""

from collections.abc import Collection
from typing import Annotated, Any

from fastapi import APIRouter, BackgroundTasks, Request, Response
from pydantic import Field

from app.sim.errors import Refused
from app.storage.database import Database, keep
from app.teach.classes.plans import Plans
from app.teach.classes.registry import Classes, assistant_cookie, lead_cookie, teacher_cookie
from app.teach.courses import teachers
from app.teach.courses.course import Course, courses_of_teacher, courses_with_ids, new_token
from app.teach.courses.students import count_people
from app.teach.courses.teachers import OWN_PLAN, Teacher
from app.teach.web.class_access import SomeClasses, delete_cookie, private_json, the_classes
from app.teach.web.class_lead_link import PrivateLink, with_qr_code
from app.teach.web.classes import Token, describe_class
from app.teach.web.course_access import (
    ADatabase,
    ATeacher,
    Now,
    become_teacher,
    course_days,
    forget_teacher,
    ids_in_cookies,
    known_teacher,
    plan_id,
    remember,
    role_in,
    teacher_and_token,
    the_database,
)
from app.teach.web.identity import PersonalProof, check_same_teacher
from app.visitors import address, public_address
from app.web.dependencies import AHub, Strict, the_hub

router = APIRouter(prefix="/api/teacher", tags=["courses"])


class OwnClass(Strict):
    id: Annotated[str, Field(max_length=20)]
    token: Annotated[Token, Field(description="Of its private link, unless this browser leads it.")] = ""


class OwnItems(Strict):
    classes: Annotated[tuple[OwnClass, ...], Field(max_length=200)] = ()
    plans: Annotated[tuple[Token, ...], Field(max_length=200, description="The keys of their links.")] = ()


def _link(request: Request, token: str) -> PrivateLink:
    return with_qr_code(f"{public_address(request)}/teach#key={token}")


async def teacher_or_new(request: Request, response: Response, now: int) -> tuple[Teacher, str]:
    """Return this browser's teacher and token."""
    teacher, token = await teacher_and_token(request)
    if teacher:
        return teacher, token
    the_hub(request).check_new_room(address(request), "teaching")
    return await new_teacher(request, response, now)


async def new_teacher(request: Request, response: Response, now: int) -> tuple[Teacher, str]:
    """Make this browser a teacher's, who gets the classes that it leads. Return the teacher and the token."""
    db, token = the_database(request), new_token()
    led = await the_classes(request).led_by(request.cookies)
    teacher = teachers.add_teacher(db, token, now)
    for it in led:
        teachers.add_item(db, teacher.id, "class", it.class_facts.id)
    await keep(db, db.last_write)
    await become_teacher(request, response, token)
    return teacher, token


async def hang_up_leads(classes: Classes, ids: Collection[str]) -> None:
    """Make the pages that lead these classes on this server prove again that they may."""
    for session in [it for it in classes.sessions.values() if it.id in ids]:
        await session.hang_up()


@router.get("")
async def teacher_home(request: Request, db: ADatabase, classes: SomeClasses, now: Now) -> Response:
    """List what this browser teaches, `{known, saved, course_days, plan_days, courses, classes, plans}`.
    `known` says whether it has a teacher's link. The days are the server's settings, or null. A class that is
    not `added` to that link is led by this browser alone."""
    teacher, token = await teacher_and_token(request)
    own = await courses_of_teacher(db, teacher.id) if teacher else []
    assisted = await courses_with_ids(db, ids_in_cookies(request, assistant_cookie("")))
    courses = [await _describe_course(request, db, it, now) for it in dict.fromkeys([*own, *assisted])]
    added = await teachers.class_ids_of(db, teacher.id) if teacher else []
    plans = await teachers.plans_of(db, teacher.id) if teacher else {}
    response = private_json({
        "known": teacher is not None,
        "saved": bool(teacher and teacher.saved),
        "course_days": course_days(request),
        "plan_days": the_hub(request).settings.plan_days,
        "courses": [it for it in courses if it["role"]],
        "classes": [
            describe_class(request, it).model_dump()
            | {"course": it.class_facts.course, "added": it.class_facts.id in added}
            for it in await classes.led_by(request.cookies, added)
        ],
        "plans": [{"key": OWN_PLAN + id, "title": title} for id, title in plans.items()],
    })  # fmt: skip
    if teacher:
        teachers.mark_used(db, teacher.id, now)
        await become_teacher(request, response, token)
    return response


async def _describe_course(request: Request, db: Database, course: Course, now: int) -> dict[str, Any]:
    return course.describe(now, course_days(request)) | {
        "students": await count_people(db, course.id),
        "role": await role_in(request, course),
    }


@router.post("")
async def teacher_link(request: Request, response: Response, now: Now) -> PrivateLink:
    """Give this browser's private link, and make one if it has none."""
    _, token = await teacher_or_new(request, response, now)
    return _link(request, token)


@router.post("/saved", status_code=204)
async def confirm_teacher_link(db: ADatabase, teacher: ATeacher) -> None:
    """Note that the teacher has put the link away safely, so that pages stop asking for that."""
    await keep(db, teachers.mark_saved(db, teacher.id))


@router.post("/enter", status_code=204)
async def enter_as_teacher(
    proof: PersonalProof, db: ADatabase, hub: AHub, request: Request, response: Response
) -> None:
    """Exchange the token of a teacher's link for its cookie."""
    teacher = await teachers.teacher_with(db, proof.token)
    if teacher is None:
        hub.count_wrong_token(address(request))
        raise Refused("teacher-link")
    if not proof.replace:
        await check_same_teacher(request, proof.token)
    teachers.mark_saved(db, teacher.id)  # whoever opens the link has it
    await become_teacher(request, response, proof.token)


@router.post("/leave", status_code=204)
async def leave_as_teacher(request: Request, response: Response, db: ADatabase) -> None:
    """Make this browser forget the teacher's link with its classes, and the links of assistants."""
    teacher = await known_teacher(request)
    classes = await teachers.class_ids_of(db, teacher.id) if teacher else []
    assisted = ids_in_cookies(request, assistant_cookie(""))
    await forget_teacher(request, response)
    for name in (*map(lead_cookie, classes), *map(assistant_cookie, assisted)):
        if name in request.cookies:
            delete_cookie(request, response, name)


@router.post("/link", status_code=201)
async def new_teacher_link(
    request: Request, response: Response, db: ADatabase, teacher: ATeacher, after: BackgroundTasks
) -> PrivateLink:
    """Replace the teacher's link. The old one ends on every other device."""
    token, ids = new_token(), await teachers.class_ids_of(db, teacher.id)
    await forget_teacher(request, response)  # while its token still opens something
    await keep(db, teachers.replace_token(db, teacher.id, token))
    remember(request, response, teacher_cookie(token), token)
    after.add_task(hang_up_leads, the_classes(request), ids)
    return _link(request, token)


@router.post("/items", status_code=204)
async def add_teacher_items(
    items: OwnItems, request: Request, response: Response, db: ADatabase, classes: SomeClasses, now: Now
) -> None:
    """Add existing classes and plans to the teacher's link, which is made if need be. Their own links
    stay."""
    tokens = {lead_cookie(it.id): it.token for it in items.classes if it.token}
    led = {it.class_facts.id for it in await classes.led_by(request.cookies | tokens)}
    if any(it.id not in led for it in items.classes):
        the_hub(request).count_wrong_token(address(request))
        raise Refused("class-lead")
    plans = [await plan_id(request, key) for key in items.plans]
    for id in plans:
        await Plans(db).find_by_id(id)
    teacher, _ = await teacher_or_new(request, response, now)
    for it in items.classes:
        teachers.add_item(db, teacher.id, "class", it.id)
    for id in plans:
        teachers.add_item(db, teacher.id, "plan", id)
    await keep(db, db.last_write)
