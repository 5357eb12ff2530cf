"""What a branch's past amounts to: is what the clients saw linearizable, and what did its decisions cost?

Both look at the last `WINDOW` events, in another process (app/check/verdicts.py).
"""

from __future__ import annotations

from typing import Annotated

from fastapi import APIRouter, Query, Request, Response

from app.check.history.recording import command_of, is_key_value
from app.check.verdicts import count_costs, judge_history
from app.check.web.judging_models import BranchCosts, JudgedHistory
from app.jobs.queue import compute
from app.sim.errors import Refused, find
from app.sim.timeline import Timeline
from app.web.dependencies import ABranch, Seq, json_bytes
from protocols.key_value import Command
from protocols.registry import client_of

WINDOW = 20_000
CONFIGURATIONS = 50_000
"""Of a search that takes longer nobody waits for the end."""

router = APIRouter(prefix="/api/rooms/{room}/branches/{branch}", tags=["api"])


def _window(line: Timeline, seq: int | None) -> tuple[int, int]:
    last = line.head if seq is None else min(seq, line.head)
    return max(line.oldest_event, last - WINDOW + 1), last


# --- linearizability ----------------------------------------------------------------------------------------


@router.get("/linearizability", response_model=JudgedHistory)
async def linearizability(
    request: Request, branch: ABranch, service: Annotated[str, Query(max_length=40)] = ""
) -> Response:
    """Judges whether what the clients saw in the last 20,000 events is linearizable. Events `first` to
    `seq` were looked at; if `first` is not 1, keys can hold anything at first. `history` has the operations,
    whose places are events; `returned` is null while nobody has answered. `linearizable` is null if the
    search was given up on the keys in `givenUp`. Refusals are as in docs/histories.md, with operations by
    their number in `history`."""
    line = branch.timeline
    config = line.config
    service = service or next(filter(is_key_value, config.services), config.services[0])
    find(service, config.services, "service-not-here")
    if not is_key_value(service):
        raise Refused("history-not-here", service=service)
    client = client_of(service, config.services)
    first, last = _window(line, None)
    pending = _pending_commands(line, client, first) if first > 1 else {}
    asked = (line.passage(first, last).compress(), service, client, pending, CONFIGURATIONS)
    return json_bytes(await compute(request, judge_history, *asked))


def _pending_commands(line: Timeline, client: str, first: int) -> dict[str, Command]:
    """Return the command that each client was waiting for at the beginning of the chunk that holds event
    `first`."""
    nodes = line.chunk(first).base["nodes"]
    sides = {n: node["services"][client] for n, node in nodes.items() if client in node["services"]}
    found = {n: side["state"].get("pending") for n, side in sides.items()}
    return {n: command_of(asked.get("command", asked)) for n, asked in found.items() if asked}


# --- costs --------------------------------------------------------------------------------------------------


@router.get("/costs", response_model=BranchCosts)
async def decision_costs(request: Request, branch: ABranch, seq: Seq = None) -> Response:
    """Measures what decisions cost in the last 20,000 events up to `seq`, see docs/costs.md. `theory` and
    `measured` can be null."""
    line = branch.timeline
    config = line.config
    first, last = _window(line, seq)
    if last < line.oldest_event - 1:
        raise Refused("history-trimmed", seq=last, oldest=line.oldest_event)
    passage = line.passage(first, last).compress()
    return json_bytes(await compute(request, count_costs, passage, config))
