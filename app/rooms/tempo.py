"""The tempo of a branch: its clock runs fast through silence, and slows down before something happens.

Silence is virtual time in which the services that people look at apply only routine rules, such as those of
heartbeats. A copy of the simulation runs ahead to find where it ends. The tempo only decides how much virtual
time one tick covers, so no outcome depends on it. It never exceeds real time, so a real client's time-outs
have at least as long as they would have in a real cluster.
"""

import math
from collections import deque
from collections.abc import Collection
from contextlib import redirect_stdout
from dataclasses import dataclass
from typing import NamedTuple

from app.sim.cluster import FOREVER
from app.sim.events import Delivered
from app.sim.simulation import Simulation
from app.sim.timeline import Timeline
from app.sim.trace import Event
from protocols.registry import protocol_of

HORIZON_US = 1_500_000
"""How far the copy runs ahead."""
SCOUT_EVENTS_PER_TICK = 800
RESCOUT_SECONDS = 0.2
"""The least wall time between two copies. Every command needs a new one, and real clients give many."""
LONGEST_FLIGHT_US = 50_000
"""Of a message on a slow link, only the last part of the way is shown slowly."""
AFTERMATH_US = 250_000
"""After a crash, people wait for the timer that notices it. What was under way counts as silence until a
server's timer fires, for so long at most."""

SILENCE_SECONDS = 0.9
"""The wall time in which a silence passes, before the clock slows down."""
LEAST_SPEEDUP = 8.0
ACCELERATION_SECONDS, BRAKE_SECONDS = 0.08, 0.12
"""The time constants of speeding up and of slowing down."""

PATIENT_SECONDS, DOUBLING_SECONDS = 6.0, 0.85
"""When an experiment begins to speed up, and how long its speed then takes to double."""
ELECTION_SPEEDUP, ELECTION_US = 2.0, 400_000
"""The most that an experiment speeds up an election, and for how long before its end."""
LONGEST_EXPERIMENT_SECONDS = 25.0
"""The page that began an experiment ends it. If that page has left, the room does after this time."""


@dataclass
class Experiment:
    """Somebody has given commands, and waits to see what comes of them."""

    events: tuple[int, int]
    """The first and the last event that the commands made."""
    least_speedup: float = 1.0
    crashed_at: int | None = None
    """The virtual time, if the commands have crashed a machine."""
    is_unseen: bool = False
    seconds: float = 0.0
    """The wall time for which it has been played."""

    @property
    def speedup(self) -> float:
        """How much faster than usual even the messages that matter are played by now."""
        return max(self.least_speedup, 2 ** ((self.seconds - PATIENT_SECONDS) / DOUBLING_SECONDS))


class BusySpan(NamedTuple):
    """A stretch of virtual time that is worth watching."""

    start: int
    end: int


class Scout:
    """A copy of a branch's simulation that runs ahead, and what it has found."""

    def __init__(self, line: Timeline, services: Collection[str], crashed_at: int | None) -> None:
        self._sim: Simulation | None = line.sim.copy()
        self._servers = line.config.nodes
        self._aftermath_until = 0 if crashed_at is None else crashed_at + AFTERMATH_US
        self._services = services
        self._commands = line.journal[-1:]
        self._sent = {id: sent.time for id, sent in line.sim.cluster.in_flight.items()}
        self._busy_spans: deque[BusySpan] = deque()
        self._elections: list[int] = []
        """The times at which an election is won."""
        self.known_until = line.time

    def fits(self, line: Timeline, services: Collection[str]) -> bool:
        """Return whether its findings still hold: nobody has given a command, or turned to other services."""
        return self._commands == line.journal[-1:] and self._services == services

    def next_busy_span(self, now: int) -> BusySpan | None:
        """Return what is going on now, or else what comes first; None if nothing is known to come."""
        while self._busy_spans and self._busy_spans[0].end <= now:
            self._busy_spans.popleft()
        needed = (
            max(self._busy_spans[0].end + LONGEST_FLIGHT_US, now + ELECTION_US)
            if self._busy_spans
            else FOREVER
        )
        if self.known_until < needed:
            self._run_ahead(now + HORIZON_US)
        return self._busy_spans[0] if self._busy_spans else None

    def sees_election(self, now: int) -> bool:
        """Return whether an election is about to be won."""
        self._elections = [time for time in self._elections if time > now]
        return any(time <= now + ELECTION_US for time in self._elections)

    def _run_ahead(self, until: int) -> None:
        if self._sim is None:
            return
        try:
            with redirect_stdout(None):  # what a handler prints is printed when the branch comes to it
                self._sim.advance(until, SCOUT_EVENTS_PER_TICK)
        except Exception:  # the branch meets the same error later, and reports it
            self._sim = None
            return
        self.known_until = self._sim.now
        events = self._sim.take()
        marks = [(mark, e.time) for e in events if e.service in self._services for mark in election_marks(e)]
        self._elections += [time for mark, time in marks if mark == "election"]
        if marks and marks[0][0] == "election":  # it was under way at the crash, and is no silence
            self._aftermath_until = 0
        for event in events:
            self._note(event)
        self._sent = {id: sent.time for id, sent in self._sim.cluster.in_flight.items()}

    def _note(self, event: Event) -> None:
        if event.kind == "send":
            self._sent[event.seq] = event.time
        if not is_news(event, self._services):
            return
        if event.kind == "timeout" and event.node in self._servers:
            self._aftermath_until = 0
        if event.time < self._aftermath_until:
            return
        sent = self._sent[Delivered(*event.body).id] if event.kind == "deliver" else event.time
        start = max(sent, event.time - LONGEST_FLIGHT_US)
        while self._busy_spans and self._busy_spans[-1].end >= start:
            start = min(start, self._busy_spans.pop().start)
        self._busy_spans.append(BusySpan(start, event.time))


def election_marks(event: Event) -> list[str]:
    """Return the marks with which the event begins or ends an election."""
    rules = protocol_of(event.service).rules
    marks = (rules[name].mark for name, _ in event.why if name in rules)
    return [mark for mark in marks if mark in ("candidate", "election")]


def is_news(event: Event, services: Collection[str]) -> bool:
    """Return whether somebody who looks at these services would not want to miss the event."""
    if not event.service:
        return event.kind != "drop"
    if event.service not in services or not (event.why or event.kind == "deliver"):
        return False
    rules = protocol_of(event.service).rules
    if not event.why:
        return not rules  # a protocol that explains nothing has no routine
    return any(name not in rules or not rules[name].routine for name, _ in event.why)


class Tempo:
    """Decides, tick by tick, how fast one branch runs."""

    def __init__(self) -> None:
        self.experiment: Experiment | None = None
        self._scout: Scout | None = None
        self._scout_seconds = RESCOUT_SECONDS
        self._silent_since = 0
        self._speed = 0.0

    def begin(self, experiment: Experiment) -> None:
        self.experiment, self._scout, self._scout_seconds = experiment, None, RESCOUT_SECONDS

    def end(self) -> None:
        self.experiment = None

    def count(self, wall_seconds: float) -> bool:
        """Count the wall time of a tick. Return whether an experiment has ended because it took too long."""
        self._scout_seconds += wall_seconds
        if self.experiment is None:
            return False
        self.experiment.seconds += wall_seconds
        if self.experiment.seconds > LONGEST_EXPERIMENT_SECONDS:
            self.end()
        return self.experiment is None

    def speed(self, line: Timeline, services: Collection[str], usual: float, wall_seconds: float) -> float:
        """Return the speed of the next tick, for people who look at these services."""
        reachable = max(self._speed, usual) * math.exp(min(wall_seconds, 1) / ACCELERATION_SECONDS)
        racing = min(self._racing_speed(line, services, usual, wall_seconds), reachable)
        speedup = self.experiment.speedup if self.experiment else 1
        is_seen = not (self.experiment and self.experiment.is_unseen)
        if is_seen and self._scout and self._scout.sees_election(line.time):
            speedup = min(speedup, ELECTION_SPEEDUP)
        self._speed = min(max(usual * speedup, racing), 1.0)
        return self._speed

    def _racing_speed(
        self, line: Timeline, services: Collection[str], usual: float, wall_seconds: float
    ) -> float:
        """Return the speed at which the present silence is to pass, or 0 if there is none to skip."""
        scout = self._scout_for(line, services)
        if scout is None:
            return 0
        span = scout.next_busy_span(line.time)
        if span is not None and span.start <= line.time:
            self._silent_since = span.end
            return 0
        if self.experiment is None and span is None:  # there is nothing to wait for
            return 0
        end = min(span.start if span else FOREVER, scout.known_until)
        racing = max(usual * LEAST_SPEEDUP, (end - self._silent_since) / 1e6 / SILENCE_SECONDS)
        braking = (end - line.time) / 1e6 / max(BRAKE_SECONDS, wall_seconds)
        return min(racing, braking)

    def _scout_for(self, line: Timeline, services: Collection[str]) -> Scout | None:
        """Return a scout that knows what comes; None if commands come too quickly, or a copy is costly."""
        scout = self._scout
        if scout is None or not scout.fits(line, services) or scout.known_until + HORIZON_US < line.time:
            self._scout = None
            if self._scout_seconds >= RESCOUT_SECONDS and line.sim.cluster.is_cheap_to_copy:
                self._scout = Scout(line, services, self.experiment.crashed_at if self.experiment else None)
                self._scout_seconds, self._silent_since = 0.0, line.time
        return self._scout
