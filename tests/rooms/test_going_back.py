"""What Undo, a command in the past and a change of branch must keep, and what they must leave behind."""

import pytest

from app.rooms import wire
from app.sim.errors import Refused
from app.sim.timeline import Timeline
from tests.rooms.people import Person, join, make_room


class RealClient:
    """One session, which has been told all that has happened until now."""

    has_clients = are_present = True
    is_connecting = waiting = is_ended = False

    def __init__(self, driver: Person) -> None:
        self.told = now(driver).seq
        driver.room.clock.external.append(self)

    def count_told_after(self, seq: int) -> int:
        return int(seq < self.told)

    def on_events(self, events) -> None: ...

    def on_branch_changed(self) -> None:
        self.is_ended = True


def shown(person: Person):
    return person.room.audience.branch_shown_to(person.viewer)


def now(person: Person) -> wire.At:
    branch = shown(person)
    return wire.At(branch.id, branch.timeline.head, branch.timeline.time)


def act(person: Person, text: str = "crash n1") -> wire.At:
    """Return the moment before the action."""
    before = now(person)
    person.act(text)
    shown(person).timeline.advance(before.time + 100_000)
    return before


def undo(person: Person, careful: bool = False) -> wire.Undo:
    return wire.Undo(1, shown(person).actions[-1].id, careful=careful)


def branches(person: Person) -> set[str]:
    return {branch.id for branch in person.room.tree}


@pytest.fixture
def driver() -> Person:
    """On the room's second branch: the first is never deleted anyway."""
    person = join(make_room(), drives=True, page="tab")
    person.ask(wire.Fork(1, private=False))
    return person


@pytest.mark.parametrize("has_class", [False, True])
def test_undo_deletes_the_branch_that_it_leaves_unless_it_is_a_classs(driver, has_class):
    if has_class:
        driver.viewer.seat = "lead"
        driver.room.audience.set_class_driver("lead")
    before = act(driver)
    driver.ask(undo(driver))
    assert (before.branch in branches(driver)) == has_class


def test_undo_in_a_students_copy_piles_up_no_branches(driver):
    driver.room.audience.set_class_driver("lead")
    student = join(driver.room)
    student.ask(wire.Fork(1))
    before = act(student)
    student.ask(undo(student))
    assert before.branch not in branches(student)


def test_undo_keeps_a_copy_that_somebody_else_is_watching(driver):
    driver.ask(wire.Fork(1))
    driver.room.audience.show(join(driver.room).viewer, shown(driver))
    before = act(driver)
    driver.ask(undo(driver))
    assert before.branch in branches(driver)


WAYS_BACK = {
    "undo": lambda driver, at, careful: undo(driver, careful),
    "command": lambda driver, at, careful: wire.Command(1, "crash n2", at, careful=careful),
    "switch": lambda driver, at, careful: wire.Switch(1, "b1", careful=careful),
}


@pytest.mark.parametrize("way", WAYS_BACK)
def test_a_careful_driver_is_asked_before_a_real_session_ends(driver, way):
    before = act(driver)
    client, stood = RealClient(driver), (now(driver), branches(driver))
    with pytest.raises(Refused) as refused:
        driver.ask(WAYS_BACK[way](driver, before, True))
    assert (refused.value.code, client.is_ended) == ("ends-sessions", False)
    assert (now(driver), branches(driver)) == stood
    driver.ask(WAYS_BACK[way](driver, before, False))
    assert client.is_ended


@pytest.mark.parametrize("way", ["undo", "command"])
def test_nobody_is_asked_in_a_copy_which_real_clients_do_not_use(driver, way):
    driver.ask(wire.Fork(1))
    before = act(driver)
    client = RealClient(driver)
    driver.ask(WAYS_BACK[way](driver, before, True))
    assert not client.is_ended


def test_a_command_in_the_past_leaves_later_commands_on_the_old_branch(driver):
    act(driver, "crash n1")
    between, old = act(driver, "crash n2"), shown(driver).timeline
    driver.say("crash n3", between)
    new = shown(driver).timeline
    assert [[entry[-1] for entry in line.journal] for line in (old, new)] == [
        ["crash n1", "crash n2"],
        ["crash n1", "crash n3"],
    ]
    assert Timeline.replay(new.config, new.journal, new.head, new.time).hash() == new.hash()
