"""The page of the ZooKeeper course."""

from fastapi import APIRouter, Request, Response

from app.learn.chapters.source import ADDRESS, PATH, chapters
from app.learn.glossary.entries import claims_named
from app.learn.lessons.compiled import lesson_summary
from app.learn.lessons.paths import path_summaries, paths
from app.learn.web.shelf import AShelf
from app.learn.web.topics import lenses_for
from app.rendering.render import render
from app.rendering.scripts import modules_of

pages = APIRouter(include_in_schema=False)


@pages.get(ADDRESS)
def zookeeper_course(request: Request, shelf: AShelf) -> Response:
    """Show each chapter's lessons, notes and corrections. It links only to lessons that this site offers."""
    claims = {id: claims_named(it.claims) for id, it in chapters().items()}
    return render(
        request, "chapters.html", later=("pages", "player", "topics", "paths", "chapters"),
        modules=modules_of("learn/topic/chapters-main.js"), chapters=list(chapters().values()), claims=claims,
        lenses=lenses_for(it.run for listed in claims.values() for it in listed), stops=paths()[PATH],
        timed=path_summaries(shelf).get(PATH), named={it.name: lesson_summary(it) for it in shelf.course()},
    )  # fmt: skip
