"""The room records each tab's actions and copies, and Undo takes back exactly one, also after a restart."""

import json
from itertools import count
from unittest.mock import Mock

import pytest

from app.rooms import actions, wire
from app.rooms.hub import Hub
from app.rooms.repairs import GONE
from app.server.live_room import make_live
from app.settings import Settings
from app.sim.errors import Refused
from app.sim.show_me import claims
from tests.rooms.people import TOKEN, Person, make_room
from tests.rooms.test_persistence import server

pytestmark = pytest.mark.anyio
MARK = wire.Mark("command", "", ("crash n4",))
OPEN = {"perms": 31, "scheme": "world", "id": "anyone"}
ZNODE = {"op": "create", "path": "/mine", "data": "", "acl": [OPEN]}
CREATE = f"tell c1 ask '{json.dumps(ZNODE)}' on zookeeper"
numbers = count(1)


class Page(Person):
    """A tab's page, which keeps the list that the room sends."""

    def __init__(self, room, tab, drives=False, on="", seat="", **hello):
        super().__init__(room)
        self.name = f"page {next(numbers)}"
        resume = wire.Resume(on, 2**53) if on else None
        token = room.token or TOKEN if drives else None
        fields = {"resume": resume, "page": self.name, "tab": tab, "actions": True} | hello
        self.viewer = room.join(wire.Hello(wire.VERSION, token, **fields), "en", self.send, False, seat)

    @property
    def actions(self):
        listed = self.of("welcome")[0]["actions"]
        for message in self.of("actions"):
            listed = listed[: message["kept"]] + message["actions"]
        return listed

    @property
    def branch(self):
        return self.room.audience.branch_shown_to(self.viewer)

    @property
    def commands(self):
        return [text for _, _, text in self.branch.timeline.journal if not text.startswith("load ")]

    def press(self, *texts, id="", **more):
        return self.ask(wire.Command(1, texts[-1], before=texts[:-1], action=a_press(id), **more))

    def start_over(self, **more):
        return self.ask(wire.StartOver(1, action=a_press(), **more))

    def undo(self, **more):
        return self.ask(wire.Undo(1, action=self.actions[-1]["id"], **more))


def a_press(id=""):
    return wire.Press(id or f"press {next(numbers)}", ("raft", ""))


def a_room():
    room = make_room()
    room.tree.current.timeline.advance(500_000)
    return room


def a_live_room():
    room = make_live(Hub(Settings(live_token=TOKEN)))
    room.tree.current.timeline.advance(2_000_000)
    return room


def refusal_of(work):
    with pytest.raises(Refused) as refused:
        work()
    return refused.value


def test_the_commands_of_one_press_are_one_action():
    page = Page(a_room(), "a", drives=True)
    page.press("crash n1", "crash n2")
    page.press("crash n3", id="same")
    page.press("restart n1", id="same")
    assert len(page.actions) == 2
    page.undo()
    assert (page.commands, len(page.actions)) == (["crash n1", "crash n2"], 1)
    page.undo()
    assert (page.commands, page.actions) == ([], [])


def test_a_command_or_an_undo_that_is_sent_again_is_executed_once():
    page = Page(a_room(), "a", drives=True)
    page.press("crash n1")
    for _ in range(2):
        done = page.press("request c1 put x 1", id="twice")
    assert (done["repeated"], page.commands) == (True, ["crash n1", "request c1 put x 1"])
    page.undo()
    assert refusal_of(lambda: page.ask(wire.Undo(1, action="twice"))).code == "not-yours-to-undo"
    assert page.commands == ["crash n1"]


def test_a_tab_is_sent_only_its_own_actions_and_nobody_its_secret():
    room = a_room()
    one, other, old = Page(room, "secret", True), Page(room, "b", True), Page(room, "c", True, actions=False)
    one.press("crash n1")
    assert (len(one.actions), other.actions, old.of("actions")) == (1, [], [])
    assert "secret" not in str([one.raw, other.raw, old.raw, room.tree.current.actions])


def test_a_lead_has_the_actions_of_a_student_who_drives_and_other_students_do_not():
    room = a_room()
    room.audience.set_class_driver("ada")
    lead, ada, bo = (Page(room, seat, seat=seat) for seat in ("lead", "ada", "bo"))
    ada.press("crash n1", hold=True, ahead=wire.Horizon(("raft",), 1_000_000))
    assert lead.actions == ada.actions
    assert lead.actions[0]["origin"]["settled"]
    assert bo.actions == []


def test_a_command_without_an_action_is_not_undone_with_the_one_before():
    page = Page(a_room(), "a", drives=True)
    page.press("crash n1")
    page.room.command("crash n2", None)
    assert refusal_of(page.undo).code == "not-yours-to-undo"


def test_the_oldest_actions_are_forgotten(monkeypatch):
    monkeypatch.setattr(actions, "MAX_ACTIONS", 3)
    page = Page(a_room(), "a", drives=True)
    for i in range(5):
        page.press(f"request c1 put x {i}", id=str(i))
    assert [it["id"] for it in page.actions] == ["2", "3", "4"]


def test_a_link_hands_its_actions_to_its_reader_unless_somebody_else_has_acted():
    room = a_room()
    past = wire.PastAction(room.tree.current.timeline.head, room.tree.current.timeline.time, ("raft", ""))
    room.tree.current.timeline.execute("crash n1")
    reader, other = Page(room, "a", drives=True), Page(room, "b", drives=True)
    assert refusal_of(lambda: reader.ask(wire.Adopt(1, (past, past)))).code == "bad-message"
    reader.ask(wire.Adopt(1, (past,)))
    assert refusal_of(lambda: other.ask(wire.Adopt(1, (past,)))).code == "not-yours-to-undo"
    reader.undo()
    assert reader.commands == []


def a_visitor(room, tab="a"):
    page = Page(room, tab)
    page.ask(wire.Fork(1))
    page.press("crash n1")
    return page


@pytest.mark.parametrize("named", ["", "b1", "an earlier branch"])
def test_a_tab_finds_its_copy_without_knowing_its_name(named):
    first = a_visitor(a_room())
    first.leave()
    assert Page(first.room, "a", on=named).commands == ["crash n1"]
    assert Page(first.room, "b", on=named).commands == []


def test_a_copy_that_its_owner_has_left_is_closed_to_other_tabs():
    owner = a_visitor(a_room())
    copy, line = owner.branch.id, owner.branch.timeline
    owner.ask(wire.Return(1, keep=True, action=a_press()))
    other = Page(owner.room, "b", on=copy)
    assert not other.branch.private
    assert (
        refusal_of(lambda: other.ask(wire.Fork(1, wire.At(copy, line.head, line.time)))).code
        == "unknown-branch"
    )
    assert (
        refusal_of(lambda: other.ask(wire.Undo(1, action=owner.actions[-1]["id"]))).code
        == "not-yours-to-undo"
    )
    reloaded = Page(owner.room, "a", on=copy, replaces=owner.name)
    assert not reloaded.branch.private
    reloaded.undo()
    assert reloaded.commands == ["crash n1"]


def test_a_duplicated_tab_gets_a_fork_and_a_reloaded_one_does_not():
    first = a_visitor(a_room())
    first.ask(wire.Arrange(1, (MARK,)))
    twin = Page(first.room, "a", on=first.branch.id)
    assert (twin.commands, twin.branch.arrangement) == (["crash n1"], (MARK,))
    twin.undo()
    assert (twin.commands, first.commands) == ([], ["crash n1"])
    copy = first.branch
    assert Page(first.room, "a", replaces=first.name).branch is copy
    assert Page(first.room, twin.of("welcome")[0]["tab"], replaces=twin.name).branch not in (
        copy,
        first.room.tree.current,
    )


@pytest.mark.parametrize("departures", [["start over"], ["start over", "start over"], ["return"]])
def test_a_tab_and_its_duplicate_can_both_undo_a_departure(departures):
    first = a_visitor(a_room())
    for way in departures:
        first.start_over() if way == "start over" else first.ask(wire.Return(1, keep=True, action=a_press()))
    twin = Page(first.room, "a", on=first.branch.id)
    for page in (twin, first):
        for _ in departures:
            page.undo()
        assert page.commands == ["crash n1"]
        page.undo()
        assert page.commands == []
    assert first.branch is not twin.branch


async def test_a_duplicated_tab_keeps_its_fork_over_a_restart_without_a_press(tmp_path):
    async with server(tmp_path / "rooms.db") as first:
        room = first.make()
        twin = Page(room, "a", on=a_visitor(room).branch.id)
        await first.safe()
        tab, fork = twin.of("welcome")[0]["tab"], twin.branch.id
    async with server(tmp_path / "rooms.db") as second:
        back = Page(await second.hub.find(room.id), tab, on=fork)
        await second.safe()
        assert (back.branch.id, back.commands) == (fork, ["crash n1"])


async def test_actions_marks_and_copies_outlast_a_restart(tmp_path, monkeypatch):
    monkeypatch.setattr(actions, "MAX_ACTIONS", 3)
    async with server(tmp_path / "rooms.db") as first:
        room = first.make()
        room.tick(20.0)
        token, visitor, driver = room.token, a_visitor(room), Page(room, "d", drives=True)
        for text in ("crash n1", "crash n2", "restart n1", "crash n3"):
            driver.press(text, hold=True, ahead=wire.Horizon(("raft",), 100_000))
        driver.ask(wire.Arrange(1, (MARK,)))
        await first.safe()
        lists = visitor.actions, driver.actions
    async with server(tmp_path / "rooms.db") as second:
        back = await second.hub.find(room.id)
        back.token = token
        visitor, driver = Page(back, "a"), Page(back, "d", drives=True)
        await second.safe()
        assert (visitor.actions, driver.actions) == lists
        assert (visitor.commands, driver.branch.arrangement) == (["crash n1"], (MARK,))
        driver.undo()
        assert driver.commands == ["crash n1", "crash n2", "restart n1"]


async def test_a_restart_keeps_what_somebody_else_has_done_from_undo(tmp_path):
    async with server(tmp_path / "rooms.db") as first:
        room = first.make()
        Page(room, "d", drives=True).press("crash n1")
        room.command("crash n2", None)
        await first.safe()
    async with server(tmp_path / "rooms.db") as second:
        back = await second.hub.find(room.id)
        back.token = room.token
        driver = Page(back, "d", drives=True)
        await second.safe()
        assert refusal_of(driver.undo).code == "not-yours-to-undo"


async def test_undo_brings_back_the_room_after_start_over_and_a_restart(tmp_path):
    async with server(tmp_path / "rooms.db") as first:
        room = first.make()
        driver = Page(room, "d", drives=True)
        driver.press("crash n1")
        driver.start_over(everybody=True)
        assert (driver.commands, driver.branch.private) == ([], False)
        await first.safe()
    async with server(tmp_path / "rooms.db") as second:
        back = await second.hub.find(room.id)
        back.token = room.token
        driver = Page(back, "d", drives=True)
        await second.safe()
        driver.undo()
        assert (driver.commands, driver.branch) == (["crash n1"], back.tree.current)


def test_start_over_asks_only_about_sessions_and_znodes_that_somebody_has_made():
    page = Page(a_live_room(), "d", drives=True)
    page.press("crash n1")
    page.start_over(everybody=True, careful=True)
    page.branch.timeline.advance(2_000_000)
    page.press(CREATE)
    page.branch.timeline.advance(4_000_000)
    page.room.clock.external.append(Mock(count_told_after=lambda _: 2))
    refusal = refusal_of(lambda: page.start_over(everybody=True, careful=True))
    assert (refusal.code, refusal.params) == ("removes-data", {"sessions": 2, "znodes": 1})


@pytest.mark.parametrize("is_class", [False, True])
def test_a_claim_starts_over_at_its_first_sentence_and_in_a_class_waits_for_the_desk(is_class):
    room = make_room(claims()["raft-log-replication"].scenario.config)
    room.audience.set_class_driver("lead" if is_class else None)
    Page(room, "d", drives=True, seat="lead" if is_class else "").start_over(everybody=True)
    line = room.tree.current.timeline
    [said] = [event for event in line.events(1, line.head) if event.kind == "say"]
    room.tick(1)
    assert (line.time == said.time) == is_class


def test_a_reset_is_not_undone_over_somebody_elses_work():
    driver = Page(a_live_room(), "d", drives=True)
    driver.start_over(everybody=True)
    Page(driver.room, "e", drives=True).press("crash n1")
    assert refusal_of(driver.undo).code == "not-yours-to-undo"


@pytest.mark.parametrize("why", ["has no token", "drives as a student"])
def test_only_a_driver_undoes_a_reset(why):
    driver = Page(a_live_room(), "d", drives=True)
    room = driver.room
    driver.press("crash n1")
    driver.start_over(everybody=True)
    fresh = room.tree.current
    driver.leave()
    if why == "drives as a student":
        room.audience.set_class_driver("ada")
    same_tab = Page(room, "d", seat="ada" if why == "drives as a student" else "")
    assert (refusal_of(same_tab.undo).code, room.tree.current) == ("not-driver", fresh)


def test_a_lone_driver_returns_from_a_comparison_to_the_room_as_it_was():
    driver = Page(a_live_room(), "d", drives=True)
    driver.press("crash n1")
    driver.start_over()
    driver.room.tick(1)
    assert driver.branch.private
    assert "restart n1" in [text for _, _, text in driver.room.tree.current.timeline.journal]
    driver.undo()
    assert (driver.commands, driver.branch) == (["crash n1"], driver.room.tree.current)


def test_a_driver_who_has_reconnected_is_not_repaired_after():
    driver = Page(a_live_room(), "d", drives=True)
    driver.press("crash n1")
    driver.leave()
    back = Page(driver.room, "d", drives=True)
    for _ in range(3):
        back.room.tick(GONE)
    assert back.commands == ["crash n1"]


def test_a_newcomer_is_told_whether_the_room_has_been_used():
    room = a_live_room()
    assert "used" not in Page(room, "a").of("welcome")[0]
    Page(room, "d", drives=True).press("crash n1")
    assert Page(room, "b").of("welcome")[0]["used"]
