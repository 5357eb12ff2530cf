"""*Break it* on the front page, and the page that lists its rounds and what came of them."""

from fastapi import APIRouter, Request, Response

from app.learn.lessons.compiled import dare_text, lesson_summary
from app.learn.lessons.paths import offered_paths, stops_of
from app.learn.lessons.rounds import FIRST_ROUND, ROUNDS, UNLISTED_ROUNDS, listed_challenges
from app.learn.lessons.shelf import Shelf
from app.learn.web.shelf import LAST_CARD, AShelf, first_lesson, rounds_on, the_shelf
from app.learn.web.shop_page import openings_of, shop_of
from app.rendering.language import language
from app.rendering.link_previews import card
from app.rendering.render import render
from app.rendering.scripts import modules_of
from app.rendering.way_in import FirstRound, WayIn
from app.sim.errors import Refused
from app.visitors import public_address

pages = APIRouter(include_in_schema=False)


def way_in(request: Request) -> WayIn:
    shelf = the_shelf(request)
    return WayIn(first_lesson(shelf), _first_round(request, shelf))


def _first_round(request: Request, shelf: Shelf) -> FirstRound | None:
    if FIRST_ROUND not in shelf.folders():
        return None
    lesson, lang = shelf.lesson(FIRST_ROUND), language(request)
    shop, step = shop_of(shelf, FIRST_ROUND), lesson.about.step[0].id
    dare = dare_text(lesson, lesson.texts[lang].step[step], lang)
    preview = card(request, "lesson", FIRST_ROUND, dare, shop.task[lang], step)
    home = preview._replace(address=f"{public_address(request)}/?lang={lang}")
    return FirstRound(shop, home)


@pages.get(f"/lessons/{LAST_CARD}")
def last_card(request: Request, shelf: AShelf) -> Response:
    """Show the rounds. Only the visitor's browser knows which of them have been played."""
    rounds = [lesson_summary(shelf.lesson(name)) for name in rounds_on(shelf)]
    if not rounds:
        raise Refused("unknown-lesson", name=LAST_CARD)
    there, first = shelf.folders(), _first_round(request, shelf)
    explaining = {name: lesson for name, lesson in ROUNDS.items() if lesson in there}
    raft = offered_paths(shelf).get("raft")
    return render(
        request, "rounds.html", later=("pages", "rounds", "shop-picture"),
        modules=modules_of("learn/shop/card-main.js"), rounds=rounds, explaining=explaining,
        openings={it["name"]: openings_of(shelf, it["name"])[0]["scene"] for it in rounds},
        earlier=dict(zip(ROUNDS, UNLISTED_ROUNDS, strict=False)), listed_challenges=listed_challenges,
        card=first and first.card, raft_path=raft and stops_of(raft)[0].lesson,
    )  # fmt: skip
