"""What the chat plays: a question that is slow on one link, and its answer."""

from protocols.demo import Demo

ANSWER, ASK = "tell n2 answer n1 Yes! on broadcast", "tell n1 say Lunch? on broadcast"

DEMO = Demo(acts=([(0, ANSWER), (0, ASK), (0, "delay last Post n1 -> * 80ms")],))
