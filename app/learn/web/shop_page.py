"""What comes with a page on which the shop is played, so that it begins without another request."""

import json
from typing import Any

from app.learn.lessons.rounds import ROUNDS
from app.learn.lessons.shelf import Shelf
from app.learn.web.shop import challenges_in_shop, turn_as_json
from app.rendering.way_in import Shop
from app.texts import LANGS, Lang, catalogue

GAME_TEXTS = (
    "shop.",
    "story.go",
    "story.back",
    "story.result",
    "story.speed",
    "story.position",
    "stage.awaits.",
    "home.title",
)
"""The beginnings of the keys that the game's scripts use."""


def shop_of(shelf: Shelf, name: str) -> Shop:
    openings = openings_of(shelf, name)
    given = {"openings": openings, "texts": {lang: _game_texts(lang) for lang in LANGS}}
    as_json = json.dumps(given, ensure_ascii=False, separators=(",", ":"))
    return Shop(openings[0]["round"]["task"], as_json, _round_titles(shelf))


def _round_titles(shelf: Shelf) -> dict[str, dict[str, str]]:
    there = shelf.folders()
    return {it: {lang: shelf.lesson(it).texts[lang].title for lang in LANGS} for it in ROUNDS if it in there}


def openings_of(shelf: Shelf, name: str) -> list[dict[str, Any]]:
    """Return the turn before any move, for each challenge of the lesson."""
    return [json.loads(turn_as_json(shelf, name, step)) for _, step in challenges_in_shop(shelf, name)]


def _game_texts(lang: Lang) -> dict[str, str]:
    texts = catalogue(lang, "pages", "shop", "shop-picture")
    return {key: text for key, text in texts.items() if key.startswith(GAME_TEXTS)}
