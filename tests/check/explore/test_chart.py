"""The map of all that can happen: its colours say what is true of each protocol, and its ways lead there."""

from __future__ import annotations

from functools import cache
from typing import Any

import pytest

from app.check.explore.every.changes import AT_ONCE
from app.check.explore.every.chart import Situation
from app.check.explore.every.ways import Map
from app.sim.config import read_config
from app.sim.expectations import run_scenario
from app.sim.scenario import load_scenario
from protocols.registry import PROTOCOLS
from tests.sweeping import sampled

CHARTED = [name for name, protocol in PROTOCOLS.items() if protocol.chart]


@cache
def map_of(service: str, mutant: str = "") -> Map:
    return drawn(Map(service, mutant))


def drawn(found: Map) -> Map:
    for _ in found.grow():
        pass
    return found


def letters(it: Situation) -> str:
    return "".join(("" if is_up else "†") + stand for stand, is_up in it.stands)


def test_two_phase_commit_blocks_without_its_coordinator_and_is_never_wrong() -> None:
    """BHG 7.4: whoever has voted yes waits as long as the coordinator is down."""
    found = map_of("2pc").situations
    assert not [it for it in found if it.law or len(it.decided) > 1]
    stuck = {letters(it) for it in found if it.is_stuck}
    assert stuck == {text for it in found if (text := letters(it)).startswith("†") and "w" in text[2:]}


def test_three_phase_commit_does_not_block_and_can_be_wrong() -> None:
    """With time-outs alone, a coordinator that dies half-way leaves one to commit and one to abort."""
    found = map_of("3pc").situations
    assert not [it for it in found if it.is_stuck]
    wrong = {letters(it) for it in found if it.law}
    assert "†cac" in wrong
    assert wrong == {text for it in found if {"a", "c"} <= {*(text := letters(it))}}


def test_paxos_never_chooses_two_values() -> None:
    found = map_of("paxos").situations
    assert {it.decided for it in found} == {(), ("a",), ("b",)}


def test_a_known_bug_is_seen_on_the_map() -> None:
    assert [it for it in map_of("2pc", "2pc-aborts-alone").situations if it.law]


@pytest.mark.parametrize("service", sampled(CHARTED, 1))
def test_every_way_leads_where_it_says(service: str) -> None:
    """Played by the simulator, as a room does it."""
    there = map_of(service)
    for number, it in enumerate(there.situations):
        way = there.run_to(number)
        assert way["passed"][-1][1] == number
        run = run_scenario(read_config(way["room"]), way["now"])
        assert run.simulation
        nodes: Any = [
            (p.state, p.machine.status == "up")
            for p in run.simulation.cluster.processes
            if not p.machine.is_client
        ]
        stands = there.search.situations_of(nodes)
        # a crashed node is drawn as it stood, and has forgotten that
        assert [(s if up else "", up) for s, up in stands] == [(s if up else "", up) for s, up in it.stands]


@pytest.mark.ci
@pytest.mark.parametrize("service", sampled(CHARTED, 1))
def test_short_cuts_hide_no_situation(service: str) -> None:
    """A client's request is there when the map begins."""

    def seen(found: Map) -> set[tuple[object, ...]]:
        return {(it.stands, it.decided, it.law, it.is_stuck) for it in found.situations}

    assert seen(drawn(Map(service, short_cuts={AT_ONCE}))) == seen(map_of(service))


@pytest.mark.parametrize(("service", "stand"), [("raft", "leader"), ("tcc", "tried")])
def test_a_protocol_without_a_chart_has_a_map_too(service: str, stand: str) -> None:
    """Its fields tell how nodes stand, and a way is a scenario that shows it."""
    there = drawn(Map(service, most=3_000))
    number = next(
        n for n, it in enumerate(there.situations) if stand in it.stands[0 if stand == "leader" else 1][0]
    )
    way = there.scenario(number)
    config = load_scenario(way["scenario"], "way").config
    run = run_scenario(config, way["passed"][-1][0])
    assert run.simulation
    nodes = [(p.state, True) for p in run.simulation.cluster.processes if not p.machine.is_client]
    assert there.search.situations_of(nodes) == there.situations[number].stands
