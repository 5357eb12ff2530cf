"""The desk's previews that only the class can draw: of its own runs, and of its room's future."""

import asyncio
from typing import Annotated

from fastapi import APIRouter, Depends, Query, Request, Response

from app.jobs.queue import draw
from app.pictures.picture import Theme
from app.rendering.language import language
from app.rooms.room import Room
from app.sim.errors import Refused
from app.sim.previews import MOST_PLAYED
from app.sim.timeline import Timeline
from app.teach.classes.plan import LessonPart
from app.teach.classes.screen import Screen
from app.teach.lecture.conductor import Conductor
from app.teach.lecture.lesson_rooms import begin_lesson
from app.teach.lecture.part_rooms import begin_run, stage_of
from app.teach.lecture.stills import draw_moment, moment_of
from app.teach.web.class_access import AClass, AConductor, require_lead
from app.web.dependencies import AHub

router = APIRouter(prefix="/api/classes/{id}", include_in_schema=False, dependencies=[Depends(require_lead)])
Name = Annotated[str, Query(max_length=200)]
Count = Annotated[int, Query(ge=0, le=2**53)]
MAX_TREE_EVENTS = 50_000
"""The tree is computed from all events, so a longer run is drawn as a ring."""


@router.get("/screen.svg")
async def screen_still(
    request: Request, conductor: AConductor, screen: Name, theme: Theme = "light"
) -> Response:
    """Draw the cluster of a screen whose run is not a shipped one."""
    found = next((it for it in (await conductor.lecture()).screens if it.id == screen), None)
    if found is None:
        raise Refused("class-no-screen", name=screen)
    line = await _run_of(conductor, found)
    moment = moment_of(line, line.config.services[0], asks=found.kind == "vote")
    return _private_svg(await draw(request, draw_moment, moment, language(request), theme))


@router.get("/room.svg")
async def room_still(
    request: Request,
    session: AClass,
    hub: AHub,
    service: Name,
    seq: Count,
    time: Count,
    tree: bool = False,
    theme: Theme = "light",
) -> Response:
    """Draw the room at a moment of its past, or as it will be then if nobody interferes."""
    room, lang = await hub.find(session.state.room), language(request)
    if service not in room.config.services:
        raise Refused("class-no-screen", name=service)
    line = await _copy_at(room, seq, time)
    if tree and service == "zookeeper" and line.head <= MAX_TREE_EVENTS:
        moment = await asyncio.to_thread(moment_of, line, service, picture="tree")
    else:
        moment = moment_of(line, service)
    return _private_svg(await draw(request, draw_moment, moment, lang, theme))


async def _run_of(conductor: Conductor, screen: Screen) -> Timeline:
    """Return a run that stands where the screen will rest. The caller must not change it."""
    plan, progress = await conductor.plan(), conductor.session.state.progress
    stage = stage_of(plan, screen.part)
    part = plan.parts[stage]
    if stage in progress.rooms and not screen.clip:
        return (await conductor.hub.find(progress.rooms[stage])).tree.current.timeline
    if isinstance(part, LessonPart):
        return await begin_lesson(
            conductor.hub, await asyncio.to_thread(conductor.shelf.run, part.lesson), part.first
        )
    _, line = await begin_run(conductor.hub, part)
    if screen.clip:
        await asyncio.to_thread(line.advance, screen.clip.end, MOST_PLAYED)
    return line


async def _copy_at(room: Room, seq: int, time: int) -> Timeline:
    line = room.tree.current.timeline
    copy = line.fork(min(seq, line.head))
    await asyncio.to_thread(copy.advance, max(time, copy.time), MOST_PLAYED)
    return copy


def _private_svg(data: bytes) -> Response:
    return Response(data, media_type="image/svg+xml", headers={"Cache-Control": "no-store"})
