"""Keeps a class's students out of a teacher's own lesson until the class has answered its questions.

An uploaded lesson is protected by its name, which students get only after the class. A lesson of the
operator's folder is listed, so its routes refuse the browsers that have a seat in the class.
"""

import asyncio

from fastapi import Request

from app.learn.lessons.shelf import Shelf
from app.sim.errors import Refused
from app.teach.classes.plan import LessonPart
from app.teach.classes.position import locate
from app.teach.classes.registry import lead_cookie
from app.teach.classes.state import ClassState
from app.teach.courses.reports import state_of
from app.teach.lecture.screens import unfold
from app.visitors import SEAT_COOKIE

MAX_SEATS = 20
"""Only a browser's latest seats are looked up."""


async def refuse_students_ahead(request: Request, name: str) -> None:
    """Raise Refused if the visitor has a seat in a class that has yet to vote in this lesson."""
    services, cookies = request.app.state, request.cookies
    seats = [it.removeprefix(SEAT_COOKIE) for it in cookies if it.startswith(SEAT_COOKIE)][-MAX_SEATS:]
    for id in (it for it in seats if it.isalnum() and lead_cookie(it) not in cookies):
        state = await state_of(services.database, services.classes, id)
        is_held = state and not state.ended and name in state.lessons
        if state and is_held and await asyncio.to_thread(_has_vote_ahead, state, name, services.lessons):
            raise Refused("lesson-in-class")


def _has_vote_ahead(state: ClassState, name: str, shelf: Shelf) -> bool:
    numbers = [n for n, it in enumerate(state.parts) if isinstance(it, LessonPart) and it.lesson == name]
    at = locate(unfold(state.parts, shelf), state, None)
    return any(it.kind == "vote" and it.part in numbers and not it.is_hidden for it in (at.screen, *at.later))
