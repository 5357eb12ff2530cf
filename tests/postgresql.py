"""One PostgreSQL for all tests of a run, whichever process they run in: on loopback, on a free port, with a
folder of its own, as an ordinary user. The last who needs it ends it."""

from __future__ import annotations

import fcntl
import json
import os
import pwd
import shutil
import socket
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.needs import postgresql_programs

OPTIONS = {
    "listen_addresses": "127.0.0.1",
    "unix_socket_directories": "",
    "fsync": "off",  # our servers are killed, not this one
    "shared_buffers": "16MB",
    "max_connections": "200",
}
BY_PASSWORD = "by_password"
"""The members of this role need a password. Everybody else is trusted."""


def ordinary_user() -> str | None:
    """Return who runs programs that refuse to serve root. None if that is who runs the tests."""
    return "nobody" if os.geteuid() == 0 else None


class Postgresql:
    def __init__(self, port: int) -> None:
        self.port = port
        self._there = ("-h", "127.0.0.1", "-p", str(port), "-U", "tests")
        self._made = 0

    def new_database(self) -> str:
        """The URL of an empty one."""
        self._made += 1
        name = f"test_{os.getpid()}_{self._made}"
        _run("createdb", *self._there, name)
        return f"postgresql://tests@127.0.0.1:{self.port}/{name}"

    def copy(self, name: str, of: str) -> None:
        """A database with that name, in the place of any other, from another to which nobody is connected."""
        _run("dropdb", "--if-exists", "--force", *self._there, name)
        _run("createdb", *self._there, "-T", of, name)

    def execute(self, url: str, sql: str) -> None:
        _run("psql", "-q", "-v", "ON_ERROR_STOP=1", url, "-c", sql)


@contextmanager
def shared(folder: Path, **options: str) -> Iterator[Postgresql]:
    """`folder` is known to all processes of the run."""
    with _book(folder) as book:
        if not book:
            book |= _start(options)
            book["users"] = []
        book["users"].append(os.getpid())
        port = book["port"]
    try:
        yield Postgresql(port)
    finally:
        with _book(folder) as book:
            book["users"].remove(os.getpid())
            if not book["users"]:
                _control(book["data"], "stop", "-m", "immediate")
                shutil.rmtree(Path(book["data"]).parent)
                book.clear()


@contextmanager
def _book(folder: Path) -> Iterator[dict[str, object]]:
    """What the processes tell each other, one at a time."""
    with (folder / "postgresql.json").open("a+") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        file.seek(0)
        book = json.loads(file.read() or "{}")
        yield book
        file.truncate(0)
        file.write(json.dumps(book))
        file.flush()


def _start(chosen: dict[str, str]) -> dict[str, object]:
    place = Path(tempfile.mkdtemp(prefix="quorumscope-postgresql-"))
    if user := ordinary_user():
        ordinary = pwd.getpwnam(user)
        os.chown(place, ordinary.pw_uid, ordinary.pw_gid)
    data = str(place / "data")
    _run("initdb", "-D", data, "-U", "tests", "-A", "trust", "-E", "UTF8", "--locale", "C", "--no-sync")
    rules = Path(data, "pg_hba.conf")
    rules.write_text(f"host all +{BY_PASSWORD} 127.0.0.1/32 scram-sha-256\n{rules.read_text()}")
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    options = " ".join(f"-c {name}='{value}'" for name, value in (OPTIONS | chosen | {"port": port}).items())
    _control(data, "start", "-l", str(place / "log"), "-o", options)
    Postgresql(port).execute(f"postgresql://tests@127.0.0.1:{port}/postgres", f"CREATE ROLE {BY_PASSWORD}")
    return {"port": port, "data": data}


def _control(data: object, *words: str) -> None:
    _run("pg_ctl", "-w", "-D", str(data), *words)


def _run(program: str, *words: str) -> None:
    where = postgresql_programs()
    assert where is not None
    subprocess.run(
        [where / program, *words],
        user=ordinary_user(),
        cwd="/",
        check=True,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.DEVNULL,
    )


def an_empty(database: str, request) -> str:
    """Return where a new database of that kind is: "sqlite" or "postgresql"."""
    if database == "postgresql":
        return request.getfixturevalue("postgresql").new_database()
    return str(request.getfixturevalue("tmp_path") / "q.db")
