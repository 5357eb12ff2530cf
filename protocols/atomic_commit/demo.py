"""What 2PC and 3PC play: money goes to and fro between A and B, and not everybody agrees each time."""

from protocols.demo import Demo


def demo(service: str) -> Demo:
    def transfer(amount: int) -> str:
        return f"request $guest transfer {amount} on {service}"

    return Demo(
        acts=(
            [(0, transfer(1000))],
            [(0, f"tell $a refuse on {service}"), (0, transfer(500))],
            [(0, transfer(-700))],
            [(0, transfer(9000))],  # more than there is
            [(0, transfer(-300))],
        ),
        guest=True,
    )
