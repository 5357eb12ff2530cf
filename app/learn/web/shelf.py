"""The lessons of this server, for the routes that need one, and their order in the course."""

import logging
from functools import partial
from typing import Annotated

from fastapi import Depends, Path, Request

from app.learn.lessons import exam
from app.learn.lessons.explained import EXPLAINED
from app.learn.lessons.lesson import Lesson
from app.learn.lessons.paths import paths, stops_of
from app.learn.lessons.rounds import ALL_ROUNDS, ROUNDS, UNLISTED_ROUNDS
from app.learn.lessons.shelf import Shelf
from app.learn.lessons.visitors_lessons import VisitorsLessons
from app.learn.web.lesson_rooms import PREFIX, exhibit
from app.resources import SITE_LESSONS
from app.server.services import Services

log = logging.getLogger("quorumscope")
LAST_CARD = "break-it"
"""The page after the last round, below /lessons."""


def install_shelf(services: Services) -> None:
    """Add `lessons` to the services, with their rooms. Other wings may add to `own_lesson_checks`."""
    settings = services.settings
    brought = VisitorsLessons(services.database) if settings.max_lessons else None
    shelf = services.lessons = Shelf(settings.lessons, brought)
    if settings.lessons not in (None, SITE_LESSONS) and not settings.lessons.is_dir():
        log.warning("There is no folder %s yet: its lessons are read once it is there.", settings.lessons)
    services.own_lesson_checks = []
    services.fixed_rooms[PREFIX] = partial(exhibit, shelf, settings)


def first_lesson(shelf: Shelf) -> str:
    """Return the address at which a learner begins: the short path, or the first lesson of a site whose
    selection lacks that path."""
    stops, there = stops_of(paths()["short"]), shelf.folders()
    if all(it.lesson in there for it in stops):
        return f"/lessons/{stops[0].lesson}?path=short"
    return f"/lessons/{shelf.course()[0].name}"


def the_shelf(request: Request) -> Shelf:
    shelf: Shelf = request.app.state.lessons
    return shelf


async def _the_shelf(request: Request) -> Shelf:
    """FastAPI would call a plain function in a thread, for which it may wait behind many pages."""
    return the_shelf(request)


AShelf = Annotated[Shelf, Depends(_the_shelf)]
Name = Annotated[str, Path(max_length=60)]


async def readable_lesson(request: Request, shelf: AShelf, name: Name) -> str:
    """Return a lesson's name. Raises Refused if it is a teacher's own, and this visitor must wait for it."""
    if not shelf.is_shipped(name):
        for check in request.app.state.own_lesson_checks:
            await check(request, name)
    return name


LessonName = Annotated[str, Depends(readable_lesson)]


def rounds_on(shelf: Shelf, beside: str = "") -> list[str]:
    """Return the rounds of *Break it*, or the unlisted ones if `beside` is one of those. A site with a
    selection of lessons may lack some or all."""
    there = shelf.folders()
    return [name for name in (UNLISTED_ROUNDS if beside in UNLISTED_ROUNDS else ROUNDS) if name in there]


def address_after(shelf: Shelf, name: str) -> str:
    """Return what follows the lesson in the course or in the exam. After the last lesson of a part, that is
    the page that says what the learner can now explain."""
    if name in (names := rounds_on(shelf, name)):
        return [*names, LAST_CARD][names.index(name) + 1]
    tasks = exam.tasks()
    row = [it for it in shelf.course() if (it.name in tasks) == (name in tasks) and it.name not in ALL_ROUNDS]
    at = next((i for i, it in enumerate(row) if it.name == name), len(row))
    part = row[at].about.part if at < len(row) else None
    following = row[at + 1] if at + 1 < len(row) else None
    if part and (following is None or following.about.part != part) and explaining_lessons(shelf, part):
        return f"part/{part}"
    return following.name if following else ""


def explaining_lessons(shelf: Shelf, part: int) -> list[Lesson]:
    return [shelf.lesson(name) for name in EXPLAINED[part] if name in shelf.folders()]
