"""The links that are pasted into a plan: are they small enough together, and do their commands run here?"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from hashlib import blake2b

from fastapi import Request

from app.jobs.queue import take_turn
from app.rooms.hub import Hub
from app.rooms.wire import Mark, Marks
from app.sim.config import read_journal_config
from app.sim.errors import Refused
from app.sim.timeline import Timeline
from app.teach.classes.plan import ExperimentPart, ExplorePart, Plan, QuestionPart
from app.teach.lecture.experiments import experiment_of
from app.teach.lecture.part_rooms import LARGEST_MOMENTS, read_moment, unzip_moment
from app.web.experiment_links import is_experiment, size_of
from app.web.rooms import Journal, check_journal

MAX_ACTIONS = 2000
"""In all experiments of a plan. A browser remembers 1,000 actions, and a usual link has two."""
MAX_REMEMBERED_LINKS = 4096

LinkedPart = ExperimentPart | QuestionPart | ExplorePart

_have_run: set[bytes] = set()
"""Digests of links whose commands have run. The editor sends the whole plan after every change."""


@contextmanager
def naming_part(number: int) -> Iterator[None]:
    """Let a refusal name the part of the plan that it is about."""
    try:
        yield
    except Refused as refused:
        raise Refused("plan-part", number=number, what=refused) from None


def _linked_parts(plan: Plan) -> list[tuple[int, LinkedPart]]:
    return [(n, it) for n, it in enumerate(plan.parts, 1) if isinstance(it, LinkedPart) and it.moment]


def check_sizes(plan: Plan) -> None:
    """Raise Refused if the plan's links unpack to too much. Call it before any of them is read."""
    characters = actions = 0
    for number, part in _linked_parts(plan):
        with naming_part(number):
            if not isinstance(part, ExperimentPart):
                characters += len(unzip_moment(part.moment))
            elif is_experiment(part.moment):
                size = size_of(part.moment)
                characters, actions = characters + size.characters, actions + size.actions
            if characters > LARGEST_MOMENTS:
                raise Refused("plan-moments", limit=LARGEST_MOMENTS)
            if actions > MAX_ACTIONS:
                raise Refused("plan-actions", limit=MAX_ACTIONS)


async def check_runs(plan: Plan, hub: Hub, request: Request) -> None:
    """Raise Refused if a link's run is too large for this server, or its commands cannot run. Call
    `check_plan` first. One request replays no more events than one link may have, and leaves further links to
    the next request."""
    events_left = hub.settings.max_replay_events
    for number, part in _linked_parts(plan):
        with naming_part(number):
            journal, marks = await asyncio.to_thread(_run_of, part)
            check_journal(await asyncio.to_thread(read_journal_config, journal.config), journal, hub)
            digest = blake2b(part.moment.encode(), digest_size=16).digest()
            if digest not in _have_run and journal.seq <= events_left:
                events_left -= journal.seq
                await _rehearse_in_turn(digest, journal, marks, request)


async def _rehearse_in_turn(digest: bytes, journal: Journal, marks: Marks, request: Request) -> None:
    try:
        await take_turn(request, partial(_rehearse, journal, marks))
    except Refused as refused:
        if refused.code == "too-busy":  # says nothing about the link, and must not keep a class from opening
            return
        raise
    if len(_have_run) >= MAX_REMEMBERED_LINKS:
        _have_run.clear()
    _have_run.add(digest)


def _run_of(part: LinkedPart) -> tuple[Journal, Marks]:
    """Return the run with which the part begins, and the marks that wait at its end."""
    if not isinstance(part, ExperimentPart):
        return read_moment(unzip_moment(part.moment)), ()
    experiment = experiment_of(part.moment)
    return experiment.journal, experiment.pose.marks


def _rehearse(journal: Journal, marks: Marks, check: Callable[[], None]) -> None:
    """Replay the run, and give the marks. They are in the order of the touches, and the page sorts them at
    *Go on*. So it is enough that a mark runs either after the earlier ones, or alone."""
    config = read_journal_config(journal.config)
    try:
        pose = Timeline.replay(config, journal.commands, journal.seq, journal.time, 0, check)
        together = pose.fork(pose.head, pose.time)
        for mark in marks:
            check()
            try:
                _give(mark, together)
            except Refused:
                _give(mark, pose.fork(pose.head, pose.time))
    except Refused as refused:
        if refused.code == "too-much-work":
            raise
        raise Refused("plan-run", what=refused) from None


def _give(mark: Mark, line: Timeline) -> None:
    for text in mark.commands:
        line.execute(text)
