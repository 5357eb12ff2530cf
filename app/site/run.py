"""The run of what somebody has written in the workbench: how it begins, and how a link has it."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress

from app.rooms.record import Record
from app.sim.config import ClusterConfig
from app.sim.errors import Refused
from app.sim.previews import LONGEST, first_config, takes_load
from app.sim.scenario import load_scenario
from app.sim.timeline import Timeline, origin_view
from app.sim.trace import encode
from protocols.registry import PROTOCOLS

MOST_SENT = 300
"""Events of the recorded run in a link."""

Commands = Iterable[tuple[int, int, str]]


def config_of(name: str, scenario: str) -> ClusterConfig:
    """Return the configuration of the scenario, if there is one, or else of the protocol's first room,
    without clients if the protocol has no use for them."""
    if scenario:
        return load_scenario(scenario, name).config
    idle = not takes_load(name) and not PROTOCOLS[name].room
    return first_config(name).model_copy(update={"clients": []} if idle else {})


def repeat_commands(timeline: Timeline, commands: Commands) -> None:
    """Repeat the commands that people gave, at the same times. Where the code has changed, some of them may
    make no sense: those that are refused are left out."""
    for _, at, text in commands:
        timeline.advance(at)
        with suppress(Refused):
            timeline.execute(text)


def run_for_link(record: Record) -> bytes:
    """Return a run as a link has it: the commands that were given, and the beginning of the run, to be seen
    before any code runs."""
    now = record.tree.current.timeline
    line = now.fork(now.head, now.time)
    line.advance(LONGEST, max(1, MOST_SENT - line.head))  # also where it has only just begun
    events = line.events(1, MOST_SENT)
    run = {"view": origin_view(record.config), "events": events, "now": events[-1].time if events else 0}
    room = record.describe(record.tree.current, mine=True)
    return encode({"room": room, "speed": line.base_speed, "run": run, "commands": now.journal})
