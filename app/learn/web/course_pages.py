"""The pages of the course that are not lessons: the museum of bugs, the foundations, and CAP."""

from __future__ import annotations

import asyncio

from fastapi import APIRouter, Request
from starlette.responses import Response

from app.learn.levels.shelf import levels
from app.learn.web import foundations
from app.learn.web.shelf import AShelf
from app.rendering.moments import still_of
from app.rendering.program import program_name
from app.rendering.render import render
from app.rendering.scripts import lenses_of, modules_of
from app.sim.scenario import incidents, shipped_scenario
from app.texts import texts_of
from app.web import compare
from app.web.protocols import summary_of

pages = APIRouter(include_in_schema=False)


@pages.get("/museum")
async def museum(request: Request, shelf: AShelf) -> Response:
    """Every known bug of every protocol."""
    shelves = [summary_of(name) for name in compare.names()]
    level_of = {level.mutant: level.name for level in await asyncio.to_thread(levels, shelf.folder)}
    return render(
        request, "incidents.html", later=("pages", "museum", "incidents"),
        modules=modules_of("learn/museum-main.js"),
        shelves=shelves, incidents=await asyncio.to_thread(incidents), still_of=still_of,
        shipped=shipped_scenario, level_of=level_of,
    )  # fmt: skip


@pages.get("/foundations")
async def the_foundations(request: Request) -> Response:
    """Show the foundations, with which the course begins."""
    lenses = lenses_of(foundations.services())
    modules = modules_of("learn/foundations/main.js", *(f"lenses/{name}.js" for name in lenses))
    return render(
        request, "foundations.html", later=("pages", "player", "foundations"), modules=modules,
        lenses=" ".join(lenses), texts=texts_of(lenses), played=foundations.scenes(),
    )  # fmt: skip


@pages.get("/cap")
async def cap(request: Request) -> Response:
    """Two stores on the same machines, and what each gives up when the network breaks."""
    lenses = lenses_of(["raft", "zab", "quorum"])
    modules = modules_of("learn/cap/main.js", *(f"lenses/{name}.js" for name in lenses))
    return render(
        request, "cap.html", later=("pages", "player", "cap"), modules=modules, lenses=" ".join(lenses),
        played=foundations.choices("10-cap-raft", "11-cap-zab", "12-cap-three-pieces", "13-cap-strict"),
        texts=texts_of(lenses), program=await program_name(),
    )  # fmt: skip
