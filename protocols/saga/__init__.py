"""Sagas. Begin with `actor.py`; what they share with TCC is in `compensation/`."""

from protocols.atomic_commit.demo import demo
from protocols.cost import Costs, Formula
from protocols.protocol import Protocol
from protocols.saga.actor import SagaNode, SagaOptions, SagaState
from protocols.saga.laws import LAWS
from protocols.saga.mutants import MUTANTS
from protocols.saga.rules import RULES
from protocols.saga.trials import TRIALS

COSTS = Costs("all", survives="none", cap="a", messages=Formula(2), delays=Formula(2), coordinators=1)

PROTOCOL = Protocol(
    SagaNode,
    SagaState,
    SagaOptions,
    RULES,
    LAWS,
    MUTANTS,
    costs=COSTS,
    need="steps",
    demo=demo("saga"),
    trials=TRIALS,
)

__all__ = ["PROTOCOL", "SagaNode", "SagaOptions", "SagaState"]
