"""The pages that show what there is: the front page, the protocols and their comparison, and quorums."""

from __future__ import annotations

import asyncio

from fastapi import APIRouter, Request
from starlette.responses import RedirectResponse, Response

from app.quorum.published import FITS, PUBLISHED, TOLERANCES
from app.rendering.moments import still_of
from app.rendering.render import render
from app.rendering.scripts import lenses_of, modules_of
from app.rendering.way_in import WayIn
from app.rooms.hub import LIVE
from app.sim.scenario import catalogue
from app.sim.subject import picture_of_run
from app.visitors import has_course_cookie, has_seat_cookie
from app.web import compare
from app.web.protocols import scenarios_about, summary_of
from app.web.room_pages import room_of

router = APIRouter(include_in_schema=False)


@router.get("/")
async def home(request: Request) -> Response:
    if not request.app.state.settings.live:  # the front page leads to the live room
        return RedirectResponse("protocols")
    way_in: WayIn = await asyncio.to_thread(request.app.state.way_in, request)
    return render(
        request, "home.html", later=("pages",), modules=modules_of("core-pages/home/main.js"),
        first_lesson=way_in.lesson, round=way_in.round,
        card=way_in.round and way_in.round.card, has_course=has_course_cookie(request),
        has_seat=has_seat_cookie(request),
    )  # fmt: skip


@router.get("/protocols")
async def protocols(request: Request) -> Response:
    """Each protocol in a living picture, with its famous moments; and a cluster of one's own."""
    await asyncio.to_thread(catalogue)  # when the server has just started, it is still being read
    gallery = [(summary_of(name), scenarios_about(name)) for name in compare.names()]
    return render(
        request, "protocols.html", later=("pages",), modules=modules_of("core-pages/protocols-main.js"),
        gallery=gallery, room_of=room_of, still_of=still_of, picture_of=picture_of_run,
    )  # fmt: skip


@router.get("/tools")
async def tools(request: Request) -> Response:
    """Show the tools for people's own protocols and clusters."""
    return render(request, "tools.html", later=("pages",), modules=modules_of("core-pages/plain-main.js"))


@router.get("/compare")
async def comparison(request: Request) -> Response:
    """Return the page that compares the protocols: when to use which, and at what cost."""
    rows = compare.rows()
    lenses = lenses_of(list(compare.WORST))
    return render(
        request, "compare.html", later=("pages", "player", "compare"), n=5, lenses=" ".join(lenses),
        modules=modules_of("core-pages/compare/main.js", *(f"lenses/{name}.js" for name in lenses)),
        worst=compare.worst_scenarios(), rows=rows, needs=compare.protocols_for_needs(rows),
        pairs=compare.pairs(), room_of=room_of, summaries=request.app.state.summaries(),
    )  # fmt: skip


@router.get("/quorum")
async def quorum(request: Request) -> Response:
    """N, W and R: what they promise and what they cost."""
    live = LIVE if request.app.state.hub.settings.live else ""
    modules = modules_of("room/quorum/main.js")
    return render(
        request, "quorum.html", later=("pages", "calculator", "playground"), live=live, modules=modules
    )


@router.get("/quorum/table")
async def quorum_table(request: Request) -> Response:
    """Show the published figures, which whoever looks at them can compute again."""
    modules = modules_of("room/quorum/table-main.js")
    return render(
        request, "quorum-table.html", later=("pages", "calculator"), modules=modules,
        published=PUBLISHED, fits=FITS, tolerances=TOLERANCES,
    )  # fmt: skip
