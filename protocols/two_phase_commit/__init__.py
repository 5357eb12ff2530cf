"""Two-phase commit. Begin with `actor.py`; what it shares with 3PC is in `atomic_commit/`."""

from protocols.atomic_commit.chart import chart
from protocols.atomic_commit.demo import demo
from protocols.atomic_commit.laws import laws_of
from protocols.atomic_commit.playing import INBOX
from protocols.protocol import Protocol
from protocols.two_phase_commit.actor import TwoPhaseCommit, TwoPhaseOptions, TwoPhaseState
from protocols.two_phase_commit.costs import COSTS
from protocols.two_phase_commit.messages import Abort, Ack, Commit, DecisionRequest, Prepare, Uncertain, Vote
from protocols.two_phase_commit.mutants import MUTANTS
from protocols.two_phase_commit.playing import ANSWERS
from protocols.two_phase_commit.rules import RULES
from protocols.two_phase_commit.trials import TRIALS
from protocols.two_phase_commit.variants import VARIANTS

PROTOCOL = Protocol(
    TwoPhaseCommit,
    TwoPhaseState,
    TwoPhaseOptions,
    RULES,
    laws_of("2pc"),
    MUTANTS,
    costs=COSTS,
    need="transaction",
    answers=ANSWERS,
    inbox=INBOX,
    demo=demo("2pc"),
    trials=TRIALS,
    chart=chart("vote", "decision"),
    variants=VARIANTS,
)

__all__ = [
    "PROTOCOL",
    "Abort",
    "Ack",
    "Commit",
    "DecisionRequest",
    "Prepare",
    "TwoPhaseCommit",
    "TwoPhaseOptions",
    "TwoPhaseState",
    "Uncertain",
    "Vote",
]
