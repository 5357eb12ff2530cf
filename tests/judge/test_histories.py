"""The rule's answers, tried in the simulator."""

from collections import Counter
from itertools import product

import pytest

from tests.judge.histories import SERVICES, SIZES, History, judge_history
from tests.judge.stakes import prepared, reaching, words_in
from tests.predictions.endings import Ending
from tests.sweeping import sampled


def lead(line, name, *unreached):
    """Let a server win an election, send its log to all but these, and crash."""
    for receiver in unreached:
        line.execute(f"drop every AppendEntries {name} -> {receiver}")
    while line.view()["nodes"][name]["services"]["raft"]["state"]["role"] != "leader":
        line.execute(f"timeout {name} election")
        line.advance(line.time + 45_000)
    line.advance(line.time + 85_000)
    line.execute(f"crash {name}")
    line.execute("heal")


def figure_8():
    """Return a run in which three leaders have crashed, and the second has a later term without x=8."""
    line, (first, holder, rival, other, last) = prepared(
        "raft", *reaching(1), "crash {0}", 30, is_patient=True
    )
    lead(line, rival, holder, other, last)
    line.execute(f"restart {first}")
    lead(line, holder, first, other, last)
    return line, first, rival


def test_a_later_term_can_beat_a_write(ask, judge):
    """Raft's figure 8. The rival's log is no longer than the write's, so only its term decides."""
    line, first, rival = figure_8()
    before = line.fork(line.head, line.time)
    asked = ask(line, [f"restart {rival}"])
    assert (asked["truth"], asked["params"]["newer"]) == ("either", [rival])
    for unheard, ending in (rival, "yes"), (first, "no"):
        assert (
            Ending(line.sim, "raft", asked["params"], [f"drop every * {unheard} -> *"]).survives() == ending
        )
    for winner, ending in (
        (rival, f"This time x=8 is lost: {rival}’s later term beats it."),
        (first, f"This time x=8 survives: {first} won, and had it."),
    ):
        commands = f"restart {rival}" + 2 * f"; timeout {winner} election"
        assert words_in(judge.judge_next(before.fork(before.head, before.time), commands))[-1] == ending


def test_a_write_of_an_earlier_term_is_not_safe_on_a_majority(ask, judge):
    """Figure 8 (c) and (d): three of five have x=8."""
    line, (first, holder, rival, third, last) = prepared(
        "raft", *reaching(1), "crash {0}", 30, is_patient=True
    )
    lead(line, rival, holder, third, last)
    line.execute(f"restart {first}")
    lead(line, first, holder, last)
    before = line.fork(line.head, line.time)
    asked = ask(line, [f"restart {rival}"])
    assert (asked["truth"], asked["params"]["nodes"]) == ("either", sorted([first, holder, third]))
    for commands, ending in (
        ("", f"This time x=8 survives: {third} won, and had it. {rival}’s later term could have beaten it."),
        (f"; drop every * {third} -> *", f"Without {third}, {rival}’s later term beats x=8, so it is lost."),
    ):
        told = judge.judge_next(before.fork(before.head, before.time), f"restart {rival}{commands}")
        assert words_in(told)[-1] == ending


@pytest.mark.ci
@pytest.mark.parametrize("service", ["raft", "zab", "multi-paxos"])
def test_a_write_to_a_leader_that_is_cut_off_gets_an_answer(judge, service):
    line, names = prepared(service, is_patient=True)
    commands = "partition {0} {1} c1 | {2} {3} {4}; request c1 put x 8 at {0}".format(*names)
    last = words_in(judge.judge_next(line, commands))[-1]
    assert "certain" in last
    assert ", ".join(sorted(names[:2])) in last


@pytest.mark.ci
def test_an_older_value_is_at_stake_again_when_the_newer_is_out_of_reach(ask):
    """Of three acceptors, n1 has red in the first ballot, and n2 blue in the second."""
    line = History("paxos", 3, seed=1).line
    for name, value in ("n1", "red"), ("n2", "blue"):
        line.execute(f"drop every Accept {name} -> *")
        line.execute(f"tell {name} propose {value}")
        line.advance(line.time + 60_000)
        line.execute(f"crash {name}")
        line.execute("heal")
    asked = ask(line, ["restart n1"])
    assert (asked["params"]["value"], asked["truth"]) == ("red", "yes")
    assert Ending(line.sim, "paxos", asked["params"], []).survives() == "yes"


@pytest.mark.ci
@pytest.mark.parametrize(
    ("service", "size"),
    sampled([*product(SERVICES, SIZES)], [("raft", 5), ("zab", 3), ("multi-paxos", 3), ("paxos", 4)]),
)
def test_random_histories_end_as_the_rule_says(ask, judge, service, size):
    counts = Counter()
    errors = [
        it for seed in range(3) for it in judge_history(History(service, size, seed), ask, judge, counts)
    ]
    assert errors == []
    assert counts["stories"] > 5
    assert counts["without an answer"] <= 1


@pytest.mark.ci
def test_a_holder_that_refuses_a_newer_entry_is_not_its_own_rival(ask, judge):
    """n3 has x=8, and times out before the crashed leader's no-op can replace it."""
    assert list(judge_history(History("raft", 7, seed=8), ask, judge, Counter())) == []
