"""A global snapshot of a bank while money moves. Begin with `actor.py`."""

from protocols.protocol import Protocol
from protocols.snapshot.actor import BankOptions, BankState, Branch
from protocols.snapshot.demo import DEMO
from protocols.snapshot.laws import LAWS
from protocols.snapshot.mutants import MUTANTS
from protocols.snapshot.rules import RULES
from protocols.snapshot.trials import TRIALS

PROTOCOL = Protocol(
    Branch,
    BankState,
    BankOptions,
    RULES,
    LAWS,
    MUTANTS,
    room={"nodes": 3, "clients": 0},
    demo=DEMO,
    trials=TRIALS,
)

__all__ = ["PROTOCOL", "BankOptions", "BankState", "Branch"]
