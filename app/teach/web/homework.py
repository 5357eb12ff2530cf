"""Practice as homework, for the teacher: setting it, and its results. See docs/reference/classes.md."""

import asyncio
import secrets
from typing import Annotated, Any, Literal

from fastapi import APIRouter, Request, Response
from msgspec.structs import replace
from pydantic import Field

from app.learn.practice.registry import KINDS, conventions_named, kind_named
from app.learn.practice.versions import LATEST
from app.learn.web.shelf import AShelf
from app.rooms.hub import Hub
from app.sim.config import ClusterConfig
from app.sim.errors import Refused
from app.teach.classes.events import LEAD, Assign, End, Event, Extend, Lock, Merge, Remove, Rename
from app.teach.classes.homework.report import describe_assignment, describe_skills, view_of_results
from app.teach.classes.homework.rules import check_due
from app.teach.classes.registry import Classes, lead_cookie
from app.teach.classes.session import Session, wall_milliseconds
from app.teach.courses.course import find_course
from app.teach.courses.rights import check_role
from app.teach.courses.teachers import add_item
from app.teach.web import class_plan
from app.teach.web.class_access import ARole, Led, Owned, SomeClasses, private_json, renew_cookies, set_cookie
from app.teach.web.class_scores import record_scores
from app.teach.web.classes import MadeClass
from app.teach.web.course_access import known_teacher
from app.texts import LANGS, full_catalogue
from app.visitors import address, prefix
from app.web.dependencies import AHub, Strict

router = APIRouter(prefix="/api", tags=["homework"])
SkillName = Annotated[str, Field(max_length=40)]
SkillNames = Annotated[list[SkillName], Field(max_length=100)]


class Assignment(Strict):
    skills: SkillNames
    due: Annotated[int, Field(description="Milliseconds since 1970, at most 90 days from now.")]
    conventions: Annotated[
        list[SkillName] | None,
        Field(
            max_length=20, description="Some of the skills' `conventions`. Without it, they stay as they are."
        ),
    ] = None


class NewHomework(Assignment):
    title: Annotated[str, Field(max_length=80)] = ""


class ClassAssignment(Assignment):
    challenges: Annotated[
        bool | None,
        Field(description="Whether the lessons' challenges count in the score. They do until this is false."),
    ] = None


class RosterChange(Strict):
    action: Literal["rename", "remove", "merge", "lock", "unlock", "extend"]
    person: Annotated[str, Field(max_length=20)] = ""
    into: Annotated[str, Field(max_length=20, description="The seat that stays after a merge.")] = ""
    name: Annotated[str, Field(max_length=100)] = ""
    due: Annotated[
        int, Field(ge=0, description="The student's own deadline, in milliseconds since 1970; 0 for none.")
    ] = 0

    def as_event(self) -> Event:
        match self.action:
            case "rename":
                return Rename(self.name, self.person)
            case "remove":
                return Remove(self.person)
            case "merge":
                return Merge(self.person, self.into)
            case "extend":
                return Extend(self.person, due=self.due)
            case _:
                return Lock(self.action == "lock")


def read_skills(names: list[str]) -> tuple[str, ...]:
    """Return these skills in the order of the course, each once. Raises Refused."""
    chosen = {kind_named(name).name for name in names}
    if not chosen:
        raise Refused("assign-no-skills")
    return tuple(name for name in KINDS if name in chosen)


def _read_assignment(asked: Assignment, before: Assign | None = None) -> Assign:
    """Check what is asked. A change keeps the secret and the generators, so that open questions stay."""
    skills = read_skills(asked.skills)
    check_due(asked.due, wall_milliseconds())
    secret, version = (before.secret, before.generator) if before else (secrets.randbits(63), LATEST)
    kept = before.conventions if before else ()
    conventions = kept if asked.conventions is None else conventions_named(asked.conventions)
    return Assign(skills, asked.due, secret, generator=version, conventions=conventions)


def open_homework(classes: Classes, hub: Hub, new: NewHomework, token: str = "") -> tuple[Session, str]:
    """Open a class that ends at once and has only homework. Return it and the lead's token. Its room never
    runs: where servers share a database, the lease of the room decides which of them holds the class."""
    assign, typed = _read_assignment(new), " ".join(new.title.split())
    title: dict[str, str] = {lang: typed or full_catalogue(lang)["assign.untitled"] for lang in LANGS}
    room = hub.add(title, hub.timeline(ClusterConfig()), playing=False)
    session, token = classes.open(room, token=token)
    session.say(LEAD, End(alone=True))
    session.say(LEAD, assign)
    return session, token


@router.get("/homework/skills")
async def homework_skills() -> Response:
    """List the skills for homework: `[{name, topic, title, summary, lessons, conventions}…]`."""
    return private_json(describe_skills(KINDS))


@router.post("/homework", status_code=201)
async def new_homework(
    new: NewHomework, hub: AHub, classes: SomeClasses, request: Request, response: Response
) -> MadeClass:
    """Set homework without a class before it. The answer is that of `POST /api/classes`: students join with
    the code or the id, and the token leads it."""
    hub.check_new_room(address(request), "teaching")
    teacher = await known_teacher(request)
    session, token = open_homework(classes, hub, new)
    if teacher:
        add_item(session.keeper.database, teacher.id, "class", session.id)
    with classes.discarding_on_failure(session):
        await session.keep()
    session.addresses.add(address(request))
    set_cookie(request, response, lead_cookie(session.id), token, classes.days(session))
    url = f"{prefix(request)}/class/{session.id}"
    return MadeClass(id=session.id, code=session.class_facts.code, url=url, token=token)


@router.post("/classes/{id}/homework", status_code=204)
async def set_homework(
    asked: ClassAssignment,
    session: Owned,
    classes: SomeClasses,
    shelf: AShelf,
    request: Request,
    response: Response,
) -> None:
    """For the lead of a class that has ended: sets or changes its skills, its deadline, and whether its
    challenges count."""
    challenges = await asyncio.to_thread(class_plan.challenge_ids, session.state, shelf)
    session = classes.get(session.id)  # it may have been deleted meanwhile
    before = session.state
    counts = before.counts_challenges if asked.challenges is None else asked.challenges
    assign = replace(_read_assignment(asked, before.assignment), challenges=counts)
    session.check_storable()
    session.say(LEAD, assign)
    if (assign.skills, counts) != (before.skills, before.counts_challenges):
        record_scores(session, challenges)
    await session.keep()
    renew_cookies(request, response, session)


@router.get("/classes/{id}/homework/results")
async def homework_results(session: Led, classes: SomeClasses, shelf: AShelf, hub: AHub) -> Response:
    """For the lead: gives each student's score and progress in each skill, who has solved each challenge, and
    the misconceptions, the commonest first."""
    state, course = session.state, session.class_facts.course
    kept = classes.kept_until(session)
    if course:
        kept = (await find_course(session.keeper.database, course)).kept_until(hub.settings.course_days)
    about: dict[str, Any] = {
        "code": session.class_facts.code,
        "open": state.is_open(wall_milliseconds()),
        "ended": state.ended,
        "locked": state.locked,
        "kept": kept,
        "countsChallenges": state.counts_challenges,
        "lessons": state.lessons,
        "conventions": state.assignment.conventions if state.assignment else (),
        "practised": [it.practice.pose.skill for it in state.questions if it.practice],
    }
    students = [person.id for person in state.students if not person.removed]
    about["challenges"] = await asyncio.to_thread(class_plan.challenges_with_solvers, state, shelf, students)
    challenges = await asyncio.to_thread(class_plan.challenge_ids, state, shelf)
    results = await asyncio.to_thread(view_of_results, state, shelf, challenges)
    return private_json(about | describe_assignment(state) | results)


@router.post("/classes/{id}/homework/roster", status_code=204)
async def change_roster(change: RosterChange, role: ARole, session: Led) -> None:
    """For the lead: renames, removes or merges a `person`, extends the person's deadline, or locks the
    homework against new students. An assistant neither removes nor merges."""
    check_role(session, role, change.as_event())
    await session.change(LEAD, change.as_event())
