"""How classes and learning platforms start and stop with the server."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from functools import partial

from app.jobs.queue import compute_in
from app.keep_running import LastingTask
from app.rooms.room import Room
from app.rooms.shared import SharedHub
from app.server.services import Services
from app.settings import PREFIX, BadSettings, Settings
from app.teach.classes.practice.dealer import Compute
from app.teach.classes.registry import Classes
from app.teach.classes.shared import SharedClasses
from app.teach.courses.deleting import keep_deleting
from app.teach.courses.platforms import mark_for
from app.teach.lti.platforms import read_platforms


def check_platforms(settings: Settings) -> None:
    """Raise BadSettings if the operator's file of learning platforms cannot be used."""
    if settings.lti is None:
        return
    try:
        read_platforms(settings.lti)
    except ValueError as error:
        raise BadSettings(
            f"The setting {PREFIX}LTI is {str(settings.lti)!r}, which cannot be used: {error}."
        ) from None


def install_classes(services: Services) -> None:
    """Add `classes` to the services, and `lti`, which is None until the tool runs."""
    hub = services.hub
    if isinstance(hub, SharedHub):
        services.classes = _shared_classes(services, hub)
    else:
        services.classes = Classes(services.settings, services.database, hub.find, _work_queue(services))
    services.seating = services.classes
    services.lti = None


def _work_queue(services: Services) -> Compute:
    return lambda work, *args: compute_in(services.work, services.settings, None, work, *args)


def _shared_classes(services: Services, hub: SharedHub) -> SharedClasses:
    """Return classes that move between servers together with their rooms."""
    classes = SharedClasses(
        services.settings, services.database, hub.find, _work_queue(services), hub.leases.databases
    )
    hub.on_taken, hub.on_given_up, hub.is_needed = classes.take, classes.give_up, classes.has_class_of
    wake_room = hub.on_woken

    def wake_room_and_classes(room: Room) -> None:
        wake_room(room)
        classes.begin(room)

    hub.on_woken = wake_room_and_classes
    return classes


@asynccontextmanager
async def running_classes(services: Services) -> AsyncIterator[None]:
    async with AsyncExitStack() as stack:
        if services.settings.lti is not None:
            from app.teach.lti.tool import running_tool  # its packages are optional

            platforms = read_platforms(services.settings.lti)
            services.lti = await stack.enter_async_context(
                running_tool(platforms, services.database, mark_for)
            )
        await services.classes.start()
        stack.push_async_callback(services.classes.stop)
        deleting = partial(keep_deleting, services.database, services.classes, services.settings)
        task = LastingTask("The task that deletes courses", deleting)
        task.start()
        stack.push_async_callback(task.stop)
        yield
