"""A Dynamo-style store: N replicas of a key, W and R. Begin with `actor.py`; clients: `client.py`."""

from protocols.protocol import Protocol
from protocols.quorum.actor import Quorum
from protocols.quorum.client import QuorumClient
from protocols.quorum.client_state import QuorumClientOptions, QuorumClientState
from protocols.quorum.costs import COSTS
from protocols.quorum.demo import DEMO
from protocols.quorum.laws import LAWS
from protocols.quorum.mutants import MUTANTS
from protocols.quorum.order_laws import CLIENT_LAWS
from protocols.quorum.playing import ANSWERS
from protocols.quorum.rules import CLIENT_RULES, RULES
from protocols.quorum.state import QuorumOptions, QuorumState
from protocols.quorum.trials import TRIALS
from protocols.quorum.variants import VARIANTS

PROTOCOL = Protocol(
    Quorum,
    QuorumState,
    QuorumOptions,
    RULES,
    LAWS,
    MUTANTS,
    client=Protocol(QuorumClient, QuorumClientState, QuorumClientOptions, CLIENT_RULES, CLIENT_LAWS),
    costs=COSTS,
    need="writable",
    answers=ANSWERS,
    demo=DEMO,
    trials=TRIALS,
    variants=VARIANTS,
)

__all__ = [
    "PROTOCOL",
    "Quorum",
    "QuorumClient",
    "QuorumClientOptions",
    "QuorumClientState",
    "QuorumOptions",
    "QuorumState",
]
