"""Finds what nobody has used for a long time, and deletes it while servers may be running.

Servers read plans, lessons, images and courses from the database for each request, so these are deleted
here. Rooms and classes may be in a server's memory, so they are only marked, and the server deletes them.
Each deletion checks its condition again: what somebody has opened since it was listed stays.
"""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator, Collection
from dataclasses import dataclass
from itertools import batched

from app.learn.lessons.visitors_lessons import NAMED
from app.rooms.hub import LIVE
from app.storage.database import Database, keep
from app.storage.digest import digest
from app.teach.classes.plans import plans_in_courses
from app.teach.courses.deleting import WITH_NAMES, drop_course

KINDS = ("courses", "classes", "plans", "lessons", "images", "rooms")
"""In the order of deletion: each may need those after it."""
PAGE_ROWS = 200
BATCH_ROWS = {"courses": 1, "classes": 100, "plans": 100, "lessons": 20, "images": 20, "rooms": 100}
PAUSE_SECONDS = 0.02
"""Between two batches. SQLite takes one writer at a time, and the server's writes must not wait long."""

IS_UNNEEDED = "id NOT IN (SELECT id FROM needed WHERE what = '{}')"
OLD_CLASS = "FROM class WHERE course = '' AND ended = 1 AND used < ?"
OLD_LESSON = f"FROM lesson WHERE used < ? AND {IS_UNNEEDED.format('lesson')}"
OLD_ROOM = f"used >= 0 AND used * 1000 < ? AND id <> '{LIVE}' AND {IS_UNNEEDED.format('room')}"
DELETE_IF_OLD = {
    "classes": f"INSERT INTO class_erasure SELECT id, '' {OLD_CLASS} AND id = ? ON CONFLICT DO NOTHING",
    "plans": "DELETE FROM plan WHERE used < ? AND id = ?",
    "lessons": f"DELETE {OLD_LESSON} AND id = ?",
    "rooms": f"UPDATE rooms SET used = -1 WHERE {OLD_ROOM} AND id = ?",
}
"""A server deletes a sleeping room whose `used` is negative. If it opens that room first, it sets `used`."""


@dataclass(frozen=True)
class Unused:
    id: str
    used_ms: int | None = None
    title: str = ""


async def find_unused(db: Database, since_ms: int, kinds: Collection[str]) -> dict[str, list[Unused]]:
    """Return what has not been used since then, by kind. Nothing is listed that something needs which stays.
    An image is listed when all its plans are."""
    found: dict[str, list[Unused]] = {kind: [] for kind in KINDS}
    if "courses" in kinds:
        rows = await db.read("SELECT id, ends, title FROM course WHERE ends < ? ORDER BY ends", since_ms)
        found["courses"] = [Unused(*row) for row in rows]
    if "classes" in kinds:
        found["classes"] = await _titled(db, f"SELECT id, used, title {OLD_CLASS}", since_ms)
    courses = {it.id for it in found["courses"]}
    held_plans, held_lessons = await plans_in_courses(db, courses), await _lessons_in_courses(db, courses)
    async for id, used, text in _all_plans(db):
        if "plans" in kinds and used < since_ms and id not in held_plans:
            found["plans"].append(Unused(id, used, _first_title(json.loads(text)["title"])))
        else:
            held_lessons |= _lessons_in(text)
    if "lessons" in kinds:
        rows = await db.read(f"SELECT id, used {OLD_LESSON} ORDER BY used", since_ms)
        found["lessons"] = [Unused(id, used) for id, used in rows if id not in held_lessons]
    found["images"] = await _images_only_in(db, {it.id for it in found["plans"]})
    if "rooms" in kinds:
        query = f"SELECT id, used * 1000, title FROM rooms WHERE {OLD_ROOM}"
        found["rooms"] = await _titled(db, query, since_ms)
    return found


async def _titled(db: Database, query: str, since_ms: int) -> list[Unused]:
    rows = await db.read(f"{query} ORDER BY used", since_ms)
    return [Unused(id, int(used), _first_title(json.loads(title))) for id, used, title in rows]


def _first_title(titles: dict[str, str]) -> str:
    return next(iter(titles.values()), "")


async def _all_plans(db: Database) -> AsyncIterator[tuple[str, int, str]]:
    query, last = f"SELECT id, used, plan FROM plan WHERE id > ? ORDER BY id LIMIT {PAGE_ROWS}", ""
    while rows := await db.read(query, last):
        for row in rows:
            yield row
        last = rows[-1][0]


def _lessons_in(text: str) -> set[str]:
    return {digest(name) for name in NAMED.findall(text)}


async def _lessons_in_courses(db: Database, leaving: set[str]) -> set[str]:
    rows = await db.read("SELECT course, tasks FROM course_assignment WHERE tasks LIKE '%own-%'")
    return {id for course, tasks in rows if course not in leaving for id in _lessons_in(tasks)}


async def _images_only_in(db: Database, plans: set[str]) -> list[Unused]:
    shown = await db.read("SELECT plan, image FROM plan_image WHERE plan IN (SELECT id FROM plan)")
    held = {image for plan, image in shown if plan not in plans}
    rows = await db.read(f"SELECT id, size FROM image WHERE {IS_UNNEEDED.format('image')} ORDER BY id")
    return [Unused(id, title=f"{size:,} bytes") for id, size in rows if id not in held]


async def delete_unused(db: Database, since_ms: int, found: dict[str, list[Unused]]) -> None:
    """Delete what `find_unused` has found, in small transactions. Raises NotKept."""
    for kind in KINDS:
        for batch in batched(found[kind], BATCH_ROWS[kind], strict=False):
            for item in batch:
                await _delete(db, kind, item.id, since_ms)
            await keep(db, db.last_write)
            await asyncio.sleep(PAUSE_SECONDS)
    if found["courses"]:
        await keep(db, db.purge(*WITH_NAMES))


async def _delete(db: Database, kind: str, id: str, since_ms: int) -> None:
    if kind == "courses":
        if await db.read("SELECT 1 FROM course WHERE id = ? AND ends < ?", id, since_ms):
            drop_course(db, id)
    elif kind == "images":
        is_shown = "EXISTS (SELECT 1 FROM plan_image WHERE image = image.id)"
        db.write(f"DELETE FROM image WHERE id = ? AND {IS_UNNEEDED.format('image')} AND NOT {is_shown}", id)
    else:
        db.write(DELETE_IF_OLD[kind], since_ms, id)
    if kind == "plans":
        db.write("DELETE FROM plan_image WHERE plan = ? AND plan NOT IN (SELECT id FROM plan)", id)
