"""Watching and visiting do not age the live room: an unattended branch rests, and an arrival renews it."""

import pytest

from app.rooms import persistence, renewal, wire
from app.rooms.actions import author_of
from app.rooms.hub import Hub
from app.rooms.resting import AWAKE_SECONDS
from app.rooms.room import Room
from app.server.live_room import make_live
from app.settings import Settings
from app.sim.config import ClusterConfig
from app.sim.errors import Refused
from app.sim.timeline import Timeline
from tests.rooms.people import TOKEN, Person, make_room
from tests.rooms.test_demos import RealClient
from tests.rooms.test_live_opening import holds
from tests.rooms.test_persistence import Server
from tests.sweeping import sampled

pytestmark = [pytest.mark.anyio, pytest.mark.ci]
ROUTINE = 1_000
ROUTINE_SECONDS = 70
"""The wall time in which the live room has more routine events than that, after an action has settled."""


@pytest.fixture(autouse=True)
def short_stretches(monkeypatch):
    monkeypatch.setattr(renewal, "ROUTINE_EVENTS", ROUTINE)


def settings(**chosen):
    return Settings(live_token=TOKEN, **chosen)


def arrive(room: Room, tab: str = "", drives: bool = False, **shown) -> Person:
    """A page comes. The room ticks between its `hello` and its `show`."""
    person = Person(room)
    hello = wire.Hello(wire.VERSION, TOKEN if drives else None, page=f"page-{id(person)}", tab=tab)
    person.viewer = room.join(hello, "en", person.send, trusted=False)
    room.tick(0.05)
    attend(person, **shown)
    return person


def attend(person: Person, services=("raft",), **shown) -> None:
    person.ask(wire.Show(1, services, **{"background": False, "rests": True} | shown))


def wait(room: Room, seconds: int, attentive: Person | None = None) -> None:
    for _ in range(0, seconds, 5):
        room.tick(5)
        if attentive:
            attend(attentive)


def line_of(room: Room) -> Timeline:
    return room.tree.current.timeline


def texts(line: Timeline) -> list[str]:
    return [text for *_, text in line.journal]


@pytest.fixture
def room() -> Room:
    return make_live(Hub(settings()))


def aged(room: Room, *commands: str) -> Person:
    """A visitor watches while a script gives commands, and until a renewal is due."""
    watcher = arrive(room)
    for text in commands:
        room.command(text, None)
        room.repairs.note(watcher.viewer)  # faults stay while their author is here
        wait(room, 10, watcher)
    wait(room, ROUTINE_SECONDS, watcher)
    assert room.tree.spare
    return watcher


# -- background work -----------------------------------------------------------------------------------------


async def test_visits_add_no_command(room):
    arrive(room).leave()
    before = texts(line_of(room))
    for background in (False, True, False):
        copier = arrive(room, background=background)
        room.tick(1)
        copier.ask(wire.Fork(1))
        room.tick(1)
        copier.leave()
    assert texts(line_of(room)) == before == ["load c1 off on raft", "load c1 off on quorum"]


async def test_loads_are_off_for_real_clients_whom_nobody_watches(room):
    room.clock.external.append(RealClient())
    room.tick(0.3)
    room.tick(0.3)
    assert texts(line_of(room)) == ["load c1 off on raft", "load c1 off on quorum"]


async def test_a_visitor_has_loads_and_demos_in_a_copy(room):
    visitor = arrive(room)
    copy = room.tree.get(visitor.ask(wire.Fork(1))["branch"])
    attend(visitor, ("2pc",), background=True)
    wait(room, 10)
    assert {"load c1 400ms on raft", "request guest1 transfer 1000 on 2pc"} <= {*texts(copy.timeline)}
    assert len(line_of(room).journal) == 2


# -- resting -------------------------------------------------------------------------------------------------


def resting_room(drives: bool = True) -> tuple[Room, Person]:
    room = make_room()
    person = arrive(room, drives=drives)
    wait(room, int(AWAKE_SECONDS) - 5)
    assert not room.tree.current.rests
    wait(room, 5)
    return room, person


WAKERS = {
    "attention": lambda room, person: attend(person),
    "arrival": lambda room, person: arrive(room),
    "command": lambda room, person: room.command("crash n1", None),
    "real client": lambda room, person: room.clock.external.append(RealClient()),
}


@pytest.mark.parametrize("waker", WAKERS)
async def test_an_unattended_branch_rests_and_wakes_where_it_stood(waker):
    room, person = resting_room()
    stood = line_of(room).time
    assert person.of("transport")[-1]["transport"].items() >= {"rests": True, "playing": True}.items()
    person.ask(wire.Ahead(1, ("raft",), 1000))
    wait(room, 600)
    assert line_of(room).time == stood == person.of("events")[-1]["now"]
    WAKERS[waker](room, person)
    room.tick(0.05)
    assert 0 < line_of(room).time - stood <= 2_000
    assert "rests" not in person.of("transport")[-1]["transport"]


KEEPERS = {
    "released page": lambda room, person: arrive(room, rests=False),
    "background": lambda room, person: attend(person, background=True),
    "speed": lambda room, person: person.ask(wire.Transport(1, speed=0.001)),
    "class": lambda room, person: room.audience.set_class_driver("lead"),
    "story": lambda room, person: person.ask(wire.Tell(1, (), 0, 10**9, 600, 0)),
    "real client": WAKERS["real client"],
}


@pytest.mark.parametrize("keeper", KEEPERS)
async def test_what_keeps_a_branch_running(keeper):
    room, person = resting_room()
    KEEPERS[keeper](room, person)
    room.tree.current.unattended_seconds = AWAKE_SECONDS
    room.tick(0.05)
    assert not room.tree.current.rests


async def test_a_script_keeps_a_branch_running():
    room = make_room(ClusterConfig.model_validate({"script": [{"at": "9s", "do": ["crash n1"]}]}))
    arrive(room)
    wait(room, int(AWAKE_SECONDS) + 5)
    assert not room.tree.current.rests


# -- renewal -------------------------------------------------------------------------------------------------


async def test_an_arrival_gives_back_heartbeats_and_keeps_znodes_sessions_and_faults(room):
    watcher = aged(room, "tell c1 zk 'create -e /mine' on zookeeper", "clock n2 1.01")
    old = line_of(room)
    copy = watcher.ask(wire.Fork(1))["branch"]
    bystander = arrive(room, rests=False)
    assert room.tree.current.id == "b1-2"
    new = line_of(room)
    assert new.head < old.head - ROUTINE // 2
    assert new.journal == old.journal
    assert new.events(1, new.head) == old.events(1, new.head)
    assert holds(new, "znode('n1', '/mine')")
    assert new.view()["nodes"]["n2"]["clock"] == 1.01
    assert [(it.id, it.parent) for it in room.tree] == [(copy, "b1-2"), ("b1-2", None)]
    assert bystander.of("welcome")[0]["branch"] == "b1-2"
    assert watcher.viewer.private == copy


async def test_a_watcher_is_moved_and_a_page_that_was_away_gets_a_picture(room):
    watcher = aged(room)
    head = line_of(room).head
    arrive(room)
    assert watcher.of("snapshot")[-1]["branch"] == "b1-2"
    back = Person(room)
    room.join(wire.Hello(wire.VERSION, resume=wire.Resume("b1", head)), "en", back.send, trusted=False)
    assert back.of("welcome")[0]["view"]["seq"] == line_of(room).head


POSTPONERS = {
    "reader": lambda room, person: attend(person, past=True),
    "released page": lambda room, person: attend(person, rests=False),
    "real client": WAKERS["real client"],
    "author": lambda room, person: room.tree.current.note_action(person.viewer.author),
    "author who reloads": lambda room, person: room.tree.current.note_action(author_of("newcomer")),
}


@pytest.mark.parametrize("postponer", POSTPONERS)
async def test_who_postpones_a_renewal(room, postponer):
    POSTPONERS[postponer](room, aged(room))
    arrive(room, "newcomer")
    assert room.tree.current.id == "b1"


@pytest.mark.parametrize(
    "commands",
    [
        ["tell c1 zk 'create -t 600000 /brief' on zookeeper"],
        ["join c2 on zookeeper", "tell c2 open n1 0 - 30000000 0 127.0.0.1 on zookeeper", "crash c2"],
        ["load c1 30s on raft"],
    ],
    ids=["ttl", "session", "timer"],
)
async def test_what_is_running_out_postpones_a_renewal(room, commands):
    aged(room, *commands)
    arrive(room)
    assert room.tree.current.id == "b1"


async def test_only_the_latest_events_are_searched_and_an_older_spare_stays(room, monkeypatch):
    wait(room, 60, aged(room))
    spare, searched = room.tree.spare, []
    monkeypatch.setattr(renewal, "MAX_SEARCHED_EVENTS", 10)
    monkeypatch.setattr(renewal, "is_news", lambda event, _: searched.append(event.seq))
    renewal.Renewal(room.record, room.resting, room.branching).note(())
    assert room.tree.spare is spare
    assert min(searched) > spare.timeline.head


async def test_a_command_ends_the_stretch(room):
    aged(room)
    room.command("request c1 put x 9 on raft", None)
    arrive(room)
    assert (room.tree.current.id, room.tree.spare) == ("b1", None)


async def test_a_replaced_name_leads_on_and_a_press_that_crossed_the_renewal_lands(room):
    watcher = aged(room)
    seen = wire.At("b1", line_of(room).head, line_of(room).time)
    arrive(room)
    with pytest.raises(Refused, match="b1-2"):
        room.command("crash n1", seen)
    copy = room.tree.get(watcher.ask(wire.Fork(1, seen))["branch"])
    assert (copy.parent, copy.fork_seq) == ("b1-2", line_of(room).head)
    now = wire.At("b1", line_of(room).head, line_of(room).time)
    assert room.command("crash n1", now)["branch"] == "b1-2"
    assert room.tree.find("b1-3") is room.tree.find("b2") is None


async def test_a_renewal_deletes_no_other_branch():
    room = make_live(Hub(settings(max_branches=2)))
    room.command("request c1 put x 9 on raft", wire.At("b1", 1_000, 0))
    aged(room)
    arrive(room)
    assert [(it.id, it.parent) for it in room.tree] == [("b1", None), ("b2-2", "b1")]


async def test_a_renewal_that_was_postponed_goes_back_beyond_trimmed_history():
    room = make_live(Hub(settings(max_events=2_000)))
    wait(room, 120, aged(room))
    assert line_of(room).oldest_event > room.tree.spare.timeline.head
    arrive(room)
    assert line_of(room).oldest_event == 1


# -- a day, a lock queue, a restart --------------------------------------------------------------------------


def day_of_visitors(room: Room, minutes: int) -> int:
    """One tab is forgotten, and every minute a visitor comes, presses in a copy, and goes. Return the longest
    that the shared run has been."""
    arrive(room)
    longest = 0
    for minute in range(minutes):
        visitor = arrive(room, f"tab-{minute}")
        wait(room, 20, visitor)
        visitor.ask(wire.Fork(1))
        visitor.say("crash n1")
        visitor.ask(wire.Return(1))
        visitor.leave()
        wait(room, 40)
        longest = max(longest, line_of(room).head)
    return longest


@pytest.mark.parametrize(
    ("minutes", "routine", "most"), sampled([(4, ROUTINE, ROUTINE + 3_500), (24 * 60, 10_000, 14_000)], 1)
)
async def test_visitors_do_not_fill_the_history(room, monkeypatch, minutes, routine, most):
    monkeypatch.setattr(renewal, "ROUTINE_EVENTS", routine)
    assert day_of_visitors(room, minutes) < most
    assert (len(line_of(room).journal), line_of(room).oldest_event, len(room.tree)) == (2, 1, 1)


async def started(path, **chosen) -> tuple[Server, Room]:
    running = Server(path, settings(**chosen))
    running.hub.open(make_live(running.hub))
    await running.database.open()
    await running.hub.keep_in(running.database)
    return running, running.hub.get("live")


def last_transfer(room: Room) -> list[str]:
    excerpt = line_of(room).excerpts()["2pc"]
    return [rule for event in excerpt.events for rule, _ in event.why if rule in ("begin", "commit")]


@pytest.mark.parametrize("rounds", sampled([3, 150], 1))
async def test_a_transfer_outlasts_a_drivers_lock_queue_and_a_restart(tmp_path, monkeypatch, rounds):
    if rounds < 100:
        monkeypatch.setattr(persistence, "EVENTS", 500)
        monkeypatch.setattr(persistence, "SHARE", float("inf"))
    limit = 2_000 if rounds < 100 else 100_000
    running, room = await started(tmp_path / "q.db", max_events=limit)
    driver = arrive(room, drives=True)
    for client in ("c2", "c3"):
        driver.say(f"join {client} on zookeeper")
    for _ in range(rounds):
        for client in ("c2", "c3"):
            driver.say(f"tell {client} run lock /queue 50 on zookeeper")
        wait(room, 40)
    transfer = line_of(room).excerpts()["2pc"].events
    assert line_of(room).oldest_event > transfer[-1].seq
    await running.database.close()
    running, room = await started(tmp_path / "q.db", max_events=limit)
    await running.database.close()
    assert last_transfer(room) == ["begin", "commit"]
    assert [it.seq for it in line_of(room).excerpts()["2pc"].events] == [it.seq for it in transfer]


@pytest.mark.parametrize("is_trimmed", [False, True])
async def test_the_moment_and_the_names_are_found_again_after_a_restart(tmp_path, monkeypatch, is_trimmed):
    chosen = {"max_events": 2_000} if is_trimmed else {}
    if is_trimmed:
        monkeypatch.setattr(persistence, "EVENTS", 1_000)
        monkeypatch.setattr(persistence, "SHARE", float("inf"))
    running, room = await started(tmp_path / "q.db", **chosen)
    watcher = aged(room, "request c1 put x 9 on raft")
    wait(room, 120 * is_trimmed, watcher)
    copy = room.tree.get(watcher.ask(wire.Fork(1))["branch"])
    watcher.say("crash n1")
    watcher.leave()
    moment, journal = room.tree.spare.timeline.head, line_of(room).journal
    for _ in range(2):
        await running.database.close()
        running, room = await started(tmp_path / "q.db", **chosen)
        assert "spare" not in {it.id for it in room.tree}
        room.renewal.renew("")
        assert (room.tree.find("b1").id, line_of(room).head, line_of(room).journal) == (
            "b1-2",
            moment,
            journal,
        )
        assert line_of(room).oldest_event <= journal[-1][0]
        assert room.tree.get(copy.id).timeline.view() == copy.timeline.view()
    await running.database.close()


async def test_the_copies_of_a_replaced_branch_come_back_with_one_past(tmp_path):
    running, room = await started(tmp_path / "q.db")
    visitors = [arrive(room), arrive(room), aged(room)]
    for number, visitor in enumerate(visitors, 1):
        visitor.ask(wire.Fork(1))
        visitor.say(f"crash n{number}")
        room.tick(1)
        visitor.leave()
    room.renewal.renew("")
    copies = {it.id: it.timeline for it in room.tree if it.private}
    await running.database.close()
    running, room = await started(tmp_path / "q.db")
    await running.database.close()
    again = {it.id: it.timeline for it in room.tree if it.private}
    assert {name: it.hash() for name, it in again.items()} == {name: it.hash() for name, it in copies.items()}
    assert len({id(it.keyframe_before(1_000)) for it in again.values()}) == 1
