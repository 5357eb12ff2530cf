"""Unplanned experiments are told with their true reason, and without repetition."""

import pytest

from tests.judge.detours import Detour
from tests.judge.reasons import sentences, story

pytestmark = pytest.mark.ci


@pytest.mark.parametrize(
    ("detour", "keys"),
    [
        (
            Detour("2pc-blocks", "told-one", "end", "crash n2"),
            ["ask.crash", "straggler.crashed", "commit.commit.stored", "commit.blocked"],
        ),
        (
            Detour("base", "missed", "start", "crash n1"),
            ["quorum.time-out.unstored", "quorum.left.stand-ins"],
        ),
        (Detour("paxos-parliament", "bill", "start", "crash n1"), ["waits", "paxos.without"]),
        (Detour("how-many", "two-sites", "end", "crash west2"), ["still-leads"]),
        (Detour("kafka-acks", "shrink", "middle", "crash n3"), ["kafka.too-few"]),
        (Detour("kafka-unclean", "read", "end", "partition n1 c1 | n2 n3 zk c2"), ["kafka.unaware"]),
        (Detour("mutual-exclusion", "tie", "start", "pause n1"), ["mutex.without"]),
        (Detour("which-one", "same-order", "end", "crash n3"), ["differ"]),
    ],
    ids=str,
)
def test_a_detour_ends_with_what_answers_its_question(judge, detour, keys):
    assert list(sentences(judge.judge(detour)))[-len(keys) :] == keys


def test_a_leader_that_was_removed_steps_down_for_that_reason(judge):
    assert "yields.removed" in sentences(judge.judge(Detour("raft-members", "catch-up", "end", "crash n4")))


def test_a_lagging_server_loses_despite_its_higher_id(judge):
    told = story(judge, "zab", "crash n5", 2000, "crash n4", "crash n3", 2000, "restart n5")
    assert told["zab.better.epoch"] == {"node": "n5", "leader": "n2"}


def test_an_acknowledged_entry_is_not_committed_a_second_time(judge):
    told = sentences(judge.judge(Detour("raft-survive", "write", "end", "crash n1")))
    assert "answer.overlap" in told


def test_a_failed_write_is_kept_only_where_reads_look(judge):
    told = story(judge, "quorum", "crash n1", "crash n2", "request c1 put x 1 at n5")
    assert told["quorum.kept"]["nodes"] == ["n3"]


KAFKA = {"services": ["kafka", "zookeeper"], "nodes": 4, "network": {"delay": "20ms"}}


@pytest.mark.parametrize(
    ("ms", "is_idempotent", "key"), [(10, True, "missing"), (50, True, "known"), (50, False, "twice")]
)
def test_a_producers_retry_is_told(judge, ms, is_idempotent, key):
    options = {"client-kafka": {"idempotence": is_idempotent}}
    told = story(judge, "kafka", "request c1 produce x", ms, "crash n1", **KAFKA, options=options)
    assert f"kafka.retry.{key}" in told


def test_kafka_cannot_drop_a_follower_without_zookeeper(judge):
    assert "kafka.blocked" in story(judge, "kafka", "crash n4", "crash n3", **KAFKA)


def test_a_decision_that_is_resent_in_vain_does_not_follow_the_next_transfer(judge):
    first = ("drop every Commit n1 -> n4", "request c1 transfer 1", 500, "crash n2", "crash n3", 500)
    told = story(judge, "2pc", *first, "request c1 transfer 1", nodes=4)
    assert "commit.commit.stored" not in told


def test_a_deleted_entry_that_was_retried_is_said_to_be_sent_again(judge):
    told = story(judge, "raft", "partition n1 n2 | n3 n4 n5", "request c1 put x 8 at n1", 3000, "heal")
    assert told["answer.replaced"]["isResent"]


def test_a_heal_says_that_it_completes_an_earlier_transfer(judge):
    first = ("drop every Commit n1 -> n3", "request c1 transfer 1", 200, "partition n3 | n1 n2")
    told = story(judge, "2pc", *first, "request c1 transfer 1", 2000, "heal", nodes=3)
    assert list(told)[:2] == ["ask.heal", "commit.about"]


def test_a_crash_is_not_credited_with_an_earlier_abort(judge):
    first = ("drop every Abort n1 -> n3", "tell n2 refuse", "request c1 transfer 1", 500)
    assert "commit.learned.aborted" not in story(judge, "2pc", *first, "crash n3", nodes=3)


def test_a_read_at_the_old_leader_says_why_it_gets_no_answer(judge):
    told = story(judge, "raft", "partition n1 n2 | n3 n4 n5", 1000, "request c1 get x at n1")
    assert "old-leader.leads" in told


def test_a_vote_that_a_later_term_has_overtaken_is_not_called_split(judge):
    timeouts = "; ".join(f"timeout {node} election" for node in ("n2", "n2", "n3", "n4"))
    told = story(judge, "raft", f"crash n1; {timeouts}")
    assert "raft.split" not in told
    assert "elected.raft" in told
