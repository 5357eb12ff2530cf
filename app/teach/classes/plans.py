"""Plans in the database, each under the key of its private link: whoever has that reads and changes it."""

from __future__ import annotations

import json
import re
import secrets
from collections.abc import Callable, Container
from typing import Any

import msgspec

from app.sim.errors import Refused
from app.storage.database import Database, keep
from app.storage.digest import digest
from app.teach.classes.images import Images
from app.teach.classes.plan import Plan, read_plan
from app.teach.classes.plan_merge import Merged, Side, merge_plans
from app.teach.classes.session import wall_milliseconds

MAX_MERGES = 20
PLAN_ID = re.compile("[0-9a-f]{64}")


class Plans:
    """The only one who knows the table."""

    def __init__(self, database: Database) -> None:
        self._db = database
        self.images = Images(database)

    async def add(self, plan: Plan, added: Callable[[str], object] = lambda id: None) -> str:
        """Store a plan, together with what `added` writes about its id, and return its key when the plan is
        on the disk."""
        await self.images.check_size(plan.images)
        key = secrets.token_urlsafe(18)
        self.insert(digest(key), plan)
        added(digest(key))
        await keep(self._db, self._db.last_write)
        return key

    def insert(self, id: str, plan: Plan) -> None:
        """Write a new plan. The caller waits for the database."""
        text = msgspec.json.encode(plan).decode()
        self._db.write("INSERT INTO plan VALUES (?, ?, ?)", id, text, wall_milliseconds())
        self.images.update(id, set(), plan.images)

    async def find_by_id(self, id: str) -> dict[str, Any]:
        """Return the plan with this id, as it was stored. Whoever has only the id may know of the plan, but
        not change it. Raises Refused."""
        plan: dict[str, Any] = json.loads(await self._text_of(id))
        self._db.write("UPDATE plan SET used = ? WHERE id = ?", wall_milliseconds(), id)
        return plan

    async def _text_of(self, id: str) -> str:
        found = await self._db.read("SELECT plan FROM plan WHERE id = ?", id)
        if not found:
            raise Refused("unknown-plan")
        return str(found[0][0])

    async def change(self, id: str, plan: Plan) -> None:
        """Replace the plan that has this id. Raises Refused when there is none."""
        await self.images.check_size(plan.images)
        before = read_plan(await self.find_by_id(id))
        self.images.update(id, before.images, plan.images)
        text = msgspec.json.encode(plan).decode()
        await keep(self._db, self._db.write("UPDATE plan SET plan = ? WHERE id = ?", text, id))

    async def merge(self, id: str, base: Plan, plan: Plan, prefer: Side | None) -> Merged:
        """Store the changes from `base` to `plan`, and keep what others have changed since. Raises Refused.

        Another request, even on another server, may write between this one's read and its write. The write
        then does nothing, and the merge is repeated."""
        text = await self._text_of(id)
        for _ in range(MAX_MERGES):
            stored = read_plan(json.loads(text))
            merged = merge_plans(base, plan, stored, prefer)
            if merged.plan == stored:
                return merged
            images, wanted = merged.plan.images, msgspec.json.encode(merged.plan).decode()
            await self.images.check_size(images)
            self.images.update(id, set(), images - stored.images)
            update = "UPDATE plan SET plan = ?, used = ? WHERE id = ? AND plan = ?"
            await keep(self._db, self._db.write(update, wanted, wall_milliseconds(), id, text))
            if (text := await self._text_of(id)) == wanted:
                self.images.update(id, stored.images | images, images)
                return merged
        raise Refused("plan-conflict")

    async def forget(self, id: str) -> None:
        """Delete a plan with its images."""
        self._db.write("DELETE FROM plan WHERE id = ?", id)
        await keep(self._db, self.images.drop_orphans())

    async def forget_unopened(self, since: int) -> int:
        """Delete the plans that nobody has opened since then and that no course has. Return their number."""
        old = {id for (id,) in await self._db.read("SELECT id FROM plan WHERE used < ?", since)}
        unused = old and old - await plans_in_courses(self._db)
        for id in sorted(unused):
            self._db.write("DELETE FROM plan WHERE id = ? AND used < ?", id, since)
        if unused:
            await keep(self._db, self.images.drop_orphans())
        return len(unused)


async def plans_in_courses(db: Database, leaving: Container[str] = ()) -> set[str]:
    """Return the ids of the plans in the weeks of all courses but these."""
    terms = await db.read("SELECT course, term FROM course_term")
    return {id for course, term in terms if course not in leaving for id in PLAN_ID.findall(term)}
