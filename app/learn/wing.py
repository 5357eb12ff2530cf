"""What the course adds to the core."""

from __future__ import annotations

from collections.abc import AsyncIterator, Iterable
from contextlib import asynccontextmanager
from typing import TYPE_CHECKING

from app.server.wings import Command, Wing

if TYPE_CHECKING:
    from fastapi import APIRouter

    from app.server.services import Services


class Learn(Wing):
    commands = {
        "lesson": Command("app.learn.lessons.cli", "check lessons, or begin a new one", ("--protocols",)),
        "lab": Command("app.learn.labs.cli", "check labs, in which a learner writes a piece of a protocol"),
        "practice": Command("app.learn.practice.cli", "generate practice questions, or solve your own"),
        "level": Command("app.learn.levels.cli", "check or solve levels, in which one rule is changed"),
    }

    def install(self, services: Services) -> None:
        from app.learn.topics.source import addresses_by_protocol
        from app.learn.web.rounds import way_in
        from app.learn.web.shelf import install_shelf

        install_shelf(services)
        services.way_in = way_in
        services.summaries = addresses_by_protocol
        services.search_cache = {}

    @asynccontextmanager
    async def running(self, services: Services) -> AsyncIterator[None]:
        if services.lessons.visitors_lessons is not None:
            services.lessons.visitors_lessons.begin()
        yield

    def routers(self) -> Iterable[APIRouter]:
        from app.learn.web import (
            chapters,
            course_pages,
            embed,
            invent,
            lesson_challenges,
            lesson_pages,
            lessons,
            levels,
            practice,
            rounds,
            search,
            shop,
            tasks,
            topics,
            visitors_lessons,
            workbench,
        )

        yield from (rounds.pages, invent.pages, invent.router)  # first: `/lessons/{name}` matches them too
        yield from (visitors_lessons.router, lessons.router, lesson_challenges.router, lesson_pages.pages)
        yield from (levels.router, levels.pages, tasks.router, shop.router, chapters.pages)
        yield from (course_pages.pages, topics.pages, search.pages, workbench.router, embed.pages)
        yield from (practice.router, practice.pages)  # last: `/practice/{kind}` matches other pages too

    def static_answers(self, services: Services) -> Iterable[str]:
        from app.learn.practice.sheets import starter_addresses
        from app.learn.web import invent, lesson_pages, lessons, search, shop, workbench

        yield from workbench.static_answers()
        yield from starter_addresses()
        yield from (lesson_pages.PATHS, lesson_pages.REVIEW)
        yield from search.STATIC_ANSWERS
        yield from lessons.static_answers(services.lessons)
        yield from invent.static_answers()
        yield from shop.static_answers(services.lessons)


WING = Learn()
