"""*Break it*: seven small lessons that are only challenges, in which the visitor is the adversary."""

from __future__ import annotations

from pathlib import Path

HOME = Path(__file__).parent

ROUNDS = {
    "shop-close": "raft-election",
    "shop-split": "raft-replication",
    "shop-freeze": "2pc-blocks",
    "shop-vanish": "3pc-partition",
    "shop-post": "paxos-safe",
    "shop-keys": "zk-lock-asleep",
    "shop-price": "pigeons",
}
"""In the order in which they are played, each with the lesson of the course that explains it."""
FIRST_ROUND = "shop-close"
"""It begins on the front page."""
UNLISTED_ROUNDS = (
    "break-crash", "break-cut", "break-2pc", "break-3pc", "break-paxos", "break-lock", "break-quorum",
)  # fmt: skip
"""The rounds of earlier releases, which are ordinary lessons now. Stored links, assignments and classes name
them, and hold commands that only these lessons can replay."""
ALL_ROUNDS = (*ROUNDS, *UNLISTED_ROUNDS)
UNLISTED_CHALLENGES = {("shop-post", "stall")}
"""Steps that the game skips. Links and assignments still lead to them."""


def listed_challenges(lesson: str, steps: list[str]) -> list[str]:
    return [it for it in steps if (lesson, it) not in UNLISTED_CHALLENGES]
