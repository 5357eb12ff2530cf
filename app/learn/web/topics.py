"""`/topics`: one page for each topic, and the comparisons."""

from collections.abc import Iterable
from typing import Any

from fastapi import APIRouter, Request, Response

from app.learn.glossary.entries import claims_named, sources
from app.learn.labs.compiled import lab_summary
from app.learn.labs.lab import labs
from app.learn.lessons.compiled import lesson_summary
from app.learn.lessons.shelf import Shelf
from app.learn.levels.frames import summary_of as level_summary
from app.learn.levels.shelf import levels
from app.learn.search.runs import catalogue_text
from app.learn.topics.source import Summary, Topic, Words, comparisons, summaries, topics
from app.learn.web.shelf import AShelf, Name
from app.rendering.render import render
from app.rendering.scripts import lenses_of, modules_of
from app.sim.errors import Refused
from app.sim.scenario import incidents, shipped_scenario
from app.texts import LANGS
from app.web.protocols import summary_of

pages = APIRouter(include_in_schema=False)
Links = dict[str, Words]
"""Titles by their addresses."""


@pages.get("/topics")
def list_of_topics(request: Request) -> Response:
    modules = modules_of("core-pages/plain-main.js")
    return render(request, "topics.html", later=("pages", "topics"), modules=modules, summaries=summaries())


@pages.get("/topics/{name}")
def topic_page(request: Request, shelf: AShelf, name: Name) -> Response:
    """Show a topic or a comparison. It links only to lessons that this site offers."""
    if comparison := comparisons().get(name):
        return _page(request, "topic-comparison.html", comparison, [it.run for it in comparison.columns])
    topic = topics().get(name)
    if topic is None:
        raise Refused("unknown-page", path=f"/topics/{name}")
    claims = claims_named(topic.claims)
    runs = [it.run for it in topic.statements] + [it.run for it in claims]
    return _page(request, "topic.html", topic, runs, claims=claims, index=_index(topic, shelf))


def _index(topic: Topic, shelf: Shelf) -> dict[str, Links]:
    """Return all that the site has on a topic, by kind."""
    offered = {it.name: lesson_summary(it) for it in shelf.course() if it.name in topic.lessons}
    its_levels = [level_summary(it) for it in levels(shelf.folder) if it.protocol in topic.protocols]
    its_labs = [lab_summary(it) for it in labs() if it.name in topic.labs]
    compared = [it for it in comparisons().values() if any(col.topic == topic.id for col in it.columns)]
    rooms = {f"/open?protocol={it}": catalogue_text(f"protocol.{it}") for it in topic.protocols}
    return {
        "lessons": {f"/lessons/{it}": offered[it]["title"] for it in topic.lessons if it in offered},
        "practice": {f"/practice/{it}": catalogue_text(f"practice.{it}.title") for it in topic.skills},
        "levels": {f"/practice/rules/{it['name']}": it["title"] for it in its_levels},
        "labs": {f"/workbench#lab={it['name']}": it["title"] for it in its_labs},
        "bugs": _real_bugs(topic),
        "room": topic.playgrounds | rooms,
        "compared": {it.address: it.title for it in compared},
    }


def _real_bugs(topic: Topic) -> Links:
    """Return the museum's incidents, its bugs that name an origin, and the hall with the others."""
    its = [it for it, _ in incidents() if it.protocol in topic.protocols]
    links = {f"/museum#{it.name}": {lang: it.title[lang] for lang in LANGS} for it in its}
    for id in (it.id for name in topic.protocols for it in summary_of(name).mutants):
        if any(catalogue_text(f"mutant.{id}.origin").values()):
            links[f"/museum#bug-{id}"] = catalogue_text(f"mutant.{id}")
    return links | {f"/museum#{name}": catalogue_text("topics.bugs.all") for name in topic.protocols[:1]}


def lenses_for(runs: Iterable[str]) -> str:
    """Return the lenses that a page needs to play these scenarios. Empty names are skipped."""
    services = {service for run in runs if run for service in shipped_scenario(run).config.services}
    return " ".join(lenses_of(sorted(services)))


def _page(request: Request, template: str, it: Summary, runs: list[str], **context: Any) -> Response:
    return render(
        request, template, later=("pages", "player", "topics"), modules=modules_of("learn/topic/main.js"),
        lenses=lenses_for(runs), it=it, topics=topics(), sources=[sources()[id] for id in it.sources],
        **context,
    )  # fmt: skip
