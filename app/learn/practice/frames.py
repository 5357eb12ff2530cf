"""Plays a run on a question's board: one frame for each moment at which the board or the caption changes."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from msgspec import Struct

from app.learn.practice.board import Board
from app.learn.practice.names import renamed
from app.learn.practice.text import Text
from app.sim.config import ClusterConfig
from app.sim.expectations import end_of
from app.sim.simulation import Simulation
from app.sim.timeline import plain_view
from app.sim.trace import Event, as_plain_values


@dataclass(frozen=True)
class Moment:
    """A run up to some time, in the plain values of docs/protocol.md."""

    view: dict[str, Any]
    events: list[Event]
    before: Board
    """The board of the moment before. At first it is the question's."""
    is_last: bool

    def state(self, node: str) -> dict[str, Any]:
        (service,) = self.view["nodes"][node]["services"].values()
        state: dict[str, Any] = service["state"]
        return state

    def is_up(self, node: str) -> bool:
        return bool(self.view["nodes"][node]["status"] == "up")

    def rules(self, *names: str) -> Iterator[tuple[str, str, dict[str, Any]]]:
        """Yield the node, the name and the data of each application of these rules, oldest first."""
        return ((it.node, rule, data) for it in self.events for rule, data in it.why if rule in names)


@dataclass(frozen=True)
class Staged:
    """A run, and how it looks on the board of its question."""

    config: ClusterConfig
    paint: Callable[[Moment], Board]
    rows: Mapping[str, str] = field(default_factory=dict)
    """The rows of those nodes that the question calls otherwise."""
    setup_steps: int = 1
    """The board begins once this number of the script's steps has been taken."""
    opening: Text | None = None
    """Said in place of the set-up's captions."""
    renames: bool = False
    """Whether captions, too, call the nodes by their rows."""
    other: ClusterConfig | None = None
    """A run on another cluster that refutes the same rule."""


Run = ClusterConfig | Staged


def beside(other: ClusterConfig, staged: Staged | None) -> Run:
    """Return a wrong rule's run on another cluster, with one on the question's board if there is one."""
    return replace(staged, other=other) if staged else other


def config_of(run: Run) -> ClusterConfig:
    return (run.other or run.config) if isinstance(run, Staged) else run


class Frame(Struct, frozen=True, omit_defaults=True):
    board: Board
    words: Text | None = None
    """A new caption."""
    sent: list[tuple[str, str]] = []
    """The messages that have led to it, from row to row."""


def frames_of(staged: Staged, question: Board) -> list[Frame]:
    frames, events = [Frame(question)], list[Event]()
    for view, new, is_last in _moments(staged):
        events += new
        before = frames[-1].board
        board = staged.paint(Moment(view, events, before, is_last))
        captions = [
            renamed(Text(**it.body[0]), staged.rows if staged.renames else {})
            for it in new
            if it.kind == "say"
        ]
        if len(frames) == 1:
            frames.append(Frame(board, staged.opening or (captions[-1] if captions else None)))
        elif captions or board != before:
            frames.append(Frame(board, next(iter(captions), None), _causes(new, staged.rows, before, board)))
            frames += [Frame(board, words) for words in captions[1:]]
    return frames


def _moments(staged: Staged) -> Iterator[tuple[dict[str, Any], list[Event], bool]]:
    """Yield the view, the new events and whether it is the end: after each step of the script, and once all
    has happened that is due at one time."""
    simulation, end, taken = Simulation(staged.config), end_of(staged.config), 0
    while True:
        is_settled = simulation.now not in (simulation.cluster.next_time(), simulation.step_due())
        if simulation.next_step >= staged.setup_steps and (is_settled or simulation.next_step > taken):
            taken = simulation.next_step
            events = [Event(*it) for it in as_plain_values(simulation.take())]
            yield plain_view(simulation), events, taken == len(staged.config.script)
        if not simulation.step(end):
            return


def _causes(events: list[Event], rows: Mapping[str, str], old: Board, new: Board) -> list[tuple[str, str]]:
    """Return for each row that has changed the last message that it got from another row."""
    changed = {row.id for row in new.rows if row not in old.rows}
    delivered = [
        [rows.get(node, node) for node in (it.body[1], it.node)] for it in events if it.kind == "deliver"
    ]
    known = {row.id for row in new.rows}
    senders = {to: by for by, to in delivered if to in changed and by in known and by != to}
    return [(by, to) for to, by in senders.items()]
