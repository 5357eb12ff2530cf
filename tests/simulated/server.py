"""The whole application on simulated time."""

from __future__ import annotations

import asyncio
import selectors
import sys
import time
from collections.abc import Iterator
from contextlib import AsyncExitStack, ExitStack, contextmanager
from copy import copy
from types import SimpleNamespace
from unittest.mock import patch

import httpx

from app.rendering.first_picture import FirstPictures
from app.server.application import all_routers, create_app
from app.settings import Settings
from app.site.storage import Browser
from tests.serving import LIVE_TOKEN, QuickSettings

ORIGIN = "http://localhost"
EPOCH = 1_800_000_000
"""The date at which every simulated run begins, in seconds. window.js has the same."""
INSTANT = 1e-6
"""A sleep of this length lets all tasks run until they wait."""
ON_SIMULATED_TIME = ("app.rooms.", "app.server.", "app.teach.", "app.learn.", "app.web.", "app.keep_running")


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


class Server:
    """It has those members of `tests.serving.Served` that need no socket."""

    address = ORIGIN

    def __init__(self, loop: SimulatedLoop, settings: Settings) -> None:
        self.loop, self.run = loop, loop.run_until_complete
        self.work = self.run
        self.now = self.down_until = 0.0
        self.http = self.client()
        self._settings, self._disk, self._life = settings, Disk(), AsyncExitStack()

    def start(self) -> None:
        self.app = create_app(self._settings, Browser(self._disk))
        self.state = state = self.app.state
        self.hub, self.classes, self.database = state.hub, state.seating, state.database
        state.pictures = FirstPictures(lambda *_: asyncio.sleep(0, ""))
        self.run(self._life.enter_async_context(self.app.router.lifespan_context(self.app)))

    def stop(self) -> None:
        self.run(self._life.aclose())

    def kill(self) -> None:
        """Stop, and lose what was not on the disk before."""
        disk = copy(self._disk)
        self.stop()
        self._disk = disk

    def advance(self, seconds: float) -> None:
        """What it sends meanwhile is on its way from the beginning of that time."""
        self.run(asyncio.sleep(max(self.now + seconds - self.loop.time(), INSTANT)))
        self.now += seconds

    def date(self) -> float:
        return EPOCH + self.loop.time()

    def client(self) -> httpx.Client:
        """Return an HTTP client with cookies of its own."""
        transport = httpx.MockTransport(lambda request: self.run(self.respond(request)))
        return httpx.Client(base_url=ORIGIN, transport=transport, trust_env=False)

    async def respond(self, request: httpx.Request) -> httpx.Response:
        request.headers["accept-encoding"] = "identity"
        answer = await httpx.ASGITransport(self.app).handle_async_request(request)
        content = await answer.aread()
        return httpx.Response(answer.status_code, headers=answer.headers, content=content, request=request)

    def file(self, address: str) -> str:
        return self.http.get(address).raise_for_status().text

    def inside(self, work):
        """Run `work` on the server's event loop."""

        async def run():
            return work()

        return self.run(run())

    def make(self, **body) -> dict:
        return self.http.post("/api/rooms", json=body or {"config": {"seed": 3}}).raise_for_status().json()


@contextmanager
def serving(**settings) -> Iterator[Server]:
    """Run the application in this thread. Its clocks are the loop's, and computing takes no time."""
    all_routers()  # imports the modules whose clocks are replaced
    with asyncio.Runner(loop_factory=SimulatedLoop) as runner, ExitStack() as patches:
        loop = runner.get_loop()
        for replacing in _replacements(loop):
            patches.enter_context(replacing)
        usual = {"zookeeper": False, "live_seed": 1, "live_token": LIVE_TOKEN}
        server = Server(loop, QuickSettings(**usual | settings))
        server.start()
        try:
            yield server
        finally:
            server.stop()


def _replacements(loop: SimulatedLoop) -> Iterator:
    async def at_once(work, *args, **_):
        return work(*args)

    def without_threads(work, _loop):
        work.close()
        raise NotImplementedError("the simulated server has no thread that could wait for its loop")

    clocks = {"monotonic": loop.time, "time": lambda: EPOCH + loop.time(), "thread_time": lambda: 0.0}
    simulated = SimpleNamespace(**vars(time) | clocks)
    for name, module in list(sys.modules.items()):
        if name.startswith(ON_SIMULATED_TIME):
            if getattr(module, "time", None) is time:
                yield patch.object(module, "time", simulated)
            if getattr(module, "monotonic", None) is time.monotonic:
                yield patch.object(module, "monotonic", loop.time)
    yield patch("asyncio.run_coroutine_threadsafe", without_threads)
    yield patch("anyio.to_thread.run_sync", at_once)
    yield patch("app.jobs.queue._has_protocols_of_this_process", lambda _: True)  # so no process is started
    for tuning in ("gc.collect", "gc.freeze", "gc.set_threshold", "sys.setswitchinterval"):
        yield patch(tuning, lambda *_: None)
