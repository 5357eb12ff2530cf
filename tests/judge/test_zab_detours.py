"""Detours from the lessons on ZAB and ZooKeeper name a cause that the picture does not show."""

import pytest

from tests.judge.aftermath import keys_in, story
from tests.judge.detours import Detour

pytestmark = pytest.mark.ci


@pytest.mark.parametrize(
    ("detour", "key"),
    [
        (Detour("zab-survive", "two-copies", "end", "heal"), "zab.gaps"),
        (Detour("zab-recovery", "half", "end", "heal"), "zab.gaps"),
        (Detour("zab-recovery", "lonely", "end", "crash n1"), "no-leader.zab"),
        (Detour("zk-roles", "observers", "end", "crash n3"), "zookeeper.expires"),
        (Detour("zk-hdfs", "two", "end", "crash n1"), "hdfs.no-failover.controller"),
        (Detour("zk-hdfs", "two", "end", "cut n1 -- n2"), "hdfs.no-failover.controller"),
        (Detour("zab-broadcast", "request", "end", "crash n1"), "answer.leader"),
    ],
    ids=str,
)
def test_the_cause_is_told(judge, detour, key):
    assert key in keys_in(judge.judge(detour))


def test_followers_whose_connections_have_lost_a_message_have_not_caught_up(judge):
    told = story(judge, "zab", "900; partition n4 | n1 n2 n3; 80; heal")
    assert "zab.gaps" in told
    assert "rejoined" not in told


def test_a_repair_that_comes_too_late_is_not_why_the_leader_steps_down(judge):
    assert "zab.deserted" in story(judge, "zab", "900; pause n4; 2000; resume n4")
