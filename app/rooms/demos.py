"""What goes on in a room by itself: the demo of each protocol that somebody looks at (`protocols/demo.py`).

Its commands are ordinary ones, so they stand in the journal like anybody's. People come
first: it is silent while somebody acts and as long as something is crashed, cut off or held, and it rests
while a class is held, a real client is here, or nobody looks.
"""

from collections import deque
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial

from app.rooms.audience import Audience
from app.rooms.branch import MAX, Branch
from app.rooms.clock import Clock
from app.rooms.cooldown import Cooldown
from app.rooms.opening_election import OpeningElection
from app.rooms.record import Record
from app.sim.cluster import Cluster
from app.sim.commands import Command, Load
from app.sim.errors import Refused
from app.sim.evaluation import Counts, holds
from app.sim.execute.clients import free_name
from app.sim.grammar import parse
from app.sim.process import UP
from protocols.demo import Demo, Step, fill_template
from protocols.registry import PROTOCOLS, client_of

FIRST, PAUSE, LOOK = 1.0, 12.0, 1.0
"""Seconds on the wall: before the first act, between two, in which people can read how one has ended, and
between two looks at whether it is over."""
GUEST = "guest"


@dataclass
class Play:
    """The demo of one protocol, as far as it has come."""

    service: str
    demo: Demo
    acts: int = 0
    steps: deque[Step] = field(default_factory=deque)
    """What is still to come of the present act: commands, and the virtual time at which each is due."""
    seconds_left: float = FIRST
    has_ended: bool = True
    """The last act was over when it was last looked at."""


class Demos:
    """The demos of a room's own branch, or of one `copy`. `execute` gives a command there; `live`: the room
    is there for everybody. Nothing here is stored: after a restart each demo begins with its first act."""

    def __init__(
        self,
        record: Record,
        clock: Clock,
        audience: Audience,
        execute: Callable[[Command], None],
        live: bool,
        copy: Branch | None = None,
    ) -> None:
        self._copy = copy
        self._config, self._tree = record.config, record.tree
        self._clock = clock
        self._audience = audience
        self._execute = execute
        self._is_live = live
        orders = [parse(text) for step in record.config.script for text in step.do]
        self._loaded_services = {order.service for order in orders if isinstance(order, Load)}
        """Protocols for which the script sets a client to work."""
        self._opening = OpeningElection() if live and copy is None else None
        self._cooldown = Cooldown()
        self._plays: dict[str, Play] = {}
        self._branch: Branch | None = None

    def be_silent(self) -> None:
        """Interrupt all demos, because somebody acts."""
        self._cooldown.begin()
        for play in self._plays.values():
            play.steps.clear()

    def tick(self, wall_seconds: float) -> None:
        """Advance the demos by so much time for those who look."""
        branch = self._copy or self._tree.current
        if branch is not self._branch:
            self._branch, self._plays = branch, {}
        self._cooldown.tick(branch, wall_seconds)
        if branch.is_held:  # a story is not interrupted, but it counts as the pause between two acts
            for play in self._plays.values():
                play.seconds_left -= wall_seconds
            return
        election = self._opening.tick(branch) if self._opening else None
        if not branch.playing or self._audience.class_driver is not None:
            return
        if (
            election
            and not self._cooldown.is_active
            and not self._clock.has_clients
            and is_undisturbed(self._cluster)
        ):
            self._execute_next(election)
        wanted = self._protocols_to_play(branch)
        for service in [service for service in self._plays if service not in wanted]:
            self._end(self._plays.pop(service))
        for service, demo in wanted.items():
            play = self._plays.setdefault(service, Play(service, demo))
            self._go_on(play, branch.timeline.time, wall_seconds)

    # -- inside --------------------------------------------------------------------------------------

    def _protocols_to_play(self, branch: Branch) -> dict[str, Demo]:
        """Return the demos of the protocols that people look at and that have nothing to do by themselves.
        There are none for protocols side by side: these are in a race, where nothing should happen but what
        is sent to both."""
        if any(len(viewer.shown_services) > 1 for viewer in branch.watchers.values()):
            return {}
        shown = {service for viewer in branch.watchers.values() for service in viewer.shown_services}
        has_clients = self._copy is None and self._clock.has_clients
        if not shown or not branch.wants_background or branch.speed == MAX or has_clients:
            return {}
        if self._config.script and not self._is_live:
            return {}
        idle = [name for name in self._config.services if name in shown and name not in self._loaded_services]
        found = ((service, PROTOCOLS[service].demo) for service in idle)
        return {
            name: demo for name, demo in found if demo and (self._config.clients or not demo.needs_client)
        }

    def _go_on(self, play: Play, now: int, wall_seconds: float) -> None:
        if play.steps:
            while play.steps and play.steps[0][0] <= now:
                self._execute_next(play.steps.popleft()[1])
            return
        play.seconds_left -= wall_seconds
        if self._cooldown.is_active or play.seconds_left > 0:
            return
        over = is_undisturbed(self._cluster) and not self._is_busy(play)
        if over and play.has_ended:
            self._begin(play, now)
        else:
            play.has_ended, play.seconds_left = over, PAUSE if over else LOOK

    def _begin(self, play: Play, now: int) -> None:
        play.has_ended = False
        if play.demo.guest and self._guest(play.service) is None:
            self._execute_next(f"join {free_name(self._cluster, f'{GUEST}1')} on {play.service}")
        steps = play.demo.act(play.acts, self._config.nodes, self._clients(play.service))
        play.steps.extend((now + after * 1000, text) for after, text in steps)
        play.acts += 1
        self._go_on(play, now, 0)

    def _end(self, play: Play) -> None:
        if play.acts:
            for text in play.demo.ending:
                self._execute_next(fill_template(text, **self._clients(play.service)))

    def _execute_next(self, text: str) -> None:
        with suppress(Refused):  # somebody has changed what it was about
            self._execute(parse(text))

    def _is_busy(self, play: Play) -> bool:
        """Return whether a client works steadily for this protocol, or still has something to do."""
        side = self._side(play.service)
        return any(
            holds(fill_template(condition, side=f'{client}["{side}"]'), self._cluster, Counts())
            for client in self._clients_with(side)
            for condition in ("$side.load > 0", play.demo.busy)
        )

    @property
    def _cluster(self) -> Cluster:
        return (self._copy or self._tree.current).cluster

    def _clients(self, service: str) -> dict[str, str]:
        first = next(iter(self._config.clients), "")
        return {"client": first, "guest": self._guest(service) or first}

    def _guest(self, service: str) -> str | None:
        """Return the client that has joined for the demo of this protocol, or None if there is none."""
        clients = self._clients_with(self._side(service))
        return next((name for name in clients if name.startswith(GUEST)), None)

    def _clients_with(self, side: str) -> Iterator[str]:
        machines = self._cluster.machines.values()
        return (machine.name for machine in machines if any(p.service == side for p in machine.processes))

    def _side(self, service: str) -> str:
        """Return the name of what a client runs for this service."""
        return client_of(service, self._config.services)


@dataclass
class CopyDemos:
    """The demos of those private branches whose viewers have asked for background work."""

    record: Record
    clock: Clock
    audience: Audience
    execute: Callable[[Branch, Command], None]
    live: bool
    by_branch: dict[Branch, Demos] = field(default_factory=dict)

    def be_silent(self, branch: Branch) -> None:
        if branch in self.by_branch:
            self.by_branch[branch].be_silent()

    def tick(self, wall_seconds: float) -> None:
        watched = [branch for branch in self.record.tree if branch.private and branch.watchers]
        self.by_branch = {
            branch: self.by_branch.get(branch) or self._begin(branch)
            for branch in watched
            if branch in self.by_branch or True in branch.background_wishes
        }
        for demos in self.by_branch.values():
            demos.tick(wall_seconds)

    def _begin(self, copy: Branch) -> Demos:
        demos = Demos(self.record, self.clock, self.audience, partial(self.execute, copy), self.live, copy)
        if copy.story is not None:
            demos.be_silent()
        return demos


def is_undisturbed(cluster: Cluster) -> bool:
    """Return whether all machines run, and every message goes its way."""
    network = cluster.network.state()
    return (
        all(machine.status == UP and not machine.trap for machine in cluster.machines.values())
        and not any(network.values())
        and not any(moved.held for moved in cluster.moved.values())
    )
