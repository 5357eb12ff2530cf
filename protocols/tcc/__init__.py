"""Try, Confirm, Cancel. Begin with `actor.py`; what it shares with Saga is in `compensation/`."""

from protocols.atomic_commit.demo import demo
from protocols.cost import Costs, Formula
from protocols.protocol import Protocol
from protocols.tcc.actor import Tcc, TccOptions, TccState
from protocols.tcc.laws import LAWS
from protocols.tcc.mutants import MUTANTS
from protocols.tcc.rules import RULES
from protocols.tcc.trials import TRIALS

COSTS = Costs("all", survives="none", cap="a", messages=Formula(4), delays=(2, 3), coordinators=1)

PROTOCOL = Protocol(
    Tcc,
    TccState,
    TccOptions,
    RULES,
    LAWS,
    MUTANTS,
    costs=COSTS,
    need="unlocked",
    demo=demo("tcc"),
    trials=TRIALS,
)

__all__ = ["PROTOCOL", "Tcc", "TccOptions", "TccState"]
