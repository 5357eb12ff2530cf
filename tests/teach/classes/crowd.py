"""Hundreds of students without browsers, on a real server: for tests and benchmarks."""

from __future__ import annotations

import asyncio
import json
import time
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from tests.forked import start_server
from tests.serving import PATIENCE

STUDENTS = 500
CLICKS = 40


@contextmanager
def a_server(file: Path, port: int = 0) -> Iterator[tuple[Any, int]]:
    server = start_server(PORT=str(port), ZOOKEEPER="false", DATABASE=str(file))
    assert server.stdout is not None
    with server.stdout:
        try:
            yield server, int(server.stdout.readline().rpartition(":")[2])
        finally:
            server.terminate()
            server.wait(PATIENCE)


def open_class(port: int) -> tuple[dict[str, Any], str]:
    """On the live room; with the lead's cookie."""
    request = urllib.request.Request(
        f"http://127.0.0.1:{port}/api/classes", b'{"room": "live"}', {"Content-Type": "application/json"}
    )
    with urllib.request.urlopen(request) as answer:
        return json.load(answer), answer.headers["set-cookie"].partition(";")[0]


async def http(port: int, path: str, body: Any = None, cookie: str = "") -> tuple[str, str]:
    """Asks for a path, or posts to it: the head of the answer, and its text."""
    reader, writer = await asyncio.open_connection("127.0.0.1", port)
    data = b"" if body is None else json.dumps(body).encode()
    verb = "GET" if body is None else "POST"
    head = f"{verb} {path} HTTP/1.1\r\nHost: 127.0.0.1:{port}\r\nCookie: {cookie}\r\nConnection: close\r\n"
    kind = f"Content-Type: application/json\r\nContent-Length: {len(data)}\r\n\r\n"
    writer.write(f"{head}{kind}".encode() + data)
    top, _, text = (await reader.read()).decode().partition("\r\n\r\n")
    writer.close()
    await writer.wait_closed()
    assert " 20" in top.split("\r\n")[0], top + text
    return top, text


def cookie_of(head: str) -> str:
    set_by = next(line for line in head.split("\r\n") if line.startswith("set-cookie"))
    return set_by.partition(": ")[2].partition(";")[0]


class Ended(AssertionError):
    """The server has said why it closes the connection."""


class Student:
    """One phone: its seat, its connection, what it has been told of itself, and when a place came."""

    def __init__(self, port: int, id: str, role: str = "student") -> None:
        self.port, self.id, self.role = port, id, role
        self.cookie = ""
        self.you: dict[str, Any] = {}
        self.public: dict[str, Any] = {}
        self.place: dict[str, Any] = {}
        self.lecture: dict[str, Any] = {}
        self.screen: dict[str, Any] = {}
        self.sheet: dict[str, Any] = {}
        self.places: dict[float, float] = {}
        self.answered: asyncio.Event = asyncio.Event()
        self.changed_room = asyncio.Event()
        self.answer: dict[str, Any] = {}

    async def join(self, code: str) -> None:
        head, _ = await http(self.port, "/api/join", {"code": code, "name": "Ada"})
        self.cookie = cookie_of(head)

    async def connect(self) -> None:
        from websockets.asyncio.client import connect

        url = f"ws://127.0.0.1:{self.port}/ws/classes/{self.id}"
        headers = {"Cookie": self.cookie}
        self.socket = await connect(url, compression=None, additional_headers=headers, open_timeout=PATIENCE)
        await self.socket.send(json.dumps({"type": "hello", "version": 1, "role": self.role}))
        self.hearing = asyncio.create_task(self.hear())

    async def hear(self) -> None:
        async for text in self.socket:
            message = json.loads(text)
            if message["type"] == "you":
                self.you = message
            elif message["type"] == "class":
                if self.public and message["room"] != self.public["room"]:
                    self.changed_room.set()
                self.public = message
            elif message["type"] == "lead":
                self.lecture = message["lecture"]
            elif message["type"] == "screen":
                self.screen = message
            elif message["type"] == "sheet":
                self.sheet = message
            elif message["type"] == "place":
                self.place = message
                self.places[message["time"]] = time.monotonic()
            elif message["type"] in ("ok", "refused"):
                self.answer = message
                self.answered.set()
            elif message["type"] == "error":
                raise Ended(text)

    async def ask(self, type: str, **fields: Any) -> dict[str, Any]:
        """What the server answers: `ok` or `refused`."""
        self.answered.clear()
        await self.socket.send(json.dumps({"type": type, "id": 1} | fields))
        await self.answered.wait()
        return self.answer

    async def say(self, **event: Any) -> None:
        answer = await self.ask("say", event=event)
        assert answer["type"] == "ok", answer

    async def leave(self) -> None:
        self.hearing.cancel()
        await self.socket.close()


async def held(
    port: int, id: str, code: str, cookie: str, count: int = STUDENTS, clicks: int = CLICKS
) -> dict[str, Any]:
    """What happened to a class of so many; seconds, and how many of each."""
    lead = Student(port, id, "lead")
    lead.cookie = cookie
    await lead.connect()
    class_ = [Student(port, id) for _ in range(count)]
    found: dict[str, Any] = {}

    async def enter(student: Student, at: float) -> None:
        await asyncio.sleep(max(0.0, at - time.monotonic()))
        await student.join(code)
        await student.connect()

    begun = time.monotonic()
    await asyncio.gather(*(enter(s, begun + 5 * n / STUDENTS) for n, s in enumerate(class_)))
    await until(lambda: lead.public.get("here") == count)
    found["joined"] = time.monotonic() - begun

    await lead.say(type="ask", kind="number", text="How many?")
    await until(lambda: all(s.public.get("question") for s in class_))
    begun = time.monotonic()
    await asyncio.gather(*(s.say(type="answer", question="q1", value=str(n)) for n, s in enumerate(class_)))
    found["answered"] = time.monotonic() - begun
    await until(lambda: lead.public["question"]["count"] == count)

    half = class_[::2]
    begun = time.monotonic()
    await asyncio.gather(*(s.leave() for s in half))
    for s in half:
        s.you = {}
    await asyncio.gather(*(s.connect() for s in half))
    await until(lambda: all(s.you for s in half))
    found["back"] = time.monotonic() - begun
    found["lost"] = sum((s.you["answer"] or {}).get("value") != str(n * 2) for n, s in enumerate(half))

    late = []
    for click in range(clicks):
        await asyncio.sleep(0.1)
        said = time.monotonic()
        place = {"branch": "b1", "seq": click, "time": float(click), "live": False, "services": ["raft"]}
        await lead.say(type="place", **place)
        await until(lambda at=float(click): all(at in s.places for s in class_))
        late += [s.places[float(click)] - said for s in class_]
    found["p99"] = p99(late)

    await lead.leave()
    await until(lambda: all(s.public["lead"] is False for s in class_))
    await asyncio.gather(*(s.say(type="hand", up=True) for s in class_))
    found["without"] = sum(s.public["ended"] for s in class_)
    await asyncio.gather(*(s.leave() for s in class_))
    return found


async def until(true: Any, seconds: float = PATIENCE) -> None:
    end = time.monotonic() + seconds
    while not true():
        assert time.monotonic() < end, "it never came true"
        await asyncio.sleep(0.002)


def p99(values: list[float]) -> float:
    return sorted(values)[int(len(values) * 0.99)]
