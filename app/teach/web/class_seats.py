"""Personal links, with which a student takes a seat to another device."""

from typing import Annotated

from fastapi import APIRouter, Path, Request, Response

from app.sim.errors import Refused
from app.teach.classes.registry import seat_cookie
from app.teach.classes.session import Session
from app.teach.courses.course import find_course
from app.teach.web.class_access import AClass, AStudent, Owned, SomeClasses, private_json, set_cookie
from app.teach.web.class_lead_link import PrivateLink, with_qr_code
from app.teach.web.course_access import known_student, the_database
from app.teach.web.course_students import personal_link
from app.teach.web.identity import PersonalProof, check_same_seat
from app.visitors import address, prefix, public_address
from app.web.dependencies import AHub

router = APIRouter(prefix="/api", tags=["classes"])


def _personal_link(request: Request, session: Session, proof: str) -> PrivateLink:
    return with_qr_code(f"{public_address(request)}/class/{session.id}#seat={proof}")


@router.get("/seats")
async def joined_classes(request: Request, classes: SomeClasses) -> Response:
    """List the classes that this browser has joined, the latest first: `[{url, title, opened, ended}…]`.
    Those of a course are left to the course's page."""
    joined = [it for it in await classes.joined_by(request.cookies) if not it.class_facts.course]
    return private_json([
        {"url": f"{prefix(request)}/class/{facts.id}", "title": facts.title, "opened": facts.opened}
        | {"ended": it.ended}
        for it in joined
        for facts in [it.class_facts]
    ])  # fmt: skip


@router.post("/classes/{id}/seat/link")
async def own_seat_link(request: Request, session: AClass, _: AStudent) -> PrivateLink:
    """For a student: gives the personal link to the student's seat, with its picture (`qr`). In a
    course it is the course's link, which leads on to this class."""
    if session.class_facts.course:
        course = await find_course(the_database(request), session.class_facts.course)
        if token := (await known_student(request, course))[1]:
            return with_qr_code(personal_link(request, course, token).replace("#", f"?class={session.id}#"))
    return _personal_link(request, session, request.cookies[seat_cookie(session.id)])


@router.post("/classes/{id}/students/{person}/link", status_code=201)
async def new_seat_link(
    request: Request, session: Owned, classes: SomeClasses, person: Annotated[str, Path(max_length=20)]
) -> PrivateLink:
    """For the lead: makes a personal link for a student who has lost the seat. It replaces the link that the
    lead made for this student before."""
    return _personal_link(request, session, await classes.relink(session, person))


@router.post("/classes/{id}/seat", status_code=204)
async def take_seat(
    proof: PersonalProof, session: AClass, classes: SomeClasses, hub: AHub, request: Request
) -> Response:
    """Exchange the token of a personal link for the seat's cookie."""
    if not (person := classes.student_with(session, proof.token)):
        hub.count_wrong_token(address(request))
        raise Refused("class-seat-link")
    if not proof.replace:
        await check_same_seat(request, session, person)
    response = Response(status_code=204)
    set_cookie(request, response, seat_cookie(session.id), proof.token, classes.days(session))
    return response
