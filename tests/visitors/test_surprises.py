"""What a press leads to besides its own result is said, and is not counted as its cost."""

from __future__ import annotations

import json
from itertools import product

import pytest

from tests.sweeping import sampled
from tests.visitors.inviting import SETTLED
from tests.visitors.rooms import live_room, room_that_retries
from tests.visitors.visitors import Browser, Visitor
from tests.visitors.walk import press

OPEN = {"perms": 31, "scheme": "world", "id": "anyone"}
CREATE = json.dumps({"op": "create", "path": "/a", "data": "", "acl": [OPEN], "flags": 2})
REQUESTS = {
    "raft": ("request c1 put x 1 on raft", ["8", "2", "5"]),
    "multi-paxos": ("request c1 put x 1 on multi-paxos", ["8", "2", "5"]),
    "zookeeper": (f"tell c1 ask '{CREATE}' on zookeeper", ["12", "3", "5"]),
    "2pc": ("request c1 transfer 1 on 2pc", ["16", "2", "9"]),
}


def arrive(browser: Browser, service: str) -> Visitor:
    room = live_room()
    room.tree.current.timeline.advance(SETTLED)
    return Visitor(room, browser, service)


@pytest.mark.parametrize(("service", "rounds"), sampled([("zookeeper", 2), *product(REQUESTS, [8])], 1))
def test_a_write_costs_the_same_whatever_else_is_under_way(browser, service, rounds):
    """It may open a session, wait behind another, overtake a ping, or be overtaken by a heartbeat."""
    command, cost = REQUESTS[service]
    visitor = arrive(browser, service)
    line = visitor.room.tree.current.timeline
    for _ in range(rounds):
        heads = []
        for _ in range(2):
            heads.append(line.head)
            visitor.room.command(command, None)
            visitor.look_for(0.3)
        end = line.time + 500_000
        while visitor.page.time < end:
            visitor.look()
        assert [browser.draw(ask="cost", after=head) for head in heads] == [[*cost, "none"]] * 2


def test_a_write_that_timers_had_to_repeat_has_only_a_least_cost(browser: Browser) -> None:
    visitor = arrive(browser, "2pc")
    head = visitor.room.tree.current.timeline.head
    for command in ("crash n3", "request c1 transfer 1 on 2pc"):
        visitor.room.command(command, None)
    assert visitor.look_until(lambda: browser.draw(ask="cost", after=head)[0].startswith("≥"), patience=60)


@pytest.mark.parametrize(("service", "commits"), [("2pc", False), ("3pc", True)])
def test_after_a_restart_no_retry_commits_untold(browser: Browser, service: str, commits: bool) -> None:
    """In this run of 2PC, the retry meets the locks of the blocked transfer, and is aborted with it."""
    visitor = Visitor(room_that_retries(), browser, service)
    visitor.look_for(1)
    visitor.look_for(0.4)
    press(visitor, "Crash the coordinator after the votes")
    assert visitor.look_until(lambda: visitor.page.is_over, patience=5)
    line = visitor.room.tree.current.timeline
    head = line.head
    press(visitor, "Restart n1")
    assert visitor.look_until(lambda: visitor.page.beat == "beat.commit.retry", patience=50) == commits
    visitor.look_for(20)
    rules = {rule for e in line.events(head, line.head) if e.service == service for rule, _ in e.why}
    assert ("commit" in rules) == commits


def test_acting_in_the_past_says_where_the_old_future_is(browser: Browser) -> None:
    visitor = arrive(browser, "raft")
    visitor.look_for(0.5)
    assert press(visitor, "Write a value").notices == []
    visitor.look(control=("time.ruleBack", None))
    visitor.look_for(0.5)
    visitor.look("Write a value")
    assert visitor.look_until(lambda: "“Branch 2 of 2”" in "".join(visitor.page.notices), patience=2)


@pytest.mark.parametrize(("service", "result"), [("2pc", "blocked"), ("3pc", "aborts without n1")])
def test_a_crash_that_hits_an_earlier_transfer_is_told_of_that_one(
    browser: Browser, monkeypatch: pytest.MonkeyPatch, service: str, result: str
) -> None:
    visitor = arrive(browser, service)
    visitor.look_for(0.4)
    room, ask = visitor.room, visitor.room.ask

    def overtaken(viewer, request):
        if "before save" in getattr(request, "text", ""):
            room.command(f"request c1 transfer 1 on {service}", None)
        return ask(viewer, request)

    monkeypatch.setattr(room, "ask", overtaken)
    caption = press(visitor, "Crash the coordinator after the votes").caption
    assert result in caption.lower()


def test_a_split_decision_is_never_said_to_take_effect_everywhere(browser: Browser) -> None:
    visitor = arrive(browser, "3pc")
    visitor.look_for(0.4)
    visitor.room.command("drop every PreCommit n1 -> n3", None)
    visitor.room.command("drop every DoCommit * -> n3", None)
    assert "commit.mixed" in str(press(visitor, "Transfer 1000").conclusion)
    visitor.room.command("partition n1 n2 n4 n5 | n3", None)
    visitor.look_for(5)
    assert "commit.mixed" in str(press(visitor, "Heal the network").conclusion)
