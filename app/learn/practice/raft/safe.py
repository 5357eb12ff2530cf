"""Which entries will every future leader have? (Raft, section 5.4.2 and figure 8)"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from functools import partial
from typing import Any

from msgspec import Struct

from app.learn.practice.board import word
from app.learn.practice.dice import Dice
from app.learn.practice.frames import Staged, showing
from app.learn.practice.kind import Kind, Solution, WrongRule
from app.learn.practice.question import Field, Option, Question, Response
from app.learn.practice.raft import logs as raft
from app.learn.practice.raft.boards import board_of, losing
from app.learn.practice.raft.form import SAFE
from app.learn.practice.raft.logs import Log, Logs, recency, starts_with
from app.learn.practice.raft.staging import Reign, Stage
from app.learn.practice.reading import convert
from app.learn.practice.text import Text, say
from app.sim.errors import Refused

NONE = "none"


class Given(Struct, frozen=True, forbid_unknown_fields=True):
    logs: Logs
    term: int


def response_for(prefix: Log) -> Response:
    """Name the last entry by its index and term, which identify it and all before it."""
    return {"last": [f"{len(prefix)}@{prefix[-1]}" if prefix else NONE]}


def _copies(logs: Logs) -> Counter[Log]:
    """Count the servers that have each entry. An entry is given as the log up to it."""
    return Counter(log[:length] for log in logs.values() for length in range(1, len(log) + 1))


def held_by(logs: Logs, servers: int) -> Log:
    return max((entry for entry, count in _copies(logs).items() if count >= servers), key=len, default=())


def on_majority(logs: Logs) -> Log:
    return held_by(logs, raft.majority(len(logs)))


def _of_top_logs(measure: Callable[[Log], Any], logs: Logs) -> Log:
    """Return what would be safe if only the logs that are first by this measure could win."""
    top = max(map(measure, logs.values()))
    return raft.common_prefix(log for log in logs.values() if measure(log) == top)


def draw(dice: Dice, difficulty: int) -> Given:
    """Prefer states in which the longest log is not the most up-to-date, because those are rare."""
    for _ in range(3):
        given = draw_state(dice, difficulty)
        if _of_top_logs(len, given.logs) != _of_top_logs(recency, given.logs):
            break
    return given


def draw_state(dice: Dice, difficulty: int) -> Given:
    servers, terms = 3 if difficulty == 1 or dice.chance(0.2) else 5, dice.between(3, 3 + difficulty)
    logs = raft.draw_logs(dice, servers, terms, 3 + difficulty)
    if terms > 3 and dice.chance(0.5):
        _spread_old_entries(dice, logs)
        terms += 1
    return Given(logs, terms)


def _spread_old_entries(dice: Dice, logs: Logs) -> None:
    """Add a term whose leader appends nothing and only copies its log, as in figure 8."""
    own = min((logs[name] for name in raft.electable(logs)), key=recency)
    for name, log in logs.items():
        if recency(log) < recency(own) and dice.chance(0.7):
            logs[name] = own


def pose(given: Given) -> Question:
    def cells(entry: Log) -> list[str]:
        return [raft.cell_id(name, len(entry)) for name, log in given.logs.items() if starts_with(log, entry)]

    options = [
        Option(
            response_for(entry)["last"][0],
            say("raft-safe.option", index=len(entry), term=entry[-1]),
            targets=cells(entry),
            covers=[cell for length in range(1, len(entry)) for cell in cells(entry[:length])],
        )
        for entry in sorted(_copies(given.logs), key=lambda entry: (len(entry), entry[-1]))
    ]
    field = Field("last", say("raft-safe.field"), [*options, Option(NONE, say("raft-safe.option.none"))])
    return Question(
        say("raft-safe.prompt", term=given.term), [raft.picture_of(given.logs)], [field], board_of(given.logs)
    )


def solve(given: Given) -> Solution:
    logs, safe = given.logs, raft.safe_prefix(given.logs)
    now, ever = raft.electable(logs), raft.future_leaders(logs)
    steps = [say("raft-safe.electable", servers=now)]
    if later := [name for name in ever if name not in now]:
        steps.append(say("raft-safe.later", servers=later))
    steps.append(say("raft-safe.shared", index=len(safe)) if safe else say("raft-safe.shared.none"))
    if not (entry := _first_unsafe(logs)):
        return Solution([*safe], response_for(safe), steps)
    culprit = _culprit(logs, entry)
    steps.append(say("raft-safe.lost", server=culprit, index=len(entry), term=entry[-1]))
    if culprit in now:
        voters, count = raft.voters_for(logs, culprit), _copies(logs)[entry]
        steps.append(say("raft-safe.votes", server=culprit, voters=voters, count=count, size=len(logs)))
    marks = [raft.cell_id(culprit, len(logs[culprit]))] if logs[culprit] else []
    return Solution([*safe], response_for(safe), steps, marks, partial(_lose, given))


def _first_unsafe(logs: Logs) -> Log:
    """Return the entry after the safe ones that has the most copies."""
    length, copies = len(raft.safe_prefix(logs)) + 1, _copies(logs)
    return max((entry for entry in copies if len(entry) == length), key=copies.__getitem__, default=())


def _culprit(logs: Logs, entry: Log) -> str:
    return next(name for name in raft.future_leaders(logs) if not starts_with(logs[name], entry))


# --- runs ---------------------------------------------------------------------------------------------------


class _Plan:
    """Terms that are planned one after the other, and the logs after them."""

    def __init__(self, given: Given) -> None:
        self.logs, self.term = dict(given.logs), given.term
        self.reigns: list[Reign] = []

    def lead(self, leader: str, appends: int = 0, copies: dict[str, int] | None = None) -> None:
        self.term += 1
        copies = copies or {}
        self.reigns.append(Reign(self.term, leader, raft.voters_for(self.logs, leader), appends, copies))
        own = self.logs[leader] = self.logs[leader] + (self.term,) * appends
        self.logs |= {name: own[:length] for name, length in copies.items()}

    def overwrite(self, leader: str, followers: list[str]) -> None:
        """Give each follower the leader's log up to the first entry that it lacks."""
        own = self.logs[leader]
        lacking = [name for name in followers if not starts_with(self.logs[name], own)]
        self.lead(leader, 0, {it: len(raft.common_prefix([own, self.logs[it]])) + 1 for it in lacking})

    def make_electable(self, candidate: str) -> None:
        """Make enough logs less up-to-date than the candidate's, as `future_leaders` describes."""
        limit = self.logs[candidate]
        older = {name: raft.older_part(self.logs[name], limit) for name in raft.electable(self.logs)}
        first = max(older, key=lambda name: len(older[name]))
        second = next(name for name in older if not starts_with(self.logs[name], older[first]))

        def too_new() -> list[str]:
            return [
                name for name, log in self.logs.items() if recency(log) > recency(limit) and name != first
            ]

        alike = [name for name in too_new() if starts_with(self.logs[name], older[first])]
        if alike:
            self.lead(first, appends=1)
            self.overwrite(second, alike)
        self.overwrite(first, too_new())


def _lose(given: Given, entry: Log = ()) -> Staged:
    """Elect a server that lacks this entry, or the first unsafe one, and let it overwrite it everywhere."""
    entry, plan = entry or _first_unsafe(given.logs), _Plan(given)
    culprit = _culprit(given.logs, entry)
    leaders = raft.future_leaders(given.logs)
    for name in leaders[len(raft.electable(given.logs)) : leaders.index(culprit) + 1]:
        if culprit not in raft.electable(plan.logs) and name not in raft.electable(plan.logs):
            plan.make_electable(name)
    length = len(plan.logs[culprit]) + 1
    plan.lead(culprit, 1, {name: length for name in given.logs if name != culprit})
    stage = Stage(given.logs, given.term, reigns=plan.reigns)
    stage.script.after("0ms", say=_caption("watch", given.logs, entry))
    for reign in plan.reigns:
        stage.play(reign)
    assert not any(starts_with(log, entry) for log in stage.logs.values())
    stage.conclude(_caption("lost", given.logs, entry))
    return losing(stage.staged(given.logs, entry), entry)


def _caption(name: str, logs: Logs, entry: Log) -> Text:
    params = {"index": len(entry), "term": entry[-1], "count": _copies(logs)[entry], "size": len(logs)}
    return say(f"raft-safe.run.{name}", **params)


def _survives(given: Given) -> Staged:
    """Let the best server that lacks a safe entry lose an election."""
    logs, safe = given.logs, raft.safe_prefix(given.logs)
    candidate = max(
        (name for name in logs if not starts_with(logs[name], safe)), key=lambda it: recency(logs[it])
    )
    stage = Stage(logs, given.term)
    node = stage.nodes[candidate]
    stage.campaign(candidate, stage.next_term, logs, say("raft-safe.run.lacks", server=node, index=len(safe)))
    stage.conclude(say("raft-safe.run.refused", server=node, index=len(safe)))
    stage.script.expect(f"{node}.role == 'candidate'")
    found, claim = word("found.needed", index=len(safe)), word("claim.lost", index=len(safe))
    return showing(stage.staged(logs, safe), found, lambda _: [candidate], claim)


def _rule(name: str, believed: Callable[[Logs], Log], lesson: str) -> WrongRule[Given]:
    def refute(given: Given) -> Staged:
        """Lose the very entry that the rule chooses. If that is safe, keep a later one."""
        claimed = believed(given.logs)
        return (
            _survives(given) if starts_with(raft.safe_prefix(given.logs), claimed) else _lose(given, claimed)
        )

    return WrongRule(name, lambda given: response_for(believed(given.logs)), refute, lesson)


# --- questions from outside ---------------------------------------------------------------------------------


def read(data: Any) -> Given:
    raft.check_logs(data)
    given = convert(data, Given)
    raft.check_term(given.term)
    raft.check_order(given.logs)
    if flaw := raft.find_flaw(given.logs):
        raise Refused("practice-flawed-logs", **flaw._asdict())
    if (last := raft.last_term(given.logs)) > given.term:
        raise Refused("practice-term-below-entries", term=given.term, last=last)
    return given


KIND = Kind(
    name="raft-safe",
    topic="raft",
    draw=draw,
    pose=pose,
    solve=solve,
    rules=(
        _rule("on-majority", on_majority, "raft-figure-8#overwritten"),
        _rule("on-all", lambda logs: held_by(logs, len(logs)), "raft-survive#unannounced"),
        _rule("longest-log", partial(_of_top_logs, len), "raft-survive#longer"),
        _rule("best-log", partial(_of_top_logs, recency), "raft-figure-8#b"),
    ),
    read=read,
    form=SAFE,
    format=lambda given: f"{raft.format_logs(given.logs)}\nterm: {given.term}",
    example="S1: 1 2 2\nS2: 1 2\nS3: 1\nterm: 2",
    lessons=("raft-figure-8", "raft-survive"),
)
