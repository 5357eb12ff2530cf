"""The search and the glossary: their pages, and the data that browsers fetch for them."""

import gzip
from collections.abc import Callable

import msgspec
from fastapi import APIRouter, Request, Response

from app.jobs.threads import OneAtATime
from app.learn.glossary.entries import TOPICS, glossary, written_forms
from app.learn.lessons.shelf import Shelf
from app.learn.levels.shelf import levels
from app.learn.search.index import other_documents, question_documents, term_documents
from app.learn.web.shelf import AShelf, the_shelf
from app.rendering.caching import cached_response
from app.rendering.file_versions import static_version
from app.rendering.language import language
from app.rendering.navigation import served_pages
from app.rendering.render import render
from app.rendering.scripts import modules_of

pages = APIRouter(include_in_schema=False)
STATIC_ANSWERS = (
    "/search/terms.json",
    "/search/questions.json",
    "/search/index.json",
    "/glossary/terms.json",
    "/glossary/words.json",
)
_in_turn = OneAtATime()
"""A whole class may ask at once, and only the first request should do the work."""


@pages.get("/search")
def search_page(request: Request) -> Response:
    """Show the results for `?q=`, which the page finds itself, so that it also works as a static file."""
    return render(
        request, "search.html", later=("pages", "search"), modules=modules_of("learn/search-main.js")
    )


@pages.get("/search/terms.json")
async def search_terms(request: Request, shelf: AShelf) -> Response:
    return await _in_turn(_cached_json, request, lambda: term_documents(shelf))


@pages.get("/search/questions.json")
async def search_questions(request: Request, shelf: AShelf) -> Response:
    return await _in_turn(_cached_json, request, lambda: question_documents(shelf))


@pages.get("/search/index.json")
async def search_index(request: Request, shelf: AShelf) -> Response:
    return await _in_turn(_cached_json, request, lambda: other_documents(shelf, served_pages(request)))


@pages.get("/glossary")
async def glossary_page(request: Request, shelf: AShelf) -> Response:
    """Serve the page from memory, because it is large and most results of the search lead to it."""

    def page() -> bytes:
        response = render(
            request, "glossary.html", later=("pages", "glossary"),
            modules=modules_of("learn/glossary-main.js"), topics=TOPICS, terms=glossary(shelf),
        )  # fmt: skip
        return bytes(response.body)

    lang = language(request)
    data, packed = await _in_turn(_cached, request, page, lang)
    response = cached_response(request, data, "text/html", packed, **{"Content-Language": lang})
    response.headers.add_vary_header("Accept-Language")
    return response


@pages.get("/glossary/terms.json")
async def glossary_terms(request: Request, shelf: AShelf) -> Response:
    return await _in_turn(_cached_json, request, lambda: _definitions(shelf))


@pages.get("/glossary/words.json")
def glossary_words(request: Request) -> Response:
    return cached_response(request, msgspec.json.encode(written_forms()), "application/json")


def _definitions(shelf: Shelf) -> dict[str, object]:
    keys = ("name", "text", "step", "run", "sources")
    return {it["id"]: {key: it[key] for key in keys} for it in glossary(shelf)}


def _cached_json(request: Request, make: Callable[[], object]) -> Response:
    data, packed = _cached(request, lambda: msgspec.json.encode(make()))
    return cached_response(request, data, "application/json", packed)


def _cached(request: Request, make: Callable[[], bytes], lang: str = "") -> tuple[bytes, bytes]:
    """Return what `make` returns, plain and compressed. It is called again only when a lesson, level or text
    changes."""
    shelf = the_shelf(request)
    lessons = [(lesson.name, lesson.version) for lesson in shelf.course()]
    version = (static_version().name, lessons, levels(shelf.folder))
    cache = request.app.state.search_cache
    key = (request.scope["route"].path, lang)
    if key not in cache or cache[key][0] != version:
        data = make()
        cache[key] = (version, data, gzip.compress(data, 6, mtime=0))
    _, data, packed = cache[key]
    return data, packed
