"""Mutual exclusion without a coordinator. Begin with `actor.py`."""

from protocols.cost import Costs, Formula
from protocols.protocol import Protocol
from protocols.ricart_agrawala.actor import Mutex, MutexOptions, MutexState
from protocols.ricart_agrawala.demo import DEMO
from protocols.ricart_agrawala.laws import LAWS
from protocols.ricart_agrawala.mutants import MUTANTS
from protocols.ricart_agrawala.rules import RULES
from protocols.ricart_agrawala.trials import TRIALS

COSTS = Costs("all", "none", "c", Formula(2, less=1), delays=(2, 2), here=lambda options: None)
"""Of an entry (section 5)."""

PROTOCOL = Protocol(
    Mutex,
    MutexState,
    MutexOptions,
    RULES,
    LAWS,
    MUTANTS,
    costs=COSTS,
    demo=DEMO,
    room={
        "nodes": 4,
        "clients": 0,
        # so that people can read what happens between two entries
        "options": {"ricart-agrawala": {"pause": "600ms..1200ms"}},
    },
    trials=TRIALS,
)

__all__ = ["PROTOCOL", "Mutex", "MutexOptions", "MutexState"]
