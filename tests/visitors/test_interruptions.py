"""A story outlasts reloads, stalls, hidden tabs and restarts."""

from __future__ import annotations

from itertools import groupby

import pytest

from app.rooms.hub import Hub
from app.server.live_room import make_live
from app.settings import Settings
from tests.rooms.people import TOKEN
from tests.sweeping import sampled
from tests.visitors.interruptions import INTERRUPTIONS, crash_leader, having, interrupt, is_at_result
from tests.visitors.laws import MAX_HOLD_SECONDS, Laws
from tests.visitors.schedules import (
    SETTLED_US,
    begin,
    gather,
    make_world,
)
from tests.visitors.tabs import Tab, World
from tests.visitors.visitors import FRAME, Browser


@pytest.mark.parametrize("how", INTERRUPTIONS)
def test_an_interrupted_page_comes_back_to_the_same_beat(browsers: list[Browser], how: str) -> None:
    world = gather(browsers, "alone", delay=0.15, pace="wait")
    [driver] = world.tabs
    crash_leader(driver)
    world.run(5)
    before = driver.screen
    interrupt(driver, how)
    assert (driver.screen.caption, driver.screen.time) == (before.caption, before.time)
    driver.do("pace", "double")
    world.run_until(lambda: is_at_result(driver))


@pytest.mark.parametrize("how", ["hidden", "reloaded"])
def test_the_first_election_is_told_to_a_visitor_who_was_away(browsers: list[Browser], how: str) -> None:
    world = gather(browsers, "alone", settled_us=0)
    [driver] = world.tabs
    world.run_until(lambda: driver.screen.beat)
    interrupt(driver, how)
    world.run_until(lambda: driver.screen.beat.startswith("beat.raft.votes"))


@pytest.mark.parametrize("seen_seconds", [0, 2])
def test_the_first_election_waits_for_a_background_tab(browsers: list[Browser], seen_seconds: int) -> None:
    """A tab that is seen for a moment is hidden during the welcome."""
    world = make_world(browsers, "raft", 7, settled_us=0)
    driver = world.open("driver", delay=0.15, hidden=0 if seen_seconds else 30)
    Laws(world)
    world.run(seen_seconds)
    assert not driver.screen.beat
    driver.hide(30)
    world.run(30)
    world.run_until(lambda: driver.screen.beat.startswith("beat.raft.votes"), patience=20)


@pytest.mark.parametrize("how", ["disconnected", "reloaded", "restarted"])
@pytest.mark.parametrize("furthest", [0, 1])
def test_back_to_the_beginning_outlasts_an_interruption(
    browsers: list[Browser], furthest: int, how: str
) -> None:
    world = gather(browsers, "alone", delay=0.15)
    [driver] = world.tabs
    crash_leader(driver, until_index=furthest)
    for _ in range(furthest + 1):
        world.run(1)
        driver.do("story.back")
    world.run(1)
    before = driver.screen
    interrupt(driver, how)
    world.run(6)
    assert (driver.screen.index, driver.screen.time, driver.screen.is_live) == (0, before.time, False)


@pytest.mark.parametrize("cast", sampled(["watched", "class"], ["class"]))
def test_everybody_gets_the_end_of_a_story_after_a_restart(browsers: list[Browser], cast: str) -> None:
    world = gather(browsers, cast, delay=0.4)
    crash_leader(world.tabs[0], until_index=2)
    world.run(1)
    world.restart_server(25)
    world.run_until(lambda: all(tab.is_well and is_at_result(tab) for tab in world.tabs))


def test_the_live_room_does_not_end_a_story_by_its_own_commands_after_a_restart(
    browsers: list[Browser],
) -> None:
    room = make_live(Hub(Settings(live_token=TOKEN)))
    world = World(room, browsers, "raft")
    driver = world.open("driver", delay=0.15)
    begin(world).run_until(lambda: world.branch.timeline.time > SETTLED_US and not driver.screen.beat)
    crash_leader(driver)
    world.restart_server(3)
    world.run_until(lambda: is_at_result(driver))


@pytest.mark.parametrize("reason", ["a command", "another history"])
def test_a_story_that_cannot_go_on_is_not_lost_silently(browsers: list[Browser], reason: str) -> None:
    world = gather(browsers, "alone", pace="wait")
    [driver] = world.tabs
    crash_leader(driver)
    driver.lose_connection(2)
    if reason == "a command":
        world.room.command(f"crash {having(world, 'follower')[0]}", None)
    else:
        world.room.record.life = "another"
    world.run(5)
    assert driver.notices == ["The room has moved on, so that story has ended."]


@pytest.mark.parametrize("seconds", [4, 9, 40])
def test_a_page_is_back_soon_after_its_line(browsers: list[Browser], seconds: int) -> None:
    world = gather(browsers, "alone", delay=0.15)
    [driver] = world.tabs
    driver.lose_connection(seconds)
    world.run(seconds)
    world.run_until(lambda: driver.is_well, patience=2)


def test_an_action_says_so_when_the_player_cannot_be_fetched(browsers: list[Browser]) -> None:
    world = gather(browsers, "alone", delay=0.15)
    [driver] = world.tabs
    driver.reload(imports_fail=5)
    world.run(2)
    driver.do("story.why", {"node": "n1"})
    world.run(1)
    assert driver.notices == ["Not connected right now"]


def test_a_press_that_is_lost_in_a_stall_is_reported_after_the_reconnect(browsers: list[Browser]) -> None:
    world = gather(browsers, "alone")
    [driver] = world.tabs
    driver.stall(3)
    driver.do("press", "Write a value")
    world.run(2)
    driver.lose_connection(3)
    world.run(1)
    driver.notices.clear()
    world.run(12)
    assert [notice.startswith("The connection broke") for notice in driver.notices] == [True]


def test_a_pause_in_a_stall_holds_across_the_reconnect(browsers: list[Browser]) -> None:
    world = gather(browsers, "alone")
    [driver] = world.tabs
    crash_leader(driver)
    driver.stall(3)
    driver.do("time.stop")
    world.run(2)
    index = driver.screen.index
    driver.lose_connection(3)
    world.run(15)
    assert (driver.screen.index, world.branch.arrangement) == (index, ())


def test_a_drivers_dead_socket_is_not_somebody_who_waits(browsers: list[Browser]) -> None:
    world = gather(browsers, "alone", pace="wait")
    [driver] = world.tabs
    crash_leader(driver)
    driver.lose_connection(1, unnoticed=MAX_HOLD_SECONDS + 10)
    world.run(MAX_HOLD_SECONDS + 12)
    assert (driver.screen.leads, driver.screen.index, driver.notices) == (True, 1, [])


@pytest.mark.parametrize(
    ("service", "command"),
    sampled([("raft", "crash {}"), ("2pc", "request c1 transfer 100")], 1),
)
def test_a_viewer_without_a_driver_can_read_each_sentence(
    browsers: list[Browser], service: str, command: str
) -> None:
    world = make_world(browsers, service, 7, SETTLED_US)
    viewer = world.open("viewer", delay=0.15)
    begin(world).run(8)
    world.room.command(command.format(*having(world, "leader")), None)
    frames = []
    world.after_frame.append(lambda: frames.append(viewer.screen))
    world.run(45)
    # Counts go on within a sentence, and its verbs follow them.
    runs = [list(same) for _, same in groupby(frames, lambda screen: screen.caption.split()[:3])]
    assert len(runs) > 2
    for run in runs[1:-1]:
        assert len(run) * FRAME >= run[0].reading_seconds - FRAME, world.report(run[0].caption)
    assert world.branch.timeline.time - viewer.screen.time < world.branch.speed * 1e6


def test_a_second_driver_is_told_how_to_take_over(browsers: list[Browser]) -> None:
    world = gather(browsers, "two drivers", pace="wait")
    first, second, viewer = world.tabs
    crash_leader(first, until_index=0)
    world.run(8)
    assert "Press Next" in second.screen.awaits
    assert "Press Next" not in viewer.screen.awaits
    second.do("story.go")
    world.run(1)
    assert (second.screen.leads, second.screen.index) == (True, 1)


def test_a_round_gives_no_verdict_on_a_story_that_was_cut_off(browsers: list[Browser]) -> None:
    world = gather(browsers, "round", delay=0.15, pace="double")
    [learner] = world.tabs
    crash_leader(learner, action="round.move")
    world.run(1.5)
    learner.lose_connection(5)
    world.run_until(lambda: learner.screen.verdicts)
    assert having(world, "leader")


def test_a_round_goes_on_after_a_move_whose_answer_was_lost(browsers: list[Browser]) -> None:
    world = gather(browsers, "round", delay=0.4, pace="double")
    [learner] = world.tabs
    learner.do("round.move", f"crash {having(world, 'leader')[0]}")
    world.run_until(lambda: not having(world, "leader"))
    learner.lose_connection(1)
    world.run_until(lambda: learner.screen.verdicts)
    assert having(world, "leader")


def test_a_command_whose_answer_was_lost_has_its_story(browsers: list[Browser]) -> None:
    world = gather(browsers, "alone", delay=0.4, pace="wait")
    [driver] = world.tabs
    driver.do("node.click", having(world, "follower")[0])
    world.run_until(lambda: driver.screen.beat)
    driver.do("node.click", having(world, "leader")[0])
    world.run(1)
    driver.do("time.go")
    world.run_until(lambda: not having(world, "leader"))
    driver.lose_connection(1)
    world.run(6)
    assert driver.screen.leads
    assert driver.screen.count > 2


def crashed_for(tab: Tab) -> set[str]:
    nodes = tab.world.room.tree.get(tab.screen.branch).timeline.view()["nodes"]
    return {name for name, node in nodes.items() if node["status"] == "crashed"}


@pytest.mark.parametrize("has_arrived", [True, False], ids=["answer lost", "request lost"])
@pytest.mark.parametrize("role", ["driver", "viewer"])
def test_an_experiment_outlasts_a_connection_that_breaks_during_undo(
    browsers: list[Browser], role: str, has_arrived: bool
) -> None:
    world = make_world(browsers, "raft", 7, SETTLED_US)
    tab = world.open(role, 0.4, "double")
    begin(world)
    first, second, *_ = having(world, "follower")
    for follower in (first, second):
        tab.do("node.click", follower)
        world.run(40)
    assert crashed_for(tab) == {first, second}
    before = {branch.id for branch in world.room.tree}
    tab.do("hands.undo")
    world.step()
    if has_arrived:
        world.run_until(lambda: {branch.id for branch in world.room.tree} != before)
    tab.lose_connection(1)
    world.run(10)
    assert crashed_for(tab) == ({first} if has_arrived else {first, second})
    tab.do("hands.undo")
    world.run(5)
    assert crashed_for(tab) == (set() if has_arrived else {first})
