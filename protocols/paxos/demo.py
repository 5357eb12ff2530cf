"""What Paxos plays: one decree after the other, proposed by one node, or by two that collide."""

from protocols.demo import Demo

DEMO = Demo(
    acts=(
        [(0, "tell $a propose $one")],
        [(0, "tell $a propose $one"), (48, "tell $b propose $other")],
        [(0, "tell $a propose $one"), (1, "tell $b propose $other")],
    ),
    words={"one": ("red", "gold", "green", "white"), "other": ("blue", "violet", "black")},
    busy='any(n["paxos"].phase != "idle" for n in nodes)',
)
