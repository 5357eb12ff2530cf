"""While a write is at stake, a story goes straight to its answer. The judge checks every frame."""

from itertools import product

import pytest

from tests.sweeping import sampled
from tests.visitors.rooms import live_room
from tests.visitors.settling import check, live
from tests.visitors.what_ifs import arranged, other_ending, watched

CAUSES = {"raft": "beat.raft.asks", "zab": "beat.zab.better", "multi-paxos": "beat.multi-paxos.asks"}
EFFECTS = {
    *("beat.raft.hands-on", "beat.raft.inherits", "beat.truncates", "beat.multi-paxos.replaced"),
    *("beat.zab.syncs", "conclusion.elected.zab", "beat.zab.truncates"),
}
KEEPING = {"holder", "reported", "own"}
CASES = [*product(("raft", "zab", "multi-paxos"), (0, 1, 2))]


@pytest.mark.parametrize(
    ("service", "reached"), sampled(CASES, [("raft", 1), ("zab", 0), ("multi-paxos", 2)])
)
def test_only_what_decides_is_told_between_opening_and_answer(browser, service, reached):
    it = arranged(browser, service, reached)
    beats = watched(it.visitor, "time.go").beats
    assert ("beat.raft.split" in beats) == ("beat.raft.asks.again" in beats)
    opening, cause, election, *effects, answer = [key for key in beats if key != "beat.raft.split"]
    assert cause.startswith(CAUSES[service])
    assert {*effects} <= EFFECTS
    assert opening == "beat.arranged"
    endings = [{"without"}, {"without", *KEEPING}, KEEPING][reached]
    assert election.removeprefix("beat.elects.") in endings
    assert answer.startswith("conclusion.answer.")
    assert it.visitor.untrue == {}


@pytest.mark.parametrize("service", sampled(["raft", "zab", "multi-paxos"], ["zab"]))
def test_an_election_after_a_finished_write_has_all_its_steps(browser, service):
    it = live(browser, service)
    it.do(next(iter(it.visitor.page.names.values())))
    it.do("crash-leader")
    assert not [key for key in it.beats if key.startswith("beat.elects.")]
    assert it.beats.index(f"conclusion.elected.{service}") >= 3


@pytest.mark.parametrize(("service", "reached"), sampled([*CASES[1::3], ("paxos", 1)], [("multi-paxos", 1)]))
def test_each_other_ending_has_an_opening_a_majority_and_an_answer(browser, service, reached):
    it = arranged(browser, service, reached)
    watched(it.visitor, "time.go")
    stories = [*iter(lambda: other_ending(it), None)]
    assert stories
    assert all(3 <= len(story.beats) <= 6 for story in stories), it.visitor.said
    assert it.visitor.untrue == {}


def test_a_write_that_survives_in_raft_is_copied_and_committed_with_a_no_op(browser):
    it = arranged(browser, "raft", 1)
    it.run("timer.touch", it.servers[1])
    beats = watched(it.visitor, "time.go").beats
    assert beats[-4:-1] == ["beat.elects.holder", "beat.raft.hands-on", "beat.raft.inherits"], beats
    assert it.visitor.untrue == {}


def test_an_election_is_not_followed_by_a_reconnect(browser):
    it = live(browser, "zookeeper")
    it.do("create")
    it.do("crash-leader")
    assert it.beats[-1] == "conclusion.elected.zab"


def test_a_chosen_timer_that_does_not_win_is_told_why(browser):
    it = arranged(browser, "raft", 2)
    it.run("timer.touch", max(it.servers[1:]))
    beats = watched(it.visitor, "time.go").beats
    assert beats.index("beat.raft.refuses.shorter") < beats.index("beat.elects.holder")
    assert it.visitor.untrue == {}


def test_a_voter_can_have_the_write_that_a_newer_log_overwrites(browser):
    it = live(browser, "raft")
    for button in ("cut", "old-leader", "crash-leader", "heal"):
        it.do(button)
    assert "beat.elects.newer" in it.beats
    check(it)


@pytest.mark.parametrize(("reached", "ending"), [(0, "without"), (2, "reported")])
def test_phase_one_of_paxos_is_one_beat_while_a_value_is_open(browser, reached, ending):
    it = arranged(browser, "paxos", reached)
    watched(it.visitor, "time.go")
    it.do("still")
    steps = [key for key in it.beats if key.startswith("beat.")]
    assert steps[-1] == f"beat.paxos.promised.{ending}", it.visitor.said
    assert len(it.beats) <= 4
    check(it)


def test_the_loser_of_a_duel_is_told_why_it_gives_up(browser):
    it = live(browser, "paxos")
    it.do("duel")
    assert it.beats[1] == "beat.paxos.gives-up"
    check(it)


def test_a_loser_that_tries_again_is_told_why_too(browser):
    reasons = set()
    for seed in range(5):
        it = live(browser, "paxos", live_room(seed=seed))
        it.visitor.look_for(2)
        it.do("duel")
        told = {"beat.paxos.gives-up", "beat.paxos.chosen.binds", "beat.paxos.adopt"} & set(it.beats)
        assert told, it.visitor.said
        reasons |= told
        check(it)
    assert "beat.paxos.chosen.binds" in reasons
