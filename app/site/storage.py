"""`Database` in a browser: SQLite in memory, whose changed pages the browser keeps with each commit."""

from __future__ import annotations

import contextlib
import logging
import sqlite3
from collections.abc import Awaitable, Callable, Iterable, Sequence
from typing import Any, Protocol, cast

from app.storage.file import MEMORY, CannotKeep, connect
from app.storage.sqlite import Connection, Sqlite, Statements

log = logging.getLogger("quorumscope.storage")


class Pages(Protocol):
    """A store of numbered pages (static/js/core/program/storage.js). Both methods raise an exception
    if the browser refuses."""

    async def load(self) -> list[bytes]: ...

    async def keep(self, changed: dict[int, bytes], count: int) -> None: ...


class Browser(Sqlite):
    """`said` is told in a sentence why nothing outlives the page, if so. Without `pages` nothing is to."""

    def __init__(self, pages: Pages | None = None, said: Callable[[str], Any] = lambda why: None) -> None:
        super().__init__(MEMORY)
        self._spare_database: sqlite3.Connection | None = connect(MEMORY)
        """Made now, and not when somebody waits for it."""
        self.keep_in(pages, said)

    def keep_in(self, pages: Pages | None, said: Callable[[str], Any]) -> None:
        """Set where pages are kept, before the database is opened."""
        self._pages = pages
        self._report = said

    def learn(self, statements: Iterable[str]) -> None:
        """Run these statements on the empty database, and undo them. A connection remembers the statements
        that it has read, so it need not read them again later."""
        db = self._begin()
        db.execute("BEGIN")
        for sql in statements:
            with contextlib.suppress(sqlite3.Error):  # nothing is a value for everything
                db.execute(sql, [None] * sql.count("?"))
        db.execute("ROLLBACK")
        self._spare_database = db

    async def _connect(self) -> None:
        if self._pages is None:
            self._use(_Connection(self._begin(), [], None))
            return
        try:
            kept = await self._pages.load()
            self._use(_Connection(self._begin(b"".join(kept)), kept, self._pages.keep))
            self.keeps = True
        except Exception as error:  # the browser's own, or CannotKeep
            log.error("Rooms are not kept in this browser: %s", error)
            busy = "busy" if "busy" in str(error) else "refused"
            self._report("damaged" if isinstance(error, CannotKeep) else busy)
            self._use(_Connection(self._begin(), [], None))

    def _begin(self, image: bytes = b"") -> sqlite3.Connection:
        """Open the database with what was kept. Raises CannotKeep."""
        empty, self._spare_database = self._spare_database, None
        if empty and not image:
            return empty
        if empty:
            empty.close()
        return connect(MEMORY, image)

    def _use(self, connection: _Connection) -> None:
        self._db = cast(Connection, connection)
        self.statements = connection.statements


class _Connection:
    """A connection with what `Sqlite` uses of aiosqlite, without its thread."""

    def __init__(
        self,
        db: sqlite3.Connection,
        kept: list[bytes],
        keep: Callable[[dict[int, bytes], int], Awaitable[None]] | None,
    ) -> None:
        self._db = db
        self._saved_pages = kept
        self._keep = keep
        ((self._page_size,),) = db.execute("PRAGMA page_size")
        self.statements: set[str] = set()
        """What it has read and written with."""

    @property
    def in_transaction(self) -> bool:
        return self._db.in_transaction

    async def execute(self, sql: str) -> None:
        """Run a statement. A transaction is committed only when the browser has kept it."""
        if sql == "COMMIT" and self._keep is not None:
            await self._keep_pages(self._keep)
        self._db.execute(sql)

    async def execute_all(self, statements: Statements) -> None:
        for sql, values in statements:
            self.statements.add(sql)
            self._db.executemany(sql, values)

    async def execute_fetchall(self, sql: str, values: Sequence[Any] = ()) -> list[tuple[Any, ...]]:
        self.statements.add(sql)
        return self._db.execute(sql, values).fetchall()

    async def close(self) -> None:
        self._db.close()

    async def _keep_pages(self, keep: Callable[[dict[int, bytes], int], Awaitable[None]]) -> None:
        image, size = self._db.serialize(), self._page_size
        pages = [image[at : at + size] for at in range(0, len(image), size)]
        old = self._saved_pages
        changed = {n: page for n, page in enumerate(pages) if n >= len(old) or old[n] != page}
        try:
            await keep(changed, len(pages))
        except Exception as error:
            log.error("The browser keeps nothing more: %s", error)
            full = sqlite3.OperationalError(str(error))
            full.sqlite_errorname = "SQLITE_FULL"
            raise full from None
        self._saved_pages = pages
