"""A PostgreSQL database: reached, checked, brought up to date, and refused in one sentence when it cannot be
used. Our tables are in a schema of their own, so that it may hold another program's as well."""

from __future__ import annotations

import asyncio
import re
from secrets import token_urlsafe
from typing import TYPE_CHECKING, Any

from app.installing import command_to_add
from app.storage.file import MIGRATIONS, OURS, CannotKeep, scripts
from app.storage.hosts import connect_to_any
from app.storage.pooling import ADVICE, changes_between_transactions

if TYPE_CHECKING:
    import asyncpg

SCHEMA = "quorumscope"
OLDEST = 130_000
"""PostgreSQL 13: no older one is tried."""
PATIENCE = 5.0
"""Seconds until a database that does not answer counts as gone."""
DISK_FULL = "53100"

PLACE = re.compile(r"\w+://(?:[^/?#]*@)?([^@/?#]*)(/[^@?#]*)?([?#][^@]*)?")
"""An address, and in it what is no secret. An @ further on may end a password with a raw /, ? or # in it."""
UNREADABLE = "postgresql://…"

SESSION = f"""SET search_path = {SCHEMA};
    SET idle_in_transaction_session_timeout = 2000"""
"""Set after connecting: poolers refuse such parameters of a connection's start. A server of ours that stands
still must not keep others from what it had begun to write."""

MARK = "\uffff"
"""No character. Before 0 it stands for U+0000, before 1 for itself."""


def is_remote(where: str) -> bool:
    return where.startswith(("postgresql://", "postgres://"))


def url_without_password(url: str) -> str:
    """Return the address of the database as people may read it."""
    place = PLACE.fullmatch(url)
    return f"postgresql://{place[1]}{place[2] or ''}" if place else UNREADABLE


def reason(error: BaseException) -> str:
    """Return in a few words why the database refuses."""
    if isinstance(error, TimeoutError):
        return "the database does not answer"
    if isinstance(error, OSError):
        return "the database cannot be reached"
    if type(error) is ValueError:
        return "this address cannot be read"
    import asyncpg

    broken = type(error) in (asyncpg.InterfaceError, asyncpg.InternalClientError)
    refused = isinstance(error, asyncpg.ProtocolViolationError)  # and it says why
    if broken or (str(getattr(error, "sqlstate", "")).startswith("08") and not refused):
        return "the connection to the database is lost"
    if getattr(error, "sqlstate", "") == DISK_FULL:
        return "the disk is full"
    return re.sub(r"\s+", " ", str(error)).rstrip(".") or type(error).__name__


def settings(url: str) -> dict[str, Any]:
    """Return the settings of each connection."""
    return {
        "timeout": PATIENCE,
        "command_timeout": 2 * PATIENCE,
        # Of several addresses in the URL, the one that can be written to: the others stand by.
        "target_session_attrs": None if "target_session_attrs" in url else "read-write",
        "server_settings": {"application_name": "quorumscope"},
    }


async def prepare(db: Any) -> None:
    """Make a new connection ready for our tables, and for every text.

    PostgreSQL's texts cannot hold U+0000. SQLite's can, and so can a command.
    """
    await db.execute(SESSION)
    await db.set_type_codec(
        "text",
        schema="pg_catalog",
        format="binary",
        encoder=lambda text: text.replace(MARK, MARK + "1").replace("\0", MARK + "0").encode(),
        decoder=lambda data: data.decode().replace(MARK + "0", "\0").replace(MARK + "1", MARK),
    )


async def keep_prepared(db: Any) -> None:
    """Return a connection to the pool as it is: nobody here changes what `prepare` has set."""


async def connect(url: str, most: int = 8) -> asyncpg.Pool[Any]:
    """Return a pool of at most `most` connections to the database, ready for use. Raises CannotKeep."""
    try:
        import asyncpg
    except ImportError:
        raise CannotKeep(f"PostgreSQL needs its driver: {command_to_add('asyncpg')}") from None
    pool = None
    try:
        if await changes_between_transactions(url, **settings(url)):
            raise _cannot_keep(f"{url_without_password(url)} is {ADVICE}.")
        pool = await asyncpg.create_pool(
            url, min_size=0, max_size=most, connect=connect_to_any, init=prepare, reset=keep_prepared,
            **settings(url),
        )  # fmt: skip
        async with pool.acquire() as db:
            await _bring_up_to_date(db, url)
    except Exception as error:
        if pool is not None:
            pool.terminate()
        raise error if isinstance(error, CannotKeep) else _cannot_keep_at_url(url, error) from None
    return pool


def _cannot_keep_at_url(url: str, error: Exception) -> CannotKeep:
    if url_without_password(url) == UNREADABLE:  # and the error may quote it
        return _cannot_keep(
            f"Rooms cannot be kept in {UNREADABLE}: this address cannot be read. A password with one of the "
            "signs / ? # @ in it is given as PGPASSWORD instead."
        )
    return _cannot_keep(f"Rooms cannot be kept in {url_without_password(url)}: {reason(error)}.")


def _cannot_keep(why: str) -> CannotKeep:
    return CannotKeep(f"{why} Name another database with QUORUMSCOPE_DATABASE.")


async def _bring_up_to_date(db: Any, url: str) -> None:
    """Bring the database's tables up to date. Servers that start together do it one after the other."""
    if int(await db.fetchval("SHOW server_version_num")) < OLDEST:
        raise _cannot_keep(f"{url_without_password(url)} is an older PostgreSQL than 13.")
    if await db.fetchval("SHOW server_encoding") != "UTF8":
        raise _cannot_keep(f"{url_without_password(url)} does not hold every character: it is not in UTF8.")
    async with db.transaction():
        await db.execute("SELECT pg_advisory_xact_lock($1)", OURS)
        if not await db.fetchval("SELECT to_regclass($1) IS NOT NULL", f"{SCHEMA}.version"):
            await db.execute(f"CREATE SCHEMA IF NOT EXISTS {SCHEMA}")
            await db.execute("CREATE TABLE version (number BIGINT NOT NULL)")
            await db.execute("INSERT INTO version VALUES (0)")
        found, known = await db.fetchval("SELECT number FROM version"), migrations()
        if found > len(known):
            raise _cannot_keep(
                f"{url_without_password(url)} was written by a newer Quorumscope (its tables are of version "
                f"{found}, this one knows {len(known)}): nothing in it was touched. Run that version."
            )
        for script in known[found:]:
            await db.execute(script)
        await db.execute("UPDATE version SET number = $1 WHERE number <> $1", len(known))


def migrations() -> tuple[str, ...]:
    return scripts(MIGRATIONS / "postgresql")


def secret(url: str, name: str) -> str:
    """Return a secret of this database's own, which is made when it is first asked for."""

    async def ask() -> str:
        pool = await connect(url, most=1)
        try:
            add = "INSERT INTO secrets (name, value) VALUES ($1, $2) ON CONFLICT DO NOTHING"
            await pool.execute(add, name, token_urlsafe(18))
            found: str = await pool.fetchval("SELECT value FROM secrets WHERE name = $1", name)
            return found
        except Exception as error:
            raise _cannot_keep_at_url(url, error) from None
        finally:
            await pool.close()

    return asyncio.run(ask())
