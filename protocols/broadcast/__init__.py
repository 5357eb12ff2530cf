"""A chat whose messages are delivered in no, FIFO, causal or total order. Begin with `actor.py`."""

from protocols.broadcast.actor import ChatOptions, ChatState, Member
from protocols.broadcast.demo import DEMO
from protocols.broadcast.laws import LAWS
from protocols.broadcast.mutants import MUTANTS
from protocols.broadcast.rules import RULES
from protocols.broadcast.trials import TRIALS
from protocols.protocol import Protocol

PROTOCOL = Protocol(
    Member,
    ChatState,
    ChatOptions,
    RULES,
    LAWS,
    MUTANTS,
    room={"nodes": 3, "clients": 0},
    demo=DEMO,
    trials=TRIALS,
)

__all__ = ["PROTOCOL", "ChatOptions", "ChatState", "Member"]
