"""The server's limits on what teachers store. At a limit the newcomer is refused, and nothing is deleted."""

from fastapi import Request

from app.sim.errors import Refused
from app.teach.classes.images import MB
from app.teach.web.course_access import the_database
from app.visitors import address
from app.web.dependencies import the_hub

MAX_PLANS, MAX_COURSES = 20_000, 10_000


async def take_plans(request: Request, count: int) -> None:
    await _take_rows(request, "plan", Refused("too-many-plans", limit=MAX_PLANS), MAX_PLANS, count)


async def take_course(request: Request) -> None:
    await _take_rows(request, "course", Refused("too-many-courses", limit=MAX_COURSES), MAX_COURSES, 1)


def take_image(request: Request, used_bytes: int, new_bytes: int) -> None:
    hub = the_hub(request)
    limit = hub.settings.max_image_megabytes
    hub.shares.take(address(request), Refused("images-full", limit=limit), used_bytes, limit * MB, new_bytes)


async def _take_rows(request: Request, table: str, full: Refused, limit: int, count: int) -> None:
    ((used,),) = await the_database(request).read(f"SELECT count(*) FROM {table}")
    the_hub(request).shares.take(address(request), full, used, limit, count)
