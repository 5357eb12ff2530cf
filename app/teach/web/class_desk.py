"""What the lead's desk asks for beside its socket: the plan, the challenges, and a student's cluster."""

import asyncio
from typing import Annotated, Any

from fastapi import APIRouter, Request
from pydantic import Field

from app.teach.classes.events import LEAD, PROJECTOR
from app.teach.web import class_plan
from app.teach.web.class_access import Led
from app.web.dependencies import Strict

router = APIRouter(prefix="/api", tags=["classes"])


class WatchedStudent(Strict):
    """A student; none ends it."""

    person: Annotated[str, Field(max_length=20)] = ""
    wall: bool = False


@router.get("/classes/{id}/plan")
async def plan(request: Request, session: Led) -> list[dict[str, Any]]:
    """For the lead: gives the parts of the class's plan, `[{kind, minutes, title, challenges}…]`.
    `challenges` has those of a lesson, with the number of the step."""
    return await asyncio.to_thread(class_plan.outline, session.state.progress.plan, request.app.state.lessons)


@router.get("/classes/{id}/challenges")
async def class_challenges(request: Request, session: Led) -> list[dict[str, Any]]:
    """For the lead: gives the challenges of all lessons of the class, `[{lesson, step, part, title,
    task}…]`."""
    return await asyncio.to_thread(class_plan.challenge_list, session.state, request.app.state.lessons)


@router.post("/classes/{id}/watch", status_code=204)
async def watch(session: Led, watching: WatchedStudent) -> None:
    """For the lead: its own page, or with `wall` the wall, shows what a student (`person`) does in a branch
    of its own, and cannot change it. Without `person`, it shows what everybody sees."""
    session.watch(watching.person, PROJECTOR if watching.wall else LEAD)
