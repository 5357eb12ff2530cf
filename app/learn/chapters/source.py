"""The chapters of the ZooKeeper course. Its page, the search and the slides of its two plans read these."""

from functools import cache
from pathlib import Path

import tomli
from pydantic import Field

from app.learn.topics.source import Words
from app.sim.config_parts import Strict

PATH = "zookeeper"
"""The path that has each chapter's lessons, under the chapter's id (app/learn/lessons/paths.py)."""
ADDRESS = "/zookeeper-course"
EVENINGS = (1, 2)


class Note(Strict):
    """A word that the course's students must know."""

    name: Words
    also: list[str] = Field(default_factory=list)
    """What other courses call it, for the search."""
    text: Words
    shown: str
    """The address of the step or the section that shows it."""

    @property
    def lesson(self) -> str | None:
        page = self.shown.partition("#")[0]
        return page.removeprefix("/lessons/") if page.startswith("/lessons/") else None


class Chapter(Strict):
    id: str
    evening: int
    number: str
    title: Words
    also: list[str] = Field(default_factory=list)
    note: dict[str, Note]
    claims: list[str] = Field(default_factory=list)
    """The glossary's wrong claims that courses make in this chapter."""
    optional: list[str] = Field(default_factory=list)
    """Lessons beside the path."""
    pages: dict[str, Words] = Field(default_factory=dict)
    """The titles of further pages, by their addresses."""

    @property
    def address(self) -> str:
        return f"{ADDRESS}#{self.id}"


@cache
def chapters() -> dict[str, Chapter]:
    found = {}
    for evening in EVENINGS:
        text = Path(__file__).with_name(f"evening-{evening}.toml").read_text(encoding="utf-8")
        for number, (id, table) in enumerate(tomli.loads(text).items(), start=1):
            found[id] = Chapter(id=id, evening=evening, number=f"{evening}.{number}", **table)
    return found
