"""Plans of classes over HTTP: the ready ones, those under a private link, and their pages."""

import asyncio
from functools import partial
from typing import Annotated, Any, Literal

import msgspec
from fastapi import APIRouter, Depends, Header, Path, Request, Response
from pydantic import Base64Bytes, Field

from app.learn.lessons.lesson import Lesson
from app.learn.lessons.words import spoken_text
from app.learn.web.shelf import AShelf
from app.rendering.language import language
from app.rendering.render import render
from app.rendering.scripts import modules_of
from app.rooms.quotas import IMAGES, PLANS
from app.sim.errors import Refused
from app.sim.scenario import catalogue
from app.teach.classes.plan import Plan, SlidePart, check_plan_file, read_plan, ready_groups, ready_plans
from app.teach.classes.plan_merge import Side
from app.teach.classes.plans import Plans
from app.teach.classes.slides import Node, parse_markdown
from app.teach.courses.teachers import add_item
from app.teach.lecture.part_rooms import question_runs
from app.teach.web.class_plan import check_plan, check_resources, outline
from app.teach.web.course_access import Now, known_teacher, plan_id
from app.teach.web.plan_links import check_runs
from app.teach.web.teacher import new_teacher
from app.texts import LANGS, Lang
from app.visitors import address
from app.web.dependencies import AHub, Strict, admit, unique_keys

router = APIRouter(prefix="/api", tags=["classes"])
pages = APIRouter(include_in_schema=False)

LATER = ("pages", "class", "student", "plans", "taught")
MOST_SAID: dict[Lang, int] = {"en": 40, "zh": 20}
"""Characters of a step's words in the editor's lists."""


class APlan(Strict):
    """`base` and `prefer` apply only to a change of a stored plan."""

    plan: dict[str, Any]
    base: Annotated[
        dict[str, Any] | None,
        Field(description="The plan from which `plan` was made. What others have changed since then stays."),
    ] = None
    prefer: Annotated[Side | None, Field(description="Who wins where both have changed the same.")] = None


class KeptPlan(Strict):
    key: Annotated[str, Field(description="Of the private link, /plan#KEY; also the bearer token.")]


class ChangedPlan(Strict):
    """`lacks`: in a sentence, why no class can follow it as it is."""

    lacks: str
    part: Annotated[int, Field(description="The number of the part that lacks it, from 1.")] = 0
    plan: Annotated[dict[str, Any] | None, Field(description="As stored, if it has others' changes.")] = None
    origins: Annotated[
        list[int | None] | None, Field(description="For each of its parts, the index in the request's plan.")
    ] = None


class NewImage(Strict):
    data: Annotated[Base64Bytes, Field(description="A PNG, JPEG or WebP file in base64.")]


class StoredImage(Strict):
    id: Annotated[str, Field(description="For the field `image` of a slide.")]


def the_plans(request: Request) -> Plans:
    return Plans(request.app.state.database)


async def the_plan_id(request: Request, authorization: Annotated[str, Header(max_length=300)] = "") -> str:
    scheme, _, key = authorization.partition(" ")
    if scheme.lower() != "bearer" or not key.strip():
        raise Refused("unknown-plan")
    return await plan_id(request, key.strip())


SomePlans = Annotated[Plans, Depends(the_plans)]
PlanId = Annotated[str, Depends(the_plan_id)]


async def check_given_plan(given: APlan, shelf: AShelf) -> Plan:
    plan = read_plan(given.plan)
    await asyncio.to_thread(check_plan, plan, shelf)
    return plan


ReadPlan = Annotated[Plan, Depends(check_given_plan)]


@router.post("/plans", status_code=201, dependencies=[Depends(unique_keys)])
async def keep(
    plan: ReadPlan, plans: SomePlans, hub: AHub, request: Request, response: Response, now: Now
) -> KeptPlan:
    """Keep a plan under a new private link, see docs/reference/classes.md#plans. It is added to the teacher's
    link, whose cookie a browser gets with its first plan."""
    hub.check_new_room(address(request), "teaching")
    await check_runs(plan, hub, request)
    admission = await admit(request, PLANS)
    db = request.app.state.database
    teacher = await known_teacher(request) or (await new_teacher(request, response, now))[0]

    def note_owners(id: str) -> None:
        add_item(db, teacher.id, "plan", id)
        admission.record(db, id)

    return KeptPlan(key=await plans.add(plan, note_owners))


@router.get("/plans/ready")
def list_ready_plans(group: Literal["zookeeper", "topics", "further"] | None = None) -> list[dict[str, Any]]:
    """List the plans that come with the program, or one `group`, each as `POST /api/classes` takes it."""
    names = ready_groups()[group] if group else list(ready_plans())
    return [msgspec.to_builtins(ready_plans()[name]) for name in names]


@router.post("/plans/syntax", status_code=204)
async def check_plan_syntax(request: Request) -> None:
    """Refuse the body, which is the text of a plan's file, if it is not a JSON object or has a key twice. The
    refusal names the line. Nothing is stored."""
    await asyncio.to_thread(check_plan_file, (await request.body()).decode())


@router.get("/plan")
async def get_plan(id: PlanId, plans: SomePlans, response: Response) -> dict[str, Any]:
    """Return the plan whose key is in `Authorization: Bearer KEY`."""
    response.headers["Cache-Control"] = "no-store"
    return await plans.find_by_id(id)


@router.post("/plan", response_model_exclude_defaults=True, dependencies=[Depends(unique_keys)])
async def change(
    id: PlanId, given: APlan, plans: SomePlans, shelf: AShelf, hub: AHub, request: Request
) -> ChangedPlan:
    """Change the plan whose key is in `Authorization: Bearer KEY`, even if the new version is unfinished.
    `lacks` says why no class can follow it yet, or is `""`. Without `base`, it replaces what is stored."""
    plan, others = read_plan(given.plan), {}
    if given.base is None:
        await plans.change(id, plan)
    elif (merged := await plans.merge(id, read_plan(given.base), plan, given.prefer)).plan != plan:
        plan, others = merged.plan, {"plan": msgspec.to_builtins(merged.plan), "origins": merged.origins}
    try:
        await asyncio.to_thread(check_plan, plan, shelf)
        await check_resources(plan, hub, plans.images, request)
    except Refused as refused:
        return ChangedPlan(
            lacks=refused.message(language(request)), part=int(refused.params["number"]), **others
        )
    return ChangedPlan(lacks="", **others)


@router.delete("/plan", status_code=204)
async def forget(id: PlanId, plans: SomePlans) -> None:
    """Delete the plan whose key is in `Authorization: Bearer KEY`, with its images."""
    await plans.forget(id)


@router.get("/plan/slides")
async def slide_previews(id: PlanId, plans: SomePlans, response: Response) -> dict[str, list[Node]]:
    """Return each Markdown text of the slides of the plan whose key is in `Authorization: Bearer KEY` as the
    elements that a page shows: texts and `{tag, children}`."""
    response.headers["Cache-Control"] = "no-store"
    slides = [part for part in read_plan(await plans.find_by_id(id)).parts if isinstance(part, SlidePart)]
    texts = [text for slide in slides for text in slide.text.values()]
    return await asyncio.to_thread(lambda: {text: parse_markdown(text) for text in texts})


@router.post("/plan/images", status_code=201)
async def add_image(id: PlanId, image: NewImage, plans: SomePlans, request: Request) -> StoredImage:
    """Store an image for the slides of the plan whose key is in `Authorization: Bearer KEY`."""
    await plans.find_by_id(id)
    return StoredImage(id=await plans.images.add(id, image.data, partial(admit, request, IMAGES)))


@router.get("/images/{id}", responses={200: {"content": {"image/*": {}}}})
async def get_image(id: Annotated[str, Path(pattern="^[0-9a-f]{64}$")], plans: SomePlans) -> Response:
    """Return an image of a slide. Its id is the SHA-256 of its content."""
    media_type, data = await plans.images.get(id)
    return Response(data, 200, {"Cache-Control": "private, max-age=86400, immutable"}, media_type)


# -- pages ---------------------------------------------------------------------------------------------------


@pages.get("/plans")
def contents(request: Request, shelf: AShelf) -> Response:
    """Ready plans, one's own, and the way to a new one."""
    plans = [
        (name, plan.title, msgspec.to_builtins(plan), outline(plan, shelf))
        for name, plan in ready_plans().items()
    ]
    return render(request, "plans.html", later=LATER, modules=modules_of("teach/plans/main.js"), plans=plans)


def _beginnings(lesson: Lesson, lang: Lang) -> list[str]:
    """Return the first words of each step, by which people know the step."""
    most = MOST_SAID[lang]
    captions = [spoken_text(lesson.texts[lang].step[step.id].caption) for step in lesson.about.step]
    return [said if len(said) <= most else f"{said[: most - 1].rstrip()}…" for said in captions]


@pages.get("/plan")
def editor(request: Request, shelf: AShelf) -> Response:
    """Show the editor of a plan. The key of the plan that it opens is in the link's fragment, which browsers
    keep to themselves."""
    lessons = [
        {
            "name": lesson.name,
            "title": {lang: lesson.texts[lang].title for lang in LANGS},
            "steps": [step.id for step in lesson.about.step],
            "begin": {lang: _beginnings(lesson, lang) for lang in LANGS},
        }
        for lesson in shelf.course()
    ]
    scenarios = [
        {"name": it.name, "title": dict(it.title)} for it in (*catalogue(), *question_runs().values())
    ]
    return render(
        request, "plan.html", later=(*LATER, "storyboard"), modules=modules_of("teach/plans/edit-main.js"),
        lessons=lessons, scenarios=scenarios,
    )  # fmt: skip
