"""A lone driver is not told that the cluster has moved on, where nothing has happened that a story tells."""

from __future__ import annotations

import pytest

from app.sim.config import ClusterConfig
from tests.rooms.people import make_room
from tests.sweeping import sampled
from tests.visitors.visitors import Browser, Visitor


def notices_of_a_press(visitor: Visitor, label: str, seconds: float) -> list[str]:
    """Skip the story that is about to begin, wait, and press a button."""
    assert visitor.look_until(lambda: bool(visitor.page.step), 30)
    visitor.look(control=("story.result", None))
    visitor.look_for(seconds)
    visitor.look(label)
    notices = []
    for _ in range(5):
        visitor.look()
        notices += visitor.page.notices
    return notices


@pytest.mark.parametrize("tenths", sampled(range(45, 57, 3), [51]))
@pytest.mark.parametrize("service", sampled(["raft", "multi-paxos", "zab"], 1))
def test_after_the_first_election(browser: Browser, service: str, tenths: int) -> None:
    visitor = Visitor(make_room(ClusterConfig(services=[service], seed=7)), browser, service)
    assert notices_of_a_press(visitor, "Crash the leader", tenths / 10) == []
