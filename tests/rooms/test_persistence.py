"""Rooms that are written down come back: the same history, the same moment, the same people's rights."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

import pytest

from app.rooms import frozen_keyframe, persistence, recovery, wire
from app.rooms.hub import Hub
from app.rooms.room import Room
from app.settings import Settings
from app.sim.config import ClusterConfig
from app.sim.errors import Refused
from app.sim.previews import first_config
from app.sim.simulation import Simulation
from app.sim.timeline import Timeline
from app.sim.trace import lines
from app.storage.sqlite import Sqlite
from tests.rooms.people import join

pytestmark = pytest.mark.anyio
TITLE = {"en": "A room", "zh": "房间"}
TOKEN = "the-driver-token"


class Server:
    """A hub over a file, without its pump."""

    def __init__(self, path: Path, settings: Settings) -> None:
        self.database = Sqlite(str(path))
        self.hub = Hub(settings)

    def make(self, config: ClusterConfig | None = None, id: str | None = None) -> Room:
        return self.hub.add(TITLE, self.hub.timeline(config or first_config("raft")), token=TOKEN, id=id)

    async def safe(self) -> None:
        await self.database.wait_until_settled(self.database.last_write)


@asynccontextmanager
async def server(path: Path, **settings: Any) -> AsyncIterator[Server]:
    """It ends as if it were killed: nothing is said goodbye to."""
    running = Server(path, Settings.model_validate(settings))
    await running.database.open()
    await running.hub.keep_in(running.database)
    try:
        yield running
    finally:
        await running.database.close()


def live(room: Room, rounds: int = 12) -> None:
    """A driver's doings: commands now and then, in the past, and in a private branch."""
    driver, watcher = join(room, drives=True), join(room)
    for n, text in enumerate(
        ["crash n1", "restart n1", "partition n1 n2 | n3 n4 n5", "heal"] * (rounds // 4)
    ):
        room.tick(2.0 + n / 7)
        driver.say(text)
    room.tick(3.0)
    line = room.tree.current.timeline
    (event,) = line.events(line.head // 2, line.head // 2)
    driver.say("crash n3", wire.At(room.tree.current.id, event.seq, event.time))
    room.tick(4.0)
    private = watcher.ask(wire.Fork(1))["branch"]
    watcher.say("crash n5")
    room.tick(1.0)
    watcher.ask(wire.Transport(1, speed=0.1))
    watcher.leave()
    assert room.tree.get(private)
    driver.ask(wire.Transport(1, action="pause"))
    driver.leave()


def pictures(room: Room) -> dict[str, Any]:
    return {
        b.id: (
            b.timeline.hash(),
            b.timeline.head,
            b.timeline.time,
            b.playing,
            b.speed,
            b.parent,
            b.describe(),
        )
        for b in room.tree
    }


def written_in(folder: Path) -> bytes:
    """All bytes of all files: a dump would show some of them otherwise."""
    return b"".join(file.read_bytes() for file in folder.iterdir())


async def test_everything_comes_back_to_the_same_moment(tmp_path: Path) -> None:
    async with server(tmp_path / "q.db") as first:
        room = first.make()
        live(room)
        await first.safe()
        before, life, current = pictures(room), room.record.life, room.tree.current.id
    assert len(before) == 3
    async with server(tmp_path / "q.db") as second:
        assert room.id not in second.hub.rooms
        again = await second.hub.find(room.id)
        assert pictures(again) == before
        assert (again.record.life, again.tree.current.id, again.record.title) == (life, current, TITLE)
        assert again.config == room.config
        assert again.record.proves(TOKEN)
        assert not again.record.proves("another")
        assert again.tree.next_name() == "b3", "no name is given twice"
        for branch in again.tree:
            commands = branch.timeline.journal
            assert commands == room.tree.get(branch.id).timeline.journal  # type: ignore[union-attr]
    assert TOKEN.encode() not in written_in(tmp_path)


async def test_only_a_room_whose_name_is_known_has_something_to_forget(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    async with server(tmp_path / "q.db") as first:
        written: list[str] = []
        write = first.database.write_for
        monkeypatch.setattr(first.database, "write_for", lambda *it: written.append(it[2]) or write(*it))
        first.make()
        assert written
        assert not [sql for sql in written if sql.startswith("DELETE")]
        first.make(id="live")
        assert [sql for sql in written if sql.startswith("DELETE")]


async def test_a_room_that_began_standing_still_stands_after_a_restart(tmp_path: Path) -> None:
    """A lesson's room, before anybody has touched it."""
    async with server(tmp_path / "q.db") as first:
        room = first.hub.add(TITLE, first.hub.timeline(first_config("raft")), playing=False)
        await first.safe()
    async with server(tmp_path / "q.db") as second:
        assert not (await second.hub.find(room.id)).tree.current.playing


async def test_a_running_branch_comes_back_no_earlier_than_anybody_saw_it(tmp_path: Path) -> None:
    async with server(tmp_path / "q.db") as first:
        room = first.make()
        person = join(room, drives=True)
        for _ in range(30):
            room.tick(0.05)
            await asyncio.sleep(0)
        person.say("crash n2")
        for _ in range(30):
            room.tick(0.05)
            await first.safe()
        seen, now = room.tree.current.timeline, person.of("events")[-1]["now"]
    async with server(tmp_path / "q.db") as second:
        line = (await second.hub.find(room.id)).tree.current.timeline
        assert line.time >= now
        assert line.time - now <= 2 * persistence.AHEAD * 0.02 * 1_000_000
        assert lines(line.events(1, seen.head)) == lines(seen.events(1, seen.head)), (
            "what was seen is a beginning of it"
        )
        back = join(await second.hub.find(room.id), resume=wire.Resume("b1", seen.head, room.record.life))
        await second.safe()
        assert back.of("welcome")[0]["view"] is None, "a page goes on where it was"


async def test_nobody_hears_of_a_command_before_it_is_safe(tmp_path: Path) -> None:
    async with server(tmp_path / "q.db") as first:
        room = first.make()
        driver, watcher = join(room, drives=True), join(room)
        await first.safe()
        for person in (driver, watcher):
            person.raw.clear()
        driver.say("crash n2")
        room.tick(0.05)
        late = join(room)
        assert not driver.raw
        assert not watcher.raw
        assert not late.raw
        assert await room.barrier.wait_until_durable()
        assert "crash n2" in watcher.raw[0]
        assert late.of("welcome")[0]["view"]["nodes"]["n2"]["status"] == "crashed"


async def test_when_time_alone_goes_by_nobody_waits_for_the_disk(tmp_path: Path) -> None:
    async with server(tmp_path / "q.db") as first:
        room = first.make()
        person = join(room)
        room.tick(0.05)
        await first.safe()
        heard, written = len(person.of("events")), first.database.last_write
        for n in range(1, 15):
            room.tick(0.05)
            assert len(person.of("events")) == heard + n, "though nothing more has been written"
        assert first.database.last_write - written <= 2


async def long_run(server: Server) -> Room:
    """A room that has stopped after two minutes, with a command every other second."""
    room = server.make()
    driver = join(room, drives=True)
    for n in range(60):
        room.tick(2.0)
        driver.say(f"request c1 put x {n}")
    driver.ask(wire.Transport(1, action="pause"))
    await server.safe()
    return room


@pytest.mark.parametrize("linked", [0, 1_000_000])
async def test_a_long_run_comes_back_from_a_keyframe(
    linked: int, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """With all its commands, as long as a link may hold them."""
    monkeypatch.setattr(persistence, "LINKED", linked)
    monkeypatch.setattr(persistence, "EVENTS", 400)
    monkeypatch.setattr(persistence, "SHARE", 1e9)
    async with server(tmp_path / "q.db") as first:
        room = await long_run(first)
        line, life = room.tree.current.timeline, room.record.life
        ((commands,),) = await first.database.read("SELECT count(*) FROM commands")
        bases = await first.database.read("SELECT seq FROM keyframes ORDER BY seq")
    assert line.head > 1500
    assert len(bases) == 2, "the last two are enough"
    assert commands == len(line.journal) if linked else 0 < commands < 50
    async with server(tmp_path / "q.db") as second:
        again = await second.hub.find(room.id)
        found = again.tree.current.timeline
        (base,), (later,) = bases
        assert (found.oldest_event, found.head, found.time, again.record.life) == (
            base + 1, line.head, line.time, life,
        )  # fmt: skip
        assert (found.origin, found.journal) == (
            (0, line.journal) if linked else (base, [entry for entry in line.journal if entry[0] >= base])
        )
        assert lines(found.events(base + 1, line.head)) == lines(line.events(base + 1, line.head))
        driver = join(again, drives=True)
        driver.say("request c1 put x 99")
        driver.ask(wire.Fork(1, wire.At("b1", later + 5, 0)))
        driver.say("crash n1")
        before = pictures(again)
        await second.safe()
    async with server(tmp_path / "q.db") as third:
        longest = await third.hub.find(room.id)
        assert pictures(longest) == before, "and once more, with a branch of it"
    monkeypatch.setattr(recovery, "HISTORY_SECONDS", -1.0)
    async with server(tmp_path / "q.db") as fourth:
        for branch in (await fourth.hub.find(room.id)).tree:
            whole = longest.tree.get(branch.id)
            assert branch.timeline.view() == whole.timeline.view(), "the same, where history would take long"
            assert branch.timeline.oldest_event > whole.timeline.oldest_event, "without it"


async def test_long_commands_are_forgotten_sooner(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(persistence, "LINKED", 0)
    monkeypatch.setattr(persistence, "WRITTEN", 200)
    monkeypatch.setattr(persistence, "SHARE", 1e9)
    async with server(tmp_path / "q.db") as first:
        room = first.make()
        driver = join(room, drives=True)
        for _ in range(40):
            driver.say("request c1 put x 12345")
            room.tick(0.05)
        await first.safe()
        ((commands,),) = await first.database.read("SELECT count(*) FROM commands")
        assert room.tree.current.timeline.head < persistence.EVENTS
        assert 0 < commands <= 20, "what came before the last two keyframes is not needed"


async def test_a_keyframe_that_is_not_the_branch_is_never_relied_on(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    """It is told, and everything comes back from the commands."""
    monkeypatch.setattr(persistence, "LINKED", 0)
    monkeypatch.setattr(persistence, "EVENTS", 400)
    monkeypatch.setattr(persistence, "SHARE", 1e9)
    freeze = frozen_keyframe.freeze

    def forgetful(sim: Simulation) -> bytes:
        twin = sim.copy()
        twin.cluster.processes[0].state.commit_index = 0
        return freeze(twin)

    monkeypatch.setattr(frozen_keyframe, "freeze", forgetful)
    async with server(tmp_path / "q.db") as first:
        room = await long_run(first)
        before = pictures(room)
        assert await first.database.read("SELECT seq FROM keyframes") == []
    assert caplog.text.count("would come back otherwise from a keyframe") == 1
    assert "processes / 0 / state / commit_index" in caplog.text
    async with server(tmp_path / "q.db") as second:
        assert pictures(await second.hub.find(room.id)) == before


async def test_branches_that_make_way_are_forgotten(tmp_path: Path) -> None:
    async with server(tmp_path / "q.db", max_branches=3) as first:
        room = first.make()
        driver = join(room, drives=True)
        for _ in range(20):
            room.tick(2.0)
        for node in ("n1", "n2", "n3"):
            driver.say(f"crash {node}", wire.At("b1", 40, 10**9))
        await first.safe()
        wanted = [branch.id for branch in room.tree]
        assert await first.database.read("SELECT id FROM branches ORDER BY id") == [(id,) for id in wanted]
        commands = await first.database.read("SELECT branch, text FROM commands ORDER BY branch")
    assert commands == [("b3", "crash n2"), ("b4", "crash n3")]


# -- sleep ---------------------------------------------------------------------------------------


async def test_a_room_that_nobody_uses_sleeps_and_wakes(tmp_path: Path) -> None:
    async with server(tmp_path / "q.db", idle_minutes=0.0001) as running:
        room, live_one = running.make(), running.make(id="live")
        join(room, drives=True).leave()
        before = pictures(room)
        await asyncio.sleep(0.02)
        await running.hub._tick(0.05)
        assert set(running.hub.rooms) == {"live"}
        with pytest.raises(Refused):
            running.hub.get(room.id)
        again, same = await asyncio.gather(running.hub.find(room.id), running.hub.find(room.id))
        assert again is same
        assert again is not room
        assert pictures(again) == before
        assert live_one.record.life == running.hub.rooms["live"].record.life


async def test_where_there_are_too_many_one_that_nobody_uses_sleeps(tmp_path: Path) -> None:
    async with server(tmp_path / "q.db", max_rooms=2) as running:
        used, unused = running.make(), running.make()
        person = join(used)
        third = running.make()
        assert set(running.hub.rooms) == {used.id, third.id}
        join(third)
        with pytest.raises(Refused, match="2 rooms"):
            await running.hub.find(unused.id)
        person.leave()
        assert (await running.hub.find(unused.id)).record.proves(TOKEN)
        assert set(running.hub.rooms) == {unused.id, third.id}


async def test_the_live_room_comes_back_at_once_and_another_cluster_does_not(tmp_path: Path) -> None:
    for seed, expected in ((3, False), (3, True), (4, False), (4, True)):
        running = Server(tmp_path / "q.db", Settings())
        running.make(ClusterConfig(seed=seed), id="live")
        await running.database.open()
        await running.hub.keep_in(running.database)
        room = running.hub.get("live")
        person = join(room, drives=True)
        crashed = room.tree.current.timeline.view()["nodes"]["n4"]["status"] == "crashed"
        assert crashed is expected
        if not crashed:
            person.say("crash n4")
        await running.database.close()


async def stored_rooms(database) -> set[str]:
    return {id for (id,) in await database.read("SELECT id FROM rooms")}


async def test_asking_for_an_unknown_room_puts_no_other_to_sleep(tmp_path: Path) -> None:
    async with server(tmp_path / "q.db", max_rooms=2) as running:
        rooms = {running.make().id for _ in range(2)}
        with pytest.raises(Refused, match="was not found"):
            await running.hub.find("nowhere")
        assert running.hub.rooms.keys() == rooms


async def test_what_is_old_and_too_many_is_forgotten(tmp_path: Path) -> None:
    async with server(tmp_path / "q.db") as first:
        rooms = [first.make().id for _ in range(5)]
        for age, id in enumerate(rooms):
            first.database.write("UPDATE rooms SET used = used - ? WHERE id = ?", age * 86_400, id)
    async with server(tmp_path / "q.db", keep_days=3.5, max_kept_rooms=3) as second:
        await second.hub._tidying
        assert await stored_rooms(second.database) == set(rooms[:3])
        for table in ("rooms", "branches"):
            assert await second.database.read(f"SELECT count(*) FROM {table}") == [(3,)]
        with pytest.raises(Refused, match="was not found"):
            await second.hub.find(rooms[4])


async def test_at_the_limit_only_untouched_rooms_go(tmp_path: Path) -> None:
    async with server(tmp_path / "q.db") as first:
        used = [first.make() for _ in range(3)]
        for room in used:
            join(room, drives=True).say("crash n1")
            first.database.write("UPDATE rooms SET used = 1 WHERE id = ?", room.id)
        first.make()
    async with server(tmp_path / "q.db", max_kept_rooms=2) as second:
        await second.hub._tidying
        assert await stored_rooms(second.database) == {room.id for room in used}


# -- what cannot be computed again ------------------------------------------------------------------


async def test_a_branch_goes_as_far_as_it_can_be_computed(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    async with server(tmp_path / "q.db") as first:
        room = first.make(ClusterConfig(seed=2))
        driver = join(room, drives=True)
        driver.say("crash n1")
        room.tick(2.0)
        driver.say("crash n2")
        first.database.write("UPDATE commands SET text = 'dance' WHERE text = 'crash n2'")
    async with server(tmp_path / "q.db") as second:
        again = await second.hub.find(room.id)
        assert again.record.life != room.record.life, "no page goes on as if it had seen it"
        nodes = again.tree.current.timeline.view()["nodes"]
        assert [nodes[name]["status"] for name in ("n1", "n2")] == ["crashed", "up"]
        assert again.record.proves(TOKEN)
        await second.safe()
        aside = f"{room.id}.{room.record.life}"
        kept = await second.database.read("SELECT text FROM commands WHERE room = ?", aside)
        assert kept == [("crash n1",), ("dance",)], "nothing that was written down is lost"
    assert caplog.text.count("cannot be computed again") == 1


async def test_a_room_without_a_history_begins_anew(tmp_path: Path) -> None:
    async with server(tmp_path / "q.db") as first:
        room = first.make(ClusterConfig(seed=2))
        join(room, drives=True).say("crash n1")
        first.database.write("DELETE FROM branches")
    async with server(tmp_path / "q.db") as second:
        again = await second.hub.find(room.id)
        assert again.record.life != room.record.life
        assert again.tree.current.timeline.hash() == Timeline(ClusterConfig(seed=2)).hash()
        assert again.record.proves(TOKEN)
