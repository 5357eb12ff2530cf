"""What ZAB plays: values are written, and now and then a follower loses its leader and comes back."""

from protocols.demo import PENDING, WORDS, Demo, write_to

WRITE = write_to("zab")

DEMO = Demo(
    acts=([(0, WRITE)], [(0, "timeout $a silence on zab"), (30, WRITE)], [(0, WRITE)]),
    words=WORDS,
    guest=True,
    busy=f'{PENDING} or any(n["zab"].phase != "broadcast" for n in nodes)',
)
