"""Lessons that visitors bring: a .zip becomes a lesson under a private link when nothing is wrong with it."""

from typing import Annotated

from fastapi import APIRouter, Depends, Header, Request, Response
from pydantic import Base64Bytes

from app.jobs.queue import compute
from app.learn.lessons.submitted import examine
from app.learn.lessons.visitors_lessons import VisitorsLessons, name_of
from app.learn.lessons.zipped import example
from app.learn.web.shelf import AShelf
from app.rendering.language import code_page
from app.rooms.quotas import LESSONS
from app.sim.errors import Refused
from app.texts import LANGS
from app.visitors import address
from app.web.dependencies import AHub, Strict, admit

router = APIRouter(tags=["lessons"])


class NewLesson(Strict):
    """A folder with `lesson.toml` and its words, packed as a .zip, in Base64."""

    zip: Base64Bytes


class KeptLesson(Strict):
    """The lesson is at `/lessons/NAME`. Whoever has the key, as a bearer token, replaces or deletes it."""

    name: str
    key: str


class Uses(Strict):
    """`classes` keep the lesson for as long as they are kept, whatever its author does; `plans` do not."""

    classes: int
    plans: int


def the_given(shelf: AShelf) -> VisitorsLessons:
    if shelf.visitors_lessons is None:
        raise Refused("lessons-off")
    return shelf.visitors_lessons


def the_key(authorization: Annotated[str, Header(max_length=300)] = "") -> str:
    return authorization.partition(" ")[2].strip()


SomeGiven = Annotated[VisitorsLessons, Depends(the_given)]
Key = Annotated[str, Depends(the_key)]


@router.post("/api/lessons", status_code=201)
async def keep(new: NewLesson, key: Key, given: SomeGiven, hub: AHub, request: Request) -> KeptLesson:
    """Keep a lesson at `/lessons/NAME`. `zip` is a folder with one lesson, packed as a .zip, in Base64, see
    docs/lessons.md#without-a-shell. With `Authorization: Bearer KEY` it is the new version of the lesson that
    has this key. If the lesson has mistakes, `params.problems` lists all of them: `[{en, zh}…]`."""
    hub.check_new_room(address(request), "teaching")
    if key:
        await given.text(name_of(key))
    admission = await admit(request, LESSONS, 0 if key else 1)
    text, problems = await compute(request, examine, new.zip, code_page(request))
    if problems:
        told = [{lang: problem.message(lang) for lang in LANGS} for problem in problems]
        raise Refused("lesson-refused", count=len(told), problems=told)
    if key:
        await given.change(key, text)
    else:
        key = await given.add(text, admission)
    return KeptLesson(name=name_of(key), key=key)


@router.get("/api/lessons/mine/uses")
async def uses(key: Key, given: SomeGiven) -> Uses:
    """Tells how many classes and plans have the lesson whose key is in `Authorization: Bearer KEY`."""
    name = name_of(key)
    await given.text(name)
    return Uses(classes=await given.count_classes_with(name), plans=await given.count_plans_with(name))


@router.delete("/api/lessons", status_code=204)
async def forget(key: Key, given: SomeGiven) -> None:
    """Delete the lesson whose key is in `Authorization: Bearer KEY`. Classes that have the lesson keep it as
    long as they are kept."""
    await given.forget(key)


@router.get("/lessons/example.zip", include_in_schema=False)
def an_example() -> Response:
    """Return a lesson as a .zip, from which an author can go on."""
    headers = {"Content-Disposition": 'attachment; filename="my-lesson.zip"'}
    return Response(example(), 200, headers, "application/zip")
