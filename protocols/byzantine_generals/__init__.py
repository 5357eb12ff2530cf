"""The Byzantine generals, with oral and with signed messages. Begin with `actor.py`."""

from protocols.byzantine_generals.actor import General, GeneralOptions, GeneralState
from protocols.byzantine_generals.costs import COSTS
from protocols.byzantine_generals.demo import DEMO
from protocols.byzantine_generals.laws import LAWS
from protocols.byzantine_generals.lies import LIES
from protocols.byzantine_generals.messages import Order
from protocols.byzantine_generals.mutants import MUTANTS
from protocols.byzantine_generals.rules import RULES
from protocols.byzantine_generals.trials import TRIALS
from protocols.protocol import Protocol

PROTOCOL = Protocol(
    General,
    GeneralState,
    GeneralOptions,
    RULES,
    LAWS,
    MUTANTS,
    costs=COSTS,
    need="traitors",
    room={"nodes": 4},
    demo=DEMO,
    lies=LIES,
    forgives=True,
    trials=TRIALS,
)

__all__ = ["PROTOCOL", "General", "GeneralOptions", "GeneralState", "Order"]
