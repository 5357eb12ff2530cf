"""The whole application on simulated time, and a browser's way to it."""

from __future__ import annotations

import asyncio
import json
import selectors
import sys
import time
from base64 import b64encode
from collections.abc import Iterator
from contextlib import AsyncExitStack, ExitStack, contextmanager
from http.cookies import SimpleCookie
from random import Random
from types import SimpleNamespace
from unittest.mock import patch

from app.rendering.first_picture import FirstPictures
from app.server.application import all_routers, create_app
from app.settings import Settings
from app.site.asgi import Answer, Line, ask
from app.site.storage import Browser
from tests.visitors.network import Link

EPOCH = 1_800_000_000
"""The date of every transcript, in seconds. window.js has the same."""
INSTANT = 1e-6
"""A sleep of this length lets all tasks run until they wait."""
ON_SIMULATED_TIME = ("app.rooms.", "app.server.", "app.teach.", "app.keep_running")


class SimulatedLoop(asyncio.SelectorEventLoop):
    """An event loop that skips every wait, and has no threads."""

    def __init__(self) -> None:
        self.seconds = 0.0
        selector = selectors.SelectSelector()
        selector.select = self._skip
        super().__init__(selector)
        self._clock_resolution = 1e-7

    def time(self) -> float:
        return self.seconds

    def _skip(self, seconds: float | None) -> list:
        assert seconds is not None, "the server waits for something that will never come"
        self.seconds += seconds
        return []

    def run_in_executor(self, executor, work, *args):
        done = self.create_future()
        try:
            done.set_result(work(*args))
        except Exception as error:
            done.set_exception(error)
        return done


class Disk:
    """The pages of the database, which outlast a restart."""

    def __init__(self) -> None:
        self._pages: dict[int, bytes] = {}

    async def load(self) -> list[bytes]:
        return [self._pages[number] for number in range(len(self._pages))]

    async def keep(self, changed: dict[int, bytes], count: int) -> None:
        self._pages = {number: page for number, page in (self._pages | changed).items() if number < count}


class QuickSettings(Settings):
    prepares = False


class Server:
    def __init__(self, loop: SimulatedLoop) -> None:
        self.loop, self.run = loop, loop.run_until_complete
        self.now = self.down_until = 0.0
        self._disk, self._life = Disk(), AsyncExitStack()

    def start(self) -> None:
        self.app = create_app(QuickSettings(zookeeper=False, live_seed=1), Browser(self._disk))
        self.app.state.pictures = FirstPictures(lambda *_: asyncio.sleep(0, ""))
        self.run(self._life.enter_async_context(self.app.router.lifespan_context(self.app)))

    def stop(self) -> None:
        self.run(self._life.aclose())

    def advance(self, seconds: float) -> None:
        """What it sends meanwhile is on its way from the beginning of that time."""
        self.run(asyncio.sleep(max(self.now + seconds - self.loop.time(), INSTANT)))
        self.now += seconds

    def file(self, address: str) -> str:
        answer = self.run(ask(self.app, "GET", address))
        assert answer.status == 200, f"{address}: {answer.status}"
        return answer.body.decode()


@contextmanager
def serving() -> Iterator[Server]:
    """Run the application in this thread. Its clocks are the loop's, and computing takes no time."""
    all_routers()  # imports the modules whose clocks are replaced
    with asyncio.Runner(loop_factory=SimulatedLoop) as runner, ExitStack() as patches:
        loop = runner.get_loop()
        for replacing in _replacements(loop):
            patches.enter_context(replacing)
        server = Server(loop)
        server.start()
        try:
            yield server
        finally:
            server.stop()


def _replacements(loop: SimulatedLoop) -> Iterator:
    async def at_once(work, *args, **_):
        return work(*args)

    clocks = {"monotonic": loop.time, "time": lambda: EPOCH + loop.time(), "thread_time": lambda: 0.0}
    simulated = SimpleNamespace(**vars(time) | clocks)
    for name, module in list(sys.modules.items()):
        if name.startswith(ON_SIMULATED_TIME):
            if getattr(module, "time", None) is time:
                yield patch.object(module, "time", simulated)
            if getattr(module, "monotonic", None) is time.monotonic:
                yield patch.object(module, "monotonic", loop.time)
    yield patch("anyio.to_thread.run_sync", at_once)
    yield patch("app.jobs.queue._has_protocols_of_this_process", lambda _: True)  # so no process is started
    for tuning in ("gc.collect", "gc.freeze", "gc.set_threshold", "sys.setswitchinterval"):
        yield patch(tuning, lambda *_: None)


class AppLink(Link):
    """Each packet takes exactly `delay`. It also keeps the browser's cookies."""

    def __init__(self, server: Server, delay: float) -> None:
        super().__init__(server, "", delay, Random(0))
        self._cookies = SimpleCookie()
        self._requests: set[asyncio.Task] = set()

    def ask_at_once(self, address: str, posted: dict | None = None) -> Answer:
        body = b"" if posted is None else json.dumps(posted).encode()
        headers = {"content-type": "application/json"}
        answer = self.server.run(ask(self._app, "POST" if body else "GET", address, headers, body))
        assert answer.status < 300, f"{address}: {answer.status} {answer.body[:300]!r}"
        return answer

    def lose(self, seconds: float, unnoticed: float = 0) -> None:
        for line in self._sockets.values():
            line.close()
        self._sockets = dict.fromkeys(self._sockets)
        super().lose(seconds)

    def _arrival(self) -> float:
        return round(self.server.now + self.delay, 3)

    def _handle(self, id: int, what: str, text: str | None) -> None:
        if self.is_down:
            self._reply(id, "close")
        elif what == "get":
            request = self.server.loop.create_task(self._answer(id, **json.loads(text)))
            self._requests.add(request)
        elif what == "open":
            self.server.run(self._connect(id, text))
        elif what == "close" and id in self._sockets:
            self._sockets.pop(id).close()
        elif id in self._sockets:
            self._sockets[id].receive(text)

    async def _connect(self, id: int, address: str) -> None:
        def tell(what: str, text: str | None = None) -> None:
            if id in self._sockets:
                self._reply(id, what, text)

        self._sockets[id] = Line(
            self._app,
            address,
            lambda: tell("open"),
            lambda text: tell("message", text),
            lambda: tell("close"),
        )

    async def _answer(self, id: int, address: str, method="GET", headers=None, body="") -> None:
        answer = await ask(self._app, method, address, headers, body.encode())
        said = {"status": answer.status, "headers": answer.headers, "body": b64encode(answer.body).decode()}
        self._reply(id, "message", json.dumps(said))

    async def _app(self, scope, receive, send) -> None:
        async def keep_cookies(message) -> None:
            for name, value in message.get("headers", ()):
                if name.lower() == b"set-cookie":
                    self._cookies.load(value.decode())
            await send(message)

        cookies = "; ".join(f"{name}={it.coded_value}" for name, it in self._cookies.items())
        scope["headers"].append((b"cookie", cookies.encode()))
        await self.server.app(scope, receive, keep_cookies)
