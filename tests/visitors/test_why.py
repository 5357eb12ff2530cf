"""*Why?* tells the story that made a crown, an entry or a lock, and returns to the present."""

from __future__ import annotations

import pytest

from app.sim.config import ClusterConfig
from tests.rooms.people import make_room
from tests.sweeping import sampled
from tests.visitors.visitors import Browser, Visitor
from tests.visitors.walk import possible, press
from tests.visitors.watching import arrive, line_of


def ask_why(visitor: Visitor, browser: Browser, kind: str, node: str) -> list[str]:
    """Return the sentences of the answer."""
    visitor.look_for(6)
    present, said, journal = visitor.page.time, len(visitor.said), list(line_of(visitor).journal)
    browser.draw(ask="why", kind=kind, node=node)
    assert visitor.look_until(lambda: visitor.page.time < present, patience=3)
    answer = []
    while visitor.page.looks_back:
        answer = visitor.said[said:]
        visitor.look()
        assert visitor.seconds < 200
    visitor.look_for(0.5)
    assert visitor.page.time >= present
    assert (line_of(visitor).journal, len(list(visitor.room.tree))) == (journal, 1)
    return answer


@pytest.mark.parametrize("service", sampled(["raft", "multi-paxos", "zookeeper"], ["multi-paxos"]))
def test_a_crown_is_explained_by_its_election_whatever_came_later(browser: Browser, service: str) -> None:
    visitor = arrive(browser, service)
    crash = press(visitor, "Crash the leader")
    old, new = crash.commands[0].split()[1], crash.conclusion[0]["params"]["leader"]
    press(visitor, next(iter(possible(visitor))))
    press(visitor, f"Restart {old}")
    first, *rest = ask_why(visitor, browser, "crown", new)
    assert f"{old} crashes" in first
    # After a split vote, the room saves time by leaving out the votes. The explanation has them.
    assert [it for it in rest if "also requests votes" not in it] == crash.said[1:]


@pytest.mark.parametrize(
    ("service", "label", "last"),
    sampled(
        [
            ("raft", "Write a value", "It is committed"),
            ("multi-paxos", "Write a value", "It is chosen"),
            ("zookeeper", "Create a znode", "COMMIT"),
        ],
        1,
    ),
)
def test_an_entry_is_explained_by_its_own_write(
    browser: Browser, service: str, label: str, last: str
) -> None:
    visitor = arrive(browser, service)
    press(visitor, label)
    written = press(visitor, label).said
    answer = ask_why(visitor, browser, "entry", "n3")
    assert last in answer[-1]
    assert len(answer) >= 3
    assert set(answer) <= set(written)


def test_an_entry_of_the_old_leader_is_not_called_committed(browser: Browser) -> None:
    visitor = arrive(browser, "raft")
    press(visitor, "Cut the network")
    assert "Write to the old leader" in possible(visitor)
    old = press(visitor, "Write to the old leader").conclusion[0]["params"]["old"]
    assert "hasn’t been told that it is committed" in ask_why(visitor, browser, "entry", old)[-1]


def test_an_empty_entry_is_explained_by_the_election(browser: Browser) -> None:
    visitor = arrive(browser, "raft")
    leader = press(visitor, "Crash the leader").conclusion[0]["params"]["leader"]
    *_, elected, last = ask_why(visitor, browser, "entry", leader)
    assert "is the new leader" in elected
    assert "empty entry" in last


def test_a_lock_is_explained_by_the_vote_and_the_crash(browser: Browser) -> None:
    visitor = arrive(browser, "2pc")
    press(visitor, "Transfer 1000")
    blocked = press(visitor, "Crash the coordinator after the votes").said
    *story, last = ask_why(visitor, browser, "lock", "n2")
    assert story[:4] == blocked[:4]
    assert last.startswith("n2 has voted yes")


def test_what_the_trace_has_forgotten_is_not_invented(browser: Browser) -> None:
    room = make_room(ClusterConfig(seed=7), max_events=2000)
    line = room.tree.current.timeline
    line.advance(20_000_000)
    nodes = line.view()["nodes"]
    [leader] = [n for n in room.config.nodes if nodes[n]["services"]["raft"]["state"]["role"] == "leader"]
    visitor = Visitor(room, browser, "raft")
    visitor.look_for(1)
    browser.draw(ask="why", kind="crown", node=leader)
    visitor.look_until(lambda: bool(visitor.page.notices), patience=2)
    assert visitor.page.notices == ["The events that led to this are no longer in the trace."]
