"""Three-phase commit. Begin with `actor.py`; what it shares with 2PC is in `atomic_commit/`."""

from protocols.atomic_commit.chart import chart
from protocols.atomic_commit.demo import demo
from protocols.atomic_commit.laws import laws_of
from protocols.atomic_commit.playing import INBOX
from protocols.protocol import Protocol
from protocols.three_phase_commit.actor import ThreePhaseCommit
from protocols.three_phase_commit.costs import COSTS
from protocols.three_phase_commit.messages import (
    Abort,
    Ack,
    CanCommit,
    DoCommit,
    Done,
    PreAbort,
    PreCommit,
    StateReply,
    StateRequest,
    Vote,
)
from protocols.three_phase_commit.mutants import MUTANTS
from protocols.three_phase_commit.playing import ANSWERS
from protocols.three_phase_commit.rules import RULES
from protocols.three_phase_commit.state import Election, Report, ThreePhaseOptions, ThreePhaseState
from protocols.three_phase_commit.trials import TRIALS
from protocols.three_phase_commit.variants import VARIANTS

PROTOCOL = Protocol(
    ThreePhaseCommit,
    ThreePhaseState,
    ThreePhaseOptions,
    RULES,
    laws_of("3pc"),
    MUTANTS,
    costs=COSTS,
    need="nonblocking",
    answers=ANSWERS,
    inbox=INBOX,
    demo=demo("3pc"),
    trials=TRIALS,
    chart=chart("vote", "ack", "decision"),
    variants=VARIANTS,
)

__all__ = [
    "PROTOCOL",
    "Abort",
    "Ack",
    "CanCommit",
    "DoCommit",
    "Done",
    "Election",
    "PreAbort",
    "PreCommit",
    "Report",
    "StateReply",
    "StateRequest",
    "ThreePhaseCommit",
    "ThreePhaseOptions",
    "ThreePhaseState",
    "Vote",
]
