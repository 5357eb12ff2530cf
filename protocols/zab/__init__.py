"""ZAB: `Zab`, the actor, with its state and options. Begin with `actor.py`."""

from protocols.protocol import Protocol
from protocols.zab.actor import StoreState, Zab
from protocols.zab.costs import COSTS
from protocols.zab.demo import DEMO
from protocols.zab.laws import LAWS
from protocols.zab.mutants import MUTANTS
from protocols.zab.playing import ANSWERS, INBOX
from protocols.zab.rules import RULES
from protocols.zab.state import ZabOptions, ZabState
from protocols.zab.trials import TRIALS
from protocols.zab.variants import VARIANTS

PROTOCOL = Protocol(
    Zab,
    StoreState,
    ZabOptions,
    RULES,
    LAWS,
    MUTANTS,
    costs=COSTS,
    need="primary",
    answers=ANSWERS,
    inbox=INBOX,
    demo=DEMO,
    trials=TRIALS,
    variants=VARIANTS,
)

__all__ = [
    "PROTOCOL",
    "StoreState",
    "Zab",
    "ZabOptions",
    "ZabState",
]
