"""What the quorum store plays: a value is written to W replicas, and then read from R of them."""

from protocols.demo import Demo, write_to

DEMO = Demo(
    acts=([(0, write_to("quorum")), (220, "request $guest get $key on quorum")],),
    words={"key": ("x",), "value": ("5", "2", "7", "3", "9")},
    guest=True,
)
