"""uvicorn, with the few changes that tests/test_borrowed.py lists."""

import asyncio
import logging
import os
import socket
import time
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path
from typing import Any, cast

import uvicorn
from fastapi import APIRouter, FastAPI
from uvicorn.protocols.websockets.websockets_sansio_impl import WebSocketsSansIOProtocol
from websockets import http11
from websockets.exceptions import SecurityError
from websockets.server import ServerProtocol

from app.rooms.shared import SharedHub
from app.server.application import create_app
from app.server.compression import SharedDeflateFactory
from app.server.handover import Handover
from app.server.http_parser import RequestProtocol, refuse_large_head
from app.server.middleware import MAX_HEAD_BYTES
from app.server.open_files import is_exhaustion, is_out_of_files
from app.server.proxy import PATIENCE, place_of
from app.server.proxy import SOCKET as PASS_ON
from app.server.sockets_over_http import ALIVE
from app.server.starting import Start
from app.settings import EVERYWHERE, Settings
from app.zookeeper.sockets import listening_socket

HIGH_WATER = 256 * 1024  # bytes that a connection may owe before its viewer counts as behind
LARGEST_FRAME = 1024 * 1024  # a longer message ends the connection before it is read
WATCH_SECONDS = 0.5  # between two checks whether the server must end, or is out of files
FULL_AGAIN = 60.0  # seconds between two lines in the log about connections that were refused

log = logging.getLogger("quorumscope")

# websockets parses a socket's head a second time, and by default allows 128 lines of 8 KiB. Our limit is on
# the whole head, as for pages: the cookies of a university's domain come in one long line.
http11.MAX_LINE_LENGTH = http11.MAX_NUM_HEADERS = MAX_HEAD_BYTES


class ViewerProtocol(WebSocketsSansIOProtocol):
    """A WebSocket whose large messages are compressed once for all viewers, and which the application can
    pass on to another server."""

    _passed_on = False
    _refused = False

    def __init__(self, *args: Any, **named: Any) -> None:
        super().__init__(*args, **named)
        self.conn = ServerProtocol(
            extensions=[SharedDeflateFactory()], max_size=self.config.ws_max_size, logger=self.logger
        )

    def data_received(self, data: bytes) -> None:
        """uvicorn neither answers nor closes when websockets cannot parse the head."""
        if self._refused:
            return
        super().data_received(data)
        error = self.conn.handshake_exc
        if error is None or self.handshake_initiated:
            return
        self._refused = True
        if isinstance(error, SecurityError) or isinstance(error.__cause__, SecurityError):
            refuse_large_head(self.transport)
        else:
            self.transport.write(self.conn.reject(400, "This is not a WebSocket handshake.\n").serialize())
            self.transport.close()

    async def run_asgi(self) -> None:
        # Half a second of a busy cluster, or one snapshot, may wait for a slow network without harm.
        self.transport.set_write_buffer_limits(HIGH_WATER, HIGH_WATER // 4)
        cast(dict[str, Any], self.scope["extensions"])[PASS_ON] = self._pass_on
        await super().run_asgi()

    def shutdown(self) -> None:
        if self._passed_on or self._refused:
            self.transport.close()  # between two messages, or in one: nobody knows
        else:
            super().shutdown()

    async def _pass_on(self, address: str, head: bytes) -> None:
        """Pass the connection on to another server. Raises OSError."""
        if not self._hand_over(address, head):
            await self._relay(address, head)

    def _hand_over(self, address: str, head: bytes) -> bool:
        """Hand the connection itself over to another worker of this machine, and return whether that has
        worked."""
        handover: Handover | None = cast(FastAPI, self.config.app).state.handover
        if handover is None:
            return False
        try:
            handover.hand_over(self.transport.get_extra_info("socket").fileno(), head, address)
        except OSError:
            return False
        self.transport.abort()
        return True

    async def _relay(self, address: str, head: bytes) -> None:
        """Byte by byte."""
        mine, its = RelayedHalf(), RelayedHalf()
        host, port = place_of(address)
        async with asyncio.timeout(PATIENCE):
            there, _ = await asyncio.get_running_loop().create_connection(lambda: its, host, port)
        self._passed_on = True
        its.other_transport, mine.other_transport = self.transport, there
        self.transport.set_protocol(mine)
        there.write(head)
        try:
            await asyncio.gather(mine.ended.wait(), its.ended.wait())
        finally:
            there.abort()
            self.transport.abort()
            self.connection_lost(None)


class RelayedHalf(asyncio.Protocol):
    """One end of a connection that is relayed: its data goes out at the other end."""

    def __init__(self) -> None:
        self.other_transport: asyncio.Transport
        self.ended = asyncio.Event()

    def data_received(self, data: bytes) -> None:
        self.other_transport.write(data)

    def pause_writing(self) -> None:
        self.other_transport.pause_reading()

    def resume_writing(self) -> None:
        self.other_transport.resume_reading()

    def connection_lost(self, error: Exception | None) -> None:
        self.other_transport.close()
        self.ended.set()


class Server(uvicorn.Server):
    """A Uvicorn server that ends when the application cannot start, and logs when the system accepts no more
    connections."""

    def __init__(self, config: uvicorn.Config, app: FastAPI) -> None:
        super().__init__(config)
        self.start: Start = app.state.start
        self._app = app
        self._taking: set[asyncio.Task[None]] = set()
        self._parent: int | None = None

    def work_beside(self, folder: Path, parent: int) -> None:
        """Run as one of several workers, which share that folder. They end with the process that started
        them."""
        self._app.state.handover = Handover(folder, self._take)
        self._parent = parent

    def follow_network(self, host: str) -> None:
        """Let links begin with this computer's address in whatever network it is. The server listens at
        `host`."""
        if host in EVERYWHERE:
            self._app.state.open_hosts.add(host)

    async def serve(self, sockets: list[socket.socket] | None = None) -> None:
        if sockets:
            self._app.state.port = sockets[0].getsockname()[1]
        self._app.state.listen_also = self._listen_also
        asyncio.get_running_loop().set_exception_handler(_on_loop_error)
        watching = asyncio.create_task(self._watch())
        try:
            await super().serve(sockets)
        finally:
            watching.cancel()

    async def _watch(self) -> None:
        """End the server if it cannot start or its parent has gone, and log when it is out of files."""
        logged = float("-inf")
        while not self.start.has_failed and self._parent in (None, os.getppid()):
            if time.monotonic() - logged >= FULL_AGAIN and is_out_of_files():
                logged = time.monotonic()
                log.error(
                    "Connections are refused: this process has as many files open as it may. "
                    "docs/deployment.md says how to allow more."
                )
            await asyncio.sleep(WATCH_SECONDS)
        self.should_exit = True

    async def shutdown(self, sockets: list[socket.socket] | None = None) -> None:
        self.start.give_up()
        self._app.state.seating.prepare_to_stop()
        hub = self._app.state.hub
        if isinstance(hub, SharedHub):
            with suppress(TimeoutError):
                await asyncio.wait_for(hub.hand_over(), PATIENCE)
        await super().shutdown(sockets)

    async def _listen_also(self, host: str) -> None:
        """Serve the same at another address of this machine, on the same port. Raises OSError."""
        sock = listening_socket(host, self._app.state.port)

        def connect() -> asyncio.Protocol:
            return RequestProtocol(self.config, self.server_state, self.lifespan.state)

        self.servers.append(await asyncio.get_running_loop().create_server(connect, sock=sock))
        self._app.state.open_hosts.add(host)

    def _take(self, connection: socket.socket, head: bytes) -> None:
        """Take over a viewer's connection from another worker."""
        taking = asyncio.create_task(self._begin(connection, head))
        self._taking.add(taking)
        taking.add_done_callback(self._taking.discard)

    async def _begin(self, connection: socket.socket, head: bytes) -> None:
        viewer = ViewerProtocol(self.config, self.server_state, self.lifespan.state)
        await asyncio.get_running_loop().connect_accepted_socket(lambda: viewer, connection)
        viewer.data_received(head)


def _on_loop_error(loop: asyncio.AbstractEventLoop, context: dict[str, Any]) -> None:
    if not is_exhaustion(context.get("exception")):
        loop.default_exception_handler(context)


class CannotListen(Exception):
    """One sentence that says where, and why not."""


def listen(settings: Settings) -> socket.socket:
    try:
        return listening_socket(settings.host, settings.port)
    except OSError as error:
        why = (error.strerror or str(error)).lower()
        raise CannotListen(
            f"Quorumscope cannot serve on {settings.host}:{settings.port}: {why}. "
            "Set QUORUMSCOPE_PORT to a free port, or QUORUMSCOPE_HOST to an address of this machine."
        ) from None


def address_of(sock: socket.socket) -> str:
    host, port = sock.getsockname()[:2]
    if host in ("0.0.0.0", "::"):
        host = "127.0.0.1"
    return f"http://[{host}]:{port}" if ":" in host else f"http://{host}:{port}"


def build(settings: Settings, routers: Iterable[APIRouter] | None = None) -> Server:
    """Make a server with all addresses that there are, or those of these routers."""
    logging.basicConfig(level=settings.log_level.upper(), format="%(levelname)s %(name)s: %(message)s")
    app = create_app(settings, routers=routers)
    config = uvicorn.Config(
        app,
        http=RequestProtocol,
        ws=ViewerProtocol,
        h11_max_incomplete_event_size=MAX_HEAD_BYTES,
        ws_ping_interval=ALIVE,
        ws_max_size=max(LARGEST_FRAME, settings.max_message_bytes),
        log_level=settings.log_level,
        access_log=False,
        server_header=False,
        proxy_headers=True,
        forwarded_allow_ips=settings.trusted_proxies,
        timeout_graceful_shutdown=3,
    )
    return Server(config, app)
