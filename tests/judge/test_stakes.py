"""A story follows the thing at stake by its identity, and says of links and servers only what is so."""

import pytest

from tests.judge.detours import Detour
from tests.judge.stakes import CUT_OFF, LOGS, WRITE, prepared, reaching, words_in

pytestmark = pytest.mark.ci

CERTAIN = "x=8 was certain to survive"
RETRIED = "c1 has sent x=8 again"


def story(judge, service, *steps):
    line, names = prepared(service, *steps[:-1])
    return words_in(judge.judge_next(line, steps[-1].format(*names)))


def before_retry(told):
    [place] = [i for i, sentence in enumerate(told) if sentence.startswith(RETRIED)]
    return told[place - 1]


@pytest.mark.parametrize("service", LOGS)
@pytest.mark.parametrize("count", [2, 4])
def test_an_entry_that_a_majority_has_survives(judge, service, count):
    assert story(judge, service, *reaching(count), "crash {0}")[-1].startswith(f"{CERTAIN}: ")


@pytest.mark.parametrize("service", LOGS)
def test_a_retry_does_not_pass_for_the_entry_of_a_crashed_leader(judge, service):
    """In Multi-Paxos, the entry's slot is open until the retry takes it."""
    verdict = before_retry(story(judge, service, *reaching(0), "crash {0}"))
    assert (
        "certain to take its place" if service == "multi-paxos" else "x=8 was certain to be lost"
    ) in verdict


def test_the_first_timer_decides_about_an_entry_on_one_follower(judge):
    kept, lost = (
        story(judge, "raft", *reaching(1), "crash {0}", 30, f"timeout {first} election")
        for first in ("{1}", "{2}")
    )
    assert kept[-1].startswith("This time x=8 survives: ")
    assert before_retry(lost).startswith("This time x=8 is lost: ")
    assert lost[-1] == "x=8 was overwritten. c1 sent it again."
    assert not any("waiting" in sentence for sentence in kept + lost)


@pytest.mark.parametrize("service", ["raft", "zab"])
def test_a_returning_leader_loses_its_entry(judge, service):
    ending = "The first try of x=8 was certain to be lost, because a later leader"
    assert story(judge, service, CUT_OFF, WRITE, 3000, "heal")[-1].startswith(ending)
    assert story(judge, service, *reaching(0), "crash {0}", 3000, "restart {0}")[-1].startswith(ending)


def test_an_entry_beyond_the_end_of_the_new_leaders_log_is_not_overwritten(judge):
    writes = ["join c2", WRITE, 5, "request c2 put y 9 at {0}", 30, "pause c1", "pause c2"]
    told = story(judge, "raft", CUT_OFF, *writes, 3000, "heal")
    assert told[-2:] == ["x=8 was overwritten.", "y=9 was discarded."]


@pytest.mark.parametrize("service", LOGS)
def test_an_entry_that_is_not_at_stake_gets_no_sentence(judge, service):
    assert "x=8" not in " ".join(story(judge, service, WRITE, 500, "crash {0}"))
    last = story(judge, service, WRITE, 25, "crash {1}")[-1]
    assert last.startswith(f"{CERTAIN} unless another server took over: ")
    assert story(judge, service, WRITE, 45, "crash {1}")[-1].startswith(f"{CERTAIN}: ")


@pytest.mark.parametrize("service", LOGS)
def test_a_leader_that_hears_nobody_is_not_said_to_reach_nobody(judge, service):
    cuts = [f"cut {{{i}}} -> {{0}}" for i in range(1, 5)]
    told = " ".join(story(judge, service, *cuts) + story(judge, service, *cuts, WRITE))
    assert "no longer reach" in told
    assert "hears no other server" in told
    assert "only 1 of 5" not in told


def test_a_lost_vote_aborts_the_same_transfer(judge):
    transfer = "request c1 transfer 5 at n1"
    told = story(judge, "2pc", transfer, 500, transfer, 50, "drop Vote n3 -> n1")
    assert told[0] == "A message from n3 to n1 is lost."
    assert told[1].startswith("No vote arrived from n3")
    assert told[2].startswith("The transfer was certain to abort, because n1 could get no vote from n3")


def test_the_beat_of_a_no_has_its_rule(judge):
    assert "n2 has insufficient funds, so it votes no." in story(judge, "2pc", "request c1 transfer 90000")


def test_no_client_reconnects_to_a_server_that_is_down(judge):
    steps = ("tell c1 zk 'create /a'", 500, "tell c1 connect {0}", 30)
    name = prepared("zookeeper")[1][0]
    assert f"reconnects to {name}" not in " ".join(story(judge, "zookeeper", *steps, "crash {0}"))


@pytest.mark.parametrize(("step", "client", "server"), [("primary", "c1", "n1"), ("sticky", "c2", "n3")])
def test_a_client_with_one_server_fails_without_it(judge, step, client, server):
    told = words_in(judge.judge(Detour("own-writes", step, "end", f"crash {server}")))
    assert told[-1].startswith(f"{client} asks only {server} for x")
