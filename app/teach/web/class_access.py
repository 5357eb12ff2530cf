"""Who is who in a class: what its routes ask of a request, and the cookies that answer."""

from typing import Annotated

import msgspec
from fastapi import Depends, Request, Response

from app.rendering.language import language
from app.sim.errors import Refused
from app.teach.classes.events import LEAD
from app.teach.classes.keeping import Role
from app.teach.classes.registry import Classes, lead_cookie, seat_cookie
from app.teach.classes.session import Session
from app.teach.lecture.conductor import Conductor
from app.visitors import prefix
from app.web.dependencies import not_kept


def the_classes(request: Request) -> Classes:
    classes: Classes = request.app.state.classes
    return classes


SomeClasses = Annotated[Classes, Depends(the_classes)]


async def the_class(id: str, classes: SomeClasses) -> Session:
    await classes.locate(id)
    return classes.get(id)


AClass = Annotated[Session, Depends(the_class)]


async def the_conductor(request: Request, session: AClass, classes: SomeClasses) -> Conductor:
    return Conductor(session, classes, request.app.state.hub, request.app.state.lessons, language(request))


AConductor = Annotated[Conductor, Depends(the_conductor)]


async def lead_role(request: Request, session: AClass, classes: SomeClasses) -> Role:
    return await classes.role_of(session, request.cookies)


ARole = Annotated[Role, Depends(lead_role)]


async def require_lead(role: ARole, session: AClass, classes: SomeClasses) -> Session:
    if not role:
        raise Refused("class-lead")
    return classes.get(session.id)  # it may have been deleted meanwhile


Led = Annotated[Session, Depends(require_lead)]


async def require_owner(role: ARole, session: Led) -> Session:
    if role != "teacher":
        raise Refused("course-teacher")
    return session


Owned = Annotated[Session, Depends(require_owner)]


def private_json(data: object) -> Response:
    return Response(msgspec.json.encode(data), 200, {"Cache-Control": "no-store"}, "application/json")


def check_named_seat(session: Session, student: str, named: str | None) -> None:
    """Refuse a page that names another seat than the cookie does: the browser has changed hands since."""
    people = session.state.people
    if student and named and not (named in people and (people[named].merged_into or named) == student):
        raise Refused("student-changed", name=people[student].name)


def known_seat(request: Request, session: Session) -> str:
    student = the_classes(request).student_of(session, request.cookies)
    check_named_seat(session, student, request.headers.get("Quorumscope-Seat"))
    return student


def require_student(request: Request, session: AClass) -> str:
    student = known_seat(request, session)
    if not student:
        raise Refused("class-seat")
    return student


AStudent = Annotated[str, Depends(require_student)]


async def acknowledge(session: Session) -> Response:
    """Return the answer to a step of a lecture: 204 when it is stored, 202 while the disk refuses."""
    return Response(status_code=204) if await session.keep_unless_disk_refuses() else not_kept()


def set_cookie(request: Request, response: Response, name: str, value: str, days: float) -> None:
    """Set a cookie that only the server can read, and that browsers send only from our own pages."""
    secure = request.url.scheme == "https"
    age = int((days + 1) * 86_400)
    response.set_cookie(
        name, value, max_age=age, path=prefix(request) or "/", httponly=True, samesite="strict", secure=secure
    )


def delete_cookie(request: Request, response: Response, name: str) -> None:
    response.delete_cookie(name, path=prefix(request) or "/", httponly=True, samesite="strict")


async def assists(request: Request, session: Session) -> bool:
    return await the_classes(request).role_of(session, request.cookies) == "assistant"


async def has_course(request: Request, session: Session) -> bool:
    """Return whether a learning platform tells who should be here."""
    tool = request.app.state.lti
    return tool is not None and any(await tool.keeper.course_of(session.id))


async def sends_scores(request: Request, session: Session) -> bool:
    """Return whether the class was opened from a learning platform, which gets its students' scores."""
    tool = request.app.state.lti
    return tool is not None and await tool.keeper.has_opened(session.id)


def renew_cookies(request: Request, response: Response, session: Session) -> None:
    """Make the visitor's cookies last as long as the class, whose homework the lead may have extended."""
    classes = the_classes(request)
    seat = classes.seat_of(session, request.cookies)
    if seat and session.state.ended:
        name = lead_cookie(session.id) if seat == LEAD else seat_cookie(session.id)
        set_cookie(request, response, name, request.cookies[name], classes.days(session))
