"""Multi-Paxos: a replicated log. Begin with `actor.py`."""

from protocols.demo import of_leaders
from protocols.multi_paxos.actor import MultiPaxos, MultiPaxosOptions, MultiPaxosState
from protocols.multi_paxos.costs import COSTS
from protocols.multi_paxos.laws import LAWS
from protocols.multi_paxos.messages import (
    Accept,
    Accepted,
    Fetch,
    Heartbeat,
    Learn,
    Nack,
    Prepare,
    Promise,
    Proposal,
)
from protocols.multi_paxos.mutants import MUTANTS
from protocols.multi_paxos.playing import ANSWERS, INBOX
from protocols.multi_paxos.rules import RULES
from protocols.multi_paxos.trials import TRIALS
from protocols.protocol import Protocol

PROTOCOL = Protocol(
    MultiPaxos,
    MultiPaxosState,
    MultiPaxosOptions,
    RULES,
    LAWS,
    MUTANTS,
    costs=COSTS,
    need="log",
    answers=ANSWERS,
    inbox=INBOX,
    demo=of_leaders("multi-paxos"),
    trials=TRIALS,
)

__all__ = [
    "PROTOCOL",
    "Accept",
    "Accepted",
    "Fetch",
    "Heartbeat",
    "Learn",
    "MultiPaxos",
    "MultiPaxosOptions",
    "MultiPaxosState",
    "Nack",
    "Prepare",
    "Promise",
    "Proposal",
]
