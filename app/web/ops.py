"""For those who keep the server running, and for the catalogue that pages load."""

from typing import Annotated

from fastapi import APIRouter, Query, Request, Response
from starlette.responses import FileResponse, JSONResponse

from app import __version__
from app.rendering.caching import cached_response
from app.rendering.render import render
from app.resources import STATIC
from app.rooms.hub import Hub
from app.sim.errors import Refused
from app.storage.writer import Writer
from app.texts import LANGS, as_json

router = APIRouter(tags=["server"])


@router.get("/healthz")
async def healthz(request: Request) -> Response:
    """Answers 200 as soon as the server runs; 503 once only a new process can help, because what drives rooms
    or classes ends again and again."""
    lost = request.app.state.hub.is_lost or request.app.state.seating.is_lost
    about = {"status": "lost" if lost else "ok", "version": __version__}
    return JSONResponse(about, 503 if lost else 200)


@router.get("/readyz")
async def readyz(request: Request) -> Response:
    """Answers 200 while rooms can go on; otherwise 503. `storage` says why something is not stored."""
    if not request.app.state.start.ready:
        return JSONResponse({"status": "starting"}, 503)
    hub: Hub = request.app.state.hub
    database: Writer = request.app.state.database
    ready = hub.healthy and hub.is_sole_owner and database.healthy
    trouble = {"storage": database.trouble} if database.trouble else {}
    return JSONResponse({"status": "ready" if ready else "waiting"} | trouble, 200 if ready else 503)


@router.get("/metrics", responses={200: {"content": {"text/plain": {}}}})
async def metrics(request: Request) -> Response:
    """Return the server's metrics for Prometheus, see docs/deployment.md."""
    hub: Hub = request.app.state.hub
    if not hub.settings.metrics:
        raise Refused("unknown-page", path="/metrics")
    from prometheus_client import CONTENT_TYPE_LATEST  # nobody else needs it, and it takes time to load

    from app.web.metrics import exposition

    return Response(
        exposition(hub, request.app.state.database, request.app.state.quotas),
        headers={"Content-Type": CONTENT_TYPE_LATEST},
    )


@router.get("/i18n/{name}.json")
def i18n(
    request: Request,
    name: str,
    services: Annotated[str, Query(max_length=1_000)] = "",
    picture: Annotated[str, Query(max_length=1_000)] = "",
    around: Annotated[str, Query(max_length=1_000)] = "",
    beyond: Annotated[str, Query(max_length=1_000)] = "",
    own: bool = True,
) -> Response:
    """Return the texts of a language: rules, laws, fields, errors and labels. `services=raft,zab` leaves out
    what only other protocols say, and `own=false` what this server's own protocols say. `picture=raft,zab`
    returns only what the picture of these services needs, `around=raft,zab` also what their room says around
    the picture, and `beyond=raft,zab` leaves out what the picture needs."""
    lang = next((lang for lang in LANGS if lang == name), None)
    if lang is None:
        raise Refused("unknown-page", path=request.url.path[:80])
    data, packed = as_json(lang, services, picture, around, beyond, own)
    return cached_response(request, data, "application/json", packed)


@router.get("/favicon.ico", include_in_schema=False)
async def icon() -> Response:
    """Browsers ask for it wherever no page names another: beside bare JSON."""
    return FileResponse(STATIC / "css/icon.svg")


@router.get("/api/docs", include_in_schema=False)
async def docs(request: Request) -> Response:
    return render(request, "api.html")
