"""The agenda of a plan or a class, in a frame of somebody else's page."""

from collections.abc import Container
from typing import Annotated

from fastapi import APIRouter, Path, Request
from starlette.responses import Response

from app.learn.web.shelf import AShelf
from app.rendering.render import render
from app.sim.errors import Refused
from app.teach.classes.disclosure import reached_parts
from app.teach.classes.plan import Plan, ready_plans
from app.teach.web.class_access import AClass
from app.teach.web.class_plan import agenda, picture

pages = APIRouter(prefix="/embed", include_in_schema=False)


@pages.get("/plans/{name}")
def plan(request: Request, shelf: AShelf, name: Annotated[str, Path(max_length=60)]) -> Response:
    """Show the agenda of a plan that comes with the program."""
    if name not in ready_plans():
        raise Refused("unknown-plan")
    return _agenda(request, shelf, ready_plans()[name], "plan", f"/plans#plan-{name}")


@pages.get("/classes/{id}")
def of_class(request: Request, shelf: AShelf, session: AClass) -> Response:
    """Show the agenda of a class, and the way into the class. Whoever has a seat finds in the class what is
    left to do at home."""
    state = session.state
    kind, act = ("over", f"/class/{session.id}") if state.ended else ("class", f"/join?id={session.id}")
    return _agenda(request, shelf, state.progress.plan, kind, act, reached_parts(state))


def _agenda(
    request: Request, shelf: AShelf, plan: Plan, kind: str, act: str, reached: Container[int] | None = None
) -> Response:
    """Render a plan for another site's page. `act` is where the button leads, in a window of its own: a
    seat's cookie is for our own pages alone."""
    return render(
        request, "embed-plan.html", later=("plans", "embed"), plan=plan, parts=agenda(plan, shelf, reached),
        picture=picture(plan, shelf), kind=kind, act=act, theme=request.query_params.get("theme", ""),
    )  # fmt: skip
