"""A cluster in which nothing happens by itself: messages and timers wait for a move.

Moves are the simulator's commands, with two additions. `deliver Vote n2 -> n1` means the oldest such message
and `deliver Vote n2 -> n1 (2)` the next one, so that a move does not depend on the numbers of events. `run`
lets time pass on a healthy network.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from functools import lru_cache

from app.sim.config import ClusterConfig
from app.sim.errors import Refused
from app.sim.evaluation import Counts, holds
from app.sim.events import Sent
from app.sim.grammar import parse
from app.sim.process import CRASHED
from app.sim.simulation import Simulation
from app.sim.trace import Event
from app.sim.units import micros

RUN = "run"
MESSAGE_VERBS = ("deliver", "drop", "duplicate")
MAX_RUN_EVENTS = 10_000
MAX_WAIT_EVENTS = 200_000
WAIT_STEP_US = 50_000
MAX_INSTANT_MESSAGES = 200
"""The number that arrive after one move. Servers that answer each other for ever leave the rest in flight."""

Past = tuple["Past", list[Event]] | None
"""The earlier events and the latest ones. Copies of a board share the earlier ones."""

_command = lru_cache(maxsize=4096)(parse)


class Board:
    """One position of a game."""

    def __init__(self, config: ClusterConfig, instant: list[str]) -> None:
        self.sim = Simulation(config)
        self.instant = instant
        self.counts = Counts()
        self.past: Past = None
        self.execute("network manual")

    def copy(self) -> Board:
        twin = object.__new__(Board)
        twin.sim, twin.instant, twin.counts = self.sim.copy(), self.instant, self.counts.copy()
        twin.past = self.past
        return twin

    def holds(self, condition: str) -> bool:
        return holds(condition, self.sim.cluster, self.counts)

    def broken_law(self) -> str:
        """Return the name of a law that is broken, or ""."""
        return next((law for law, at in self.sim.cluster.broken.items() if at), "")

    def events_after(self, seq: int) -> list[Event]:
        """Return the events that have led here since event `seq`, those of the setup included."""
        events: list[Event] = []
        past = self.past
        while past and (not events or events[-1].seq > seq):
            past, latest = past
            events += reversed(latest)
        return [event for event in reversed(events) if event.seq > seq]

    def is_idle(self) -> bool:
        """Return whether no message is in flight and no timer is set."""
        cluster = self.sim.cluster
        return not cluster.in_flight and not any(p.timers for p in cluster.processes)

    def messages(self) -> dict[str, Event]:
        """Return the messages in flight by their names in moves, oldest first."""
        seen: Counter[str] = Counter()
        named = {}
        for event in self.sim.cluster.in_flight.values():
            sent = Sent(*event.body)
            name = f"{sent.type} {event.node} -> {sent.dst}"
            seen[name] += 1
            named[name if seen[name] == 1 else f"{name} ({seen[name]})"] = event
        return named

    def possible_moves(self) -> Iterator[str]:
        """Yield what the network, a crash or a timer can do now."""
        cluster, links = self.sim.cluster, set()
        for name, event in self.messages().items():
            link = event.node, Sent(*event.body).dst
            overtakes = cluster.config.network.fifo and link in links
            links.add(link)
            if not overtakes and cluster.machines[link[1]].status != CRASHED:
                yield f"deliver {name}"
            yield from (f"drop {name}", f"duplicate {name}")
        for node, machine in cluster.machines.items():
            if not machine.is_client:
                yield f"restart {node}" if machine.status == CRASHED else f"crash {node}"
            yield from (f"timeout {node} {timer}" for p in machine.processes for timer in sorted(p.timers))

    def play(self, move: str) -> list[Event]:
        """Make a move and return its events. Raises Refused if it makes no sense now."""
        verb, _, name = move.partition(" ")
        if verb == RUN and name:  # only in a setup
            return [event for events in self.run(micros(name)) for event in events] + self._hold()
        message = self.messages().get(name) if verb in MESSAGE_VERBS else None
        return self.execute(f"{verb} #{message.seq}" if message else move) + self._deliver_instant()

    def run(self, duration_us: int) -> Iterator[list[Event]]:
        """Let messages arrive and timers fire by themselves. Yield the events of each point in time."""
        sim = self.sim
        self.execute("network auto")
        end, last_event = sim.now + duration_us, sim.seq + MAX_RUN_EVENTS
        while (time := sim.next_time()) is not None and time <= end:
            if sim.seq >= last_event:
                raise Refused("level-run-long", most=MAX_RUN_EVENTS)
            sim.advance(time, last_event - sim.seq)
            if events := self._take():
                yield events
        sim.advance(end)

    def wait_for(self, condition: str, duration_us: int) -> bool:
        """Let time pass as `run` does, until the condition holds. Return whether it does within that time."""
        sim = self.sim
        end, last_event = sim.now + duration_us, sim.seq + MAX_WAIT_EVENTS
        self._release()
        while not self.holds(condition):
            if sim.now >= end or sim.seq >= last_event:
                return False
            sim.advance(sim.now + WAIT_STEP_US, last_event - sim.seq)
            self._take()
        return True

    def _release(self) -> None:
        with suppress(Refused):  # a run has released it already
            self.execute("network auto")

    def _hold(self) -> list[Event]:
        return self.execute("network manual") + self._deliver_instant()

    def _deliver_instant(self) -> list[Event]:
        events: list[Event] = []
        for _ in range(MAX_INSTANT_MESSAGES):
            cluster = self.sim.cluster
            message = next(filter(self._is_instant, cluster.in_flight.values()), None)
            if message is None:
                break
            is_down = cluster.machines[Sent(*message.body).dst].status == CRASHED
            events += self.execute(f"{'drop' if is_down else 'deliver'} #{message.seq}")
        return events

    def _is_instant(self, message: Event) -> bool:
        sent, clients = Sent(*message.body), self.sim.config.clients
        return sent.type in self.instant or sent.dst in clients or message.node in clients

    def execute(self, command: str) -> list[Event]:
        """Give a command to the simulator as it is, and return its events."""
        self.sim.execute(_command(command))
        return self._take()

    def _take(self) -> list[Event]:
        events = self.sim.take()
        self.counts.add(events)
        self.past = (self.past, events)
        return events


@lru_cache(maxsize=4096)
def allows(pattern: str, move: str) -> bool:
    """Return whether `move` begins with the words of `pattern`, in which `*` is any word."""
    return re.match(re.escape(pattern).replace(r"\*", r"\S+") + "( |$)", move) is not None
