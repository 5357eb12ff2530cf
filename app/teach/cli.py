"""`quorumscope tidy`: lists what is stored and unused, and deletes it when asked to."""

from __future__ import annotations

import argparse
import asyncio
import time
from datetime import UTC, datetime

from app.arguments import positive_whole
from app.rooms.quotas import QUOTAS
from app.settings import Settings, load_settings
from app.storage.database import Database, NotKept, Unavailable
from app.storage.file import CannotKeep
from app.storage.opening import database_beside_server
from app.teach.classes.state import DAY
from app.teach.classes.wording import one_line
from app.teach.tidy import KINDS, Unused, delete_unused, find_unused
from app.terminal import complain

DEFAULT_DAYS = 800
"""More than two years, so that what is taught every second year stays."""
MIN_DAYS = 60
"""Homework can be due this long after a course's end."""
MAX_TITLE_CHARS = 60


def add_tidy(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    tidy = commands.add_parser("tidy")
    tidy.add_argument(
        "--days",
        metavar="N",
        type=positive_whole,
        default=DEFAULT_DAYS,
        help=f"days without use, at least {MIN_DAYS} (default: {DEFAULT_DAYS})",
    )
    tidy.add_argument(
        "--only",
        nargs="+",
        choices=[kind for kind in KINDS if kind != "images"],
        default=KINDS,
        help="look only at these; images go with their plans",
    )
    tidy.add_argument("--delete", action="store_true", help="delete what is listed, for good")
    tidy.set_defaults(run=_run)


def _run(given: argparse.Namespace) -> int:
    if given.days < MIN_DAYS:
        return complain(f"Give at least {MIN_DAYS} days: homework can be due that long after a course.", 2)
    try:
        asyncio.run(_tidy(load_settings(), given))
    except CannotKeep as error:
        return complain(str(error), 1)
    except NotKept, Unavailable:
        return complain("The database has failed. Run the command again to see what is left.", 1)
    return 0


async def _tidy(settings: Settings, given: argparse.Namespace) -> None:
    since_ms = max(0, round(time.time() * 1000) - given.days * DAY)
    db = database_beside_server(settings.database)
    await db.open()
    try:
        found = await find_unused(db, since_ms, given.only)
        _print_list(found)
        await _print_usage(db, settings, "Stored")
        counts = ", ".join(f"{kind} {len(items):,}" for kind, items in found.items() if items)
        print(f"Unused for {given.days} days: {counts or 'nothing'}.")
        if counts and given.delete:
            await delete_unused(db, since_ms, found)
            await _print_usage(db, settings, "Deleted. Stored now")
        elif counts:
            print("Nothing was deleted. Add --delete to delete all of this, for good.")
    finally:
        await db.close()


def _print_list(found: dict[str, list[Unused]]) -> None:
    for kind, items in found.items():
        for it in items:
            day = "" if it.used_ms is None else f"{datetime.fromtimestamp(it.used_ms / 1000, UTC):%Y-%m-%d}"
            print(f"{kind:<9}{it.id[:12]:<14}{day:<12}{one_line(it.title, MAX_TITLE_CHARS)}".rstrip())


async def _print_usage(db: Database, settings: Settings, heading: str) -> None:
    usage = [
        f"{it.name} {it.describe(await it.count(db))} of {it.describe(it.limit(settings))}" for it in QUOTAS
    ]
    print(f"{heading}: {'; '.join(usage)}.")
