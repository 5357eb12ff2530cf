"""Holds back a room's messages until its writes are durable: a crash must not undo what was sent."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable

from app.storage.database import Database, keep_unless_disk_refuses


class WriteBarrier:
    """Holds back what a room sends until the writes that it rests on are durable. The order
    stays; without a database nothing waits."""

    def __init__(self) -> None:
        self.needed_write = 0
        """The write that whatever is said from now on waits for."""
        self._database: Database | None = None
        self._waiting: deque[tuple[int, Callable[[], None]]] = deque()

    def wait_for(self, database: Database) -> None:
        self._database = database
        database.listen(self.run_due)

    def run_when_durable(self, go: Callable[[], None]) -> None:
        """Run `go` now, or as soon as everything written so far is durable or has been refused."""
        if self._database is not None and self.needed_write > self._database.last_settled_write:
            self._waiting.append((self.needed_write, go))
        else:
            go()

    def run_due(self) -> None:
        safe = self._database.last_settled_write if self._database is not None else self.needed_write
        while self._waiting and self._waiting[0][0] <= safe:
            self._waiting.popleft()[1]()

    async def wait_until_durable(self) -> bool:
        """Wait until everything written so far is durable. Return False if the database refuses it."""
        return self._database is None or await self._database.wait_until_settled(self.needed_write)

    async def keep_unless_disk_refuses(self) -> bool:
        """Wait as `wait_until_durable` does, but raise NotKept unless it is the whole disk that refuses."""
        return self._database is None or await keep_unless_disk_refuses(self._database, self.needed_write)

    def is_refused(self, number: int) -> bool:
        """Return whether the database has been given that write, and has not committed it."""
        database = self._database
        return (
            database is not None and number <= database.last_settled_write and not database.is_stored(number)
        )

    def close(self) -> None:
        """Drop whatever still waits, because the room is gone."""
        self._waiting.clear()
        if self._database is not None:
            self._database.ignore(self.run_due)
