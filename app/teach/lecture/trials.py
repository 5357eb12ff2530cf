"""The run of a plan's experiment, from which the editor's page words its question, key and story."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from app.rooms.arrangement import execute_all
from app.rooms.branch import Branch
from app.rooms.story import look_ahead
from app.sim.config import read_journal_config
from app.sim.describe import describe_services
from app.sim.errors import Refused
from app.sim.timeline import Timeline, plain_view
from app.teach.lecture.experiments import Experiment
from protocols.registry import client_of

MARKS_OF_MESSAGES = ("drop", "hold", "release", "message")
SPAN_US = 5_000_000
"""How far a page looks ahead for a story's result."""


def give_marks(experiment: Experiment, max_events: int, check: Callable[[], None]) -> dict[str, Any]:
    """Return a recording that ends with the events of the marks, and a look-ahead from there. It begins at
    the pose, or with the action that the marks interrupt. They are given as *Go on* gives them: those on
    messages first, and timers last. Raises Refused."""
    journal, pose = experiment.journal, experiment.pose
    config = read_journal_config(journal.config)
    marks = sorted(pose.marks, key=lambda it: it.kind not in MARKS_OF_MESSAGES)
    try:
        line = Timeline.replay(config, journal.commands, journal.seq, journal.time, max_events, check)
        interrupted = _interrupted_actions(experiment, line.oldest_event)
        start = min((first - 1 for first, _ in interrupted), default=line.head)
        view = plain_view(line.simulation_at(start, None if interrupted else line.time))
        execute_all(Branch("trial", line), [text for mark in marks for text in mark.commands])
    except Refused as refused:
        raise refused if refused.code == "too-much-work" else Refused("plan-run", what=refused) from None
    return {
        "config": config.model_dump(mode="json", by_alias=True),
        "services": describe_services(config),
        "view": view,
        "events": line.events(view["seq"] + 1, line.head),
        "now": line.time,
        "show": pose.tab,
        "origin": {
            "since": pose.seq,
            "began": pose.time,
            "actions": [(pose.seq + 1, line.head), *interrupted],
            "arranged": len(marks) > 1 or marks[0].kind in MARKS_OF_MESSAGES,
        },
        "ahead": look_ahead(line, {pose.tab[0], client_of(pose.tab[0], config.services)}, SPAN_US),
    }


def _interrupted_actions(experiment: Experiment, oldest: int) -> list[tuple[int, int]]:
    """Return the first and last event of each earlier action whose story has not settled at the pose."""
    origin = experiment.lead_up[-1].origin if experiment.lead_up else None
    if not origin or origin["settled"] <= experiment.pose.time:
        return []
    return [
        (first, last) for first, last in origin["actions"] if oldest < first <= last <= experiment.pose.seq
    ]
