"""ZooKeeper on ZAB: znodes, sessions, watches. Begin with `actor.py` for servers, `client.py` for clients."""

from protocols.protocol import Protocol
from protocols.zab.costs import COSTS
from protocols.zookeeper.actor import ZooKeeper
from protocols.zookeeper.client_state import ClientOptions, ClientState
from protocols.zookeeper.demo import DEMO
from protocols.zookeeper.laws import CLIENT_LAWS, LAWS
from protocols.zookeeper.mutants import MUTANTS
from protocols.zookeeper.playing import ANSWERS, INBOX
from protocols.zookeeper.rules import CLIENT_RULES, RULES
from protocols.zookeeper.state import ZooKeeperOptions, ZooKeeperState
from protocols.zookeeper.tasks import ZooKeeperClient
from protocols.zookeeper.trials import TRIALS

PROTOCOL = Protocol(
    ZooKeeper,
    ZooKeeperState,
    ZooKeeperOptions,
    RULES,
    LAWS,
    MUTANTS,
    client=Protocol(ZooKeeperClient, ClientState, ClientOptions, CLIENT_RULES, CLIENT_LAWS),
    costs=COSTS,
    need="coordination",
    answers=ANSWERS,
    inbox=INBOX,
    demo=DEMO,
    room={
        "clients": 2,
        "script": [
            {
                "when": "any(n.phase == 'broadcast' for n in nodes)",
                "do": ["tell c1 run lock /lock 700", "tell c2 run lock /lock 700"],
            }
        ],
    },
    trials=TRIALS,
)

__all__ = [
    "PROTOCOL",
    "ClientOptions",
    "ClientState",
    "ZooKeeper",
    "ZooKeeperClient",
    "ZooKeeperOptions",
    "ZooKeeperState",
]
