"""What the lead takes away of a class, and its end."""

import asyncio
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import Annotated, Any

from fastapi import APIRouter, Depends, Query, Request, Response

from app.learn.web.shelf import AShelf
from app.rendering.language import language
from app.sim.errors import Refused
from app.storage.database import NotKept, Unavailable
from app.teach.classes.export import Table, answers_csv, answers_table, as_json, students_csv, students_table
from app.teach.classes.registry import lead_cookie
from app.teach.classes.session import Session
from app.teach.classes.state import ClassState
from app.teach.classes.workbook import workbook
from app.teach.courses.agenda import due_after
from app.teach.web.class_access import AClass, Led, Owned, SomeClasses, delete_cookie, private_json
from app.teach.web.class_plan import challenge_ids
from app.teach.web.course_access import ADatabase, Now
from app.texts import full_catalogue

router = APIRouter(prefix="/api", tags=["classes"])
XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
ReadersZone = Annotated[
    str, Query(max_length=60, description="Such as `Europe/Berlin`. If it is unknown, `ahead` counts.")
]


def download(name: str) -> dict[str, str]:
    return {"Cache-Control": "no-store", "Content-Disposition": f'attachment; filename="{name}"'}


async def _stored_state(session: Session) -> ClassState:
    """Return the class as it would come back after a restart, with the attendance until now. What cannot be
    stored is exported all the same: the download may be its only copy."""
    session.record_attendance()
    state = session.state
    with suppress(NotKept, Unavailable):
        await session.keep()
    return state


async def _challenges(session: Led, shelf: AShelf) -> list[str]:
    """Return the challenges of the score. A class whose lesson is gone can still be exported."""
    with suppress(Refused):
        return await asyncio.to_thread(challenge_ids, session.state, shelf)
    return []


Challenges = Annotated[list[str], Depends(_challenges)]


@router.get("/classes/{id}/answers.csv")
async def answers(request: Request, session: Led) -> Response:
    """For the lead: gives the answers, the attendance and the written questions, in the language of the
    browser or of `?lang=`."""
    state = await _stored_state(session)
    text = await asyncio.to_thread(answers_csv, state, language(request))
    return Response(text, 200, download(f"class-{session.id}.csv"), "text/csv; charset=utf-8")


@router.get("/classes/{id}/students.csv")
async def students(request: Request, session: Led, challenges: Challenges) -> Response:
    """For the lead: gives one row a student, with when they came and went, the challenge they met, how much
    they answered, how much of it was right, their last answer to each question, and their score."""
    state = await _stored_state(session)
    text = await asyncio.to_thread(students_csv, state, language(request), challenges)
    return Response(text, 200, download(f"students-{session.id}.csv"), "text/csv; charset=utf-8")


@router.get("/classes/{id}/class.xlsx")
async def tables(
    request: Request,
    session: Led,
    challenges: Challenges,
    ahead: Annotated[int, Query(ge=-1440, le=1440)] = 0,
    zone: ReadersZone = "",
) -> Response:
    """For the lead: gives both tables as sheets of one file. Its times are in `zone`, or else `ahead`
    minutes ahead of UTC."""
    lang, state = language(request), await _stored_state(session)
    makers: dict[str, Callable[..., Table]] = {
        "students": partial(students_table, challenges=challenges),
        "answers": answers_table,
    }
    sheets = {name: await asyncio.to_thread(make, state, lang) for name, make in makers.items()}
    texts = full_catalogue(lang)
    named = {texts[f"class.sheet.{name}"]: table for name, table in sheets.items()}
    data = await asyncio.to_thread(workbook, named, ahead, session.class_facts.opened, zone)
    return Response(data, 200, download(f"class-{session.id}.xlsx"), XLSX)


@router.get("/classes/{id}/answers.json")
async def answers_json(session: Led, response: Response, challenges: Challenges) -> dict[str, Any]:
    """For the lead: gives the same for programs,
    `{id, title, room, attendance, questions, written, homework, full_score}`."""
    response.headers.update(download(f"class-{session.id}.json"))
    about = {"id": session.id, "title": session.class_facts.title, "room": session.class_facts.room}
    return about | await asyncio.to_thread(as_json, await _stored_state(session), challenges)


@router.post("/classes/{id}/delete", status_code=204)
async def delete(session: Owned, classes: SomeClasses, request: Request) -> Response:
    """For the lead: deletes all of the class, at once and for good."""
    await classes.forget(session)
    response = Response(status_code=204)
    delete_cookie(request, response, lead_cookie(session.id))
    return response


@router.get("/classes/{id}/due")
async def due_after_class(session: AClass, db: ADatabase, now: Now) -> Response:
    """For the wall: gives the `assignments` of the class's week and the course's next open ones, as
    `{title, due, opens}`, and that week's `reading`. Both are empty without a course."""
    return private_json(await due_after(db, session.class_facts.course, session.id, now))
