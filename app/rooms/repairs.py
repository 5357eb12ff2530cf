"""Repairs the room that is there for everybody, once others need it and whoever broke it has gone.

An operator would do the same, one thing after the other. The commands are ordinary ones, so they stand in the
journal, and whoever looks sees them. Data and sessions stay. Dead clients that had joined leave,
and patient ones try again. Before the first repair, each driver's experiment moves to that driver's own copy.
"""

from collections.abc import Callable, Iterator
from contextlib import suppress

from app.rooms.branching import Branching
from app.rooms.countdowns import patient_waits
from app.rooms.viewer import Viewer
from app.sim.build import build_link
from app.sim.cluster import Cluster
from app.sim.commands import Command
from app.sim.errors import Refused
from app.sim.events import Sent
from app.sim.grammar import parse
from app.sim.process import CRASHED, PAUSED, UP, Machine
from protocols.zookeeper.client_state import ClientState

GONE = 15.0
"""Wall seconds for which a visitor waits for a driver who has left, and who may just load the page again."""
FORGOTTEN = 600.0
"""Wall seconds after which an experiment counts as given up: since its driver has left, or, if a visitor is
waiting, since the last command."""
BETWEEN = 2.0
"""Wall seconds between two repairs, so that people can follow them."""
MAX_AT_ONCE = 200
"""The limit of repairs that a newcomer waits for."""


class Repairs:
    """The repair of faults that drivers have left in a room. `execute` gives a command on its branch."""

    def __init__(self, branching: Branching, execute: Callable[[Command], None]) -> None:
        record = branching.record
        self._config, self._tree = record.config, record.tree
        self._usual_link = build_link(record.config, "", "")
        self._branching, self._audience = branching, branching.audience
        self._execute = execute
        self._acted = {record.tree.current.last_author}
        """The authors who have given commands since the last repair."""
        self._is_reloaded = True
        """Whether nobody has acted since the room was loaded."""
        self._absent_seconds = 0.0
        """Since somebody acted, or since the last of those was here."""
        self._seconds_since_command = 0.0
        self._seconds_to_next: float | None = None
        """Until the next repair, once repairing has begun."""

    def note(self, viewer: Viewer | None) -> None:
        """Remember that somebody acts, if that is known: what they do is theirs as long as they are here."""
        self._absent_seconds = self._seconds_since_command = 0.0
        self._is_reloaded, self._seconds_to_next = False, None
        if viewer is not None:
            self._acted.add(viewer.author)

    def give_up(self, viewer: Viewer) -> None:
        """Begin to repair at once what only this viewer has broken: they have started over."""
        if self._present_actors() == {viewer.author}:
            self._seconds_to_next = 0.0
        self._acted.discard(viewer.author)

    def _present_actors(self) -> set[str]:
        """Return who is here of those who have acted. Marks from before a restart can be any driver's."""
        has_old_marks = self._is_reloaded and self._tree.current.arrangement is not None
        viewers = self._audience.viewers.values()
        return {it.author for it in viewers if it.author in self._acted or (has_old_marks and it.drives)}

    @property
    def is_due(self) -> bool:
        """Whether something is to be repaired, now or soon."""
        branch = self._tree.current
        if self._audience.class_driver is not None or branch.failed:
            return False
        return not branch.playing or next(self._commands(branch.cluster), None) is not None

    def tick(self, wall_seconds: float) -> bool:
        """Advance the time, and repair one thing if it is due. Return whether that was done."""
        self._seconds_since_command += wall_seconds
        self._absent_seconds = 0.0 if self._present_actors() else self._absent_seconds + wall_seconds
        if self._seconds_to_next is not None:
            self._seconds_to_next -= wall_seconds
        has_visitor = any(not it.drives for it in self._tree.current.watchers.values())
        is_time = (
            self._is_abandoned(has_visitor) if self._seconds_to_next is None else self._seconds_to_next <= 0
        )
        if not is_time or self._is_story_watched():
            return False
        if not self.is_due:
            self._seconds_to_next = None
            return False
        self._repair()
        return True

    def prepare_for_visitor(self) -> bool:
        """Repair an abandoned room at once, so that a visitor who is about to come finds it healthy. Return
        whether that was done."""
        if self._tree.current.watchers or not self._is_abandoned(has_visitor=True) or not self.is_due:
            return False
        for _ in range(MAX_AT_ONCE):
            if self.is_due:
                self._repair()
        return True

    def _is_abandoned(self, has_visitor: bool) -> bool:
        """Return whether the room's faults have to go. Drivers can repair them, and visitors cannot."""
        if has_visitor:
            return self._absent_seconds >= GONE or self._seconds_since_command >= FORGOTTEN
        return self._absent_seconds >= FORGOTTEN

    def _is_story_watched(self) -> bool:
        """Return whether a repair would end a story before its result, while somebody is looking."""
        branch = self._tree.current
        return branch.is_held and bool(branch.watchers) and self._seconds_since_command < FORGOTTEN

    def _repair(self) -> None:
        branch = self._tree.current
        for author in sorted(self._acted - {""}):
            self._branching.move_experiment(author)
            self._audience.hasten_wills(author)
        self._acted.clear()
        self._seconds_to_next = BETWEEN
        if not branch.playing:
            branch.playing = True
            branch.set_speed(self._config.speed)
            branch.show_transport()
            return
        for text in self._commands(branch.cluster):
            with suppress(Refused):  # then the next one
                seq = branch.timeline.head + 1
                self._execute(parse(text))
                branch.repair = seq
                branch.show_transport()
                break

    def _commands(self, cluster: Cluster) -> Iterator[str]:
        """Yield the commands that are still to be given, those for the network first, so that a machine that
        comes back can reach the others."""
        network = cluster.network
        links = network.links_between("*", "*")
        if network.groups or network.rules or any(link.cut for link in links):
            yield "heal"
        if network.manual:
            yield "network auto"
        usual = self._usual_link
        if any(link.typical_delay != usual.typical_delay or link.loss != usual.loss for link in links):
            yield f"link * -> * delay {self._config.network.delay} loss {usual.loss}"
        for machine in cluster.machines.values():
            if machine.joined:
                if _is_dead(machine):
                    yield f"leave {machine.name}"
                continue
            if machine.status in (CRASHED, PAUSED):
                yield f"{'restart' if machine.status == CRASHED else 'resume'} {machine.name}"
            if machine.lie:
                yield f"byzantine {machine.name} off"
            if machine.rate != 1:
                yield f"clock {machine.name} 1"
        yield from _releases(cluster)
        yield from (f"timeout {p.machine.name} retry on {p.service}" for p in patient_waits(cluster))


def _is_dead(client: Machine) -> bool:
    """Return whether a client is down, or was only there for a ZooKeeper session that has ended."""
    return client.status != UP or all(
        isinstance(s, ClientState) and s.connection and s.phase == "closed" and not (s.tasks or s.outside)
        for s in (p.state for p in client.processes)
    )


def _releases(cluster: Cluster) -> Iterator[str]:
    """Yield the commands for the messages that are still held, because `heal` only ends the rule that held
    them. There can be hundreds, so one command is for all of a kind to one receiver."""
    for message in [message for message, moved in cluster.moved.items() if moved.held]:
        sent = Sent(*cluster.in_flight[message].body)
        for verb in ("deliver", "drop"):  # a client that has joined is not restarted, and can take nothing
            yield f"{verb} {sent.type} * -> {sent.dst}"
