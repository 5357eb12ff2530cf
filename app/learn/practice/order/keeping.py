"""A question that people bring to `delivery`: which orders does a run keep, if nothing is held back?"""

from __future__ import annotations

from typing import Any

import msgspec

from app.learn.practice.kind import Solution, Variant
from app.learn.practice.order import reading
from app.learn.practice.order.events import PLAIN, Event, Execution, Lanes
from app.learn.practice.order.holding import ORDERS, Order, check_broadcasts, disagreements
from app.learn.practice.order.pictures import Scene
from app.learn.practice.question import Field, Option, Question
from app.learn.practice.reading import convert
from app.learn.practice.text import Text, say
from app.sim.errors import Refused


class Keeping(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    events: Lanes
    keeps: tuple[Order, ...]
    """The orders that are asked about."""

    @property
    def execution(self) -> Execution:
        return Execution(self.events, PLAIN, "", loopback=True)


def _deliveries(execution: Execution) -> list[list[Event]]:
    """Return the events at which each process delivers. A sender does so at once, unless it receives its own
    message later."""
    deferred = {start for end, start in execution.source.items() if start.lane == end.lane}
    return [[it for it in lane if it.message and it not in deferred] for lane in execution.lanes]


def breach(execution: Execution, order: Order) -> Text | None:
    """Say how delivery on arrival breaks an order, if it does."""
    deliveries = _deliveries(execution)
    if order == "total":
        for one, other, early, late in disagreements([[it.message for it in lane] for lane in deliveries]):
            first, second = execution.processes[one], execution.processes[other]
            return say("delivery.broken.total", one=first, other=second, early=early, late=late)
        return None
    for event in (it for it in execution.order if it in deliveries[it.lane]):
        send = execution.sends[event.message]
        earlier = [it for it in sorted(execution.past[send]) if order == "causal" or it.lane == send.lane]
        delivered = {it.message for it in deliveries[event.lane] if it.place < event.place}
        if missing := [it.sends for it in earlier if it.sends and it.sends not in delivered]:
            facts = {"message": event.message, "missing": missing, "sender": execution.process(send)}
            return say(f"delivery.broken.{order}", process=execution.process(event), **facts)
    return None


def read(data: Any) -> Keeping:
    given = convert(data, Keeping)
    if not given.keeps:
        raise Refused("practice-delivery-orders")
    check_broadcasts(execution := given.execution, execution.events)
    return Keeping(given.events, tuple(it for it in ORDERS if it in given.keeps))


def pose(given: Keeping) -> Question:
    options = [Option(it, say(f"delivery.keeps.{it}")) for it in ("yes", "no")]
    fields = [
        Field(it, say("delivery.field.keeps", order=say(f"delivery.order.{it}")), options)
        for it in given.keeps
    ]
    scene = Scene(given.execution, say("delivery.caption.keeps"))
    return Question(
        say("delivery.prompt.keeps", orders=[say(f"delivery.order.{it}") for it in given.keeps]),
        [scene.diagram()],
        fields,
    )


def solve(given: Keeping) -> Solution:
    found: dict[str, Text | None] = {it: breach(given.execution, it) for it in given.keeps}
    return Solution(
        {order: not it for order, it in found.items()},
        {order: ["no" if it else "yes"] for order, it in found.items()},
        [it or say(f"delivery.kept.{order}") for order, it in found.items()],
    )


KEEPING = Variant(
    Keeping,
    lambda data: "keeps" in data,
    read,
    pose,
    solve,
    lambda it: reading.keeping_text(it.events, it.keeps),
    "|".join([*reading.ORDER_WORDS.values(), r"order\w*|顺序"]),
)
