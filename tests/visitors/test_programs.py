"""Real clients neither take a class ahead of its teacher, nor make ordinary presses complain."""

import pytest

from tests.sweeping import sampled
from tests.visitors.interruptions import crash_leader, having, interrupt, is_at_result
from tests.visitors.laws import LATE
from tests.visitors.schedules import CASTS, SETTLED_US, begin, make_world


def with_program(browsers, cast, service="raft", pace="wait", runs=True):
    world = make_world(browsers, service, 7, SETTLED_US, has_program=True)
    for role in CASTS[cast]:
        world.open(role, 0.15, pace)
    begin(world)
    if runs:
        world.program.start()
    world.run(6)
    return world


def assert_in_step(world):
    lead, *others = [tab.screen for tab in world.tabs]
    assert lead.beat, world.report("the teacher has no sentence")
    for screen in others:
        assert (screen.caption, round(screen.time)) == (lead.caption, round(lead.time)), world.report("")


def step_to_the_result(world):
    lead = world.tabs[0]
    while lead.screen.index < lead.screen.count - 1:
        world.run(8)
        assert_in_step(world)
        lead.do("story.go")
        world.step()
    world.run_until(lambda: all(map(is_at_result, world.tabs)), patience=3)


@pytest.mark.parametrize("program", sampled(["stays", "was killed", "comes", "goes"], ["comes"]))
def test_a_class_stays_in_step(browsers, program):
    world = with_program(browsers, "class", runs=program != "comes")
    if program == "was killed":
        world.program.kill()
        world.run(10)
    crash_leader(world.tabs[0], until_index=0)
    world.run(2)
    if program in ("comes", "goes"):
        (world.program.start if program == "comes" else world.program.kill)()
    world.run(20)
    assert world.tabs[0].screen.index == 0
    assert bool(having(world, "leader")) == (program != "was killed"), "only a program keeps the room going"
    step_to_the_result(world)


@pytest.mark.parametrize("how", sampled(["reloaded", "disconnected", "hidden"], 1))
@pytest.mark.parametrize("who", sampled([0, 2], [2]), ids=lambda who: CASTS["class"][who])
def test_it_is_in_step_again_after_an_interruption(browsers, who, how):
    world = with_program(browsers, "class")
    crash_leader(world.tabs[0], until_index=1)
    world.run(8)
    before = world.tabs[0].screen.caption
    interrupt(world.tabs[who], how)
    assert world.tabs[who].screen.caption == before
    step_to_the_result(world)


@pytest.mark.parametrize("seconds", sampled([1, 4, 12, 30], [4]))
@pytest.mark.parametrize("service", sampled(["raft", "quorum", "multi-paxos", "2pc"], ["quorum"]))
def test_requests_beside_an_idle_program_are_never_late(browsers, service, seconds):
    world = with_program(browsers, "alone", service, "read")
    [driver] = world.tabs
    for _ in range(4):
        driver.do("press", driver.screen.buttons[0])
        world.run(seconds)
    assert not [it for it in driver.notices if LATE in it], world.report("")


def test_a_crash_that_meets_another_cluster_than_the_picture_says_so(browsers):
    world = with_program(browsers, "alone", pace="read")
    [driver] = world.tabs
    crash_leader(driver, until_index=0)
    driver.do("node.click", having(world, "leader")[0])
    world.run(2)
    assert [it for it in driver.notices if LATE in it]


def test_a_paused_story_outlasts_the_arrival_of_a_program(browsers):
    world = with_program(browsers, "alone", pace="read", runs=False)
    [driver] = world.tabs
    crash_leader(driver, until_index=0)
    driver.do("time.stop")
    world.run(1)
    before = driver.screen.caption
    world.program.start()
    world.run(5)
    assert (driver.screen.caption, driver.notices) == (before, [])
    driver.do("time.go")
    world.run_until(lambda: is_at_result(driver))


def test_a_room_in_real_time_does_not_run_away_from_a_class(browsers, monkeypatch):
    monkeypatch.setattr("app.rooms.clock.MAX_LEAD_US", 2_000_000)
    world = with_program(browsers, "class")
    crash_leader(world.tabs[0], until_index=0)
    world.run(5)
    for viewer in world.room.audience.viewers.values():
        viewer.picture = "tree"
    world.run(6)
    assert 2_000_000 < world.branch.timeline.time - world.tabs[0].screen.time < 3_000_000
