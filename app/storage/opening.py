"""Which database a setting means: PostgreSQL by its URL, or else a SQLite file."""

from pathlib import Path

from app.storage import file, remote
from app.storage.postgresql import Postgresql
from app.storage.sqlite import Sqlite, SqliteBesideServer
from app.storage.writer import Writer


def database_at(where: str) -> Writer:
    return Postgresql(where) if remote.is_remote(where) else Sqlite(where)


def database_beside_server(where: str) -> Writer:
    """Return the database for a command, which servers may be using."""
    return Postgresql(where) if remote.is_remote(where) else SqliteBesideServer(where)


def secret(where: str, name: str) -> str:
    """Return a secret of that database's own, which is made when it is first asked for. Raises CannotKeep."""
    return remote.secret(where, name) if remote.is_remote(where) else file.secret(where, name)


def where_stored(where: str) -> str:
    """Return a line that names the database. PostgreSQL's URL may hold a password, and is left out."""
    if where == file.MEMORY:
        return "Nothing is stored beyond the end of this server."
    return f"Data is stored in {'PostgreSQL' if remote.is_remote(where) else Path(where).absolute()}"
