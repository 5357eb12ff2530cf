"""Checks a failure of 2PC or 3PC that somebody has brought."""

from __future__ import annotations

from typing import Any

from msgspec.structs import replace

from app.learn.practice.commit.boards import names
from app.learn.practice.commit.rules import Failure
from app.learn.practice.commit.runs import filled_states
from app.learn.practice.reading import convert
from app.sim.errors import Refused

MAX_NODES = 9
BESIDE_COORDINATOR = {
    "2pc": {"w": "qwa", "a": "qwa", "c": "wc"},
    "3pc": {"w": "qwa", "a": "qwa", "p": "wp", "c": "wpc"},
}
"""The states that participants can be in, by the coordinator's state."""


def read(data: Any) -> Failure:
    failure = convert(data, Failure)
    if not 2 <= len(failure.nodes) <= MAX_NODES or not failure.groups:
        raise Refused("practice-commit-size", most=MAX_NODES)
    for at, node in enumerate(failure.nodes):
        if node.state is None and node.status != "down":
            raise Refused("practice-commit-no-state", node=f"n{at + 1}")
        if node.state == "p" and failure.protocol == "2pc":
            raise Refused("practice-commit-no-p", node=f"n{at + 1}")
    if failure.nodes[0].state == "q":
        raise Refused("practice-commit-not-begun", node="n1")
    check_states(failure)
    groups = {at: number for number, group in enumerate(failure.groups, start=1) for at in group}
    nodes = (replace(node, group=groups.get(at, 1)) for at, node in enumerate(failure.nodes))
    return Failure(failure.protocol, tuple(nodes))


def check_states(failure: Failure) -> None:
    """Refuse states that the nodes cannot be in at the first failure."""
    states = filled_states(failure)
    witness = next((at for at, node in enumerate(failure.nodes) if node.state == states[0]), 0)
    # 3PC commits without a participant's acknowledgement if that has crashed, or if a quorum has given one.
    has_quorum = failure.has_majority([at for at, state in enumerate(states) if state != "w"])
    for at, node in enumerate(failure.nodes[1:], start=1):
        excused = {"2pc": True, "3pc": node.status != "up", "3pc-quorum": has_quorum}[failure.protocol]
        left_behind = (states[0], states[at]) == ("c", "w") and not excused
        if left_behind or states[at] not in BESIDE_COORDINATOR[failure.protocol[:3]][states[0]]:
            raise Refused(
                "practice-commit-states",
                node=f"n{at + 1}",
                state=states[at],
                other=f"n{witness + 1}",
                theirs=states[0],
            )


def format_given(failure: Failure) -> str:
    lines: list[str] = [failure.protocol]
    for at, node in enumerate(failure.nodes):
        words = [node.state, node.status if node.status != "up" else None]
        lines.append(f"n{at + 1}: {' '.join(filter(None, words))}")
    if len(failure.groups) > 1:
        lines.append("partition: " + " | ".join(" ".join(names(group)) for group in failure.groups))
    return "\n".join(lines)
