"""What a course's roles forbid in its classes. Routes and the socket both ask here."""

from __future__ import annotations

from app.sim.errors import Refused
from app.teach.classes.events import Assign, Event, Homework, Merge, Remove, Rename
from app.teach.classes.keeping import Role
from app.teach.classes.session import Session

TEACHER_ONLY = (Assign, Homework, Merge, Remove)


def check_role(session: Session, role: Role, event: Event) -> None:
    """Raise Refused if the class's course forbids the event. A student has no `role`."""
    if role == "assistant" and isinstance(event, TEACHER_ONLY):
        raise Refused("course-teacher")
    if not role and session.class_facts.course and isinstance(event, Rename):
        raise Refused("course-own-name")
