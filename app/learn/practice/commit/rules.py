"""What the nodes of 2PC and 3PC do after a failure: the termination protocols of Bernstein, Hadzilacos &
Goodman (1987, sections 7.4 and 7.5), and 3PC with quorums (Keidar & Dolev 1998, section 4)."""

from __future__ import annotations

from collections.abc import Callable
from typing import Literal, NamedTuple

import msgspec
from msgspec.structs import replace

Protocol = Literal["2pc", "3pc", "3pc-quorum"]
State = Literal["q", "w", "p", "c", "a"]
Status = Literal["up", "restarted", "down"]
Action = Literal["commit", "abort", "wait"]


class Node(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A node at the moment of the failure. Running nodes reach each other if they have the same `group`."""

    state: State | None = None
    """None for a node that is down, if the question does not say what its log holds."""
    status: Status = "up"
    group: int = 1


class Failure(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """One transaction after a failure. The first node is the coordinator."""

    protocol: Protocol
    nodes: tuple[Node, ...]

    @property
    def groups(self) -> list[list[int]]:
        """The positions of the running nodes, group by group."""
        groups: dict[int, list[int]] = {}
        for at, node in enumerate(self.nodes):
            if node.status != "down":
                groups.setdefault(node.group, []).append(at)
        return list(groups.values())

    @property
    def prepared(self) -> list[int]:
        return [at for at, node in enumerate(self.nodes) if node.state == "p"]

    def has_majority(self, group: list[int]) -> bool:
        return 2 * sum(at > 0 for at in group) > len(self.nodes) - 1

    def in_state(self, group: list[int], states: str) -> list[int]:
        return [at for at in group if self.nodes[at].state in tuple(states)]


Rule = Callable[[Failure, list[int]], Action]


class Decision(NamedTuple):
    """What a group does, by which rule, and because of which nodes."""

    action: Action
    rule: str
    nodes: list[int]


def decide(failure: Failure, group: list[int]) -> Decision:
    """Return what the nodes of a group do."""
    if known := known_outcome(failure, group):
        return known
    if failure.protocol == "2pc":
        return Decision("wait", "in-doubt", group)
    prepared = failure.in_state(group, "p")
    if failure.protocol == "3pc-quorum":
        if not failure.has_majority(group):
            return Decision("wait", "no-majority", group)
        # A coordinator that has restarted no longer sends preCommit, and its state is not counted.
        prepared = [at for at in prepared if at > 0 or failure.nodes[at].status == "up"]
        return (
            Decision("commit", "majority-p", prepared) if prepared else Decision("abort", "majority-w", group)
        )
    stayed_up = [at for at in group if failure.nodes[at].status == "up"]
    if not stayed_up:
        if len(group) == len(failure.nodes):
            return Decision("commit", "all-restarted", group)
        return Decision("wait", "restarted", group)
    prepared = [at for at in prepared if at in stayed_up]
    return Decision("commit", "any-p", prepared) if prepared else Decision("abort", "all-w", stayed_up)


def known_outcome(failure: Failure, group: list[int]) -> Decision | None:
    """Return the decision if a member of the group knows it, or is still free to abort."""
    if nodes := failure.in_state(group, "c"):
        return Decision("commit", "committed", nodes)
    if nodes := failure.in_state(group, "a"):
        return Decision("abort", "aborted", nodes)
    if nodes := failure.in_state(group, "q"):
        return Decision("abort", "not-voted", nodes)
    if 0 in failure.in_state(group, "w"):
        return Decision("abort", "undecided", [0])
    return None


def right_action(failure: Failure, group: list[int]) -> Action:
    return decide(failure, group).action


# --- wrong rules --------------------------------------------------------------------------------------------


def guess_in_doubt(guess: Action, failure: Failure, group: list[int]) -> Action:
    action = right_action(failure, group)
    return guess if action == "wait" else action


def all_have_voted(failure: Failure, group: list[int]) -> Action:
    """Treat a node that has not voted like one that has voted yes."""
    nodes = tuple(replace(it, state="w") if it.state == "q" else it for it in failure.nodes)
    return right_action(replace(failure, nodes=nodes), group)


def restarts_count(failure: Failure, group: list[int]) -> Action:
    """Treat a node that has restarted like one that stayed up."""
    nodes = tuple(replace(it, status="up") if it.status == "restarted" else it for it in failure.nodes)
    return right_action(replace(failure, nodes=nodes), group)


def any_group_decides(failure: Failure, group: list[int]) -> Action:
    """Under 3PC with quorums, let a group decide although it has no majority."""
    if decide(failure, group).rule != "no-majority":
        return right_action(failure, group)
    return "commit" if failure.in_state(group, "p") else "abort"


def ready_in(failure: Failure, group: list[int]) -> list[int]:
    return failure.in_state(group, "w" if failure.protocol == "2pc" else "p")


def majority_decides(failure: Failure, group: list[int]) -> Action:
    """Let a group in doubt go on if it has most of the participants, and do what most of it is ready for."""
    if known := known_outcome(failure, group):
        return known.action
    if not failure.has_majority(group):
        return "wait"
    return "commit" if 2 * len(ready_in(failure, group)) > len(group) else "abort"
