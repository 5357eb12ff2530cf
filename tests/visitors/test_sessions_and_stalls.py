"""The stories of a ZooKeeper session that expires, and of Paxos proposers that meet."""

from __future__ import annotations

import pytest

from app.sim.config import ClusterConfig
from app.sim.grammar import parse
from tests.rooms.people import make_room
from tests.visitors.visitors import Browser, Visitor
from tests.visitors.watching import watch_until


def after(browser: Browser, service: str, commands: list[str], **config: object) -> Visitor:
    """A visitor of a room in which each of these commands has had a second."""
    room = make_room(ClusterConfig.model_validate({"services": [service], "nodes": 3, "clients": 2} | config))
    line = room.tree.current.timeline
    line.advance(1_000_000)
    for text in commands:
        line.execute(parse(text), text)
        line.advance(line.time + 1_000_000)
    visitor = Visitor(room, browser, service)
    visitor.look_for(0.5)
    return visitor


@pytest.mark.parametrize(
    ("crashed", "beats"),
    [
        ("c1", "ask.session expires deletes notifies locked"),
        ("c2", "ask.session expires deletes session-over"),
    ],
)
def test_a_crashed_clients_session_ends_and_takes_its_znode_along(
    browser: Browser, crashed: str, beats: str
) -> None:
    visitor = after(browser, "zookeeper", [f"tell {name} run lock /lock 600000" for name in ("c1", "c2")])
    visitor.look(control=("node.crash", crashed))
    for beat in beats.split():
        watch_until(visitor, beat)
    assert visitor.untrue == {}


def test_the_promise_that_reports_a_value_has_its_own_beat(browser: Browser) -> None:
    commands = ["cut n1 -- n3", "request c1 propose red at n1"]
    visitor = after(browser, "paxos", commands, options={"paxos": {"inquiry": "60s"}})
    visitor.room.command("request c2 propose blue at n3", None)
    for beat in ("paxos.reports.majority", "paxos.adopt", "paxos.chosen"):
        watch_until(visitor, beat)
    assert visitor.untrue == {}


def test_proposers_that_retry_at_once_are_told_to_stall(browser: Browser) -> None:
    visitor = after(browser, "paxos", [], options={"paxos": {"backoff": "5ms"}}, network={"delay": "20ms"})
    visitor.look("Let two propose")
    for beat in ("paxos.duel", "paxos.outbid", "paxos.retries", "paxos.stalled"):
        watch_until(visitor, beat)
    assert visitor.untrue == {}
