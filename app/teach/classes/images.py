"""The images of slides in the database. Each is stored once, under its SHA-256, for as long as a plan has it
or a class that has not ended shows it."""

from __future__ import annotations

import hashlib
from collections.abc import Awaitable, Callable, Collection

from app.rooms.quotas import Admission
from app.sim.errors import Refused
from app.storage.database import Database, keep
from app.storage.needed import drop_unused_images
from app.teach.classes.image_formats import format_of

KB, MB = 1_000, 1_000_000
MAX_IMAGE_BYTES = 500 * KB
MAX_PLAN_BYTES = 30 * MB


def media_type_of(data: bytes) -> str:
    """Return the type of an image, judged by its content. Raises Refused if a slide cannot show it."""
    if len(data) > MAX_IMAGE_BYTES:
        raise Refused("image-large", limit=MAX_IMAGE_BYTES // KB)
    return format_of(data)


class Images:
    """The tables `image` and `plan_image`. A plan is named by its id, the hash of its key."""

    def __init__(self, database: Database) -> None:
        self._db = database

    async def add(self, plan: str, data: bytes, admit: Callable[[int], Awaitable[Admission]]) -> str:
        """Store an image for a plan, and return its id. Raises Refused beyond the limit of an image or a
        plan. `admit(new_bytes)` checks the server's limit."""
        media_type, id = media_type_of(data), hashlib.sha256(data).hexdigest()
        stored = await self._sizes_of_plan(plan)
        _check_plan_size(stored | {id: len(data)})
        admission = await admit(0 if await self.sizes([id]) else len(data))
        admission.record(self._db, id)
        self._db.write(
            "INSERT INTO image VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING", id, media_type, len(data), data
        )
        await keep(self._db, self._attach(plan, id))
        return id

    async def get(self, id: str) -> tuple[str, bytes]:
        """Return the media type and the content of an image. Raises Refused if there is none."""
        found = await self._db.read("SELECT type, data FROM image WHERE id = ?", id)
        if not found:
            raise Refused("unknown-image")
        return found[0][0], bytes(found[0][1])

    async def sizes(self, ids: Collection[str]) -> dict[str, int]:
        """Return the bytes of each of these images that is stored."""
        if not ids:
            return {}
        places = ", ".join("?" * len(ids))
        return dict(await self._db.read(f"SELECT id, size FROM image WHERE id IN ({places})", *ids))

    async def check_size(self, ids: Collection[str]) -> None:
        """Raise Refused if these images are too large for one plan."""
        _check_plan_size(await self.sizes(ids))

    def update(self, plan: str, before: set[str], after: set[str]) -> None:
        """Record which images a plan shows now. One that was just uploaded is in neither set, and stays."""
        for id in sorted(after - before):
            self._attach(plan, id)
        for id in sorted(before - after):
            self._db.write("DELETE FROM plan_image WHERE plan = ? AND image = ?", plan, id)
        if before - after:
            drop_unused_images(self._db)

    def drop_orphans(self) -> int:
        """Delete the images of plans that have been deleted."""
        self._db.write("DELETE FROM plan_image WHERE plan NOT IN (SELECT id FROM plan)")
        return drop_unused_images(self._db)

    def _attach(self, plan: str, id: str) -> int:
        return self._db.write(
            "INSERT INTO plan_image SELECT plan.id, image.id FROM plan, image"
            " WHERE plan.id = ? AND image.id = ? ON CONFLICT DO NOTHING",
            plan, id,
        )  # fmt: skip

    async def _sizes_of_plan(self, plan: str) -> dict[str, int]:
        query = "SELECT id, size FROM image WHERE id IN (SELECT image FROM plan_image WHERE plan = ?)"
        return dict(await self._db.read(query, plan))


def _check_plan_size(sizes: dict[str, int]) -> None:
    if sum(sizes.values()) > MAX_PLAN_BYTES:
        raise Refused("plan-images", limit=MAX_PLAN_BYTES // MB)
