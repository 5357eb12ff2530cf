"""`/practice`: generated questions, and the solver for questions that people bring.

A generated question is small, so it takes its turn in a thread and nobody waits for a process to start. So
does a typed one, unless its kind searches: then it is solved in a process, as every typed question's run is.
The kinds are imported late, for a quick start.
"""

from typing import Annotated, Any

from fastapi import APIRouter, Path, Request, Response
from msgspec import convert, to_builtins
from msgspec.json import encode
from pydantic import Field

from app.jobs.queue import compute, take_turn
from app.learn.practice.versions import FIRST
from app.learn.web.shelf import the_shelf
from app.learn.web.taught import teaching_of
from app.rendering.render import render
from app.rendering.scripts import modules_of
from app.sim.errors import Refused
from app.web.dependencies import PROBLEMS, Strict, json_bytes

pages = APIRouter(include_in_schema=False)
router = APIRouter(prefix="/api/practice", tags=["api"], responses=PROBLEMS)
Name = Annotated[str, Path(max_length=40)]
TEXTS = ("pages", "practice", "practice-question")


class TypedQuestion(Strict):
    text: str = Field(max_length=20_000)


Word = Annotated[str, Field(max_length=4000)]
Values = Annotated[dict[Word, Word], Field(max_length=16)]


class DraftRow(Strict):
    name: Word = ""
    values: Values = Field({})
    items: list[Values] = Field([], max_length=32)


class QuestionDraft(Strict):
    """What stands in the editor. A question's `layout` says which tables and slots its kind has."""

    tables: dict[Word, Annotated[list[DraftRow], Field(max_length=32)]] = Field({}, max_length=4)
    settings: Values = Field({})


class EditedQuestion(Strict):
    """A `draft`, or else a `text`."""

    text: str = Field("", max_length=20_000)
    draft: QuestionDraft | None = None

    def source(self) -> Any:
        from app.learn.practice.form import Draft

        return convert(self.draft.model_dump(), Draft) if self.draft else self.text


def skills() -> list[dict[str, Any]]:
    from app.learn.practice.sheets import overview

    described: list[dict[str, Any]] = to_builtins(overview())
    return described


@pages.get("/practice")
def practice_page(request: Request) -> Response:
    """Show a question of the skill that is due, and all skills."""
    return _page(request, None)


@pages.get("/practice/mistakes")
def mistakes_page(request: Request) -> Response:
    """Show the wrong rules that this browser's learner has used. Only the browser knows which."""
    from app.learn.practice.sheets import wrong_rules

    modules = modules_of("learn/practice/mistakes-main.js")
    described = to_builtins(wrong_rules())
    return render(
        request, "mistakes.html", later=("pages", "practice"), modules=modules, skills=described,
        lessons=the_shelf(request).folders(),
    )  # fmt: skip


@pages.get("/practice/own")
def own_page(request: Request) -> Response:
    """Open on *Ask your own question*."""
    return _page(request, None, "ask")


@pages.get("/practice/{kind}")
def skill_page(request: Request, kind: Name) -> Response:
    if not (skill := next((it for it in skills() if it["name"] == kind), None)):
        raise Refused("unknown-page", path=f"/practice/{kind}")
    return _page(request, skill)


def _page(request: Request, skill: dict[str, Any] | None, here: str = "") -> Response:
    modules = modules_of("learn/practice/main.js")
    listed = [it | teaching_of(the_shelf(request), it["name"]) for it in skills()]
    return render(
        request, "practice.html", later=TEXTS, modules=modules, skills=listed, skill=skill, here_as=here
    )


@router.get("/{kind}/{seed}")
async def practice_question(request: Request, kind: Name, seed: int, generator: int = FIRST) -> Response:
    """Return the question of a kind and a seed with its key: `{kind, seed, fingerprint, text, question,
    key, layout, draft}`. `text` is the question as one types it, and `draft` as it stands in the editor,
    which `layout` describes. `generator` is the version of the generators, and is in
    the answer unless it is 1. See docs/reference/practice.md."""
    return json_bytes(await take_turn(request, lambda _: _sheet(kind, seed, generator)))


@router.get("/{kind}/{seed}/runs/{run}")
async def practice_run(
    request: Request, kind: Name, seed: int, run: Name, generator: int = FIRST
) -> Response:
    """Return a run of that question, in the form of a scenario's recording. `run` is `proof`, or the name of
    a wrong rule or an example in its key."""
    return json_bytes(await take_turn(request, lambda _: _recording(kind, seed, run, generator)))


@router.get("/instructions")
def practice_instructions() -> Response:
    """Return `{en, zh}`: a prompt with which an AI assistant transcribes a question for `/draft`."""
    from app.learn.practice.instructions import instructions

    return json_bytes(encode(instructions()))


@router.post("/kinds")
async def practice_kinds(request: Request, body: TypedQuestion) -> Response:
    """Say which kind a typed question is: `{kinds, asksOther, explains, nearest, parts}`. `kinds` has the
    likeliest, or none. `asksOther` says that they do not answer what the text asks, and `explains` that it
    asks why or how. `nearest` is a kind of the protocol that it names, or empty. `parts` has one text for
    each block, if an assistant's reply has several."""
    return json_bytes(await take_turn(request, lambda _: _recognised(body.text)))


@router.post("/{kind}/own")
async def own_practice_question(request: Request, kind: Name, body: TypedQuestion) -> Response:
    """Solve a typed question. The answer has the same form as a generated question. If the search was
    incomplete, the `response` of its key is empty."""
    from app.learn.practice.registry import kind_named

    if kind_named(kind).searches:
        return json_bytes(await compute(request, _sheet, kind, body.text))
    return json_bytes(await take_turn(request, lambda _: _sheet(kind, body.text)))


@router.post("/{kind}/own/runs/{run}")
async def own_practice_run(request: Request, kind: Name, run: Name, body: TypedQuestion) -> Response:
    """Return a run of a typed question."""
    return json_bytes(await compute(request, _recording, kind, body.text, run))


@router.post("/{kind}/draft")
async def practice_draft(request: Request, kind: Name, body: EditedQuestion) -> Response:
    """Fill the editor from a text, or solve what stands in it: `{layout, draft, unread}`, and a `sheet` with
    the question and its key, or else a `problem`. With `needsCheck`, a person should compare the draft with
    the text first. With `needsEdit`, the draft is known to differ from the text, and is not to be shown.
    `quotes` has the sentences or lines that were not read whole."""
    from app.learn.practice.registry import kind_named

    if kind_named(kind).searches:
        return json_bytes(await compute(request, _edited, kind, body.source()))
    return json_bytes(await take_turn(request, lambda _: _edited(kind, body.source())))


@router.post("/{kind}/draft/runs/{run}")
async def practice_draft_run(request: Request, kind: Name, run: Name, body: EditedQuestion) -> Response:
    """Return a run of a question in the editor."""
    return json_bytes(await compute(request, _recording, kind, body.source(), run))


def _recognised(text: str) -> bytes:
    from app.learn.practice.sheets import recognised

    return recognised(text)


def _edited(kind: str, source: Any) -> bytes:
    from app.learn.practice.sheets import edited

    return edited(kind, source)


def _sheet(kind: str, source: int | str, version: int = FIRST) -> bytes:
    from app.learn.practice.sheets import sheet

    return sheet(kind, source, version)


def _recording(kind: str, source: Any, run: str, version: int = FIRST) -> bytes:
    from app.learn.practice.sheets import recording

    return recording(kind, source, run, version)
