"""2PC or 3PC: after these crashes and this partition, what does each group of nodes do?"""

from __future__ import annotations

from functools import partial

from app.learn.practice.commit import runs
from app.learn.practice.commit.boards import board_of, deciding, explain, guessed, names, order_of
from app.learn.practice.commit.form import FORM
from app.learn.practice.commit.reading import format_given, read
from app.learn.practice.commit.rules import (
    Failure,
    Node,
    Protocol,
    Rule,
    State,
    Status,
    all_have_voted,
    any_group_decides,
    decide,
    guess_in_doubt,
    majority_decides,
    restarts_count,
    right_action,
)
from app.learn.practice.dice import Dice
from app.learn.practice.frames import Run, Staged, beside
from app.learn.practice.kind import Kind, Solution, WrongRule
from app.learn.practice.question import Card, Cards, Field, Option, Question, Response
from app.learn.practice.runs import shipped
from app.learn.practice.text import plain, say

PROTOCOLS: dict[int, tuple[Protocol, ...]] = {1: ("2pc",), 2: ("2pc", "3pc"), 3: ("2pc", "3pc", "3pc-quorum")}
TWO_PHASE: tuple[tuple[State, ...], ...] = (("w", "w", "q"), ("w", "w", "w", "a", "q"), ("w", "w", "c"))
THREE_PHASE: tuple[tuple[State, ...], ...] = (("w", "w", "p"), ("w", "p"), ("p", "p", "c"), ("w", "w", "q"))
"""States that participants can be in at the same time."""
COLORS = {"q": 0, "w": 3, "p": 2, "c": 1, "a": 6}


def draw(dice: Dice, difficulty: int) -> Failure:
    """Split the participants into three groups, without the coordinator. From difficulty 2 on, some of them
    have restarted."""
    protocol = dice.choice(PROTOCOLS[difficulty])
    states = dice.choice(TWO_PHASE if protocol == "2pc" else THREE_PHASE)
    statuses: tuple[Status, ...] = ("up",) if difficulty == 1 else ("up", "up", "restarted")
    sizes = dice.shuffled(dice.choice(((3, 1, 1), (3, 1, 1), (2, 2, 1))))
    groups = [group for group, size in enumerate(sizes, start=1) for _ in range(size)]
    participants = [Node(dice.choice(states), dice.choice(statuses), group) for group in groups]
    return Failure(protocol, (Node(None, "down"), *participants))


def card(failure: Failure, at: int) -> Card:
    node = failure.nodes[at]
    lines = [say("commit-recovery.coordinator")] if at == 0 else []
    if node.state:
        lines.append(
            say(f"commit-recovery.state.{'collecting' if (at, node.state) == (0, 'w') else node.state}")
        )
    if node.status == "restarted":
        lines.append(say("commit-recovery.restarted"))
    name, color = f"n{at + 1}", COLORS[node.state or "q"]
    down = node.status == "down"
    return Card(
        plain(name), plain(node.state or "?"), lines, name, color, down, group=0 if down else node.group
    )


def resends(failure: Failure, group: list[int]) -> bool:
    """Return whether the group has a coordinator that has restarted with a decision in its log."""
    first = failure.nodes[0]
    return 0 in group and first.status == "restarted" and first.state in ("c", "a")


def options_of(failure: Failure, group: list[int]) -> list[Option]:
    again = ".again" if resends(failure, group) else ""
    decisions = [Option(it, say(f"commit-recovery.{it}{again}")) for it in ("commit", "abort")]
    return [*decisions, Option("wait", say("commit-recovery.wait"))]


def pose(failure: Failure) -> Question:
    cards = [card(failure, at) for at in order_of(failure)]
    picture = Cards(cards, say("commit-recovery.caption"))
    fields = [Field(f"n{it[0] + 1}", plain(names(it)), options_of(failure, it)) for it in failure.groups]
    return Question(say(f"commit-recovery.prompt.{failure.protocol}"), [picture], fields, board_of(failure))


def respond(rule: Rule, failure: Failure) -> Response:
    return {f"n{group[0] + 1}": [rule(failure, group)] for group in failure.groups}


def solve(failure: Failure) -> Solution:
    decisions = [(group, decide(failure, group)) for group in failure.groups]
    steps = [explain(group, decision) for group, decision in decisions]
    steps += [say("commit-recovery.why.again") for group in failure.groups if resends(failure, group)]
    answer = {name: decision.action for group, decision in decisions for name in names(group)}
    if {"commit", "abort"} <= {*answer.values()}:
        steps.append(say("commit-recovery.why.split"))
    marks = [name for _, decision in decisions if decision.action != "wait" for name in names(decision.nodes)]
    return Solution(answer, respond(right_action, failure), steps, marks, partial(runs.proof, failure))


def contradiction(rule: Rule, failure: Failure, group: list[int]) -> Staged:
    """Let a group's guess meet the opposite decision. If it cannot, show what the group rightly does."""
    if rule is restarts_count and (missed := runs.missed_decision(rule, failure, group)):
        return missed
    if twin := runs.twin_of(rule, failure, group):
        return runs.correct_run(failure, twin, group, partial(guessed, rule, twin, group))
    return runs.correct_run(failure, failure, group, partial(deciding, failure, group, rule(failure, group)))


def refutation(rule: Rule, failure: Failure) -> Run:
    """Let a group that the rule gets wrong follow it, if possible one that does harm in the question's own
    state. Where a mutant of 3PC follows the rule, its run is offered too."""
    wrong = [group for group in failure.groups if rule(failure, group) != right_action(failure, group)]
    wrong.sort(key=lambda it: right_action(failure, it) != "wait")
    group = max(wrong, key=lambda it: (runs.is_opposed(rule, failure, it), rule(failure, it) == "wait"))
    guess, reason = rule(failure, group), decide(failure, group).rule
    if guess == "wait":
        waiting = runs.left_alone(rule, failure, group)
        # A group that waits tests only half of this rule, and not what a majority then does.
        is_half = rule is majority_decides and len(failure.nodes) > 2
        return runs.outvoted(rule, failure, waiting) if is_half else waiting
    if reason == "in-doubt" and not runs.is_opposed(rule, failure, group):
        guessing = runs.wrong_guess(rule, failure, group)
        if twin := runs.decided_elsewhere(failure, group, guess):
            split = runs.correct_run(failure, twin, group, partial(guessed, rule, twin, group))
            return beside(guessing.config, split)
        return guessing
    own = contradiction(rule, failure, group)
    if failure.protocol == "2pc":
        return beside(runs.wrong_guess(rule, failure, group).config, own)
    if reason == "no-majority":
        return beside(shipped("3pc-minority-quorum")(failure), own)
    if (reason, guess) == ("restarted", "abort"):
        return beside(shipped("3pc-recovers-to-time-out")(failure), own)
    if reason in ("any-p", "majority-p") and guess == "abort":
        return beside(shipped("3pc-new-coordinator-aborts")(failure), own)
    return own


def wrong_rule(name: str, rule: Rule, lesson: str) -> WrongRule[Failure]:
    return WrongRule(name, partial(respond, rule), partial(refutation, rule), lesson)


KIND = Kind(
    name="commit-recovery",
    topic="2pc",
    draw=draw,
    pose=pose,
    solve=solve,
    rules=(
        wrong_rule("abort-in-doubt", partial(guess_in_doubt, "abort"), "2pc-patience#guess"),
        wrong_rule("commit-in-doubt", partial(guess_in_doubt, "commit"), "2pc-blocks#crash"),
        wrong_rule("majority", majority_decides, "2pc-blocks#dies"),
        wrong_rule("restarts-count", restarts_count, "three-phases#returns").added(2, difficulty=2),
        wrong_rule("any-group", any_group_decides, "3pc-partition#third-way").added(2, difficulty=3),
        wrong_rule("unvoted-waits", all_have_voted, "2pc-patience#gives-up").added(2),
    ),
    read=read,
    form=FORM,
    format=format_given,
    example="2pc\ncoordinator: a down\nP1: w\nP2: a",
    lessons=("2pc-blocks", "2pc-patience", "2pc-lost-commit", "in-doubt", "three-phases", "3pc-partition"),
)
