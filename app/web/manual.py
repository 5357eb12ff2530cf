"""The manual: the pages of docs/ as pages of the site. Where there is `NAME.zh.md` beside `NAME.md`, it is
the page in Chinese; most pages are in English alone."""

from __future__ import annotations

import posixpath
import re
from functools import lru_cache
from typing import TYPE_CHECKING, Annotated, NamedTuple

from fastapi import APIRouter, Path, Request
from starlette.responses import FileResponse, Response

from app.rendering.language import language
from app.rendering.render import render
from app.rendering.scripts import modules_of
from app.resources import DOCS
from app.sim.errors import Refused
from app.texts import LANGS, Lang
from app.visitors import prefix

if TYPE_CHECKING:
    from markdown_it.token import Token
    from markupsafe import Markup

pages = APIRouter(prefix="/manual", include_in_schema=False)
NAME = re.compile(r"([a-z0-9-]+/)?[a-z0-9-]+")
LINK = re.compile(r"(?P<page>[^:#]+?)(?:\.(?P<lang>zh))?\.md(?P<place>#.*)?")
CONTENTS = {
    "learn": ("lessons", "live-room", "show-me", "practice", "levels", "search", "accessibility"),
    "teach": ("classes", "courses", "exams", "writing"),
    "run": ("install", "deployment", "settings", "storage", "security"),
    "yours": ("logs", "clusters", "your-raft", "histories"),
    "build": ("scenarios", "your-protocol", "python", "api"),
    "know": ("zookeeper", "znode-backup", "costs", "promises", "figures"),
}
"""The files at the top of docs/, by what people come for. They lead to the others. Their words are
`manual.part.PART`, `manual.NAME` and `manual.NAME.text`."""
RENAMED = {"protocol": "api", "protocols": "your-protocol", "terms": "search"}
"""Former names of pages. They show the page itself, because a static site cannot redirect."""
ELSEWHERE = ("#", "https://", "http://")


class Text(NamedTuple):
    name: str
    lang: Lang
    title: str
    html: Markup


@pages.get("")
def contents(request: Request) -> Response:
    return _page(request, None)


@pages.get("/images/{name}.png")
def image(request: Request, name: Annotated[str, Path(max_length=80)]) -> Response:
    file = DOCS / "images" / f"{name}.png"
    if not NAME.fullmatch(name) or not file.is_file():
        raise Refused("unknown-page", path=request.url.path[:80])
    return FileResponse(file)


@pages.get("/{name:path}")
def text(request: Request, name: Annotated[str, Path(max_length=80)]) -> Response:
    name = RENAMED.get(name, name)
    if not NAME.fullmatch(name) or not (DOCS / f"{name}.md").is_file():
        raise Refused("unknown-page", path=request.url.path[:80])
    return _page(request, _read_page(request, name))


def _page(request: Request, shown: Text | None) -> Response:
    """Render a page of the manual, with the contents beside the text."""
    return render(
        request, "manual.html", later=("pages", "manual"), modules=modules_of("core-pages/manual-main.js"),
        contents=CONTENTS, shown=shown, languages=_languages_of(shown.name) if shown else "",
    )  # fmt: skip


def _languages_of(name: str) -> str:
    return " ".join(lang for lang in LANGS if lang == "en" or (DOCS / f"{name}.{lang}.md").is_file())


def _read_page(request: Request, name: str) -> Text:
    lang = language(request)
    own = DOCS / f"{name}.{lang}.md"
    file, lang = (own, lang) if own.is_file() else (DOCS / f"{name}.md", "en")
    return _render_page(name, lang, file.read_text(encoding="utf-8"), f"{prefix(request)}/manual")


@lru_cache(maxsize=100)
def _render_page(name: str, lang: Lang, source: str, home: str) -> Text:
    """Render a page of the manual. `home` is what the manual's addresses begin with."""
    from markdown_it import MarkdownIt  # a server in a visitor's browser has no manual
    from markupsafe import Markup

    reader = MarkdownIt("commonmark").enable("table")
    tokens = reader.parse(source)
    for i, token in enumerate(tokens):
        if token.type == "heading_open":
            token.attrSet("id", anchor(tokens[i + 1].content))
        _lead(token.children or [], name, home)
        token.children = [it for it in token.children or [] if _is_there(it, name)]
        for picture in (it for it in token.children if it.type == "image"):
            picture.attrSet("src", f"{home}/images/{posixpath.basename(str(picture.attrGet('src')))}")
    title = next(_plain_text(token) for token in tokens if token.type == "inline")
    html = Markup(reader.renderer.render(tokens, reader.options, {}))
    return Text(name, lang, title, html)


def _is_there(token: Token, name: str) -> bool:
    """Say whether it can be shown: an installed package has the manual without its pictures."""
    return token.type != "image" or ((DOCS / name).parent / str(token.attrGet("src"))).is_file()


def _plain_text(inline: Token) -> str:
    return "".join(" " if it.type == "softbreak" else it.content for it in inline.children or [])


def anchor(heading: str) -> str:
    """Return the anchor that GitHub makes of a heading, so that links to a part of a page work in both
    places."""
    return re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-")


def _lead(inline: list[Token], name: str, home: str) -> None:
    """Turn links between the files into links between the pages. What is not served is no link."""
    for i, token in enumerate(inline):
        address = str(token.attrGet("href") or "")
        if token.type != "link_open" or address.startswith(ELSEWHERE):
            continue
        found = LINK.fullmatch(address)
        there = posixpath.normpath(posixpath.join(posixpath.dirname(name), found["page"])) if found else ".."
        if found and not there.startswith("..") and (DOCS / f"{there}.md").is_file():
            other = f"?lang={found['lang'] or 'en'}" if there == name and not found["place"] else ""
            token.attrSet("href", f"{home}/{there}{other}{found['place'] or ''}")
        else:
            close = next(it for it in inline[i:] if it.type == "link_close")
            token.tag = close.tag = "span"
            token.attrs = {}
