"""Running on to the answer: who asks a cluster for something need not wait at the pace of the story."""

from collections.abc import Sequence

from app.sim.commands import Request, Tell
from app.sim.evaluation import Counts, holds
from app.sim.process import Process
from app.sim.timeline import Timeline
from app.sim.trace import Event
from protocols.registry import client_of

LONGEST = 800_000
"""Virtual microseconds: an election, a new session and a write take less."""
MOST_EVENTS = 1_200
LOOK = 2_000
"""Virtual microseconds between two looks at whether the answer has come."""


def run_to_answer(
    line: Timeline, command: Request | Tell, services: Sequence[str]
) -> tuple[list[Event], int]:
    """Run on until the client that was told to ask has nothing to wait for any more.

    Return what has happened, and its last event: 0 if the client still waits.
    """
    side = _find_client_process(line, command, services)
    if side is None:
        return [], line.head
    since, made = line.time, list[Event]()
    while line.time < since + LONGEST and len(made) < MOST_EVENTS:
        events = line.advance(line.time + LOOK, MOST_EVENTS)
        made += events
        if not _waits(line, side, since):
            return made, line.head
    return made, 0


def _find_client_process(line: Timeline, command: Request | Tell, services: Sequence[str]) -> Process | None:
    """Return the process on the client's machine that asks this service, or None if that machine is no
    client."""
    machine = line.sim.cluster.machines.get(command.client if isinstance(command, Request) else command.node)
    if machine is None or not machine.is_client:
        return None
    wanted = client_of(command.service, services) if command.service else machine.processes[0].service
    return next((process for process in machine.processes if process.service == wanted), None)


def _waits(line: Timeline, side: Process, since: int) -> bool:
    condition = side.actor.waits.format(client=f'{side.node}["{side.service}"]', since=since)
    return bool(condition) and holds(condition, line.sim.cluster, Counts())
