"""The gate between a room's run and everybody who asks for it.

A run holds secrets only sealed (`app/zookeeper/guard.py`), so it may be shown to anybody, in any form. While
that is not true of its past, the gate is closed: requests wait in `Gate.wait`, and viewers are sent nothing.
"""

import asyncio
from collections.abc import Coroutine, Sequence
from typing import Any, Protocol

from app.rooms.audience import Audience
from app.sim.trace import Event

Job = Coroutine[Any, Any, bool]
"""Rewrites the past, and returns whether it has changed anything."""


class Guard(Protocol):
    def inspect(self, events: Sequence[Event]) -> None:
        """Close the gate if these events of the room's branch have made a secret of something readable."""

    def on_end(self) -> None: ...


class Gate:
    def __init__(self, audience: Audience) -> None:
        self.guard: Guard | None = None
        self._audience = audience
        self._job: asyncio.Task[None] | None = None

    @property
    def is_closed(self) -> bool:
        return self._job is not None

    async def wait(self) -> None:
        """Return when the run may be shown. If the job fails, the gate stays closed, and this raises."""
        while self._job is not None:
            await asyncio.shield(self._job)

    def close_during(self, job: Job) -> None:
        for viewer in self._audience.viewers.values():
            viewer.hold_messages()
        self._job = asyncio.get_running_loop().create_task(self._open_after(job))
        self._job.add_done_callback(lambda task: task.cancelled() or task.exception())  # the job logs it

    async def _open_after(self, job: Job) -> None:
        changed = await job
        self._job = None
        for viewer in list(self._audience.viewers.values()):
            if changed:
                viewer.discard_messages()
            else:
                viewer.release_messages()
