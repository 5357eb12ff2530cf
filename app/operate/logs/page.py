"""The page that tells what happened to a cluster from its logs. They are read in the visitor's browser
(app/operate/logs/replay/desk.py): no address here takes any."""

from fastapi import APIRouter, Request
from starlette.responses import Response

from app.rendering.program import program_name
from app.rendering.render import render
from app.rendering.scripts import lenses_of, modules_of

pages = APIRouter(include_in_schema=False)


@pages.get("/logs")
async def page(request: Request) -> Response:
    """Show where files are dropped."""
    lenses = lenses_of(["raft", "zab"])
    return render(
        request, "logs.html", later=("pages", "player", "embed", "reading-logs"), lenses=" ".join(lenses),
        modules=modules_of("operate/logs/main.js", *(f"lenses/{name}.js" for name in lenses)),
        program=await program_name(),
    )  # fmt: skip
