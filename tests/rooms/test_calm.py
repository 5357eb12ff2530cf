"""A look-ahead that ends where the live cluster is calm leaves out nothing but heartbeats."""

import json
from contextlib import suppress
from random import Random

import pytest

from app.rooms import wire
from app.rooms.clock import MANY_BRANCHES
from app.rooms.hub import Hub
from app.rooms.story import look_ahead
from app.rooms.tempo import is_news
from app.server.live_room import make_live
from app.settings import Settings
from app.sim.errors import Refused
from protocols.registry import client_of, with_clients
from tests.rooms.people import join, make_room
from tests.rooms.test_aging import arrive
from tests.sweeping import sampled

SPAN_US = 2_000_000
PRESSES = (
    *(f"{verb} n{number}" for verb in ("crash", "restart", "restart") for number in range(1, 6)),
    *("partition n1 n2 | n3 n4 n5", "cut n5 -> n1", "heal", "heal", "timeout n2 election on raft"),
    *("request c1 put x 1", "request c1 get x on raft", "request c1 transfer 5", "request c1 propose red"),
    *("tell c1 zk 'create -c /box' on zookeeper", "tell c1 close on zookeeper"),
)


def live_copy():
    visitor = arrive(make_live(Hub(Settings())))
    return visitor, visitor.room.tree.get(visitor.ask(wire.Fork(1))["branch"]).timeline


@pytest.mark.parametrize("seed", sampled(range(20), 1))
def test_only_routine_follows(seed):
    rng, (_, line) = Random(seed), live_copy()
    for _ in range(8):
        with suppress(Refused):
            line.execute(rng.choice(PRESSES))
        service = rng.choice(line.config.services)
        sides = {service, client_of(service, line.config.services)}
        short = look_ahead(line, sides, SPAN_US, until_calm=True)
        whole = look_ahead(line, sides, SPAN_US)
        assert (short["settled"], short["news"]) == (whole["settled"], whole["news"])
        expected = [event for event in json.loads(bytes(whole["events"])) if event[1] <= short["now"]]
        assert json.loads(bytes(short["events"])) == expected
        later = line.sim.copy()
        later.advance(short["now"])
        later.take()
        later.advance(short.get("calmUntil", 0))
        assert not any(is_news(event, with_clients(line.config.services)) for event in later.take())
        line.advance(line.time + rng.choice([5_000, 40_000, 600_000]))


@pytest.mark.parametrize(
    ("command", "asks", "is_calm"),
    [
        ("crash n1", True, True),
        ("crash n1", False, False),
        ("link n5 -> n1 loss 0.01", True, False),
        ("load c1 1500ms on raft", True, False),
    ],
)
def test_who_gets_a_short_one(command, asks, is_calm):
    visitor, line = live_copy()
    horizon = wire.Horizon(("raft",), SPAN_US, calm=asks)
    ahead = visitor.ask(wire.Command(1, command, hold=True, ahead=horizon))["ahead"]
    assert ("calmUntil" in ahead) is (ahead["now"] < line.time + SPAN_US) is is_calm


def test_many_copies_advance_in_fewer_steps_and_lose_no_time():
    room = make_room()
    visitors = [join(room) for _ in range(MANY_BRANCHES)]
    for visitor in visitors:
        visitor.ask(wire.Fork(1))
    for _ in range(4):
        room.tick(0.05)
    assert [batch["now"] for batch in visitors[0].of("events")] == [2_000, 4_000]
