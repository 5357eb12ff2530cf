"""What the judge plays: rooms in which somebody acts, as a viewer's page hears of them."""

from __future__ import annotations

import asyncio
import atexit
import json
import subprocess
from collections.abc import Iterator
from contextlib import suppress
from functools import cache
from pathlib import Path
from typing import Any

from app.learn.lessons.lesson import HOME, read_lesson
from app.learn.lessons.runner import play_solution, run_lesson
from app.resources import SCENARIOS
from app.rooms import wire
from app.rooms.metrics import Metrics
from app.rooms.record import Record
from app.rooms.room import Room
from app.settings import Settings
from app.sim.config import ClusterConfig, read_config
from app.sim.describe import describe_services
from app.sim.errors import Refused
from app.sim.previews import end_of, first_room
from app.sim.scenario import open_scenario, read_file
from app.sim.timeline import Timeline, origin_view, plain_view
from app.sim.trace import encode
from tests.node import started
from tests.rooms.people import TOKEN, join

TICK = 0.05
"""Wall seconds between two batches of events."""
QUICK = 0.1
"""Virtual seconds in one on the wall, where nobody reads."""
LIVE = ("raft", "zookeeper", "quorum", "multi-paxos", "paxos", "2pc", "3pc")
"""The protocols of the room that is always there."""
ACTS = ((16, "crash n1"), (26, "restart n1"), (34, "partition n1 | n2 n3"), (44, "heal"))
"""What somebody does in a room, by the second on the wall."""


def room_run(service: str, seconds: float, *, acts: bool = False) -> Any:
    """The first room of a protocol."""
    return asyncio.run(played(first_room(service), service, seconds, acts=acts))


def alone_run(service: str, seconds: float) -> Any:
    """The same with a single node, which has nobody to speak of."""
    config = read_config({"services": [service], "nodes": 1, "speed": first_room(service).speed})
    return asyncio.run(played(config, service, seconds, acts=True))


def live_run(service: str, seconds: float, *, acts: bool = False) -> Any:
    """The room that is always there, where somebody looks at one of its protocols."""
    config = read_file(SCENARIOS / "live.toml").config
    return asyncio.run(played(config, service, seconds, acts=acts, live=True))


async def played(
    config: ClusterConfig, service: str, seconds: float, *, acts: bool, live: bool = False
) -> Any:
    settings = Settings()
    record = Record.begin("r", {}, Timeline(config), TOKEN, settings.max_branches)
    room = Room(record, settings, Metrics(), TOKEN, live)
    join(room, drives=True).ask(wire.Show(1, (service,)))
    line = room.tree.current.timeline
    due = list(ACTS) if acts else []
    batches, head = [], 0
    for tick in range(round(seconds / TICK)):
        while due and due[0][0] <= tick * TICK:
            with suppress(Refused):  # a protocol that knows no crashes
                room.command(due.pop(0)[1], None)
        room.tick(TICK)
        batches.append({"now": line.time, "events": line.events(head + 1, line.head)})
        head = line.head
    return {
        "show": service,
        "config": {"speed": config.speed, "seed": config.seed},
        "services": describe_services(config),
        "view": origin_view(config),
        "batches": batches,
        "tick": TICK * 1000,
    }


def lesson_runs(name: str) -> Iterator[tuple[str, Any]]:
    """Yield the lesson's run and each of its challenges with the author's solution, for each protocol in it,
    under names that say which."""
    run = run_lesson(read_lesson(HOME / name))
    yield from _recorded(name, run.line, 0, 0, origin_view(run.line.config))
    for span in run.spans:
        if span.step.challenge:
            seq, begun = span.end.seq, span.end.time
            view = plain_view(run.line.simulation_at(seq, begun))
            yield from _recorded(f"{name}#{span.step.id}", play_solution(run, span), seq, begun, view)


def scenario_run(name: str, most_events: int = 500) -> Any:
    """The beginning of a shipped scenario of one protocol."""
    config = open_scenario(name).config
    line = Timeline(config)
    line.advance(end_of(config), most_events)
    return next(_recorded(name, line, 0, 0, origin_view(config)))[1]


def _recorded(name: str, line: Timeline, seq: int, now: float, view: Any) -> Iterator[tuple[str, Any]]:
    """Yield what a page hears of the run after event `seq`, at a quick pace."""
    events, batches = line.events(seq + 1, line.head), []
    while events:
        now += TICK * QUICK * 1e6
        count = sum(event.time <= now for event in events)
        batches.append({"now": now, "events": events[:count]})
        events = events[count:]
    for service in line.config.services:
        yield (
            f"{name} {service}",
            {
                "show": service,
                "config": {"speed": QUICK, "seed": line.config.seed},
                "services": describe_services(line.config),
                "view": view,
                "batches": batches,
                "tick": TICK * 1000,
            },
        )


def watch(run: Any, lang: str, late: int = 0) -> Any:
    """Play a run as a viewer's page does, and return in how many frames something was false, and what.
    With `late`, each sentence is held against the picture of so many frames before."""
    watcher = _watcher()
    assert watcher.stdin
    assert watcher.stdout
    watcher.stdin.write(encode({"run": run, "lang": lang, "late": late}) + b"\n")
    watcher.stdin.flush()
    answer = watcher.stdout.readline()
    if not answer:
        _watcher.cache_clear()
        raise AssertionError("the page ended with an error, which stands above")
    return json.loads(answer)


@cache
def _watcher() -> subprocess.Popen[bytes]:
    """Start what watches all runs, one after the other: loading a page takes as long as playing a run."""
    process = started(Path(__file__).with_name("watch.js"))
    atexit.register(process.communicate)  # it ends with its input
    return process
