"""The large buttons keep their places, and one is suggested only if it leads somewhere."""

from __future__ import annotations

import pytest

from tests.judge.runs import LIVE
from tests.limits import report_over
from tests.sweeping import sampled
from tests.visitors.inviting import settled_visitor
from tests.visitors.promises import check
from tests.visitors.visitors import Browser, Visitor
from tests.visitors.walk import possible, press

CUT = "Cut the network"
FRUITLESS = {"no-answer", "no-service", "quorum.time-out", "quorum.time-out.stored", "quorum.read-failed"}


def crash(visitor: Visitor, node: str) -> None:
    """Click a node, and wait for the result."""
    visitor.look(control=("node.crash", node))
    visitor.look_for(0.5)
    assert visitor.look_until(lambda: bool(visitor.page.conclusion), 60)
    visitor.look_for(0.5)


@pytest.mark.parametrize("service", sampled(LIVE, ["quorum", "2pc"]))
def test_a_crash_changes_only_the_button_that_crashes(browser: Browser, service: str) -> None:
    visitor = settled_visitor(browser, service, speed="double")
    before = [CUT if label.startswith(CUT) else label for label in visitor.page.buttons]
    crash(visitor, "n2")
    last_crash = [label for label in before if label.startswith("Crash")][-1:]
    expected = ["Restart n2" if label in last_crash else label for label in before]
    if service in ("raft", "zookeeper"):  # their fourth button crashes too
        expected[3] = "Crash one more"
    assert list(visitor.page.buttons)[: len(before)] == expected
    check(press(visitor, CUT))
    assert list(visitor.page.buttons).index("Heal the network") == before.index(CUT)
    report_over(4, "buttons", list(visitor.page.buttons))


@pytest.mark.parametrize("service", sampled(LIVE, ["paxos"]))
def test_every_tab_can_cut_ask_and_heal(browser: Browser, service: str) -> None:
    visitor = settled_visitor(browser, service, speed="double")
    request = next(iter(visitor.page.buttons))
    cut = next(label for label in visitor.page.buttons if label.startswith(CUT))
    for label in (cut, request, "Heal the network"):
        assert label in possible(visitor)
        check(press(visitor, label))
    assert visitor.untrue == {}


@pytest.mark.parametrize("service", sampled(LIVE, ["raft", "quorum"]))
def test_without_a_majority_the_repair_is_suggested(browser: Browser, service: str) -> None:
    visitor = settled_visitor(browser, service, speed="double")
    for node in ("n1", "n2", "n3"):
        crash(visitor, node)
    assert visitor.page.suggested == "Restart all"


@pytest.mark.parametrize("service", sampled(LIVE, ["quorum", "3pc"]))
def test_whoever_follows_the_suggestions_gets_answers(browser: Browser, service: str) -> None:
    visitor = settled_visitor(browser, service, speed="double")
    for node in ("n1", "n2"):
        crash(visitor, node)
    assert visitor.page.suggested
    for _ in range(3):
        if visitor.page.suggested:
            pressed = press(visitor, visitor.page.suggested)
            assert not {it["key"].removeprefix("conclusion.") for it in pressed.conclusion} & FRUITLESS, (
                pressed
            )
            visitor.look_for(0.5)
