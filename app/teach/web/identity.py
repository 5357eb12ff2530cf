"""Whether a link would replace the student or teacher that a browser is signed in as.

Each check raises Refused with both names. The page then asks (static/js/teach/entering.js).
"""

from typing import Annotated

from fastapi import Request
from pydantic import Field

from app.rendering.language import language
from app.sim.errors import Refused
from app.teach.classes.session import Session
from app.teach.courses import teachers
from app.teach.courses.course import Course, courses_of_teacher, find_course
from app.teach.courses.seats import seats_of
from app.teach.courses.students import Student
from app.teach.web.class_access import the_classes
from app.teach.web.classes import Proof
from app.teach.web.course_access import known_student, known_teacher, the_database

MayReplace = Annotated[
    bool, Field(description="With false, it is refused (409) if the browser is signed in as somebody else.")
]


class PersonalProof(Proof):
    replace: MayReplace = True


async def check_same_student(request: Request, course: Course, student: Student) -> None:
    current, _ = await known_student(request, course)
    if current and current.id != student.id:
        names = [it.name for it in (current, student)]
        if current.name == student.name:
            names = [f"{it.name} {it.number or it.email}".strip() for it in (current, student)]
        raise Refused("other-student", current=names[0], other=names[1])


async def check_same_seat(request: Request, session: Session, person: str) -> None:
    """In a course's class, a browser without a seat may still be one of the course's students."""
    db, people = the_database(request), session.state.people
    if current := the_classes(request).student_of(session, request.cookies):
        if current != person:
            raise Refused("other-student", current=people[current].name, other=people[person].name)
    elif course := session.class_facts.course:
        student, _ = await known_student(request, await find_course(db, course))
        seats = await seats_of(db, course, student.id) if student else []
        if student and not any(it.class_id == session.id and it.person == person for it in seats):
            raise Refused("other-student", current=student.name, other=people[person].name)


async def check_same_teacher(request: Request, token: str) -> None:
    """Teachers have no names, so each is called by what the link opens. An empty link is simply replaced."""
    current, other = await known_teacher(request), await teachers.teacher_with(the_database(request), token)
    if current and other and current.id != other.id and (title := await _first_title(request, current.id)):
        other_title = await _first_title(request, other.id) or Refused("teacher-without-course")
        raise Refused("other-teacher", current=title, other=other_title, saved=bool(current.saved))


async def _first_title(request: Request, teacher: str) -> str:
    """Return the title of one of a teacher's courses, plans or classes, or "" if there are none."""
    db = the_database(request)
    if courses := await courses_of_teacher(db, teacher):
        return courses[0].title
    titles = list((await teachers.plans_of(db, teacher)).values())
    if not titles:
        led = await the_classes(request).led_by({}, await teachers.class_ids_of(db, teacher))
        titles = [it.class_facts.title for it in led]
    return next((it.get(language(request)) or max(it.values(), default="") or "…" for it in titles), "")
