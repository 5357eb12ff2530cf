"""Sequences of faults and repairs in the live room. After each story, a copy of the run goes on by itself and
shows whether the cluster had settled. That check reads states, and not the rules that the room goes by."""

from __future__ import annotations

from collections.abc import Sequence
from random import Random
from typing import Any

from app.sim.timeline import Timeline
from tests.visitors.visitors import Control, Visitor
from tests.visitors.walk import possible
from tests.visitors.watching import NODES, line_of

AFTERWARDS_US = 1_500_000
DATA = ("log", "commitIndex", "store", "locks", "learned", "answered")
"""The fields that say what a server holds and what a client has got."""
LEADING = ("leader", "leading")


def standing(line: Timeline) -> dict[str, Any]:
    """Return the data of every service, and who leads it."""
    found = {}
    for name, node in line.view()["nodes"].items():
        for service, process in node["services"].items():
            state = process["state"]
            found |= {f"{service} {name} {field}": state.get(field) for field in DATA}
            found[f"{service} {name} leads"] = state.get("role") in LEADING
    return found


def late_changes(line: Timeline) -> list[str]:
    """Return what changes from now on, although nobody does anything."""
    future = line.fork(line.head, line.time)
    future.advance(line.time + AFTERWARDS_US)
    before = standing(line)
    return [what for what, value in standing(future).items() if value != before[what]]


class Experimenter:
    """A visitor who watches each story to its end, and notes what is wrong with it."""

    def __init__(self, visitor: Visitor) -> None:
        self.visitor = visitor
        self.unsettled: dict[str, list[str]] = {}
        self.beats: list[str] = []
        """The keys of the latest story."""

    @property
    def line(self) -> Timeline:
        return line_of(self.visitor)

    @property
    def servers(self) -> list[str]:
        """The leader comes first."""
        now = standing(self.line)
        return sorted(
            self.line.config.nodes, key=lambda name: not now[f"{self.visitor.service} {name} leads"]
        )

    def begin(self, action: Control | str) -> None:
        """Use a control, or press the invitation of that name."""
        visitor = self.visitor
        if isinstance(action, str):
            visitor.look(next(label for label, name in visitor.page.names.items() if name == action))
        else:
            visitor.look(control=action)
        visitor.look_for(0.3)

    def do(self, action: Control | str) -> None:
        """The same, and watch until the story's last beat is at rest."""
        self.begin(action)
        self.watch()

    def watch(self) -> None:
        self.beats = []
        assert self.visitor.look_until(self._is_over, 60), self.visitor.said
        self.visitor.look_for(0.2)
        if changes := late_changes(self.line):
            self.unsettled["; ".join(self.visitor.given)] = changes

    def _is_over(self) -> bool:
        page = self.visitor.page
        if page.beat and [page.beat] != self.beats[-1:]:
            self.beats.append(page.beat)
        return page.is_over

    def options(self, rng: Random) -> Sequence[Control | str]:
        """Return faults and repairs that are possible now."""
        view = self.line.view()
        side = rng.sample(NODES, rng.choice((1, 2)))
        cut = ("network.partition", [side, [name for name in NODES if name not in side]])
        power = [
            ("node.crash" if view["nodes"][name]["status"] == "up" else "node.restart", name)
            for name in NODES
        ]
        repairs = [it for it in power if it[0] == "node.restart"]
        network = ("network.heal", None) if view["network"]["cut"] else cut
        return [*power, *repairs, power[NODES.index(self.servers[0])], network, network]


def run_sequence(it: Experimenter, seed: int, length: int = 4) -> Experimenter:
    """Cause faults and repairs at random. Some come after a request, and some in the middle of one."""
    rng = Random(f"{it.visitor.service} {seed}")
    requests = (next(iter(it.visitor.page.names.values())), "still")
    for _ in range(length):
        if request := next((name for name in possible(it.visitor).values() if name in requests), ""):
            when = rng.choice(("never", "before", "during"))
            if when == "before":
                it.do(request)
            elif when == "during":
                it.begin(request)
                it.visitor.look_for(rng.uniform(0, 5))
        it.do(rng.choice(it.options(rng)))
    return it
