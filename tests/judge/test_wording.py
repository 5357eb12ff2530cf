"""A sentence gives the reason that applied, and names what it is about."""

import pytest

from tests.judge.aftermath import ALL_DOWN, PATIENT, RED, TRANSFER, WRITE, keys_in, story
from tests.judge.detours import Detour
from tests.judge.reasons import story as story_of_five

pytestmark = pytest.mark.ci

CUT = "partition n4 | n1 n2 n3"
THREE_DOWN = "crash n1; crash n2; crash n3"


@pytest.mark.parametrize(
    ("service", "script", "expected"),
    [
        ("2pc", f"{TRANSFER}; 50; crash n2; 300; restart n2", "commit.asks commit.commit.stored"),
        (
            "2pc",
            f"{TRANSFER}; 50; crash n1; 1000; crash n3; restart n3; 1000; restart n1",
            "commit.retry",
        ),
        ("3pc", f"{TRANSFER}; 70; crash n1; 3000; restart n1", "commit.asks commit.informs"),
        (
            "3pc",
            f"{TRANSFER}; 90; {ALL_DOWN}; 50; restart n2; restart n3; restart n4; restart n1",
            "commit.commit.recovered",
        ),
        ("3pc", f"{TRANSFER}; 70; {CUT}; 20; crash n2; 3000; crash n4; restart n2", "commit.mixed"),
        ("zab", f"2000; {THREE_DOWN}; 150; restart n1; restart n2", "elected.majority-back"),
        ("zab", "2000; crash n4; 30; restart n4", "zab.absent"),
        ("zab", "2000; crash n4; 470; restart n4", "zab.too-late"),
        ("2pc", f"{TRANSFER}; 25; crash n2; 5; restart n2", "straggler.back"),
        ("quorum", CUT, "quorum.left.side"),
        (
            "quorum",
            "tell c1 levels 1 1; request c1 put x 1 at n1; 300; request c1 get x at n2",
            "quorum.copied",
        ),
        ("paxos", f"{RED}; {CUT}; tell n1 propose blue; 200; {THREE_DOWN}", "paxos.stays"),
        ("raft", f"{WRITE}; 200; {CUT}; 2000; heal", "yields.disturbed elected.raft"),
        ("raft", f"{WRITE}; 200; crash n2; crash n3; 100; restart n2", "rejoined elected.majority-back"),
        ("paxos", f"tell n4 propose red; 50; {CUT}", "paxos.stranded"),
        ("paxos", f"tell n4 propose red; 70; {CUT}", "paxos.stranded.chosen"),
        ("3pc", f"{TRANSFER}; 90; crash n2; 900; restart n2", "ask.restart.prepared"),
        ("quorum", f"{CUT}; request c1 put x 1 at n4", "quorum.silent"),
        ("saga", f"crash n3; {TRANSFER}", "transfer.unfinished"),
        ("multi-paxos", f"crash n4; {WRITE}; 50; crash n1", "multi-paxos.chosen"),
        ("2pc", f"{TRANSFER}; 70; {CUT}", "answer.blocked"),
        ("3pc", f"{TRANSFER}; 70; {CUT}; 3000; crash n1; heal", "commit.mixed"),
        (
            "paxos",
            f"{RED}; crash n2; crash n3; crash n4; restart n4; request c1 propose b at n4",
            "paxos.knows",
        ),
        ("raft", f"{WRITE}; 200; request c1 get x", "quorum.ask answered.read"),
        ("zab", "2000; request c1 get x", "answered.nothing"),
        ("ricart-agrawala", "cut n1 -- n2; tell n1 enter; 200; heal", "mutex.lost"),
    ],
)
def test_a_story_has_the_sentences_of_what_happened(judge, service, script, expected):
    assert set(expected.split()) <= set(story(judge, service, script))


def test_of_two_deleted_entries_neither_seems_lost(judge):
    writes = "; ".join(f"request c1 put x {value} at n1; 3000" for value in (2, 3))
    told = story(judge, "raft", f"{WRITE}; 200; partition n1 | n2 n3 n4; {writes}; heal")
    assert told[-2:] == ["entry.resent", "answer.replaced"]


def test_no_vote_is_split_in_a_term_that_is_over(judge):
    steps = ("partition n5 | n1 n2 n3 n4", 2000, "crash n1; heal; timeout n2 election; timeout n3 election")
    assert "raft.split" not in story_of_five(judge, "raft", *steps)


def test_candidates_with_outdated_logs_do_not_split_the_vote(judge):
    steps = ("partition n4 n5 | n1 n2 n3", "request c1 put x 1 at n1", 90, "heal")
    assert "raft.split" not in story_of_five(
        judge, "raft", *steps, "crash n1; timeout n4 election; timeout n5 election"
    )


def test_journal_nodes_that_are_out_of_sync_stop_the_only_namenode_with_a_controller(judge):
    script = "1000; tell c1 run zkfc /ha n1 sshfence,true; 1500; crash n3; restart n3; 1000; crash n4"
    assert "hdfs.out-of-sync" in story(
        judge, "hdfs", script, services=["hdfs", "zookeeper"], nodes=5, clients=3
    )


def test_a_write_names_the_replica_that_had_left_the_isr(judge):
    script = "1500; crash n2; 4000; request c1 produce x"
    assert "kafka.written.without" in story(judge, "kafka", script, services=["kafka", "zookeeper"])


def test_a_lone_voter_is_named_instead_of_counted(judge):
    assert "majority.none" in keys_in(judge.judge(Detour("the-shop", "shop", "end", "crash shop")))


@pytest.mark.parametrize(
    ("detour", "key"),
    [
        (Detour("base", "down", "end", "request c1 put x 14 at n1"), "quorum.stored.stand-ins"),
        (Detour("2pc-blocks", "log", "start", "crash n2"), "answer.voted"),
        (Detour("snapshot", "marker", "end", "partition n1 | n2 n3"), "snapshot.lost"),
        (Detour("two-crashes", "says-no", "end", "partition n1 | n2 n3 n4"), "commit.informs"),
    ],
    ids=str,
)
def test_a_detour_is_told_by_its_lessons_options(judge, detour, key):
    assert key in keys_in(judge.judge(detour))


def test_a_snapshot_that_replaces_a_whole_log_is_told(judge):
    script = f"crash n4; {WRITE}; 200; request c1 put y 1; 200; request c1 put z 1; 200; restart n4"
    assert "catches-up" in story(judge, "raft", script, options={"raft": {"snapshotEvery": 4}})


def test_a_fault_is_answered_for_the_key_on_the_board(judge):
    writes = ("request c1 put y 1", 300, "request c1 put x 1", 300)
    told = story_of_five(judge, "quorum", *writes, "crash n3", "crash n5", "partition n1 n2 | n3 n4 n5")
    assert told["quorum.left.side"]["key"] == "x"


def test_a_client_that_is_cut_off_from_the_leader_gets_no_answer(judge):
    assert "no-answer" in story(
        judge, "raft", f"{WRITE}; 200; cut c1 -- n1; request c1 put x 2 at n2", **PATIENT
    )


CREATE = "tell c1 zk 'create -s /a'"
WITH_ONE = "partition n1 c1 | n2 n3 n4"


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        (f"500; {WITH_ONE}; 900; {CREATE}", "no-service"),
        (f"500; {WITH_ONE}; 9000; heal", "zookeeper.returns-late"),
        (f"500; {CREATE}; 90; partition n1 n4 | n2 n3", "zookeeper.in-time"),
    ],
)
def test_a_client_of_zookeepers_minority_learns_its_fate(judge, script, expected):
    assert expected in story(judge, "zookeeper", f"2000; {CREATE}; {script}")


def test_a_redirection_across_a_cut_is_told(judge):
    script = f"{WRITE}; 200; partition n1 | n2 n3 n4; request c1 put x 2 at n2"
    assert "ask.redirected" in story(judge, "raft", script)
