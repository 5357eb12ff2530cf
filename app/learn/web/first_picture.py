"""Puts the first picture into a lesson's page, so that something is seen before any script has come."""

import asyncio
from typing import Annotated, Any

from fastapi import Depends, Path, Request

from app.jobs.queue import draw
from app.learn.lessons.shelf import Shelf
from app.learn.lessons.visitors_lessons import NAMED
from app.learn.web.stills import Lessons, draw_lesson
from app.rendering.first_picture import place_of, wait_for
from app.rendering.language import language


async def find_lesson(shelf: Shelf, name: str) -> Lessons:
    """Return where the process that draws finds that lesson. Raises Refused if there is none."""
    if shelf.visitors_lessons and NAMED.fullmatch(name):
        return Lessons(brought=await shelf.visitors_lessons.text(name))
    version = (await asyncio.to_thread(shelf.lesson, name)).version if name else ""
    return Lessons(shelf.folder, version=version)


async def _of_lesson(request: Request, name: Annotated[str, Path(max_length=60)]) -> str:
    """Draw the first picture of a lesson's page. The result is empty if the lesson has a mistake, because the
    scripts say so."""

    async def drawn() -> bytes:
        lessons = await find_lesson(request.app.state.lessons, name)
        return await draw(request, draw_lesson, lessons, name, language(request), place_of(request))

    return await wait_for(drawn(), request.app.state.pictures.patience)


PictureOfLesson = Annotated[Any, Depends(_of_lesson)]
"""For a route with the lesson's `name`."""
