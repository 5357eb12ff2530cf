"""Proof of work, as Bitcoin has it. Begin with `actor.py`."""

from protocols.cost import Costs, Formula
from protocols.proof_of_work.actor import Miner, MinerOptions, MinerState
from protocols.proof_of_work.demo import DEMO
from protocols.proof_of_work.laws import LAWS
from protocols.proof_of_work.mutants import MUTANTS
from protocols.proof_of_work.rules import RULES
from protocols.proof_of_work.trials import TRIALS
from protocols.protocol import Protocol

COSTS = Costs(
    "majority", "crashes", cap="a", messages=Formula(1, less=1), delays=(0, 1), here=lambda options: None
)

PROTOCOL = Protocol(
    Miner,
    MinerState,
    MinerOptions,
    RULES,
    LAWS,
    MUTANTS,
    costs=COSTS,
    need="open",
    demo=DEMO,
    room={"speed": 0.05},
    trials=TRIALS,
)

__all__ = ["PROTOCOL", "Miner", "MinerOptions", "MinerState"]
