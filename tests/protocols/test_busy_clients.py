"""A timer that waits for silence must run out, however often its owner sends meanwhile."""

from typing import Any

import pytest

from app.sim.config import read_config
from app.sim.grammar import parse
from app.sim.simulation import Simulation
from protocols.actor import Effects
from protocols.edition import BUSY_TIMERS_RUN_OUT, LATEST
from protocols.kafka.client import KafkaClient
from protocols.kafka.messages import NOT_LEADER, ProduceResponse
from protocols.kafka.state import KafkaClientOptions, KafkaOptions
from protocols.key_value import Command
from tests.sim.kafka_chaos import Cluster

EDITIONS = [(LATEST, True), (BUSY_TIMERS_RUN_OUT - 1, False)]


def play(sim: Simulation, *script: str | int) -> None:
    """A number is a time to wait, in milliseconds."""
    for line in script:
        if isinstance(line, int):
            sim.advance(sim.now + line * 1000)
        else:
            sim.execute(parse(line))


def state(sim: Simulation, name: str) -> Any:
    return sim.cluster.machines[name].processes[0].state


@pytest.mark.parametrize(("edition", "finds"), EDITIONS)
@pytest.mark.parametrize("fault", ["crash n1", "pause n1", "tell n3 elect n2"])
def test_a_busy_producer_without_acks_finds_the_new_leader(fault: str, edition: int, finds: bool) -> None:
    k = Cluster(config={"edition": edition})
    play(k.sim, "tell c1 acks 0", "load c1 100ms", 500, fault, 4000)
    assert (len(k["n2"].log) > 20) == finds


def test_two_brokers_that_name_each_other_do_not_postpone_the_refresh() -> None:
    actor = KafkaClient("c1", ("n1", "n2", "n3", "zk"), KafkaClientOptions())
    actor.server_options = KafkaOptions()
    s, out = actor.initial({}), Effects()
    actor.request(s, Command("produce", "", "x"), None, out)
    for asked, named in [("n1", "n2"), ("n2", "n1")]:
        actor.on_produce_response(s, asked, ProduceResponse(1, error=NOT_LEADER, leader=named), out)
        actor.on_retry_timeout(s, out)
    assert s.attempts == 3
    assert [name for name, _ in out.timers].count("refresh") == 1


@pytest.mark.parametrize(("edition", "ends"), EDITIONS)
@pytest.mark.parametrize(("service", "lost"), [("saga", "Step"), ("tcc", "Confirm")])
def test_a_lost_call_is_repeated_while_other_transactions_go_on(
    service: str, lost: str, edition: int, ends: bool
) -> None:
    config = {"services": [service], "nodes": 4, "clients": 2, "network": {"delay": "10ms"}}
    sim = Simulation(read_config(config | {"edition": edition}))
    play(sim, f"drop every {lost} n1 -> n2", "request c1 transfer 10", 60, "heal", "load c2 10ms", 2000)
    coordinator = state(sim, "n1")
    assert state(sim, "c2").answered > 5
    assert ("t1" not in (coordinator.sagas if service == "saga" else coordinator.transactions)) == ends


@pytest.mark.parametrize("service", ["raft", "multi-paxos", "zab", "pbft", "quorum"])
def test_a_busy_client_goes_on_when_its_server_crashes(service: str) -> None:
    sim = Simulation(read_config({"services": [service], "nodes": 4, "clients": 1}))
    play(sim, 1000, "load c1 20ms", 500)
    before = state(sim, "c1").answered
    play(sim, f"crash {state(sim, 'c1').answers[-1].server}", 3000)
    assert state(sim, "c1").answered > before + 3
