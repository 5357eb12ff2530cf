"""How long a class takes to change its room: for a crowd of sockets, and for a distant phone."""

from __future__ import annotations

import asyncio
import json
import statistics
import tempfile
import time
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager, suppress
from pathlib import Path
from typing import Any

from playwright.async_api import async_playwright
from websockets.asyncio.client import ClientConnection, connect

from benchmarks.measure import Ratio
from tests.browser.conftest import FLAGS, find
from tests.teach.classes.crowd import STUDENTS, Student, a_server, cookie_of, http, p99, until

ONLY_BY_NAME = True
"""`classes` includes it."""
DELAY = 0.15
"""Seconds each way, between the server and the phone or the lead."""
LESSONS = {"raft-election": "raft", "two-phases": "2pc", "zab-election": "zab", "three-phases": "3pc"}
PARTS = [{"kind": "lesson", "minutes": 5, "lesson": name} for name in LESSONS]
PRESSES = [
    *(("next-part", service) for service in list(LESSONS.values())[1:]),
    *(("live", "raft"), ("return", "3pc"), ("live", "paxos"), ("return", "3pc")),
]
"""Each with the protocol that it leads to."""
WAYS = {"next-part": "the next part", "live": "a tab of the live cluster", "return": "the plan again"}
HELLO = {"type": "hello", "version": 1}


async def _open_class(port: int) -> tuple[Student, str]:
    """Return the lead of a new class, and its code."""
    plan = {"version": 1, "title": {"en": "Parts"}, "parts": PARTS}
    head, text = await http(port, "/api/classes", {"plan": plan})
    made = json.loads(text)
    lead = Student(port, made["id"], "lead")
    lead.cookie = cookie_of(head)
    await lead.connect()
    await until(lambda: lead.lecture)
    await lead.ask("press", way="next", turn=lead.lecture["turn"])
    return lead, made["code"]


async def _changes(
    lead: Student, arrivals: Callable[[str], list[Awaitable[Any]]], delay: float = 0
) -> dict[str, list[float]]:
    """Make the `PRESSES`, and return by their way the seconds to each arrival at its protocol. A press takes
    `delay` to reach the server."""

    async def timed(arrival: Awaitable[Any], pressed: float) -> float:
        await arrival
        return time.monotonic() - pressed

    seconds: dict[str, list[float]] = {way: [] for way in WAYS}
    for way, service in PRESSES:
        await asyncio.sleep(5)
        pressed = time.monotonic()
        arriving = asyncio.gather(*(timed(it, pressed) for it in arrivals(service)))
        await asyncio.sleep(delay)
        await lead.ask("press", way=way, turn=lead.lecture["turn"], screen=service * (way == "live"))
        seconds[way] += await arriving
    return seconds


async def _crowd(port: int) -> dict[str, list[float]]:
    lead, code = await _open_class(port)

    async def welcomed(socket: ClientConnection, message: dict[str, Any]) -> None:
        await socket.send(json.dumps(message))
        # Only the type is read: 500 phones do not share the server's processors.
        while not (answer := await socket.recv(decode=False)).startswith(b'{"type":"welcome"'):
            assert not answer.startswith((b'{"type":"refused"', b'{"type":"error"')), answer

    async def follow(student: Student, socket: ClientConnection) -> None:
        await student.changed_room.wait()
        student.changed_room.clear()
        await welcomed(socket, {"type": "enter", "id": 1, "room": student.public["room"], "hello": HELLO})

    seats = []
    for student in (Student(port, lead.id) for _ in range(STUDENTS)):
        await student.join(code)
        await student.connect()
        url = f"ws://127.0.0.1:{port}/ws/rooms/{lead.public['room']}?as=student"
        socket = await connect(url, additional_headers={"Cookie": student.cookie}, max_queue=None)
        await welcomed(socket, HELLO)
        seats.append((student, socket))
    return await _changes(lead, lambda _: [follow(*seat) for seat in seats])


async def _delay(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    later = asyncio.get_running_loop().call_later

    def pass_on(data: bytes) -> None:
        if not writer.is_closing():
            writer.write(data)

    with suppress(ConnectionError):
        while data := await reader.read(2**16):
            later(DELAY, pass_on, data)
    later(DELAY, writer.close)


@asynccontextmanager
async def distant(port: int) -> AsyncIterator[str]:
    """Yield an address at which the server is `DELAY` away."""

    async def relay(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        answers, requests = await asyncio.open_connection("127.0.0.1", port)
        with suppress(asyncio.CancelledError):
            await asyncio.gather(_delay(reader, requests), _delay(answers, writer))

    async with await asyncio.start_server(relay, "127.0.0.1") as line:
        yield f"http://127.0.0.1:{line.sockets[0].getsockname()[1]}"


async def _phone(port: int) -> dict[str, list[float]]:
    lead, _ = await _open_class(port)
    async with distant(port) as address, async_playwright() as playwright:
        browser = await playwright.chromium.launch(executable_path=find(), args=list(FLAGS))
        page = await browser.new_page(viewport={"width": 390, "height": 844})
        page.set_default_timeout(120_000)
        await page.goto(f"{address}/join?id={lead.id}")
        await page.locator("#enter:enabled").click()
        await page.wait_for_selector(".k-caption")
        is_drawn = "it => document.querySelector(`.stage-box[data-service='${it}'] .node`)"
        return await _changes(lead, lambda service: [page.wait_for_function(is_drawn, arg=service)], DELAY)


def report() -> list[Ratio]:
    with tempfile.TemporaryDirectory() as folder, a_server(Path(folder) / "db") as (_, port):
        phone, crowd = asyncio.run(_phone(port)), asyncio.run(_crowd(port))
    ratios = []
    for way, where in WAYS.items():
        each, goal = ", ".join(f"{it:.2f}" for it in phone[way]), None if way == "next-part" else 0.5
        ratios += [
            Ratio(f"seconds to {where}, 150 ms each way", statistics.median(phone[way]), 1, False, each),
            Ratio(f"p99 of the seconds until {STUDENTS} are in {where}", p99(crowd[way]), goal, False),
        ]
    return ratios
