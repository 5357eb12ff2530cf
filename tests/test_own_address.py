"""The address that phones are given."""

import socket
from types import SimpleNamespace

import psutil
import pytest

from app import own_address as module
from app.own_address import Interface, NoNetwork, interfaces, own_address, source_address
from tests.serving import serving
from tests.sweeping import for_each

WIFI = Interface("wlan0", "192.168.1.20")
DOCKER = Interface("docker0", "172.17.0.1")
CASES = [
    # what the computer has, from which its default route starts, and what a phone reaches
    ([Interface("tun0", "10.8.0.2"), WIFI], "10.8.0.2", WIFI),
    ([Interface("office", "192.168.9.2", True), WIFI], "192.168.9.2", WIFI),
    ([Interface("Meta", "198.18.0.1"), WIFI], "198.18.0.1", WIFI),
    ([Interface("OpenVPN TAP-Windows6", "10.8.0.2"), WIFI], "10.8.0.2", WIFI),
    ([DOCKER, Interface("utun4", "10.8.0.2"), WIFI], "10.8.0.2", WIFI),
    ([Interface("eth1", "10.0.0.7"), WIFI], WIFI.address, WIFI),
    ([DOCKER, Interface("eth0", "169.254.3.4"), WIFI], "", WIFI),
    ([DOCKER, tunnel := Interface("wg0", "10.8.0.2")], "10.8.0.2", tunnel),
    ([WIFI, switch := Interface("vEthernet (External)", "10.0.0.7")], "10.0.0.7", switch),
]


@for_each("found, routed, best", CASES)
def test_the_local_network_comes_first(found, routed, best, monkeypatch):
    monkeypatch.setattr(module, "interfaces", lambda: found)
    monkeypatch.setattr(module, "source_address", lambda _: routed)
    assert own_address() == best.address


def test_without_a_network_it_says_what_to_do(monkeypatch):
    monkeypatch.setattr(module, "interfaces", list)
    with pytest.raises(NoNetwork, match="name the address"):
        own_address()


def test_only_connected_interfaces_count_and_tunnels_are_known_by_their_kind(monkeypatch):
    system = {
        "lo": ("127.0.0.1", "255.0.0.0", True, "up,loopback"),
        "unplugged": ("10.0.0.7", "255.0.0.0", False, "broadcast"),
        "office": ("10.8.0.2", "255.255.255.0", True, "up,pointopoint"),
        "Ethernet 3": ("10.9.0.2", "255.255.255.255", True, ""),
        "wlan0": ("192.168.1.20", "255.255.255.0", True, "up,broadcast"),
    }
    stats = {name: SimpleNamespace(isup=it[2], flags=it[3]) for name, it in system.items()}
    addresses = {
        name: [SimpleNamespace(family=socket.AF_INET, address=it[0], netmask=it[1])]
        for name, it in system.items()
    }
    monkeypatch.setattr(psutil, "net_if_stats", lambda: stats)
    monkeypatch.setattr(psutil, "net_if_addrs", lambda: addresses)
    assert {it.name: it.is_tunnel for it in interfaces()} == {
        "office": True,
        "Ethernet 3": True,
        "wlan0": False,
    }


def test_the_system_names_the_source_of_a_route():
    assert source_address("127.0.0.1") == "127.0.0.1"


@pytest.mark.ci
def test_each_class_gets_the_address_of_the_network_that_the_laptop_is_in(monkeypatch):
    with serving(live=False) as served:
        served.state.open_hosts.add("0.0.0.0")  # as after `make class`
        for address in ("192.168.1.20", "10.0.0.7"):
            monkeypatch.setattr(module, "interfaces", lambda address=address: [Interface("wlan0", address)])
            made = served.http.post("/api/classes", json={"fresh": True}).json()
            home = served.address.replace("127.0.0.1", address)
            assert f'data-home="{home}"' in served.http.get(f"{made['url']}/projector").text
