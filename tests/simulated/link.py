"""The way between a simulated tab and the application."""

from __future__ import annotations

import asyncio
import json
import re
from base64 import b64decode, b64encode
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from random import Random

import httpx

from app.site.asgi import Line
from tests.simulated.server import ORIGIN, Server
from tests.visitors.network import Link

Respond = Callable[[], Awaitable[httpx.Response]]
Route = Callable[[Respond], Awaitable[httpx.Response | None]]
"""It stands between a request and the application. Without a response, the request fails."""


@dataclass
class Profile:
    """What the tabs of one browser share."""

    cookies: httpx.Cookies = field(default_factory=httpx.Cookies)
    stored: dict[str, str] = field(default_factory=dict)
    """Its `localStorage`."""
    locale: str = "en-GB"


class AppLink(Link):
    """Each packet takes exactly `delay`."""

    def __init__(self, server: Server, delay: float, profile: Profile) -> None:
        super().__init__(server, "", delay, Random(0))
        self.routes: dict[str, Route] = {}
        """By a pattern that is looked for in, for example, `POST /api/join?`."""
        self.responses: list[httpx.Response] = []
        """To the page's own requests. Each has its `request`."""
        self.messages: list[dict] = []
        """What the page has sent on its sockets."""
        self._profile = profile
        self._requests: set[asyncio.Task] = set()

    def ask_at_once(self, method: str, address: str, **content) -> httpx.Response:
        return self.server.run(self._respond(self._request(method, address, **content)))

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
            self._requests.add(self.server.loop.create_task(self._answer(id, **json.loads(text))))
        elif what == "open":
            self.server.run(self._connect(id, text))
        elif what == "close" and id in self._sockets:
            self._sockets.pop(id).close()
        elif id in self._sockets:
            self.messages.append(json.loads(text))
            self._sockets[id].receive(text)

    async def _connect(self, id: int, address: str) -> None:
        def tell(what: str, text: str | None = None) -> None:
            if id in self._sockets:
                self._reply(id, what, text)

        async def with_headers(scope, receive, send) -> None:
            scope["headers"] = [(name.lower(), it) for name, it in self._request("GET", address).headers.raw]
            await self.server.app(scope, receive, send)

        self._sockets[id] = Line(
            with_headers,
            address,
            lambda: tell("open"),
            lambda text: tell("message", text),
            lambda: tell("close"),
        )

    async def _answer(self, id: int, address: str, method="GET", headers=None, body="") -> None:
        request = self._request(method, address, headers=headers, content=b64decode(body))
        route = next((it for at, it in self.routes.items() if re.search(at, f"{method} {address}")), None)
        response = await (route(lambda: self._respond(request)) if route else self._respond(request))
        if response is None:
            return self._reply(id, "close")
        if not route:
            self.responses.append(response)
        said = {"status": response.status_code, "headers": dict(response.headers)}
        return self._reply(id, "message", json.dumps(said | {"body": b64encode(response.content).decode()}))

    def _request(self, method: str, address: str, headers=None, **content) -> httpx.Request:
        headers = {"accept-language": self._profile.locale, "origin": ORIGIN} | (headers or {})
        url = httpx.URL(ORIGIN).join(address)
        return httpx.Request(method, url, headers=headers, cookies=self._profile.cookies, **content)

    async def _respond(self, request: httpx.Request) -> httpx.Response:
        response = await self.server.respond(request)
        self._profile.cookies.extract_cookies(response)
        return response
