"""One branch of a run with its past: history in sealed chunks, keyframes, seek, fork, and a journal.

The past is kept as chunks of some 500 events: the simulation as it stood before them (a keyframe), and the
events themselves, encoded and compressed. Any moment is a keyframe plus at most one chunk run again. History
beyond `keep_events` or `KEEP_BYTES` is trimmed from its oldest end, and a journal beyond `KEEP_COMMANDS` or
as many bytes with it, so a branch that runs for a week stays small, whatever clients write.
"""

from __future__ import annotations

import hashlib
import zlib
from bisect import bisect_left, bisect_right
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from operator import attrgetter
from typing import Any

import msgspec

from app.sim.commands import Command
from app.sim.config import ClusterConfig
from app.sim.errors import Refused
from app.sim.evaluation import ASKS
from app.sim.excerpts import Excerpts, cut_excerpts, empty_excerpts, extend_excerpts
from app.sim.grammar import parse
from app.sim.simulation import Simulation
from app.sim.trace import Event, as_array, as_plain_values, encode, encode_events, lines
from protocols.registry import client_of, protocol_of, with_clients

SEQ = attrgetter("seq")
CHUNK = 500
KEEP = 200_000
KEEP_COMMANDS = 20_000
KEEP_BYTES = 64_000_000

Journal = list[tuple[int, int, str]]
"""Commands with the event after which and the virtual time at which each was given."""


@dataclass(frozen=True)
class Chunk:
    """A stretch of history: the view before `first`, and the events `first` to `last` as a JSON array."""

    first: int
    last: int
    base_json: bytes
    events_json: bytes
    complete: bool

    @property
    def base(self) -> dict[str, Any]:
        return msgspec.json.decode(self.base_json, type=dict[str, Any])


Mark = tuple[int, int, str, str, str]
"""What the scrubber marks: an event's `seq` and time, the kind of mark, the node and the service."""


@dataclass(frozen=True)
class Sealed:
    """A chunk as it is kept."""

    first: int
    last: int
    keyframe: Simulation | None
    """The run before `first`; None is the beginning of everything."""
    packed: bytes
    marks: list[Mark]
    weight: int
    """Its bytes, and those of its commands: what they wrote may be in the keyframes that follow."""


@dataclass(frozen=True)
class Passage:
    """The events `first` to `last` of a branch."""

    first: int
    last: int
    packed: list[bytes]
    recent: list[Event]

    def events(self) -> list[Event]:
        found: list[Event] = []
        for block in reversed([*self.chunks_backwards()]):
            begin = bisect_left(block, self.first, key=SEQ)
            found += block[begin : bisect_right(block, self.last, begin, key=SEQ)]
        return found

    def chunks_backwards(self) -> Iterator[list[Event]]:
        """Yield all events of the chunks in which these lie, the latest chunk first."""
        if self.recent:
            yield self.recent
        for text in reversed(self.packed):
            yield msgspec.json.decode(as_array(zlib.decompress(text)), type=list[Event])

    def compress(self) -> Passage:
        """Return the same passage with all its events as compressed bytes, to be sent to another process."""
        recent = [zlib.compress(lines(self.recent), 1)] if self.recent else []
        return Passage(self.first, self.last, [*self.packed, *recent], [])


class Timeline:
    """One branch. `advance`, `step` and `execute` give the events that they made happen."""

    def __init__(self, config: ClusterConfig, keep_events: int = KEEP) -> None:
        self.config = config
        self.keep_events = max(keep_events, 2 * CHUNK)
        self.journal: Journal = []
        self.origin = 0
        """The event after which the journal begins; commands before it are forgotten."""
        self._start_seq = 0
        """The event after which history began, with a keyframe."""
        self.sim = Simulation.endless(config)
        self._journal_bytes = 0
        """Bytes of all commands in the journal."""
        self._sealed: list[Sealed] = []
        self._trimmed = hashlib.sha256()
        """Over the events that history no longer holds."""
        self._keyframe: Simulation | None = None
        self._open_events: list[Event] = self.sim.take()
        self._open_first = 1
        self._kept_from = 0
        """Chunks that end before this event would be trimmed at once: they are not kept."""
        self._excerpts = empty_excerpts(config)
        """Of the events before the open chunk."""

    # --- now ----------------------------------------------------------------------------------------------

    @property
    def head(self) -> int:
        """The number of the latest event."""
        return self.sim.seq

    @property
    def time(self) -> int:
        """The virtual time reached, in microseconds."""
        return self.sim.now

    @property
    def oldest_event(self) -> int:
        """The first event that history still holds."""
        return self._sealed[0].first if self._sealed else self._open_first

    @property
    def base_speed(self) -> float:
        """The speed that the configuration asks for, in virtual units a unit of wall time."""
        return self.config.speed

    def advance(self, until: int, max_events: int = 1_000_000) -> list[Event]:
        """Run up to and including virtual time `until`, or less when `max_events` is met. Return the
        events."""
        made: list[Event] = []
        while len(made) < max_events:
            self.sim.advance(until, min(CHUNK, max_events - len(made)))
            events = self._keep()
            made += events
            if self.time >= until and not events:
                break
        return made

    def step(self, wanted: Callable[[Event], bool] = lambda e: True, patience: int = 10_000) -> list[Event]:
        """Run to the next event that is `wanted`; [] when nothing lies ahead."""
        made: list[Event] = []
        while len(made) < patience:
            self.sim.step()
            events = self._keep()
            made += events
            if not events or any(map(wanted, events)):
                break
        return made

    def execute(self, command: Command | str, text: str | None = None) -> list[Event]:
        """Apply a command now and append it to the journal, as the text that it was read from, if any.
        A program may give the text alone. Raises Refused, and then nothing has changed.
        """
        if isinstance(command, str):
            text, command = command, parse(command)
        entry = (self.head, self.time, str(command) if text is None else text)
        self.sim.execute(command)
        if self.head > entry[0]:
            self.journal.append(entry)
            self._journal_bytes += len(entry[2])
        return self._keep()

    def view(self) -> dict[str, Any]:
        """Return the cluster's present state, ready for JSON."""
        return plain_view(self.sim)

    def recent_events(self) -> list[Any]:
        """Return the events that a picture of the view needs, ready for JSON: the `send` of each message in
        flight and, unless their chunk is sealed, its cause and the `send` that it answers; and the last
        event."""
        sent = self.sim.cluster.in_flight.values()
        causes = self._open_among(it.cause for it in sent)
        requests = self._open_among(it.body[0] for it in causes if it.kind == "deliver")
        needed = {it.seq: it for it in (*requests, *causes, *sent, *self._open_events[-1:])}
        return list(as_plain_values([needed[seq] for seq in sorted(needed)]))

    def _open_among(self, seqs: Iterable[int]) -> list[Event]:
        return [self._open_events[seq - self._open_first] for seq in seqs if seq >= self._open_first]

    # --- the past -----------------------------------------------------------------------------------------

    def chunk(self, seq: int) -> Chunk:
        """Return the chunk of history that holds event `seq`. Raises Refused if the event is trimmed or has
        not happened yet."""
        self._check(seq)
        if seq >= self._open_first:
            return self._open_chunk()
        kept = self._chunk_with(seq)
        return Chunk(
            kept.first, kept.last, self._view_of(kept.keyframe), as_array(zlib.decompress(kept.packed)), True
        )

    def simulation_at(self, seq: int, time: int | None = None) -> Simulation:
        """Return the simulation as it stood after event `seq` (and all that happened in the same step), at
        `time`.

        Its `take()` gives the events from the beginning of that event's chunk on.
        """
        if (
            not 0 < seq == self._start_seq == self.oldest_event - 1
        ):  # it begins there, with a moment and no event
            self._check(seq)
        start = self.keyframe_before(seq)
        return run_to(start.copy() if start else Simulation.endless(self.config), seq, time, self.journal)

    def fork(self, seq: int, time: int | None = None) -> Timeline:
        """Return a new branch that begins at that moment. It shares the past with this one."""
        if seq == self.head and time == self.time:
            return self._branch_at(self.sim.copy(), self._open_events.copy(), self._keyframe)
        return self.fork_by_replay(seq, time)

    def fork_by_replay(self, seq: int, time: int | None = None) -> Timeline:
        """Return the same as `fork`, always computed from a keyframe."""
        sim = self.simulation_at(seq, time)
        return self._branch_at(sim, sim.take(), self.keyframe_before(seq))

    def _branch_at(self, sim: Simulation, open_events: list[Event], keyframe: Simulation | None) -> Timeline:
        twin = Timeline.__new__(Timeline)
        twin.config, twin.keep_events, twin.sim = self.config, self.keep_events, sim
        twin.journal = [entry for entry in self.journal if entry[0] < sim.seq]
        twin.origin, twin._start_seq = self.origin, self._start_seq
        twin._journal_bytes = weight_of(twin.journal)
        twin._open_events, twin._keyframe, twin._kept_from = open_events, keyframe, 0
        twin._open_first = twin._open_events[0].seq if twin._open_events else sim.seq + 1
        twin._sealed = [kept for kept in self._sealed if kept.last < twin._open_first]
        twin._trimmed = self._trimmed.copy()
        twin._excerpts = cut_excerpts(self._excerpts, twin._open_first - 1)
        return twin

    def keyframe_before(self, seq: int) -> Simulation | None:
        """Return the latest keyframe from before event `seq`, or from before the oldest event that is kept.
        None means the beginning of the run."""
        open_ = seq >= self._open_first or not self._sealed
        return self._keyframe if open_ else self._chunk_with(max(seq, self.oldest_event)).keyframe

    def excerpts(self) -> Excerpts:
        """Return the latest events of the services that are silent between requests."""
        return extend_excerpts(self._excerpts, self.config, self._open_events)

    def marks(self) -> list[Mark]:
        """Return the moments worth a mark on a time line, as (seq, time, mark, node, service)."""
        found = [mark for kept in self._sealed for mark in kept.marks]
        return found + marks_of(self._open_events, self._landmarks())

    def hash(self) -> str:
        """SHA-256 over all events of the branch, each as a line of JSON."""
        digest = self._trimmed.copy()
        for kept in self._sealed:
            digest.update(zlib.decompress(kept.packed))
        digest.update(lines(self._open_events))
        return str(digest.hexdigest())

    def trace_json(self) -> Iterator[bytes]:
        """Yield the whole run as one JSON object, in pieces. Raises Refused if its beginning is trimmed."""
        self._check(1)
        yield b'{"config":' + encode(self.config.model_dump(mode="json", by_alias=True))
        yield b',"journal":' + encode(self.journal) + b',"events":['
        for n, kept in enumerate(self._sealed):
            yield (b"," if n else b"") + as_array(zlib.decompress(kept.packed))[1:-1]
        if self._open_events:
            yield (b"," if self._sealed else b"") + encode_events(self._open_events)[1:-1]
        yield b'],"hash":' + encode(self.hash()) + b"}"

    def events(self, first: int, last: int) -> list[Event]:
        """Return events `first` to `last`, as far as they are kept."""
        return self.passage(first, last).events()

    def events_json_after(self, seq: int) -> bytes:
        """Return all later events as a JSON array, without decoding them. History must still have them."""
        texts = [(kept.first, zlib.decompress(kept.packed)) for kept in self._sealed if kept.last > seq]
        texts.append((self._open_first, lines(self._open_events)))
        return as_array(b"".join(text.split(b"\n", max(0, seq + 1 - first))[-1] for first, text in texts))

    def passage(self, first: int, last: int) -> Passage:
        """Return events `first` to `last`, as far as they are kept, without unpacking them. The result does
        not change and may be read elsewhere while the run goes on."""
        packed = [kept.packed for kept in self._sealed if kept.last >= first and kept.first <= last]
        recent = self._open_events.copy() if last >= self._open_first else []
        return Passage(max(first, self.oldest_event), last, packed, recent)

    @classmethod
    def replay(
        cls,
        config: ClusterConfig,
        journal: Journal,
        seq: int,
        time: int | None,
        keep_events: int = KEEP,
        check: Callable[[], None] = lambda: None,
    ) -> Timeline:
        """Run a journal's commands again and return the branch that they made, up to that moment. Raises
        Refused if the commands do not fit.

        For a run longer than `keep_events`, `hash` covers only the part that is kept. `check` is called again
        and again, and ends the work by raising an exception.
        """
        twin = cls(config, keep_events)
        twin._kept_from = seq - twin.keep_events - CHUNK
        twin.go_on(journal, seq, time, check)
        return twin

    @classmethod
    def begin_at(
        cls,
        config: ClusterConfig,
        sim: Simulation,
        keep_events: int = KEEP,
        journal: Journal | None = None,
        excerpts: Excerpts | None = None,
    ) -> Timeline:
        """Create a branch whose history begins at this moment. Its `hash` covers only what comes after it.
        `journal` holds all commands that led to the moment, if they are known."""
        twin = cls.__new__(cls)
        twin.config, twin.keep_events, twin.sim = config, max(keep_events, 2 * CHUNK), sim
        twin.journal, twin.origin, twin._start_seq = journal or [], sim.seq if journal is None else 0, sim.seq
        twin._journal_bytes = weight_of(twin.journal)
        twin._sealed, twin._trimmed = [], hashlib.sha256()
        twin._keyframe = sim.keyframe()
        twin._open_events, twin._open_first, twin._kept_from = [], sim.seq + 1, 0
        twin._excerpts = empty_excerpts(config, sim.seq) | (excerpts or {})
        return twin

    def go_on(
        self, journal: Journal, seq: int, time: int | None, check: Callable[[], None] = lambda: None
    ) -> None:
        """Run on with these commands, each given at its original moment, and then up to event `seq` and
        `time`. Raises Refused if the commands do not fit."""
        for at_seq, at_time, text in journal:
            self._run_to(at_seq, at_time, check)
            self.execute(parse(text), text)
        self._run_to(seq, time, check)

    # --- inside -------------------------------------------------------------------------------------------

    def _run_to(self, seq: int, time: int | None, check: Callable[[], None]) -> None:
        """Chunk by chunk: what is run again is kept as it was kept before."""
        check()
        while self.head + CHUNK < seq:
            check()
            run_to(self.sim, self.head + CHUNK, None, ())
            self._keep()
        run_to(self.sim, seq, time, ())
        self._keep()

    def _keep(self) -> list[Event]:
        made = self.sim.take()
        self._open_events += made
        if len(self._open_events) >= CHUNK:
            if self.head >= self._kept_from:
                self._seal()
            self._excerpts = self.excerpts()
            self._keyframe, self._open_events, self._open_first = self.sim.keyframe(), [], self.head + 1
            self._trim()
        return made

    def _seal(self) -> None:
        events = self._open_events
        marks = marks_of(events, self._landmarks())
        first, packed = events[0].seq, zlib.compress(lines(events), 1)
        weight = len(packed) + weight_of(self.journal[self._commands_before(first - 1) :])
        self._sealed.append(Sealed(first, events[-1].seq, self._keyframe, packed, marks, weight))

    def _trim(self) -> None:
        """Forget the oldest chunks, if there is too much, but never the latest."""
        weight = sum(kept.weight for kept in self._sealed)
        while self._sealed and (
            self.head - self._sealed[0].last > self.keep_events
            or (weight > KEEP_BYTES and len(self._sealed) > 1)
        ):
            oldest = self._sealed.pop(0)
            self._trimmed.update(zlib.decompress(oldest.packed))
            weight -= oldest.weight
        if (len(self.journal) > KEEP_COMMANDS or self._journal_bytes > KEEP_BYTES) and self.oldest_event > 1:
            self.origin = self.oldest_event - 1
            del self.journal[: self._commands_before(self.origin)]
            self._journal_bytes = weight_of(self.journal)

    def _commands_before(self, seq: int) -> int:
        """Return how many of the journal's commands were given before event `seq`."""
        return bisect_left(self.journal, (seq, 0, ""))

    def _chunk_with(self, seq: int) -> Sealed:
        return self._sealed[bisect_right(self._sealed, seq, key=lambda kept: kept.first) - 1]

    def _check(self, seq: int) -> None:
        if seq < self.oldest_event:
            raise Refused("history-trimmed", seq=seq, oldest=self.oldest_event)
        if seq > self.head:
            raise Refused("history-ahead", seq=seq, head=self.head)

    def _open_chunk(self) -> Chunk:
        base = self._view_of(self._keyframe)
        return Chunk(self._open_first, self.head, base, encode_events(self._open_events), False)

    def _view_of(self, keyframe: Simulation | None) -> bytes:
        return encode(keyframe.cluster.view() if keyframe else origin_view(self.config))

    def _landmarks(self) -> dict[tuple[str, str], str]:
        """Return the mark of each service and rule that is worth one."""
        services = with_clients(self.config.services)
        return {
            (s, name): rule.mark for s in services for name, rule in protocol_of(s).rules.items() if rule.mark
        }


def weight_of(journal: Journal) -> int:
    """Return the number of bytes of a journal's commands."""
    return sum(len(text) for _, _, text in journal)


def run_to(
    sim: Simulation, seq: int, time: int | None, journal: Iterable[tuple[int, int, str]]
) -> Simulation:
    """Run `sim` on to event `seq` and then to `time`, with the journal's commands given where they were.

    Raises Refused when the run does not get that far.
    """
    for at_seq, at_time, text in journal:
        if sim.seq <= at_seq < seq:
            run_to(sim, at_seq, at_time, ())
            sim.execute(parse(text))
    if not sim.reach(seq):
        raise Refused("journal-mismatch", seq=seq, head=sim.seq)
    if time is not None and time > sim.now:
        pass_time(sim, time)
    return sim


def pass_time(sim: Simulation, time: int) -> None:
    """Advance the clock to `time`, but stop short of the next event.

    A copy is run to find when that is: the heap also holds times at which nothing will happen, such as those
    of timers that were set again since.
    """
    probe = sim.copy()
    probe.advance(time, 1)
    sim.advance(time if probe.seq == sim.seq else probe.now - 1, 1)


def plain_view(sim: Simulation) -> dict[str, Any]:
    """Return the cluster's state at this moment as plain values, as JSON would give it back."""
    view: dict[str, Any] = as_plain_values(sim.cluster.view())
    return view


def origin_view(config: ClusterConfig) -> dict[str, Any]:
    """Return the cluster's state before the first event, when no service has started."""

    def machine(name: str) -> dict[str, Any]:
        client = name in config.clients
        services = (
            [client_of(s, config.services) for s in config.services] if client else config.services_at(name)
        )
        empty: dict[str, Any] = {s: {"state": {}, "timers": {}, "busyUntil": 0} for s in services}
        clock = {"clock": 1.0, "turned": 0, "ahead": 0}
        return {"status": "up", "since": 0, **clock, "trap": "", "client": client, "services": empty}

    laws = [law.id for laws in config.laws().values() for law in laws]
    return {
        "seq": 0,
        "time": 0,
        "nodes": {n: machine(n) for n in [*config.nodes, *config.clients]},
        "messages": {},
        "network": {"cut": [], "groups": [], "manual": False, "rules": []},
        "laws": dict.fromkeys(laws, 0),
    }


LEADING = ("leader", "leading", "active", "primary")
"""Roles of a server that leads. Whoever takes another one does not, or no longer."""


SERVICE_MARKS = ("asks", "leave", "yields", "unanswered")
"""A client has asked for something, or has left; a server does not lead, or no longer; a client has lost its
requests with its connection."""

DISCONNECTS = ("server-hung-up", "server-silent", "client-connects")
"""The rules by which a ZooKeeper client gives up a connection."""


def marks_of(events: list[Event], landmarks: dict[tuple[str, str], str]) -> list[Mark]:
    """Return the marks of those events that are worth one."""
    found = []
    for e in events:
        if e.kind in ("crash", "restart", "violation", "command", "leave"):
            found.append((e.seq, e.time, e.kind, e.node, e.service))
        if e.kind == "network" and e.body[0]["groups"]:
            found.append((e.seq, e.time, "partition", e.node, e.service))
        if e.why and any(change[0] == "role" and change[1] not in LEADING for change in e.patch):
            found.append((e.seq, e.time, "yields", e.node, e.service))
        for rule, _ in e.why:
            if rule in ASKS:
                found.append((e.seq, e.time, "asks", e.node, e.service))
            if rule in DISCONNECTS and any(change[0] == "requests" for change in e.patch):
                found.append((e.seq, e.time, "unanswered", e.node, e.service))
            if (e.service, rule) in landmarks:
                found.append((e.seq, e.time, landmarks[e.service, rule], e.node, e.service))
    return found
