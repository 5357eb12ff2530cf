"""When each process delivers the broadcasts that arrive, under FIFO, causal and total order.

In an execution, `send m1` goes to all, and `receive m1` is its arrival. FIFO and causal order count delivered
messages (Birman, Schiper & Stephenson 1991), and a sender delivers its own message at once. In total order, a
sequencer numbers the messages as it sends or receives them, and `number m1` is the arrival of such a number.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise
from typing import Literal

from app.learn.practice.order.events import Event, Execution
from app.learn.practice.order.times import Time
from app.sim.errors import Refused

Order = Literal["fifo", "causal", "total"]
ORDERS: tuple[Order, ...] = ("fifo", "causal", "total")


def check_broadcasts(execution: Execution, asked: list[Event]) -> None:
    for it in execution.events:
        if it.to or (it.does == "receive" and it.sends):
            raise Refused("practice-delivery-event", event=it.name)
    if not any(it.does == "receive" for it in asked):
        raise Refused("practice-delivery-nothing")


class Deliveries:
    """`stamps` replaces the vectors that the messages carry."""

    def __init__(
        self,
        execution: Execution,
        order: Order,
        sequencer: str = "",
        stamps: Mapping[str, Time] | None = None,
    ) -> None:
        self.execution, self.order = execution, order
        self.arrivals = [it for it in execution.events if it.does in ("send", "receive")]
        self.sequence = [it.message for it in self.arrivals if execution.process(it) == sequencer]
        self.stamps = dict(stamps or {})
        """Each counts its own message."""
        self.delivered: list[list[str]] = [[] for _ in execution.lanes]
        self.when: dict[Event, Event] = {}
        """For each arrival whose message is delivered, the event at which that happens."""
        self.vectors: dict[Event, Time] = {}
        """After each event: how many messages of each sender its process has delivered."""
        self.missing: dict[Event, list[str]] = {}
        """For each arrival, the messages that must come first and are not yet delivered."""
        self._numbers = [it for it in execution.events if it.does == "number"]
        self._sequencer = sequencer
        for event in execution.order:
            self._take(event)

    def _take(self, event: Event) -> None:
        if event.does == "send":
            own = [*self._vector(event.lane)]
            own[event.lane] += 1
            self.stamps.setdefault(event.message, tuple(own))
        if event in self.arrivals:
            self.missing[event] = self.needs(event.message, self.delivered[event.lane])
        arrived = [it for it in self.arrivals if it.lane == event.lane and it.place <= event.place]
        while ready := next(
            (it for it in arrived if it not in self.when and self._is_ready(it, event)), None
        ):
            self.when[ready] = event
            self.delivered[event.lane].append(ready.message)
        self.vectors[event] = self._vector(event.lane)

    def _vector(self, lane: int) -> Time:
        senders = [self.execution.sends[it].lane for it in self.delivered[lane]]
        return tuple(map(senders.count, range(len(self.delivered))))

    def _is_ready(self, arrival: Event, now: Event) -> bool:
        if self.order == "total":
            return self._has_number(arrival, now) and not self.needs(
                arrival.message, self.delivered[now.lane]
            )
        sender, own = self.execution.sends[arrival.message].lane, self._vector(now.lane)
        stamp = self.stamps[arrival.message]
        others = (own[it] >= stamp[it] for it in range(len(own)) if it != sender and self.order == "causal")
        return arrival.does == "send" or (stamp[sender] == own[sender] + 1 and all(others))

    def _has_number(self, arrival: Event, now: Event) -> bool:
        """If the execution has no numbers at all, each is known in time."""
        if not self._numbers or self.execution.process(now) == self._sequencer:
            return arrival.message in self.sequence
        return any(
            (it.lane, it.message) == (now.lane, arrival.message) and it.place <= now.place
            for it in self._numbers
        )

    def needs(self, message: str, delivered: list[str], order: Order | None = None) -> list[str]:
        """Return the messages that an order puts before this one, except those that are delivered."""
        if (order := order or self.order) == "total":
            earlier = self.sequence[: self.sequence.index(message)] if message in self.sequence else []
            return [it for it in earlier if it not in delivered]
        send, stamp = self.execution.sends[message], self.stamps[message]
        lanes = range(len(stamp)) if order == "causal" else [send.lane]
        sent = (
            [it.message for it in self.execution.lanes[lane] if it.sends][: stamp[lane]] for lane in lanes
        )
        return [it for messages in sent for it in messages if it != message and it not in delivered]

    def held(self) -> list[Event]:
        return [it for it in self.arrivals if self.when.get(it) != it]

    def overtaken(self) -> Iterator[tuple[Event, str]]:
        """Yield each arrival that is delivered against causal order, with a message that it has overtaken."""
        for it in (it for it in self.execution.as_drawn if it in self.when):
            delivered = self.delivered[it.lane]
            earlier = delivered[: delivered.index(it.message)]
            yield from ((it, other) for other in self.needs(it.message, earlier, "causal"))


def disagreements(delivered: Sequence[Sequence[str]]) -> Iterator[tuple[int, int, str, str]]:
    """Yield two lanes and two messages, which only the first of them delivers in this order."""
    for one, first in enumerate(delivered):
        for other, second in enumerate(delivered[:one]):
            shared = [it for it in first if it in second]
            yield from ((one, other, a, b) for a, b in pairwise(shared) if second.index(a) > second.index(b))
