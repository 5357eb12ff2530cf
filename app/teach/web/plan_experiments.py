"""What the editor of a plan needs to show an experiment's question and story."""

import asyncio
from functools import partial
from typing import Annotated

from fastapi import APIRouter, Request, Response
from pydantic import Field

from app.jobs.queue import take_turn
from app.rendering.scripts import lenses_of
from app.sim.config import read_journal_config
from app.sim.trace import encode
from app.teach.classes.plan import LARGEST, ExperimentPart, Plan
from app.teach.lecture.experiments import experiment_of
from app.teach.lecture.trials import give_marks
from app.teach.web.plan_links import check_sizes
from app.web.dependencies import AHub, Strict
from app.web.rooms import check_journal

router = APIRouter(prefix="/api", tags=["classes"])


class LinkedExperiment(Strict):
    moment: Annotated[str, Field(max_length=LARGEST, description="What follows `#e=` in its link.")]


@router.post("/plans/experiment")
async def first_moment(asked: LinkedExperiment, hub: AHub, request: Request) -> Response:
    """Return a recording of an experiment's marks being given, with the tab to `show`, its `lenses`, the
    story's `origin` and a look-`ahead`. Nothing is stored."""
    await asyncio.to_thread(check_sizes, Plan(1, {}, (ExperimentPart(asked.moment, minutes=1),)))
    experiment = await asyncio.to_thread(experiment_of, asked.moment)
    config = await asyncio.to_thread(read_journal_config, experiment.journal.config)
    check_journal(config, experiment.journal, hub)
    run = await take_turn(request, partial(give_marks, experiment, hub.settings.max_events))
    body = encode(run | {"lenses": lenses_of(experiment.pose.tab[:1])})
    return Response(body, 200, {"Cache-Control": "no-store"}, "application/json")
