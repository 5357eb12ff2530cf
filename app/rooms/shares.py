"""Keeps one address from using up a limit of the server.

The rule is the same for every limit. Nobody is refused until the server is nearly full. From then on, an
address that has as many places as are still free gets no more, so the rest goes to those who have few.
"""

from collections import Counter
from ipaddress import ip_address, ip_network

from app.rooms.bucket import MOST
from app.sim.errors import Refused

NEARLY_FULL = 0.8
"""The part of a limit from which shares matter."""
IPV6_PREFIX_BITS = 64
"""One computer can choose any address of such a network."""


def holder_of(address: str) -> str:
    """Return the name under which an address's places are counted: "" for this machine, which is exempt."""
    try:
        ip = ip_address(address)
    except ValueError:
        return address
    ip = getattr(ip, "ipv4_mapped", None) or ip
    if ip.is_loopback:
        return ""
    return str(ip if ip.version == 4 else ip_network((int(ip), IPV6_PREFIX_BITS), strict=False))


def exceeds_share(holder: str, own: int, used: int, limit: int) -> bool:
    """Return whether a holder who has `own` of the `used` places may not have another."""
    return bool(holder) and used >= NEARLY_FULL * limit and 0 < min(own, used) >= limit - used


class Shares:
    """What each address has stored since the server's start. Addresses are never written to the database."""

    def __init__(self) -> None:
        self._taken: Counter[tuple[str, str]] = Counter()

    def take(self, address: str, full: Refused, used: int, limit: int, amount: int = 1) -> None:
        """Count `amount` places for an address. Raises `full` if they exceed the limit, and another Refused
        if the address has had its share. The code of `full` tells the limits apart."""
        if amount and used + amount > limit:
            raise full
        key = full.code, holder_of(address)
        if amount and exceeds_share(key[1], self._taken[key], used, limit):
            raise Refused("address-share")
        if len(self._taken) > MOST:
            self._taken = Counter(dict(self._taken.most_common(MOST // 2)))
        self._taken[key] += amount
