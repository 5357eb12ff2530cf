"""A story on a branch: the driver who leads it holds the clock, and the branch follows that driver's picture.

The room gives the driver's page a look-ahead, from a copy of the simulation. The page cuts it into beats,
and reports the time on its screen. No outcome depends on either.
"""

import math
from collections.abc import Collection, Iterable, Sequence
from contextlib import redirect_stdout, suppress
from dataclasses import dataclass
from itertools import dropwhile
from typing import Any

from msgspec import Raw

from app.rooms import wire
from app.rooms.calm import advance_until_calm, is_silent, may_become_calm
from app.rooms.settling import settling_time
from app.rooms.tempo import election_marks, is_news
from app.sim.errors import Refused
from app.sim.events import Sent
from app.sim.simulation import Simulation
from app.sim.timeline import Timeline
from app.sim.trace import Event, encode_events

MOST_EVENTS_PER_SECOND = 3_000
"""A look ahead ends after this many events for each virtual second of its span, because other rooms wait."""
MOST_EVENTS_AHEAD = 15_000
"""The limit for any span, and for one message that advances a branch."""
MAX_SKIP_US = 1_000_000
"""How far a branch skips to the moment that a command waits for."""
ABSENCE_SECONDS = 19.0
"""How long other viewers wait for a driver from whom nothing comes, except for a class's story."""


@dataclass(frozen=True)
class Disconnect:
    """Which page and tab have left in mid-story, and when."""

    page: str
    author: str
    wall_time: float


@dataclass
class Story:
    teller: str
    """The id of the viewer who holds the clock."""
    until: int
    """The virtual time on the driver's screen, which the branch follows."""
    steps: tuple[wire.Step, ...] = ()
    """The beats that have been shown so far."""
    count: int = 0
    holds: bool = True
    """Whether it holds the clock, also while its driver has no connection. Afterwards only its last sentence
    stays."""
    position: int | None = None
    """The index of the beat on the driver's screen."""
    origin: wire.Origin | None = None
    is_class: bool = False
    """Whether its driver leads a class, and so may hold it for any time."""
    disconnect: Disconnect | None = None
    by_student: bool = False
    """Whether a student has begun it for a class, so that the lead's page should take it over."""
    is_behind: bool = False
    """Whether it is told in the branch's past, because the branch cannot wait. It then holds the followers'
    pictures at `until`, but not the clock."""

    @property
    def is_at_answer(self) -> bool:
        """Whether the story's last sentence is on screen, and says whether a write has survived."""
        is_at_end = 0 < len(self.steps) == self.count and self.position in (None, self.count - 1)
        return is_at_end and any("ending" in beat.params for beat in self.steps[-1].beats.values())

    def is_outdated_by(self, events: list[Event]) -> bool:
        """Return whether the last sentence of a story that has ended may be false after these events. It
        outlasts what remains of its own action, such as late replies, but not another election."""
        services = self.steps[-1].beats if self.steps and not self.holds else ()
        return any(election_marks(event) for event in events if event.service in services)

    def describe(self) -> dict[str, Any]:
        story = {"teller": self.teller, "steps": self.steps, "count": self.count, "holds": self.holds}
        optional = {"until": self.until, "position": self.position, "origin": self.origin}
        if self.by_student:
            story["byStudent"] = True
        if self.is_behind:
            story["behind"] = True
        return story | {name: value for name, value in optional.items() if value is not None}


def _future_of(line: Timeline, span: int, until_calm: bool = False) -> tuple[Simulation, bool]:
    """Return a copy of the run at the end of the span, and whether it has stopped before, being calm."""
    future, is_calm = line.sim.copy(), False
    most = min(MOST_EVENTS_AHEAD, math.ceil(MOST_EVENTS_PER_SECOND * span / 1e6))
    # The branch prints what a handler prints, and reports its error, when it gets there.
    with suppress(Exception), redirect_stdout(None):
        if until_calm and may_become_calm(line):
            is_calm = advance_until_calm(future, line.time + span, most)
        else:
            future.advance(line.time + span, most)
    return future, is_calm


def time_of_sending(line: Timeline, wanted: wire.Sending) -> int:
    """Return when these messages will have been sent. Raise Refused unless that is soon."""
    future, _ = _future_of(line, MAX_SKIP_US)
    coming = future.take()
    own, other = (_times_of_sending(coming, it, wanted, line) for it in (wanted.service, wanted.beside))
    if wanted.count >= len(own):
        raise Refused("not-sent", name=wanted.message)
    return max(times[wanted.count] for times in (own, other) if wanted.count < len(times))


def _times_of_sending(coming: list[Event], service: str, wanted: wire.Sending, line: Timeline) -> list[int]:
    """Return when a service has sent no such message yet, when one, when two, and so on."""
    events: Iterable[Event] = (e for e in coming if e.service == service)
    if wanted.rule:
        events = dropwhile(lambda e: all(rule != wanted.rule for rule, _ in e.why), events)
    sends = ((e.time, Sent(*e.body)) for e in events if e.kind == "send" and wanted.sender in ("", e.node))
    if wanted.message == "*":
        return [line.time, *(time for time, sent in sends if sent.dst in line.config.nodes)]
    return [line.time, *(time for time, sent in sends if sent.type == wanted.message)]


def look_ahead(
    line: Timeline,
    services: Collection[str],
    span: int,
    until_calm: bool = False,
    given: Sequence[Event] = (),
) -> dict[str, Any]:
    """Return what these services, the machines and the network will do if nobody interferes, and when
    all services will have settled. The events that were `given` just before come first."""
    future, is_calm = _future_of(line, span, until_calm)
    end = line.time + span
    is_whole = is_calm and is_silent(future, services, end)  # the rest of the span has none of their events
    coming = future.take()
    events = [event for event in (*given, *coming) if not event.service or event.service in services]
    news = next((event for event in reversed(events) if is_news(event, services)), None)
    return {
        "seq": line.head,
        "now": end if is_whole else future.now,
        "events": Raw(encode_events(events)),
        "news": news is not None,
        "newsUntil": news.time if news else 0,
        "settled": settling_time(line.time, line.head, coming),
    } | ({"calmUntil": end} if is_calm else {})
