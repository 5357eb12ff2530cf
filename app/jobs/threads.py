"""Work that takes long, in a thread beside the event loop."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from typing import ParamSpec, TypeVar
from weakref import WeakKeyDictionary

P = ParamSpec("P")
T = TypeVar("T")


class OneAtATime:
    """A queue that runs one piece of work at a time. Work that waits takes no thread."""

    def __init__(self) -> None:
        self._turns: WeakKeyDictionary[asyncio.AbstractEventLoop, asyncio.Semaphore] = WeakKeyDictionary()
        """For each loop: a process may have several servers, one after the other."""

    async def __call__(self, work: Callable[P, T], *args: P.args, **named: P.kwargs) -> T:
        async with self._turns.setdefault(asyncio.get_running_loop(), asyncio.Semaphore(1)):
            return await asyncio.to_thread(work, *args, **named)
