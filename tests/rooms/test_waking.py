"""A room is woken once for all who ask for it."""

import asyncio
import gc

from app.rooms.hub import Hub
from app.settings import Settings
from app.storage.database import Unavailable
from tests.simulated.server import SimulatedLoop


def test_a_refusal_that_nobody_waits_for_any_more_is_not_logged(caplog):
    async def leave_before_the_answer():
        hub, has_left = Hub(Settings()), asyncio.Event()

        async def unavailable(_id):
            await has_left.wait()
            raise Unavailable

        hub._database = object()
        hub._database_of = unavailable
        asking = asyncio.create_task(hub.find("a"))
        await asyncio.sleep(0)
        asking.cancel()
        await asyncio.sleep(0.01)
        has_left.set()
        await asyncio.sleep(0.01)
        assert not hub._waking

    asyncio.run(leave_before_the_answer(), loop_factory=SimulatedLoop)
    gc.collect()
    assert not caplog.records
