"""What the miners play: payments, and now and then a network in two pieces, each with a chain of its own."""

from protocols.demo import Demo

DEMO = Demo(
    acts=(
        [(0, "request $client pay $coin ann on proof-of-work")],
        [(0, "partition $a | $b"), (20, "request $client pay $coin bob on proof-of-work"), (1500, "heal")],
    ),
    words={"coin": tuple(f"coin{i}" for i in range(1, 200))},
)
