"""Failures at every statement, as SQLite tests its I/O errors: the first fails, then the second, and so on.
After a restart, everything that was acknowledged is there, and nothing is stored past a gap."""

import shutil
import sqlite3
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from itertools import product
from pathlib import Path
from typing import Any

import aiosqlite
import asyncpg
import pytest
import segno

from app.storage.file import connect
from app.storage.postgresql import Postgresql
from app.storage.sqlite import Connection, Sqlite, Statements
from tests.postgresql import Postgresql as Running
from tests.serving import Served, serving, wait_until
from tests.storage.life import Life
from tests.sweeping import sampled

pytestmark = pytest.mark.ci

STATEMENTS = 212
"""More than a life has, with BEGIN and COMMIT. The last test checks that."""
KINDS = (
    "passing",
    "lasting",
    "unknown once",
    "unknown from then on",
    "unknown for that statement",
    "unheard",
)
"""`unheard`: the statement is carried out, and its answer is lost. SQLite has no such failure."""
EMPTY = """DO $$ DECLARE it text; BEGIN
    PERFORM pg_terminate_backend(pid, 60000) FROM pg_stat_activity
        WHERE datname = current_database() AND pid <> pg_backend_pid();
    SET LOCAL session_replication_role = replica;
    FOR it IN SELECT tablename FROM pg_tables WHERE schemaname = 'quorumscope' AND tablename <> 'version' LOOP
        EXECUTE format('DELETE FROM quorumscope.%I', it);
    END LOOP;
END $$"""


@dataclass
class Fault:
    """The failure of the writer's statement number `at`."""

    kind: str
    at: int
    count: int = 0
    is_armed: bool = False
    poisoned: Any = None

    def strikes(self, sql: str, rows: list[Any]) -> bool:
        if not self.is_armed or sql.startswith(("ROLLBACK", "SET")):
            return False
        self.count += 1
        if self.kind == "unknown for that statement" and rows and self.count >= self.at:
            self.poisoned = self.poisoned or (sql, rows[0])
            return sql == self.poisoned[0] and self.poisoned[1] in rows
        lasts = self.kind in ("lasting", "unknown from then on")
        return self.count >= self.at if lasts else self.count == self.at

    def error(self, connection: Any) -> Exception:
        if self.kind.startswith("unknown"):
            return LookupError("nobody has foreseen this")
        if isinstance(connection, asyncpg.Connection):
            connection.terminate()
            return ConnectionResetError()
        error = sqlite3.OperationalError("disk I/O error")
        error.sqlite_errorname = "SQLITE_IOERR"
        return error

    def install(self, patch: pytest.MonkeyPatch) -> None:
        for driver, name in product((aiosqlite.Connection, asyncpg.Connection), ("execute", "executemany")):
            patch.setattr(driver, name, self._failing(getattr(driver, name)))
        patch.setattr(Connection, "execute_all", self._one_by_one)

    @staticmethod
    async def _one_by_one(connection: Connection, statements: Statements) -> None:
        for sql, values in statements:
            await connection.executemany(sql, values)

    def _failing(self, method: Any) -> Any:
        async def run(connection: Any, sql: str, *values: Any, **options: Any) -> Any:
            rows = values[0] if method.__name__ == "executemany" else []
            if sql.startswith("VACUUM") or not self.strikes(sql, rows):
                return await method(connection, sql, *values, **options)
            if self.kind == "unheard":
                await method(connection, sql, *values, **options)
            raise self.error(connection)

        return run


@pytest.fixture(autouse=True)
def _without_waiting(monkeypatch: pytest.MonkeyPatch, computing_here: None) -> None:
    monkeypatch.setattr(Sqlite, "again", 0.02)
    monkeypatch.setattr(Postgresql, "again", 0.02)
    monkeypatch.setattr(Postgresql, "wait_seconds", 0.1)
    monkeypatch.setattr("app.storage.leases.DOUBT", 0.1)
    # The search for the best mask of a QR code takes a fifth of a test's time.
    monkeypatch.setattr(segno, "make", partial(segno.make, mask=0))


@contextmanager
def server(where: str) -> Iterator[Served]:
    with serving(database=where, live=False, rooms_per_minute=1_000, lease_seconds=60) as served:
        yield served


@pytest.fixture(scope="module")
def remote(postgresql: Running) -> str:
    """All tests use one database, because making one takes as long as a life."""
    where = postgresql.new_database()
    with server(where):
        return where


@pytest.fixture(scope="module")
def migrated(tmp_path_factory: pytest.TempPathFactory) -> Path:
    file = tmp_path_factory.mktemp("migrated") / "q.db"
    connect(str(file)).close()
    return file


def emptied(database: str, request: pytest.FixtureRequest) -> str:
    fixture = request.getfixturevalue
    if database == "postgresql":
        fixture("postgresql").execute(fixture("remote"), EMPTY)
        return fixture("remote")
    return str(shutil.copy(fixture("migrated"), fixture("tmp_path")))


def live_with(fault: Fault, where: str, heals: bool) -> Life:
    """Play a life, and end the server. Unless it `heals`, the fault stays until then."""
    with pytest.MonkeyPatch.context() as patch:
        fault.install(patch)
        with server(where) as served:
            served.work(served.database.wait_until_settled(served.database.last_write))
            fault.is_armed = True
            life = Life(served).play()
            if heals:
                fault.is_armed = False
                wait_until(lambda: not served.database.waiting_writes)
                assert not Life(served).play().unacknowledged, "it recovers by itself"
    return life


def check_after_restart(life: Life, where: str) -> None:
    with server(where) as again:
        again.work(_expire_leases(again))
        assert not life.broken_promises(again)
        read = again.database.read
        gaps = "SELECT class FROM class_fact GROUP BY class HAVING count(*) <> max(number)"
        orphans = "SELECT class FROM class_fact WHERE class NOT IN (SELECT id FROM class)"
        homeless = "SELECT id FROM needed WHERE what = 'room' AND id NOT IN (SELECT id FROM rooms)"
        halves = "SELECT id FROM rooms WHERE id NOT IN (SELECT room FROM branches)"
        for query in (gaps, orphans, homeless, halves):
            assert not again.work(read(query)), query


async def _expire_leases(again: Served) -> None:
    """A server that could not write has not given its rooms back, and its leases last a minute."""
    if isinstance(again.database, Postgresql):
        await again.database.read("DELETE FROM servers WHERE id <> ?", again.hub.leases.server)


SERIES = [it for it in product(("sqlite", "postgresql"), KINDS) if it != ("sqlite", "unheard")]
SAMPLE = [(*SERIES[at % len(SERIES)], at) for at in range(1, STATEMENTS + 1)]
"""Each statement fails once, and the series take turns."""
EVERY_STATEMENT = product(
    ["sqlite"], ("passing", "lasting", "unknown for that statement"), range(1, STATEMENTS + 1)
)
CASES = sorted({*SAMPLE, *EVERY_STATEMENT})


@pytest.mark.parametrize(("database", "kind", "at"), sampled(CASES, SAMPLE))
def test_what_was_acknowledged_is_there_whichever_statement_fails(
    database: str, kind: str, at: int, request: pytest.FixtureRequest, caplog: pytest.LogCaptureFixture
) -> None:
    where = emptied(database, request)
    life = live_with(Fault(kind, at), where, heals=at % 4 == 3)
    check_after_restart(life, where)
    if kind == "unknown for that statement":
        parts = {name.partition(":")[0] for name in life.unacknowledged}
        assert not {"room", "plan", "class"} <= parts, "the others go on"
    assert not [record.message for record in caplog.records if record.exc_info]


@pytest.mark.parametrize("database", ["sqlite", "postgresql"])
def test_without_a_fault_all_is_acknowledged_and_the_sweep_reaches_the_last_statement(
    database: str, request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory
) -> None:
    where, never = emptied(database, request), Fault("passing", 0)
    life = live_with(never, where, heals=False)
    assert not life.unacknowledged
    assert 0 < never.count <= STATEMENTS
    check_after_restart(life, where)
    with server(str(Path(tmp_path_factory.mktemp("empty"), "q.db"))) as empty:
        assert set(life.promises) - set(life.broken_promises(empty)) == {
            "room: no gap",
            "other homework",
            "deletion",
        }
