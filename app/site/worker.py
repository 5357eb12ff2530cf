"""The application in a worker of the page, where a web server would be. It runs in Pyodide: there are no
threads and no network, and what is typed `Any` are objects of JavaScript
(static/js/core/program/worker.js)."""

from __future__ import annotations

import asyncio
import json
import time
from collections.abc import Callable
from functools import partial
from importlib import import_module
from typing import Any
from urllib.parse import parse_qsl, urlencode

import anyio.to_thread
from fastapi import FastAPI
from pydantic_settings import BaseSettings, PydanticBaseSettingsSource, SettingsConfigDict
from pyodide.ffi import to_js
from starlette.types import Receive, Scope, Send

from app.learn.web import lesson_challenges, lessons, shop
from app.learn.web.shelf import rounds_on
from app.resources import SITE_LESSONS
from app.rooms.hub import LIVE, Hub
from app.server.application import all_routers, create_app
from app.server.errors import body_of
from app.server.live_room import make_live
from app.settings import Settings
from app.sim.errors import Refused
from app.sim.previews import first_config
from app.sim.scenario import learn, shipped_files
from app.sim.timeline import Timeline
from app.site.asgi import Answer, Line, ask
from app.site.storage import Browser
from app.texts import pick
from app.web import branches, rooms, scenarios
from protocols.registry import PROTOCOLS

COMMON = tuple(it.router for it in (rooms, branches, scenarios, shop, lessons, lesson_challenges))
"""What a room, the shop and a lesson's experiments need."""
SERVERS = ("/api/classes", "/api/join", "/api/plan")
"""What only a server can do: many people come to it."""
REACH = "/reach/"
TRY_IT = ("/api/lessons/shop-close/rooms", b'{"step": "close"}')
REHEARSED = 300_000
"""Virtual microseconds of each protocol's first room."""


async def _at_once(work: Callable[..., Any], *args: Any, **_: Any) -> Any:
    """Plain functions that answer requests run in threads elsewhere."""
    return work(*args)


anyio.to_thread.run_sync = _at_once  # type: ignore[assignment]
time.thread_time = time.perf_counter  # where there are no threads, they have no clocks


class SiteSettings(Settings):
    """One person's server, which is wanted at once. There is no environment to read."""

    model_config = SettingsConfigDict(frozen=False)
    prepares = False

    @classmethod
    def settings_customise_sources(
        cls, settings_cls: type[BaseSettings], init_settings: PydanticBaseSettingsSource, *_: Any, **__: Any
    ) -> tuple[PydanticBaseSettingsSource, ...]:
        return (init_settings,)

    def address_of_room(self, id: str) -> str:
        """Return the address of a room. One file shows all rooms; pages write queries of their own."""
        return f"{self.prefix}/rooms/#room={id}"


async def _answer_elsewhere(app: FastAPI, scope: Scope, receive: Receive, send: Send) -> None:
    """Load the other routers when an address of theirs is asked for: rooms need few, and the others
    take seconds to import."""
    app.router.default = app.router.not_found
    for router in all_routers(in_browser=True):
        if router not in COMMON:
            app.router.routes.extend(router.routes)
    await app.router(scope, receive, send)


def make() -> FastAPI:
    app = create_app(settings, Browser(), COMMON, in_browser=True)
    app.router.default = partial(_answer_elsewhere, app)
    return app


settings = SiteSettings(
    database=":memory:",
    live=False,
    zookeeper=False,
    max_lessons=0,
    max_rooms=10,
    max_copies=12,
    rooms_per_minute=600,
    lessons=SITE_LESSONS,
)
application = make()
"""Made with the module: where Python goes on from a snapshot, it is there."""


async def rehearse() -> None:
    """Rehearse a visitor's first steps, before a snapshot that many will begin with: what they make once is
    made, and all protocols have run. The application itself has had no room."""
    spare = make()
    spare.state.database.keep_in(_NoPages(), lambda why: None)
    async with spare.router.lifespan_context(spare):
        await spare.state.start.wait_until_ready(None)
        spare.state.hub.open(make_live(spare.state.hub))
        await _act(spare, LIVE, "")
        scenario = json.dumps({"scenario": next(iter(shipped_files()))}).encode()
        posts = [("/api/rooms", scenario), ("/api/rooms", b'{"config": {}}'), TRY_IT]
        for path, body in posts:
            answer = await ask(spare, "POST", path, {"content-type": "application/json"}, body)
            await _act(spare, **json.loads(answer.body))
    application.state.database.learn(sorted(spare.state.database.statements))
    application.state.start.ready = True
    for path in ("", "/branches/b1/marks", "/branches/b1/history?seq=1"):
        await ask(application, "GET", f"/api/rooms/none{path}")
    await _rehearse_shop()
    application.state.start.ready = False
    import_module("app.learn.tasks.registry")  # most of what `_answer_elsewhere` would wait for
    learn()
    for name in PROTOCOLS:
        Timeline(first_config(name)).advance(REHEARSED)


async def _rehearse_shop() -> None:
    """Play each round."""
    shelf = application.state.lessons
    for name, step in (it for lesson in rounds_on(shelf) for it in shop.challenges_in_shop(shelf, lesson)):
        address = f"/api/lessons/{name}/steps/{step}/play"
        opening = json.loads((await ask(application, "GET", address)).body)
        moves = urlencode({"moves": ",".join(opening["round"]["solution"])})
        for struck in (False, True):
            await ask(application, "GET", f"{address}?{moves}&struck={struck}")


async def _act(app: FastAPI, id: str, token: str, **_: Any) -> None:
    """Enter the room, and crash a node."""
    said: asyncio.Queue[str] = asyncio.Queue()
    over = '{"type": "over"}'
    line = Line(app, f"/ws/rooms/{id}", lambda: None, said.put_nowait, lambda: said.put_nowait(over))
    line.receive(json.dumps({"type": "hello", "version": 1, "token": token}))
    line.receive(json.dumps({"type": "command", "id": "1", "text": "crash n2"}))
    while (heard := await said.get()) != over:
        if json.loads(heard)["type"] in ("ok", "refused"):
            line.close()


async def begin(base: str, live: bool, pages: Any, post: Callable[[Any], None]) -> Server:
    """Start the server, and return it when the rooms are back. The `live` room is large, and made only for
    its own page."""
    application.state.database.keep_in(_Pages(pages), lambda why: tell(post, unkept=why))
    return Server(*await start(base, live), post)


async def start(base: str, live: bool = False) -> tuple[FastAPI, object]:
    """Start the application, and return it with the context that it runs in. Only the end of the worker ends
    it."""
    settings.prefix = base
    if live:
        hub: Hub = application.state.hub
        hub.open(make_live(hub, time=0))  # the page may be anywhere in its recording
    running = application.router.lifespan_context(application)
    await running.__aenter__()
    await application.state.start.wait_until_ready(None)
    return application, running


class _NoPages:
    async def load(self) -> list[bytes]:
        return []

    async def keep(self, changed: dict[int, bytes], count: int) -> None: ...


class _Pages:
    def __init__(self, pages: Any) -> None:
        self._pages = pages

    async def load(self) -> list[bytes]:
        return [page.to_bytes() for page in await self._pages.load()]

    async def keep(self, changed: dict[int, bytes], count: int) -> None:
        await self._pages.keep(to_js(changed), count)


class Server:
    def __init__(self, app: FastAPI, running: object, post: Callable[[Any], None]) -> None:
        self._app = app
        self._running = running
        self._post = post
        self._lines: dict[int, Line] = {}

    async def ask(self, id: int, method: str, path: str, headers: Any, body: Any) -> None:
        data = body.encode() if isinstance(body, str) else body.to_bytes()
        answer = await self._answer(method, path, headers.to_py(), data)
        tell(
            self._post,
            answer={"id": id, "status": answer.status, "headers": answer.headers, "body": answer.body},
        )

    async def _answer(self, method: str, path: str, headers: dict[str, str], body: bytes) -> Answer:
        if path.startswith(SERVERS):
            refused = body_of(Refused("needs-server"), pick(headers.get("accept-language")))
            return Answer(503, {}, json.dumps(refused).encode())
        if path.startswith(REACH):
            await self._reach(path)
            return Answer(204, {}, b"")
        return await ask(self._app, method, path, headers, body)

    async def _reach(self, path: str) -> None:
        """Advance a room's run to where the page is, which has played the run by itself. The room
        then waits there, so that the page's command hits the moment on screen."""
        id, _, query = path.removeprefix(REACH).partition("?")
        moment = dict(parse_qsl(query))
        room = await self._app.state.hub.find(id)
        seq, now = int(moment["seq"]), int(moment["time"])
        if seq or now:
            room.tree.current.playing = False
        room.go_on([], seq, now)

    def open(self, line: int, address: str) -> None:
        def over() -> None:
            self._lines.pop(line, None)
            tell(self._post, line=line, over=True)

        self._lines[line] = Line(
            self._app,
            address,
            lambda: tell(self._post, line=line, opened=True),
            lambda text: tell(self._post, line=line, text=text),
            over,
        )

    def hear(self, line: int, text: str) -> None:
        if line in self._lines:
            self._lines[line].receive(text)

    def close(self, line: int) -> None:
        if line in self._lines:
            self._lines[line].close()


def tell(post: Callable[[Any], None], **message: Any) -> None:
    """Send a message to the page."""
    import js

    post(to_js(message, dict_converter=js.Object.fromEntries))
