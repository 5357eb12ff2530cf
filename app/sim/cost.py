"""What a decision costs: messages, bytes, one-way delays and forced writes, counted in a trace.

A decision is asked for by a client. What its request caused (its *work*) is everything that can be reached
from the event in which a member took the request up, along causes, through messages and writes but not
through timers: what a timer makes happen, such as a heartbeat or a retry, would have happened anyway.

Delays are the hops of the chain of causes that leads to the deciding event: the last vote of a quorum is the
one that counts. A member learns of the decision one hop after the member that told it knew: the message that
tells may be caused by something else, a heartbeat or the next request, and then it costs nothing. The whole
definition is in docs/costs.md.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from statistics import median_low
from typing import Any

import msgspec

from app.sim.config import ClusterConfig
from app.sim.events import Delivered, Sent
from app.sim.trace import Event, encode
from protocols.registry import protocol_of

BEFORE_WORK = ("client", "forward")
"""Families of messages that bring a request to the member that takes it up."""
TROUBLE = ("drop", "hold", "reschedule")


@dataclass
class Work:
    """The messages and forced writes that one request caused."""

    origin: Event
    messages: int = 0
    bytes: int = 0
    forced: dict[str, int] = field(default_factory=dict)
    troubled: bool = False
    """One of its messages was lost, held or delayed."""
    hops: int = 0
    """Of its longest chain of messages."""


@dataclass
class Decision:
    """One decision; `work` is None when no client's request led straight to it."""

    value: Any
    mark: str
    event: Event
    work: Work | None
    delays: int
    """One-way delays from the request's arrival to the decision."""
    knew: dict[str, int | None]
    """For each member that knows: its delays."""
    piggybacked: int = 0
    """So many were told by messages that something else had caused."""

    def all_know(self, members: Iterable[str]) -> int | None:
        """Return the number of one-way delays until all members knew of the decision. None if a member does
        not know of it, or if its delays cannot be counted."""
        delays = [self.knew.get(member) for member in members]
        known = [d for d in delays if d is not None]
        return max(known) if len(known) == len(delays) else None


class Ledger:
    """A ledger that reads the trace of one service, event by event."""

    def __init__(self, service: str, members: Iterable[str]) -> None:
        protocol = protocol_of(service)
        self.service = service
        self.members = tuple(members)
        self.rules = {n: r for n, r in protocol.rules.items() if r.decides or r.knows}
        self.families = protocol.families
        self.events: dict[int, Event] = {}
        self.work: dict[int, Work] = {}
        """For each event that belongs to some request's work: that work,"""
        self.depth: dict[int, int] = {}
        """and how many hops it lies behind the request's arrival."""
        self.decisions: dict[Any, Decision] = {}
        self.open: list[Decision] = []
        """Decisions that somebody does not know of yet."""
        self.ordered: dict[str, Work] = {}
        """The work for values that a member knew on taking up the request, as a commander knows his order."""

    def add_events(self, events: Iterable[Event]) -> list[Decision]:
        for e in events:
            if e.service == self.service:
                self.events[e.seq] = e
                self.attribute(e)
                for rule, data in e.why:
                    if rule in self.rules:
                        self.note(e, rule, data)
        return list(self.decisions.values())

    # --- whose work an event is ---------------------------------------------------------------------------

    def attribute(self, e: Event) -> None:
        if e.kind == "deliver" and self.families.get(Delivered(*e.body).type) in BEFORE_WORK:
            self.work[e.seq], self.depth[e.seq] = Work(e), 0
            return
        if e.kind in TROUBLE:
            message = e.body[0]  # in all three
            if message in self.work:
                self.work[message].troubled = True
            return
        work = self.work.get(e.cause)
        if work is None or e.kind == "timeout":
            return
        self.work[e.seq] = work
        self.depth[e.seq] = self.depth[e.cause] + (e.kind == "deliver")
        work.hops = max(work.hops, self.depth[e.seq])
        if e.kind == "send":
            self.count(e, work)
        elif e.kind == "save":
            work.forced[e.node] = work.forced.get(e.node, 0) + 1

    def count(self, e: Event, work: Work) -> None:
        sent = Sent(*e.body)
        if sent.copy_of:
            work.troubled = True  # the network doubled it
        elif sent.dst in self.members and self.families.get(sent.type) not in BEFORE_WORK:
            work.messages += 1
            work.bytes += len(encode(sent.fields))

    # --- decisions ----------------------------------------------------------------------------------------

    def note(self, e: Event, name: str, data: dict[str, Any]) -> None:
        rule = self.rules[name]
        value = data[rule.decides or rule.knows]
        key = repr(value)
        if rule.knows and key not in self.decisions and self.depth.get(e.seq) == 0:
            self.ordered[key] = self.work[e.seq]
        ordered = self.ordered.get(key)
        if ordered and e.kind == "timeout":  # the last round has ended
            self.work[e.seq], self.depth[e.seq] = ordered, ordered.hops
        if rule.decides and key not in self.decisions and not (rule.upto and self.is_past(value)):
            decision = Decision(value, rule.mark, e, self.work.get(e.seq), self.depth.get(e.seq, 0), {})
            if ordered:
                decision.knew[ordered.origin.node] = 0
            decision.knew[e.node] = decision.delays
            self.decisions[key] = decision
            self.open.append(decision)
        told = [d for d in self.open if d.value == value or (rule.upto and d.value <= value)]
        for decision in told:
            if e.node not in decision.knew:
                self.learn(decision, e)
        self.open = [d for d in self.open if len(d.knew) < len(self.members)]

    def is_past(self, value: Any) -> bool:
        """Return whether `value` was decided already, together with a later value."""
        return any(d.value > value for d in self.decisions.values())

    def learn(self, decision: Decision, e: Event) -> None:
        """Record that `e.node` learns of the decision, and how many hops after the member that told it."""
        hops, at, work = 0, e, self.work.get(e.seq)
        while at.seq >= decision.event.seq:
            if at.node in decision.knew:
                knew = decision.knew[at.node]
                decision.knew[e.node] = None if knew is None else knew + hops
                decision.piggybacked += work is not decision.work
                return
            hops += at.kind == "deliver"
            before = self.events.get(at.cause)
            if before is None:
                break
            at = before
        # By itself, from what it had been told before (a learner that counts votes): hops since the request.
        decision.knew[e.node] = self.depth.get(e.seq) if work is decision.work else None


class Measured(msgspec.Struct, frozen=True):
    """The typical cost of decisions of one kind: medians; of two in the middle the lower, which some decision
    really had. Forced writes are those of the member that took the request up (`first`), and of each
    other one (`rest`)."""

    messages: float
    bytes: float
    decide: float
    know: float
    first: float
    rest: float


class Costs(msgspec.Struct, frozen=True, rename="camel"):
    """The decisions of one kind (`commit`, `abort`) of one service.

    `left_out` were not asked for by a client, disturbed by a fault, sent again by a timer, or are not known
    to all yet; `latest` is the event of the latest.
    """

    service: str
    mark: str
    decisions: int
    left_out: int
    latest: int
    measured: Measured | None


def costs(events: Sequence[Event], config: ClusterConfig) -> list[Costs]:
    """Return what the decisions of each service cost, separately for each kind of decision."""
    found: list[Costs] = []
    for service in config.services:
        decisions = Ledger(service, config.nodes).add_events(events)
        for mark in dict.fromkeys(d.mark for d in decisions):
            found.append(sum_costs(service, mark, [d for d in decisions if d.mark == mark], config.nodes))
    return found


def sum_costs(service: str, mark: str, decisions: list[Decision], members: Sequence[str]) -> Costs:
    clean = [
        (d, d.work, know)
        for d in decisions
        if d.work is not None and not d.work.troubled and (know := d.all_know(members)) is not None
    ]
    measured = None
    if clean:
        others = [w.forced.get(m, 0) for _, w, _ in clean for m in members if m != w.origin.node]
        measured = Measured(
            messages=median_low(w.messages for _, w, _ in clean),
            bytes=median_low(w.bytes for _, w, _ in clean),
            decide=median_low(d.delays for d, _, _ in clean),
            know=median_low(know for _, _, know in clean),
            first=median_low(w.forced.get(w.origin.node, 0) for _, w, _ in clean),
            rest=median_low(others or [0]),
        )
    left_out = len(decisions) - len(clean)
    return Costs(service, mark, len(decisions), left_out, decisions[-1].event.seq, measured)
