"""A large keyframe is encoded in a thread. Its room loses nothing meanwhile, and other rooms do not wait."""

import asyncio
import threading

import pytest

from app.rooms import frozen_keyframe, persistence, wire
from app.sim.keyframe import check, freeze
from app.sim.previews import first_config
from app.sim.records import ignoring_appends
from app.sim.timeline import Timeline
from app.storage.database import NotKept
from tests.rooms.people import join
from tests.rooms.test_persistence import TITLE, server

pytestmark = pytest.mark.anyio


class Encoder:
    """Counts the keyframes, none of which may be encoded on the event loop."""

    def __init__(self):
        self.threads = []

    def __call__(self, sim):
        self.threads.append(threading.current_thread())
        return freeze(sim)


@pytest.fixture(autouse=True)
def encoder(monkeypatch):
    monkeypatch.setattr(frozen_keyframe, "MAX_INLINE_BYTES", 0)
    monkeypatch.setattr(frozen_keyframe, "freeze", found := Encoder())
    for name, value in {"EVENTS": 1_200, "PAST_EVENTS": 0, "LINKED": 0, "SHARE": 1e9}.items():
        monkeypatch.setattr(persistence, name, value)
    yield found
    assert threading.main_thread() not in found.threads


async def finish_jobs(room):
    while room.persistence._job is not None:
        await room.persistence._job


def write(room, driver, count):
    for number in range(count):
        driver.say(f"request c1 put k{number} 1")
        branch = room.tree.current
        room.clock.run_to(branch, branch.timeline.time + 400_000, 1_000)


async def long_room(running):
    """Return a paused room with several keyframes behind it, and its driver."""
    room = running.make()
    driver = join(room, drives=True)
    driver.ask(wire.Transport(1, action="pause"))
    while room.tree.current.timeline.head < 5_000:
        write(room, driver, 3)  # also between a job's beginning and its end
        await asyncio.sleep(0)
        write(room, driver, 1)
        await finish_jobs(room)
    return room, driver


def states(room):
    return room.tree.current.id, {branch.id: branch.timeline.view() for branch in room.tree}


async def stored_states(path, id):
    async with server(path) as again:
        return states(await again.hub.find(id))


async def test_commands_that_come_during_the_job_are_kept(tmp_path, caplog):
    async with server(tmp_path / "q.db") as first:
        room, _ = await long_room(first)
        assert await first.database.read("SELECT count(*) FROM keyframes") == [(2,)]
    assert await stored_states(tmp_path / "q.db", room.id) == states(room)
    assert not caplog.messages


async def test_a_new_branch_is_shown_and_acknowledged_when_it_is_stored(tmp_path):
    async with server(tmp_path / "q.db") as first:
        (room, driver), other = await long_room(first), first.make()
        await first.safe()
        told = []
        driver.say("crash n1", wire.At("b1", 1_800, 0))
        driver.say("crash n2")
        room.barrier.run_when_durable(lambda: told.append(room.tree.current.id in room.persistence.branches))
        join(other, drives=True).say("crash n1")
        assert (told, [*room.persistence.branches]) == ([], ["b1"])
        assert await other.barrier.wait_until_durable()
        assert await room.barrier.wait_until_durable()
        assert told == [True]
    assert await stored_states(tmp_path / "q.db", room.id) == states(room)


async def test_a_room_that_ends_during_the_job_is_as_before_and_acknowledges_nothing(tmp_path):
    async with server(tmp_path / "q.db") as first:
        room, driver = await long_room(first)
        before = states(room)
        driver.say("crash n1", wire.At("b1", 1_800, 0))
        answer = asyncio.create_task(room.barrier.wait_until_durable())
        await asyncio.sleep(0)
        first.hub._sleep(room)
        assert not await answer
        await finish_jobs(room)
    assert await stored_states(tmp_path / "q.db", room.id) == before


async def test_a_copy_of_the_present_takes_a_keyframe_that_is_encoded_already(tmp_path, encoder):
    async with server(tmp_path / "q.db") as first:
        room, _ = await long_room(first)
        count = len(encoder.threads)
        copy = join(room).ask(wire.Fork(1))["branch"]
        assert (copy in room.persistence.branches, len(encoder.threads)) == (True, count)
        await finish_jobs(room)
    assert await stored_states(tmp_path / "q.db", room.id) == states(room)


async def test_a_new_room_with_a_long_past_is_stored_before_anybody_hears_of_it(tmp_path):
    async with server(tmp_path / "q.db") as first:
        line = Timeline.replay(first_config("raft"), [], 2_000, None)
        room, ended = (first.hub.add(TITLE, line.fork(line.head), playing=False) for _ in range(2))
        asyncio.get_running_loop().call_soon(first.hub.discard, ended)
        with pytest.raises(NotKept):
            await first.hub.keep_new(ended)
        assert await first.hub.keep_new(room)
        await finish_jobs(ended)
    assert await stored_states(tmp_path / "q.db", room.id) == states(room)


@pytest.mark.parametrize("protocol", ["raft", "multi-paxos", "zab"])
def test_a_keyframe_stays_the_same_while_its_run_appends_to_shared_logs(protocol):
    line = Timeline(first_config(protocol))
    line.advance(1_000_000)
    sim = line.sim.copy()
    with ignoring_appends():
        data = freeze(sim)
        line.execute("request c1 put k 1")
        line.advance(2_000_000)
        check(sim, data)
