"""`POST /api/quorum/find`: the shortest schedule that shows something about a quorum store's settings."""

from __future__ import annotations

from typing import Annotated, Literal

from fastapi import APIRouter, Request, Response
from pydantic import Field

from app.check.explore.finding import find_schedule
from app.check.explore.store import What
from app.jobs.queue import compute
from app.sim.config import read_config
from app.web.dependencies import Strict, json_bytes

router = APIRouter(prefix="/api/quorum", tags=["api"])
Few = Annotated[int, Field(ge=1, le=9)]


class Question(Strict):
    """A question to the search: what to look for, with the options of the store in a room of `nodes`
    nodes."""

    what: What
    nodes: Few = 3
    n: int = 3
    w: int = 2
    r: int = 2
    versions: Literal["vector-clock", "last-write-wins"] = "vector-clock"
    read_repair: Annotated[bool, Field(alias="readRepair")] = True
    write_back: Annotated[bool, Field(alias="writeBack")] = False


@router.post("/find")
async def find(question: Question, request: Request) -> Response:
    """Search all orders of delivery among up to nine replicas for one that breaks a promise, the shortest
    first. `what` is `stale` (a read) or `non-linearizable` (a history). Unless told otherwise there are three
    nodes, with N = 3, W = 2 and R = 2. Replicas that differ only in their names count as one. The answer is
    `{found, allSeen, moments, moves, config}`, where `config` is a room that plays the schedule."""
    given = question.model_dump(by_alias=True, exclude={"what", "nodes"})
    room = read_config({"services": ["quorum"], "nodes": question.nodes, "options": {"quorum": given}})
    return json_bytes(await compute(request, find_schedule, question.what, len(room.nodes), given))
