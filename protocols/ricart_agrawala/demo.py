"""What mutual exclusion plays: somebody wants to enter, or two at once."""

from protocols.demo import Demo

ENTER, TOO = (f"tell ${node} enter on ricart-agrawala" for node in "ab")

DEMO = Demo(acts=([(0, ENTER), (2, TOO)], [(0, ENTER)]))
