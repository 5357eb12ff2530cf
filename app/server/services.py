"""What a server is made of, how it begins and how it ends."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import AsyncIterator, Callable, Sequence
from contextlib import AbstractAsyncContextManager, AsyncExitStack, asynccontextmanager, suppress
from functools import partial
from typing import Protocol

from fastapi import Request
from starlette.datastructures import State

from app.custom_protocols.watching import Watch
from app.jobs.process import WorkerProcess
from app.jobs.queue import PROCESSES, WorkQueue, compute_in, thread_queue
from app.jobs.threads import giving_way
from app.keep_running import LastingTask
from app.rendering.first_picture import FirstPictures
from app.rendering.render import prepare_pages
from app.rendering.way_in import WayIn
from app.rooms.hub import LIVE, Hub
from app.rooms.quotas import Quotas
from app.rooms.room import Room
from app.rooms.seating import Seating
from app.rooms.shared import SharedHub
from app.server.handover import Handover
from app.server.live_room import gateway_of, keep_live_room_running, make_live, open_to_clients
from app.server.proxy import Proxy
from app.server.starting import Start
from app.server.static_files import join_ahead
from app.settings import Settings
from app.sim.errors import Refused
from app.sim.scenario import shipped_files, shipped_scenario
from app.storage.opening import database_at
from app.storage.postgresql import Postgresql
from app.storage.writer import Writer
from app.zookeeper.client_ports import ClientPorts
from app.zookeeper.vault import stored_vault

log = logging.getLogger("quorumscope")
SETTLED = 3.0
"""Seconds after which whoever has started the server sees its first page."""


class Job(Protocol):
    def running(self, services: Services) -> AbstractAsyncContextManager[None]: ...


class Services(State):
    """The parts of a running server. Routes find them as `request.app.state`, and wings add their own."""

    def __init__(self, settings: Settings, database: Writer | None) -> None:
        super().__init__()
        self.settings = settings
        self.custom_protocols = Watch(settings.protocols)
        self.database = database or database_at(settings.database)
        self.client_ports = ClientPorts(settings)
        self.hub = _hub(settings, self.database, self.client_ports)
        self.quotas = Quotas(self.database, settings)
        self.seating = Seating()
        self.fixed_rooms: dict[str, Callable[[str], Room]] = {}
        """What finds a room that is only looked at, by the prefix of its name."""
        self.way_in: Callable[[Request], WayIn] = lambda _: WayIn()
        """Returns what the front page invites a newcomer to do."""
        self.summaries: Callable[[], dict[str, str]] = dict
        """Returns the address of the page that sums up a protocol, for each protocol that has one."""
        self.start = Start()
        self.proxy = Proxy()
        self.work = WorkQueue([WorkerProcess(protocols=settings.protocols) for _ in range(PROCESSES)])
        self.drawing = WorkQueue([WorkerProcess(protocols=settings.protocols)], is_lasting=True)
        self.pictures = FirstPictures(partial(compute_in, self.drawing, settings, None))
        self.handover: Handover | None = None
        self.port = settings.port
        self.open_hosts: set[str] = set()
        """Where the server listens for phones, if links follow this computer's address in the network."""
        self.chosen_host = ""
        """The one of this computer's addresses that a class's lead has picked for phones."""

    @asynccontextmanager
    async def running(self, jobs: Sequence[Job] = ()) -> AsyncIterator[None]:
        """Run all services while this context is open, and with them the wings' jobs. The server already
        answers while rooms still come back."""
        if self.settings.prepares:  # before the port is open, so that nobody waits for it
            prepare_pages(self.settings.sources)
        async with AsyncExitStack() as exit_stack:
            await self.database.open()
            exit_stack.push_async_callback(self.database.close)
            for queue in (self.work, self.drawing, thread_queue()):
                exit_stack.callback(queue.close)
            await exit_stack.enter_async_context(self.custom_protocols.running())
            async with self.start.run_beside_requests(self._bring_back(exit_stack, jobs)):
                yield

    async def _bring_back(self, exit_stack: AsyncExitStack, jobs: Sequence[Job]) -> None:
        self.client_ports.vault = await stored_vault(self.database)
        if isinstance(self.hub, SharedHub):
            await self._stand_among_others(self.hub, exit_stack)
        await self.hub.keep_in(self.database)
        if LIVE in self.hub.rooms:
            self.client_ports.seal_past(self.hub.get(LIVE))
        live = LIVE in self.hub.rooms and self.settings.zookeeper
        gateway = await gateway_of(self.hub.get(LIVE), self.client_ports) if live else None
        self.hub.start()
        if self.settings.prepares:
            reading = asyncio.create_task(_prepare_later(self.settings.sources))
            exit_stack.push_async_callback(asyncio.wait, [reading])
            exit_stack.callback(reading.cancel)
        exit_stack.push_async_callback(self.hub.stop)
        counting = LastingTask("The task that counts what is stored", self.quotas.keep_counting)
        counting.start()
        exit_stack.push_async_callback(counting.stop)
        for job in jobs:
            await exit_stack.enter_async_context(job.running(self))
        exit_stack.push_async_callback(self.client_ports.stop)
        if gateway is not None:
            await open_to_clients(gateway, self.client_ports)
        if isinstance(self.hub, SharedHub) and self.settings.live:
            await exit_stack.enter_async_context(keep_live_room_running(self.hub, self.client_ports))

    async def _stand_among_others(self, hub: SharedHub, exit_stack: AsyncExitStack) -> None:
        """Join the servers that share the database: they pass on to each other, and hand rooms over."""
        await self.proxy.agree(self.database, hub.leases)
        address = self.settings.address or await self._own_address()
        await hub.leases.start(address)
        if self.handover is not None:
            self.handover.open_socket(address)
            exit_stack.callback(self.handover.close)
        exit_stack.push_async_callback(hub.hand_over)

    async def _own_address(self) -> str:
        """Return the address at which other servers reach this one. If it listens on all interfaces, the
        database says from which address it connects."""
        host = self.settings.host
        if host in ("0.0.0.0", "::"):
            ((host,),) = await self.database.read("SELECT host(inet_client_addr())")
        return f"{host}:{self.port}"


async def _prepare_later(sources: bool) -> None:
    """Warm two caches after start-up: the script of embedded players, which the glossary uses, and all
    shipped scenarios, which some pages need at once. The work begins after `SETTLED` seconds, so that it does
    not delay the first page, and gives way to visitors, so that it does not slow the rooms. Errors in
    scenarios are ignored here, because the page that needs them reports them."""
    await asyncio.sleep(SETTLED)
    if not sources:
        await join_ahead("learn/embed-main.js")
    with suppress(Refused):
        async for name in giving_way(shipped_files()):
            await asyncio.to_thread(shipped_scenario, name)


def _hub(settings: Settings, database: Writer, client_ports: ClientPorts) -> Hub:
    """Return the rooms: of this server alone, or shared by several through leases in the database."""
    hub = SharedHub(settings, database) if isinstance(database, Postgresql) else Hub(settings)
    hub.on_woken = client_ports.on_woken
    if settings.live and not isinstance(hub, SharedHub):
        hub.open(make_live(hub))
    return hub
