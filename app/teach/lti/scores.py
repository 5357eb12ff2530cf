"""Scores on their way to the platforms: what a student has solved is written down with the class or course,
and sent until the platform has taken it (LTI Assignment and Grade Services): an opaque id and two numbers.
"""

from __future__ import annotations

import asyncio
import logging
import secrets
import time
from collections.abc import Awaitable, Callable
from itertools import groupby
from operator import attrgetter
from typing import NamedTuple

import httpx2
import msgspec

from app.storage.database import Database, HeldElsewhere
from app.teach.lti.access import Access, PlatformAway
from app.teach.lti.keys import client
from app.teach.lti.platforms import Platform
from app.teach.lti.posting import Refusal, Score, post_score

AGAIN = 60_000
"""Milliseconds after which a score is sent again to a platform that was away."""
SOONEST, LATEST = 2_000, 3_600_000
"""Milliseconds between two tries of a score that is refused: each wait is as long as all before it."""

log = logging.getLogger("quorumscope")
_platform_of = attrgetter("platform")


MarkFor = Callable[[Database, str, str], Awaitable[tuple[int, int, int, int] | None]]
"""Gives the fields of a `Score` for a link to an assignment and a learner, or None if there is none yet."""


class Queue(NamedTuple):
    """A table of owed scores, and the two columns of its key."""

    table: str
    key: tuple[str, str]

    @property
    def row(self) -> str:
        return " AND ".join(f"{column} = ?" for column in self.key)


OF_CLASSES, OF_COURSES = Queue("lti_seat", ("class", "person")), Queue("lti_mark", ("link", "learner"))


class Owed(msgspec.Struct, frozen=True):
    """A score that a platform has not taken yet."""

    queue: Queue
    key: tuple[str, str]
    platform: str
    learner: str
    place: str
    owed: str
    """Changes with each new score. Of a class, it is the score."""
    accepted: int


class Scores:
    """The task that sends what is owed to all platforms."""

    def __init__(
        self, platforms: dict[str, Platform], database: Database, access: Access, mark_for: MarkFor
    ) -> None:
        self.every = 5.0
        """Seconds between two looks at what is owed."""
        self.again = AGAIN
        self.clock = time.time
        self._platforms = platforms
        self._db = database
        self._access = access
        self._mark_for = mark_for
        self._logged_problems: dict[str, str] = {}
        """What the log has about each platform that takes no scores."""

    async def run(self) -> None:
        while True:
            try:
                await self.send()
            except HeldElsewhere:  # the database is away: there is another round
                pass
            except Exception:  # a bug of ours costs this round alone
                log.exception("Scores could not be sent.")
            await asyncio.sleep(self.every)

    async def send(self) -> None:
        """Send everything that is due. Where several servers share the database, one of them sends it."""
        rows = sorted([*await self._take(OF_CLASSES), *await self._take(OF_COURSES)], key=_platform_of)
        if not rows:
            return
        async with client() as web:
            for name, owed in groupby(rows, key=_platform_of):
                platform = self._platforms.get(name)
                if platform is not None:
                    await self._send_to(web, platform, list(owed))

    async def _take(self, queue: Queue) -> list[Owed]:
        """Return the rows that are due, which no other server then takes for `again` milliseconds."""
        now, turn, table = int(self.clock() * 1000), secrets.token_hex(8), queue.table
        due = "WHERE owed IS NOT NULL AND due <= ?"
        if not await self._db.read(f"SELECT 1 FROM {table} {due} LIMIT 1", now):
            return []
        self._db.write(f"UPDATE {table} SET taken = ?, due = ? {due}", turn, now + self.again, now)
        columns = f"{', '.join(queue.key)}, platform, learner, place, owed, accepted"
        rows = await self._db.read(
            f"SELECT {columns} FROM {table} WHERE taken = ? AND owed IS NOT NULL", turn
        )
        return [Owed(queue, (first, second), *rest) for first, second, *rest in rows]

    async def refused_scores(self, klass: str) -> dict[str, int]:
        """Return the students of a class whose score the platform refuses, each with the HTTP status."""
        found = await self._db.read(
            "SELECT person, refused FROM lti_seat WHERE class = ? AND refused > 0", klass
        )
        return dict(found)

    async def _send_to(self, web: httpx2.AsyncClient, platform: Platform, rows: list[Owed]) -> None:
        """Stop at the first row where the platform is away: the others wait with it."""
        try:
            for row in rows:
                await self._send_one(web, platform, row)
            self._logged_problems.pop(platform.name, None)
        except PlatformAway as away:
            self._log_once(platform, f"takes no scores now: {away}. They are kept.")

    async def _send_one(self, web: httpx2.AsyncClient, platform: Platform, row: Owed) -> None:
        """Send one score, and store whether the platform took or refused it. Raises Away."""
        if not platform.takes_scores_at(row.place):
            raise PlatformAway(f"it wants them at {row.place}, which is not below its 'scores'")
        table, key, score = row.queue.table, row.queue.row, await self._score_of(row)
        now = int(self.clock() * 1000)
        if score is not None and not (score.met or row.accepted) and now <= score.due:
            # A zero waits for the deadline, which the teacher may move meanwhile.
            postpone = f"UPDATE {table} SET due = ? WHERE {key} AND owed = ?"
            self._db.write(postpone, min(score.due + 1, now + LATEST), *row.key, row.owed)
            return
        try:
            if score is not None:
                first = not row.accepted
                await post_score(
                    web, self._access, platform, row.place, row.learner, score, first, self.clock
                )
                self._db.write(f"UPDATE {table} SET accepted = 1, refused = 0 WHERE {key}", *row.key)
        except Refusal as refusal:
            assert score is not None
            now = int(self.clock() * 1000)
            due = now + min(max(now - score.at, SOONEST), LATEST)
            refuse = f"UPDATE {table} SET refused = ?, due = ? WHERE {key} AND owed = ?"
            self._db.write(refuse, refusal.status, due, *row.key, row.owed)
            self._log_once(platform, f"refuses a score: {refusal}. It is sent again.")
        else:
            self._db.write(f"UPDATE {table} SET owed = NULL WHERE {key} AND owed = ?", *row.key, row.owed)

    async def _score_of(self, row: Owed) -> Score | None:
        if row.queue is OF_CLASSES:
            return msgspec.json.decode(row.owed, type=Score)
        mark = await self._mark_for(self._db, *row.key)
        return Score(*mark) if mark else None

    def _log_once(self, platform: Platform, what: str) -> None:
        """Write one line to the log, and not the same again as long as it holds."""
        if self._logged_problems.get(platform.name) != what:
            log.warning("%s %s", platform.issuer, what)
        self._logged_problems[platform.name] = what
