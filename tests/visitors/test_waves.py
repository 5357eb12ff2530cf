"""Messages fly through their sentence and land. They park for whoever steps or pauses."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import product
from typing import Any

import pytest

from tests.sweeping import sampled
from tests.visitors.arranger import Arranger, asking
from tests.visitors.inviting import enter
from tests.visitors.sequences import Experimenter
from tests.visitors.visitors import FRAME, Browser, Visitor, browsing
from tests.visitors.watching import arrive, watch_until

SERVICES = ("2pc", "3pc", "paxos", "multi-paxos", "raft", "zookeeper")
PICTURES = [*product([(1366, 472), (960, 472), (390, 484)], ["ring", "lined"])]
ROUTINE = {"Ping", "Pong", "Heartbeat", "HeartbeatReply"}
NEW_SESSION = {"Connect", "Connected"}
"""The sentence about a request also stands for these."""


def settled(browser: Browser, service: str, speed: str = "read") -> Experimenter:
    visitor = arrive(browser, service, enter(service), speed="double")
    visitor.look_for(8)
    return Experimenter(arrive(browser, service, visitor.room, speed=speed))


def request(it: Experimenter) -> None:
    it.begin(next(iter(it.visitor.page.names.values())))


def film(browser: Browser, visitor: Visitor) -> list[dict[str, Any]]:
    """Every frame up to the story's end."""
    frames = []
    while not visitor.page.is_over:
        assert len(frames) * FRAME < 60, visitor.said
        frames.append(browser.draw(ask="air") | {"beat": visitor.page.beat})
        visitor.look()
    return frames


def rests(browser: Browser, it: Experimenter) -> Iterator[None]:
    """Step through a story, and yield wherever it waits before its end."""
    visitor = it.visitor
    while True:
        assert visitor.look_until(lambda: visitor.page.is_over or visitor.page.waits, 30)
        if visitor.page.is_over:
            return
        yield
        it.begin(("story.go", None))


def parked(browser: Browser) -> list[dict[str, Any]]:
    return [it for it in browser.draw(ask="air")["flights"] if it["state"] == "parked" and it["isOpen"]]


@pytest.mark.parametrize(
    ("service", "is_fault"), sampled([*product(SERVICES, [False]), *product(SERVICES[3:], [True])], 1)
)
def test_step_stops_on_every_kind_of_message_that_changes_a_server(browser, service, is_fault):
    it = settled(browser, service, "wait")
    visitor, head = it.visitor, it.line.head
    it.begin("crash-leader") if is_fault else request(it)
    touchable, last = set(), 0
    for _ in rests(browser, it):
        touchable |= {flight["type"] for flight in parked(browser)}
        last = visitor.page.shown
    events = it.line.events(head + 1, min(last, it.line.head))
    delivered = {e.body[2] for e in events if e.kind == "deliver" and e.service.endswith(service) and e.why}
    heartbeats = {"AppendEntries", "AppendEntriesReply"} if is_fault else set()
    assert delivered
    assert delivered - ROUTINE - NEW_SESSION - heartbeats - touchable == set()
    assert visitor.untrue == {}


def test_an_entry_flies_from_shelf_to_shelf_and_the_picture_rests_on_the_result(browser):
    it = settled(browser, "raft")
    leader, *followers = it.servers
    request(it)
    frames = [frame for frame in film(browser, it.visitor) if frame["beat"] == "beat.copies"]
    entries = [[one for one in frame["flights"] if one["type"] == "AppendEntries"] for frame in frames]
    ways = {tuple(one["ends"]) for some in entries for one in some if one["look"] == "entry"}
    [key] = {start.split()[1] for start, _ in ways}
    assert ways == {(f"{leader} {key}", f"{name} {key}") for name in followers}
    flying = [some for some in entries if any(one["state"] == "flying" for one in some)]
    assert 1.2 <= len(flying) * FRAME <= 1.6
    resting = [frame for frame in frames if frame["state"] == "resting"]
    assert {one["state"] for frame in resting for one in frame["flights"]} == {"arrived"}


@pytest.mark.parametrize(
    ("service", "button"), sampled([("raft", "crash-leader"), ("paxos", "duel"), ("2pc", "transfer")], 2)
)
def test_pause_never_takes_the_picture_back(browser, service, button):
    it = settled(browser, service)
    visitor = it.visitor
    it.begin(button)
    while not visitor.page.is_over:
        shown = visitor.page.shown
        it.begin(("time.stop", None))
        assert visitor.page.shown >= shown, visitor.page.caption
        it.begin(("time.go", None))
        visitor.look_for(0.6)
        assert visitor.seconds < 90


def test_back_in_a_pause_parks_the_messages_of_the_sentence_again_and_they_can_be_lost(browser):
    it = Arranger(browser, "raft")
    it.visitor = visitor = arrive(browser, "raft")
    leader, *followers = it.servers
    request(it)
    watch_until(visitor, "beat.copies")
    visitor.look_until(lambda: browser.draw(ask="air")["state"] == "resting")
    assert parked(browser) == []
    it.run("time.stop")
    it.run("story.back")
    assert visitor.page.beat == "beat.copies"
    assert sorted(one["dst"] for one in parked(browser)) == sorted(followers)
    it.lose("AppendEntries", *followers)
    assert {one["fate"] for one in parked(browser)} == {"drop"}
    it.run("node.click", leader)
    it.run("time.go")
    crosses = [one for one in browser.draw(ask="air")["flights"] if one["state"] == "lost"]
    assert sorted(one["dst"] for one in crosses) == sorted(followers)
    it.watch()
    assert "x=8 was certain to be lost" in visitor.said[-1]


@pytest.mark.parametrize("speed", sampled(["read", "wait"], ["wait"]))
def test_a_follower_sees_the_messages_where_the_driver_does(browser, speed):
    driver = arrive(browser, "raft", speed=speed)
    with browsing() as other:
        follower = Visitor(driver.room, other, "raft", drives=False)

        def look_both(times: int) -> None:
            for _ in range(times):
                driver.look()
                follower.look()

        look_both(20)
        request(Experimenter(driver))
        look_both(20)
        if speed == "read":
            driver.look(control=("time.stop", None))
            look_both(5)
        assert parked(browser)
        assert (follower.page.time, parked(other)) == (driver.page.time, parked(browser))


def test_a_message_across_a_cut_ends_at_the_wall(browser):
    it = asking(browser, "3pc", "PreCommit")
    it.run("network.partition", [["n1", "n2"], ["n3", "n4", "n5"]])
    it.run("time.go")
    lost = [one for one in browser.draw(ask="air")["flights"] if one["state"] == "lost"]
    assert {(one["dst"], one["ends"][1]) for one in lost} == {(name, "wall") for name in ("n3", "n4", "n5")}


def test_stopping_time_moves_no_parked_message(browser):
    it = settled(browser, "raft", "wait")
    request(it)
    for _ in rests(browser, it):
        if it.visitor.page.beat == "beat.copies":
            break
    waiting = parked(browser)
    assert [one["look"] for one in waiting] == ["entry"] * 4
    it.begin(("time.stop", None))
    assert browser.draw(ask="air")["state"] == "arranging"
    assert [one for one in parked(browser) if one["look"] == "entry"] == waiting


def test_reduced_motion_shows_only_endings(browser):
    it = settled(browser, "raft")
    browser.draw(ask="reduceMotion")
    request(it)
    states = {one["state"] for frame in film(browser, it.visitor) for one in frame["flights"]}
    assert "arrived" in states
    assert "flying" not in states


@pytest.mark.parametrize("service", sampled(SERVICES, ["paxos"]))
def test_resting_messages_and_their_words_cover_no_text(browser, service):
    it = settled(browser, service, "wait")
    frames = []
    for action in (None, ("node.crash", it.servers[0])):
        it.begin(action) if action else request(it)
        for _ in rests(browser, it):
            frames += [browser.draw(ask="air", size=size, picture=picture) for size, picture in PICTURES]
    assert any(frame["words"] for frame in frames)
    assert {fault for frame in frames for fault in frame["faults"]} == set()
