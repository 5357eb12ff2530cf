"""Paxos, one decree. Begin with `actor.py`."""

from protocols.paxos.actor import Acceptance, Paxos, PaxosOptions, PaxosState
from protocols.paxos.chart import CHART
from protocols.paxos.costs import COSTS
from protocols.paxos.demo import DEMO
from protocols.paxos.laws import LAWS
from protocols.paxos.messages import Accept, Accepted, Chosen, Inquire, Nack, Prepare, Promise, Proposal
from protocols.paxos.mutants import MUTANTS
from protocols.paxos.playing import ANSWERS, INBOX
from protocols.paxos.rules import RULES
from protocols.paxos.trials import TRIALS
from protocols.paxos.variants import VARIANTS
from protocols.protocol import Protocol

PROTOCOL = Protocol(
    Paxos,
    PaxosState,
    PaxosOptions,
    RULES,
    LAWS,
    MUTANTS,
    costs=COSTS,
    need="value",
    answers=ANSWERS,
    inbox=INBOX,
    demo=DEMO,
    trials=TRIALS,
    chart=CHART,
    variants=VARIANTS,
)

__all__ = [
    "PROTOCOL",
    "Accept",
    "Acceptance",
    "Accepted",
    "Chosen",
    "Inquire",
    "Nack",
    "Paxos",
    "PaxosOptions",
    "PaxosState",
    "Prepare",
    "Promise",
    "Proposal",
]
