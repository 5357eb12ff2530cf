"""What the bank plays: a snapshot now and then, begun by one node after the other."""

from protocols.demo import Demo

DEMO = Demo(acts=tuple([(0, f"tell n{n} snapshot on snapshot")] for n in (1, 2, 3)))
