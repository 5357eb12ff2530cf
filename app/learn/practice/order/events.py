"""An execution: the events of each process in order, and the messages between them (Lamport 1978).

The file format writes an event as `local`, `send m1` or `receive m1`, and `receive m1 send m2` for one that
does both. A name can stand before it, as in `b: send m1`.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from functools import cached_property, lru_cache
from graphlib import CycleError, TopologicalSorter
from itertools import product
from typing import NamedTuple

from app.learn.practice.reading import MAX_QUOTED_CHARS
from app.sim.errors import Refused

MAX_PROCESSES, MAX_EVENTS, MAX_ON_A_LANE, MAX_NUMBER = 6, 60, 20, 9999
PROCESS, MESSAGE = r"[^\W_][\w-]{0,15}", r"[\w$][\w'-]{0,15}"
EVENT = re.compile(
    rf"(?:(?P<name>[^\W_][\w']{{0,2}}): )?(?P<does>[a-z]+)(?: (?P<message>{MESSAGE}))?"
    rf"(?: send (?P<then>{MESSAGE})| to (?P<to>{PROCESS}))?"
)
PLAIN = ("local", "send", "receive")
Lanes = dict[str, list[str]]
"""`events` of the file format."""
Cut = Sequence[int]
"""How many events of each process it includes."""


class Event(NamedTuple):
    lane: int
    place: int
    name: str
    does: str
    """One of `PLAIN`; in a snapshot also `record` or `marker`; with a sequencer also `number`."""
    message: str
    """What it is about. For a marker, that is the process which has sent it."""
    sends: str
    to: str


class Execution:
    """Raises Refused unless the events can happen. With `loopback`, a process can receive its own message."""

    def __init__(
        self,
        lanes: Mapping[str, Sequence[str]],
        verbs: Collection[str],
        sequencer: str,
        loopback: bool = False,
    ) -> None:
        _check_size(lanes)
        self._loopback = loopback
        self.processes = [*lanes]
        self.lanes = _parsed(lanes, verbs)
        self.events = [it for lane in self.lanes for it in lane]
        self.named = {it.name: it for it in self.events}
        self.sends = {it.sends: it for it in self.events if it.sends}
        self._check_messages()
        self.source = {
            it: self._source(it, sequencer) for it in self.events if it.message and it.does != "send"
        }
        """For each event at which an arrow ends, the event at which it begins."""
        try:
            self.order = [*TopologicalSorter({it: self.causes(it) for it in self.events}).static_order()]
        except CycleError as error:
            raise Refused(
                "practice-order-cycle", events=" → ".join(it.name for it in error.args[1])
            ) from None

    def _check_messages(self) -> None:
        seen = set()
        for it in self.events:
            if it.sends and self.sends[it.sends] != it:
                raise Refused("practice-order-sent-twice", message=it.sends)
            if it.to and (it.to not in self.processes or it.to == self.process(it)):
                raise Refused("practice-order-other", event=it.name, name=it.to)
            if it.message and (it.lane, it.does, it.message) in seen:
                raise Refused(
                    "practice-order-twice", process=self.process(it), what=f"{it.does} {it.message}"
                )
            seen.add((it.lane, it.does, it.message))

    def _source(self, event: Event, sequencer: str) -> Event:
        if event.does == "marker":
            if event.message not in self.processes or event.message == self.process(event):
                raise Refused("practice-order-other", event=event.name, name=event.message)
            return self.recording(self.processes.index(event.message))
        if event.message not in self.sends:
            raise Refused("practice-order-unsent", process=self.process(event), message=event.message)
        source = self.sends[event.message]
        if event.does == "number":
            numbered = (it for it in self.events if self.process(it) == sequencer and it.does != "number")
            source = next((it for it in numbered if it.message == event.message), event)
            if source.lane == event.lane:
                raise Refused("practice-order-number", process=self.process(event), message=event.message)
        if source.lane == event.lane and not self._loopback:
            raise Refused("practice-order-own", process=self.process(event), message=event.message)
        return source

    def process(self, event: Event) -> str:
        return self.processes[event.lane]

    def recording(self, lane: int) -> Event:
        """Return the event at which a process records its state for a snapshot."""
        for it in self.lanes[lane]:
            if it.does in ("record", "marker"):
                return it
        raise Refused("practice-snapshot-unreached", process=self.processes[lane])

    def previous(self, event: Event) -> Event | None:
        return self.lanes[event.lane][event.place - 1] if event.place else None

    def causes(self, event: Event) -> list[Event]:
        """Return the events directly before it: on its lane, and at the start of its arrow."""
        return [it for it in (self.previous(event), self.source.get(event)) if it]

    @cached_property
    def past(self) -> dict[Event, set[Event]]:
        """For each event, all that happened before it."""
        past: dict[Event, set[Event]] = {}
        for it in self.order:
            causes = self.causes(it)
            past[it] = set(causes).union(*(past[cause] for cause in causes))
        return past

    def concurrent(self, one: Event, other: Event) -> bool:
        return one != other and one not in self.past[other] and other not in self.past[one]

    def receipts(self, message: str) -> list[Event]:
        return [it for it in self.source if it.does == "receive" and it.message == message]

    def within(self, cut: Cut) -> set[Event]:
        return {it for it in self.events if it.place < cut[it.lane]}

    def cut_of(self, events: Collection[Event]) -> list[int]:
        """Return the earliest cut that includes these events."""
        return [max((it.place + 1 for it in lane if it in events), default=0) for lane in self.lanes]

    def frontier(self, cut: Cut) -> list[Event]:
        """Return each process's last event within the cut."""
        return [lane[count - 1] for lane, count in zip(self.lanes, cut, strict=True) if count]

    def earliest_around(self, cut: Cut) -> list[int]:
        """Return the earliest consistent cut that includes this one."""
        last = self.frontier(cut)
        return self.cut_of(set(last).union(*(self.past[it] for it in last)))

    def earliest(self, first: Collection[Event] = ()) -> dict[Event, int]:
        """Return the first column that each event can have, if those in `first` come before all others."""
        columns: dict[Event, int] = {}
        for group in ([it for it in self.order if it in first], [it for it in self.order if it not in first]):
            start = max(columns.values(), default=-1)
            for it in group:
                columns[it] = 1 + max([start, *(columns[cause] for cause in self.causes(it))])
        return columns

    @cached_property
    def columns(self) -> dict[Event, int]:
        """Each event is drawn halfway between its first and its last possible column. The first would give
        away its Lamport time."""
        earliest = self.earliest()
        latest = dict.fromkeys(self.events, max(earliest.values()))
        for it in reversed(self.order):
            for cause in self.causes(it):
                latest[cause] = min(latest[cause], latest[it] - 1)
        return {it: (earliest[it] + latest[it]) // 2 for it in self.events}

    @cached_property
    def as_drawn(self) -> list[Event]:
        """The events from left to right."""
        return sorted(self.events, key=self.columns.__getitem__)

    def check_cut(self, counts: Mapping[str, int]) -> None:
        self.check_processes(counts)
        for name, lane in zip(self.processes, self.lanes, strict=True):
            if not 0 <= counts.get(name, -1) <= len(lane):
                raise Refused("practice-cut-count", process=name, most=len(lane))

    def check_processes(self, named: Iterable[str]) -> None:
        for name in named:
            if name not in self.processes:
                raise Refused("practice-order-process", name=name[:MAX_QUOTED_CHARS])


def execution_of(lanes: Lanes, verbs: tuple[str, ...] = PLAIN, sequencer: str = "") -> Execution:
    return _execution(tuple((name, tuple(events)) for name, events in lanes.items()), verbs, sequencer)


@lru_cache(maxsize=64)
def _execution(lanes: tuple[tuple[str, tuple[str, ...]], ...], verbs: tuple[str, ...], by: str) -> Execution:
    """Build it once for the key, the wrong rules and the shortcuts."""
    return Execution(dict(lanes), verbs, by)


def names(events: Iterable[Event]) -> list[str]:
    return [it.name for it in sorted(events)]


def check_numbers(numbers: Iterable[int], least: int = 0) -> None:
    if not all(least <= it <= MAX_NUMBER for it in numbers):
        raise Refused("practice-order-range", least=least, most=MAX_NUMBER)


def _check_size(lanes: Mapping[str, Sequence[str]]) -> None:
    sizes = [*map(len, lanes.values())]
    if len(lanes) > MAX_PROCESSES or not 0 < sum(sizes) <= MAX_EVENTS or max(sizes) > MAX_ON_A_LANE:
        raise Refused("practice-order-size", processes=MAX_PROCESSES, events=MAX_EVENTS, each=MAX_ON_A_LANE)
    for name in lanes:
        if not re.fullmatch(PROCESS, name):
            raise Refused("practice-order-name", name=name[:MAX_QUOTED_CHARS])


def _match(process: str, text: str, verbs: Collection[str]) -> re.Match[str]:
    found = EVENT.fullmatch(text)
    if (
        not found
        or found["does"] not in verbs
        or bool(found["message"]) == (found["does"] in ("local", "record"))
        or (found["then"] and found["does"] != "receive")
        or (found["to"] and found["does"] != "send")
    ):
        raise Refused("practice-order-event", process=process, text=text[:MAX_QUOTED_CHARS])
    return found


def _parsed(lanes: Mapping[str, Sequence[str]], verbs: Collection[str]) -> list[list[Event]]:
    """Events without names are a1, a2, … on a lane called A, and otherwise a, b, c, …"""
    found = [[_match(process, it, verbs) for it in events] for process, events in lanes.items()]
    given = [it["name"] for lane in found for it in lane if it["name"]]
    if twice := [it for it in given if given.count(it) > 1]:
        raise Refused("practice-order-named-twice", name=twice[0])
    taken = {*given, *lanes, *(it["message"] for lane in found for it in lane)}
    letters = (it for it in _letters() if it not in taken)
    is_lettered = all(re.fullmatch("[A-Z]", it) for it in lanes)

    def event(lane: int, process: str, place: int, it: re.Match[str]) -> Event:
        usual = f"{process.lower()}{place + 1}"
        name = it["name"] or (usual if is_lettered and usual not in taken else next(letters))
        sends = it["message"] if it["does"] == "send" else it["then"]
        return Event(lane, place, name, it["does"], it["message"] or "", sends or "", it["to"] or "")

    return [
        [event(lane, process, place, it) for place, it in enumerate(found[lane])]
        for lane, process in enumerate(lanes)
    ]


def _letters() -> Iterator[str]:
    """Leave out those that look like a number or a message."""
    for length in (1, 2):
        yield from map("".join, product("abcdefghijknpqrstuvwxyz", repeat=length))
