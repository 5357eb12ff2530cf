"""Puts the first picture into a page, so that something is seen before any script has come."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Awaitable, Callable
from typing import TYPE_CHECKING, Any

from fastapi import Request

from app.sim.errors import Refused
from app.texts import Lang

if TYPE_CHECKING:
    from markupsafe import Markup

    from app.rendering.stills import Place
    from app.rooms.room import Room
    from app.sim.timeline import Timeline

PATIENCE = 0.3
"""Seconds for which the page of a room waits. The very first picture takes longer, because a process starts
for it."""
LIVES = 1.0
"""Seconds for which everybody gets the same picture: a class comes in at once."""
log = logging.getLogger("quorumscope")

Key = tuple["Timeline", str, Lang, "Place"]
"""A room gets a new timeline when its past is sealed, so no picture from before that is used again."""


def place_of(request: Request) -> Place:
    return "phone" if "Mobi" in request.headers.get("user-agent", "") else "wide"


async def wait_for(drawing: Awaitable[str | bytes], seconds: float | None) -> Markup:
    """Return what is drawn, for a page. The result is empty if there is nothing to draw, or if it takes
    longer: then the page draws it itself."""
    from markupsafe import Markup  # which a server in a visitor's browser does without

    try:
        drawn = await asyncio.wait_for(drawing, seconds)
    except TimeoutError, Refused:
        return Markup("")
    return Markup(drawn if isinstance(drawn, str) else drawn.decode())


class FirstPictures:
    """Draws rooms as they stand. `compute` is `compute_in`, for everybody (app/jobs/queue.py)."""

    def __init__(self, compute: Callable[..., Awaitable[str]]) -> None:
        self._compute = compute
        self.patience: float | None = 1.5
        """Seconds for which other pages wait, whose pictures are drawn only once; None: as long as it
        takes."""
        self._pictures: dict[Key, tuple[float, asyncio.Task[str]]] = {}

    async def draw_room(self, room: Room, service: str, lang: Lang, place: Place) -> Markup:
        """Return the picture of the room, with its caption where the stage has one. The result is empty if
        the picture cannot be drawn, or not within `PATIENCE`."""
        now = asyncio.get_running_loop().time()
        self._pictures = {
            key: (since, it) for key, (since, it) in self._pictures.items() if now - since < LIVES
        }
        key = (room.tree.current.timeline, service, lang, place)
        if key not in self._pictures:
            branch = room.tree.current
            asked = (branch.snapshot_message(), branch.timeline.config, *key[1:])
            self._pictures[key] = now, asyncio.create_task(self._draw(*asked))
        return await wait_for(asyncio.shield(self._pictures[key][1]), self.patience and PATIENCE)

    async def _draw(self, *asked: Any) -> str:
        from app.rendering.stills import draw_room  # which takes time to load

        try:
            return await self._compute(draw_room, *asked)
        except Exception:
            log.exception("The first picture of %s cannot be drawn; its page draws its own.", asked[2])
            return ""
