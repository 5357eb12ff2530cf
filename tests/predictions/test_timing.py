"""A question about a write allows slow servers exactly where its key holds with them. The slowest that a
server can be is one whose messages never arrive, so each majority is tried with only its own messages."""

from itertools import combinations

import pytest

from tests.predictions.arrangements import CARRIERS, arrangement, under_way
from tests.predictions.endings import Ending

pytestmark = pytest.mark.ci

LANDED_US = 25_000


def endings_with_slow_servers(line, asked):
    names = line.config.nodes
    up = [name for name in names if line.sim.cluster.machines[name].status == "up"]
    for majority in combinations(up, len(names) // 2 + 1):
        slow = [name for name in names if name not in majority]
        commands = [text for it in slow for text in (f"drop * {it} -> * if any", f"drop every * {it} -> *")]
        yield Ending(line.sim, line.config.services[0], asked["params"], commands).survives()


def check(line, asked, timing):
    assert asked["key"] == "survives"
    assert asked["params"]["timing"]["phrase"] == f"predict.timing.{timing}"
    assert not {"{", "}"} & set(asked["words"]["text"])
    endings = set(endings_with_slow_servers(line, asked))
    assert (endings == {asked["truth"]}) == (timing == "any"), endings


def after_copies(service, reached, wait_us=0):
    """Return a run in which a write reaches this number of others, and its servers, the sender first."""
    line, names = under_way(service, 5, seed=1)
    *losses, _ = arrangement(service, names, reached, "crash")[0]
    for text in losses:
        line.execute(text)
    line.advance(line.time + wait_us)
    return line, names


@pytest.mark.parametrize("service", CARRIERS)
def test_a_write_that_only_its_leader_has_needs_that_leader(ask, service):
    line, names = after_copies(service, 4)
    asked = ask(line, [f"crash {names[-1]}"])
    assert asked["truth"] == "yes"
    check(line, asked, "proposer" if service == "paxos" else "leader")


@pytest.mark.parametrize("service", CARRIERS)
def test_a_write_that_is_on_its_way_needs_its_copies(ask, service):
    line, names = after_copies(service, 2)
    check(line, ask(line, [f"crash {names[0]}"]), "copies")


@pytest.mark.parametrize("crashed", [0, -1], ids=["leader", "follower"])
@pytest.mark.parametrize("service", CARRIERS)
def test_a_write_that_every_majority_has_needs_nothing(ask, service, crashed):
    line, names = after_copies(service, 2)
    line.execute(f"hold every * * -> {names[0]}")
    line.advance(line.time + LANDED_US)
    line.execute("heal")
    check(line, ask(line, [f"crash {names[crashed]}"]), "any")


@pytest.mark.parametrize("first", [1, 2], ids=["holder", "other"])
def test_the_first_timer_decides_only_if_nobody_is_slow(ask, first):
    line, names = after_copies("raft", 1)
    line.execute(f"crash {names[0]}")
    line.advance(line.time + LANDED_US)
    check(line, ask(line, [f"timeout {names[first]} election"]), "candidate")
