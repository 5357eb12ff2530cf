"""Finds in the trace of a lesson or scenario the moment that its small still shows, and draws it."""

from __future__ import annotations

import json
from bisect import bisect_right
from collections.abc import Collection, Iterator
from typing import Any, NamedTuple

from app.learn.lessons.compiled import lesson_as_json
from app.learn.lessons.runner import Run
from app.learn.lessons.shelf import Shelf
from app.pictures.picture import Moment
from app.pictures.small import Small, read_sheet, ring_at, sheet_of
from app.rendering.moments import MOMENTS, STILLS, Flight
from app.sim.describe import describe_services
from app.sim.expectations import end_of
from app.sim.previews import MOST_PLAYED
from app.sim.scenario import Scenario, catalogue
from app.sim.subject import picture_of_run
from app.sim.timeline import Timeline, plain_view
from app.sim.trace import encode

MOST = 7
"""Messages that a small drawing has room for."""
MOST_FAULTS = 3
"""More faults at once make a moment no more telling."""
TURNS = frozenset(("election", "commit", "abort"))


class Telling(NamedTuple):
    """A moment, how many faults last at it, and the messages that are on their way."""

    time: float
    faults: int
    flights: list[Flight]


class Trace:
    """What a run's events say about faults and messages."""

    def __init__(self, line: Timeline) -> None:
        self.line = line
        self.services: dict[str, Any] = json.loads(encode(describe_services(line.config)))
        self.events: list[list[Any]] = json.loads(encode(line.events(1, line.head)))
        self.flights = [flight for event in self.events if (flight := _flight(event, self.services))]
        self.turns = {event[1] for event in self.events if _is_turn(event, self.services)}
        self.faults = {0: 0} | dict(_count_faults(self.events))

    def telling(self, start: int, end: int) -> Telling:
        """Return the most telling moment between two times: that with most faults, then with most messages,
        and best with those that bring about a decision."""
        changes = list(self.faults)
        flights = [flight for flight in self.flights if flight[0] <= end and flight[1] > start]

        def faults(time: float) -> int:
            return min(self.faults[changes[bisect_right(changes, time) - 1]], MOST_FAULTS)

        def worth(time: float) -> tuple[int, int]:
            there = [flight for flight in flights if flight[0] <= time < flight[1]]
            decides = MOST if any(flight[1] in self.turns for flight in there) else 0
            return faults(time), min(len(there), MOST) + decides - (2 * MOST if len(there) > MOST else 0)

        underway = sorted({sent + 0.6 * (arrives - sent) for sent, arrives, *_ in flights})
        best = max((time for time in (*underway, end, *changes) if start <= time <= end), key=worth)
        there = [
            (src, dst, family, round((best - sent) / (arrives - sent), 2))
            for sent, arrives, src, dst, family in flights
            if sent <= best < arrives
        ]
        return Telling(best, faults(best), there[:MOST])

    def still(self, service: str, start: int, end: int, last_seq: int) -> Small:
        """Draw the most telling moment between two times."""
        return ring_at(self._moment(service, last_seq, round(self.telling(start, end).time)))

    def tree(self, seq: int) -> Small:
        """Draw the znodes after an event."""
        return ring_at(self._moment("zookeeper", seq, self.line.time, "tree")._replace(time=None))

    def _moment(self, service: str, last_seq: int, time: int, picture: str = "") -> Moment:
        seq = min(bisect_right(self.events, time, key=lambda event: event[1]), last_seq)
        view = json.loads(encode(plain_view(self.line.simulation_at(seq))))
        run = {"services": self.services, "view": view, "events": [], "now": time, "picture": picture}
        return Moment(run, seq, service, time)


def trace_of(scenario: Scenario) -> Trace:
    line = Timeline(scenario.config)
    line.advance(end_of(scenario.config), MOST_PLAYED)
    return Trace(line)


def whole_run(trace: Trace, service: str) -> Small:
    said = [event[0] for event in trace.events if event[2] == "say"]
    if said and picture_of_run(trace.line.config):
        return trace.tree(said[(len(said) - 1) // 2])
    return trace.still(service, 0, trace.events[-1][1], trace.line.head)


def stills_of_lesson(run: Run) -> dict[str, Small]:
    """Return a still of each step, and under "" one of the whole lesson."""
    trace, first = Trace(run.line), run.lesson.config.services[0]
    steps = lesson_as_json(run)["steps"]
    trees = {it["id"]: trace.tree(it["end"]["seq"]) for it in steps if it["picture"]}
    is_about_tree = 2 * len(trees) > len(steps)
    whole = max(trees.values(), key=lambda it: len(it.shapes)) if is_about_tree else whole_run(trace, first)
    return {"": whole} | {
        it.step.id: trees.get(it.step.id)
        or trace.still((it.step.show or [first])[0], it.start.time, it.end.time, it.end.seq)
        for it in run.spans
    }


def record_stills(names: Collection[str] = ()) -> None:
    """Write the stills of the shipped lessons and scenarios with these names, or of all."""
    shelf, flights = Shelf(), json.loads(MOMENTS.read_text(encoding="utf-8"))
    for name in (it.name for it in shelf.course() if not names or it.name in names):
        steps = stills_of_lesson(shelf.run(name))
        _write("lessons", recorded("lessons") | {name: steps.pop("")})
        _write(f"steps/{name}", steps)
    for scenario in (it for it in catalogue() if not names or it.name in names):
        trace, sheet = trace_of(scenario), f"scenarios/{scenario.protocol}"
        _write(sheet, recorded(sheet) | {scenario.name: whole_run(trace, scenario.protocol)})
        moment = trace.telling(0, trace.events[-1][1])
        flights[scenario.name] = [] if moment.faults else moment.flights
    known = sorted(it.name for it in catalogue() if flights.get(it.name))
    lines = (f"{json.dumps(name)}: {json.dumps(flights[name])}" for name in known)
    MOMENTS.write_text("{\n" + ",\n".join(lines) + "\n}\n", encoding="utf-8")


def recorded(sheet: str) -> dict[str, Small]:
    file = STILLS / f"{sheet}.json"
    return read_sheet(file.read_text(encoding="utf-8")) if file.exists() else {}


def _write(sheet: str, stills: dict[str, Small]) -> None:
    file = STILLS / f"{sheet}.json"
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(sheet_of(dict(sorted(stills.items()))), encoding="utf-8")


def _count_faults(events: list[list[Any]]) -> Iterator[tuple[int, int]]:
    """Yield the number of faults whenever it changes: nodes that are down or paused, a partition, cut links
    and held messages. The last two count once, however many there are."""
    down: set[str] = set()
    held: set[int] = set()
    network = before = 0
    for seq, time, kind, node, _, _, body, *_ in events:
        if kind in ("crash", "pause"):
            down.add(node)
        elif kind in ("restart", "resume", "leave"):
            down.discard(node)
        elif kind == "network":
            network = 2 if body[0]["groups"] else bool(body[0]["cut"])
        elif kind == "hold" or (kind == "send" and body[4]):
            held.add(body[0] if kind == "hold" else seq)
        elif kind in ("deliver", "drop", "reschedule"):
            held.discard(body[0])
        if (count := len(down) + network + bool(held)) != before:
            yield time, (before := count)


def _flight(event: list[Any], services: dict[str, Any]) -> tuple[int, int, str, str, str] | None:
    """Return when a message leaves and arrives, from whom to whom, and its family; None for a heartbeat."""
    _, time, kind, node, service, _, body, *_ = event
    if kind != "send" or body[0] == node or body[3] <= time or body[2].get("entries") == []:
        return None
    family = services.get(service, {}).get("families", {}).get(body[1], "client")
    return None if family == "message" else (time, body[3], node, body[0], family)


def _is_turn(event: list[Any], services: dict[str, Any]) -> bool:
    marks = services.get(event[4], {}).get("landmarks", {})
    return any(marks.get(rule) in TURNS for rule, _ in event[8])
