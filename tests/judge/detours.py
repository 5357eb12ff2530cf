"""Detours from lessons: a crash of each server and a cut, at the start, middle and end of every step.

`detours.js` cuts each story as a teacher's page does, and judges it. It asks this side for look-aheads and
for probes.
"""

from __future__ import annotations

import json
import subprocess
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path
from typing import Any

from app.learn.lessons.lesson import HOME, read_lesson
from app.learn.lessons.runner import Moment, Run, Span, run_lesson
from app.rooms.story import look_ahead
from app.sim.describe import describe_services
from app.sim.process import UP, Machine
from app.sim.timeline import Timeline, origin_view
from app.sim.trace import encode
from protocols.registry import client_of
from tests.judge.probes import probe, restart_everything
from tests.node import started

PLACES = ("start", "middle", "end")
"""At a step's start, its own commands have been given."""


@dataclass(frozen=True)
class Detour:
    """`commands` are given at one of the `PLACES` of a lesson's step."""

    lesson: str
    step: str
    place: str
    commands: str

    def __str__(self) -> str:
        return f"{self.lesson}, {self.place} of {self.step}: {self.commands}"


@lru_cache(maxsize=1)
def _run_of(lesson: str) -> Run:
    return run_lesson(read_lesson(HOME / lesson))


def _moment_in(run: Run, span: Span, place: str) -> Moment:
    if place == "end":
        return span.end
    if place == "middle":
        time = (span.start.time + span.end.time) // 2
        passed = sum(event.time <= time for event in run.line.events(span.start.seq + 1, span.end.seq))
        return Moment(span.start.seq + passed, time)
    commands = [seq + 1 for seq, _, _ in run.line.journal if span.start.seq <= seq < span.end.seq]
    return Moment(max(commands, default=span.start.seq), span.start.time)


def _stop(machine: Machine) -> str:
    """Return the command that crashes a server, or pauses it if its protocol knows no crashes."""
    return f"{'crash' if all(p.actor.crashes for p in machine.processes) else 'pause'} {machine.name}"


def detours_from(lesson: str) -> Iterator[Detour]:
    """Yield the detours from each distinct moment. The cut takes the largest minority, which moves round the
    ring from moment to moment, with the first client."""
    run = _run_of(lesson)
    nodes, clients = list(run.line.config.nodes), run.line.config.clients
    places = [(span, place) for span in run.spans for place in PLACES]
    moments = {_moment_in(run, *place): place for place in places}
    for number, (moment, (span, place)) in enumerate(moments.items()):
        cluster = run.line.simulation_at(moment.seq, moment.time).cluster
        faults = [_stop(cluster.machines[node]) for node in nodes if cluster.machines[node].status == UP]
        few = (nodes * 2)[number % len(nodes) :][: max(1, (len(nodes) - 1) // 2)]
        sides = (*few, *clients[:1]), (*(node for node in nodes if node not in few), *clients[1:])
        if cluster.network.groups != sides:
            faults.append("partition " + " | ".join(map(" ".join, sides)))
        yield from (Detour(lesson, span.step.id, place, fault) for fault in faults)


class DetourJudge:
    def __init__(self, page: subprocess.Popen[bytes]) -> None:
        self._page = page
        self._lesson = ""

    def judge(self, detour: Detour) -> Any:
        """Return the sentences that were `told`, each with key, params and words, and what was `untrue`."""
        run = _run_of(detour.lesson)
        if self._lesson != detour.lesson:
            self._lesson = detour.lesson
            self._open(run.line)
        span = next(span for span in run.spans if span.step.id == detour.step)
        moment = _moment_in(run, span, detour.place)
        line = run.line.fork(moment.seq, moment.time)
        shown = span.step.show or line.config.services[:1]
        return self._tell(line, detour.commands, shown, run.lesson.about.plain)

    def judge_next(self, line: Timeline, commands: str) -> Any:
        """The same for commands at the end of any run. Its story lasts until the time `end`."""
        self._lesson = ""
        self._open(line)
        return self._tell(line, commands, line.config.services[:1], is_plain=False)

    def _tell(self, line: Timeline, commands: str, shown: Sequence[str], is_plain: bool) -> Any:
        events = [event for text in commands.split("; ") for event in line.execute(text)]
        message = self._exchange({"type": "detour", "shown": shown, "events": events, "isPlain": is_plain})
        while message["type"] != "verdict":
            message = self._exchange(_answer(line, message))
        return message

    def _open(self, line: Timeline) -> None:
        config = line.config
        trace = {"view": origin_view(config), "events": line.events(1, line.head)}
        room = {"services": describe_services(config), "speed": config.speed}
        self._exchange({"type": "lesson", **trace, **room})

    def _exchange(self, message: Any) -> Any:
        assert self._page.stdin
        assert self._page.stdout
        self._page.stdin.write(encode(message) + b"\n")
        self._page.stdin.flush()
        answer = self._page.stdout.readline()
        assert answer, "the page ended with an error, which stands above"
        return json.loads(answer)


def _answer(line: Timeline, request: Any) -> Any:
    if request["type"] == "ahead":
        clients = [client_of(service, line.config.services) for service in request["services"]]
        return look_ahead(line, {*request["services"], *clients}, request["span"])
    sim = line.sim.copy()
    sim.advance(request["time"])
    sim.take()
    if request["type"] == "later":
        restart_everything(sim, request["service"])
        return sim.cluster.view()
    return probe(sim, request["service"])


@contextmanager
def detour_judge() -> Iterator[DetourJudge]:
    with started(Path(__file__).with_name("detours.js")) as page:
        yield DetourJudge(page)
