"""An experiment's link as a part of a plan: the actions that lead up to its pose, and the marks that stand
there. What the link holds after the pose never enters the class's room."""

from __future__ import annotations

from collections.abc import Iterator
from functools import lru_cache
from itertools import pairwise
from typing import Any, NamedTuple

import msgspec

from app.rooms import wire
from app.sim.config import read_journal_config
from app.sim.errors import Refused, sentence
from app.teach.classes.plan import ExperimentPart
from app.teach.classes.screen import Clip, Screen
from app.texts import LANGS
from app.web.experiment_links import SharedAction, is_experiment, read_experiment
from app.web.rooms import Journal

MAX_LEAD_UPS = 12
"""Earlier actions have happened already when the part begins."""
MAX_MARKS = 48
"""As in `wire.Marks`."""


class Experiment(NamedTuple):
    journal: Journal
    """It ends at the pose."""
    lead_up: list[SharedAction]
    pose: SharedAction
    title: str
    services: list[str]
    speed: float
    is_reworded: bool


@lru_cache(maxsize=16)
def experiment_of(moment: str) -> Experiment:
    """Read what follows `#e=` in a link. Raises Refused."""
    if not is_experiment(moment):
        raise Refused("plan-experiment")
    shared = read_experiment(moment)
    config = read_journal_config(shared.journal.config)
    actions = [it for it in shared.actions if it.origin and it.tab[0] in config.services]
    if shared.pose:
        pose, earlier = shared.pose, actions
    elif actions:
        pose, setup = _pose_of(actions[-1], shared.journal)
        earlier = [*actions[:-1], *setup]
    else:
        pose, earlier = _last_commands(shared.journal, config.services[0]), []
    if (
        not 0 < len(pose.marks) <= MAX_MARKS
        or pose.seq > shared.journal.seq
        or pose.tab[0] not in config.services
    ):
        raise Refused("plan-experiment")
    commands = [it for it in shared.journal.commands if it[0] < pose.seq]
    journal = shared.journal.model_copy(update={"commands": commands, "seq": pose.seq, "time": pose.time})
    lead_up = [it for it in earlier if it.seq < pose.seq and it.time <= pose.time][-MAX_LEAD_UPS:]
    return Experiment(journal, lead_up, pose, shared.title, config.services, config.speed, shared.is_reworded)


def _pose_of(action: SharedAction, journal: Journal) -> tuple[SharedAction, list[SharedAction]]:
    """Return an action that has been given as marks that wait. A button such as *Write, and crash the leader*
    first makes a request, which is returned as an action of its own."""
    origin = action.origin or {}
    if not origin["actions"]:
        raise Refused("plan-experiment")
    (first, last), *others = origin["actions"]
    since = first - 1
    texts = [text for seq, _, text in journal.commands if since <= seq < last]
    is_marked = sorted(text for mark in action.marks for text in mark.commands) == sorted(texts)
    # A story opens with all that was arranged only if that is several marks.
    presses = [[text] for text in texts] if origin.get("arranged") else [texts]
    marks = action.marks if is_marked else tuple(mark for it in presses for mark in _marks_of(it))
    pose = SharedAction(since, origin["began"], marks, action.tab, None)
    request = {"since": action.seq, "began": action.time, "horizon": pose.time, "after": since}
    request["settled"] = origin["settled"]  # it is still open at the pose
    setup = [it for it in others if action.seq < it[0] <= since][:1]
    return pose, [action._replace(origin=request | {"actions": setup})] if setup else []


def _last_commands(journal: Journal, service: str) -> SharedAction:
    """Return what was done last in a link that names no actions. Background work is nobody's action."""
    given = [it for it in journal.commands if not it[2].startswith("load ")]
    if not given:
        raise Refused("plan-experiment")
    last = [it for it in given if it[1] == given[-1][1]]
    seq, time, text = last[0]
    named = text.rpartition(" on ")[2] if " on " in text else service
    return SharedAction(seq, time, _marks_of([it[2] for it in last]), (named, ""), None)


def _marks_of(texts: list[str]) -> tuple[wire.Mark, ...]:
    """Return one mark for the commands of a press. A single lost message is drawn as one."""
    is_loss = len(texts) == 1 and texts[0].startswith("drop #")
    kind, target = ("drop", texts[0].removeprefix("drop #")) if is_loss else ("command", "")
    try:
        return msgspec.convert(
            [{"kind": kind, "target": target, "commands": texts}] if texts else [], wire.Marks
        )
    except msgspec.ValidationError:
        raise Refused("plan-experiment") from None


def title_of_experiment(part: ExperimentPart) -> dict[str, str]:
    """Return the teacher's title, or the link's, or else a plain one."""
    own: dict[str, str] = {lang: text for lang, text in part.title.items() if text.strip()}
    experiment = experiment_of(part.moment)
    return own or {lang: experiment.title or sentence("plan.experiment.untitled", {}, lang) for lang in LANGS}


def _languages_without_own_title(part: ExperimentPart) -> list[str]:
    """Return those in which the title is nobody's own words, so that a page can word it from the actions."""
    experiment = experiment_of(part.moment)
    own = {lang: text for lang, text in part.title.items() if text.strip()}
    shown = {lang: own.get(lang) or next(iter(own.values()), experiment.title) for lang in LANGS}
    return [lang for lang, text in shown.items() if text == experiment.title and not experiment.is_reworded]


def marks_at(pose: SharedAction, screen: Screen) -> tuple[wire.Mark, ...] | None:
    """Return the marks that stand on one of an experiment's screens."""
    if not screen.timer:
        return pose.marks if screen.kind == "experiment" else None
    return (*pose.marks, wire.Mark("timer", screen.timer.split()[1], (screen.timer,)))


def experiment_screens(number: int, part: ExperimentPart) -> Iterator[Screen]:
    """Yield a screen for each action that leads up to the pose, and one for the pose."""
    experiment, title = experiment_of(part.moment), title_of_experiment(part)
    pose = experiment.pose
    commands = [text for mark in pose.marks for text in mark.commands]
    before = [it._asdict() for it in experiment.lead_up]
    common: dict[str, Any] = {"title": title, "seq": pose.seq, "commands": commands, "before": before}
    common |= {"service": pose.tab[0], "untitled": _languages_without_own_title(part)}

    def content(shown: SharedAction, **more: Any) -> dict[str, Any]:
        return {"experiment": {**common, "show": shown.tab[:1], "picture": shown.tab[1], **more}}

    actions = [*experiment.lead_up, pose]
    for index, (action, following) in enumerate(pairwise(actions)):
        clip = Clip(action.time, following.time, experiment.speed, action.seq, following.seq)
        told = content(action, action=before[index])
        yield Screen(number, f"before/{index}", "lead-up", title, clip=clip, content=told)
    yield Screen(number, "pose", "experiment", title, content=content(pose))
