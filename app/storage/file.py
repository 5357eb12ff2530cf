"""The SQLite file: made, checked, brought up to date, and refused in one sentence when it cannot be used."""

from __future__ import annotations

import contextlib
import os
import sqlite3
from functools import lru_cache
from pathlib import Path
from secrets import token_hex, token_urlsafe

MEMORY = ":memory:"
OURS = 0x51534350
"""SQLite's `application_id` of our files: QSCP."""
MAX_CHECKED_BYTES = 16 * 2**20
"""A larger file is read whole only before a migration, so that the start does not grow with it."""
COPY_MARK = "is-a-copy"
"""A row of the table `secrets` in a backup that no server has opened yet."""
MIGRATIONS = Path(__file__).parent / "migrations"
ELSEWHERE = "Name another file with QUORUMSCOPE_DATABASE, or :memory: to keep nothing."
IN_USE = "Use that server, stop it, or name another file with QUORUMSCOPE_DATABASE."


class CannotKeep(Exception):
    """One sentence that says why the file cannot be used."""


def connect(path: str, image: bytes = b"") -> sqlite3.Connection:
    """Return a connection to the database in that file, ready for use by this server alone. A database in
    memory can begin as the `image` of another. Raises CannotKeep."""
    if "://" in path:
        raise CannotKeep(
            f"There is no way to keep rooms in {path.partition('://')[0]}://…: name a file, or "
            "postgresql://USER:PASSWORD@HOST/NAME."
        )
    try:
        if path != MEMORY:
            _make(Path(path))
        db = sqlite3.connect(path, isolation_level=None, timeout=0.2)
    except (OSError, sqlite3.Error) as error:
        raise _cannot_keep_in_file(path, error) from None
    try:
        if image:
            _copy(image, db)
        return _open_file(db, path)
    except sqlite3.Error as error:
        db.close()
        raise _cannot_keep_in_file(path, error) from None
    except CannotKeep:
        db.close()
        raise


def _copy(image: bytes, db: sqlite3.Connection) -> None:
    """Copy an image into the database, not by `deserialize` alone: what that makes is serialized without the
    transaction that is open."""
    with contextlib.closing(sqlite3.connect(MEMORY)) as given:
        given.deserialize(image)
        given.backup(db)


def _make(path: Path) -> None:
    """Make a file that only this user can read, because it holds what people wrote."""
    path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    with contextlib.suppress(FileExistsError):
        os.close(os.open(path, os.O_CREAT | os.O_EXCL | os.O_WRONLY, 0o600))


def _open_file(db: sqlite3.Connection, path: str) -> sqlite3.Connection:
    """Open a file that no other connection has open. A commit is on the disk when it returns, though the
    power fail; what is deleted is overwritten.

    In WAL mode, every connection holds a shared lock until it closes. The exclusive lock is therefore refused
    while another server runs. It is given back afterwards, so that `connect_beside_server` gets in.
    """
    db.execute("PRAGMA secure_delete = ON")
    db.execute("PRAGMA fullfsync = ON")  # on macOS, fsync leaves the data in the drive's cache
    _check(db, path)
    db.execute("PRAGMA journal_mode = WAL")
    db.execute("PRAGMA synchronous = FULL")
    version(db)  # if the first access in WAL mode were exclusive, the lock could never be given back
    db.execute("PRAGMA locking_mode = EXCLUSIVE")
    migrate(db)
    db.execute("BEGIN EXCLUSIVE")
    db.execute(f"PRAGMA application_id = {OURS}")  # a write: now it is known that it can be written to
    _renew_lives_in_a_copy(db)
    db.execute("COMMIT")
    db.execute("PRAGMA wal_checkpoint(TRUNCATE)")  # it may hold what was deleted just before a crash
    db.execute("PRAGMA locking_mode = NORMAL")
    version(db)  # the next access gives the lock back
    return db


def _renew_lives_in_a_copy(db: sqlite3.Connection) -> None:
    """Give each room of a restored backup a new `life`. Open pages have seen what came after the backup, and
    would otherwise go on in that history. Real clients' sessions stay with their room."""
    if db.execute("DELETE FROM secrets WHERE name = ?", (COPY_MARK,)).rowcount:
        suffix = token_hex(4)
        for table in ("rooms", "zookeeper_sessions"):
            db.execute(f"UPDATE {table} SET life = substr(life, 1, 12) || ?", (suffix,))


def connect_beside_server(path: str) -> sqlite3.Connection:
    """Return a connection for a command, whether or not a server uses the file. It neither makes the file nor
    migrates its tables, and no server can start while it is open. Raises CannotKeep."""
    if not Path(path).is_file():
        raise CannotKeep(f"There is no file {path}. Name the database with QUORUMSCOPE_DATABASE.")
    with contextlib.ExitStack() as on_error:
        try:
            db = sqlite3.connect(path, isolation_level=None)
            on_error.callback(db.close)
            db.execute("PRAGMA secure_delete = ON")
            if db.execute("PRAGMA application_id").fetchone()[0] != OURS:
                raise CannotKeep(f"{path} is no database of Quorumscope.")
        except sqlite3.Error as error:
            raise CannotKeep(f"{path} cannot be read: {reason(error)}.") from None
        on_error.pop_all()
    return db


def _check(db: sqlite3.Connection, path: str) -> None:
    found, known = version(db), len(migrations())
    (size,) = db.execute("SELECT page_count * page_size FROM pragma_page_count, pragma_page_size").fetchone()
    needs_check = size <= MAX_CHECKED_BYTES or found < known
    if needs_check and db.execute("PRAGMA quick_check(1)").fetchone()[0] != "ok":
        raise _damaged_file(path)
    tables = db.execute("SELECT count(*) FROM sqlite_schema").fetchone()[0]
    if tables and db.execute("PRAGMA application_id").fetchone()[0] != OURS:
        raise CannotKeep(f"{path} is the database of another program. {ELSEWHERE}")
    if found > known:
        raise CannotKeep(
            f"{path} was written by a newer Quorumscope (its tables are of version {found}, this one knows "
            f"{known}): nothing in it was touched. Run that version, or name another file with "
            "QUORUMSCOPE_DATABASE."
        )


def _damaged_file(path: str) -> CannotKeep:
    return CannotKeep(
        f"{path} is damaged, or no database at all: nothing in it was touched. Put a copy in its place, move "
        "it away to begin with an empty one, or name another file with QUORUMSCOPE_DATABASE."
    )


def _cannot_keep_in_file(path: str, error: OSError | sqlite3.Error) -> CannotKeep:
    name = getattr(error, "sqlite_errorname", "") or ""
    if name.startswith(("SQLITE_CORRUPT", "SQLITE_NOTADB")):
        return _damaged_file(path)
    way_out = IN_USE if name.startswith("SQLITE_BUSY") else ELSEWHERE
    return CannotKeep(f"Nothing can be stored in {path}: {reason(error)}. {way_out}")


def reason(error: Exception) -> str:
    """Return in a few words why the disk refuses."""
    if isinstance(error, OSError):
        return (error.strerror or str(error)).lower()
    known = {
        "SQLITE_BUSY": "another server uses it",
        "SQLITE_READONLY": "it may be read, and not written to",
        "SQLITE_CANTOPEN": "it may not be opened",
        "SQLITE_FULL": "the disk is full",
        "SQLITE_IOERR": "the disk has failed to read or to write",
    }
    name = getattr(error, "sqlite_errorname", "") or ""
    return next((words for code, words in known.items() if name.startswith(code)), str(error))


def secret(path: str, name: str) -> str:
    """Return a secret of this file's own, which is made when it is first asked for."""
    add = "INSERT INTO secrets (name, value) VALUES (?, ?) ON CONFLICT DO NOTHING"
    with contextlib.closing(connect(path)) as db:
        try:
            db.execute(add, (name, token_urlsafe(18)))
            return str(db.execute("SELECT value FROM secrets WHERE name = ?", (name,)).fetchone()[0])
        except sqlite3.Error as error:
            raise _cannot_keep_in_file(path, error) from None


# -- migrations ----------------------------------------------------------------------------------------------


def migrations() -> tuple[str, ...]:
    return scripts(MIGRATIONS)


@lru_cache
def scripts(folder: Path) -> tuple[str, ...]:
    """Return the migrations in the folder, in order: the first is number 1."""
    files = sorted(folder.glob("[0-9]*.sql"))
    for number, file in enumerate(files, start=1):
        if int(file.name.partition("-")[0]) != number:
            raise RuntimeError(f"{file.name}: number {number} is missing, or given twice")
    return tuple(file.read_text(encoding="utf-8") for file in files)


def version(db: sqlite3.Connection) -> int:
    """Return the number of migrations that the database file has had."""
    return int(db.execute("PRAGMA user_version").fetchone()[0])


def migrate(db: sqlite3.Connection) -> None:
    """Run each migration in a transaction of its own: a server that is killed meanwhile goes on with the same
    one."""
    for number, script in enumerate(migrations(), start=1):
        if number > version(db):
            try:
                db.executescript(
                    f"BEGIN; {script}\n; PRAGMA user_version = {number};"
                    f" PRAGMA application_id = {OURS}; COMMIT;"
                )
            except sqlite3.Error:
                if db.in_transaction:
                    db.execute("ROLLBACK")
                raise
