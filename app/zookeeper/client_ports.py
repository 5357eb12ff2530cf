"""Which rooms real ZooKeeper clients can connect to: the live one, on ports that are known beforehand, and
others when their driver asks for it, on ports that are free. Those close when their room ends or sleeps."""

from __future__ import annotations

import asyncio
import errno
import socket
from collections.abc import Iterable
from typing import TYPE_CHECKING

from app.rooms import wire
from app.rooms.hub import LIVE
from app.rooms.room import Room
from app.settings import Settings
from app.sim.config import ClusterConfig
from app.sim.errors import Refused, find
from app.zookeeper import SERVICE
from app.zookeeper.sockets import LAST_PORT, listening_socket, reason
from app.zookeeper.typed import drivers_commands, guard_if_needed
from app.zookeeper.vault import Vault
from protocols.registry import client_of

if TYPE_CHECKING:  # most rooms have no ensemble, and need nothing of it
    from app.zookeeper.listener import Listener
    from app.zookeeper.room_gateway import RoomGateway
    from protocols.zookeeper.state import ZooKeeperOptions

MAX_SESSION_TIMEOUT = "40s"


class ClientPorts:
    def __init__(self, settings: Settings) -> None:
        self.settings = settings
        self.listeners: dict[str, Listener] = {}
        """By their rooms."""
        self.vault = Vault()
        """Each room's vault is derived from it. A server replaces it by its database's when it starts."""

    def listener(self, room: Room) -> Listener | None:
        """Return the listener of a room, or None if clients cannot connect to it."""
        listener = self.listeners.get(room.id)
        return listener if listener is not None and not listener.is_closed else None

    def addresses(self, room: Room) -> dict[str, tuple[str, int]]:
        listener = self.listener(room)
        return dict(listener.addresses) if listener else {}

    def count(self) -> int:
        """Return the number of connections to all rooms."""
        return sum(listener.clients.count() for listener in self.listeners.values())

    async def open_live(self, gateway: RoomGateway) -> Iterable[tuple[str, int]]:
        """Open the ports of the live room, and return the addresses at which its servers listen."""
        listener = self._listener(gateway)
        await listener.start()
        return listener.addresses.values()

    async def stop(self) -> None:
        await asyncio.gather(*(listener.stop() for listener in self.listeners.values()))

    # -- other rooms -------------------------------------------------------------------------------------

    def reserve(self, config: ClusterConfig) -> dict[str, socket.socket]:
        """Return a socket on a free port for each server of such a room. Raises Refused with the reason where
        not every server can have one, and then reserves none."""
        if not self.settings.zookeeper:
            raise Refused("zookeeper-off")
        find(SERVICE, config.services, "service-not-here")
        self.listeners = {id: listener for id, listener in self.listeners.items() if not listener.is_closed}
        limit = self.settings.zookeeper_rooms
        if len(self.listeners.keys() - {LIVE}) >= limit:
            raise Refused("zookeeper-rooms", limit=limit)
        servers = config.hosts_of("zookeeper")
        return dict(zip(servers, self._free_sockets(len(servers)), strict=True))

    def release(self, sockets: dict[str, socket.socket]) -> None:
        for each in sockets.values():
            each.close()

    async def open(self, room: Room, sockets: dict[str, socket.socket]) -> None:
        listener = self._listener(self.gateway(room))
        await listener.start_on(sockets)

    async def ensure_open(self, room: Room) -> None:
        """Open the room's ports, unless they are open."""
        if room.id == LIVE and self.listener(room) is None:
            raise Refused("zookeeper-off")
        if self.listener(room) is None:
            await self.open(room, self.reserve(room.config))

    def close(self, room: Room) -> None:
        if room.id == LIVE:
            raise Refused("zookeeper-live")
        listener = self.listeners.pop(room.id, None)
        if listener is not None:
            listener.close()

    def drivers_command(self, room: Room, text: str, at: wire.At | None) -> str:
        """Return a command that a driver gives by HTTP, corrected and sealed."""
        return drivers_commands(room, self.vault, room.tree.current, at)(text)

    def on_woken(self, room: Room) -> None:
        self.seal_past(room)
        self._remove_orphans(room)

    def seal_past(self, room: Room) -> None:
        """Begin to seal a room that has come from the database, if its clients may have left secrets."""
        lines = [it.timeline for it in room.tree.with_spare()] if SERVICE in room.config.services else []
        may_have_secrets = any(line.origin or any("tell" in it[2] for it in line.journal) for line in lines)
        if may_have_secrets and (guard := guard_if_needed(room, self.vault)):
            guard.seal_stored_run()

    def _remove_orphans(self, room: Room) -> None:
        """Remove the client machines of a room that was asleep: their clients are no longer connected."""
        if SERVICE in room.config.services:
            from app.zookeeper.room_gateway import is_ours

            side = client_of(SERVICE, room.config.services)
            machines = room.tree.current.cluster.machines.values()
            if any(machine.joined and is_ours(machine, side) for machine in machines):
                self.gateway(room).on_branch_changed()

    def gateway(self, room: Room) -> RoomGateway:
        """Return the room's gateway: one for each room, however often its ports are opened."""
        from app.zookeeper.room_gateway import RoomGateway

        known = (clients for clients in room.clock.external if isinstance(clients, RoomGateway))
        return next(known, None) or RoomGateway(room, self.vault.for_room(room.id))

    def _listener(self, gateway: RoomGateway) -> Listener:
        from app.zookeeper.listener import Listener

        made = self.listeners[gateway.room.id] = Listener(gateway, self.settings, self.count)
        return made

    def _free_sockets(self, count: int) -> list[socket.socket]:
        host, port = self.settings.zookeeper_host, self.settings.zookeeper_room_port
        bound: list[socket.socket] = []
        try:
            while len(bound) < count:
                if port > LAST_PORT:
                    raise OSError(f"the last port is {LAST_PORT}")
                try:
                    bound.append(listening_socket(host, port))
                except OSError as error:
                    if not port or error.errno != errno.EADDRINUSE:
                        raise
                port += port > 0
        except OSError as error:
            for each in bound:
                each.close()
            raise Refused("zookeeper-no-port", host=host, why=reason(error)) from None
        return bound


def for_real_clients(config: ClusterConfig) -> ClusterConfig:
    """Return the cluster with longer ZooKeeper sessions: real clients' time-outs run in wall time, and twenty
    ticks of this network would be short. A `maxSessionTimeout` that is set stays."""
    chosen = {"maxSessionTimeout": MAX_SESSION_TIMEOUT} | config.options.get(SERVICE, {})
    return config.model_copy(update={"options": {**config.options, SERVICE: chosen}})


def longest_timeout(config: ClusterConfig) -> int:
    """Virtual microseconds; none runs longer than it was asked for."""
    options: ZooKeeperOptions = config.options_of(SERVICE)
    high: int = options.max_session_timeout.high or 20 * options.tick.high
    return high
