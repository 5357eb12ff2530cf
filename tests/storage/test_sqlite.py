"""What is SQLite's own: a disk that refuses, deleted rows, unusable files. `test_storage` has the rest."""

import os
import random
import signal
import sqlite3
import stat
import subprocess
import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import pytest

from app.storage import writer
from app.storage.database import NotKept
from app.storage.file import OURS, CannotKeep, connect, migrations
from app.storage.sqlite import Sqlite
from app.teach.classes.plan import read_plan
from app.teach.classes.plans import Plans
from tests.zookeeper.opened import until

pytestmark = pytest.mark.anyio
PUT = "INSERT INTO secrets (name, value) VALUES (?, ?)"


@asynccontextmanager
async def opened(path: Path | str) -> AsyncIterator[Sqlite]:
    db = Sqlite(str(path))
    await db.open()
    try:
        yield db
    finally:
        await db.close()


async def test_the_file_is_for_its_owner_alone(tmp_path: Path) -> None:
    path = tmp_path / "below" / "q.db"
    async with opened(path):
        pass
    assert stat.S_IMODE(path.stat().st_mode) == 0o600
    assert stat.S_IMODE(path.parent.stat().st_mode) == 0o700


async def test_a_reader_sees_what_was_asked_for_before_it() -> None:
    async with opened(":memory:") as db:
        assert not db.keeps
        db.write(PUT, "a", "1")
        assert await db.read("SELECT value FROM secrets WHERE name = ?", "a") == [("1",)]


@pytest.mark.parametrize("room_again", [True, False])
async def test_closing_after_a_full_disk(
    tmp_path: Path, caplog: pytest.LogCaptureFixture, room_again: bool
) -> None:
    async with opened(tmp_path / "q.db") as db:
        ((pages,),) = await db.read("PRAGMA page_count")
        await db.read(f"PRAGMA max_page_count = {pages}")
        db.again = 3600  # so only closing tries again
        for number in [db.write(PUT, name, "x" * 50_000) for name in "abc"]:
            assert not await db.wait_until_settled(number)
        if room_again:
            await db._db.execute("PRAGMA max_page_count = 100000")
    assert ("is closed without the last 3 writes" in caplog.text) is not room_again
    async with opened(tmp_path / "q.db") as again:
        assert await again.read("SELECT count(*) FROM secrets") == [(3 if room_again else 0,)]


async def test_on_a_full_disk_it_goes_on_and_nothing_is_lost_when_there_is_room_again(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    monkeypatch.setattr(Sqlite, "again", 0.01)
    async with opened(tmp_path / "q.db") as db:
        assert await db.wait_until_settled(db.write(PUT, "a", "1"))
        ((pages,),) = await db.read("PRAGMA page_count")
        await db.read(f"PRAGMA max_page_count = {pages}")
        assert not await db.wait_until_settled(db.write(PUT, "b", "2" * 50_000)), "told that it is not kept"
        assert db.trouble == "What happens here cannot be kept now: the disk is full."
        assert not await db.wait_until_settled(db.write(PUT, "c", "3"))
        assert caplog.text.count("the disk is full") == 1, "said once"
        await db._db.execute("PRAGMA max_page_count = 100000")
        await until(lambda: not db.trouble)
        assert await db.wait_until_settled(db.write(PUT, "d", "4"))
        assert await db.read("SELECT name FROM secrets ORDER BY name") == [("a",), ("b",), ("c",), ("d",)]


async def test_a_plan_that_is_not_on_the_disk_is_not_said_to_be_kept() -> None:
    plan = read_plan(
        {"version": 1, "title": {"en": "Agreement"}, "parts": [{"kind": "explore", "minutes": 5}]}
    )
    async with opened(":memory:") as db:
        assert await Plans(db).add(plan)
        ((pages,),) = await db.read("PRAGMA page_count")
        await db.read(f"PRAGMA max_page_count = {pages}")
        db.write(PUT, "a", "x" * 50_000)
        with pytest.raises(NotKept):
            await Plans(db).add(plan)


async def test_when_too_much_is_owed_what_is_kept_stays_a_beginning(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(Sqlite, "again", 0.01)
    monkeypatch.setattr(writer, "MOST_OWED", 10)
    async with opened(tmp_path / "q.db") as db:
        ((pages,),) = await db.read("PRAGMA page_count")
        await db.read(f"PRAGMA max_page_count = {pages}")
        for n in range(20):
            db.write(PUT, f"{n}", "x" * 50_000)
        assert not await db.wait_until_settled(db.last_write)
        await db._db.execute("PRAGMA max_page_count = 100000")
        assert not await db.wait_until_settled(db.write(PUT, "later", "x")), "not without what was before it"
    async with opened(tmp_path / "q.db") as db:
        assert await db.read("SELECT count(*) FROM secrets") == [(0,)]


# -- what is deleted -----------------------------------------------------------------------------------------

FACT = "INSERT INTO class_fact VALUES (?, ?, ?)"


def left(folder: Path, text: bytes) -> int:
    """How often a text is in the database's files."""
    return sum(file.read_bytes().count(text) for file in folder.iterdir())


async def test_what_is_deleted_is_in_no_file(tmp_path: Path) -> None:
    async with opened(tmp_path / "q.db") as db:
        await db.wait_until_settled(db.write(PUT, "answer", "what Ada wrote"))
        assert left(tmp_path, b"what Ada wrote")
        await db.wait_until_settled(db.write("DELETE FROM secrets WHERE name = ?", "answer"))
        assert not left(tmp_path, b"what Ada wrote")


async def test_a_purged_table_has_no_copies_of_rows_that_were_moved(tmp_path: Path) -> None:
    """With this chance, SQLite leaves one."""
    chance = random.Random(1)
    kept = []
    async with opened(tmp_path / "q.db") as db:
        for n in range(300):
            held, text = f"class {chance.randrange(6)}", "x" * chance.choice([0, 10, 100, 600])
            db.write(FACT, held, n, f"[{held}] {n} {text}")
            kept += [] if held in ("class 1", "class 3") else [(held, n)]
        for held in ("class 3", "class 1"):
            db.write("DELETE FROM class_fact WHERE class = ?", held)
            await db.wait_until_settled(db.purge("class_fact"))
        assert not left(tmp_path, b"[class 1]") + left(tmp_path, b"[class 3]")
        assert await db.read("SELECT class, number FROM class_fact ORDER BY number") == kept


async def test_what_is_in_the_way_of_deleting_is_waited_for(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(Sqlite, "again", 0.01)
    async with opened(tmp_path / "q.db") as db:
        for n in range(3):
            db.write(PUT, f"{n}", "what Ada wrote")
        await db.wait_until_settled(db.last_write)
        reader = await db._db.execute("SELECT name FROM secrets")
        await reader.fetchone()
        assert await db.wait_until_settled(db.write("DELETE FROM secrets")), "nobody has to wait for a reader"
        assert left(tmp_path, b"what Ada wrote")
        await reader.close()
        await until(lambda: not left(tmp_path, b"what Ada wrote"))


# -- killed --------------------------------------------------------------------------------------------------

WRITER = """
import asyncio, sys
from app.storage.sqlite import Sqlite
async def main():
    db = Sqlite(sys.argv[1])
    await db.open()
    async def one(k):
        n = 0
        while True:
            n += 1
            number = db.write("INSERT INTO secrets (name, value) VALUES (?, ?)", f"{k}-{n}", "x")
            await db.wait_until_settled(number)
            print(f"{k}-{n}", flush=True)
    await asyncio.gather(*(one(k) for k in range(20)))
asyncio.run(main())
"""


def test_whatever_was_acknowledged_is_there_after_sigkill(tmp_path: Path) -> None:
    path = tmp_path / "q.db"
    with subprocess.Popen(
        [sys.executable, "-c", WRITER, str(path)], stdout=subprocess.PIPE, text=True
    ) as writer:
        assert writer.stdout is not None
        said = [writer.stdout.readline().strip() for _ in range(400)]
        os.kill(writer.pid, signal.SIGKILL)
        said += [line.strip() for line in writer.stdout.read().splitlines(keepends=True) if line[-1] == "\n"]
    db = connect(str(path))
    there = {name for (name,) in db.execute("SELECT name FROM secrets")}
    db.close()
    assert len(said) >= 400
    assert not set(said) - there


# -- files that cannot be used -------------------------------------------------------------------------------


def refused(path: Path) -> CannotKeep:
    with pytest.raises(CannotKeep) as caught:
        connect(str(path))
    sentence = str(caught.value)
    assert str(path) in sentence
    assert sentence.endswith(".")
    assert "\n" not in sentence
    return caught.value


@pytest.mark.parametrize(
    "content", [b"not a database, but somebody's notes\n" * 100, b"SQLite format 3\0" + b"\7" * 5000]
)
def test_a_damaged_file_is_refused_and_not_touched(tmp_path: Path, content: bytes) -> None:
    path = tmp_path / "q.db"
    path.write_bytes(content)
    error = refused(path)
    assert "is damaged, or no database at all: nothing in it was touched" in str(error)
    assert path.read_bytes() == content


def test_the_address_of_another_kind_of_database_is_no_files_name(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    with pytest.raises(CannotKeep, match=r"no way to keep rooms in mysql://…: name a file, or postgresql://"):
        connect("mysql://ada:secret@127.0.0.1/rooms")
    assert not list(tmp_path.iterdir())


def torn_file(path: Path, format: int) -> Path:
    db = connect(str(path))
    db.execute(f"PRAGMA user_version = {format}")
    db.executemany(PUT, [(f"{n}", "x" * 500) for n in range(200)])
    db.close()
    data = bytearray(path.read_bytes())
    data[-20_000:-12_000] = b"\xff" * 8_000
    path.write_bytes(data)
    return path


def test_a_torn_page_is_noticed(tmp_path: Path) -> None:
    assert "is damaged" in str(refused(torn_file(tmp_path / "q.db", len(migrations()))))


def test_a_large_file_is_read_whole_only_before_a_migration(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("app.storage.file.MAX_CHECKED_BYTES", 0)
    path = torn_file(tmp_path / "q.db", len(migrations()))
    connect(str(path)).close()
    path.write_bytes(path.read_bytes()[:-8192])
    assert "is damaged" in str(refused(path)), "a file that is cut off is always noticed"
    assert "is damaged" in str(refused(torn_file(tmp_path / "old.db", len(migrations()) - 1)))


@pytest.mark.parametrize(
    ("done", "why"),
    [
        ("CREATE TABLE recipes (name)", "is the database of another program"),
        ("PRAGMA user_version = 99", "was written by a newer Quorumscope (its tables are of version 99"),
    ],
)
def test_a_file_that_is_not_ours_is_not_touched(done: str, why: str, tmp_path: Path) -> None:
    path = tmp_path / "q.db"
    if done.startswith("PRAGMA"):
        connect(str(path)).close()
    with sqlite3.connect(path) as other:
        other.execute(done)
    other.close()
    before = path.read_bytes()
    error = refused(path)
    assert why in str(error)
    assert path.read_bytes() == before


def test_a_place_that_cannot_be_written_to(tmp_path: Path) -> None:
    (tmp_path / "file").write_text("")
    (tmp_path / "folder").mkdir()
    for path, why in (
        (tmp_path / "file" / "q.db", "file exists"),
        (tmp_path / "folder", "may not be opened"),
    ):
        error = refused(path)
        assert why in str(error)


def test_a_second_server_is_told_of_the_first(tmp_path: Path) -> None:
    first = connect(str(tmp_path / "q.db"))
    try:
        error = refused(tmp_path / "q.db")
    finally:
        first.close()
    assert "another server uses it" in str(error)
    connect(str(tmp_path / "q.db")).close()


# -- migrations ----------------------------------------------------------------------------------------------


def test_a_file_of_any_earlier_version_is_brought_up_to_date(tmp_path: Path) -> None:
    fresh = connect(":memory:")
    schema = "SELECT name, sql FROM sqlite_schema ORDER BY name"
    wanted = fresh.execute(schema).fetchall()
    fresh.close()
    for number in range(1, len(migrations())):
        path = tmp_path / f"{number}.db"
        old = sqlite3.connect(path, isolation_level=None)
        for script in migrations()[:number]:
            old.executescript(script)
        old.execute(f"PRAGMA user_version = {number}")
        old.execute(f"PRAGMA application_id = {OURS}")
        old.close()
        now = connect(str(path))
        assert now.execute(schema).fetchall() == wanted
        now.close()


def test_a_migration_that_fails_half_way_leaves_nothing(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    path = tmp_path / "q.db"
    connect(str(path)).close()
    broken = (*migrations(), "CREATE TABLE half (x); CREATE TABLE half (x)")
    monkeypatch.setattr("app.storage.file.migrations", lambda: broken)
    assert "table half already exists" in str(refused(path))
    monkeypatch.undo()
    db = connect(str(path))
    assert not db.execute("SELECT 1 FROM sqlite_schema WHERE name = 'half'").fetchall()
    db.close()


async def test_commits_are_flushed_to_the_disk_itself(tmp_path: Path) -> None:
    """`fullfsync` has an effect only on macOS, but every system reports it."""
    async with opened(tmp_path / "rooms.db") as db:
        assert await db.read("PRAGMA synchronous") == [(2,)]
        assert await db.read("PRAGMA fullfsync") == [(1,)]
