"""A whole copy of the SQLite database in one file, with the writes that are still in its write-ahead log."""

import shutil
import sqlite3
import sys
from contextlib import closing
from pathlib import Path
from tempfile import TemporaryDirectory

from app.storage.file import COPY_MARK, CannotKeep, connect_beside_server, reason
from app.storage.remote import is_remote

STANDARD_OUTPUT = "-"


def back_up(source: str, target: str) -> None:
    """Copy the database as of one moment. The target appears only when it is whole. Raises CannotKeep."""
    if is_remote(source):
        raise CannotKeep("The database is PostgreSQL: copy it with pg_dump, as docs/deployment.md shows.")
    if target != STANDARD_OUTPUT and Path(target).exists():
        raise CannotKeep(f"{target} exists already: name a new file.")
    folder = None if target == STANDARD_OUTPUT else Path(target).parent
    try:
        with TemporaryDirectory(prefix=".backup-", dir=folder) as work:
            copy = Path(work, "copy.db")
            _write_copy(source, copy)
            _deliver(copy, target)
    except (OSError, sqlite3.Error) as error:
        raise CannotKeep(f"No copy was written to {target}: {reason(error)}.") from None


def _write_copy(source: str, path: Path) -> None:
    path.touch(mode=0o600)
    with closing(connect_beside_server(source)) as db, closing(sqlite3.connect(path)) as copy:
        copy.execute("PRAGMA fullfsync = ON")
        db.backup(copy)
        copy.execute("PRAGMA journal_mode = DELETE")  # reading the copy then makes no files beside it
        with copy:
            copy.execute("INSERT OR IGNORE INTO secrets (name, value) VALUES (?, '')", (COPY_MARK,))
        if copy.execute("PRAGMA quick_check(1)").fetchone()[0] != "ok":
            raise CannotKeep(f"{source} is damaged, so no copy was written.")


def _deliver(copy: Path, target: str) -> None:
    if target == STANDARD_OUTPUT:
        with copy.open("rb") as data:
            shutil.copyfileobj(data, sys.stdout.buffer)
        sys.stdout.buffer.flush()
    else:
        copy.rename(target)
