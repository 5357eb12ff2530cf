"""*Build it*: its page and its recordings."""

import gzip
from collections.abc import Iterator
from functools import cache, lru_cache
from typing import Annotated

import msgspec
from fastapi import APIRouter, Path, Request, Response

from app.jobs.queue import take_turn
from app.learn.invent import NAME
from app.learn.invent.cards import Design, design_named, designs
from app.learn.invent.free import verdict_on
from app.learn.invent.guide import whole_game
from app.learn.web.rounds import way_in
from app.learn.web.shelf import AShelf
from app.rendering.caching import cached_response
from app.rendering.language import language
from app.rendering.link_previews import Card
from app.rendering.render import render
from app.rendering.scripts import modules_of
from app.texts import catalogue
from app.visitors import public_address

router = APIRouter(prefix=f"/api/lessons/{NAME}", tags=["lessons"])
pages = APIRouter(include_in_schema=False)
NEXT_LESSON = "raft-election"


@pages.get(f"/lessons/{NAME}")
def build_it(request: Request, shelf: AShelf) -> Response:
    return render(
        request, "build.html", later=("pages", "build", "shop-picture"),
        modules=modules_of("learn/invent/main.js"), card=_link_preview(request),
        next_lesson=NEXT_LESSON if NEXT_LESSON in shelf.folders() else "",
    )  # fmt: skip


def _link_preview(request: Request) -> Card | None:
    """Return a preview with the front page's picture of the shop, which gives no rule away."""
    first, texts = way_in(request).round, catalogue(language(request), "build")
    address = f"{public_address(request)}/lessons/{NAME}?{request.url.query}".removesuffix("?")
    return first and Card(texts["build.headline"], texts["build.sentence"], address, first.card.picture, "")


@router.get("/game")
def game_of_build_it(request: Request) -> Response:
    """Return the decisions of *Build it*, with the recorded attacks on each choice."""
    data, packed = _encoded_game()
    return cached_response(request, data, "application/json", packed)


@router.get("/designs/{design}")
async def attack_design(request: Request, design: Annotated[str, Path(max_length=80)]) -> Response:
    """Return the recorded attacks that defeat a design: the options of its cards, joined by hyphens."""
    found = design_named(design)
    return cached_response(
        request, await take_turn(request, lambda _: _encoded_verdict(found)), "application/json"
    )


@cache
def _encoded_game() -> tuple[bytes, bytes]:
    data = msgspec.json.encode(whole_game())
    return data, gzip.compress(data, mtime=0)


@lru_cache(maxsize=128)
def _encoded_verdict(design: Design) -> bytes:
    return msgspec.json.encode(verdict_on(design))


def static_answers() -> Iterator[str]:
    yield f"{router.prefix}/game"
    yield from (f"{router.prefix}/designs/{id}" for id in designs())
