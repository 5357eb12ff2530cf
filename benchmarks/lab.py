"""A full lab: 200 visitors from one address press every 15 seconds, in the live room, in a lesson's *Try it*
and in the game. Meanwhile a teacher at that address opens a class for 40 students.

The visitors speak to the server as pages do: in the live room, each takes a copy at the moment on screen,
makes one of several experiments, and looks ahead again after every story. One who is sent to their own
browser downloads the program, and then needs no server. That browser's first press is measured afterwards, in
Chromium.

In the *lecture hall*, each of 200 phones opens a claim of *Show me…* or a lesson's *Try it*, and crashes a
server. `python -m benchmarks.lab [PHONES]` measures only that, in a minute. With `taskset -c 0` before it,
server and phones share one core.
"""

from __future__ import annotations

import asyncio
import gzip
import json
import random
import re
import resource
import sys
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from contextlib import asynccontextmanager, contextmanager
from dataclasses import dataclass, field
from functools import cache
from itertools import cycle
from pathlib import Path
from secrets import token_hex
from statistics import median
from tempfile import TemporaryDirectory
from typing import Any

import httpx
import msgspec
import psutil
import uvloop
from websockets.asyncio.client import ClientConnection, connect

from app.resources import STATIC
from app.sim.expectations import end_of
from app.sim.show_me import Claim, claims
from app.sim.timeline import Timeline
from app.texts import full_catalogue
from benchmarks.browser import PHONE, chromium
from benchmarks.measure import Ratio
from tests.processes import port_of, process
from tests.serving import PATIENCE
from tests.teach.classes.crowd import held

ONLY_BY_NAME = True
VISITORS, STUDENTS = 200, 40
PRESS_SECONDS = 15.0
WATCH_SECONDS = 2.0
"""So long a visitor watches a claim before touching it."""
SPAN_US = 2_000_000
COMMANDS = ("crash n1", "restart n1", "crash n2", "restart n2")
EXPERIMENTS = (
    ("crash leader", "request c1 put x 1 on raft", "restart n3", "request c1 put y 2 on raft"),
    ("request c1 put x 1 on raft", "crash leader", "request c1 get x on raft", "restart n3"),
    ("partition n1 n2 | n3 n4 n5", "request c1 put x 1 on raft", "heal", "crash leader"),
    ("crash n1", "request c1 put x 1 on raft", "restart n1", "timeout n2 election on raft"),
    ("crash leader", "restart n3", "partition n1 n2 | n3 n4 n5", "heal"),
)
"""In the live room, where n3 leads at first."""
HORIZON = {"services": ["raft"], "span": SPAN_US, "calm": True}
REPORTS, REPORT_SECONDS = 35, 0.2
"""A story moves for about half of its time, and meanwhile its page reports its position."""
LESSON, STEP = "raft-election", "majority"
ONE_ADDRESS = {"x-forwarded-for": "192.0.2.1"}
"""As a proxy on this machine names the lab. The machine's own address is exempt from some limits."""
RUNTIME = [it.name for it in (STATIC / "vendor/pyodide").glob("*.*")]


class Socket:
    """A page's connection to a room. It decodes only the answers, and the last batch if that is asked for."""

    def __init__(self, connection: ClientConnection, service: str) -> None:
        self._connection = connection
        self.horizon = HORIZON | {"services": [service]}
        self._service = service
        self._batch = b""

    async def ask(self, type: str, **fields: Any) -> Any:
        await self._connection.send(json.dumps({"type": type, "id": 1} | fields))
        while True:
            text = await self._connection.recv(decode=False)
            if text.startswith((b'{"type":"ok"', b'{"type":"refused"')):
                return msgspec.json.decode(text)
            if text.startswith(b'{"type":"events"') and b'"events":[[' in text:
                self._batch = text

    async def seen_moment(self) -> dict[str, Any] | None:
        await self.ask("ping")
        if not self._batch:
            return None
        batch = json.loads(self._batch)
        return {"branch": batch["branch"], "seq": batch["events"][-1][0], "time": batch["events"][-1][1]}

    async def command(self, text: str) -> Any:
        action = {"id": token_hex(8), "tab": [self._service, ""]}
        return await self.ask("command", text=text, hold=True, ahead=self.horizon, action=action)

    async def play_story(self, done: dict[str, Any]) -> None:
        began, settled = json.loads(self._batch)["now"], done["ahead"]["settled"]
        story = {"steps": [], "count": 0, "after": done["seq"]}
        for n in range(REPORTS):
            await asyncio.sleep(REPORT_SECONDS)
            await self.ask(
                "tell", **story, seconds=1, keep=True, until=began + (settled - began) * n // REPORTS
            )
        await self.ask("tell", **story, seconds=0, until=settled)
        await self.ask("ahead", **self.horizon)


@dataclass
class Lab:
    port: int
    waits: list[float] = field(default_factory=list)
    refusals: list[str] = field(default_factory=list)
    in_browsers: int = 0

    def browser(self) -> httpx.AsyncClient:
        """It reuses no connection: unlike a browser, httpx fails if the server has just closed it."""
        limits = httpx.Limits(max_keepalive_connections=0)
        return httpx.AsyncClient(
            base_url=f"http://127.0.0.1:{self.port}", timeout=PATIENCE, verify=False, limits=limits,
            headers=ONE_ADDRESS,
        )  # fmt: skip

    async def fetch(self, path: str, body: object = None) -> bytes:
        """Get a path, or post to it. The phones share the server's cores, and httpx doubles their work."""
        data = b"" if body is None else json.dumps(body).encode()
        headers = ONE_ADDRESS | {"host": f"127.0.0.1:{self.port}", "accept-encoding": "gzip"}
        headers |= {
            "connection": "close",
            "content-type": "application/json",
            "content-length": str(len(data)),
        }
        lines = [f"{'POST' if data else 'GET'} {path} HTTP/1.1", *map(": ".join, headers.items()), "", ""]
        reader, writer = await asyncio.open_connection("127.0.0.1", self.port)
        writer.write("\r\n".join(lines).encode() + data)
        head, _, answer = (await reader.read()).partition(b"\r\n\r\n")
        writer.close()
        assert data or head.startswith(b"HTTP/1.1 200"), head
        return gzip.decompress(answer) if b"content-encoding: gzip" in head else answer

    @asynccontextmanager
    async def enter(
        self, room: str, token: str | None = None, service: str = "raft"
    ) -> AsyncIterator[Socket]:
        async with connect(
            f"ws://127.0.0.1:{self.port}/ws/rooms/{room}",
            max_size=None,
            max_queue=None,
            open_timeout=PATIENCE,
            additional_headers=ONE_ADDRESS,
        ) as it:
            secrets = {"token": token, "page": token_hex(), "tab": token_hex()}
            await it.send(json.dumps({"type": "hello", "version": 1, "actions": True} | secrets))
            socket = Socket(it, service)
            await socket.ask("lead", leads=True)  # not in the hello, for which 1.5.0 would hang up
            await socket.ask("show", services=[service], background=False, rests=True)
            yield socket

    async def in_live_room(self, delay: float) -> None:
        async with self.enter("live") as socket:
            await asyncio.sleep(delay)
            at, began = await socket.seen_moment(), time.monotonic()
            answer = await socket.ask("fork", at=at)
            if answer["type"] != "ok":
                return await self.move_to_browser(answer)
            return await self.press(socket, began, random.Random(delay).choice(EXPERIMENTS))

    async def in_lesson(self, delay: float, commands: tuple[str, ...] = COMMANDS) -> None:
        await asyncio.sleep(delay)
        began = time.monotonic()
        made = json.loads(await self.fetch(f"/api/lessons/{LESSON}/rooms", {"step": STEP}))
        if "code" in made:
            await self.fetch(f"/api/lessons/{LESSON}/moment?step={STEP}")
            return await self.move_to_browser(made)
        async with self.enter(made["id"], made["token"]) as socket:
            await socket.ask("transport", action="play")
            return await self.press(socket, began, commands)

    async def in_claim(self, delay: float, claim: Claim) -> None:
        """Load the page, which plays the claim by itself, and ask for a room at the first touch."""
        moment, server = touch_of(claim)
        await asyncio.sleep(delay)
        await self.fetch(claim.address)
        await asyncio.sleep(WATCH_SECONDS)
        began = time.monotonic()
        made = json.loads(await self.fetch("/api/rooms", {"scenario": claim.name, "time": moment}))
        if "code" in made:
            return await self.move_to_browser(made)
        async with self.enter(made["id"], made["token"], claim.scenario.protocol) as socket:
            await socket.ask("transport", action="play")
            return await self.press(socket, began, (f"crash {server}",))

    async def in_game(self, delay: float) -> None:
        await asyncio.sleep(delay)
        chance, moves, address = (
            random.Random(delay),
            list[str](),
            "/api/lessons/shop-post/steps/twice/play",
        )
        async with self.browser() as http:
            for _ in COMMANDS:
                began = time.monotonic()
                turn = (await http.get(address, params={"moves": ",".join(moves)})).json()
                self.note(began, turn)
                offers = [it for it in turn.get("offers", ()) if it != "cut"]
                moves = [*moves, chance.choice(offers)] if offers else []
                await asyncio.sleep(began + PRESS_SECONDS - time.monotonic())

    async def press(self, socket: Socket, began: float, commands: tuple[str, ...]) -> None:
        for text in commands:
            done = await socket.command(text)
            self.note(began, done)
            if "ahead" in done:
                await socket.play_story(done)
            await asyncio.sleep(began + PRESS_SECONDS - time.monotonic())
            began = time.monotonic()

    def note(self, began: float, answer: dict[str, Any]) -> None:
        self.waits.append(time.monotonic() - began)
        if "code" in answer:
            self.refusals.append(answer["code"])

    async def move_to_browser(self, refusal: dict[str, Any]) -> None:
        if refusal["code"] not in ("too-many-branches", "too-many-rooms", "too-many-new-rooms"):
            self.refusals.append(refusal["code"])
            return
        self.in_browsers += 1
        async with self.browser() as http:
            page = (await http.get("/rooms/")).text
            program = re.findall(r'data-program="([^"]+)"', page)
            files = re.findall(r"/static/[0-9a-f]{12}", page)[0]
            for address in [*program, *(f"{files}/vendor/pyodide/{name}" for name in RUNTIME)]:
                async with http.stream("GET", address) as response:
                    async for _ in response.raise_for_status().aiter_raw():
                        pass

    async def hold_class(self) -> float:
        """Return the 99th percentile of the seconds from the lead's key to a student."""
        await asyncio.sleep(1.5 * PRESS_SECONDS)
        async with self.browser() as http:
            answer = (await http.post("/api/classes", json={"lesson": LESSON})).raise_for_status()
        made, cookie = answer.json(), answer.headers["set-cookie"].partition(";")[0]
        return float((await held(self.port, made["id"], made["code"], cookie, STUDENTS))["p99"])


@cache
def touch_of(claim: Claim) -> tuple[int, str]:
    """Return the virtual microsecond of a claim's middle sentence, and a server that it leaves up."""
    config = claim.scenario.config
    whole, line = Timeline(config), Timeline(config)
    whole.advance(end_of(config))
    events = whole.events(1, whole.head)
    said = [it.time for it in events if it.kind == "say"]
    line.advance(moment := said[len(said) // 2])
    doomed = {it.node for it in events if it.kind == "crash" and it.time >= moment}
    up = [id for id in config.nodes if line.view()["nodes"][id]["status"] == "up"]
    return moment, min(up, key=lambda id: id in doomed)


@contextmanager
def server(**settings: str) -> Iterator[tuple[int, psutil.Process]]:
    with TemporaryDirectory() as folder:
        usual = {"port": "0", "zookeeper": "false", "live_loopback_drives": "false"}
        chosen = usual | {"database": str(Path(folder, "db"))} | settings
        with process("app", "serve", **{f"QUORUMSCOPE_{k.upper()}": v for k, v in chosen.items()}) as it:
            port = port_of(it)
            httpx.get(f"http://127.0.0.1:{port}/live", timeout=PATIENCE)  # the teacher has looked first
            yield port, psutil.Process(it.pid)


def processor_seconds(of: psutil.Process) -> float:
    return float(sum(of.cpu_times()[:2]))


def switches_of_ended_children() -> int:
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_nvcsw + used.ru_nivcsw


async def crowd(place: str, lab: Lab, visit: Callable[[Lab, float], Awaitable[None]]) -> list[Ratio]:
    teaching = asyncio.create_task(lab.hold_class())
    await asyncio.gather(*(visit(lab, PRESS_SECONDS * n / VISITORS) for n in range(VISITORS)))
    waits = sorted(lab.waits)
    detail = f"{len(waits)} presses, at worst {waits[-1]:.2f} s; {lab.in_browsers} visitors in their browsers"
    return [
        Ratio(f"{place}: refusals", len(lab.refusals), 0, False, " ".join({*lab.refusals})),
        Ratio("seconds to 95 % of the server's answers", waits[len(waits) * 95 // 100], 1, False, detail),
        Ratio("seconds from the lead's key to 99 % of the class beside them", await teaching, None, False),
    ]


async def lecture_hall(port: int, phones: int) -> list[Ratio]:
    """Let the phones come within `PRESS_SECONDS`, and keep their rooms for as long. The wait for an answer
    includes making the room and connecting to it."""
    watching, trying, listed = Lab(port), Lab(port), list(claims().values())
    for claim in listed:
        touch_of(claim)
    delays = [PRESS_SECONDS * n / phones for n in range(phones)]
    await asyncio.gather(
        *(watching.in_claim(delay, claim) for delay, claim in zip(delays[::2], cycle(listed))),
        *(trying.in_lesson(delay, COMMANDS[:1]) for delay in delays[1::2]),
    )
    waits, refusals = sorted(watching.waits + trying.waits), watching.refusals + trying.refusals
    detail = f"median {median(waits):.2f} s; at worst {max(watching.waits):.2f} s in a claim"
    detail += f", and {max(trying.waits):.2f} s in Try it"
    return [
        Ratio(f"lecture hall of {phones}: refusals", len(refusals), 0, False, " ".join({*refusals})),
        Ratio("phones that are sent to their browsers", watching.in_browsers + trying.in_browsers, 0, False),
        Ratio("seconds to 95 % of the answers to a crash", waits[len(waits) * 95 // 100], 1, False, detail),
    ]


def report_of_hall(phones: int = VISITORS) -> list[Ratio]:
    """The server's limits on rooms grow with a hall that is larger than usual."""
    limits = {"max_rooms": str(2 * phones), "rooms_per_minute": str(phones)} if phones > VISITORS else {}
    switches = switches_of_ended_children()
    with server(**limits) as (port, running):
        httpx.get(f"http://127.0.0.1:{port}/api/scenarios", timeout=PATIENCE)  # a new server reads them first
        began, computed, own = time.monotonic(), processor_seconds(running), time.process_time()
        answers = uvloop.run(lecture_hall(port, phones))
        computed = processor_seconds(running) - computed
        detail = f"in {time.monotonic() - began:.0f} s; the phones took {time.process_time() - own:.1f}"
    return [
        *answers,
        Ratio("processor seconds of the server", computed, None, False, detail),
        Ratio("its context switches, with its start", switches_of_ended_children() - switches, None, False),
    ]


def first_press_in_browser() -> Ratio:
    with server(max_copies="0") as (port, _), chromium() as browser:
        page = browser.new_page(**PHONE)
        page.goto(f"http://127.0.0.1:{port}/live")
        page.locator('.ready .node[data-node="n1"]').click()
        began = time.monotonic()
        page.get_by_text(full_catalogue("en")["branched.device"]).first.wait_for(timeout=1000 * PATIENCE)
        page.locator('.ready .node[data-node="n1"]').click()  # a fresh cluster waits for another press
        page.locator("body:has(.own-copy:not([hidden])) .node.crashed").wait_for(timeout=1000 * PATIENCE)
        return Ratio("seconds for the first press in a browser's copy", time.monotonic() - began, None, False)


def report() -> Iterator[Ratio]:
    for place, visit in {"live room": Lab.in_live_room, "Try it": Lab.in_lesson, "game": Lab.in_game}.items():
        with server() as (port, _):
            yield from asyncio.run(crowd(place, Lab(port), visit))
    yield from report_of_hall()
    yield first_press_in_browser()


if __name__ == "__main__":
    print(*report_of_hall(*map(int, sys.argv[1:])), sep="\n")
