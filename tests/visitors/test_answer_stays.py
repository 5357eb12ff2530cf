"""An answer stays on screen however long its reader stays, and comes back after a reload."""

import pytest

from tests.sweeping import sampled
from tests.visitors.interruptions import interrupt
from tests.visitors.rooms import live_room
from tests.visitors.schedules import begin
from tests.visitors.tabs import World

CASES = [(role, how) for role in ("driver", "viewer") for how in ("waits", "is watched", "goes on")]


@pytest.mark.parametrize(("role", "how"), sampled(CASES, [("driver", "is watched")]))
def test_an_answer_outlasts_five_minutes_and_a_reload(browsers, role, how):
    """The room runs on for a watcher, and after *Next*."""
    room = live_room()
    room.tree.current.timeline.advance(1_500_000)
    world = World(room, browsers, "raft")
    tab = world.open(role, pace="double")
    if how == "is watched":
        world.open("viewer")
    begin(world)
    world.run(2)
    tab.do("invitation.raft.interrupt-write")
    world.run_until(lambda: tab.screen.beat.startswith("conclusion.answer."))
    world.run(5)
    answer = tab.screen.caption
    if how == "goes on":
        tab.do("story.go")
    for _ in range(30):
        world.run(0.2)
        for _ in range(10):
            world.room.tick(1)
    world.run(1)
    assert tab.screen.caption == answer
    interrupt(tab, "reloaded")
    assert (tab.screen.caption, tab.screen.index + 1) == (answer, tab.screen.count)
