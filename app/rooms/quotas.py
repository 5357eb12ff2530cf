"""The limits on what a server stores: who may add more, and the warnings for the operator.

At a limit the newcomer is refused, and nothing is deleted. The table `holding` says from which network each
thing was stored, so an address's share (`shares.py`) survives a restart, and shrinks when it deletes.
"""

import asyncio
import hmac
import logging
import secrets
import time
from collections import Counter
from contextlib import suppress
from dataclasses import dataclass

from app.rooms.recovery import IS_TOUCHED
from app.rooms.room import Room
from app.rooms.shares import exceeds_share, holder_of
from app.settings import PREFIX, Settings
from app.sim.errors import Refused
from app.storage.database import Database, Unavailable, keep_unless_disk_refuses

log = logging.getLogger("quorumscope.quotas")

WARNING_LEVEL = 0.7
"""The part of a limit from which the operator is warned. It is below `NEARLY_FULL`, where refusals begin."""
COUNT_EVERY_SECONDS = 60.0
WARN_EVERY_SECONDS = 86_400.0
HOLDER_DIGITS = 5
"""Hexadecimal digits of an address's hash. Some 4,000 IPv4 addresses have the same, so it names none of them,
even to somebody who has the key."""
FILLING = "New ones are refused at that limit, and sooner from addresses that have many."
FULL = "New ones are refused."


@dataclass(frozen=True)
class Quota:
    name: str
    table: str
    setting: str
    refusal: str
    size: str = "1"
    """SQL: how much of the limit a row takes."""
    counts: str = "1 = 1"
    """SQL: whether a row counts."""
    unit: int = 1
    """How much of `size` the setting's 1 stands for."""

    def limit(self, settings: Settings) -> int:
        return int(getattr(settings, self.setting)) * self.unit

    async def count(self, db: Database, holder: str = "") -> int:
        """Return how much of the limit is used, in all or by one holder."""
        query = f"SELECT coalesce(sum({self.size}), 0) FROM {self.table} WHERE {self.counts}"
        if holder:
            own = " AND id IN (SELECT id FROM holding WHERE kind = ? AND holder = ?)"
            return int((await db.read(query + own, self.table, holder))[0][0])
        return int((await db.read(query))[0][0])

    def describe(self, amount: int) -> str:
        return f"{amount:,}" if self.unit == 1 else f"{amount / self.unit:,.1f} MB"


PLANS = Quota("plans", "plan", "max_plans", "too-many-plans")
COURSES = Quota("courses", "course", "max_courses", "too-many-courses")
LESSONS = Quota("lessons", "lesson", "max_lessons", "lessons-full")
IMAGES = Quota("images", "image", "max_image_megabytes", "images-full", size="size", unit=1_000_000)
ROOMS = Quota(
    "rooms", "rooms", "max_kept_rooms", "too-many-rooms",
    counts=f"id <> 'live' AND used >= 0 AND {IS_TOUCHED}"
    " AND id NOT IN (SELECT id FROM needed WHERE what = 'room')",
)  # fmt: skip
"""Rooms without a command make way by themselves. A negative `used` marks a room that is about to be
deleted."""
QUOTAS = (PLANS, COURSES, LESSONS, IMAGES, ROOMS)


@dataclass(frozen=True)
class Admission:
    """The permission to store something."""

    quota: Quota
    holder: str

    def record(self, db: Database, id: str) -> None:
        """Count a new row towards its holder's share. Call this in the transaction that stores the row."""
        if self.holder:
            add = "INSERT INTO holding VALUES (?, ?, ?) ON CONFLICT DO NOTHING"
            db.write(add, self.quota.table, id, self.holder)

    def record_room(self, room: Room) -> None:
        if room.persistence is not None:
            self.record(room.persistence.database, room.id)


class Quotas:
    def __init__(self, database: Database, settings: Settings) -> None:
        self.settings = settings
        self.used: dict[Quota, int] = {}
        """The latest count of each."""
        self.refusals: Counter[Quota] = Counter()
        self._db = database
        self._key = ""
        self._warned_at: dict[tuple[Quota, str], float] = {}

    async def admit(self, quota: Quota, address: str, amount: int = 1) -> Admission:
        """Raise Refused if `amount` more exceeds the limit, or the address has had its share. Rooms are not
        counted anew, because that reads their commands, and a lecture hall makes hundreds at once."""
        holder, limit = await self._hashed(holder_of(address)), quota.limit(self.settings)
        used = self.used.get(quota, 0) if quota is ROOMS else await self._count(quota)
        if amount and used + amount > limit:
            self.refusals[quota] += 1
            self._warn(quota, FULL)
            raise Refused(quota.refusal, limit=limit // quota.unit)
        could_exceed = amount and exceeds_share(holder, used, used, limit)
        if could_exceed and exceeds_share(holder, await quota.count(self._db, holder), used, limit):
            self.refusals[quota] += 1
            raise Refused("address-share")
        return Admission(quota, holder)

    async def keep_counting(self) -> None:
        while True:
            with suppress(Unavailable):  # there is another time
                await self.count_all()
            await asyncio.sleep(COUNT_EVERY_SECONDS)

    async def count_all(self) -> None:
        """Count what is stored, and forget the holders of what has been deleted."""
        for quota in QUOTAS:
            await self._count(quota)
            gone = f"FROM holding WHERE kind = ? AND id NOT IN (SELECT id FROM {quota.table})"
            if await self._db.read(f"SELECT 1 {gone} LIMIT 1", quota.table):
                self._db.write(f"DELETE {gone}", quota.table)

    async def _count(self, quota: Quota) -> int:
        used = self.used[quota] = await quota.count(self._db)
        limit = quota.limit(self.settings)
        if used >= WARNING_LEVEL * limit:
            self._warn(quota, FULL if used >= limit else FILLING)
        return used

    def _warn(self, quota: Quota, consequence: str) -> None:
        """Log how full the server is, once a day for each consequence. A limit of 0 turns uploads off."""
        now, limit = time.monotonic(), quota.limit(self.settings)
        if not limit or now - self._warned_at.get((quota, consequence), -float("inf")) < WARN_EVERY_SECONDS:
            return
        self._warned_at[quota, consequence] = now
        log.warning(
            "Stored %s: %s of %s. %s 'quorumscope tidy' lists what is unused, and %s sets the limit.",
            *(quota.name, quota.describe(self.used[quota]), quota.describe(limit), consequence),
            PREFIX + quota.setting.upper(),
        )

    async def _hashed(self, holder: str) -> str:
        if not holder:
            return ""
        self._key = self._key or await self._stored_key()
        return hmac.new(self._key.encode(), holder.encode(), "sha256").hexdigest()[:HOLDER_DIGITS]

    async def _stored_key(self) -> str:
        """Return the key of the hashes, which the first server that needs it puts into the database."""
        key = secrets.token_hex(16)
        add = "INSERT INTO secrets (name, value) VALUES ('holders', ?) ON CONFLICT DO NOTHING"
        await keep_unless_disk_refuses(self._db, self._db.write(add, key))
        rows = await self._db.read("SELECT value FROM secrets WHERE name = 'holders'")
        return str(rows[0][0]) if rows else key
