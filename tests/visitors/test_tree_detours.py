"""Detours from lessons under ZooKeeper's tree."""

from app.sim.config import read_config
from tests.rooms.people import make_room
from tests.visitors.tree import button, story
from tests.visitors.try_it import try_it
from tests.visitors.visitors import Visitor


def playing(browser, lesson, step, share=1):
    visitor = try_it(browser, lesson, step, "tree", share)
    visitor.look(control=("time.toggle", None))
    visitor.look_for(0.2)
    return visitor


def crash_of_c1(browser, lesson, step):
    return story(playing(browser, lesson, step), ("node.click", "c1"))


def test_no_notification_crosses_a_cut(browser):
    visitor = try_it(browser, "zk-config", "subscribe", "tree")
    visitor.look(control=("node.partition", "c2"))
    visitor.look_for(1)
    assert "notified.lost" in story(visitor, button("change"))


def test_abandoned_sessions_have_no_name_and_no_listener(browser):
    told = crash_of_c1(browser, "zk-lock", "readers")
    assert told.count("expired.") == told.count("expired.several") == 1
    assert "notified" not in told


def test_a_program_that_awaits_a_deletion_is_not_said_to_await_a_creation(browser):
    assert "watches.absent" not in crash_of_c1(browser, "zk-barrier", "third")


def test_a_planned_departure_does_not_pass_for_the_result_of_a_crash(browser):
    assert "left" in crash_of_c1(browser, "zk-servers", "back").split()


def test_a_program_that_finds_a_member_gone_does_not_await_it(browser):
    visitor = playing(browser, "zk-barrier", "again")
    assert "watches.absent" not in story(visitor, ("node.partition", "c2"))


def test_a_cut_says_that_the_leader_has_lost_its_majority(browser):
    visitor = playing(browser, "zk-config", "change")
    assert story(visitor, ("node.partition", "n3")).startswith("cut.leader ")


def test_a_waiting_write_fails_with_its_session(browser):
    visitor = playing(browser, "zk-config", "change")
    story(visitor, ("node.partition", "c1"))
    story(visitor, button("change"))
    assert story(visitor, ("network.heal", None)).endswith("learns lost.unsent")


def test_a_notified_client_without_a_program_is_said_to_have_none(browser):
    assert crash_of_c1(browser, "zk-purpose", "second").endswith("notified.deleted inactive")


def test_a_crashed_client_reads_nothing_and_its_rival_does_not_retry(browser):
    visitor = playing(browser, "zk-oversold", "first", share=0.02)
    assert story(visitor, ("node.click", "till1")) == "silent.crashed expired inactive"


def test_a_watch_does_not_seem_to_fire_twice(browser):
    assert "created.ephemeral notified.anew lock.plain" in crash_of_c1(browser, "zk-lock", "all-watch")


def test_a_barrier_is_said_to_count_a_crashed_member(browser):
    visitor = playing(browser, "zk-barrier", "third", share=0.3)
    visitor.look(control=("node.click", "c1"))
    assert visitor.look_until(lambda: visitor.page.beat == "beat.tree.barrier.ghost", 40), visitor.said
    assert visitor.untrue == {}


def test_a_restart_is_not_told_in_the_words_of_another_protocol(browser):
    """Restarts that are some time apart, as with real clients, share a later sentence."""
    script = [{"at": "1s", "do": ["crash n1", "crash n2"]}, {"at": "3020ms", "do": ["restart n2"]}]
    room = make_room(read_config({"services": ["raft", "zookeeper"], "clients": 1, "script": script}))
    room.tree.current.timeline.advance(3_000_000)
    room.tree.current.playing = False
    visitor = Visitor(room, browser, "zookeeper&picture=tree", speed="double", led=True)
    assert visitor.look_until(lambda: any("tree-" in name for name in visitor.page.names.values()), 2000)
    visitor.look(control=("node.restart", "n1"))
    visitor.look(control=("time.toggle", None))
    visitor.look_for(10)
    assert any(said.startswith("n1 restarts") for said in visitor.said), visitor.said
    assert not any(" term " in said for said in visitor.said)
