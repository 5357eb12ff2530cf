"""Lessons that visitors have brought, in the database, each under the name in its link.

The name follows from a key, which only its author has: whoever has the link reads the lesson, and whoever has
the key replaces or deletes it.
"""

from __future__ import annotations

import asyncio
import re
import secrets
import time
from base64 import b32encode
from collections import OrderedDict
from dataclasses import dataclass
from hashlib import sha256
from threading import Lock

from app.learn.lessons.lesson import Lesson
from app.learn.lessons.runner import Run
from app.learn.lessons.submitted import lesson_of, run_of
from app.rooms.quotas import Admission
from app.sim.errors import Refused
from app.storage.database import Database, keep
from app.storage.digest import digest
from app.storage.needed import drop_withdrawn

NAMED = re.compile("own-[a-z2-7]{20}")
DAY = 24 * 3_600_000
READY = 20
"""Lessons whose runs stay in memory."""


def name_of(key: str) -> str:
    """Return the lesson's public name, from which nobody can compute the key."""
    return f"own-{b32encode(sha256(key.encode()).digest()).decode().lower()[:20]}"


def _now_ms() -> int:
    return time.time_ns() // 1_000_000


@dataclass
class _LessonInUse:
    """A lesson that has been read, and its run once somebody has asked for it."""

    text: str
    lesson: Lesson
    run: Run | None = None


class VisitorsLessons:
    """The only one who knows the table. What is kept there is app/learn/lessons/submitted.py's."""

    def __init__(self, database: Database) -> None:
        self._db = database
        self._loop: asyncio.AbstractEventLoop
        self._recent: OrderedDict[str, _LessonInUse] = OrderedDict()
        self._reading = Lock()
        self._running = Lock()

    def begin(self) -> None:
        """Remember the event loop that the database uses. Call this on that loop."""
        self._loop = asyncio.get_running_loop()

    async def add(self, text: str, admission: Admission) -> str:
        """Store a lesson, and return its key when the lesson is on the disk."""
        key = secrets.token_urlsafe(18)
        admission.record(self._db, digest(name_of(key)))
        add = self._db.write("INSERT INTO lesson VALUES (?, ?, ?, 0)", digest(name_of(key)), text, _now_ms())
        await keep(self._db, add)
        return key

    async def change(self, key: str, text: str) -> None:
        change = "UPDATE lesson SET lesson = ?, withdrawn = 0 WHERE id = ?"
        await keep(self._db, self._db.write(change, text, digest(name_of(key))))

    async def forget(self, key: str) -> None:
        """Withdraw a lesson, so that no other class can begin with it, and delete it once no stored class
        needs it."""
        self._db.write("UPDATE lesson SET withdrawn = 1 WHERE id = ?", digest(name_of(key)))
        await keep(self._db, drop_withdrawn(self._db))

    async def count_classes_with(self, name: str) -> int:
        """Return how many classes need the lesson."""
        count = "SELECT count(*) FROM needed WHERE what = 'lesson' AND id = ?"
        ((classes,),) = await self._db.read(count, digest(name))
        return int(classes)

    async def count_plans_with(self, name: str) -> int:
        """Return how many stored plans contain the lesson."""
        ((plans,),) = await self._db.read("SELECT count(*) FROM plan WHERE plan LIKE ?", f'%"{name}"%')
        return int(plans)

    async def text(self, name: str, anew: bool = False) -> str:
        """Return the lesson as it is stored. With `anew`, for another class, a lesson that its author has
        deleted is refused. Raises Refused."""
        found = await self._db.read(
            "SELECT lesson, used FROM lesson WHERE id = ? AND withdrawn <= ?", digest(name), int(not anew)
        )
        if not found:
            raise Refused("unknown-lesson", name=name[:60])
        ((text, used),) = found
        if _now_ms() - used > DAY:
            self._db.write("UPDATE lesson SET used = ? WHERE id = ?", _now_ms(), digest(name))
        return str(text)

    # -- beside the event loop -------------------------------------------------------------------------------

    def lesson(self, name: str, anew: bool = False) -> Lesson:
        """Return the lesson in its latest version, which its author may have stored through another server.
        Raises Refused."""
        return self._read_lesson(name, anew).lesson

    def run(self, name: str) -> Run:
        """Run the lesson, unless that was done before. One lesson runs at a time. Raises Refused."""
        ready = self._read_lesson(name)
        if ready.run is None:
            with self._running:
                ready.run = ready.run or run_of(ready.lesson, ready.text)
        return ready.run

    def _read_lesson(self, name: str, anew: bool = False) -> _LessonInUse:
        text = asyncio.run_coroutine_threadsafe(self.text(name, anew), self._loop).result()
        with self._reading:
            known = self._recent.pop(name, None)
            if known is None or known.text != text:
                known = _LessonInUse(text, lesson_of(name, text))
            self._recent[name] = known
            if len(self._recent) > READY:
                self._recent.popitem(last=False)
            return known
