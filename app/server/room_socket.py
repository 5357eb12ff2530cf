"""`/ws/rooms/{room}`: what a room shows a viewer, and what the viewer asks of it. See docs/api.md."""

from collections.abc import Awaitable, Callable
from functools import partial

import msgspec
from starlette.websockets import WebSocket

from app.rooms import wire
from app.rooms.hub import LIVE, Hub
from app.rooms.room import Room
from app.rooms.seating import Seating
from app.rooms.viewer import Send, Viewer
from app.server.socket import Socket, Visit
from app.sim.errors import Refused
from app.texts import Lang
from app.visitors import address, from_this_machine
from app.zookeeper.typed import prepare_request
from app.zookeeper.vault import Vault

Join = Callable[[str, wire.Hello], Awaitable[tuple[Room, Viewer]]]


class Enter(msgspec.Struct, tag="enter", forbid_unknown_fields=True):
    """Takes this connection to another room, which saves the round trips of a new one."""

    id: wire.Id
    room: wire.Name
    hello: wire.Hello


_decoder: msgspec.json.Decoder[Enter | wire.Hello | wire.Request] = msgspec.json.Decoder(
    Enter | wire.Hello | wire.Request
)


class RoomVisit(Visit):
    def __init__(self, room: Room, viewer: Viewer, join: Join, vault: Vault) -> None:
        super().__init__(viewer)
        self._vault = vault
        self._join = join
        self._room = room

    async def answer(self, text: str) -> str:
        """Execute a viewer's request, and return the acknowledgement. `kept` is false when a crash of the
        server would undo what was asked for."""
        request = wire.decode_message(text, _decoder)
        if isinstance(request, Enter):
            room, viewer = await self._join(request.room, request.hello)
            self.leave()
            viewer.hang_up = self.viewer.hang_up
            self._room, self.viewer = room, viewer
            return wire.message("ok", id=request.id)
        if isinstance(request, wire.Hello):
            raise Refused("hello-again")
        await self._room.gate.wait()
        prepare_request(self._room, self.viewer, request, self._vault)
        done = self._room.ask(self.viewer, request)
        await self._room.gate.wait()  # the answer follows the events that it has caused
        kept = {} if await self._room.barrier.wait_until_durable() else {"kept": False}
        return wire.message("ok", id=request.id, **done, **kept)

    def leave(self) -> None:
        self._room.leave(self.viewer)


class RoomSocket(Socket[wire.Hello]):
    def __init__(self, hub: Hub, seating: Seating) -> None:
        super().__init__(hub)
        self._seating = seating

    async def locate(self, socket: WebSocket) -> None:
        await self._hub.locate(socket.path_params["room"])

    def read_hello(self, text: str) -> wire.Hello:
        message = wire.decode(text)
        if not isinstance(message, wire.Hello):
            raise Refused("hello-first")
        return message

    async def enter(self, socket: WebSocket, hello: wire.Hello, lang: Lang, say: Send) -> Visit:
        join = partial(self._join, socket, lang, say)
        return RoomVisit(
            *await join(socket.path_params["room"], hello), join, socket.app.state.client_ports.vault
        )

    async def _join(
        self, socket: WebSocket, lang: Lang, say: Send, id: str, hello: wire.Hello
    ) -> tuple[Room, Viewer]:
        room = await self._hub.find(id)
        self._hub.check_connections()
        trusted = room.id == LIVE and self._settings.live_loopback_drives and from_this_machine(socket)
        self._hub.may_drive(room, hello.token, address(socket))
        seat = await self._seating.seat_in(room.id, socket.cookies, socket.query_params.get("as", ""))
        await room.gate.wait()
        return room, room.join(hello, lang, say, trusted, seat)
