"""What PBFT plays: writes, and now and then one replica lies, a backup or the primary."""

from protocols.demo import WORDS, Demo, write_to

WRITE = write_to("pbft")

DEMO = Demo(
    acts=(
        [(0, WRITE)],
        [(0, "byzantine n3 alters"), (10, WRITE), (500, "byzantine n3 off")],
        [(0, WRITE)],
    ),
    words=WORDS,
    guest=True,
)
