"""Raft, from its messages to its seeded bugs; `actor.py` says what is where."""

from protocols.byzantine import LIES
from protocols.demo import of_leaders
from protocols.protocol import Protocol
from protocols.raft.actor import Raft
from protocols.raft.costs import COSTS
from protocols.raft.figure_2 import RaftState
from protocols.raft.laws import LAWS
from protocols.raft.messages import (
    AppendEntries,
    AppendEntriesReply,
    InstallSnapshot,
    InstallSnapshotReply,
    PreVote,
    PreVoteReply,
    RequestVote,
    RequestVoteReply,
    TimeoutNow,
)
from protocols.raft.mutants import MUTANTS
from protocols.raft.playing import ANSWERS, INBOX
from protocols.raft.rules import RULES
from protocols.raft.state import RaftOptions
from protocols.raft.trials import TRIALS
from protocols.raft.variants import VARIANTS

PROTOCOL = Protocol(
    Raft,
    RaftState,
    RaftOptions,
    RULES,
    LAWS,
    MUTANTS,
    costs=COSTS,
    need="log",
    answers=ANSWERS,
    inbox=INBOX,
    lies=LIES,
    demo=of_leaders("raft"),
    trials=TRIALS,
    variants=VARIANTS,
)

__all__ = [
    "PROTOCOL",
    "AppendEntries",
    "AppendEntriesReply",
    "InstallSnapshot",
    "InstallSnapshotReply",
    "PreVote",
    "PreVoteReply",
    "Raft",
    "RaftOptions",
    "RaftState",
    "RequestVote",
    "RequestVoteReply",
    "TimeoutNow",
]
