"""Holds back a room's messages until its writes are durable: a crash must not undo what was sent."""

import asyncio
import math
from collections import deque
from collections.abc import Callable

from app.storage.database import Database, NotKept, keep_unless_disk_refuses


class WriteBarrier:
    """Holds back what a room sends until the writes that it rests on are durable. The order
    stays; without a database nothing waits."""

    def __init__(self) -> None:
        self.needed_write = 0
        """The write that whatever is said from now on waits for."""
        self._database: Database | None = None
        self._waiting: deque[tuple[float, Callable[[], None]]] = deque()
        self._is_complete = asyncio.Event()
        """Set unless some writes are still being prepared."""
        self._is_complete.set()
        self._prepared = range(0)
        """The writes that were needed while others were being prepared, up to the last of those."""
        self.is_closed = False

    def wait_for(self, database: Database) -> None:
        self._database = database
        database.listen(self.run_due)

    def run_when_durable(self, go: Callable[[], None]) -> None:
        """Run `go` now, or as soon as everything written so far is durable or has been refused."""
        if not self._is_complete.is_set():
            self._waiting.append((math.inf, go))
        elif self._database is not None and self.needed_write > self._database.last_settled_write:
            self._waiting.append((self.needed_write, go))
        else:
            go()

    def hold(self) -> None:
        """Let everything wait for writes that are still being prepared, until `release`."""
        if not self.is_closed and self._is_complete.is_set():
            self._is_complete.clear()
            self._prepared = range(self.needed_write, self.needed_write)

    def release(self) -> None:
        """Note that these writes have been asked for."""
        if not self._is_complete.is_set():
            self._is_complete.set()
            self._prepared = range(self._prepared.start, self.needed_write)
            self._waiting = deque((min(number, self.needed_write), go) for number, go in self._waiting)
            self.run_due()

    async def _wait_for_release(self) -> bool:
        """Return False if the room has ended before its writes were prepared."""
        if self._is_complete.is_set():
            return True
        await self._is_complete.wait()
        return not self.is_closed

    def run_due(self) -> None:
        safe = self._database.last_settled_write if self._database is not None else self.needed_write
        while self._waiting and self._waiting[0][0] <= safe:
            self._waiting.popleft()[1]()

    async def wait_until_durable(self) -> bool:
        """Wait until everything written so far is durable. Return False if the database refuses it."""
        if not await self._wait_for_release():
            return False
        return self._database is None or await self._database.wait_until_settled(self.needed_write)

    async def keep_unless_disk_refuses(self) -> bool:
        """Wait as `wait_until_durable` does, but raise NotKept unless it is the whole disk that refuses."""
        if not await self._wait_for_release():
            raise NotKept
        return self._database is None or await keep_unless_disk_refuses(self._database, self.needed_write)

    def is_refused(self, number: int) -> bool:
        """Return whether the database has been given that write, and has not committed it."""
        database, number = self._database, self._prepared.stop if number in self._prepared else number
        return (
            database is not None and number <= database.last_settled_write and not database.is_stored(number)
        )

    def close(self) -> None:
        """Drop whatever still waits, because the room is gone."""
        self.is_closed = True
        self._waiting.clear()
        self._is_complete.set()
        if self._database is not None:
            self._database.ignore(self.run_due)
