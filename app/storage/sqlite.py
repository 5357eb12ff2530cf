"""`Database` in a SQLite file, by aiosqlite: one connection in a thread of its own."""

from __future__ import annotations

import asyncio
import contextlib
import sqlite3
from collections.abc import AsyncIterator, Iterable, Sequence
from typing import Any, cast

import aiosqlite

from app.storage.backlog import Write
from app.storage.database import Value
from app.storage.file import MEMORY, CannotKeep, connect, connect_beside_server, migrations, reason, version
from app.storage.writer import NotNow, Writer, group_by_statement, log

DISK = ("SQLITE_FULL", "SQLITE_IOERR", "SQLITE_READONLY", "SQLITE_BUSY", "SQLITE_CANTOPEN", "SQLITE_CORRUPT")
"""Errors of the disk, which concern all writes. With any other error, the writer looks for those at fault."""
BEGIN_TRIES = 25

Statements = Iterable[tuple[str, Sequence[Sequence[Value]]]]
"""Each with the values of its rows."""


class Connection(aiosqlite.Connection):
    async def execute_all(self, statements: Statements) -> None:
        """Run the statements until one fails, in one call of the thread. Each call waits for a turn of the
        event loop, so with one for each statement, a busy server's writes would fall ever further behind."""

        def run() -> None:
            for sql, values in statements:
                self._conn.executemany(sql, values)

        await self._execute(run)  # type: ignore[no-untyped-call]


class Sqlite(Writer):
    def __init__(self, path: str) -> None:
        super().__init__(path)
        self.keeps = path != MEMORY
        self._path = path
        self._log_holds_deleted = False
        self._purges: set[tuple[str, int]] = set()
        """Tables to write anew, each once the write of that number is stored."""
        self._db: Connection

    async def _connect(self) -> None:
        self._db = cast(Connection, await Connection(self._open_file, 64))

    def _open_file(self) -> sqlite3.Connection:
        return connect(self._path)

    async def _disconnect(self) -> None:
        await self._db.close()

    async def _fetch(self, sql: str, *values: Value) -> list[tuple[Any, ...]]:
        async with self._free:
            await self._roll_back()
            return [tuple(row) for row in await self._db.execute_fetchall(sql, values)]

    async def _write_together(self, batch: list[Write]) -> None:
        async with self._transaction():
            await self._db.execute_all(group_by_statement(batch))
        self._log_holds_deleted |= any(write.sql.startswith("DELETE") for write in batch)

    @contextlib.asynccontextmanager
    async def _transaction(self) -> AsyncIterator[None]:
        """Run a transaction: all of it is written, or nothing. Raises NotNow."""
        try:
            await self._roll_back()
            await self._begin_writing()
        except Exception as error:
            raise NotNow(reason(error)) from None
        try:
            yield
            await self._db.execute("COMMIT")
        except Exception as error:
            with contextlib.suppress(Exception):  # it is tried again before the connection is used
                await self._roll_back()
            if getattr(error, "sqlite_errorname", "").startswith(DISK):
                raise NotNow(reason(error)) from None
            raise

    async def _begin_writing(self) -> None:
        """Begin a transaction, after that of a command such as `tidy`. The connection's own timeout is short,
        because a checkpoint must not wait for a backup."""
        for tries_left in reversed(range(BEGIN_TRIES)):
            try:
                await self._db.execute("BEGIN IMMEDIATE")
                return
            except sqlite3.OperationalError as error:
                if not tries_left or getattr(error, "sqlite_errorname", "") != "SQLITE_BUSY":
                    raise

    async def _roll_back(self) -> None:
        if self._db.in_transaction:
            await self._db.execute("ROLLBACK")

    # -- what was deleted ------------------------------------------------------------------------------------

    def purge(self, *tables: str) -> int:
        self._purges |= {(table, self.last_write) for table in tables}
        self._has_work.set()
        return self.last_write

    async def _after_commit(self) -> None:
        """Remove what was deleted from the write-ahead log, and its copies from the tables to purge. Where
        something is in the way, try again soon."""
        due = {(table, number) for table, number in self._purges if self.is_stored(number)}
        self._log_holds_deleted |= bool(due)
        if not self._log_holds_deleted:
            return
        try:
            for table in sorted({table for table, _ in due}):
                await self._write_anew(table)
            self._purges -= due
            ((held, *_),) = await self._db.execute_fetchall("PRAGMA wal_checkpoint(TRUNCATE)")
            self._log_holds_deleted = bool(held)
        except Exception as error:
            log.warning("What was deleted is still in %s, and goes in a moment: %s", self._path, error)
        if self._log_holds_deleted:
            asyncio.get_running_loop().call_later(self.again, self._has_work.set)

    async def _write_anew(self, table: str) -> None:
        """SQLite overwrites a deleted row, but not the copies that it left in its pages when it moved that
        row. Pages that are given up are overwritten as a whole."""
        async with self._transaction():
            await self._db.execute(f"CREATE TABLE moved AS SELECT * FROM {table}")
            await self._db.execute(f"DELETE FROM {table}")
            await self._db.execute(f"INSERT INTO {table} SELECT * FROM moved")
            await self._db.execute("DROP TABLE moved")


class SqliteBesideServer(Sqlite):
    """The file as a command uses it, whether or not a server runs. Its tables are never migrated."""

    def __init__(self, path: str) -> None:
        super().__init__(path)
        with contextlib.closing(connect_beside_server(path)) as db:
            if version(db) != len(migrations()):
                raise CannotKeep(
                    f"{path} belongs to another version of Quorumscope. Use the command of the version that "
                    "serves it, or serve it with this one first."
                )

    def _open_file(self) -> sqlite3.Connection:
        return connect_beside_server(self._path)
