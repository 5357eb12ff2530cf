"""One WebSocket a viewer: a `hello`, then requests, each of which is answered by `ok` or `refused`."""

from __future__ import annotations

import asyncio
import logging
from abc import ABC, abstractmethod
from collections import Counter
from collections.abc import Coroutine, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from typing import Any, Literal, Protocol, cast

import msgspec
from starlette.responses import JSONResponse
from starlette.types import Receive, Scope, Send
from starlette.websockets import WebSocket, WebSocketDisconnect, WebSocketDisconnected

from app.rendering.language import language
from app.rooms import wire
from app.rooms.bucket import Bucket
from app.rooms.hub import Hub
from app.rooms.shares import exceeds_share, holder_of
from app.rooms.viewer import Send as SendText
from app.rooms.viewer import Viewer
from app.server.errors import body_of, status_of
from app.server.stopwatch import Stopwatch
from app.sim.errors import Refused
from app.storage.database import HeldElsewhere, Unavailable
from app.texts import Lang, pick
from app.visitors import address, stranger

log = logging.getLogger("quorumscope.socket")

POLICY, TOO_BIG, COME_AGAIN = 1008, 1009, 1012
LARGE = 16_384
"""Characters of a message for whose sake nobody else has to wait."""
LARGE_A_SECOND = 1_000_000
"""Who sends larger ones is heard no faster than this."""
LONG = 0.01
"""Seconds of the processor that a message may take without a rest after it."""
SHARE = 0.25
"""Of the processor, for the messages of one viewer that take long."""
LONGEST_REST = 1.0
"""Seconds."""


class Hello(Protocol):
    @property
    def lang(self) -> str | None: ...


class Ping(msgspec.Struct, forbid_unknown_fields=True):
    """Asks whether the connection is alive. Scripts in a browser can't see the WebSocket's own pings."""

    type: Literal["ping"]
    id: wire.Id


_ping = msgspec.json.Decoder(Ping)


class ViewerGone(Exception):
    """The viewer has gone."""


class Fatal(Exception):
    """Sent once, as `error`; then the connection closes."""

    def __init__(self, refused: Refused, close: int = POLICY) -> None:
        self.refusal = refused
        self.close = close


def rest_after(text: str, spent: float) -> float:
    """Return the seconds for which a viewer is not heard after a message that took so many seconds of the
    processor, so that one alone cannot keep it."""
    large = len(text) / LARGE_A_SECOND if len(text) > LARGE else 0
    long = min(spent * (1 / SHARE - 1), LONGEST_REST) if spent > LONG else 0
    return large + long


class Visit(ABC):
    """The connection of one viewer after its `hello`, which answers the viewer's messages."""

    def __init__(self, viewer: Viewer) -> None:
        self.viewer = viewer

    @abstractmethod
    async def answer(self, text: str) -> str:
        """Execute what that message asks for, and return the answer. Raises Refused."""

    @abstractmethod
    def leave(self) -> None: ...


class Socket[H: Hello](ABC):
    """A plain ASGI application, because a room steps `send` by hand: see app/rooms/viewer.py."""

    def __init__(self, hub: Hub) -> None:
        self._hub = hub
        self._settings = hub.settings
        self._closing: set[asyncio.Future[None]] = set()
        self._connections: Counter[str] = Counter()

    @abstractmethod
    async def locate(self, socket: WebSocket) -> None:
        """Raise Elsewhere if another server has what is asked for."""

    @abstractmethod
    def read_hello(self, text: str) -> H:
        """Return the viewer's `hello`, read from its text. Raises Refused if the text is not valid."""

    @abstractmethod
    async def enter(self, socket: WebSocket, hello: H, lang: Lang, say: SendText) -> Visit:
        """Admit a viewer, and return the visit. Raises Refused if this viewer may not come in."""

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        socket = WebSocket(scope, receive, send)
        lang = language(socket)
        refused = stranger(socket, self._settings)
        if refused is not None:
            await socket.send_denial_response(JSONResponse(body_of(refused, lang), status_of(refused)))
            return
        await self.locate(socket)
        await socket.accept()

        def say(text: str) -> Coroutine[Any, Any, None]:
            return cast(Coroutine[Any, Any, None], send({"type": "websocket.send", "text": text}))

        try:
            with self._counted(holder_of(address(socket))):
                await self._serve(socket, lang, say)
        except ViewerGone:
            pass
        except HeldElsewhere:
            await self._send_away(socket)
        except Fatal as fatal:
            await self._give_up(socket, fatal, lang)

    @contextmanager
    def _counted(self, holder: str) -> Iterator[None]:
        """Count a connection while it is open. Raises Fatal if its address has had its share."""
        limit = self._settings.max_connections
        if exceeds_share(holder, self._connections[holder], self._connections.total(), limit):
            raise Fatal(Refused("server-full", limit=limit))
        self._connections[holder] += 1
        try:
            yield
        finally:
            self._connections -= Counter([holder])

    async def _serve(self, socket: WebSocket, lang: Lang, say: SendText) -> None:
        try:
            hello = await self._hello(socket)
            visit = await self.enter(socket, hello, pick(hello.lang) if hello.lang else lang, say)
        except Refused as refused:
            raise Fatal(refused) from None
        visit.viewer.hang_up = partial(self._hang_up, socket)
        try:
            await self._listen(socket, visit)
        finally:
            visit.leave()

    async def _hello(self, socket: WebSocket) -> H:
        seconds = self._settings.hello_seconds
        try:
            return self.read_hello(await asyncio.wait_for(self._next_text(socket), seconds))
        except TimeoutError:
            raise Refused("no-hello", seconds=f"{seconds:g}") from None

    async def _listen(self, socket: WebSocket, visit: Visit) -> None:
        bucket = Bucket(self._settings.message_rate, self._settings.message_burst)
        while True:
            text = await self._next_text(socket)
            spent = await Stopwatch(self._reply(visit, text, bucket))
            await asyncio.sleep(rest_after(text, spent))

    async def _reply(self, visit: Visit, text: str, bucket: Bucket) -> None:
        try:
            if not bucket.take():
                raise Refused("too-fast", rate=f"{self._settings.message_rate:g}")
            answer = await self._answer(visit, text)
        except Refused as refused:
            self._hub.metrics.refusals += 1
            id = wire.id_of(text)
            if id is None or bucket.is_exhausted:
                raise Fatal(refused) from None
            answer = wire.message("refused", id=id, **body_of(refused, visit.viewer.lang))
        await visit.viewer.reply(answer)

    async def _answer(self, visit: Visit, text: str) -> str:
        """Return the answer to a viewer's message. Raises Refused if the message is refused or a bug stops
        it, and Elsewhere if another server may have taken over what was here."""
        if not await self._hub.confirm():
            raise HeldElsewhere("")
        with suppress(msgspec.DecodeError):
            return wire.message("ok", id=_ping.decode(text).id)
        try:
            return await visit.answer(text)
        except Unavailable:
            raise Refused("no-database") from None
        except Refused, HeldElsewhere:
            raise
        except Exception:  # a bug of ours is one refused request, not a lost connection
            log.exception("%s: %r", type(visit).__name__, text)
            raise Refused("failed") from None

    async def _next_text(self, socket: WebSocket) -> str:
        message = await socket.receive()
        if message["type"] == "websocket.disconnect":
            raise ViewerGone
        text: str | None = message.get("text")
        if text is None:
            raise Fatal(Refused("bad-message", detail="a binary message"))
        limit = self._settings.max_message_bytes
        if len(text.encode()) > limit:
            raise Fatal(Refused("too-large", limit=limit), TOO_BIG)
        return text

    def _hang_up(self, socket: WebSocket) -> None:
        closing = asyncio.ensure_future(self._send_away(socket))
        self._closing.add(closing)
        closing.add_done_callback(self._closing.discard)

    async def _send_away(self, socket: WebSocket) -> None:
        """Close the connection so that the visitor comes again; whoever has gone need not be told."""
        with suppress(WebSocketDisconnect, WebSocketDisconnected):
            await socket.close(COME_AGAIN)

    async def _give_up(self, socket: WebSocket, fatal: Fatal, lang: Lang) -> None:
        try:
            await socket.send_text(wire.message("error", **body_of(fatal.refusal, lang)))
            await socket.close(fatal.close, fatal.refusal.code)
        except Exception:
            log.debug("closed before the error was sent")
