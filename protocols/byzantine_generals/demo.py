"""What the generals play: orders, and each time somebody else lies."""

from protocols.demo import Demo

ON = "on byzantine-generals"

DEMO = Demo(
    acts=(
        [(0, f"request $client order attack {ON}")],
        [(0, "byzantine n3 alters"), (10, f"request $client order attack {ON}"), (400, "byzantine n3 off")],
        [(0, f"request $client order retreat {ON}")],
        [
            (0, "byzantine n1 two-faced"),
            (10, f"request $client order attack {ON}"),
            (400, "byzantine n1 off"),
        ],
    )
)
