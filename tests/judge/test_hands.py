"""What stands on a stage stays true while people act, for who does it and for who only watches."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import pytest

from app.rooms.room import Room
from app.sim.config import read_config
from app.sim.timeline import Timeline
from app.texts import catalogue as texts
from tests.judge.hands import FRAME, Hand, enter
from tests.judge.runs import LIVE
from tests.sweeping import sampled
from tests.visitors.rooms import live_room, room_on

BEGUN = 1.0
"""Seconds after which somebody acts who has just turned to a protocol, and is still being welcomed to it."""
ACTS: tuple[tuple[float, Any], ...] = (
    (4, ("node.crash", "LEADER")),
    (2, ("time.toggle",)),
    (0.5, ("time.back",)),
    (0.5, ("time.ruleBack",)),
    (0.5, ("time.live",)),
    (4, ("time.toggle",)),
    (4, ("client.request", "ASKS")),
    (1, ("link.cutBoth", {"src": "n3", "dst": "n4"})),
    (3, ("network.partition", [["n1", "n3"], ["n2", "n4", "n5"]])),
    (4, ("node.restart", "LEADER")),
    (4, ("network.heal",)),
    (1, ("time.home",)),
    (0.5, ("time.live",)),
    (2, ("time.reverse",)),
    (1, ("time.live",)),
)
"""What somebody does, and how many seconds it is watched."""
ASKS = {
    "raft": "put x 9",
    "quorum": "put x 9",
    "multi-paxos": "put x 9",
    "paxos": "propose green",
    "2pc": "transfer 500",
    "3pc": "transfer 500",
}
"""What a client is asked to do."""


def wait(room: Room, seconds: float, *people: Hand) -> None:
    for _ in range(round(seconds / FRAME)):
        room.tick(FRAME)
        for person in people:
            person.look()


def leader(room: Room, service: str) -> str:
    """Who leads now, or the first server."""
    for node, machine in room.tree.current.timeline.view()["nodes"].items():
        state = machine["services"].get(service, {}).get("state", {})
        if machine["status"] == "up" and state.get("role") in ("leader", "leading", "coordinator"):
            return str(node)
    return "n1"


def act(driver: Hand, watcher: Hand, service: str) -> Iterator[str]:
    """Do everything in a room that two look at, and give each thing after it has been watched."""
    driver.look(turn=service)
    watcher.look(turn=service)
    wait(driver.room, BEGUN, driver, watcher)
    names = {"LEADER": leader(driver.room, service), "ASKS": {"text": ASKS.get(service)}}
    for seconds, (action, *target) in ACTS:
        if target != ["ASKS"] or service in ASKS:
            driver.look(act=[action, *(names.get(it, it) if isinstance(it, str) else it for it in target)])
            wait(driver.room, seconds, driver, watcher)
            yield action


def reasons(lang: str) -> tuple[str, ...]:
    """Return how the stage may answer: a client still waits, or what is asked for is so already. On a busy
    machine the room is late, and more of that happens."""
    said = texts(lang)
    refused = [said[f"errors.{code}"] for code in ("already-crashed", "already-cut", "same-partition")]
    already = [text for key, text in said.items() if key.startswith("actions.why.")]
    already += [text.rpartition("}")[2] for text in refused]
    return said["actions.queued"].partition("}")[2], *already


@pytest.mark.ci
@pytest.mark.parametrize(
    ("lang", "services"), sampled([("en", LIVE[:1]), ("en", LIVE[::2]), ("zh", LIVE[1::2])], 1)
)
def test_all_stays_true_under_a_visitors_hand(lang: str, services: tuple[str, ...]) -> None:
    """At last, who only watched acts as well, on a branch of their own."""
    room = live_room()
    usual = reasons(lang)
    with enter(room, services[0], lang, drives=True) as driver, enter(room, services[0], lang) as watcher:
        for service in services:
            for action in act(driver, watcher, service):
                assert driver.wrong == [], (service, action)
                assert watcher.wrong == [], (service, action)
                assert [it for it in driver.notices if not it.endswith(usual)] == [], (service, action)
        watcher.look(turn=services[0])
        wait(room, 4, watcher)
        for action, *target in (("branch.fork",), ("node.crash", "n2"), ("node.restart", "n2")):
            watcher.look(act=[action, *target])
            wait(room, 4, watcher)
            assert watcher.wrong == [], action
            assert [it for it in watcher.notices if not it.endswith(usual)] == [], action
        assert min(driver.sentences, watcher.sentences) > 3 * len(services)


@pytest.mark.ci
@pytest.mark.parametrize("service", sampled(["zab", "zookeeper"], 1))
@pytest.mark.parametrize(
    "victims", sampled([["n3"], ["n4"], ["n1", "n2"], ["n1", "n2", "n3"]], [["n1", "n2"]])
)
def test_observers_are_not_told_as_voters(service: str, victims: list[str]) -> None:
    options = {service: {"observers": ["n4", "n5"]}}
    line = Timeline(
        read_config({"services": [service], "nodes": 5, "clients": 1, "seed": 1, "options": options})
    )
    line.advance(1_500_000)
    room = room_on(line)
    with enter(room, service, drives=True) as driver:
        wait(room, BEGUN, driver)
        for action in ("node.crash", "node.restart"):
            for node in victims:
                driver.look(act=[action, node])
                wait(room, 35, driver)
        assert driver.wrong == []
        assert driver.sentences > 3
