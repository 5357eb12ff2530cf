"""What the header links to: the live room's tabs, and the sections of the site with their pages.

Their words are `pages.part.ENTRANCE`, `pages.nav.NAME` and `pages.text.NAME`."""

from functools import partial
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
PARTS = ("learn", "practice", "teach")
"""The entrances that the header names. The footer leads to the others."""
WITHOUT_CLASS_BUTTON = ("join", "assignment", "mycourse", "lti", "teach.course", "plan")
"""Students' pages, and those whose own button opens a class with a course or a plan."""


class Tab(NamedTuple):
    label: str
    query: str
    """Which tab of the live room it is."""
    protocol: str
    """What opens instead on a server without a live room."""


TABS = (
    Tab("2PC", "show=2pc", "2pc"),
    Tab("3PC", "show=3pc", "3pc"),
    Tab("Paxos", "show=paxos", "paxos"),
    Tab("Raft", "show=raft", "raft"),
    Tab("ZAB", "show=zookeeper", "zab"),
    Tab("Znodes", "show=zookeeper&picture=tree", "zookeeper"),
    Tab("NWR", "show=quorum", "quorum"),
)
MORE_TABS = (Tab("Multi-Paxos", "show=multi-paxos", "multi-paxos"),)
"""Only the header's list has room for these."""


def navigation(request: Request) -> dict[str, object]:
    """Return what templates know of the site, without the pages of wings that are absent."""
    entrances = {name: _served(request, pages) for name, pages in ENTRANCES.items()}
    if len(entrances["tools"]) == 1:  # only the page that lists them
        del entrances["tools"]
    is_site = getattr(request.app.state, "is_site", False)
    return {
        "TABS": _links(request, TABS),
        "MORE_TABS": _links(request, MORE_TABS),
        "PARTS": {name: entrances[name] for name in PARTS if entrances[name]},
        "WITHOUT_CLASS_BUTTON": WITHOUT_CLASS_BUTTON,
        "has_classes": bool(entrances["teach"]) and not is_site,
        "section_of": partial(_section_of, list(entrances.values())),
        "ENTRANCES": {name: pages for name, pages in entrances.items() if pages},
        "IN_THE_COURSE": [page.name for page in IN_THE_COURSE],
        "PAGES": served_pages(request),
        "has_search": bool(_served(request, (Page("search", "/search"),))),
    }


def tab_address(request: Request, name: str) -> str:
    """Return where the header's link to a tab leads. `name` is the tab's label in lower case."""
    return next(address for label, address in _links(request, TABS) if label.lower() == name)


def _links(request: Request, tabs: tuple[Tab, ...]) -> tuple[Page, ...]:
    if request.app.state.settings.live:
        return tuple(Page(tab.label, f"/live?{tab.query}") for tab in tabs)
    return tuple(Page(tab.label, f"/open?protocol={tab.protocol}") for tab in tabs)


def _section_of(sections: list[list[Page]], name: str) -> list[Page]:
    """Return the pages of the section that has this page, unless it is alone there."""
    return next((pages for pages in sections if len(pages) > 1 and name in dict(pages)), [])


def served_pages(request: Request) -> list[Page]:
    return _served(request, (*(page for pages in ENTRANCES.values() for page in pages), *IN_THE_COURSE))


def _served(request: Request, pages: tuple[Page, ...]) -> list[Page]:
    paths = {getattr(route, "path", "") for route in request.app.routes}
    return [page for page in pages if page.address.partition("?")[0] in paths]
