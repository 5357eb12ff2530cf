"""The storyboard of a plan or a class over HTTP, and what a class has left for the next one."""

import asyncio
from typing import Annotated, Any

import msgspec
from fastapi import APIRouter, Depends, Query, Request, Response
from msgspec.structs import replace
from pydantic import Field

from app.jobs.queue import draw
from app.learn.lessons.shelf import Shelf
from app.learn.web.first_picture import find_lesson
from app.learn.web.shelf import AShelf
from app.pictures.picture import Theme
from app.rendering.caching import cached_response
from app.rendering.language import language
from app.sim.errors import Refused
from app.teach.classes.images import Images
from app.teach.classes.plan import (
    MAX_NOTE_CHARS,
    AnyPart,
    ExperimentPart,
    ExplorePart,
    Plan,
    ScenarioPart,
    read_plan,
)
from app.teach.classes.plan_merge import merge_notes
from app.teach.lecture.conductor import Conductor
from app.teach.lecture.screens import unfold
from app.teach.lecture.stills import draw_lesson_screen, draw_own_run, draw_scenario_screen
from app.teach.lecture.storyboard import board_of_part, parts_left, storyboard_of, with_hidden, with_note
from app.teach.web.class_access import AConductor, private_json, require_lead
from app.teach.web.class_plan import check_plan, check_resources
from app.texts import Lang
from app.web.dependencies import AHub, Strict

router = APIRouter(prefix="/api", tags=["classes"])
MAX_DRAFT_PARTS = 10
"""In one request, as in static/js/teach/plans/boards.js."""
Name = Annotated[str, Query(max_length=64)]


class PartEdit(Strict):
    """With `hidden`, `name` is an entry of `hide`, or "" for the part. With `note`, it is a screen's name."""

    part: Annotated[int, Field(ge=0)]
    name: Annotated[str, Field(max_length=200)] = ""
    hidden: bool | None = None
    note: Annotated[str, Field(max_length=MAX_NOTE_CHARS)] | None = None
    was: Annotated[
        str | None,
        Field(max_length=MAX_NOTE_CHARS, description="The note that was edited. A newer one is kept, too."),
    ] = None

    def applied_to(self, plan: Plan, shelf: Shelf) -> Plan:
        """Return the changed plan. Raises Refused, also if it has become too large."""
        if self.part >= len(plan.parts):
            raise Refused("plan-no-part", number=self.part + 1)
        part = plan.parts[self.part]
        if self.hidden is not None:
            part = with_hidden(part, self.name, self.hidden, shelf)
        if self.note is not None:
            stored = part.notes.get(self.name, "").strip()
            was = stored if self.was is None else self.was.strip()
            part = with_note(part, self.name, merge_notes(was, self.note.strip(), stored))
        return read_plan(msgspec.to_builtins(plan.with_part(self.part, part)))


class EditedPlan(Strict):
    plan: dict[str, Any]
    edit: PartEdit | None = None


@router.post("/plans/storyboard")
def plan_storyboard(asked: EditedPlan, shelf: AShelf) -> Response:
    """Return `{plan, parts}`: the `plan` after an optional `edit`, and its parts with their screens. Nothing
    is stored."""
    plan = read_plan(asked.plan)
    check_plan(plan, shelf)
    plan = asked.edit.applied_to(plan, shelf) if asked.edit else plan
    return private_json({"plan": plan, "parts": storyboard_of(plan.parts, unfold(plan.parts, shelf), shelf)})


class DraftParts(Strict):
    parts: Annotated[list[dict[str, Any]], Field(max_length=MAX_DRAFT_PARTS)]


def _plan_of(parts: list[dict[str, Any]]) -> Plan:
    return read_plan({"version": 1, "title": {"en": "-"}, "parts": parts})


@router.post("/plans/parts", include_in_schema=False)
def draft_parts(asked: DraftParts, shelf: AShelf, request: Request) -> Response:
    """For the editor: return each part with its screens, or `{lacks}` for one that is unfinished."""
    plan = _plan_of(asked.parts)
    return private_json([_draft_board(plan, part, shelf, language(request)) for part in plan.parts])


def _draft_board(plan: Plan, part: AnyPart, shelf: Shelf, lang: Lang) -> dict[str, Any]:
    try:
        check_plan(replace(plan, parts=(part,)), shelf)
    except Refused as refused:
        return {"lacks": refused.reasons["what"].message(lang)}
    return board_of_part(part, shelf)


@router.post("/plans/run.svg", include_in_schema=False)
async def own_run(
    given: dict[str, Any], request: Request, shelf: AShelf, hub: AHub, theme: Theme = "light"
) -> Response:
    """Draw the run of a part, which is given as the storyboard's `ownRun`."""
    plan = _plan_of([given])
    [part] = plan.parts
    has_run = given.get("moment") or given.get("toml")
    if not (isinstance(part, ExperimentPart | ExplorePart | ScenarioPart) and has_run):
        raise Refused("class-no-screen", name=given["kind"])
    await asyncio.to_thread(check_plan, plan, shelf)
    await check_resources(plan, hub, Images(request.app.state.database), request)
    data = await draw(request, draw_own_run, part, language(request), theme)
    return Response(data, media_type="image/svg+xml", headers={"Cache-Control": "no-store"})


@router.get("/classes/{id}/storyboard", dependencies=[Depends(require_lead)])
async def class_storyboard(conductor: AConductor) -> Response:
    """For the lead: gives the same for the class's plan or lesson, with the id of the `current` screen."""
    plan, at = await conductor.plan(), await conductor.position()
    parts = await asyncio.to_thread(storyboard_of, plan.parts, at.screens, conductor.shelf)
    return private_json({"plan": plan, "parts": parts, "current": at.screen.id})


@router.post("/classes/{id}/storyboard", dependencies=[Depends(require_lead)])
async def edit_class(edit: PartEdit, conductor: AConductor) -> Response:
    """For the lead: hides something or writes a note, in this class only. Gives the storyboard."""
    conductor.session.check_storable()
    await conductor.revise(edit.part, lambda plan: edit.applied_to(plan, conductor.shelf))
    await conductor.session.keep()
    return await class_storyboard(conductor)


async def plan_left(conductor: Conductor) -> Plan | None:
    """Return the plan for a class that goes on where this one is, or None if nothing is left."""
    if not conductor.session.state.parts:
        return None
    plan, at = await conductor.plan(), await conductor.position()
    parts = await asyncio.to_thread(parts_left, at, plan.parts, conductor.shelf)
    return replace(plan, parts=parts) if parts else None


@router.get("/classes/{id}/rest", dependencies=[Depends(require_lead)])
async def rest(conductor: AConductor) -> Response:
    """For the lead: gives what the class has not come to, `{title, minutes}`, or null. `POST /api/classes`
    with `continues` opens a class on it."""
    plan = await plan_left(conductor)
    return private_json(plan and {"title": plan.title, "minutes": plan.minutes_before(len(plan.parts))})


@router.get("/plans/still.svg", include_in_schema=False)
async def still(
    request: Request,
    shelf: AShelf,
    lesson: Name = "",
    step: Name = "",
    screen: Name = "",
    scenario: Name = "",
    time: Annotated[int, Query(ge=0, le=2**53)] = 0,
    theme: Theme = "light",
) -> Response:
    """Draw a screen of a lesson, or a moment of a scenario."""
    lang = language(request)
    if lesson:
        data = await draw(
            request, draw_lesson_screen, await find_lesson(shelf, lesson), lesson, step, screen, lang, theme
        )
    else:
        data = await draw(request, draw_scenario_screen, scenario, time, lang, theme)
    return cached_response(request, data, "image/svg+xml")
