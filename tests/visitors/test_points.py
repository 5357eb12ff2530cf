"""Each story makes its point, passes over nothing that a later beat rests on, and tells nothing late."""

from __future__ import annotations

import pytest

from app.sim.config import ClusterConfig
from tests.rooms.people import make_room
from tests.sweeping import sampled
from tests.visitors.inviting import enter, settled_visitor
from tests.visitors.visitors import Browser, Visitor
from tests.visitors.walk import possible, press
from tests.visitors.watching import arrive, stop_time, watch_until

LONGEST_SECONDS = 27
"""From a press to its last sentence, at reading pace on the page's own clock. Two are the answer's rest."""


def told(visitor: Visitor, label: str) -> str:
    """Press a button, and return its story, which must be true."""
    possible(visitor)
    story = " ".join(press(visitor, label).said)
    assert visitor.untrue == {}
    return story


def after_fault(visitor: Visitor, action: str, node: str) -> str:
    said = len(visitor.said)
    visitor.look(control=(f"node.{action}", node))
    visitor.look_for(1)
    assert visitor.look_until(lambda: bool(visitor.page.conclusion), 60)
    assert visitor.untrue == {}
    return " ".join(visitor.said[said:])


def assert_in_order(story: str, *parts: str) -> None:
    rest = story
    for part in parts:
        assert part in rest, story
        rest = rest[rest.index(part) + len(part) :]


POINTS = {
    "raft": {
        "Write a value": ["only if the previous one matches"],
        "Crash the leader": ["compare last entries", "once per term"],
    },
    "zookeeper": {
        "Create a znode": ["/hello#N.", "zxid 1.7", "PROPOSAL", "ACK", "COMMIT", "/hello#1 was created"],
        "Crash the leader": ["equal epochs and zxids", "larger myid", "epoch 2, and rejects"],
    },
    "paxos": {
        "Propose in a new instance": ["Phase 1", "Phase 2"],
        "Try to change it": [
            "Phase 1",
            "every majority",
            "propose blue, the reported value",
            "blue is chosen",
        ],
    },
    "multi-paxos": {
        "Write a value": ["skips phase 1"],
        "Crash the leader": ["Phase 1", "propose again", "is the new leader"],
    },
    "2pc": {
        "Transfer 1000": ["writes its vote to disk", "writes the commit decision to disk"],
        "Crash the coordinator after the votes": ["cannot decide alone", "certain to stay blocked"],
    },
    "3pc": {
        "Transfer 1000": ["an extra round"],
        "Crash the coordinator after the votes": ["safe here", "certain to abort", "instead of blocking"],
    },
    "quorum": {
        "Write a value": ["W = 2"],
        "Read it": ["R + W > N (2+2>3)", "overlaps the last confirmed write (W=2) at n"],
    },
}


@pytest.mark.parametrize("service", sampled(list(POINTS), ["raft", "paxos", "quorum"]))
def test_the_ordinary_story_of_a_button_makes_its_point(browser: Browser, service: str) -> None:
    visitor = Visitor(enter(service), browser, service)
    visitor.look_for(12)
    for label, parts in POINTS[service].items():
        possible(visitor)
        pressed = press(visitor, label)
        assert_in_order(" ".join(pressed.said), *parts)
        assert 3 <= len(pressed.said) <= (7 if service == "3pc" else 6), pressed.said  # 3PC has a round more
        assert pressed.seconds <= LONGEST_SECONDS, str(pressed)
    assert visitor.untrue == {}


def test_a_failed_check_of_the_entry_before_is_told_with_its_repair(browser: Browser) -> None:
    visitor = settled_visitor(browser, "raft", 1)
    first = press(visitor, "Crash the leader").commands[0].split()[1]
    told(visitor, "Crash one more")
    story = after_fault(visitor, "restart", first)
    assert_in_order(story, "lacks the previous entry", "backs up", "receives the missing updates")


def test_a_server_that_has_missed_nothing_is_not_said_to_get_it(browser: Browser) -> None:
    visitor = settled_visitor(browser, "raft", 1)
    crashed = [press(visitor, label).commands[0] for label in ("Crash the leader", *["Crash one more"] * 2)]
    assert "missing updates" not in after_fault(visitor, "restart", crashed[-1].split()[1])


def test_votes_that_split_in_several_terms_are_told_from_the_first(browser: Browser) -> None:
    visitor = settled_visitor(browser, "raft", 13)
    told(visitor, "Crash the leader")
    visitor.look_for(0.7)  # until its heartbeats have landed
    assert_in_order(told(visitor, "Crash one more"), "vote is split", "splits again in term 5", "in term 6")


def test_an_answer_is_told_when_it_arrives_and_not_after_the_election(browser: Browser) -> None:
    visitor = Visitor(enter("zookeeper"), browser, "zookeeper")
    visitor.look_for(12)
    visitor.look("Create a znode")
    watch_until(visitor, "zookeeper.commits")
    visitor.look_for(1)
    assert_in_order(after_fault(visitor, "crash", "n5"), "was created", "elects n4, and n4 has")


def test_an_attempt_at_a_crashed_server_fails(browser: Browser) -> None:
    visitor = Visitor(enter("zookeeper"), browser, "zookeeper")
    visitor.look_for(12)
    after_fault(visitor, "crash", "n1")
    assert_in_order(told(visitor, "Create a znode"), "tries n1 but cannot connect", "asks n2")


def test_a_restart_is_not_told_with_a_proposal_that_nobody_has_asked_for(browser: Browser) -> None:
    visitor = Visitor(enter("zookeeper"), browser, "zookeeper")
    visitor.look_for(12)
    told(visitor, "Create a znode")
    visitor.room.command("tell c1 run lock /lock 120 on zookeeper", None)
    visitor.look_until(lambda: visitor.page.beat.endswith("asks.unlock"), 60)
    told(visitor, "Crash the leader")
    assert "PROPOSAL" not in told(visitor, "Restart n5")


def test_a_bystander_that_catches_up_does_not_make_an_instance_new(browser: Browser) -> None:
    visitor = Visitor(enter("paxos"), browser, "paxos")
    visitor.look_for(12)
    for label in (
        "Propose in a new instance",
        "Cut the network",
        "Propose in a new instance",
        "Heal the network",
    ):
        told(visitor, label)
        visitor.look_for(12)
    story = told(visitor, "Try to change it")
    assert "must propose" in story
    assert "new Paxos instance" not in story


def test_an_acceptance_is_told_before_a_promise_reports_it(browser: Browser) -> None:
    config = ClusterConfig.model_validate(
        {"services": ["paxos"], "seed": 6, "network": {"delay": "1ms..80ms"}}
    )
    visitor = Visitor(make_room(config), browser, "paxos")
    visitor.look_for(1)
    assert_in_order(told(visitor, "Let two propose"), "accepts it", "reports", "must propose")


def test_a_press_that_has_to_wait_says_why_the_picture_has_jumped(browser: Browser) -> None:
    visitor = arrive(browser, "3pc")
    visitor.look("Transfer 1000")
    watch_until(visitor, "commit.prepare")
    stop_time(visitor)
    visitor.look("Cut the network during preCommit")
    assert visitor.look_until(lambda: bool(visitor.page.notices), patience=3)
    assert visitor.page.notices == ["Skipped ahead: what was under way had to finish first."]


def test_the_answer_to_the_last_create_is_not_the_result_of_the_next(browser: Browser) -> None:
    visitor = arrive(browser, "zookeeper")
    visitor.look("Create a znode")
    watch_until(visitor, "zookeeper.commits")
    assert_in_order(told(visitor, "Create a znode"), "PROPOSAL", "/hello#2 was created")


def test_a_read_that_need_not_meet_the_write_says_so(browser: Browser) -> None:
    visitor = arrive(browser, "quorum")
    visitor.look(control=("board.play", {"verb": "step", "name": "r", "by": -1}))
    visitor.look_for(1)
    told(visitor, "Write a value")
    assert "R + W ≤ N" in told(visitor, "Read it")
