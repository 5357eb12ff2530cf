"""Side by side, a fault means the same to both protocols, and one sentence says how their results differ."""

from __future__ import annotations

import re

import pytest

from app.sim.config import ClusterConfig
from app.sim.trace import Event
from tests.rooms.people import make_room
from tests.sweeping import sampled
from tests.visitors.inviting import SETTLED
from tests.visitors.promises import LEADING
from tests.visitors.sequences import Experimenter
from tests.visitors.visitors import Browser, Visitor
from tests.visitors.walk import possible


def pair(browser: Browser, show: str, seed: int = 7) -> Visitor:
    room = make_room(ClusterConfig(services=sorted(show.split(",")), seed=seed))
    room.tree.current.timeline.advance(SETTLED)
    visitor = Visitor(room, browser, show, speed="double")
    visitor.turn_to(show.partition(",")[0])
    visitor.look_for(0.5)
    return visitor


def compared(visitor: Visitor, label: str) -> str:
    """Press a button, and return the sentence that compares what has come of it."""
    visitor.look(label)
    visitor.look_for(0.5)
    assert visitor.look_until(lambda: visitor.page.beat.startswith("comparison."), 60), visitor.said
    assert visitor.page.step
    assert visitor.page.step[0] == visitor.page.step[1]
    assert visitor.untrue == {}
    return visitor.page.caption


def trace(visitor: Visitor) -> list[Event]:
    line = visitor.room.tree.current.timeline
    return line.events(1, line.head)


@pytest.mark.parametrize("seed", sampled(range(6), 2))
def test_each_coordinator_crashes_with_all_votes_and_no_decision(browser: Browser, seed: int) -> None:
    visitor = pair(browser, "2pc,3pc", seed)
    said = compared(visitor, "Crash the coordinator after the votes")
    assert re.fullmatch("2PC blocks .*, while 3PC aborts by itself .*", said)
    events = trace(visitor)
    counted = [e.service for e in events for rule, _ in e.why if rule == "vote-counted"]
    assert sorted(counted) == ["2pc"] * 4 + ["3pc"] * 4
    assert not {e.body[1] for e in events if e.kind == "send"} & {"Commit", "PreCommit"}
    assert compared(visitor, "Restart n1") == "2PC aborts the transfer, while 3PC had aborted already."


def test_the_sides_can_change_places(browser: Browser) -> None:
    said = compared(pair(browser, "3pc,2pc"), "Crash the coordinator after the votes")
    assert re.fullmatch("3PC aborts by itself .*, while 2PC blocks .*", said)


@pytest.mark.parametrize("seed", sampled(range(4), 1))
def test_a_cut_leaves_both_leaders_in_the_minority(browser: Browser, seed: int) -> None:
    visitor = pair(browser, "raft,zab", seed)
    nodes = visitor.room.tree.current.timeline.view()["nodes"]
    leaders = {
        name
        for name, node in nodes.items()
        for side in node["services"].values()
        if side["state"].get("role") in LEADING
    }
    said = compared(visitor, "Cut the network")
    [command] = visitor.given
    minority = command.partition(" |")[0].split()[1:]
    assert len(minority) == 2
    assert leaders <= set(minority)
    assert re.match("Raft has two leaders for now, while ZAB has only|Raft elects by timers", said)


@pytest.mark.parametrize(
    ("show", "delays"), [("2pc,3pc", [2, 4]), ("raft,zab", [2, 3]), ("paxos,multi-paxos", [4, 2])]
)
def test_a_request_is_compared_by_its_message_delays(browser: Browser, show: str, delays: list[int]) -> None:
    visitor = pair(browser, show)
    for _ in range(2):  # the second time, Paxos begins another instance without a client
        said = compared(visitor, "Send to both")
        assert [int(n) for n in re.findall(r"takes (\d)", said)] == delays, said
        assert ("ZAB takes 3, because the answering follower" in said) == (show == "raft,zab"), said


def test_the_buttons_do_not_depend_on_the_side_in_focus(browser: Browser) -> None:
    visitor = pair(browser, "paxos,multi-paxos")
    for side in ("paxos", "multi-paxos"):
        visitor.turn_to(side)
        assert list(possible(visitor)) == ["Send to both", "Cut the network", "Crash the leader"]


def test_a_write_is_called_stuck_only_after_its_last_attempt(browser: Browser) -> None:
    visitor = pair(browser, "zookeeper,raft")
    visitor.look("Crash the leader")
    visitor.look_for(0.5)
    assert visitor.look_until(lambda: visitor.page.is_over, 60)
    visitor.look("Send to both")
    visitor.look_for(0.5)
    it = Experimenter(visitor)
    it.do("cut")
    assert it.beats[it.beats.index("conclusion.no-service") + 1] == "conclusion.majority.cut"


def test_two_elections_are_compared_by_their_mechanisms(browser: Browser) -> None:
    said = compared(pair(browser, "raft,zab"), "Crash the leader")
    assert re.fullmatch("Raft elects by timers .*, while ZAB elects by the newest history.*", said)


def test_a_request_is_compared_once_it_has_left_the_old_leader(browser: Browser) -> None:
    visitor = pair(browser, "raft,zab")
    for label in ("Send to both", "Cut the network", "Send to both"):
        said = compared(visitor, label)
    assert said == "This run shows no difference: each succeeds once a majority has agreed."
