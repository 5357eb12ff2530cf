"""After a fault, a story says what has survived, who is behind or blocked, and why."""

import pytest

from tests.judge.aftermath import ALL_DOWN, PATIENT, RED, TRANSFER, WRITE, keys_in, story
from tests.judge.detours import Detour

pytestmark = pytest.mark.ci


@pytest.mark.parametrize(
    ("service", "script", "expected"),
    [
        ("raft", f"{WRITE}; 200; crash n2; restart n2", "ask.restart.raft"),
        ("paxos", f"{RED}; crash n2; restart n2", "ask.restart.accepted paxos.unaware"),
        ("paxos", f"{RED}; crash n2; restart n2; timeout n2 learn", "paxos.prepares.inquires"),
        ("raft", f"{WRITE}; 200; pause n1; 2000; resume n1", "yields"),
        ("2pc", f"{TRANSFER}; 50; crash n2; 300; restart n2", "answer.logged.commit"),
        ("3pc", f"{TRANSFER}; 50; crash n2; 900; restart n2", "commit.learned.committed"),
        ("2pc", f"pause n2; {TRANSFER}; 2000; resume n2", "answer.logged.abort"),
        ("paxos", f"{RED}; partition n4 | n1 n2 n3; {RED}; request c1 propose b at n4", "paxos.earlier"),
        ("quorum", "drop every QuorumReply * -> *; crash n1; restart n1", "rules"),
        ("quorum", "drop every QuorumReply * -> *; request c1 get x", "quorum.time-out"),
        ("zab", "2000; crash n1; crash n2; 2000; restart n1", "zab.better.start"),
        ("byzantine-generals", "partition n2 | n1 n3 n4; request c1 order attack", "generals.unheard"),
        ("ricart-agrawala", "pause n2; tell n1 enter; 200; resume n2", "mutex.entered"),
        ("paxos", f"{RED}; request c1 propose b at n1; 30; tell n1 propose green", "earlier.answered"),
        ("saga", f"tell n2 refuse; {TRANSFER}", "saga.refused"),
        ("quorum", "request c1 put x 1 at n1; 30; crash n1", "quorum.time-out.stored"),
        ("quorum", "request c1 put x 1; 200; crash n2; restart n2", "ask.restart.copy"),
        ("quorum", "partition n2 | n1 n3 n4; request c1 put x 1 at n1; 900; heal", "quorum.behind"),
        ("2pc", f"{TRANSFER}; 300; {ALL_DOWN}; restart n2", "ask.restart"),
        (
            "2pc",
            f"{TRANSFER}; 50; crash n2; 99; crash n1; restart n2",
            "ask.restart.in-doubt answer.blocked.peer",
        ),
        ("2pc", f"{TRANSFER}; 50; crash n1; crash n2; 50; restart n1", "commit.aborted.some"),
        ("3pc", f"{TRANSFER}; 90; {ALL_DOWN}; 50; restart n2", "commit.blocked.restarted"),
        ("3pc", f"{TRANSFER}; 90; {ALL_DOWN}; 50; restart n2; 900; restart n1", "commit.blocked.restarted"),
    ],
)
def test_a_repair_says_what_is_left(judge, service, script, expected):
    assert set(expected.split()) <= set(story(judge, service, script))


def test_a_minority_of_3pc_waits_for_a_majority_and_not_for_its_coordinator(judge):
    options = {"3pc": {"termination": "quorum"}}
    script = f"{TRANSFER}; 50; crash n1; partition n2 | n1 n3 n4"
    assert "commit.blocked.minority" in story(judge, "3pc", script, options=options)


def test_a_participant_is_not_called_blocked_when_a_peer_is_about_to_tell_it(judge):
    script = f"{TRANSFER}; 70; partition n2 | n1 n3 n4; 50; crash n1; 3000; heal"
    told = story(judge, "2pc", script, options={"2pc": {"cooperative": True}})
    assert "commit.blocked" not in told
    assert "commit.learned.committed" in told


@pytest.mark.parametrize("service", ["raft", "multi-paxos"])
def test_a_write_that_no_server_has_got_is_said_to_have_no_answer(judge, service):
    assert "waits" in story(judge, service, f"{WRITE}; crash n1", **PATIENT)


def test_a_write_that_outlives_its_leader_is_followed(judge):
    assert "entry.open" in keys_in(judge.judge(Detour("raft-replication", "request", "end", "crash n1")))
    assert "waits" in keys_in(judge.judge(Detour("raft-partial", "write", "end", "crash n1")))
    script = f"{WRITE}; 30; cut n1 -> c1; crash n2"
    assert "answer.leader" in story(judge, "raft", script, **PATIENT)


def test_a_follower_with_entries_beyond_the_leaders_has_not_caught_up(judge):
    writes = "request c1 put x 1 at n1; request c2 put y 1 at n1"
    script = f"timeout n1 election; 200; partition n1 | n2 n3 n4; {writes}; 2000; heal"
    options = PATIENT["options"] | {"raft": {"noOp": False}}
    assert "rejoined.surplus" in story(judge, "raft", script, clients=2, options=options)


def test_a_choice_is_called_final_only_where_it_is(judge):
    assert "paxos.final" in story(judge, "paxos", "tell n1 propose red")
    assert "paxos.learned" in story(
        judge, "paxos", "tell n1 propose red", mutants={"paxos": "paxos-ignores-reported-value"}
    )


def test_one_cut_link_does_not_stop_mutual_exclusion_for_all(judge):
    assert "mutex.without" not in story(judge, "ricart-agrawala", "cut n1 -- n2")


@pytest.mark.parametrize(
    ("detour", "key"),
    [
        (Detour("split-brain", "forced", "middle", "partition n1 | n2 n3"), "raft.two-memberships"),
        (Detour("kafka-unclean", "return", "end", "crash n2"), "kafka.elected"),
        (Detour("generals", "order", "middle", "partition n1 | n2 n3 n4"), "earlier.answered"),
        (Detour("three-phases", "third", "start", "crash n1"), "transfer.no-coordinator"),
        (Detour("split-brain", "two", "start", "partition n1 c1 | n2 n3 c2 c3"), "elected.raft"),
        (Detour("zk-hdfs", "znodes", "end", "crash n1"), "hdfs.no-failover.controller"),
        (Detour("zk-hdfs", "edit", "end", "partition n1 c1 c2 | n2 n3 n4 n5"), "hdfs.no-failover.link"),
        (Detour("zk-hdfs", "edit", "end", "pause c1"), "hdfs.took-over"),
        (Detour("zk-hdfs", "edit", "end", "partition n1 | n2 n3 n4 n5"), "hdfs.cut-off"),
        (Detour("clocks", "message", "middle", "pause n2"), "absent"),
        (Detour("clocks", "message", "middle", "partition n1 | n2 n3"), "snapshot.lost"),
        (Detour("2pc-patience", "in-q", "end", "crash n1"), "commit.guesses"),
        (Detour("the-shop", "copies", "end", "crash shop"), "elected.raft"),
    ],
    ids=str,
)
def test_a_detour_is_answered_in_its_lessons_unusual_cluster(judge, detour, key):
    assert key in keys_in(judge.judge(detour))


def test_a_node_that_waits_for_a_paused_one_is_named(judge):
    assert story(judge, "ricart-agrawala", "tell n1 enter; tell n2 enter; 50; pause n1")[-2:] == [
        "mutex.line",
        "mutex.without",
    ]


def test_an_outcome_from_before_the_fault_is_not_told_as_its_result(judge):
    verdict = judge.judge(Detour("three-phases", "why", "middle", "crash n4"))
    assert "commit.alone.aborted" not in keys_in(verdict)


def test_a_request_that_met_a_crashed_coordinator_is_not_forgotten(judge):
    assert "waits" in story(judge, "2pc", f"crash n1; {TRANSFER}; 2000; restart n1", **PATIENT)


def test_a_lost_request_to_enter_is_not_resent(judge):
    assert "mutex.lost" in story(judge, "ricart-agrawala", "drop every * n1 -> n2; tell n1 enter")


def test_a_replica_with_the_same_value_does_not_lack_it(judge):
    write = "request c1 put x 1 at n1; 900"
    assert "quorum.behind" not in story(judge, "quorum", f"{write}; crash n2; {write}; restart n2")


def test_a_write_is_counted_among_the_voters_of_its_own_leader(judge):
    told = judge.judge(Detour("split-brain", "diverged", "middle", "crash n3"))["told"]
    assert {it["params"]["of"] for it in told if it["key"] == "conclusion.committed"} == {3}


@pytest.mark.parametrize(
    ("meanwhile", "key"),
    [("1", "answer.overlap"), ("drop Proposal n4 -> *", "answer.unseen"), ("500", "elected.majority-back")],
)
def test_zab_tells_what_became_of_a_write_when_its_majority_returns(judge, meanwhile, key):
    script = f"2000; crash n1; request c1 put x 1 at n4; 25; {meanwhile}; crash n4; 2000; restart n1"
    assert key in story(judge, "zab", script, **PATIENT)


def test_of_concurrent_versions_none_is_called_the_newest(judge):
    script = "request c1 put x 1 at n1; request c2 put x 2 at n2; 900; request c1 get x"
    assert "quorum.concurrent" in story(judge, "quorum", script, clients=2)


def test_a_restarted_journal_node_does_not_count_for_a_write(judge):
    controllers = "; ".join(f"tell c{n} run zkfc /ha n{n} sshfence,true; 1500" for n in (1, 2))
    script = f"1000; {controllers}; crash n3; restart n3; 1000; crash n4"
    config = {"services": ["hdfs", "zookeeper"], "nodes": 5, "clients": 3}
    assert "hdfs.out-of-sync" in story(judge, "hdfs", script, **config)


def test_a_later_election_does_not_change_how_a_write_was_committed(judge):
    script = "timeout n1 election; 200; partition n4 | n1 n2 n3; 2000; request c1 put x 1 at n1; 55; heal"
    told = story(judge, "raft", script)
    assert {"committed", "elects.holder"} <= set(told)
    assert "committed.earlier" not in told


def test_a_failed_ballot_of_an_earlier_instance_is_not_told_under_the_latest(judge):
    behind = f"{RED}; crash n4; tell n1 propose green; 200; partition n4 | n1 n2 n3; restart n4"
    told = story(judge, "paxos", f"{behind}; timeout n4 learn; 30; heal")
    assert "promises" not in told
    assert "paxos.prepares.inquires" not in told
