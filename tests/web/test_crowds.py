"""What many visitors ask for at once is done once, and work that nobody waits for gives way to them."""

import asyncio
import time
from itertools import accumulate, count

import pytest

from app.jobs.threads import LONGEST_REST_SECONDS, giving_way
from app.rendering import file_versions, scripts
from app.server.stopwatch import Stopwatch
from app.sim.timeline import Timeline
from app.storage.file import MEMORY
from app.storage.sqlite import Sqlite
from tests.serving import Served


def calls_of(monkeypatch, owner, name):
    calls, real = [], getattr(owner, name)
    monkeypatch.setattr(owner, name, lambda *args: calls.append(args) or real(*args))
    return calls


def test_nobody_looks_at_the_static_files_or_waits_while_another_looks(monkeypatch):
    latest, meanwhile, hours = file_versions.LatestVersion(), [], count(step=3600)
    known = latest()
    with monkeypatch.context() as patch:
        patch.setattr(file_versions.time, "monotonic", lambda: 1e12 + next(hours))
        patch.setattr(file_versions, "files_in", lambda _: meanwhile.append(latest()) or [])
        assert latest().files == {}
    assert meanwhile == [known]


def test_pages_with_other_parts_share_the_list_of_their_first_script(monkeypatch):
    scripts._joined.cache_clear()
    scripts._in_first_script.cache_clear()
    walks = calls_of(monkeypatch, scripts, "names_with_imports")
    for lens in ("raft", "zab"):
        scripts.modules_of("core-pages/room-main.js", f"lenses/{lens}.js", "core/store.js").addresses(False)
    assert len(walks) == 1


def test_rooms_at_one_step_share_a_replay_and_nothing_else(served: Served, monkeypatch):
    def make():
        made = served.http.post("/api/lessons/raft-election/rooms", json={"step": "majority"}).json()
        return made, served.state.hub.get(made["id"]).tree.current.timeline

    made, first = make()
    untouched, replays = first.hash(), calls_of(monkeypatch, Timeline, "replay")
    headers = {"Authorization": f"Bearer {made['token']}"}
    served.http.post(f"/api/rooms/{made['id']}/commands", json={"text": "crash n2"}, headers=headers)
    assert make()[1].hash() == untouched != first.hash()
    assert replays == []


@pytest.mark.anyio
async def test_a_transaction_waits_for_the_storage_thread_three_times(monkeypatch):
    db = Sqlite(MEMORY)
    await db.open()
    calls, execute = [], db._db._execute
    monkeypatch.setattr(db._db, "_execute", lambda *work: calls.append(work) or execute(*work))
    for n in range(20):
        db.write("INSERT INTO secrets VALUES (?, '')", str(n))
        db.write("INSERT INTO plan VALUES (?, '{}', 0)", str(n))
    is_stored, waits = await db.wait_until_settled(db.last_write), len(calls)
    await db.close()
    assert (is_stored, waits) == (True, 3)


@pytest.mark.anyio
async def test_work_in_advance_rests_while_the_event_loop_is_busy(monkeypatch):
    rests, computed = [], accumulate([0, 0, 0.25, 1, 0])

    async def rest(seconds):
        rests.append(seconds)

    with monkeypatch.context() as patch:
        patch.setattr(time, "thread_time", lambda: next(computed))
        patch.setattr(asyncio, "sleep", rest)
        assert [step async for step in giving_way("abcd")] == [*"abcd"]
    assert rests == [0, 1.25, LONGEST_REST_SECONDS, 0]


@pytest.mark.anyio
async def test_a_message_is_not_charged_for_what_others_compute_while_it_waits(monkeypatch):
    computed = []

    async def message():
        computed.append(1)
        await asyncio.create_task(others())
        computed.append(2)

    async def others():
        computed.append(100)

    monkeypatch.setattr(time, "thread_time", lambda: sum(computed))
    assert await Stopwatch(message()) == 3


@pytest.mark.anyio
async def test_a_cancellation_reaches_a_message_that_is_timed():
    never = asyncio.get_running_loop().create_future()
    cleaned = []

    async def message():
        try:
            await never
        finally:
            await asyncio.sleep(0)
            cleaned.append(True)

    with pytest.raises(TimeoutError):
        async with asyncio.timeout(0):
            await Stopwatch(message())
    assert cleaned
