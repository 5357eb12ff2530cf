"""`/embed/`: what may be in a frame of somebody else's page. It plays recorded runs; no room is behind it."""

from html import escape
from typing import Annotated, Any, Literal
from urllib.parse import parse_qs, urlencode, urlsplit

from fastapi import APIRouter, Query, Request
from starlette.responses import Response

from app.jobs.queue import draw
from app.learn.lessons.compiled import dare_text, lesson_summary
from app.learn.lessons.shelf import Shelf
from app.learn.web.first_picture import find_lesson
from app.learn.web.shelf import AShelf
from app.learn.web.stills import StillAddress, draw_frame, draw_picture
from app.pictures.picture import Theme
from app.pictures.player import player
from app.rendering.caching import cached_response
from app.rendering.file_versions import static_version
from app.rendering.first_picture import wait_for
from app.rendering.language import language
from app.rendering.link_previews import title_and_summary
from app.rendering.render import render
from app.rendering.scripts import lenses_of, modules_of
from app.sim.errors import Refused
from app.texts import pick
from app.visitors import prefix, public_address
from protocols.registry import PROTOCOLS

pages = APIRouter(prefix="/embed", include_in_schema=False)
Name = Annotated[str, Query(max_length=60)]
TYPES = {"png": "image/png", "svg": "image/svg+xml"}


@pages.get("/")
async def frame(
    request: Request,
    shelf: AShelf,
    lesson: Name = "",
    scenario: Name = "",
    protocol: Name = "",
    start: Annotated[str, Query(alias="from", max_length=40)] = "",
    challenge: Annotated[str, Query(max_length=40)] = "",
    wants_still: Annotated[str, Query(alias="still", max_length=40)] = "1",
) -> Response:
    """Show the player, which finds in the page's own address what to play. Until it does, or without scripts,
    the page has a picture of how the run begins. With `still=0` it does not wait for that picture."""
    asked = StillAddress(lesson, scenario, protocol, start, challenge)
    still = (
        await wait_for(_first_picture(request, shelf, asked), request.app.state.pictures.patience)
        if any(asked[:3]) and wants_still != "0"
        else ""
    )
    return render(
        request, "embed.html", later=("embed",), modules=modules_of("learn/embed-main.js"),
        lenses=" ".join(lenses_of(PROTOCOLS)), lesson=lesson, still=still,
    )  # fmt: skip


async def _first_picture(request: Request, shelf: Shelf, asked: StillAddress) -> bytes:
    """Draw the first picture. Raises Refused where the address names nothing: the page says so."""
    return await draw(request, draw_frame, await find_lesson(shelf, asked.lesson), asked, language(request))


@pages.get("/picture.{kind}")
async def still(
    request: Request,
    shelf: AShelf,
    kind: Literal["png", "svg"],
    lesson: Name = "",
    scenario: Name = "",
    protocol: Name = "",
    at: Annotated[str, Query(max_length=40)] = "",
    challenge: Annotated[str, Query(max_length=40)] = "",
    theme: Theme = "light",
    caption: bool = True,
) -> Response:
    """Return a moment as a picture, which pages of any site may show."""
    asked, lang = StillAddress(lesson, scenario, protocol, at, challenge), language(request)
    lessons = await find_lesson(shelf, lesson)
    data = await draw(request, draw_picture, lessons, asked, lang, theme, kind, caption)
    response = cached_response(request, data, TYPES[kind])
    response.headers["Cross-Origin-Resource-Policy"] = "cross-origin"
    return response


@pages.get("/oembed")
def oembed(
    request: Request,
    shelf: AShelf,
    url: Annotated[str, Query(max_length=2000)],
    maxwidth: Annotated[int, Query(ge=100)] = 720,
    maxheight: Annotated[int, Query(ge=100)] = 450,
) -> dict[str, Any]:
    """Describe the player for a page's address, in the format of oembed.com. Raises Refused if nothing plays
    at that address. The shop does not play in a frame, so it is described as a picture."""
    try:
        found = urlsplit(url)
    except ValueError:
        raise Refused("unknown-page", path=url[:60]) from None
    asked = {key: values[0] for key, values in parse_qs(found.query).items()}
    path = found.path.removeprefix(prefix(request))
    query: dict[str, str] = {
        key: asked[key] for key in ("scenario", "protocol") if path == "/open" and key in asked
    }
    if path.startswith("/lessons/"):
        query = {"lesson": shelf.lesson(path.removeprefix("/lessons/")).name}
    if not query:
        raise Refused("unknown-page", path=path[:60])
    home, lang = public_address(request), pick(asked.get("lang")) if "lang" in asked else language(request)
    kind, name = next(iter(query.items()))
    challenge, is_shop = {}, False
    if kind == "lesson":
        lesson, step = shelf.lesson(name), asked.get("challenge", "")
        summary, is_shop = lesson_summary(lesson), lesson.about.shop is not None
        title = summary["title"][lang]
        if step in summary["challenges"]:
            title, challenge = dare_text(lesson, lesson.texts[lang].step[step], lang), {"challenge": step}
    else:
        title, _ = title_and_summary(kind, name, lang)
    if "lang" in asked:
        query["lang"] = lang
    picture = f"{home}/embed/picture.png?{urlencode(query | challenge)}"
    shown = (
        _photo(picture, maxwidth, maxheight)
        if is_shop
        else _player(f"{home}/embed/?{urlencode(query)}", title, maxwidth, maxheight)
    )
    return {
        "version": "1.0",
        "provider_name": "Quorumscope",
        "provider_url": home,
        "title": title,
        **shown,
        "thumbnail_url": picture,
        "thumbnail_width": 1200,
        "thumbnail_height": 750,
    }


def _player(address: str, title: str, most_width: int, most_height: int) -> dict[str, Any]:
    width, height = min(most_width, 720), min(most_height, 450)
    frame = '<iframe src="{}" width="{}" height="{}" title="{}" style="border: 0; max-width: 100%"></iframe>'
    html = frame.format(escape(address), width, height, escape(title))
    return {"type": "rich", "html": html, "width": width, "height": height}


def _photo(address: str, most_width: int, most_height: int) -> dict[str, Any]:
    width = min(most_width, most_height * 1200 // 750, 1200)
    return {"type": "photo", "url": address, "width": width, "height": width * 750 // 1200}


@pages.get("/player.txt")
def player_file(request: Request) -> Response:
    """Return all parts of a file that plays a run, except the run itself, which the page that asks has."""
    return cached_response(request, player(static_version().name).encode(), "text/plain; charset=utf-8")
