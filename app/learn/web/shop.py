"""Turns of the challenges that are played in the shop."""

import asyncio
from collections.abc import Iterator
from functools import lru_cache, partial
from typing import Annotated, Any

import msgspec
from fastapi import APIRouter, Path, Query, Request, Response

from app.jobs.queue import take_turn
from app.learn.lessons.rounds import UNLISTED_CHALLENGES
from app.learn.lessons.runner import Run
from app.learn.lessons.shelf import Shelf
from app.learn.shop.game import Game
from app.learn.shop.turn import turn_of, words_of
from app.learn.web.shelf import AShelf, Name, rounds_on
from app.rendering.caching import cached_response

router = APIRouter(prefix="/api/lessons", tags=["lessons"])


@router.get("/{name}/steps/{step}/play")
async def play_in_shop(
    request: Request,
    shelf: AShelf,
    name: Name,
    step: Annotated[str, Path(max_length=40)],
    moves: Annotated[str, Query(max_length=1200)] = "",
    struck: bool = False,
    whole: bool = False,
) -> Response:
    """Play moves, separated by commas, in a challenge of the shop, and return the last one's story and how
    the attempt stands: see docs/reference/lessons.md#the-shop. `struck` plays without the challenge's rule,
    and `whole` returns the story of all moves."""
    answer = partial(turn_as_json, shelf, name, step, moves, struck, whole)
    turn = await (take_turn(request, lambda _: answer()) if moves else asyncio.to_thread(answer))
    return cached_response(request, turn, "application/json")


def turn_as_json(
    shelf: Shelf, name: str, step: str, moves: str = "", struck: bool = False, whole: bool = False
) -> bytes:
    return _encoded(shelf.run(name), step, moves, struck, whole, _place_of(shelf, name, step))


Place = tuple[int, int, tuple[str, str] | None]
"""A round's number, the count of rounds, and the challenge that follows."""


@lru_cache(maxsize=256)  # a class makes the same few moves
def _encoded(run: Run, step: str, moves: str, struck: bool, whole: bool, place: Place) -> bytes:
    turn = turn_of(run, step, moves.split(",") if moves else [], struck, whole)
    return msgspec.json.encode({"round": _round(Game(run, step), place, struck)} | turn)


def _round(game: Game, place: Place, struck: bool) -> dict[str, Any]:
    (number, count, following), rules = place, game.rules
    texts = game.lesson.texts["en"].step[game.step.id].challenge
    return {
        "lesson": game.lesson.name,
        "step": game.step.id,
        "number": number,
        "count": count,
        "task": words_of(game, "shop.task" if struck and texts and texts.shop.task else "task"),
        "hints": [words_of(game, f"hints.{n}") for n, _ in enumerate(texts.hints if texts else (), start=1)],
        "tools": rules.tools,
        "settings": [
            {"id": name, "words": words_of(game, f"shop.settings.{name}")} for name in rules.settings
        ],
        "rule": words_of(game, "shop.rule") if rules.mutant else None,
        "solution": rules.solution,
        "next": following and {"lesson": following[0], "step": following[1]},
    }


def _place_of(shelf: Shelf, name: str, step: str) -> Place:
    rounds = rounds_on(shelf)
    row = [
        it for lesson in (rounds if name in rounds else [name]) for it in challenges_in_shop(shelf, lesson)
    ]
    later = row[row.index((name, step)) + 1 :] if (name, step) in row else []
    following = next((it for it in later if it not in UNLISTED_CHALLENGES), None)
    return rounds.index(name) + 1 if name in rounds else 0, len(rounds), following


def challenges_in_shop(shelf: Shelf, name: str) -> list[tuple[str, str]]:
    return [(name, it.id) for it in shelf.lesson(name).about.step if it.challenge and it.challenge.shop]


def all_challenges_in_shop(shelf: Shelf) -> list[tuple[str, str]]:
    return [it for lesson in shelf.course() for it in challenges_in_shop(shelf, lesson.name)]


def static_answers(shelf: Shelf) -> Iterator[str]:
    """Yield the address of each challenge's opening."""
    return (f"/api/lessons/{name}/steps/{step}/play" for name, step in all_challenges_in_shop(shelf))
