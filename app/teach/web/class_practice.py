"""Practice in class: the lead starts rounds, and every page fetches the run that the lead plays."""

import asyncio
from functools import lru_cache
from typing import Annotated, Any, Literal

from fastapi import APIRouter, Depends, Query, Request, Response
from pydantic import Field

from app.jobs.queue import compute
from app.learn.levels.frames import description_of
from app.learn.levels.level import MAX_MOVES, Level
from app.learn.levels.shelf import level_named, levels
from app.learn.practice.exercises import PROOF
from app.learn.practice.registry import KINDS
from app.learn.practice.text import say
from app.learn.tasks.level import LevelTask
from app.learn.tasks.registry import task_named
from app.learn.web.shelf import AShelf
from app.rendering.scripts import lenses_of
from app.sim.errors import Refused
from app.sim.trace import encode
from app.teach.classes.events import LEAD, Attempted, Demonstrate
from app.teach.classes.plan import PracticePart
from app.teach.classes.practice.dealer import check_practice
from app.teach.classes.practice.levels import solution
from app.teach.classes.practice.rules import example_of, question_named, revealed_round
from app.teach.classes.practice.sheets import in_each_language, recording
from app.teach.classes.practice.views import sheet_for
from app.teach.classes.session import Session, wall_milliseconds
from app.teach.classes.state import Question
from app.teach.web.class_access import AClass, AStudent, Led, SomeClasses, acknowledge, private_json
from app.texts import texts_of
from app.web.dependencies import Strict, json_bytes

router = APIRouter(prefix="/api", tags=["classes"])


class PracticeRound(Strict):
    """The fields of a plan's `practice` part."""

    skill: Annotated[str, Field(max_length=64)] = ""
    own: bool = False
    difficulty: Literal[1, 2, 3] = 2
    rule: Annotated[str, Field(max_length=64)] = ""
    level: Annotated[str, Field(max_length=64)] = ""


class LevelProof(Strict):
    moves: list[Annotated[str, Field(max_length=200)]] = Field(max_length=MAX_MOVES)


def checked_round(chosen: PracticeRound, shelf: AShelf) -> PracticePart:
    part = PracticePart(**chosen.model_dump(), minutes=1)
    check_practice(part, shelf.folder)
    return part


ARound = Annotated[PracticePart, Depends(checked_round)]


class PracticeRun(Strict):
    """A wrong rule or `proof`. Without a name, the screens return to the results."""

    run: Annotated[str, Field(max_length=64)] = ""


@router.get("/class-practice")
def practice_offers(shelf: AShelf) -> dict[str, Any]:
    """List what a class can practise: `{skills: [{name, title, rules: [{name, title}…]}…], levels: [{name,
    title}…]}`."""

    def named(name: str, key: str) -> dict[str, Any]:
        return {"name": name, "title": in_each_language(say(key))}

    skills = [
        named(name, f"{name}.title")
        | {"rules": [named(it.name, f"{name}.rule.{it.name}") for it in kind.rules]}
        for name, kind in KINDS.items()
    ]
    return {
        "skills": skills,
        "levels": [{"name": it.name, "title": LevelTask.of(it, None).title} for it in levels(shelf.folder)],
    }


@router.post("/classes/{id}/practice", status_code=204)
async def start_practice(session: Led, classes: SomeClasses, part: ARound) -> Response:
    """For the lead: starts a practice round. With `own`, each student gets a variant."""
    async with session.moving:
        session.check_storable(in_lecture=True)
        await classes.dealer_of(session).start(part)
        return await acknowledge(session)


@router.post("/classes/{id}/practice/prepare", status_code=204)
async def prepare_practice(session: Led, classes: SomeClasses, part: ARound) -> None:
    """For the lead: the server begins to draw the variants of that round. Nobody else sees anything."""
    classes.dealer_of(session).announce(part)


@router.post("/classes/{id}/practice/repeat", status_code=204)
async def repeat_practice(session: Led, classes: SomeClasses) -> Response:
    """For the lead: starts another round after the revealed one, with fresh questions."""
    async with session.moving:
        session.check_storable(in_lecture=True)
        await classes.dealer_of(session).repeat()
        return await acknowledge(session)


@router.post("/classes/{id}/practice/play", status_code=204)
async def play_practice_run(request: Request, session: Led, chosen: PracticeRun) -> Response:
    """For the lead: all screens play a run of the revealed round."""
    async with session.moving:
        question, _ = revealed_round(session.state)
        if chosen.run:
            await _recording(request, question, chosen.run)  # the pages then find it computed
        session.say(LEAD, Demonstrate(chosen.run))
        return await acknowledge(session)


@router.get("/classes/{id}/practice/sheet")
async def student_sheet(
    session: Led, question: Annotated[str, Query(max_length=20)], person: Annotated[str, Query(max_length=20)]
) -> Response:
    """For the lead: gives a student's question of that round with the response, and after the reveal its
    key."""
    state = session.state
    asked = question_named(state, question)
    sheet = asked and sheet_for(asked, person, state.ended or asked.phase == "revealed")
    if not sheet or person not in state.people:
        raise Refused("class-practice-no-sheet")
    return private_json(sheet)


@router.get("/classes/{id}/practice/run")
async def class_practice_run(
    request: Request, session: AClass, name: Annotated[str, Query(max_length=64)]
) -> Response:
    """Return the run that the lead is playing, in the form of a scenario's recording. For a level, it is
    the comparison of its solution under both rules."""
    question, practice = revealed_round(session.state)
    if not name or name != practice.playing:
        raise Refused("practice-no-run", name=name)
    return json_bytes(await _recording(request, question, name))


async def _recording(request: Request, question: Question, run: str) -> bytes:
    assert question.practice is not None
    pose, variant = question.practice.pose, example_of(question, run)
    if not pose.level:
        return await compute(request, recording, pose.skill, variant, run, for_class=True)
    if run != PROOF:
        raise Refused("practice-no-run", name=run)
    folder = request.app.state.lessons.folder
    return await asyncio.to_thread(lambda: solution(level_named(pose.level, folder)))


def _revealed_level(session: Session) -> tuple[str, str]:
    """Return the id of the revealed round and the name of its level. Raises Refused."""
    question, practice = revealed_round(session.state)
    if not practice.pose.level:
        raise Refused("class-other-question")
    return question.id, practice.pose.level


@router.get("/classes/{id}/practice/level")
async def class_level(session: AClass, shelf: AShelf) -> Response:
    """Return the level of the revealed round as `/api/levels/{name}` does, in `{level, lenses, texts}`."""
    _, name = _revealed_level(session)
    return json_bytes(await asyncio.to_thread(lambda: _describe(level_named(name, shelf.folder))))


@lru_cache(maxsize=16)
def _describe(level: Level) -> bytes:
    lenses = lenses_of([level.protocol])
    return encode({"level": description_of(level), "lenses": " ".join(lenses), "texts": texts_of(lenses)})


@router.post("/classes/{id}/practice/proof", status_code=204)
async def prove_level(session: AClass, student: AStudent, shelf: AShelf, proof: LevelProof) -> Response:
    """For a student: the server plays these moves, and counts them if they prove the level's verdict."""
    id, name = _revealed_level(session)
    task = await asyncio.to_thread(task_named, f"level:{name}", shelf.folder)
    attempt, _ = await asyncio.to_thread(task.grade, (), 0, student, proof.model_dump(), wall_milliseconds())
    if not attempt.completes:
        raise Refused("class-practice-no-proof")
    session.say(student, Attempted(attempt, id))
    return await acknowledge(session)
