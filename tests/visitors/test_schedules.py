"""Pages and their room keep the laws of `laws.py`, under seeded schedules and in chosen cases."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from itertools import groupby
from types import SimpleNamespace

import pytest

from app.rooms.hub import Hub
from app.server.live_room import make_live
from app.settings import Settings
from app.sim.config import ClusterConfig
from tests.rooms.people import TOKEN, make_room
from tests.sweeping import sampled
from tests.visitors.laws import LATE, MAX_HOLD_SECONDS, Laws
from tests.visitors.schedules import (
    CASTS,
    EXPERIMENTERS,
    SETTLED_US,
    begin,
    gather,
    make_world,
    play,
    play_experiments,
)
from tests.visitors.tabs import Tab, World
from tests.visitors.visitors import FRAME, Browser, browsing

INTERRUPTIONS: dict[str, Callable[[Tab], object]] = {
    "hidden": lambda tab: tab.hide(15),
    "reloaded": lambda tab: tab.reload(),
    "without its player": lambda tab: tab.reload(imports_fail=5),
    "disconnected": lambda tab: tab.lose_connection(5),
    "stalled": lambda tab: tab.stall(25),
    "restarted": lambda tab: tab.world.restart_server(3),
    "restarted and reloaded": lambda tab: (tab.world.restart_server(0), tab.reload()),
}
RARE = [
    ("two drivers", 28),
    ("two drivers", 49),
    ("two drivers", 59),
    ("two drivers", 112),
    ("class", 25),
    ("round", 35),
    ("round", 38),
    ("round", 125),
    ("watched", 102),
]
"""Schedules with a race that the first seeds do not have."""
RARE_MISHAPS = [("laptop", 20), ("visitors", 13), ("visitors", 19), ("visitors", 38), ("both", 33)]


@pytest.fixture(scope="module")
def browsers() -> Iterator[list[Browser]]:
    with ExitStack() as stack:
        yield [stack.enter_context(browsing("tab.js")) for _ in range(3)]


@pytest.fixture(autouse=True)
def _without_wall_clock(monkeypatch: pytest.MonkeyPatch) -> None:
    """Each message draws a delay, so one that the wall clock holds back would change all later delays."""
    monkeypatch.setattr("app.rooms.audience.PEOPLE_EVERY", 0)
    monkeypatch.setattr("app.zookeeper.arrivals.EXPECTED_BACK_SECONDS", 0)


def having(world: World, role: str) -> list[str]:
    nodes = world.branch.timeline.view()["nodes"]
    states = {id: node["services"].get("raft") for id, node in nodes.items() if node["status"] == "up"}
    return [id for id, service in states.items() if service and service["state"]["role"] == role]


def crash_leader(tab: Tab, until_index: int = 1, action: str = "node.click") -> None:
    """Crash the leader, and press Next up to that beat."""
    [leader] = having(tab.world, "leader")
    tab.do(action, leader if action == "node.click" else f"crash {leader}")
    tab.world.run_until(lambda: tab.screen.beat)
    while tab.screen.index < until_index:
        tab.do("story.go")
        tab.world.run(0.3)


def interrupt(tab: Tab, how: str) -> None:
    """Interrupt a page, and give it the time to come back."""
    INTERRUPTIONS[how](tab)
    tab.world.run(1)
    tab.world.run_until(lambda: tab.is_well)
    tab.world.run(3)


def is_at_result(tab: Tab) -> bool:
    return tab.screen.beat.startswith("conclusion.") and tab.screen.index == tab.screen.count - 1 > 0


@pytest.mark.parametrize(
    ("cast", "seed"),
    sampled([*((cast, seed) for seed in range(12) for cast in CASTS), *RARE], [(cast, 3) for cast in CASTS]),
)
def test_a_schedule_breaks_no_law(browsers: list[Browser], cast: str, seed: int) -> None:
    play(browsers, cast, seed)


@pytest.mark.parametrize(
    ("cast", "seed"),
    sampled(
        [*((cast, seed) for seed in range(12) for cast in EXPERIMENTERS), *RARE_MISHAPS],
        [("laptop", 20), ("visitors", 11), ("both", 33)],
    ),
)
def test_no_mishap_changes_an_experiment(browsers, monkeypatch, cast, seed):
    monkeypatch.setattr(
        "app.rooms.repairs.Repairs.is_due", False
    )  # repairs are commands that no tab has given
    play_experiments(browsers, cast, seed)


def test_a_schedule_does_not_depend_on_the_speed_of_the_machine(browsers, monkeypatch):
    usual = play(browsers, "two drivers", 8).log
    racing = SimpleNamespace(monotonic=lambda: 100 * time.monotonic(), time=time.time)
    for module in ("audience", "branch", "bucket", "persistence"):
        monkeypatch.setattr(f"app.rooms.{module}.time", racing)
    assert play(browsers, "two drivers", 8).log == usual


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


@pytest.mark.parametrize("cast", ["watched", "class"])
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
    [("raft", "crash {}"), ("2pc", "request c1 transfer 100")],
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


@pytest.mark.slow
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
