"""Any two presses while time stands: a fault is a mark, and a request joins the marks and goes on."""

from itertools import product

import pytest

from tests.judge.runs import LIVE
from tests.sweeping import sampled
from tests.visitors.arranger import Arranger, asking
from tests.visitors.settling import shown_branch

TREE = "zookeeper&picture=tree"
TABS = [*LIVE, TREE]
PLACES = range(4)
TIMED = {"interrupt-write", "cut-at-precommit", "crash-after-precommit"}
"""Buttons that give their commands at several moments, and so go on at once, or say why they cannot."""


def press(it: Arranger, place: int) -> None:
    """Press the button in that place if there is one that works, and check what comes of it."""
    visitor = it.visitor
    label = [*visitor.page.names, ""][min(place, len(visitor.page.names))]
    if visitor.page.buttons.get(label) != "false":
        return
    name, mode, given = visitor.page.names[label], it.ask("mode"), len(visitor.given)
    marks = shown_branch(it).arrangement or ()
    notices = []
    for pressed in (label, *[""] * 5):
        visitor.look(pressed)
        notices += visitor.page.notices
    assert name in TIMED or notices == [], (name, visitor.given)
    sent, branch = visitor.given[given:], shown_branch(it)
    if mode not in ("stepping", "arranging") or name in TIMED:
        return
    if sent:
        assert any(text.startswith(("request ", "tell ")) for text in sent), name
        assert {text for mark in marks for text in mark.commands} <= set(sent), name
        assert (branch.playing, branch.arrangement) == (True, None), name
    else:
        assert (it.ask("mode"), branch.arrangement != marks) == ("arranging", True), name
        assert not [
            text
            for it in branch.arrangement
            for text in it.commands
            if text.startswith(("request ", "tell "))
        ]


@pytest.mark.parametrize(
    ("tab", "first", "second"),
    sampled([*product(TABS, PLACES, PLACES)], [("raft", 2, 0), (TREE, 1, 1), ("quorum", 0, 1)]),
)
def test_any_two_presses_follow_the_rule(browser, tab, first, second):
    it = Arranger(browser, tab)
    assert it.visitor.look_until(lambda: tab != TREE or "tree-queue" in it.visitor.page.names.values(), 2000)
    for place in (first, second):
        it.run("time.stop")
        press(it, place)
    it.run("time.go")
    assert it.ask("mode") != "arranging"
    assert it.visitor.untrue == {}


def test_a_waiting_story_collects_marks_and_offers_to_go_on(browser):
    it = asking(browser, "raft")
    assert it.ask("mode") == "running"
    it.rest()
    assert it.ask("mode") == "stepping"
    it.run("node.click", "n1")
    assert (it.ask("mode"), len(it.visitor.given)) == ("arranging", 1)


def test_a_touched_timer_opens_its_story(browser):
    it = asking(browser, "2pc", "Prepare")
    it.run("timer.touch", "n1")
    assert it.finish().startswith("n1’s timer runs out early.")
    assert "aborted" in it.visitor.page.caption


def test_a_proposal_that_is_cut_off_ends_with_whether_a_value_is_chosen(browser):
    it = asking(browser, "paxos", "Prepare")
    it.begin("cut")
    it.finish()
    assert it.visitor.page.caption.startswith("No value is chosen yet")


def test_one_item_makes_a_leader_deaf(browser):
    it = Arranger(browser, "raft")
    it.run("node.deafen", it.servers[0])
    assert "hears no other server" in it.finish()
