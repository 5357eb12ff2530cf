"""Keeps a class's students out of a teacher's own lesson until the class has finished it.

An uploaded lesson is protected by its name, which students get only after the class. A lesson of the
operator's folder is listed, so its routes refuse the browsers that have a seat in the class.
"""

import asyncio

from fastapi import Request

from app.sim.errors import Refused
from app.teach.classes.disclosure import has_finished
from app.teach.classes.registry import lead_cookie
from app.teach.courses.reports import state_of
from app.visitors import SEAT_COOKIE

MAX_SEATS = 20
"""Only a browser's latest seats are looked up."""


async def refuse_students_ahead(request: Request, name: str) -> None:
    """Raise Refused if the visitor has a seat in a class that has yet to finish this lesson."""
    services, cookies = request.app.state, request.cookies
    seats = [it.removeprefix(SEAT_COOKIE) for it in cookies if it.startswith(SEAT_COOKIE)][-MAX_SEATS:]
    for id in (it for it in seats if it.isalnum() and lead_cookie(it) not in cookies):
        state = await state_of(services.database, services.classes, id)
        if state and not state.ended and name in state.lessons:
            lesson = await asyncio.to_thread(services.lessons.lesson, name)
            if not has_finished(state, lesson):
                raise Refused("lesson-in-class")
