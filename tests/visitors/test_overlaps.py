"""At every beat of every large button, all text lies within its shape, and nothing covers it."""

from itertools import product

import pytest

from tests.sweeping import sampled
from tests.visitors.overlaps import SERVICES, Frame, by_fault, describe, first_story, sweep
from tests.visitors.visitors import Browser


def check(frames: list[Frame]) -> None:
    assert {(it.lang, it.width) for it in frames} == {*product(("en", "zh"), (1366, 960, 390))}
    assert not [describe(fault, cases) for fault, cases in by_fault(frames).items()]


@pytest.mark.parametrize("service", sampled(["2pc", "paxos", "raft", "zookeeper"], ["raft"]))
def test_the_first_story_of_a_tab_can_be_read(browser: Browser, service: str) -> None:
    check(first_story(browser, service))


@pytest.mark.parametrize(("service", "servers"), sampled(product(SERVICES, (5, 3, 4, 7)), [("3pc", 3)]))
def test_every_beat_of_every_button_can_be_read(browser: Browser, service: str, servers: int) -> None:
    check(sweep(browser, service, servers))
