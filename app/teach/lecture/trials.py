"""The first moment of a plan's experiment, from which the editor's page words its question and key."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from app.rooms.arrangement import execute_all
from app.rooms.branch import Branch
from app.sim.config import read_journal_config
from app.sim.describe import describe_services
from app.sim.errors import Refused
from app.sim.timeline import Timeline, plain_view
from app.teach.lecture.experiments import Experiment

MARKS_OF_MESSAGES = ("drop", "hold", "release", "message")


def give_marks(experiment: Experiment, check: Callable[[], None]) -> dict[str, Any]:
    """Return a recording that begins at the pose, and has only the events of its marks. They are given as
    *Go on* gives them: those on messages first, and timers last. Raises Refused."""
    journal, pose = experiment.journal, experiment.pose
    config = read_journal_config(journal.config)
    marks = sorted(pose.marks, key=lambda it: it.kind not in MARKS_OF_MESSAGES)
    try:
        line = Timeline.replay(config, journal.commands, journal.seq, journal.time, 0, check)
        view = plain_view(line.simulation_at(line.head, line.time))
        events = execute_all(Branch("trial", line), [text for mark in marks for text in mark.commands])
    except Refused as refused:
        raise refused if refused.code == "too-much-work" else Refused("plan-run", what=refused) from None
    return {
        "config": config.model_dump(mode="json", by_alias=True),
        "services": describe_services(config),
        "view": view,
        "events": events,
        "now": line.time,
        "show": pose.tab,
    }
