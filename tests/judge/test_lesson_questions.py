"""The natural what-if questions of a lesson get an answer that is true of its options and standing rules."""

import pytest

from tests.judge.aftermath import PATIENT, WRITE, keys_in, story
from tests.judge.detours import Detour

pytestmark = pytest.mark.ci


def told(judge, moment, commands):
    return keys_in(judge.judge(Detour(*moment.split(), commands)))


@pytest.mark.parametrize(
    ("moment", "commands", "key"),
    [
        ("raft-members both end", "request c1 put x 5 at n1", "yields.removed"),
        ("raft-members both middle", "crash n1", "elected.raft.joint"),
        ("raft-members joint end", "crash n1", "elected.raft"),
        ("raft-members joint end", "crash n2; crash n3", "joint.stuck"),
        ("raft-members both end", "partition n1 n2 | n3 n4 n5", "no-leader"),
        ("raft-members catch-up end", "partition n1 n2 | n3 n4 n5", "joint.stuck"),
        ("raft-members catch-up end", "partition n1 n2 n3 | n4 | n5", "joint.stuck"),
        ("raft-members catch-up middle", "crash n1", "elected.raft"),
        ("consistency-models inversion end", "heal", "still-held"),
        ("paxos-safe three-blue end", "heal", "still-held"),
        ("zk-sessions pings end", "crash c1; crash n3", "zookeeper.abandoned"),
        ("raft-members joint end", "crash n4", "raft.asks"),
        ("raft-replication alone end", "crash n2", "elects.holder"),
        ("raft-figure-8 c-again end", "crash n1", "no-leader"),
        ("raft-partial ask end", "crash n1", "no-leader"),
        ("safety-liveness slow end", "crash n1", "no-leader"),
        ("majority-lost lost end", "crash n3; restart n1; restart n2", "elected.raft"),
        ("proof-of-work block end", "request c2 pay coin2 ann", "pow.no-block"),
        ("kafka-epochs tail end", "crash n1", "kafka.elected"),
        ("raft-survive two-copies end", "crash n3", "leader.remains"),
        ("majority-lost fire end", "restart n1", "ask.restart.empty"),
        ("zab-election epoch end", "restart n4", "ask.start"),
        ("majority-lost behind end", "request c1 get x at n1", "read.logged"),
        ("four-reads alone end", "request c1 get x at n1 on raft", "read.leased"),
        ("zab-broadcast commit end", "request c1 get x at n1", "read.local"),
        ("zk-roles proposal end", "crash n3", "answer.overlap"),
        ("zk-roles forward end", "crash n3", "zookeeper.lost.change"),
        ("zab-survive who end", "crash n1", "answer.unseen"),
        ("zk-roles read end", "crash n3", "zookeeper.reconnects.several"),
        ("zk-sessions pings end", "pause c1", "zookeeper.deletes"),
        ("zk-hdfs edit end", "crash n1", "hdfs.kills"),
        ("zk-hdfs edit end", "partition n1 c1 | n2 n3 n4 n5 c2 c3", "hdfs.took-over"),
        ("generals traitor end", "partition n1 | n2 n3 n4", "generals.without"),
        ("generals traitor end", "byzantine n1 alters; request c1 order attack", "generals.lucky"),
        ("pbft commit end", "crash n1", "pbft.silent"),
        ("proof-of-work paid end", "heal", "pow.tie"),
        ("proof-of-work paid end", "heal; timeout n3 mine", "pow.undone"),
        ("kafka-leader watermark end", "partition n1 | n2 n3 zk", "kafka.two"),
        ("zk-hdfs edit end", "crash n3; crash n4; request c3 mkdir /a at n1", "hdfs.exited"),
        ("waiting-for-whom two-slow end", "request c1 put x 9; request c1 transfer 5", "differ"),
        ("split-brain read end", "heal", "answer.replaced"),
        ("raft-partition majority end", "join c1; request c1 get x at n1", "old-leader.leads"),
        ("pbft lie end", "request c1 get x", "pbft.read"),
        ("zab-survive without start", "request c3 put x 7 at n3", "no-answer"),
        ("three-choices majority end", "partition n1 | n2 n3", "quorum.left.side"),
        ("which-one same-order end", "partition n1 c1 | n2 n3 n4 n5 c2", "quorum.left.only"),
    ],
)
def test_a_detour_gets_its_answer(judge, moment, commands, key):
    assert key in told(judge, moment, commands)


@pytest.mark.parametrize(
    ("moment", "commands", "key"),
    [
        ("generals three end", "restart n4", "generals.split"),
        ("zk-hdfs epoch middle", "crash n5", "hdfs.still"),
        ("generals camp end", "partition n1 | n2 n3 n4; request c1 order attack", "generals.exchange"),
        ("which-one same-order end", "request c1 put x 6 at n1", "delays"),
    ],
)
def test_a_detour_does_not_tell_what_did_not_happen_in_it(judge, moment, commands, key):
    assert key not in told(judge, moment, commands)


@pytest.mark.parametrize(
    ("service", "script", "key"),
    [
        ("paxos", "tell n1 propose red; 30; crash n1; 50; restart n1", "paxos.undecided"),
        ("broadcast", "crash n3; tell n1 say Hi; 200; restart n3", "broadcast.missed"),
        ("raft", f"{WRITE}; 200; crash n2; crash n3; request c1 get x", "majority.down"),
        ("ricart-agrawala", "tell n1 enter; tell n2 enter; 50; pause n1; 5; resume n1", "mutex.entered"),
        (
            "broadcast",
            "tell n1 use fifo; crash n3; tell n1 say A; 50; restart n3; tell n1 say B; 50; "
            "pause n3; resume n3",
            "broadcast.lost",
        ),
        ("snapshot", "pause n3; tell n1 pay n3 5", "snapshot.waits"),
        ("snapshot", "pause n3; tell n1 pay n3 5; 200; resume n3", "snapshot.paid"),
        ("snapshot", "pause n3; tell n1 snapshot; 200; resume n3", "snapshot.right"),
    ],
)
def test_a_story_ends_with_what_has_come_of_the_request(judge, service, script, key):
    assert key in story(judge, service, script)


def test_a_client_that_is_redirected_to_a_crashed_leader_is_said_to_wait(judge):
    script = f"{WRITE}; 200; crash n1; request c1 put x 2 at n2"
    assert "no-answer" in story(judge, "raft", script, **PATIENT)


def test_a_follower_has_caught_up_only_after_its_conflict_is_deleted(judge):
    keys = told(judge, "raft-figure-8 c-three end", "restart n5")
    assert keys.index("truncates") < keys.index("rejoined")


def test_a_majority_that_was_never_lost_does_not_come_back(judge):
    assert "elected.majority-back" not in story(judge, "raft", f"{WRITE}; 200; crash n1; 50; restart n1")


def test_kafkas_election_is_told_before_the_retry_that_it_allows(judge):
    keys = told(judge, "kafka-leader partly end", "crash n1; request c2 produce z at n1")
    assert keys.index("kafka.elected") < keys.index("kafka.retry.missing")


def test_a_replica_that_catches_up_does_not_reopen_an_executed_request(judge):
    assert "pbft.committing" not in story(judge, "pbft", "request c1 put x 1; 300; crash n2; restart n2")


def test_voters_that_were_added_are_named_when_only_outsiders_run(judge):
    seen = judge.judge(Detour("one-or-many", "price", "end", "crash n1; crash n2; crash n3"))
    assert "majority.none" in keys_in(seen)
    assert seen["told"][-1]["params"]["nodes"] == ["n1", "n2", "n3"]
