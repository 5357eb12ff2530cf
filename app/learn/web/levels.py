"""`/practice/rules`: the levels in which one rule is changed. Each request brings all moves of its game."""

from __future__ import annotations

import asyncio
from typing import Annotated

from fastapi import APIRouter, Request, Response
from pydantic import Field

from app.learn.levels.frames import comparison_of, description_of, position_of, summary_of
from app.learn.levels.game import replay
from app.learn.levels.level import MAX_MOVES
from app.learn.levels.shelf import level_named, levels, shelf_of
from app.learn.web.shelf import AShelf, Name
from app.rendering.render import render
from app.rendering.scripts import lenses_of, modules_of
from app.sim.trace import encode
from app.texts import LANGS, texts_of
from app.web.dependencies import Strict, json_bytes

router = APIRouter(prefix="/api/levels", tags=["api"])
pages = APIRouter(include_in_schema=False)


class LevelMoves(Strict):
    """The moves of an attempt, from the level's start on."""

    moves: list[Annotated[str, Field(max_length=200)]] = Field(max_length=MAX_MOVES)


@router.get("")
def list_levels(shelf: AShelf) -> Response:
    """List the levels in the order of play, without their verdicts."""
    return json_bytes(encode([summary_of(level) for level in levels(shelf.folder)]))


@router.get("/{name}")
def get_level(name: Name, shelf: AShelf) -> Response:
    """Return a level with its texts, diff, verdict, solution and first position."""
    return json_bytes(encode(description_of(level_named(name, shelf.folder))))


@router.post("/{name}/play")
def play_level(name: Name, attempt: LevelMoves, shelf: AShelf) -> Response:
    """Play the moves. Return the frames of the last one, the `outcome`, and the moves that can follow."""
    return json_bytes(encode(position_of(replay(level_named(name, shelf.folder), attempt.moves))))


@router.post("/{name}/compare")
def compare_level(name: Name, attempt: LevelMoves, shelf: AShelf) -> Response:
    """Play the moves against the changed and the correct protocol, and say where the two first differ."""
    return json_bytes(encode(comparison_of(replay(level_named(name, shelf.folder), attempt.moves))))


@pages.get("/practice/rules")
async def levels_page(request: Request, shelf: AShelf) -> Response:
    found, mistakes = await asyncio.to_thread(shelf_of, shelf.folder)
    return render(
        request, "levels.html", later=("pages", "levels"), modules=modules_of("learn/levels/list-main.js"),
        levels=[summary_of(level) for level in found],
        mistakes=[{lang: mistake.message(lang) for lang in LANGS} for mistake in mistakes],
    )  # fmt: skip


@pages.get("/practice/rules/{name}")
async def level_page(request: Request, name: Name, shelf: AShelf) -> Response:
    level = await asyncio.to_thread(level_named, name, shelf.folder)
    names = [other.name for other in await asyncio.to_thread(levels, shelf.folder)]
    number, lenses = names.index(name) + 1, lenses_of([level.protocol])
    return render(
        request, "level.html", later=("pages", "levels"), lenses=" ".join(lenses), texts=texts_of(lenses),
        modules=modules_of("learn/levels/main.js", *(f"lenses/{lens}.js" for lens in lenses)),
        level=summary_of(level), number=number, following=names[number : number + 1],
        description=encode(await asyncio.to_thread(description_of, level)).decode(),
    )  # fmt: skip
