"""Which servers can win the next election? (Raft, section 5.4.1)"""

from __future__ import annotations

from collections.abc import Callable, Collection
from dataclasses import replace
from functools import partial
from typing import Any

from msgspec import Struct
from msgspec.structs import asdict

from app.learn.practice.board import word
from app.learn.practice.dice import Dice
from app.learn.practice.frames import Run, Staged, beside, showing
from app.learn.practice.kind import Kind, Solution, WrongRule
from app.learn.practice.question import Field, Option, Question, Response
from app.learn.practice.raft import logs as raft
from app.learn.practice.raft.boards import board_of
from app.learn.practice.raft.form import ELECTABLE
from app.learn.practice.raft.harm import ANY_LOG, LAST_TERM, LENGTH, Voting, lose_committed, two_leaders
from app.learn.practice.raft.logs import Log, Logs, majority, recency
from app.learn.practice.raft.staging import Stage
from app.learn.practice.reading import MAX_QUOTED_CHARS, convert
from app.learn.practice.runs import shipped
from app.learn.practice.text import Text, plain, say
from app.sim.errors import Refused

Election = Callable[[Logs, int], list[str]]
"""Given the logs of the servers that are up and the size of the cluster, returns who can win."""


class Given(Struct, frozen=True, omit_defaults=True, forbid_unknown_fields=True):
    logs: Logs
    down: tuple[str, ...] = ()
    """Only in questions that people bring."""
    term: int | None = None
    """Changes nothing. It is allowed so that one state can be put to every kind."""

    def without(self, down: Collection[str]) -> Logs:
        return {name: log for name, log in self.logs.items() if name not in down}

    @property
    def cases(self) -> dict[str, tuple[str, ...]]:
        """The servers that are down, for each field. Of five servers, a second field takes two away."""
        follow_up = {"later": tuple(self.logs)[3:]} if len(self.logs) == 5 and not self.down else {}
        return {"now": self.down} | follow_up


class Asked(Given, frozen=True):
    """Somebody's own question, which gets no second one."""

    @property
    def cases(self) -> dict[str, tuple[str, ...]]:
        return {"now": self.down}


def winners(up: Logs, size: int, measure: Callable[[Log], Any] = recency) -> list[str]:
    votes = {name: sum(measure(other) <= measure(log) for other in up.values()) for name, log in up.items()}
    return [name for name in up if votes[name] >= majority(size)]


def by_length(up: Logs, size: int) -> list[str]:
    return winners(up, size, len)


def by_last_term(up: Logs, size: int) -> list[str]:
    return winners(up, size, lambda log: log[-1:])


def best_only(up: Logs, size: int) -> list[str]:
    return [name for name in winners(up, size) if recency(up[name]) == max(map(recency, up.values()))]


def longest_only(up: Logs, size: int) -> list[str]:
    return [name for name in by_length(up, size) if len(up[name]) == max(map(len, up.values()))]


def anybody(up: Logs, size: int) -> list[str]:
    return winners(up, size, lambda _: 0)


def majority_of_up(up: Logs, _size: int) -> list[str]:
    return winners(up, len(up))


def respond(election: Election, given: Given) -> Response:
    return {name: election(given.without(down), len(given.logs)) for name, down in given.cases.items()}


def draw(dice: Dice, difficulty: int) -> Given:
    servers = 3 if difficulty == 1 and dice.chance(0.8) else 5
    return Given(raft.draw_logs(dice, servers, dice.between(2, 3) + difficulty, 3 + difficulty))


def pose(given: Given) -> Question:
    options = [Option(name, plain(name), [name]) for name in given.logs]
    label, subject = say("raft-electable.now"), say("raft-electable.subject")
    fields = [Field("now", label, options, multiple=True, offers_none=bool(given.down), subject=subject)]
    if down := given.cases.get("later"):
        options = [Option(name, plain(name)) for name in given.without(down)]
        fields.append(Field("later", say("raft-electable.later", down=down), options, multiple=True))
    picture, board = raft.picture_of(given.logs, given.down), board_of(given.logs, given.down)
    return Question(say("raft-electable.prompt"), [picture], fields, board)


def solve(given: Given) -> Solution:
    response, size = respond(winners, given), len(given.logs)
    up = given.without(given.down)
    steps = [say("raft-electable.rule", need=majority(size), size=size)]
    steps += [_count_votes(up, name, size) for name in sorted(up, key=lambda it: recency(up[it]))[::-1]]
    if down := given.cases.get("later"):
        steps.append(say("raft-electable.without", down=down, need=majority(size), winners=response["later"]))
    if flaw := raft.find_flaw(given.logs):
        steps += [say("raft.cannot-occur"), flaw.text(given.logs)]
    marks = [raft.cell_id(name, len(log)) for name, log in up.items() if log]
    run = partial(_everyone_wins, given) if response["now"] and size > 1 and not flaw else None
    return Solution(sorted(response["now"]), response, steps, marks, run)


def _count_votes(up: Logs, name: str, size: int) -> Text:
    voters = raft.voters_for(up, name)
    outcome = "wins" if len(voters) >= majority(size) else "loses"
    term, length = recency(up[name])
    log = say("raft-electable.log", term=term, length=length) if length else say("raft-electable.log.empty")
    return say(f"raft-electable.{outcome}", server=name, log=log, voters=voters, count=len(voters), size=size)


# --- runs ---------------------------------------------------------------------------------------------------


def _everyone_wins(given: Given) -> Staged:
    """Each server that can win does, one term after the other, beginning with the least up-to-date."""
    up, stage = given.without(given.down), Stage(given.logs)
    if given.down:
        stage.crash(given.down)
    names = sorted(winners(up, len(given.logs)), key=lambda name: recency(up[name]))
    for name in names:
        stage.elect(name, stage.next_term, raft.voters_for(up, name))
    stage.conclude(say("raft-electable.run.all", servers=stage.named(names)))
    return stage.staged(given.logs)


def _refutation(election: Election, given: Given) -> Run:
    return shipped("no-log-check")(given) if raft.find_flaw(given.logs) else _election(election, given)


def _election(election: Election, given: Given) -> Staged:
    """Hold an election whose outcome the rule gets wrong."""
    right, wrong = respond(winners, given), respond(election, given)
    case = next(name for name in right if right[name] != wrong[name])
    candidate = min({*right[case]} ^ {*wrong[case]})
    up, stage = given.without(given.cases[case]), Stage(given.logs)
    node, size = stage.nodes[candidate], len(given.logs)
    if given.cases[case]:
        stage.crash(given.cases[case])
    stage.campaign(
        candidate, stage.next_term, up, say("raft.run.campaign", server=node, term=stage.next_term)
    )
    wins = candidate in right[case]
    count = len(raft.voters_for(up, candidate))
    best = max(map(recency, up.values())) == recency(up[candidate])
    outcome = ("wins" if not best else "wins.best") if wins else ("loses" if given.cases[case] else "refused")
    stage.conclude(say(f"raft-electable.run.{outcome}", server=node, count=count, size=size))
    stage.script.expect(f"{node}.role == '{'leader' if wins else 'candidate'}'")
    if election is majority_of_up and given.cases[case]:
        split = partial(two_leaders, given.logs, given.cases[case], candidate, stage.next_term - 1)
        return replace(stage.staged(given.logs), ending=split)
    found = word("found.wins" if wins else "found.loses", server=candidate)
    claim = word("claim.loses" if wins else "claim.wins", server=candidate)
    return showing(stage.staged(given.logs), found, lambda _: [candidate], claim)


def _loses_entry(election: Election, voting: Voting, given: Given) -> Run:
    """Servers that follow the wrong rule elect a leader that overwrites a committed entry. If these logs
    cannot come to that, a shipped scenario shows it, and the board has a real election."""
    if raft.find_flaw(given.logs):
        return shipped(voting.mutant)(given)
    lost = None if given.down else lose_committed(given.logs, election(given.logs, len(given.logs)), voting)
    return lost or beside(shipped(voting.mutant)(given), _election(election, given))


# --- questions from outside ---------------------------------------------------------------------------------


def read(data: Any) -> Given:
    raft.check_logs(data)
    given = convert(data, Given)
    raft.check_order(given.logs)
    for name in given.down:
        if name not in given.logs:
            raise Refused("practice-unknown-server", name=name[:MAX_QUOTED_CHARS])
    return given


def format_given(given: Given) -> str:
    return raft.format_logs(given.logs) + (f"\ndown: {' '.join(given.down)}" if given.down else "")


def _rule(name: str, election: Election, lesson: str, voting: Voting | None = None) -> WrongRule[Given]:
    run = partial(_loses_entry, election, voting) if voting else partial(_refutation, election)
    return WrongRule(name, partial(respond, election), run, lesson)


KIND = Kind(
    name="raft-electable",
    topic="raft",
    draw=draw,
    pose=pose,
    solve=solve,
    rules=(
        _rule("longer-log", by_length, "raft-survive#longer", LENGTH),
        _rule("best-only", best_only, "raft-figure-8#b"),
        _rule("anybody", anybody, "raft-replication#new-leader", ANY_LOG),
        _rule("majority-of-up", majority_of_up, "raft-election#majority"),
        _rule("longest-only", longest_only, "raft-survive#longer", LENGTH),
        _rule("last-term-only", by_last_term, "raft-survive#longer", LAST_TERM).added(2),
    ),
    read=read,
    form=ELECTABLE,
    as_asked=lambda given: Asked(**asdict(given)),
    format=format_given,
    example="S1: 1 1 2\nS2: 1 3\nS3: -\ndown: S2",
    lessons=("raft-election", "raft-survive", "what-logs-say", "old-term", "raft-partial"),
)
