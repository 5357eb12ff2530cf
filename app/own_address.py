"""The address at which other computers of the same network find this one."""

from __future__ import annotations

import re
import socket
from ipaddress import ip_address, ip_network
from typing import NamedTuple

ELSEWHERE = "192.0.2.1"
"""An address that no computer has: it is for documentation (RFC 5737)."""
TUNNEL_NAME = re.compile(
    r"^(u?tun|tap|wg|ppp|ipsec|zt|gpd)|vpn|wireguard|tailscale|zerotier|anyconnect", re.IGNORECASE
)
PROXY_RANGE = ip_network("198.18.0.0/15")
"""Reserved for benchmarks (RFC 2544), so no real network has it. Proxies give it to their tunnels."""
GUESTS_NAME = re.compile(
    r"^(docker|br-|virbr|podman|cni|lx[cd]br|vmnet|vboxnet|vEthernet)|vmware|virtualbox", re.IGNORECASE
)
"""Networks between this computer and its own containers and virtual machines."""


class NoNetwork(Exception):
    """One sentence that says what to do."""


class Interface(NamedTuple):
    name: str
    address: str
    is_point_to_point: bool = False

    @property
    def is_tunnel(self) -> bool:
        is_named_so = TUNNEL_NAME.search(self.name) is not None
        return self.is_point_to_point or is_named_so or ip_address(self.address) in PROXY_RANGE


def own_address(chosen: str = "") -> str:
    """Return the address that a phone in the same room most likely reaches, or the `chosen` one while this
    computer has it. Raises NoNetwork."""
    addresses = [it.address for it in ranked_interfaces()]
    if addresses:
        return chosen if chosen in addresses else addresses[0]
    raise NoNetwork(
        "This computer’s address in the network cannot be found. Connect it to a network, or name "
        "the address: --network 192.168.1.20"
    )


def ranked_interfaces() -> list[Interface]:
    """Return the interfaces, the likeliest for phones first. That is a guess: Windows may call a VPN
    "Ethernet 2"."""
    routed = source_address(ELSEWHERE)

    def rank(it: Interface) -> tuple[bool, ...]:
        is_other = it.address != routed
        is_for_guests = is_other and GUESTS_NAME.search(it.name) is not None
        return is_for_guests, ip_address(it.address).is_link_local, it.is_tunnel, is_other

    return sorted(interfaces(), key=rank)


def interfaces() -> list[Interface]:
    """Return the IPv4 addresses of the connected interfaces, without the loopback."""
    import psutil  # a server in a visitor's page has none

    connected = {name: it.flags for name, it in psutil.net_if_stats().items() if it.isup}
    return [
        Interface(name, it.address, "pointopoint" in connected[name] or it.netmask == "255.255.255.255")
        for name, addresses in psutil.net_if_addrs().items()
        for it in addresses
        if name in connected and it.family == socket.AF_INET and not ip_address(it.address).is_loopback
    ]


def source_address(towards: str) -> str:
    """Return the address from which this computer would speak to that one, or "" without a route. The system
    chooses it when a datagram socket is connected, which sends nothing."""
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as asked:
        try:
            asked.connect((towards, 9))
        except OSError:
            return ""
        address: str = asked.getsockname()[0]
        return address
