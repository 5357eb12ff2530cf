"""What becomes of one write to a Kafka partition whose leader then crashes (Partition.scala in Kafka 3.9)."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Literal

import msgspec

State = Literal["leader", "fetches", "slow", "out", "down"]
"""The first three are in the ISR. Only the first two get the write."""
Reply = Literal["acknowledged", "refused", "none"]
MAX_REPLICAS = 7
NO_LEADER = "none"


class Partition(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    replicas: tuple[State, ...]
    """In the order of the assignment."""
    acks: Literal["0", "1", "all"] = "all"
    minimum: int = 1
    unclean: bool = False
    power: bool = False
    """Whether the leader's machine loses power before the write is flushed. Otherwise its process crashes."""

    def those(self, *states: State) -> list[str]:
        return [f"n{at}" for at, it in enumerate(self.replicas, start=1) if it in states]

    @property
    def leader(self) -> str:
        return self.those("leader")[0]

    @property
    def isr(self) -> list[str]:
        return self.those("leader", "fetches", "slow")

    @property
    def holders(self) -> list[str]:
        """The replicas that have the write before the crash, if the leader appends it."""
        return self.those("leader", "fetches")

    @property
    def survivors(self) -> list[str]:
        return self.those("fetches", "slow", "out")

    @property
    def is_short(self) -> bool:
        """Whether the ISR is below the minimum, which is capped at the number of replicas."""
        return len(self.isr) < min(self.minimum, len(self.replicas))


class Fate(msgspec.Struct, frozen=True):
    reply: Reply
    visible: bool
    leader: str
    kept: bool


def refuses(partition: Partition) -> bool:
    return partition.acks == "all" and partition.is_short


def commits(partition: Partition) -> bool:
    """Return whether the high watermark passes the write. It stands still below the minimum."""
    return not partition.is_short and partition.holders == partition.isr


def elected(partition: Partition) -> str:
    unclean = partition.survivors if partition.unclean else []
    return [*partition.those("fetches", "slow"), *unclean, NO_LEADER][0]


@dataclass(frozen=True)
class Rules:
    """Kafka's rules. A misconception replaces one of them."""

    refuses: Callable[[Partition], bool] = refuses
    commits: Callable[[Partition], bool] = commits
    elects: Callable[[Partition], str] = elected
    copies: Callable[[Partition], int] | None = None
    """For a misconception: the number of copies that it takes `acks=all` to mean."""

    def __call__(self, partition: Partition) -> Fate:
        leader = self.elects(partition)
        if self.refuses(partition):
            return Fate("none" if partition.acks == "0" else "refused", False, leader, False)
        if self.copies and partition.acks == "all":
            is_committed = len(partition.holders) >= self.copies(partition)
        else:
            is_committed = self.commits(partition)
        is_answered = partition.acks == "1" or (partition.acks == "all" and is_committed)
        is_kept = not partition.power if leader == NO_LEADER else leader in partition.holders
        return Fate("acknowledged" if is_answered else "none", is_committed, leader, is_kept)


fate_of = Rules()

# --- wrong rules --------------------------------------------------------------------------------------------


def longest_log(partition: Partition) -> str:
    return [*([] if refuses(partition) else partition.those("fetches")), elected(partition)][0]


def by_live_majority(partition: Partition) -> str:
    """As in Raft, a majority that is up is needed for a new leader, and is enough."""
    if 2 * len(partition.survivors) <= len(partition.replicas):
        return NO_LEADER
    return elected(msgspec.structs.replace(partition, unclean=True))


def reads_to_end(partition: Partition) -> Fate:
    return msgspec.structs.replace(fate_of(partition), visible=not refuses(partition))


def error_means_lost(partition: Partition) -> Fate:
    fate = fate_of(partition)
    return (
        msgspec.structs.replace(fate, kept=False) if (partition.acks, fate.reply) == ("all", "none") else fate
    )
