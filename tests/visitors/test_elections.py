"""The fact that decides an election gets a beat: who has the write, or the race of the timers."""

import pytest

from tests.sweeping import sampled
from tests.visitors.settling import after, check, live
from tests.visitors.watching import watch_until


def interrupt_write(it):
    old, *followers = it.servers
    it.do("interrupt-write")
    assert it.servers[0] != max(followers), it.visitor.said
    steps = it.beats[it.beats.index("beat.arranged") + 1 :][:2]
    assert steps == ["beat.zab.better.zxid", "beat.elects.holder"], it.beats
    assert it.beats[-1] in ("conclusion.answer.overlap", "conclusion.answer.race.kept"), it.beats
    state = it.line.view()["nodes"][old]["services"][it.visitor.service]["state"]
    assert state["log"][-1]["command"].get("body", {"txn": "create"})["txn"] == "create"
    assert not it.line.view()["network"]["rules"]


ROOMS = [(service, nodes, seed) for service in ("zookeeper", "zab") for nodes in (3, 5) for seed in range(4)]


@pytest.mark.parametrize(("service", "nodes", "seed"), sampled(ROOMS, [("zookeeper", 3, 0), ("zab", 5, 0)]))
def test_the_zxid_beats_a_higher_id_whoever_leads(browser, service, nodes, seed):
    it = after(browser, service, [], nodes=nodes, clients=1, seed=seed)
    for _ in range(3):
        interrupt_write(it)
        it.do("restart")
    check(it)


def test_the_live_room_has_that_button(browser):
    it = live(browser, "zookeeper")
    interrupt_write(it)
    check(it)


@pytest.mark.parametrize(
    ("fault", "beat"),
    sampled(
        [("crash-leader", "beat.copies"), ("cut", "beat.copies"), ("crash-leader", "conclusion.committed")], 1
    ),
)
def test_an_election_is_brief_when_the_leader_is_hit_in_mid_write(browser, fault, beat):
    it = live(browser, "raft")
    it.begin("write")
    watch_until(it.visitor, beat)
    it.do(fault)
    steps = [key for key in it.beats if key.startswith(("beat.raft.", "beat.elects."))]
    asks, election, *_ = [key for key in steps if key != "beat.raft.split"]
    assert asks.startswith("beat.raft.asks"), it.beats
    assert election.startswith("beat.elects."), it.beats
    check(it)


def test_an_opening_that_shows_the_race_needs_no_second_one(browser):
    it = live(browser, "raft")
    it.do("crash-leader")
    assert "beat.raft.race" not in it.beats
