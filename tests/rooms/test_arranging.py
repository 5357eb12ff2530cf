"""Arrangements, Undo, the reset of a shared room, and copies of an old room."""

import pytest

from app.rooms import wire
from app.sim.errors import Refused
from app.sim.timeline import Timeline
from tests.rooms.people import Person, join, make_room
from tests.visitors.rooms import live_room

MARK = wire.Mark("command", "", ("crash n1",))


def shown(person: Person):
    return person.room.audience.branch_shown_to(person.viewer)


def now(person: Person) -> wire.At:
    branch = shown(person)
    return wire.At(branch.id, branch.timeline.head, branch.timeline.time)


def undo(person: Person, action: str) -> None:
    person.ask(wire.Undo(1, action, (MARK,)))


def states(line: Timeline) -> dict:
    return {
        id: it["services"]["raft"]["state"] for id, it in line.view()["nodes"].items() if not it["client"]
    }


def leader_of(line: Timeline) -> str:
    return next(id for id, state in states(line).items() if state["role"] == "leader")


def refusal(person: Person, request: wire.Request) -> str:
    with pytest.raises(Refused) as refused:
        person.ask(request)
    return refused.value.code


@pytest.fixture
def driver() -> Person:
    room = make_room()
    room.tree.current.timeline.advance(1_000_000)
    return join(room, drives=True)


def test_marks_stop_the_room_and_reach_all_who_watch(driver):
    viewer, before = join(driver.room), now(driver)
    driver.ask(wire.Arrange(1, (MARK,)))
    driver.room.tick(1)
    assert now(driver) == before
    assert viewer.of("transport")[-1]["transport"]["arrangement"][0]["commands"] == ["crash n1"]
    assert refusal(viewer, wire.Arrange(1, ())) == "not-driver"
    driver.ask(wire.Command(1, "crash n1", also=()))
    transport = viewer.of("transport")[-1]["transport"]
    assert (transport["playing"], "arrangement" in transport) == (True, False)


@pytest.mark.parametrize("wrong", ["crash n1", "drop #1", "timeout n1 election", "nonsense"])
def test_an_arrangement_is_executed_whole_or_not_at_all(driver, wrong):
    before = now(driver)
    refusal(driver, wire.Command(1, "crash n1", also=(wrong,)))
    assert (now(driver), shown(driver).timeline.journal) == (before, [])


def test_a_chosen_timer_waits_for_what_a_crashed_leader_has_sent(driver):
    line = shown(driver).timeline
    leader = leader_of(line)
    follower = min(states(line).keys() - {leader})
    line.execute(f"request c1 put x 8 at {leader}")
    line.step(lambda event: any(rule == "accept-command" for rule, _ in event.why))
    entries = len(states(line)[leader]["log"])
    driver.ask(wire.Command(1, f"timeout {follower} election", also=(f"crash {leader}",)))
    assert (states(line)[follower]["role"], len(states(line)[follower]["log"])) == ("candidate", entries)
    assert Timeline.replay(line.config, line.journal, line.head, line.time).hash() == line.hash()


@pytest.mark.parametrize("is_private", [False, True])
def test_sixty_actions_are_undone_without_piling_up_branches(driver, is_private):
    if is_private:
        driver.ask(wire.Fork(1))
    moments = []
    for i in range(60):
        at, digest = now(driver), shown(driver).timeline.hash()
        moments.append((at, digest, driver.act(f"{'restart' if i % 2 else 'crash'} n1")))
        driver.room.tick(0.5)
    for at, digest, action in reversed(moments):
        undo(driver, action)
        branch = shown(driver)
        assert (branch.timeline.hash(), branch.timeline.time) == (digest, at.time)
        assert (branch.playing, branch.arrangement, len(driver.room.tree)) == (False, (MARK,), 2)


def test_undo_keeps_a_branch_that_another_came_from(driver):
    needed = driver.ask(wire.Fork(1, private=False))["branch"]
    action = driver.act("crash n1")
    driver.ask(wire.Fork(1, private=False))
    driver.ask(wire.Switch(1, needed))
    undo(driver, action)
    assert driver.room.tree.get(needed)


@pytest.mark.parametrize("by_http", [False, True])
def test_undo_stops_at_another_drivers_action(driver, by_http):
    before, first = now(driver), driver.act("crash n1")
    (driver.room.command if by_http else join(driver.room, drives=True).say)("crash n2", None)
    assert driver.of("transport")[-1]["transport"]["undoFloor"] > before.seq
    undo(driver, driver.act("crash n3"))
    assert refusal(driver, wire.Undo(1, first)) == "not-yours-to-undo"


def test_only_a_driver_resets_the_room_for_everybody(driver):
    viewer = join(driver.room)
    join(driver.room, drives=True).say("crash n1")
    assert refusal(viewer, wire.StartOver(1, everybody=True)) == "not-driver"
    driver.ask(wire.Fork(1))
    driver.ask(wire.StartOver(1, everybody=True))
    assert shown(viewer) is shown(driver)
    assert shown(viewer).timeline.journal == []


def test_a_copy_of_an_old_live_room_has_all_that_the_visitor_saw():
    room = live_room()
    old = room.tree.current.timeline
    old.advance(old.time + 1_000_000)
    old.execute("request c1 put seen 1 on raft")
    while old.head <= 50_000:
        old.advance(old.time + 1_000_000)
    visitor = join(room)
    visitor.ask(wire.Show(1, ("raft",)))
    visitor.ask(wire.Fork(1))
    copy = shown(visitor).timeline
    assert copy is not old
    assert copy.view() == old.view()
