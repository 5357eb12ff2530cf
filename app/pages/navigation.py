"""The five entrances of the site, and the pages behind each.

Their words are `pages.part.ENTRANCE`, `pages.nav.NAME` and `pages.text.NAME`."""

from typing import NamedTuple

from fastapi import Request


class Page(NamedTuple):
    name: str
    address: str


ENTRANCES = {
    "learn": (
        Page("lessons", "/lessons"),
        Page("chapters", "/zookeeper-course"),
        Page("topics", "/topics"),
        Page("glossary", "/glossary"),
        Page("museum", "/museum"),
        Page("homework", "/homework"),
    ),
    "practice": (
        Page("practice", "/practice"),
        Page("ask", "/practice/own"),
        Page("levels", "/practice/rules"),
        Page("exam", "/exam"),
        Page("mistakes", "/practice/mistakes"),
    ),
    "live": (
        Page("live", "/live"),
        Page("znodes", "/live?show=zookeeper&picture=tree"),
        Page("quorum", "/quorum"),
        Page("gallery", "/protocols"),
    ),
    "teach": (
        Page("teach", "/teach"),
        Page("plans", "/plans"),
        Page("join", "/join"),
        Page("assign", "/assign"),
        Page("paper", "/paper"),
    ),
    "tools": (
        Page("tools", "/tools"),
        Page("workbench", "/workbench"),
        Page("logs", "/logs"),
        Page("outage", "/outage"),
    ),
}
"""An entrance leads to its first page."""
IN_THE_COURSE = (
    Page("foundations", "/foundations"),
    Page("models", "/models"),
    Page("cap", "/cap"),
    Page("compare", "/compare"),
)
"""These are reached from their place in the course, and belong to the entrance `learn`."""


def navigation(request: Request) -> dict[str, object]:
    """Return what templates know of the site, without the pages of wings that are absent."""
    entrances = {name: _served(request, pages) for name, pages in ENTRANCES.items()}
    if len(entrances["tools"]) == 1:  # only the page that lists them
        del entrances["tools"]
    return {
        "ENTRANCES": {name: pages for name, pages in entrances.items() if pages},
        "IN_THE_COURSE": [page.name for page in IN_THE_COURSE],
        "PAGES": served_pages(request),
        "has_search": bool(_served(request, (Page("search", "/search"),))),
    }


def served_pages(request: Request) -> list[Page]:
    return _served(request, (*(page for pages in ENTRANCES.values() for page in pages), *IN_THE_COURSE))


def _served(request: Request, pages: tuple[Page, ...]) -> list[Page]:
    paths = {getattr(route, "path", "") for route in request.app.routes}
    return [page for page in pages if page.address.partition("?")[0] in paths]
