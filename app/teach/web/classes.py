"""Opening a class, and joining it."""

import asyncio
from typing import Annotated, Any, Literal

import msgspec
from fastapi import APIRouter, Depends, Header, Request, Response
from pydantic import Field

from app.jobs.threads import OneAtATime
from app.rendering.language import language
from app.rooms.hub import LIVE, Hub
from app.rooms.room import Room
from app.rooms.shares import holder_of
from app.sim.errors import Refused
from app.teach.classes.events import LEAD, End
from app.teach.classes.images import Images
from app.teach.classes.keeping import ClassSummary
from app.teach.classes.plan import Plan, VoicesPart, read_plan
from app.teach.classes.reduce import check_name_is_free
from app.teach.classes.registry import lead_cookie, seat_cookie
from app.teach.classes.rooms import copy_of, fresh_cluster, is_needed_by_others
from app.teach.courses.seats import begin_in_course
from app.teach.courses.teachers import OWN_PLAN, add_item, class_ids_of
from app.teach.courses.week_plans import plan_named
from app.teach.courses.weeks import find_week, note_class, weeks_of_classes
from app.teach.lecture import lesson_rooms
from app.teach.web import class_plan
from app.teach.web.class_access import (
    AClass,
    Led,
    SomeClasses,
    require_lead,
    set_cookie,
    the_class,
    the_classes,
    the_conductor,
)
from app.teach.web.class_scores import record_final_scores
from app.teach.web.course_access import known_teacher, plan_id, staffed_course, the_database
from app.teach.web.course_joining import (
    Newcomer,
    course_by_code,
    join_class_of_course,
    join_course,
    open_class_of,
)
from app.teach.web.storyboards import plan_left
from app.visitors import address, from_this_machine, prefix, public_address
from app.web.dependencies import AHub, Strict, not_kept, unique_keys

router = APIRouter(prefix="/api", tags=["classes"])
Token = Annotated[str, Field(max_length=200)]


class NewClass(Strict):
    """On a room; or on a lesson or after a plan, which get rooms of their own."""

    room: Annotated[str, Field(max_length=40)] = ""
    lesson: Annotated[str, Field(max_length=60)] = ""
    plan: dict[str, Any] | None = None
    plan_key: Annotated[Token, Field(description="Of the stored plan, whose page then lists the class.")] = ""
    course: Annotated[
        str,
        Field(
            max_length=20, description="In which it is held. The course's links lead it, so it has no token."
        ),
    ] = ""
    week: Annotated[str, Field(max_length=20, description="Of that course: the class follows its plan.")] = ""
    branch: Annotated[
        str, Field(max_length=40, description="Of that room: the class gets a new room with a copy of it.")
    ] = ""
    continues: Annotated[
        str,
        Field(max_length=20, description="A class of this lead's. What it has left comes before the plan."),
    ] = ""
    fresh: Annotated[bool, Field(description="The class gets a new cluster like the live room's.")] = False
    may_copy: Annotated[
        bool,
        Field(
            description="The class gets a copy of `room` if that has a class. In place of the live room it "
            "gets a `fresh` cluster, unless that room has real clients and no class."
        ),
    ] = False


class LedClass(Strict):
    id: str
    code: str
    url: str
    title: dict[str, str]
    opened: Annotated[int, Field(description="Milliseconds since 1970.")]
    students: int
    ended: bool


class MadeClass(Strict):
    id: str
    code: str
    url: str
    token: Annotated[str, Field(description="Leads the class; add it to the url as /lead#lead=TOKEN.")]


class Joining(Strict):
    """By code, or by the class's id, which the QR code and links carry."""

    code: Annotated[str, Field(max_length=20)] = ""
    id: Annotated[str, Field(max_length=20)] = ""
    name: Annotated[str, Field(max_length=100)] = ""
    lang: Literal["en", "zh"] | None = None
    unique: Annotated[bool, Field(description="Refuse a name that is taken, instead of numbering it.")] = (
        False
    )
    number: Annotated[str, Field(max_length=100, description="A student number, for a course.")] = ""


class Seat(Strict):
    id: str
    url: str
    name: str


class Proof(Strict):
    token: Token


async def _plan_of(request: Request, new: NewClass) -> tuple[Plan | None, str]:
    """Return the plan that a new class follows, if any, and the id under which that is stored, or ""."""
    if new.week:
        db = the_database(request)
        name = (await find_week(db, new.course, new.week)).plan
        return await plan_named(db, name), name.partition(OWN_PLAN)[2]
    if new.plan is None:
        return None, ""
    return read_plan(new.plan), new.plan_key and await plan_id(request, new.plan_key)


async def _continued(request: Request, id: str, plan: Plan | None) -> Plan:
    """Return what an earlier class has left, followed by this plan, if there is one."""
    classes = the_classes(request)
    earlier = await the_class(id, classes)
    await require_lead(await classes.role_of(earlier, request.cookies), earlier, classes)
    left = await plan_left(await the_conductor(request, earlier, classes))
    if left is None:
        raise Refused("class-no-rest")
    if plan is None:
        return left
    parts = (*(it for it in left.parts if not isinstance(it, VoicesPart)), *plan.parts)
    return read_plan(msgspec.to_builtins(msgspec.structs.replace(plan, parts=parts)))


async def _room_of(request: Request, hub: Hub, new: NewClass, token: str) -> Room:
    """Return the room for a class without a lesson or a plan. Raises Refused."""
    if new.fresh:
        return fresh_cluster(hub)
    room = await hub.find(new.room)
    trusted = room.id == LIVE and hub.settings.live_loopback_drives and from_this_machine(request)
    if not trusted and not hub.may_drive(room, token, address(request)):
        raise Refused("class-driver")
    is_needed = new.may_copy and is_needed_by_others(room)
    if is_needed and room.id == LIVE and not new.branch:
        return fresh_cluster(hub)
    if new.branch or is_needed:
        return copy_of(hub, room, new.branch or room.tree.current.id)
    return room


@router.post("/classes", status_code=201, response_model=MadeClass, dependencies=[Depends(unique_keys)])
async def open_class(
    new: NewClass,
    hub: AHub,
    classes: SomeClasses,
    request: Request,
    response: Response,
    authorization: Annotated[str, Header(max_length=300)] = "",
) -> MadeClass | Response:
    """Open a class on a `room`, with `Authorization: Bearer TOKEN` of that room, or on a `lesson`, a `plan`
    or a `fresh` cluster, which anybody may do. The answer also sets the lead's cookie, see
    docs/reference/classes.md."""
    hub.check_new_room(address(request), "classes")
    opener = holder_of(address(request))
    classes.check_share(opener)
    teacher = await known_teacher(request)
    course = await staffed_course(request, new.course) if new.course else None
    plan, stored = await _plan_of(request, new)
    week = new.week
    if new.continues:
        plan = await _continued(request, new.continues, plan)
        if course and not week:
            week = (await weeks_of_classes(the_database(request), course.id)).get(new.continues, "")
    if plan is not None:
        shelf = request.app.state.lessons
        await asyncio.to_thread(class_plan.check_plan, plan, shelf)
        await class_plan.check_resources(plan, hub, Images(request.app.state.database), request)
        session, token = await class_plan.open_planned(classes, hub, shelf, plan, plan_id=stored)
    elif new.lesson:
        await asyncio.to_thread(request.app.state.lessons.lesson, new.lesson, True)
        room = await lesson_rooms.room_of(hub, request.app.state.lessons, new.lesson)
        session, token = classes.open(room, new.lesson)
    else:
        room = await _room_of(request, hub, new, authorization.partition(" ")[2].strip())
        session, token = classes.open(room)
    session.opener = opener
    if course:
        begin_in_course(classes, session, course)
        if week:
            note_class(session.keeper.database, session.id, week)
        token = ""
    elif teacher:
        add_item(session.keeper.database, teacher.id, "class", session.id)
    with classes.discarding_on_failure(session):
        kept = await session.keep_unless_disk_refuses()
    session.addresses.add(address(request))
    if token:
        set_cookie(request, response, lead_cookie(session.id), token, classes.days(session))
    made = MadeClass(
        id=session.id, code=session.class_facts.code, url=f"{prefix(request)}/class/{session.id}", token=token
    )
    return made if kept else not_kept(made, response)


@router.get("/classes")
async def led_classes(
    classes: SomeClasses,
    request: Request,
    response: Response,
    authorization: Annotated[str, Header(max_length=300)] = "",
) -> list[LedClass]:
    """List the classes that this browser leads or has led, the latest first. With the key of a plan in
    `Authorization: Bearer KEY`, list only those that were opened from that plan."""
    response.headers["Cache-Control"] = "no-store"
    scheme, _, key = authorization.partition(" ")
    plan = await plan_id(request, key.strip()) if scheme.lower() == "bearer" else None
    teacher = await known_teacher(request)
    added = await class_ids_of(request.app.state.database, teacher.id) if teacher else []
    found = await classes.led_by(request.cookies, added)
    return [describe_class(request, it) for it in found if plan in (None, it.class_facts.plan)]


def describe_class(request: Request, summary: ClassSummary) -> LedClass:
    facts = summary.class_facts
    return LedClass(
        id=facts.id, code=facts.code, url=f"{prefix(request)}/class/{facts.id}/lead", title=facts.title,
        opened=facts.opened, students=summary.students, ended=summary.ended,
    )  # fmt: skip


_list = OneAtATime()
"""Many may ask at once; as many threads would hold up every room."""


@router.get("/classes/lessons")
async def lessons(request: Request) -> list[dict[str, Any]]:
    """List the lessons on which a class can be held: `[{name, title: {en, zh}}…]`."""
    return await _list(lesson_rooms.list_lessons, request.app.state.lessons)


@router.post("/join", status_code=201, response_model=Seat)
async def join(
    joining: Joining, classes: SomeClasses, hub: AHub, request: Request, response: Response
) -> Seat | Response:
    """Give the visitor a seat in the class that has this `code` or `id`, and set the seat's cookie. A visitor
    who already has a seat keeps it. A course's code leads to the class that is being held, or else to the
    course."""
    who, lang, id = address(request), joining.lang or language(request), joining.id
    newcomer = Newcomer(joining.name, joining.number, joining.unique)
    if not id and (course := await course_by_code(request, joining.code)):
        id = await open_class_of(request, course)
        if not id:
            student = await join_course(request, response, course, newcomer)
            return Seat(id=course.id, url=f"{prefix(request)}/course/{course.id}", name=student.name)
    await classes.locate(id, joining.code)
    session = classes.get(id) if id else classes.by_code(joining.code, who)
    if session.class_facts.course:
        person = await join_class_of_course(request, response, session, newcomer, lang)
    elif not (person := classes.student_of(session, request.cookies)):
        if joining.unique:
            check_name_is_free(session.state, joining.name)
        person, token = classes.join(session, joining.name, lang, who)
        set_cookie(request, response, seat_cookie(session.id), f"{person}.{token}", classes.days(session))
    seat = Seat(
        id=session.id, url=f"{prefix(request)}/class/{session.id}", name=session.state.people[person].name
    )
    return seat if await session.keep_unless_disk_refuses() else not_kept(seat, response)


@router.post("/classes/{id}/lead", status_code=204)
async def prove(proof: Proof, session: AClass, classes: SomeClasses, hub: AHub, request: Request) -> Response:
    """Exchange the private link's token for the lead's cookie."""
    if not classes.is_lead_token(session, proof.token):
        hub.count_wrong_token(address(request))
        raise Refused("class-lead")
    response = Response(status_code=204)
    set_cookie(request, response, lead_cookie(session.id), proof.token, classes.days(session))
    return response


@router.post("/classes/{id}/end", status_code=204)
async def end_class(session: Led, request: Request) -> None:
    """For the lead: ends the class, unless it is over."""
    if not session.state.ended:
        session.say(LEAD, End())
        await record_final_scores(session, request.app.state.lessons)
    await session.keep()


@router.get("/classes/{id}/qr.svg")
async def qr(session: AClass, request: Request) -> Response:
    """Draws where to join, for a phone's camera."""
    import segno  # nobody else needs it, and it takes time to load

    url = f"{public_address(request)}/join?id={session.id}"
    svg = segno.make(url, error="m").svg_inline(border=2, dark="#000", light="#fff", omitsize=True)
    headers = {"Cache-Control": "no-store"}
    return Response(
        svg.replace("<svg ", '<svg xmlns="http://www.w3.org/2000/svg" ', 1), 200, headers, "image/svg+xml"
    )
