"""Runs of the real 2PC and 3PC that reach the states of a question, fail there, and go on."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import Any

from msgspec import structs

from app.learn.practice.board import Board, Note, word
from app.learn.practice.commit.boards import (
    BY_SURVIVORS,
    blocked,
    committing,
    explain,
    guessed,
    look_alikes,
    lost_vote,
    names,
    order_of,
    paint,
    paint_missed,
    paint_twin,
    setting_of,
    split_decision,
)
from app.learn.practice.commit.rules import Action, Failure, Node, Rule, State, decide, right_action
from app.learn.practice.frames import Frame, Staged, without_repeats
from app.learn.practice.runs import Script
from app.learn.practice.text import Text, say

OPTIONS: dict[str, dict[str, Any]] = {
    "2pc": {"cooperative": True},
    "3pc": {"termination": "elected", "turn": "80ms", "ackTimeout": "30ms", "collectTimeout": "30ms"},
    "3pc-quorum": {"termination": "quorum", "ackTimeout": "30ms", "collectTimeout": "30ms"},
}
TIMEOUTS = {"decisionTimeout": "140ms..150ms"}
"""Short time-outs make short runs. These still outlast the steps up to the failure."""
BLOCKED_AFTER_US = 260_000
"""By this time every node has asked in vain."""


def filled_states(failure: Failure) -> list[State]:
    """Return the states of all nodes, with one that fits wherever the question names none."""
    known = {node.state for node in failure.nodes}
    coordinator: State = failure.nodes[0].state or ("c" if "c" in known else "p" if "p" in known else "w")
    others: State = "p" if coordinator in "pc" and failure.protocol != "2pc" else "w"
    return [coordinator, *(node.state or others for node in failure.nodes[1:])]


def lost_messages(failure: Failure, states: list[State], voter: str) -> list[str]:
    """Return selectors for the messages that would take a node beyond its state. If the coordinator is not
    to have all votes, those of `voter` are lost."""
    two_phase, coordinator = failure.protocol == "2pc", states[0]
    request, commit = ("Prepare", "Commit") if two_phase else ("CanCommit", "DoCommit")
    lost = ["Ack * -> n1"] if coordinator == "p" else []
    if coordinator in "wa":
        lost += [f"Vote {voter} -> n1", "Abort n1 -> *"]
    for number, state in enumerate(states[1:], start=2):
        if state == "q":
            lost.append(f"{request} n1 -> n{number}")
        if coordinator == "c" and state != "c":
            lost.append(f"{commit} n1 -> n{number}")
        if coordinator in "pc" and state == "w" and not two_phase:
            lost.append(f"PreCommit n1 -> n{number}")
    return lost


def up_to_failure(failure: Failure, opening: Text, voter: str = "*") -> Script:
    """Begin a transfer, bring each node to its state, and then crash, partition and restart."""
    states = filled_states(failure)
    options = OPTIONS[failure.protocol] | TIMEOUTS
    script = Script(failure.protocol[:3], nodes=len(states), options=options, client={"timeout": "60s"})
    drops = [f"drop every {selector}" for selector in lost_messages(failure, states, voter)]
    refusals = [f"tell n{at + 1} refuse" for at, state in enumerate(states) if at and state == "a"]
    request = "request c1 transfer 1000 at n1"
    script.after("0ms", *drops, *refusals, request, say=opening)
    if states[0] == "a":
        script.after("35ms", "timeout n1 vote")
    reached = [f"n{at + 1}.states.t1 == '{state}'" for at, state in enumerate(states) if state != "q"]
    script.when(" and ".join(reached))
    faults = ["heal"] if drops else []
    faults += [f"crash n{at + 1}" for at, node in enumerate(failure.nodes) if node.status != "up"]
    if len(failure.groups) > 1:
        faults.append("partition " + " | ".join(" ".join(names(group)) for group in failure.groups))
    script.after("15ms", *faults, say=say("commit-recovery.run.failure"))
    restarts = [f"restart n{at + 1}" for at, node in enumerate(failure.nodes) if node.status == "restarted"]
    script.after("40ms", *restarts)
    return script


def has_done(node: str, action: Action) -> str:
    """Return the condition that a node has acted so. Without a record of the transaction, it has aborted."""
    if action == "abort":
        return f"('t1' not in {node}.states or {node}.states.t1 == 'a')"
    return f"{node}.states.t1 == 'c'" if action == "commit" else f"{node}.states.t1 in ('w', 'p')"


def all_done(group: list[int], action: Action) -> str:
    return " and ".join(has_done(node, action) for node in names(group))


def proof(failure: Failure) -> Staged:
    script = up_to_failure(failure, say("commit-recovery.run.begin"))
    setup_steps = script.length - 1
    decisions = [(group, decide(failure, group)) for group in failure.groups]
    for group, decision in sorted(decisions, key=lambda pair: pair[1].action == "wait"):
        done = all_done(group, decision.action)
        if decision.action == "wait":
            script.when(f"now >= {BLOCKED_AFTER_US}")
        script.when(done, say=explain(group, decision))
        script.after("60ms")
        script.expect(done)
    painter = partial(paint, failure, order_of(failure), None)
    return Staged(script.config(), painter, setup_steps=setup_steps, opening=say("commit-recovery.run.asks"))


def wrong_guess(rule: Rule, failure: Failure, group: list[int]) -> Staged:
    """Let a group of 2PC participants in doubt guess, after the coordinator has decided the opposite."""
    guess = rule(failure, group)
    participants = [Node("w", node.status, node.group) for node in failure.nodes[1:]]
    twin = Failure("2pc", (Node("a" if guess == "commit" else "c", "down"), *participants))
    script = up_to_failure(twin, say("commit-recovery.run.twin", group=names(group)), lost_vote(twin) or "*")
    setup_steps = script.length - 1
    guessing = names([at for it in twin.groups if rule(twin, it) == guess for at in it])
    orders = [f"tell {node} {guess} t1" for node in guessing]
    script.after("40ms", *orders, say=say(f"commit-recovery.run.guess.{guess}", group=guessing))
    script.after("60ms", *(["heal"] if len(twin.groups) > 1 else []), "restart n1")
    script.after("30ms", say=say(f"commit-recovery.run.broken.{guess}", group=guessing))
    script.expect_broken("2pc-atomicity")
    return Staged(
        script.config(),
        partial(paint_twin, failure, twin, names(group)),
        setup_steps=setup_steps,
        opening=say("commit-recovery.run.asks"),
        ending=partial(split_decision, rule, twin),
        setting=setting_of(twin, "wrong"),
        prelude=look_alikes(failure, twin, names(group)),
    )


def decided_elsewhere(failure: Failure, group: list[int], guess: Action) -> Failure | None:
    """Return a failure of 2PC in which a participant outside the group, if there is one, has done the
    opposite of the guess. A coordinator alone holds no data, so its dissent looks harmless."""
    others = [at for it in failure.groups if it != group for at in it if at]
    if not others or 0 in group:
        return None
    state: State = "a" if guess == "commit" else "c"
    nodes = [
        structs.replace(it, state=state if at == others[0] else "w") for at, it in enumerate(failure.nodes)
    ]
    return Failure("2pc", (Node(state, "down"), *nodes[1:]))


def is_opposed(rule: Rule, failure: Failure, group: list[int]) -> bool:
    """Return whether a group's guess meets the opposite decision if all follow the rule. That counts only
    where the correct protocol keeps atomicity, as 3PC without quorums may not."""
    guess = rule(failure, group)
    if guess == "wait" or any(right_action(failure, it) == guess for it in failure.groups):
        return False
    opposite = "abort" if guess == "commit" else "commit"
    return failure.nodes[0].state == opposite[0] or any(
        rule(failure, it) == right_action(failure, it) == opposite for it in failure.groups
    )


def _with_no_vote(failure: Failure, group: list[int]) -> list[Failure]:
    """Return the failure, if there is one, in which the coordinator has aborted and a participant outside the
    group has voted no. Each group that can decide has such a node, so that only those in doubt guess."""
    others = [at for at in range(1, len(failure.nodes)) if at not in group]
    if not others or failure.in_state(group, "p"):
        return []

    def refused_by(voters: list[int]) -> Failure:
        nodes = [
            structs.replace(it, state="a" if at in voters else "w") for at, it in enumerate(failure.nodes)
        ]
        return Failure(failure.protocol, (Node("a", "down"), *nodes[1:]))

    willing = refused_by([])
    deciding = [it[0] for it in willing.groups if it != group and right_action(willing, it) != "wait"]
    return [refused_by(deciding or others[:1])]


def twin_of(rule: Rule, failure: Failure, group: list[int]) -> Failure | None:
    """Return a failure that looks the same to a group, and in which its guess is opposed: this one if it will
    do. In 3PC, the others can have voted no, or stayed up in another state, if necessary all in one group, or
    the coordinator can have committed on their acknowledgements."""
    state: State = "w" if rule(failure, group) == "commit" else "p"
    last = max(node.group for node in failure.nodes)

    def with_others(other: Callable[[Node], Node], coordinator: State | None = None) -> Failure:
        nodes = [node if at in group else other(node) for at, node in enumerate(failure.nodes)]
        return Failure(failure.protocol, (Node(coordinator, "down"), *nodes[1:]))

    apart = with_others(lambda it: Node(None, "down") if it.status == "down" else Node(state, group=it.group))
    twins = [apart, with_others(lambda _: Node(state, group=last + 1))]
    if state == "w":
        twins = _with_no_vote(failure, group) + twins
    committed = with_others(lambda it: Node("p", it.status, it.group), "c")
    if state == "p" and (failure.protocol == "3pc" or failure.has_majority(committed.prepared)):
        twins.append(committed)
    candidates = [failure] if 0 in group or failure.in_state(group, "q") else [failure, *twins]
    return next((it for it in candidates if is_opposed(rule, it, group)), None)


def correct_run(
    failure: Failure, twin: Failure, group: list[int], ending: Callable[[Board], list[Frame]]
) -> Staged:
    """Run the real protocol in a failure that looks the same to a group. The ending has the wrong rule."""
    staged = replace(proof(twin), ending=ending, setting=setting_of(twin, "correct"), edit=without_repeats)
    if twin == failure:
        return staged
    painter, prelude = (
        partial(paint_twin, failure, twin, names(group)),
        look_alikes(failure, twin, names(group)),
    )
    return replace(staged, paint=painter, prelude=prelude, setting=setting_of(twin, "other"))


def left_alone(rule: Rule, failure: Failure, group: list[int]) -> Staged:
    """Let all nodes for which a group would wait crash for good. Before that, survivors of 3PC decide in
    the question's own partition, unless that splits the decision and so shows another fault."""
    nodes = (it if at in group else Node(it.state, "down", it.group) for at, it in enumerate(failure.nodes))
    twin = Failure(failure.protocol, tuple(nodes))
    staged = correct_run(failure, twin, group, partial(blocked, rule, twin, group))
    ends = {it.state for it in failure.nodes} | {right_action(failure, it)[0] for it in failure.groups}
    if twin == failure or {"c", "a"} <= ends or decide(failure, group).rule not in BY_SURVIVORS:
        return staged
    painter = partial(paint, failure, order_of(failure), Note(word("no-quorum")))
    own = replace(proof(failure), paint=painter, setting=setting_of(failure, "correct"))
    return replace(staged, earlier=own)


def outvoted(rule: Rule, failure: Failure, earlier: Staged) -> Staged:
    """Go on to a state of 3PC in which all participants meet, and most lack the preCommit on which the
    coordinator has committed."""
    group, order = [*range(1, len(failure.nodes))], order_of(failure)
    nodes = (Node("p" if 2 * at <= len(group) else "w") for at in group)
    similar = Failure(failure.protocol, (Node("c", "down"), *nodes))
    return replace(
        correct_run(similar, similar, group, partial(guessed, rule, similar, group)),
        paint=partial(paint, similar, order, None),
        earlier=earlier,
        setting=setting_of(similar, "other"),
        prelude=[structs.replace(committing(similar, order), setting=word("setting.outvoted"))],
    )


def missed_decision(rule: Rule, failure: Failure, group: list[int]) -> Staged | None:
    """Let the other participants of 3PC decide while a group's restarted nodes are down, and then crash.
    There is no partition, because that could split the decision under the correct rule too."""
    others = [at for at in range(1, len(failure.nodes)) if at not in group]
    if 0 in group or not others:
        return None
    absent = [at for at in group if failure.nodes[at].status == "restarted"]
    state: State = "w" if rule(failure, group) == "commit" else "p"
    nodes = [Node(it.state, it.status) if at in group else Node(state) for at, it in enumerate(failure.nodes)]

    def without(down: list[int]) -> Failure:
        rest = [Node(it.state, "down") if at in down else it for at, it in enumerate(nodes)]
        return Failure(failure.protocol, (Node(None, "down"), *rest[1:]))

    before, after = without(absent), without(others)
    first, second = decide(before, before.groups[0]), decide(after, group)
    opening, elected = say("commit-recovery.run.absent", nodes=names(absent)), names(others)[0]
    script = up_to_failure(before, opening)
    setup_steps = script.length
    unsent = [f"drop every Abort {elected} -> {it}" for it in names(group)]
    script.after("0ms", *unsent, f"timeout {elected} decision")
    script.when(all_done(others, first.action), say=explain(others, first))
    crashes = [f"crash {it}" for it in names(others)]
    script.after("5ms", *crashes, say=say("commit-recovery.run.untold", group=names(group)))
    script.after("20ms", *(f"restart {it}" for it in names(absent)))
    script.after("40ms")
    script.when(all_done(group, second.action), say=explain(group, second))
    script.expect(all_done(group, second.action))
    return Staged(
        script.config(),
        partial(paint_missed, before, after, order_of(failure)),
        setup_steps=setup_steps,
        opening=opening,
        ending=partial(guessed, rule, after, group),
        setting=say("commit-recovery.setting.connected"),
    )
