"""Keeps one address from using up a limit of the server.

The rule is the same for every limit. Nobody is refused until the server is nearly full. From then on, an
address that has as many places as are still free gets no more, so the rest goes to those who have few.
"""

from ipaddress import ip_address, ip_network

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
