"""The live room: the same cluster for everybody, open to ZooKeeper clients on known ports."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import TYPE_CHECKING

from app.resources import SCENARIOS
from app.rooms.hub import LIVE, Hub
from app.rooms.room import Room
from app.rooms.shared import SharedHub
from app.sim.scenario import read_file
from app.storage.database import HeldElsewhere
from app.storage.leases import BEAT
from app.texts import LANGS, catalogue
from app.zookeeper.client_ports import ClientPorts

if TYPE_CHECKING:
    from app.zookeeper.room_gateway import RoomGateway

log = logging.getLogger("quorumscope")

BEGUN = 700_000
"""The virtual time at which the live room opens, in microseconds: ZooKeeper can answer, and the script has
made its znodes and closed its session."""


def make_live(hub: Hub, time: int = BEGUN) -> Room:
    """Make the live room as it is at this virtual time. Nobody can find it yet."""
    settings = hub.settings
    title: dict[str, str] = {lang: catalogue(lang)["server.live"] for lang in LANGS}
    live = read_file(SCENARIOS / "live.toml").config
    timeline = hub.timeline(live.model_copy(update={"seed": settings.live_seed, "scenario": None}))
    timeline.advance(time)
    room = hub.make(title, timeline, id=LIVE, token=settings.live_token.get_secret_value())
    room.tree.current.speed = settings.speed
    return room


async def gateway_of(room: Room, client_ports: ClientPorts) -> RoomGateway:
    """Return the gateway to the room's ensemble, with the sessions that it had."""
    gateway = client_ports.gateway(room)
    if room.persistence is not None:
        gateway.on_branch_changed()  # the branch has come back from the database
        await gateway.keep_in(room.persistence.database)
    return gateway


async def open_to_clients(gateway: RoomGateway, client_ports: ClientPorts) -> None:
    reached = ",".join(f"{host}:{port}" for host, port in await client_ports.open_live(gateway))
    print(f"ZooKeeper clients connect to {reached or 'no server: every port is taken'}", flush=True)


@asynccontextmanager
async def keep_live_room_running(hub: SharedHub, client_ports: ClientPorts) -> AsyncIterator[None]:
    """Keep the live room running on one of the servers: when the server that has it is gone, another takes it
    over."""
    await _follow(hub, client_ports)
    task = asyncio.create_task(_follow_on(hub, client_ports))
    try:
        yield
    finally:
        task.cancel()
        await asyncio.gather(task, return_exceptions=True)


async def _follow_on(hub: SharedHub, client_ports: ClientPorts) -> None:
    while True:
        await asyncio.sleep(BEAT)
        try:
            await _follow(hub, client_ports)
        except HeldElsewhere:  # the database is away
            continue
        except Exception:
            log.exception("The live room cannot be taken over.")


async def _follow(hub: SharedHub, client_ports: ClientPorts) -> None:
    """Take over the live room if no server has it. If this server has it, try again to open those ports for
    ZooKeeper clients that were taken: another server on the same machine that stood still has them until it
    wakes up."""
    listener = client_ports.listeners.get(LIVE)
    if LIVE in hub.rooms and listener is not None and listener.problems and not listener.is_closed:
        await listener.start()
    if LIVE not in hub.rooms and hub.is_sole_owner:
        room = await hub.take_over_live(lambda: make_live(hub))
        if room is not None and hub.settings.zookeeper:
            await open_to_clients(await gateway_of(room, client_ports), client_ports)
