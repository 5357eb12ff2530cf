"""`/paper`: a teacher chooses skills, and gets an exam to print or a question bank to import."""

from __future__ import annotations

import asyncio
import secrets
from typing import Annotated, Literal

from fastapi import APIRouter, Query, Request
from fastapi.exceptions import RequestValidationError
from msgspec import to_builtins
from pydantic import BaseModel, BeforeValidator, Field, ValidationError
from starlette.datastructures import QueryParams
from starlette.responses import Response

from app.jobs.queue import compute
from app.learn.practice.registry import CONVENTIONS, KINDS
from app.learn.practice.text import say
from app.learn.practice.versions import VERSIONS, version_for
from app.rendering.headers import HEADERS
from app.rendering.language import language
from app.rendering.render import render
from app.rendering.scripts import modules_of
from app.sim.errors import Refused
from app.teach.courses.week_plans import taught_skills
from app.teach.exams import items
from app.teach.exams.files import Format, document, files_of, zipped
from app.teach.exams.items import LISTED, Exam, Options, read_lines, read_points
from app.teach.exams.markup import title_of_skill
from app.teach.exams.own import own_questions
from app.teach.exams.variants import slots_of, variants_of
from app.teach.web.course_access import Now, staffed_course, the_database
from app.texts import LANGS, pick
from app.visitors import public_address

pages = APIRouter(prefix="/paper", include_in_schema=False)
OptionalNumber = Annotated[int | None, BeforeValidator(lambda text: text or None)]
"""A form sends an empty field as an empty text."""
PRINT_POLICY = HEADERS["Content-Security-Policy"].replace("style-src 'self'", "style-src 'unsafe-inline'")
"""An exam has its styles inside, so that it can be saved as one file."""
MAX_FORM_BYTES = 10 * items.MAX_OWN_LENGTH
"""A Chinese character takes nine."""


class ExamForm(BaseModel):
    skill: list[str] = Field(default_factory=list, max_length=50)
    variants: int = 4
    questions: OptionalNumber = None
    seed: OptionalNumber = None
    title: str = ""
    format: Format | Literal["print"] = "print"
    generator: OptionalNumber = None
    lang: str = ""
    points: str = ""
    lines: str = ""
    own: str = ""
    convention: list[str] = Field(default_factory=list, max_length=20)

    def options(self, request: Request) -> Options:
        """Return what was asked for. Raises Refused."""
        return Options(
            seed=secrets.randbelow(items.MAX_RANDOM_SEED) if self.seed is None else self.seed,
            variants=self.variants,
            skills=tuple(self.skill),
            questions=self.questions,
            lang=pick(self.lang) if self.lang else language(request),
            title=self.title,
            address=public_address(request),
            version=version_for(self.seed, self.generator),
            points=tuple(map(read_points, LISTED.findall(self.points))) or Options.points,
            lines=read_lines(self.lines) if self.lines else Options.lines,
            own=self.own.replace("\r\n", "\n"),
            conventions=tuple(self.convention),
        )


@pages.get("")
async def form(request: Request, now: Now, course: Annotated[str, Query(max_length=20)] = "") -> Response:
    """Begin with all skills, or for a course's staff with those that it has taught."""
    own = await staffed_course(request, course) if course else None
    taught = await taught_skills(the_database(request), course, now) if own else set()
    return await asyncio.to_thread(_form, request, own.title if own else "", taught)


def _form(request: Request, course: str, taught: set[str]) -> Response:
    skills = [(name, {lang: title_of_skill(name, lang) for lang in LANGS}) for name in KINDS]
    page = render(
        request, "paper.html", later=("pages", "paper"), modules=modules_of("teach/paper-main.js"),
        skills=skills, limits=items, versions=VERSIONS, seed=secrets.randbelow(items.MAX_RANDOM_SEED),
        course=course, taught=taught,
        conventions={it: to_builtins(say(f"convention.{it}")) for it in CONVENTIONS},
    )  # fmt: skip
    # Under `no-referrer` a form is posted without its origin, and so would be refused.
    page.headers["Referrer-Policy"] = "same-origin"
    return page


@pages.get("/exam")
async def exam(request: Request, asked: Annotated[ExamForm, Query()]) -> Response:
    """Return all variants and the key as one page, or the files of a format as one download."""
    options = asked.options(request)
    own = await compute(request, own_questions, options) if options.own.strip() else []
    # Question by question, so that other visitors' work gets its turn.
    made = [await compute(request, variants_of, slot, options.variants) for slot in slots_of(options)] + own
    if asked.format == "print":
        page = await asyncio.to_thread(document, made, options, [*range(options.variants)], with_key=True)
        return Response(page, headers={"Content-Security-Policy": PRINT_POLICY}, media_type="text/html")
    return await asyncio.to_thread(_download, made, options, asked.format)


@pages.post("/exam")
async def posted_exam(request: Request) -> Response:
    """Return the same for the form, whose questions are too long for an address."""
    if len(body := await request.body()) > MAX_FORM_BYTES:
        raise Refused("paper-own-length", most=items.MAX_OWN_LENGTH)
    fields = QueryParams(body)
    try:
        asked = ExamForm.model_validate(
            {**fields, **{it: fields.getlist(it) for it in ("skill", "convention")}}
        )
    except ValidationError as error:
        raise RequestValidationError(error.errors()) from None
    return await exam(request, asked)


def _download(made: Exam, options: Options, format: Format) -> Response:
    files = files_of(made, options, format)
    name, content = next(iter(files.items())) if len(files) == 1 else ("paper.zip", zipped(files))
    headers = {"Content-Disposition": f'attachment; filename="exam-{options.seed}-{name}"'}
    return Response(content, headers=headers, media_type="application/octet-stream")
