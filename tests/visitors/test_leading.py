"""A page leads its story on a slow or broken line, and beside other pages."""

from __future__ import annotations

import pytest

from app.sim.config import ClusterConfig
from tests.rooms.people import make_room
from tests.visitors.interruptions import crash_leader, having, is_at_result
from tests.visitors.laws import LATE, MAX_HOLD_SECONDS
from tests.visitors.schedules import CASTS, SETTLED_US, gather, make_world
from tests.visitors.tabs import World
from tests.visitors.visitors import Browser


def test_a_crash_after_next_and_back_has_its_own_story(browsers: list[Browser]) -> None:
    world = gather(browsers, "alone")
    [driver] = world.tabs
    first, second, *_ = having(world, "follower")
    for action in [("node.click", first), ("story.go",), ("story.back",), ("node.click", second)]:
        driver.do(*action)
        world.run(1)
    driver.do("time.go")
    world.run_until(lambda: is_at_result(driver))
    assert "can reach 3 of 5" in driver.screen.caption


def test_the_space_bar_continues_after_back(browsers: list[Browser]) -> None:
    world = gather(browsers, "alone", pace="double")
    [driver] = world.tabs
    crash_leader(driver, until_index=2)
    driver.do("story.back")
    world.run(10)
    assert driver.screen.index == 1
    driver.do("time.toggle")
    world.run_until(lambda: is_at_result(driver))


def test_back_after_the_end_leads_again_at_the_drivers_pace(browsers: list[Browser]) -> None:
    world = gather(browsers, "alone", pace="double")
    [driver] = world.tabs
    crash_leader(driver)
    driver.do("story.result")
    world.run_until(lambda: not world.branch.is_held)
    for action in ("story.back", "story.back", "story.go"):
        world.run(0.5)
        driver.do(action)
    world.run_until(lambda: is_at_result(driver))


@pytest.mark.parametrize("cast", ["alone", "watched"])
def test_a_far_visitor_crashes_the_candidate_that_was_on_screen(browsers: list[Browser], cast: str) -> None:
    """A viewer does so on a private branch."""
    world = gather(browsers, cast, delay=0.4, pace="double")
    driver, visitor = world.tabs[0], world.tabs[-1]
    crash_leader(driver, until_index=0)
    line = world.branch.timeline
    future = line.fork(line.head, line.time).advance(line.time + 2_000_000)
    elected, candidate = next((e.time, e.node) for e in future if ("role", "leader") in map(tuple, e.patch))
    world.run_until(lambda: visitor.screen.time > elected - 8000)
    seen = visitor.screen.time
    visitor.do("node.click", candidate)
    world.run(3)
    _, time, text = world.room.tree.get(visitor.screen.branch).timeline.journal[-1]
    assert text == f"crash {candidate}"
    assert seen <= time < elected
    assert [branch.id for branch in world.room.tree if not branch.private] == ["b1"]


def test_an_action_that_another_driver_has_overtaken_says_so(browsers: list[Browser]) -> None:
    world = gather(browsers, "two drivers", pace="wait")
    first, second, _ = world.tabs
    crash_leader(first, until_index=0)
    world.run(1)
    second.stall(0.8)
    first.do("story.result")
    second.do("node.click", having(world, "follower")[0])
    world.run(2)
    assert any(LATE in notice for notice in second.notices)


def test_a_follower_that_was_hidden_catches_up_within_the_beat(browsers: list[Browser]) -> None:
    world = gather(browsers, "watched", pace="wait")
    driver, viewer = world.tabs
    crash_leader(driver, until_index=0)
    world.run_until(lambda: viewer.screen.beat)
    viewer.hide(4)
    world.run(4.3)
    assert viewer.screen.time == driver.screen.time


def test_an_end_that_was_refused_as_too_fast_is_sent_again(browsers: list[Browser]) -> None:
    world = gather(browsers, "watched", pace="wait")
    driver, viewer = world.tabs
    crash_leader(driver, until_index=0)
    driver.link.refuses_until = world.now + 0.6
    for action in ("story.result", "story.go"):
        driver.do(action)
        world.run(0.2)
    world.run(1)
    assert is_at_result(viewer)
    assert not world.branch.is_held


def test_a_leap_that_was_cut_off_does_not_leave_the_room_held(browsers: list[Browser]) -> None:
    world = gather(browsers, "round", delay=0.15)
    [learner] = world.tabs
    learner.do("round.go")
    world.run_until(lambda: world.branch.is_held)
    learner.lose_connection(1)
    world.run(5)
    assert not world.branch.is_held


def test_a_stalled_connection_is_named_and_then_replaced(browsers: list[Browser]) -> None:
    world = gather(browsers, "alone")
    [driver] = world.tabs
    driver.stall(60)
    world.run(2)
    assert driver.screen.awaits == "Waiting for the server …"
    world.run(25)
    assert "Reconnecting" in driver.screen.awaits
    assert not driver.screen.buttons
    world.run_until(lambda: driver.is_well and driver.screen.buttons and not driver.screen.awaits)


def test_a_driver_who_has_walked_away_is_named_and_overtaken(browsers: list[Browser]) -> None:
    world = gather(browsers, "watched", pace="wait")
    driver, viewer = world.tabs
    crash_leader(driver, until_index=0)
    world.run(8)
    assert viewer.screen.awaits == "Waiting for the driver to continue …"
    held_at = viewer.screen.time
    world.run_until(lambda: viewer.screen.time > held_at, patience=MAX_HOLD_SECONDS - 4)
    assert driver.notices == ["Others were waiting, so the room moved on."]


def test_back_in_a_class_shows_everybody_the_beat_before(browsers: list[Browser]) -> None:
    world = gather(browsers, "class", delay=0.15, pace="wait")
    lead = world.tabs[0]
    crash_leader(lead)
    world.run(5)
    before = lead.screen.caption
    lead.do("story.go")
    world.run(5)
    assert lead.screen.caption != before
    lead.do("story.back")
    for seconds in (1.5, MAX_HOLD_SECONDS + 2):
        world.run(seconds)
        assert [tab.screen.caption for tab in world.tabs] == [before] * 3
    assert len(world.branch.timeline.journal) == 1


@pytest.mark.parametrize("early_seconds", [0.1, 0.3])
def test_a_story_that_ends_while_its_driver_starts_over_stays_on_its_branch(
    browsers: list[Browser], early_seconds: float
) -> None:
    world = gather(browsers, "alone", delay=0.4, pace="wait")
    [driver] = world.tabs
    crash_leader(driver)
    driver.do("story.result")
    world.run_until(lambda: is_at_result(driver))
    result = driver.screen.caption
    driver.do("start-over")
    world.run(early_seconds)
    driver.do("story.go")
    world.run(3)
    assert driver.screen.caption != result


def test_a_tab_without_the_story_does_not_point_to_its_controls(browsers: list[Browser]) -> None:
    room = make_room(ClusterConfig(services=["raft", "2pc"], seed=7))
    room.tree.current.timeline.advance(2_000_000)
    world = World(room, browsers, "raft")
    first = world.open(CASTS["two drivers"][0], pace="wait")
    world.run_until(lambda: first.is_well and first.screen.buttons)
    crash_leader(first, until_index=0)
    world.service = "2pc"
    second = world.open(CASTS["two drivers"][1])
    world.run_until(lambda: second.is_well and "driver" in second.screen.awaits)
    assert "›" not in second.screen.awaits


def test_a_visitor_is_told_of_a_first_press_that_has_only_made_the_copy(browsers):
    world = make_world(browsers, "raft", 7, SETTLED_US)
    visitor = world.open("viewer", 0.15)
    world.run_until(lambda: visitor.is_well and visitor.screen.buttons)
    visitor.link.lose_next_answer(1)
    visitor.do("press", "Write a value")
    world.run(5)
    assert visitor.screen.branch.startswith("p")
    assert [it for it in visitor.notices if it.startswith("The connection broke")]


@pytest.mark.parametrize("has_visitor", [False, True])
def test_a_drivers_experiment_survives_half_a_minute_without_a_network(browsers, has_visitor):
    world = make_world(browsers, "raft", 7, SETTLED_US, is_live=True)
    driver = world.open("driver", pace="double")
    if has_visitor:
        world.open("viewer")
    world.run_until(lambda: all(tab.is_well for tab in world.tabs))
    for node in ("n1", "n2", "n3"):
        driver.do("node.click", node)
        world.run(1)
    driver.lose_connection(30)
    world.run(30)
    world.run_until(lambda: driver.is_well and driver.screen.may_undo)

    def crashed(branch) -> list[str]:
        return [name for name, it in branch.cluster.machines.items() if it.status != "up"]

    assert crashed(world.room.tree.get(driver.screen.branch)) == ["n1", "n2", "n3"]
    assert crashed(world.branch) == ([] if has_visitor else ["n1", "n2", "n3"])
    driver.do("hands.undo")
    world.run(2)
    assert crashed(world.room.tree.get(driver.screen.branch)) == ["n1", "n2"]
    assert driver.screen.errors == []
