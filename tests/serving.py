"""A real server on a port of its own, and a plain client that speaks docs/api.md to it."""

import asyncio
import json
import os
import socket
import sys
import threading
import time
from collections.abc import Callable, Coroutine, Iterator
from contextlib import ExitStack, contextmanager, suppress
from contextvars import ContextVar
from functools import partial
from http.client import HTTPResponse
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from types import SimpleNamespace, TracebackType
from typing import TYPE_CHECKING, Any, Self

import httpx
import uvicorn.server
from starlette.datastructures import State
from websockets.exceptions import ConnectionClosed
from websockets.sync.client import ClientConnection, connect

from app.rooms.hub import Hub
from app.server.uvicorn_server import ViewerProtocol, address_of, build, listen
from app.settings import Settings
from app.storage.writer import Writer

if TYPE_CHECKING:
    from app.teach.classes.registry import Classes

LIVE_TOKEN = "the-live-token"
PATIENCE = 120.0
"""Seconds that a test waits for what must come: a busy machine is slow, not wrong."""


_is_ending: ContextVar[asyncio.Event] = ContextVar("is_ending")


async def _sleep_unless_ending(seconds: float) -> None:
    """uvicorn looks ten times a second whether it must end, and then sleeps once more."""
    with suppress(TimeoutError):
        await asyncio.wait_for(_is_ending.get(asyncio.Event()).wait(), seconds)
    await asyncio.sleep(0.001)


vars(uvicorn.server)["asyncio"] = SimpleNamespace(**vars(asyncio) | {"sleep": _sleep_unless_ending})


class QuickSettings(Settings):
    """Nothing is read or joined ahead."""

    prepares = False


def http_client(address: str) -> httpx.Client:
    """Return a client that waits for a busy server, and never reuses a connection that the server is about
    to close: that happens after five idle seconds."""
    return httpx.Client(
        base_url=address,
        timeout=PATIENCE,
        verify=False,  # it speaks plain HTTP, and would read all certificates of the machine first
        limits=httpx.Limits(keepalive_expiry=2),
    )


def read_answer(connection: socket.socket) -> tuple[int, bytes]:
    """Return the status and the whole body of an HTTP response, in however many packets it arrives."""
    with HTTPResponse(connection) as response:
        response.begin()
        return response.status, response.read()


class Served:
    """What a test may look at: the address, and the hub behind it."""

    def __init__(self, server: uvicorn.Server, address: str, hub: Hub) -> None:
        self.address = address
        self.hub = hub
        self.classes: Classes
        self.database: Writer
        self.state: State
        self.zookeeper: dict[str, tuple[str, int]] = {}
        """Where each server of the live room's ensemble is, if it is to be had."""
        self.http = http_client(address)
        self._server = server
        self._loop: asyncio.AbstractEventLoop | None = None
        self._ending = asyncio.Event()

    def client(self) -> httpx.Client:
        """Return an HTTP client with cookies of its own."""
        return http_client(self.address)

    def date(self) -> float:
        return time.time()

    def end(self) -> None:
        self._server.should_exit = True
        if self._loop is not None:
            with suppress(RuntimeError):  # it has ended already
                self._loop.call_soon_threadsafe(self._ending.set)

    @property
    def sockets(self) -> list[ViewerProtocol]:
        """Viewers' connections that end here."""
        return [c for c in self._server.server_state.connections if isinstance(c, ViewerProtocol)]

    def inside(self, work: Callable[[], Any]) -> Any:
        """Runs `work` on the server's own event loop."""

        async def run() -> Any:
            return work()

        return self.work(run())

    def work(self, doing: Coroutine[Any, Any, Any]) -> Any:
        assert self._loop is not None
        return asyncio.run_coroutine_threadsafe(doing, self._loop).result(PATIENCE)

    def run(self, sock: Any) -> None:
        async def main() -> None:
            self._loop = asyncio.get_running_loop()
            _is_ending.set(self._ending)
            await self._server.serve(sockets=[sock])

        with asyncio.Runner(loop_factory=self._server.config.get_loop_factory()) as runner:
            runner.run(main())

    def enter(self, room: str = "live", **options: Any) -> Member:
        return Member(self.address, room, **options)

    def make(self, **body: Any) -> dict[str, Any]:
        answer = self.http.post("/api/rooms", json=body or {"config": {"seed": 3}})
        assert answer.status_code == 201, answer.text
        made: dict[str, Any] = answer.json()
        return made


@contextmanager
def serving(*, ready: bool = True, beside: Path | None = None, **settings: Any) -> Iterator[Served]:
    """`ready=False`: it may still be bringing its rooms back. `beside`: the folder that workers share."""
    usual = {"port": 0, "live_token": LIVE_TOKEN, "zookeeper": False, "database": ":memory:"}
    patient = {"hello_seconds": PATIENCE, "zookeeper_hello_seconds": PATIENCE}
    chosen = QuickSettings.model_validate(usual | patient | settings)
    server = build(chosen)
    if beside is not None:
        server.work_beside(beside, os.getppid())
    sock = listen(chosen)
    served = Served(server, address_of(sock), server.config.app.state.hub)  # type: ignore[union-attr]
    served.classes = server.config.app.state.seating  # type: ignore[union-attr]
    served.database = server.config.app.state.database  # type: ignore[union-attr]
    served.state = server.config.app.state  # type: ignore[union-attr]
    thread = threading.Thread(target=served.run, args=(sock,), daemon=True)
    thread.start()
    try:
        wait_until(lambda: server.start.ready if ready else server.started)
        served.state.pictures.patience = None  # a busy machine draws late, but it draws
        client_ports = server.config.app.state.client_ports  # type: ignore[union-attr]
        live = client_ports.listeners.get("live")
        served.zookeeper = live.addresses if live else {}
        yield served
    finally:
        served.http.close()
        served.end()
        thread.join(PATIENCE)
        sock.close()
        assert not thread.is_alive(), "the server did not stop"


def wait_until(ready: Callable[[], bool]) -> None:
    end = time.monotonic() + PATIENCE
    while time.monotonic() < end:
        if ready():
            return
        time.sleep(0.01)
    raise TimeoutError("what the test waits for did not happen")


class PlainServer(ThreadingHTTPServer):
    """For files and what stands in for others. Whoever goes away before its answer is not worth a word."""

    def handle_error(self, request: Any, client_address: Any) -> None:
        if not isinstance(sys.exception(), ConnectionError):
            super().handle_error(request, client_address)


class Quiet(SimpleHTTPRequestHandler):
    def log_message(self, *_: object) -> None: ...


@contextmanager
def hosting(folder: Path) -> Iterator[str]:
    """Somebody else's site, at an address of its own."""
    server = PlainServer(("127.0.0.1", 0), partial(Quiet, directory=str(folder)))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    yield f"http://127.0.0.1:{server.server_port}"
    server.shutdown()
    server.server_close()


class Member:
    """One connection. `hello=None` connects and says nothing."""

    def __init__(
        self,
        address: str,
        room: str,
        *,
        hello: bool = True,
        headers: Any = None,
        at: str = "rooms",
        **fields: Any,
    ) -> None:
        url = f"ws{address.removeprefix('http')}/ws/{at}/{room}"
        # without a bound, one that reads nothing still hears the goodbye
        options: Any = {"compression": None, "max_size": None, "max_queue": None, "open_timeout": PATIENCE}
        self._closing = ExitStack()
        self.socket: ClientConnection = self._closing.enter_context(
            connect(url, additional_headers=headers, **options)
        )
        self.seen: list[dict[str, Any]] = []
        self._ids = 0
        if hello:
            self.say({"type": "hello", "version": 1} | fields)

    def __enter__(self) -> Self:
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self._closing.close()

    def say(self, message: dict[str, Any] | str | bytes) -> None:
        self.socket.send(json.dumps(message) if isinstance(message, dict) else message)

    def hear(self, type: str, timeout: float = PATIENCE) -> dict[str, Any]:
        """The next message of that type; those before it are kept in `seen`."""
        end = time.monotonic() + timeout
        while True:
            message: dict[str, Any] = json.loads(self.socket.recv(max(0.01, end - time.monotonic())))
            self.seen.append(message)
            if message["type"] == type:
                return message

    def ask(self, type: str, **fields: Any) -> dict[str, Any]:
        """What the server answers to this request: `ok` or `refused`."""
        self._ids += 1
        self.say({"type": type, "id": self._ids} | fields)
        while True:
            message: dict[str, Any] = json.loads(self.socket.recv(PATIENCE))
            self.seen.append(message)
            if message["type"] in ("ok", "refused") and message["id"] == self._ids:
                return message

    def ended(self) -> tuple[dict[str, Any], int]:
        """The `error` that was said, and the code with which the connection was closed."""
        error = self.hear("error")
        try:
            while True:
                self.socket.recv(PATIENCE)
        except ConnectionClosed as closed:
            return error, closed.rcvd.code if closed.rcvd else 0
