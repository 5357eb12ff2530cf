"""The live room's own clients work only for who has asked for them, and never during a story."""

from __future__ import annotations

import pytest

from tests.visitors.visitors import Browser, Visitor
from tests.visitors.watching import arrive, line_of


@pytest.mark.parametrize(("service", "begun"), [("raft", "load c1 400ms"), ("paxos", "propose")])
@pytest.mark.parametrize("is_alone", [True, False])
def test_chosen_background_clients_go_on_soon_after_a_story_unless_others_watch(
    browser: Browser, service: str, begun: str, is_alone: bool
) -> None:
    visitor = arrive(browser, service)
    visitor.look_for(3)
    visitor.look(press=next(iter(visitor.page.buttons)))
    visitor.look(control=("story.background", None))
    branch = visitor.room.tree.current
    assert visitor.look_until(lambda: branch.is_held)
    assert visitor.look_until(lambda: not branch.is_held)
    if not is_alone:
        Visitor(visitor.room, browser, service, drives=False).look_for(0.2)
    journal = line_of(visitor).journal
    given = len(journal)
    visitor.look_for(5)
    assert len(journal) == given
    visitor.look_for(6)
    assert any(begun in text for *_, text in journal[given:]) is is_alone


def test_only_the_visitor_acts_unless_background_clients_are_chosen(browser: Browser) -> None:
    visitor = arrive(browser, "zookeeper")
    journal = line_of(visitor).journal
    given = len(journal)
    visitor.look_for(70)
    assert len(journal) == given
    visitor.look(control=("story.background", None))
    assert visitor.look_until(lambda: any("guest1" in text for *_, text in journal), patience=20)
    assert any(text.startswith("load c1 400ms") for *_, text in journal[given:])


@pytest.mark.parametrize("service", ["raft,zookeeper", "raft,multi-paxos", "multi-paxos,raft"])
def test_background_clients_that_stop_are_no_part_of_a_press(browser: Browser, service: str) -> None:
    """The room stops them just after the commands of a press, here the crashes of two leaders."""
    visitor = arrive(browser, service, background=True)
    while not any(
        it["state"].get("load") for it in line_of(visitor).view()["nodes"]["c1"]["services"].values()
    ):
        visitor.look_for(5)
        assert visitor.seconds < 300
    journal = line_of(visitor).journal
    given = len(journal)
    visitor.look("Crash the leader")
    visitor.look_for(2)
    assert [text.split()[0] for *_, text in journal[given:]] == ["crash", "crash", "load", "load"]
    assert all("ask.order" not in beat for beat in browser.draw(ask="beats"))
