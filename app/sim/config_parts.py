"""The parts of a configuration that can be read without knowing the cluster: network, disks and script."""

from __future__ import annotations

import re
from functools import cached_property
from typing import Annotated, Any, Literal

from pydantic import (
    AfterValidator,
    BaseModel,
    BeforeValidator,
    ConfigDict,
    Field,
    PlainSerializer,
    SerializerFunctionWrapHandler,
    model_serializer,
    model_validator,
)
from pydantic_core import PydanticCustomError

from app.sim.commands import Command
from app.sim.delays import spoken_delay
from app.sim.errors import Refused, find, refusals
from app.sim.grammar import parse
from app.sim.units import micros, span, spoken_span


class Strict(BaseModel):
    """A part of a configuration: unknown keys are refused."""

    model_config = ConfigDict(extra="forbid", frozen=True, strict=True)


def readable_span(value: str | None) -> str | None:
    """Return a duration in its shortest form. Raises PydanticCustomError for a bad one, so that the refusal
    names its key."""
    try:
        return value if value is None else spoken_span(span(value))
    except Refused as refused:
        raise PydanticCustomError("span", "{what}", {"what": refused.message()}) from None


def readable_delay(value: str) -> str:
    """Return a link's delay, which may be a distribution, in its shortest form. Raises PydanticCustomError
    for a bad one, so that the refusal names its key."""
    try:
        return spoken_delay(value)
    except Refused as refused:
        raise PydanticCustomError("span", "{what}", {"what": refused.message()}) from None


DelayText = Annotated[str, AfterValidator(readable_delay)]
SpanText = Annotated[str, AfterValidator(readable_span)]


def from_digits(value: Any) -> Any:
    return int(value) if isinstance(value, str) and re.fullmatch("[0-9]{1,19}", value) else value


def countable_by_browsers(value: int) -> int | str:
    """Return the number, or its digits as a text if a browser would round it."""
    return value if value < 2**53 else str(value)


Whole = Annotated[int, BeforeValidator(from_digits), PlainSerializer(countable_by_browsers, when_used="json")]
"""An integer that may be larger than a browser can count: in JSON such a one travels as text."""


class NetworkConfig(Strict):
    """The configuration of all links: one hop takes about 20 ms unless told otherwise; `delays` are those of
    some kinds of messages."""

    delay: DelayText = "15ms..25ms"
    delays: dict[str, DelayText] = Field(default_factory=dict, max_length=50)
    loss: float = Field(default=0.0, ge=0, le=1)
    duplicate: float = Field(default=0.0, ge=0, le=1)
    fifo: bool = False
    largest: int = Field(default=0, ge=0, lt=2**53)
    """Messages with more bytes are lost; 0: none are."""


class DiskConfig(Strict):
    """The configuration of disks: how long a durable write takes; none at all unless told otherwise."""

    latency: SpanText | None = None


POINTING = ("point", "topics", "rest")
"""The keys of a step that only direct the picture."""


class Step(Strict):
    """A step of a script: when its moment has come, its commands are executed, in order."""

    at: str | None = None
    after: str | None = None
    when: str | None = None
    do: list[str] = Field(default_factory=list, max_length=100)
    refused: Literal[True] | str | None = None
    """Its commands are expected to be refused: for whatever reason, or with this code."""
    say: dict[str, str] | None = None
    point: list[str] | None = Field(default=None, max_length=40)
    """What `say` points at in the picture (app/sim/references.py). It has no effect on the run."""
    topics: list[str] | None = Field(default=None, max_length=40)
    """The side facts that the picture prints meanwhile."""
    rest: str | None = None
    """How long after `say` a frame's picture rests, if that is before the next sentence."""

    @model_serializer(mode="wrap")
    def _without_unused_keys(self, serialize: SerializerFunctionWrapHandler):  # type: ignore[no-untyped-def]
        """Keep a step that points at nothing as earlier releases wrote it, and can read it. A return type
        would replace the step's schema."""
        return {
            key: value for key, value in serialize(self).items() if value is not None or key not in POINTING
        }

    @cached_property
    def commands(self) -> tuple[Command, ...]:
        """The commands of `do`, parsed. Raises Refused."""
        return tuple(map(parse, self.do))

    @model_validator(mode="after")
    def _has_one_moment(self) -> Step:
        if sum(x is not None for x in (self.at, self.after, self.when)) != 1:
            raise Refused("step-moment")
        for text in (self.at, self.after, self.rest):
            if text is not None:
                micros(text)
        if not self.say and any(getattr(self, key) is not None for key in POINTING):
            raise Refused("point-without-say")
        if self.refused is not None and not self.do:
            raise Refused("refused-nothing")
        if isinstance(self.refused, str):
            find(self.refused, refusals(), "unknown-refusal")
        return self


class Expectation(Strict):
    """An expectation of a scenario: a condition (at the end, `at` a time, `by` a time, or `always`), a law's
    verdict, or that no client waits longer for an answer than `wait`."""

    that: str | None = None
    law: str | None = None
    wait: str | None = None
    is_: Annotated[str, Field(alias="is", pattern="^(holds|broken)$")] = "holds"
    at: str | None = None
    by: str | None = None
    always: bool = False

    @model_validator(mode="after")
    def _has_one_subject(self) -> Expectation:
        if sum(subject is not None for subject in (self.that, self.law, self.wait)) != 1:
            raise Refused("expect-subject")
        moments = sum((self.at is not None, self.by is not None, self.always))
        if moments > 1 or (moments and self.wait is not None):
            raise Refused("expect-moment")
        for text in (self.at, self.by, self.wait):
            if text is not None:
                micros(text)
        return self
