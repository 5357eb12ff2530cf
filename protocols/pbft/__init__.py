"""PBFT, from its messages to its seeded bugs; `actor.py` says what is where."""

from protocols.pbft.actor import Pbft
from protocols.pbft.client import RULES as CLIENT_RULES
from protocols.pbft.client import PbftClient, PbftClientOptions, PbftClientState
from protocols.pbft.costs import COSTS
from protocols.pbft.demo import DEMO
from protocols.pbft.laws import CLIENT_LAWS, LAWS
from protocols.pbft.lies import LIES
from protocols.pbft.mutants import MUTANTS
from protocols.pbft.rules import RULES
from protocols.pbft.state import PbftOptions, PbftState
from protocols.pbft.trials import TRIALS
from protocols.protocol import Protocol

PROTOCOL = Protocol(
    Pbft,
    PbftState,
    PbftOptions,
    RULES,
    LAWS,
    MUTANTS,
    client=Protocol(PbftClient, PbftClientState, PbftClientOptions, CLIENT_RULES, CLIENT_LAWS),
    costs=COSTS,
    need="traitors",
    room={"nodes": 4, "speed": 0.04},
    demo=DEMO,
    trials=TRIALS,
    lies=LIES,
    forgives=True,
)

__all__ = ["PROTOCOL", "Pbft", "PbftClient", "PbftClientState", "PbftOptions", "PbftState"]
