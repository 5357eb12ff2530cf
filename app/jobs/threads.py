"""Work that takes long, in a thread beside the event loop."""

from __future__ import annotations

import asyncio
import time
from collections.abc import AsyncIterator, Callable, Iterable
from typing import ParamSpec, TypeVar
from weakref import WeakKeyDictionary

P = ParamSpec("P")
T = TypeVar("T")
REST_FACTOR, LONGEST_REST_SECONDS = 5, 2.0


async def giving_way[Step](items: Iterable[Step]) -> AsyncIterator[Step]:
    """Yield the steps of work that nobody waits for. Before each, rest `REST_FACTOR` times as long as the
    event loop has computed since the rest before began. So an idle server hardly rests, and one that is busy
    for more than a fifth of its time soon rests for `LONGEST_REST_SECONDS`."""
    before = time.thread_time()
    for item in items:
        now = time.thread_time()
        await asyncio.sleep(min(REST_FACTOR * (now - before), LONGEST_REST_SECONDS))
        before = now
        yield item


class OneAtATime:
    """A queue that runs one piece of work at a time. Work that waits takes no thread."""

    def __init__(self) -> None:
        self._turns: WeakKeyDictionary[asyncio.AbstractEventLoop, asyncio.Semaphore] = WeakKeyDictionary()
        """For each loop: a process may have several servers, one after the other."""

    async def __call__(self, work: Callable[P, T], *args: P.args, **named: P.kwargs) -> T:
        async with self._turns.setdefault(asyncio.get_running_loop(), asyncio.Semaphore(1)):
            return await asyncio.to_thread(work, *args, **named)
