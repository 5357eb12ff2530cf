"""`/models`: the consistency models, each broken before one's eyes and mended by a switch."""

from collections.abc import Iterator
from typing import Annotated, Any

import msgspec
from fastapi import APIRouter, Path, Query, Request, Response

from app.check.explore.models import CLOCKS, MODELS, Model, config_of
from app.rendering.render import render
from app.rendering.scripts import modules_of
from app.sim.previews import full_run
from app.texts import LANGS
from app.texts import catalogue as texts
from app.web.dependencies import json_bytes

router = APIRouter(prefix="/api/models", tags=["api"])
pages = APIRouter(include_in_schema=False)


@router.get("/{model}/recording")
async def recording(
    model: Annotated[str, Path(max_length=40)], cure: Annotated[str, Query(max_length=40)] = ""
) -> Response:
    """Return the run in which a consistency model of `/models` is broken, or with a `cure` is not: as a
    scenario's recording, with the room's `config`."""
    config = config_of(model, cure)
    room = config.model_dump(mode="json", by_alias=True, exclude_defaults=True)
    run = full_run(config)
    return json_bytes(
        run[:-1] + b',"config":' + msgspec.json.encode(room | {"services": config.services}) + b"}"
    )


@pages.get("/models")
async def models(request: Request) -> Response:
    modules = modules_of("check/models-main.js", "lenses/quorum.js")
    later = ("pages", "player", "models")
    return render(
        request, "models.html", later=later, modules=modules, lenses="quorum", models=MODELS,
        clocks=CLOCKS, choices={model.id: choices(model) for model in (*MODELS, CLOCKS)},
    )  # fmt: skip


def choices(model: Model) -> list[dict[str, Any]]:
    """Return what a player offers to choose from: the schedule as it is, and the schedule with each cure."""
    said = {lang: texts(lang, "models") for lang in LANGS}
    names = ["", *(cure.id for cure in model.cures)]
    keys = {name: f"models.cure.{name}" if name else "models.broken" for name in names}
    return [{"name": n, "title": {lang: said[lang][keys[n]] for lang in LANGS}} for n in names]


def static_answers() -> Iterator[str]:
    for model in (*MODELS, CLOCKS):
        yield f"/api/models/{model.id}/recording"
        yield from (f"/api/models/{model.id}/recording?cure={cure.id}" for cure in model.cures)
