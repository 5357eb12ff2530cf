"""Lessons for programs: the contents, one lesson, its run, and rooms to play in."""

import asyncio
import gzip
from collections.abc import Iterator
from functools import lru_cache
from typing import Annotated, Any

import msgspec
from fastapi import APIRouter, Query, Request, Response
from pydantic import Field

from app.jobs.queue import compute, draw
from app.learn.exam_proofs import prove_as_json
from app.learn.lessons import exam
from app.learn.lessons.compiled import left_alone, lesson_as_json, lesson_summary, recording, solution
from app.learn.lessons.rounds import ALL_ROUNDS
from app.learn.lessons.runner import Run, Span
from app.learn.lessons.shelf import Shelf
from app.learn.web.first_picture import find_lesson
from app.learn.web.shelf import AShelf, LessonName, Name, address_after
from app.learn.web.stills import draw_small_stills
from app.rendering.caching import cached_response
from app.rooms.quotas import ROOMS
from app.sim.describe import describe_services
from app.sim.errors import Refused
from app.sim.timeline import Journal as Commands
from app.sim.timeline import Timeline, plain_view
from app.sim.trace import encode
from app.texts import LANGS
from app.visitors import address
from app.web.dependencies import LAST, AHub, Strict, admit, json_bytes, not_kept
from app.web.rooms import MadeRoom

router = APIRouter(prefix="/api/lessons", tags=["lessons"])


class Playing(Strict):
    """The beginning of a room of one's own: where a step ends, or at a moment of the lesson's run."""

    step: Annotated[str, Field(max_length=40)]
    seq: Annotated[int, Field(ge=0, le=LAST)] | None = None
    time: Annotated[int, Field(ge=0, le=LAST)] | None = None


class TaskProof(Strict):
    """`moments` says how many different moments came about in a small cluster in which every order of events
    was tried, if the task is impossible."""

    possible: bool
    moments: int


# Handlers that run a lesson are plain functions: they do so beside the event loop.


@router.get("")
def lessons(shelf: AShelf) -> list[dict[str, Any]]:
    """List the course and this server's own lessons: `[{name, part, own, languages, title: {en, zh}, summary,
    services, minutes, steps, predictions, challenges}…]`. The last three are names of steps."""
    apart = [*exam.tasks(), *ALL_ROUNDS]
    return [lesson_summary(lesson) for lesson in shelf.course() if lesson.name not in apart]


@router.get("/{name}")
def lesson(request: Request, shelf: AShelf, name: LessonName) -> Response:
    """Return a lesson: its steps with their spans, words, questions and what came true, see
    docs/reference/lessons.md#what-programs-are-told."""
    told = lesson_as_json(shelf.run(name)) | {"after": address_after(shelf, name)}
    return cached_response(request, msgspec.json.encode(told), "application/json")


@router.get("/{name}/stills", include_in_schema=False)
async def lesson_stills(request: Request, shelf: AShelf, name: LessonName) -> Response:
    """Return the small stills of one of this server's own lessons. The others are in static/stills."""
    sheet = await draw(request, draw_small_stills, await find_lesson(shelf, name), name)
    return cached_response(request, sheet, "application/json")


@router.get("/{name}/recording")
def lesson_recording(
    request: Request,
    shelf: AShelf,
    name: LessonName,
    after: Annotated[str, Query(max_length=40)] = "",
    solved: Annotated[str, Query(max_length=40)] = "",
) -> Response:
    """Return a lesson's run: `{config, services, view, events, marks, now}`, the same bytes each time. With
    `after`, a step, the run goes on from the end of that step for some seconds as if nothing was done. With
    `solved`, a step, the run meets that step's challenge."""
    run = shelf.run(name)
    if solved:
        if name in exam.tasks():
            raise Refused("no-challenge", name=solved)
        data = solution(run, _span(run, solved))
    else:
        data = left_alone(run, _span(run, after)) if after else recording(run)
    return cached_response(request, data, "application/json", gzip.compress(data, 6, mtime=0))


@router.get("/{name}/proof")
async def proof(request: Request, name: Name) -> TaskProof:
    """Find out whether a task of the exam can be met: by meeting it, or by trying every order of events."""
    if name not in exam.tasks():
        raise Refused("no-challenge", name=name)
    return TaskProof.model_validate_json(await compute(request, prove_as_json, name))


@router.post("/{name}/rooms", status_code=201, response_model=MadeRoom)
async def play(
    request: Request,
    shelf: AShelf,
    hub: AHub,
    name: LessonName,
    at: Playing,
    group: Annotated[str, Query(alias="class", max_length=20)] = "",
) -> MadeRoom | Response:
    """Make a room that is paused where a step ends, or at a moment of the lesson's run; its maker drives it.
    With `class`, the room is on the server that holds that class and judges what is done there."""
    if group:
        await request.app.state.seating.locate(group)
    hub.check_new_room(address(request), "shipped")
    admission = await admit(request, ROOMS)
    run = await asyncio.to_thread(shelf.run, name)
    timeline = await asyncio.to_thread(_replay_to, run, at, hub.settings.max_events)
    title: dict[str, str] = {lang: run.lesson.texts[lang].title for lang in LANGS}
    room = hub.add(title, timeline, playing=False, for_visitor=True)
    admission.record_room(room)
    made = MadeRoom(id=room.id, url=hub.settings.address_of_room(room.id), token=room.token)
    return made if await hub.keep_new(room) else not_kept(made)


def _replay_to(run: Run, at: Playing, keep_events: int) -> Timeline:
    line = _replayed(run, *_moment(run, at), keep_events)
    return line.fork(line.head, line.time)


@lru_cache(maxsize=4)
def _replayed(run: Run, seq: int, time: int | None, keep_events: int) -> Timeline:
    """Replay once for a lecture hall that opens the same step. The result is only there to be forked."""
    return Timeline.replay(run.lesson.config, _commands_before(run, seq), seq, time, keep_events)


def _moment(run: Run, at: Playing) -> tuple[int, int | None]:
    end = _span(run, at.step).end
    seq, time = (end.seq, end.time) if at.seq is None else (at.seq, at.time)
    if seq > run.line.head:
        raise Refused("history-ahead", seq=seq, head=run.line.head)
    return seq, None if time is None else min(time, run.line.time)


def _span(run: Run, step: str) -> Span:
    run.lesson.step(step)
    return next(span for span in run.spans if span.step.id == step)


def _commands_before(run: Run, seq: int) -> Commands:
    """Return the commands that lead to event `seq`."""
    return [entry for entry in run.line.journal if entry[0] < seq]


@router.get("/{name}/moment")
def moment(request: Request, shelf: AShelf, name: LessonName, at: Annotated[Playing, Query()]) -> Response:
    """Return the moment at which a room of the lesson would begin, for a room on the visitor's own device
    when this server has no place for one: `make` is what the room is made from, and `room` and `run` are its
    picture until it is there."""
    run = shelf.run(name)
    seq, time = _moment(run, at)
    sim, config = run.line.simulation_at(seq, time), run.lesson.config
    told = config.model_dump(mode="json", by_alias=True)
    journal = {"config": told, "commands": _commands_before(run, seq), "seq": seq, "time": sim.now}
    title = {lang: run.lesson.texts[lang].title for lang in LANGS}
    about = {"id": "lesson", "title": title, "config": told, "services": describe_services(config)}
    picture = {"view": plain_view(sim), "events": [], "now": sim.now}
    begun = {
        "make": {"journal": journal},
        "room": about,
        "speed": config.speed,
        "run": picture,
        "wanted": True,
    }
    return json_bytes(encode(begun))


def static_answers(shelf: Shelf) -> Iterator[str]:
    yield "/api/lessons"
    for lesson in shelf.course():
        address = f"/api/lessons/{lesson.name}"
        yield from (address, f"{address}/recording")
        if lesson.is_custom:
            yield f"{address}/stills"
        tried = [step.id for step in lesson.about.step if step.challenge]
        ways = ("after",) if lesson.name in exam.tasks() else ("after", "solved")
        yield from (f"{address}/recording?{how}={step}" for step in tried for how in ways)
    yield from (f"/api/lessons/{name}/proof" for name in exam.tasks() if name in shelf.folders())
