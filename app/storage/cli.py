"""`quorumscope move FROM TO` and `quorumscope servers`."""

from __future__ import annotations

import argparse
import asyncio
import sys

SERVERS = """SELECT address, servers.version, count(leases.room), viewers,
    extract(epoch FROM clock_timestamp() - until)::float8
    FROM servers LEFT JOIN leases ON leases.server = servers.id GROUP BY servers.id ORDER BY address"""


def add_move(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    move = commands.add_parser("move")
    move.add_argument("source", metavar="FROM", help="a file, or postgresql://…; no server must be using it")
    move.add_argument("target", metavar="TO", help="a file, or postgresql://…; it must be empty")
    move.set_defaults(run=lambda given: _move(given.source, given.target))


def _move(source: str, target: str) -> int:
    from app.storage.file import CannotKeep
    from app.storage.moving import check_source, move

    try:
        check_source(source)
        counts = asyncio.run(move(source, target))
    except CannotKeep as error:
        print(error, file=sys.stderr)
        return 1
    print(f"Copied: {', '.join(f'{count} {table}' for table, count in counts.items())}.")
    return 0


def list_servers(database: str) -> int:
    """Print the servers that share that database: their rooms, people, and when they were last heard of."""
    from app.storage import remote
    from app.storage.file import CannotKeep

    async def ask() -> list[tuple[str, int, int, int, float]]:
        pool = await remote.connect(database, most=1)
        try:
            return [tuple(row) for row in await pool.fetch(SERVERS)]
        finally:
            await pool.close()

    if not remote.is_remote(database):
        print("Only a PostgreSQL database can have several servers. See docs/deployment.md.", file=sys.stderr)
        return 1
    try:
        found = asyncio.run(ask())
    except CannotKeep as error:
        print(error, file=sys.stderr)
        return 1
    print(f"{'server':<28}{'edition':>8}{'rooms':>8}{'viewers':>9}  state")
    for address, version, rooms, viewers, ago in found:
        state = "runs" if ago < 0 else f"gone for {ago:.0f} s"
        print(f"{address:<28}{version:>8}{rooms:>8}{viewers:>9}  {state}")
    return 0
