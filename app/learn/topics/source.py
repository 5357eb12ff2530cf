"""The topics and comparisons in `content`. Their pages, the search and the lectures' slides read these."""

from __future__ import annotations

import re
from functools import cache
from pathlib import Path
from typing import Annotated, Any

import tomli
from pydantic import Field

from app.sim.config_parts import Strict
from app.texts import LANGS, Lang

HOME = Path(__file__).with_name("content")
TOPICS = ("2pc", "3pc", "paxos", "raft", "zookeeper", "zab", "quorums", "cap")
COMPARISONS = ("2pc-3pc-consensus", "raft-zab-multi-paxos")

Words = Annotated[dict[Lang, str], Field(min_length=len(LANGS))]


class Statement(Strict):
    name: Words
    text: Words
    run: str = ""
    """The scenario that shows it."""
    until_ms: int = 0
    """Where that run ends, if the rest of the scenario would erase the evidence."""
    proof: str = ""
    """What the text says of that run, as a condition on its end (app/sim/conditions.py). A test checks it."""


class Rule(Statement):
    """Its `name` is a sentence that can stand alone."""

    without: Words
    """What happens in `run`, where the rule is not followed."""
    harm: str
    """What that does to a client, as a condition on the run's end. It names the harmed client first."""

    @property
    def victim(self) -> str:
        return str(re.findall(r"\bc\d\b", self.harm)[0])


class Prediction(Strict):
    """The question with which a path closes the topic: how does the run without this rule end?"""

    rule: str
    at_ms: int
    """Where the run stops for the question."""
    question: Words
    choices: list[Words]
    answer: int
    """The index of the right choice."""
    proof: str
    """What that choice says, as a condition on the run's end."""


class PictureStep(Strict):
    """One wave of messages."""

    send: str
    """The senders and the receivers, as in `n1 > n2 n3`."""
    message: str
    """The type that these messages have in the run."""
    lost: bool = False
    text: Words

    @property
    def arrows(self) -> list[tuple[str, str]]:
        senders, receivers = self.send.split(">")
        return [(sender, receiver) for sender in senders.split() for receiver in receivers.split()]


class Picture(Strict):
    """A sequence diagram. A test finds its messages in the scenario `run`, in this order."""

    run: str
    lanes: list[str]
    steps: list[PictureStep]


class Table(Strict):
    """Facts to look up."""

    name: Words
    row: dict[str, Words]
    """By a command or a name that is the same in every language."""


class Summary(Strict):
    """What topics and comparisons have in common."""

    id: str
    title: Words
    question: Words
    problem: Words
    sources: list[str]
    """Ids in the glossary's `sources.toml`."""

    @property
    def address(self) -> str:
        return f"/topics/{self.id}"


class Topic(Summary):
    name: Words
    """A short form of the title."""
    term: dict[str, Statement]
    picture: Picture
    rule: dict[str, Rule]
    prediction: Prediction
    why: Words
    limit: dict[str, Statement]
    detail: dict[str, Statement]
    """Questions that exams ask, with their answers."""
    users: Words
    paper: str
    protocols: list[str]
    playgrounds: dict[str, Words] = Field(default_factory=dict)
    """The titles of further pages on which to try it, by their addresses."""
    lessons: list[str]
    skills: list[str]
    labs: list[str] = Field(default_factory=list)
    claims: list[str] = Field(default_factory=list)
    """The glossary's wrong claims about it."""
    table: dict[str, Table] = Field(default_factory=dict)

    @property
    def statements(self) -> list[Statement]:
        return [it for section in (self.term, self.rule, self.limit, self.detail) for it in section.values()]


class Column(Strict):
    topic: str
    name: Words
    run: str
    """A scenario in which the leading server crashes."""


class Row(Strict):
    name: Words
    cells: list[Words]


class Comparison(Summary):
    columns: list[Column]
    row: dict[str, Row]
    conclusion: Words


@cache
def topics() -> dict[str, Topic]:
    return {id: Topic(id=id, **_read(id)) for id in TOPICS}


@cache
def comparisons() -> dict[str, Comparison]:
    return {id: Comparison(id=id, **_read(id)) for id in COMPARISONS}


def summaries() -> list[Summary]:
    return [*topics().values(), *comparisons().values()]


def addresses_by_protocol() -> dict[str, str]:
    return {protocol: topic.address for topic in topics().values() for protocol in topic.protocols}


def _read(id: str) -> dict[str, Any]:
    return tomli.loads((HOME / f"{id}.toml").read_text(encoding="utf-8"))
