"""The large buttons make one request at a time, while faults come at the moment shown."""

import pytest

from tests.judge.runs import LIVE
from tests.sweeping import sampled
from tests.visitors.settling import interrupt, live, request
from tests.visitors.watching import stop_time


def has_queued(it):
    return any(rule == "queued" for event in it.line.events(1, it.line.head) for rule, _ in event.why)


@pytest.mark.parametrize("service", sampled(LIVE, ["raft", "zookeeper"]))
def test_a_further_request_first_shows_the_open_result(browser, service):
    it = live(browser, service)
    it.do(request(it))
    alone = it.beats
    it.begin(request(it))
    it.do(request(it))
    assert it.beats == [alone[-1], *alone]
    assert not has_queued(it)
    assert it.visitor.untrue == {}


def test_presses_that_are_quicker_than_the_room_take_turns(browser):
    it = live(browser, "raft")
    for _ in range(3):
        it.visitor._draw(heard=[], press="Write a value", ms=0)
    it.visitor.look_for(1)
    it.watch()
    assert len(set(it.visitor.given)) == 3
    assert not has_queued(it)


def test_a_request_overlaps_while_time_is_stopped(browser):
    it = live(browser, "raft")
    interrupt(it, "beat.copies")
    stop_time(it.visitor)
    it.do("write")
    assert it.beats[:2] == ["conclusion.ask.queued", "beat.earlier.ended"]


def test_a_fault_hits_the_open_request(browser):
    it = live(browser, "raft")
    interrupt(it, "beat.copies")
    it.do("crash-leader")
    assert it.beats[-1] == "conclusion.answer.overlap"


def test_a_stuck_request_blocks_no_other(browser):
    it = live(browser, "raft")
    for name in it.servers[1:4]:
        it.do(("node.crash", name))
    it.begin("still")
    it.do("still")
    assert has_queued(it)
    assert it.beats[-1] == "conclusion.majority.down"


def test_a_lost_vote_has_its_story_in_the_live_room(browser):
    it = live(browser, "2pc")
    interrupt(it, "commit.yes")
    vote = next(m for m in it.line.view()["messages"].values() if m["type"] == "Vote")
    it.do(("message.drop", vote["id"]))
    assert it.beats == ["conclusion.ask.drop", "beat.commit.abort.silent", "conclusion.answer.missing"]


def test_a_skipped_write_is_summed_up_by_its_answer_and_not_by_its_first_attempt(browser):
    it = live(browser, "raft")
    it.do("cut")
    it.begin("still")
    it.do("still")
    assert it.beats[0] == "conclusion.committed"


@pytest.mark.parametrize("service", sampled(["raft", "multi-paxos"], 1))
def test_a_stuck_request_does_not_block_one_to_the_old_leader(browser, service):
    it = live(browser, service)
    it.do("cut")
    it.do("crash-leader")
    it.do("still")
    it.do("old-leader")
    assert it.visitor.given[-1].startswith("request c2 put y")
    assert it.beats[-1] == "conclusion.majority.cut"
    assert not has_queued(it)
    assert it.visitor.untrue == {}
