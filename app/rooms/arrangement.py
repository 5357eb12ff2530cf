"""Executes what a driver has arranged while time stood, and takes an action back."""

from collections.abc import Sequence
from contextlib import redirect_stdout, suppress

from app.rooms.branch import Branch
from app.rooms.tree import Tree
from app.sim.commands import Command, OnMessage, SetSpeed, Timeout
from app.sim.errors import Refused
from app.sim.grammar import parse
from app.sim.process import CRASHED
from app.sim.simulation import Simulation
from app.sim.trace import Event

MAX_LANDING_US, MAX_LANDING_EVENTS = 100_000, 2_000
"""How long a chosen timer waits for the last messages of crashed machines."""


def parse_all(texts: Sequence[str]) -> list[tuple[Command, str]]:
    """Return each command with its text. Raise Refused if an arrangement cannot hold one."""
    commands = [(parse(text), text) for text in texts]
    for command, text in commands:
        multiplies = isinstance(command, OnMessage) and command.verb == "duplicate" and command.id is None
        if multiplies or isinstance(command, SetSpeed):
            raise Refused("bad-message", detail=f"an arrangement cannot hold: {text}")
    return commands


def execute_all(branch: Branch, texts: Sequence[str]) -> list[Event]:
    """Execute all commands, or raise Refused and change nothing. Timers come last."""
    commands = parse_all(texts)
    if not branch.cluster.is_cheap_to_copy:
        raise Refused("no-look-ahead")
    timers = [(it, text) for it, text in commands if isinstance(it, Timeout)]
    others = [(it, text) for it, text in commands if not isinstance(it, Timeout)]
    with redirect_stdout(None):
        due = _rehearse(branch.rehearsal(), [it for it, _ in others], [it for it, _ in timers])
    line = branch.timeline
    events = [event for command, text in others for event in line.execute(command, text)]
    if due > line.time:
        events += line.advance(due)
    return events + [event for timer, text in timers for event in line.execute(timer, text)]


def _rehearse(sim: Simulation, commands: Sequence[Command], timers: Sequence[Timeout]) -> int:
    """Return when the timers run out. They wait for what crashed machines have sent: a candidate would refuse
    the very entry that was arranged to reach it. A timer that would be gone by then runs out at once."""
    for command in commands:
        sim.execute(command)
    if timers and (due := _landing_time(sim.copy(), timers)) > sim.now:
        later = sim.copy()
        later.advance(due, 2 * MAX_LANDING_EVENTS)
        with suppress(Refused):
            for timer in timers:
                later.execute(timer)
            return due
    for timer in timers:
        sim.execute(timer)
    return sim.now


def _landing_time(sim: Simulation, timers: Sequence[Timeout]) -> int:
    """Return when the last message of a crashed machine has arrived, before any rival timer runs out."""
    cluster, due = sim.cluster, sim.now
    orphans = {it.seq for it in cluster.in_flight.values() if cluster.machines[it.node].status == CRASHED}
    sim.take()
    sim.advance(due + MAX_LANDING_US, MAX_LANDING_EVENTS)
    for event in sim.take():
        names = [it.timer for it in timers if it.service in (None, event.service)]
        if event.kind == "timeout" and event.body[0] in names:
            return min(due, event.time - 1)
        if names and event.kind == "deliver" and event.body[0] in orphans:
            due = event.time + 1  # so that a picture can rest between the arrival and the time-out
    return due


def is_disposable(tree: Tree, branch: Branch) -> bool:
    """Return whether a branch can be deleted when its driver undoes an action. The room's first one stays,
    and so does one that others came from. Copies have their own past."""
    has_heirs = any(it.parent == branch.id and it.private == branch.private for it in tree)
    return not has_heirs and (branch.private or branch.parent is not None)
