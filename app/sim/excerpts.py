"""The latest events of services that are silent between requests.

Other services' heartbeats and commands push a transfer or a ballot out of a branch's history. Its board still
needs these events, so they are kept apart.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Sequence
from operator import attrgetter

import msgspec

from app.sim.config import ClusterConfig
from app.sim.trace import Event
from protocols.registry import client_of

SERVICES = ("2pc", "3pc", "paxos", "quorum", "saga", "tcc")
"""`static/js/core/excerpts.js` has the same list."""
MAX_EVENTS = 2_000


class Excerpt(msgspec.Struct, frozen=True):
    """All events of one service and its clients after the event `since`."""

    since: int
    events: tuple[Event, ...] = ()

    def extended(self, later: Sequence[Event]) -> Excerpt:
        events = (*self.events, *later)
        if len(events) <= MAX_EVENTS:
            return Excerpt(self.since, events)
        return Excerpt(events[-MAX_EVENTS - 1].seq, events[-MAX_EVENTS:])

    def until(self, seq: int) -> Excerpt:
        count = bisect_right(self.events, seq, key=attrgetter("seq"))
        return Excerpt(min(self.since, seq), self.events[:count])


Excerpts = dict[str, Excerpt]
"""By service. Branches share them, so they are replaced and never changed."""


def empty_excerpts(config: ClusterConfig, since: int = 0) -> Excerpts:
    return {service: Excerpt(since) for service in config.services if service in SERVICES}


def extend_excerpts(excerpts: Excerpts, config: ClusterConfig, events: Sequence[Event]) -> Excerpts:
    extended = {}
    for service, excerpt in excerpts.items():
        sides = (service, client_of(service, config.services))
        own = [event for event in events if event.service in sides]
        extended[service] = excerpt.extended(own) if own else excerpt
    return extended


def cut_excerpts(excerpts: Excerpts, seq: int) -> Excerpts:
    """Return the excerpts as they were after that event, as far as they go back."""
    return {service: excerpt.until(seq) for service, excerpt in excerpts.items()}
