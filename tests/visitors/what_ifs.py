"""The usual "what if": a write reaches only some servers, and its sender crashes."""

from __future__ import annotations

from dataclasses import dataclass

from tests.visitors.arranger import Arranger
from tests.visitors.visitors import Browser, Visitor

CARRIERS = {"raft": "AppendEntries", "zab": "Proposal", "multi-paxos": "Accept", "paxos": "Accept"}
"""The message that carries a write, by protocol."""
OPENING = "beat.arranged"
PATIENCE_SECONDS = 90


@dataclass
class Story:
    """What a visitor has seen after one press."""

    seconds: float
    """From the press until the last sentence stands over its picture."""
    beats: list[str]
    said: list[str]


def arranged(browser: Browser, service: str, reached: int, room_seconds: float = 0) -> Arranger:
    """Mark a write so that it reaches that many other servers, and its sender so that it crashes."""
    it = Arranger(browser, service)
    it.visitor.look_for(room_seconds)
    it.begin(next(iter(it.visitor.page.names.values())))
    it.stop_at(CARRIERS[service])
    wave = [m for m in it.ask("touchable") if m["type"] == CARRIERS[service]]
    sender = wave[0]["src"]
    receivers = sorted({m["dst"] for m in wave} - {sender})
    it.lose(CARRIERS[service], *receivers[reached:])
    it.run("node.click", sender)
    it.run("story.speed", "read")
    return it


def watched(visitor: Visitor, action: str) -> Story:
    """Send an arrangement off, and watch its story to the end at reading pace."""
    began, story = visitor.seconds, Story(0, [], [])

    def is_over() -> bool:
        page = visitor.page
        if page.beat and [page.caption] != story.said[-1:]:
            story.beats.append(page.beat)
            story.said.append(page.caption)
        return page.is_over

    visitor.look(control=(action, None))
    assert visitor.look_until(lambda: visitor.page.beat.startswith(OPENING), PATIENCE_SECONDS), visitor.said
    assert visitor.look_until(is_over, PATIENCE_SECONDS), visitor.said
    story.seconds = visitor.seconds - began
    return story


def other_ending(it: Arranger) -> Story | None:
    """Press for the other ending, if one is offered, and watch it."""
    it.visitor.look_for(1)
    return watched(it.visitor, "hands.other-ending") if it.ask("otherEnding") else None
