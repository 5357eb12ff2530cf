"""`quorumscope move FROM TO`: everything that one database holds, into an empty one, in one transaction."""

from __future__ import annotations

import contextlib
import sqlite3
from collections.abc import AsyncIterator
from pathlib import Path
from typing import Any, Protocol

from app.storage import file, remote
from app.storage.file import CannotKeep
from app.storage.leases import ALIVE

TABLES = {
    "secrets": "name",
    "rooms": "id",
    "branches": "rowid",
    "commands": "room, branch, seq",
    "keyframes": "room, branch, seq",
    "actions": "room, branch, number",
    "class": "opened, id",
    "class_fact": "class, number",
    "zookeeper_sessions": "session",
    "plan": "id",
    "lti_activity": "id",
    "lti_seat": "class, person",
    "lti_nonce": "nonce",
    "lesson": "id",
    "needed": "what, id, class",
    "image": "id",
    "plan_image": "plan, image",
    "teacher": "id",
    "teacher_item": "teacher, what, id",
    "course": "id",
    "course_student": "course, id",
    "course_key": "course, key",
    "course_assignment": "course, id",
    "course_term": "course",
    "course_column": "course, id",
    "course_mark": "course, student, column_id",
    "course_merge": "course, merged",
    "course_extension": "course, student, assignment",
    "course_attempt": "author, assignment, task, number",
    "course_seat": "class, person",
    "lti_course": "context, course",
    "lti_link": "id",
    "lti_learner": "course, context, learner",
    "lti_mark": "link, learner",
    "class_report": "class",
    "class_erasure": "class, person",
    "holding": "kind, id",
}
"""Each with the order of its rows."""
AT_ONCE = 500

Rows = list[tuple[Any, ...]]


class CopiedDatabase(Protocol):
    """One of the two databases."""

    name: str

    async def count(self, table: str) -> int: ...

    def rows(self, table: str, columns: list[str]) -> AsyncIterator[Rows]: ...

    async def add(self, table: str, columns: list[str], rows: Rows) -> None: ...


class CopiedFile:
    def __init__(self, path: str, db: sqlite3.Connection) -> None:
        self.name = path
        self._db = db

    async def count(self, table: str) -> int:
        return int(self._db.execute(f"SELECT count(*) FROM {table}").fetchone()[0])

    async def rows(self, table: str, columns: list[str]) -> AsyncIterator[Rows]:
        found = self._db.execute(f"SELECT {column_list(columns)} FROM {table} ORDER BY {TABLES[table]}")
        while rows := found.fetchmany(AT_ONCE):
            yield rows

    async def add(self, table: str, columns: list[str], rows: Rows) -> None:
        places = ", ".join("?" * len(columns))
        self._db.executemany(f"INSERT INTO {table} ({column_list(columns)}) VALUES ({places})", rows)


class CopiedServer:
    def __init__(self, url: str, db: Any) -> None:
        self.name = remote.url_without_password(url)
        self._db = db

    async def count(self, table: str) -> int:
        return int(await self._db.fetchval(f"SELECT count(*) FROM {table}"))

    async def rows(self, table: str, columns: list[str]) -> AsyncIterator[Rows]:
        found = await self._db.cursor(f"SELECT {column_list(columns)} FROM {table} ORDER BY {TABLES[table]}")
        while rows := await found.fetch(AT_ONCE):
            yield [tuple(row) for row in rows]

    async def add(self, table: str, columns: list[str], rows: Rows) -> None:
        await self._db.copy_records_to_table(table, records=rows, columns=columns, schema_name=remote.SCHEMA)


def column_list(columns: list[str]) -> str:
    return ", ".join(f'"{name}"' for name in columns)


@contextlib.asynccontextmanager
async def open_copied(where: str) -> AsyncIterator[CopiedDatabase]:
    """Open a database in one transaction: everything that is done in it is kept, or nothing."""
    if remote.is_remote(where):
        pool = await remote.connect(where, most=1)
        try:
            async with pool.acquire() as db, db.transaction(isolation="repeatable_read"):
                if await db.fetchval(f"SELECT count(*) FROM servers WHERE {ALIVE}"):
                    raise _cannot_copy(f"a server uses {remote.url_without_password(where)}: stop it first.")
                await db.execute("SET LOCAL idle_in_transaction_session_timeout = 0")
                yield CopiedServer(where, db)
        finally:
            await pool.close()
    else:
        with contextlib.closing(file.connect(where)) as db:
            db.execute("BEGIN")
            yield CopiedFile(where, db)
            db.execute("COMMIT")


async def move(source: str, target: str) -> dict[str, int]:
    """Copy everything from one database to another, and return how many rows each table has. Raises
    CannotKeep, and then the target is as it was."""
    columns = columns_of_tables()
    async with open_copied(source) as old, open_copied(target) as new:
        if any([await new.count(table) for table in TABLES]):
            raise _cannot_copy(f"{new.name} is not empty: name a database that nobody has used yet.")
        for table in TABLES:
            async for rows in old.rows(table, columns[table]):
                await new.add(table, columns[table], rows)
        counts = {table: await new.count(table) for table in TABLES}
        if counts != {table: await old.count(table) for table in TABLES}:
            raise _cannot_copy(f"not everything has arrived in {new.name}.")
    return counts


def _cannot_copy(why: str) -> CannotKeep:
    return CannotKeep(f"Nothing was copied, for {why}")


def check_source(source: str) -> None:
    """Raise CannotKeep if the source is a file that is not there, because opening it would make it."""
    if not remote.is_remote(source) and not Path(source).is_file():
        raise CannotKeep(f"There is no file {source}.")


def columns_of_tables() -> dict[str, list[str]]:
    """Return the names of each table's columns, which are the same in SQLite and PostgreSQL."""
    with contextlib.closing(file.connect(file.MEMORY)) as db:
        return {
            table: [name for (name,) in db.execute("SELECT name FROM pragma_table_info(?)", (table,))]
            for table in TABLES
        }
