"""Learning platforms: the way from a link in a course to a class, and this server's own keys (LTI 1.3).

Seats are cookies for our own pages alone. So a launch goes on in a window of its own, whatever page has begun
it, and what the platform posts there is looked at when our own page asks for it.
"""

from __future__ import annotations

import asyncio
from contextlib import suppress
from typing import TYPE_CHECKING, Annotated, Any
from urllib.parse import parse_qsl, urlencode, urlsplit

import msgspec
from fastapi import APIRouter, Depends, Request, Response
from pydantic import Field
from starlette.responses import RedirectResponse

from app.learn.web.shelf import AShelf
from app.rendering.language import language
from app.rendering.render import render
from app.rendering.scripts import modules_of
from app.sim.errors import Refused
from app.storage.digest import digest
from app.teach.classes.events import LEAD, End
from app.teach.classes.plan import read_plan, ready_plans
from app.teach.classes.registry import Classes, lead_cookie, seat_cookie
from app.teach.classes.session import Session, wall_milliseconds
from app.teach.lecture import lesson_rooms
from app.teach.lti.keeping import Keeper
from app.teach.web.class_access import Led, SomeClasses, set_cookie
from app.teach.web.class_plan import open_planned
from app.teach.web.course_access import the_database
from app.teach.web.homework import NewHomework, open_homework
from app.teach.web.lti_courses import CourseChoice, bind_link, enter_course, link_of, offered_courses
from app.teach.web.plans import the_plans
from app.texts import Lang
from app.visitors import address, prefix
from app.web.dependencies import AHub, Strict

if TYPE_CHECKING:
    from app.teach.lti.launch import Launch
    from app.teach.lti.tool import Tool

router = APIRouter(prefix="/api/lti", include_in_schema=False)
pages = APIRouter(include_in_schema=False)

LOGIN, LAUNCH, CHOOSE = "/embed/lti/login", "/lti/launch", "/embed/lti/choose"
HINTS = ("iss", "client_id", "login_hint", "lti_message_hint")


class Arrival(Strict):
    """The data that a platform has posted for a launch."""

    id_token: Annotated[str, Field(max_length=100_000)]
    state: Annotated[str, Field(max_length=200)]


class Opening(Strict):
    """A class for a link in a course. `names`: students are called as they are there; `alone`: nobody leads
    it, everybody has the plan's days for its lessons. `homework` takes the place of a plan."""

    ticket: Annotated[str, Field(max_length=4_000)]
    plan: dict[str, Any] = Field(default_factory=dict)
    names: bool = False
    alone: bool = False
    homework: NewHomework | None = None


async def the_tool(request: Request) -> Any:
    if request.app.state.lti is None:
        raise Refused("lti-off")
    await request.app.state.lti.load_registered_platforms()
    return request.app.state.lti


ATool = Annotated[Any, Depends(the_tool)]


async def read_parameters(request: Request) -> dict[str, str]:
    """Return the parameters of a request. Platforms may ask or post."""
    body = (await request.body()).decode("utf-8", "replace") if request.method == "POST" else ""
    return dict(request.query_params) | dict(parse_qsl(body))


def own_url(request: Request) -> str:
    """Return the address of this server, as the visitor's browser knows it."""
    return f"{request.url.scheme}://{request.url.netloc}{prefix(request)}"


# -- on the way ----------------------------------------------------------------------------------------------


@pages.api_route(LOGIN, methods=["GET", "POST"])
async def login(request: Request, tool: ATool) -> Response:
    """May be in the platform's frame: it leads to a window of its own, or goes on by itself if it has one."""
    said = await read_parameters(request)
    if not said.get("iss") or not said.get("login_hint"):
        raise Refused("lti-token")
    if urlsplit(said.get("target_link_uri", "")).path.endswith(CHOOSE):
        there = tool.begin_choice(said, own_url(request) + CHOOSE)
        return RedirectResponse(there, 302, {"Cache-Control": "no-store"})
    way = urlencode({name: said[name] for name in HINTS if said.get(name)})
    return render(
        request, "embed-lti.html", later=("lti",), modules=modules_of("teach/lti/login-main.js"), way=way
    )


@pages.get("/lti/start")
async def start(request: Request, tool: ATool) -> Response:
    there, cookie, secret = tool.begin(request.query_params, own_url(request) + LAUNCH)
    response = RedirectResponse(there, 302, {"Cache-Control": "no-store"})
    set_cookie(request, response, cookie, secret, 0)
    return response


@pages.api_route(LAUNCH, methods=["GET", "POST"])
async def launch(request: Request, tool: ATool, shelf: AShelf) -> Response:
    """Show a page of our own, which then sends this server what the platform has posted. Until then, nothing
    of that is believed."""
    said = await read_parameters(request)
    lessons = await asyncio.to_thread(lesson_rooms.list_lessons, shelf)
    return render(
        request, "lti.html", later=("pages", "plans", "lti", "assign"),
        modules=modules_of("teach/lti/main.js"),
        posted={name: said.get(name, "") for name in ("id_token", "state")}, lessons=lessons,
        plans=offered_plans(),
    )  # fmt: skip


def offered_plans() -> list[tuple[str, dict[Lang, str], dict[str, Any]]]:
    """Return the plans that come with the program: for each its name, its title, and the plan itself."""
    return [(name, plan.title, msgspec.to_builtins(plan)) for name, plan in ready_plans().items()]


@pages.get("/lti/keys")
async def keys(tool: ATool) -> dict[str, Any]:
    """By which platforms know this server."""
    public: dict[str, Any] = tool.key.public_keys()
    return public


# -- arrived -------------------------------------------------------------------------------------------------


@router.post("/enter")
async def enter(
    arrival: Arrival, tool: ATool, classes: SomeClasses, request: Request, response: Response
) -> dict[str, Any]:
    """Return the address of the course or class to which the link leads. If there is none yet, or the class
    is past, a teacher gets a ticket to choose."""
    launch = await tool.check(arrival.id_token, arrival.state, request.cookies)
    link = await link_of(the_database(request), launch)
    id, names = await tool.keeper.class_of(launch.activity)
    await classes.locate(id)
    session = classes.sessions.get(id)
    if session is None and link is None and not launch.teaches:
        raise Refused("lti-closed")
    await tool.use_nonce(launch)
    response.delete_cookie(tool.cookie(arrival.state), path=prefix(request) or "/", httponly=True)
    if link is not None:
        return await enter_course(request, response, tool, launch, link)
    there = f"{prefix(request)}/class/{id}"
    if launch.teaches:
        proof = tool.key.proof("lead", launch.activity)
        if launch.members:
            await tool.keeper.course(launch.activity, launch.platform.name, launch.members)
        if session is not None:
            if not classes.is_lead_token(session, proof):  # it was led by another link meanwhile
                await classes.renew_link(session, proof)
            set_cookie(request, response, lead_cookie(id), proof, classes.days(session))
        if session is not None and not _is_past(session):
            return {"url": f"{there}/lead"}
        last = f"{there}/lead" if session else ""
        own = await own_plan(launch.custom.get("plan", ""), request)
        return {"ticket": tool.sign_class_ticket(launch), "custom": launch.custom, "own": own, "last": last}
    assert session is not None
    seat = await _seat(request, tool, classes, session, launch, names)
    set_cookie(request, response, seat_cookie(id), seat, classes.days(session))
    return {"url": there}


async def own_plan(id: str, request: Request) -> dict[str, Any] | None:
    """Return the plan of a teacher's own that was chosen for the link, or None if there is none: see
    app/teach/web/lti_choice.py."""
    with suppress(Refused):
        return await the_plans(request).find_by_id(id) if id else None
    return None


def _is_past(session: Session) -> bool:
    """Return whether the class is over, and nothing that is done at home counts any more."""
    return session.state.ended and wall_milliseconds() > session.state.last_deadline


async def _seat(
    request: Request, tool: Tool, classes: Classes, session: Session, launch: Launch, names: bool
) -> str:
    """Return the value of the cookie for the student's seat in the class. The seat is the same each time that
    student comes, from whatever browser. Raises Refused if the student was removed from the class."""
    token = tool.key.proof("seat", session.id, launch.platform.name, launch.learner)
    known = (p for p in session.state.people.values() if p.seat == digest(token))
    person = next(known, None)
    if person is not None and person.removed:
        raise Refused("class-removed")
    id = person.id if person else ""
    if not id:
        name = launch.name if names else ""
        id, _ = classes.join(session, name, language(request), address(request), token, vetted=True)
    platform, learner, place = launch.platform.name, launch.learner, launch.place
    await Keeper(session.keeper.database).seat(session.id, id, platform, learner, place)
    return f"{id}.{token}"


@router.get("/missing/{id}")
async def missing_students(session: Led, tool: ATool, names: bool = False) -> dict[str, Any]:
    """Return how many students the course has and how many have not come, with their names if the teacher
    asks."""
    there, absent = await tool.count_missing_students(session.id)
    told = {"names": sorted(name for name in absent if name)} if names else {}
    return {"students": there, "missing": len(absent), **told}


@router.get("/refused/{id}")
async def refused_scores(session: Led, tool: ATool) -> list[dict[str, Any]]:
    """Return whose scores the platform refuses, and the HTTP status that it gives as the reason."""
    people = session.state.people
    found = await tool.scores.refused_scores(session.id)
    return [{"name": people[id].name, "status": status} for id, status in found.items() if id in people]


@router.post("/courses")
async def linkable_courses(asked: CourseChoice, tool: ATool, request: Request) -> list[dict[str, Any]]:
    """Return the courses and assignments to which a teacher with a ticket can make a link lead."""
    return await offered_courses(request, tool.context_of(asked.ticket), asked.teacher)


@router.post("/bind")
async def bind_to_course(
    choice: CourseChoice, tool: ATool, request: Request, response: Response
) -> dict[str, str]:
    return {"url": await bind_link(request, response, tool, choice)}


@router.post("/open", status_code=201)
async def open_class(
    new: Opening, tool: ATool, classes: SomeClasses, hub: AHub, shelf: AShelf, request: Request,
    response: Response,
) -> dict[str, str]:  # fmt: skip
    """Open the class of an activity, or return the one that somebody else has opened first."""
    activity = tool.link_of(new.ticket)[0]
    hub.check_new_room(address(request), "classes")
    token = tool.key.proof("lead", activity)
    id, _ = await tool.keeper.class_of(activity)
    await classes.locate(id)
    if id not in classes.sessions or _is_past(classes.sessions[id]):
        if new.homework:
            session, _ = open_homework(classes, hub, new.homework, token)
        else:
            session, _ = await open_planned(classes, hub, shelf, read_plan(new.plan), token)
        id = session.id
        if new.alone and not session.state.ended:
            session.say(LEAD, End(alone=True))
        with classes.discarding_on_failure(session):
            await Keeper(session.keeper.database).begin(activity, id, new.names)
    set_cookie(request, response, lead_cookie(id), token, classes.days(classes.get(id)))
    return {"url": f"{prefix(request)}/class/{id}/lead"}
