"""The answer about a write is checked with one copy of the run for each smallest majority, in which nobody
hears the other servers. What is lost there stays lost when all are heard again under another leader."""

from itertools import combinations, product

import pytest

from tests.predictions.arrangements import CARRIERS, arrangement, under_way
from tests.predictions.endings import Ending
from tests.sweeping import sampled

pytestmark = pytest.mark.ci

FAULTS = ("crash", "two crashes", "partition", "silence")


def heard_only(line, asked, majority):
    unheard = [name for name in line.config.nodes if name not in majority]
    silences = [f"drop every * {name} -> *" for name in unheard]
    return Ending(line.sim, line.config.services[0], asked["params"], silences)


def under_another_leader(ending, holders):
    """Return how it ends once all run and are heard, and those that had the write have tried to lead."""
    ending.give("heal", *(f"restart {name}" for name in ending.nodes))
    ending.give(*(f"timeout {name} election" for name in holders))
    if ending.service != "paxos":
        (old,) = ending.leaders_with_majority()
        ending.give(f"crash {old}")
    return ending.survives()


@pytest.mark.parametrize(
    ("service", "size", "fault"),
    sampled(
        [*product(CARRIERS, (3, 5, 7), FAULTS)],
        [
            ("raft", 5, "crash"),
            ("zab", 3, "silence"),
            ("multi-paxos", 5, "partition"),
            ("paxos", 7, "two crashes"),
        ],
    ),
)
def test_the_answer_holds_for_every_majority(ask, service, size, fault):
    need, truths = size // 2 + 1, set()
    for reached in range(size):
        line, names = under_way(service, size, seed=reached + 1)
        commands, left = arrangement(service, names, reached, fault)
        if fault == "partition":  # it would take the copies along
            *losses, cut = commands
            for text in losses:
                line.execute(text)
            line.advance(line.time + 25_000)
            commands = [cut]
        asked = ask(line, commands)
        assert asked["key"] == "survives", commands
        holders, endings = asked["params"]["nodes"], set()
        for majority in combinations(left, need):
            ending = heard_only(line, asked, majority)
            endings.add(found := ending.survives())
            assert (found == "yes") == any(name in holders for name in majority), (commands, majority)
            if found == "no":
                assert under_another_leader(ending, holders) == "no", (commands, majority)
        assert endings == ({"yes", "no"} if asked["truth"] == "either" else {asked["truth"]}), commands
        truths.add(asked["truth"])
    assert truths == {"yes", "no", *["either"] * (len(left) > need)}


@pytest.mark.parametrize("order", ["tell {} propose gold", "request c1 propose gold at {}"])
@pytest.mark.parametrize(
    ("reached", "proposer", "truth"), [(0, 1, "no"), (1, 1, "yes"), (1, 2, "either"), (2, 3, None)]
)
def test_a_later_proposal_puts_a_value_at_stake(ask, order, reached, proposer, truth):
    """A value that is chosen has another question."""
    line, names = under_way("paxos", 5, seed=1)
    commands, left = arrangement("paxos", names, reached, "crash")
    for text in commands:
        line.execute(text)
    line.advance(line.time + 300_000)
    asked = ask(line, [order.format(names[proposer])])
    assert (asked["truth"] if asked["key"] == "survives" else None) == truth
    if truth:
        majorities = [it for it in combinations(left, 3) if names[proposer] in it]
        endings = {heard_only(line, asked, it) for it in majorities}
        for ending in endings:
            ending.run()
        chosen = {ending.state(names[proposer]).learned for ending in endings}
        assert chosen == {"yes": {"red"}, "no": {"gold"}, "either": {"red", "gold"}}[truth]


@pytest.mark.parametrize("service", CARRIERS)
def test_silence_leaves_one_ending(ask, service):
    for unheard, truth in (1, "no"), (2, "yes"):
        line, names = under_way(service, 5, seed=1)
        commands, _ = arrangement(service, names, 1, "crash")
        asked = ask(line, [*commands, f"drop every * {names[unheard]} -> * on {service}"])
        assert asked["truth"] == truth
        assert f"if nobody hears {names[unheard]}?" in asked["words"]["kept"]
