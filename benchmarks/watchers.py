"""The server's share of a core while 200 visitors only watch their own copies of the live room.

One page in Chromium presses *Start over*, and then nothing. What it sends is recorded, and each visitor sends
the same at the same pace. So the figure follows the page's code.
"""

from __future__ import annotations

import asyncio
import json
import time
from collections import Counter
from dataclasses import dataclass, field
from secrets import token_hex
from typing import Any, NamedTuple

import msgspec
import psutil
from playwright.sync_api import WebSocket
from websockets.asyncio.client import ClientConnection, connect

from benchmarks.browser import chromium
from benchmarks.lab import ONE_ADDRESS, PRESS_SECONDS, VISITORS, processor_seconds, server
from benchmarks.measure import Ratio
from tests.serving import PATIENCE

ONLY_BY_NAME = True
GOAL = 0.1
SETTLE_SECONDS, MEASURED_SECONDS = 5.0, 40.0
"""The wait after the last visitor has gone on with its copy, and the length of the measurement."""
STAY_SECONDS = PRESS_SECONDS + SETTLE_SECONDS + MEASURED_SECONDS
ARRIVAL_STRETCH = 4
"""The factor by which arrivals are spread beyond `PRESS_SECONDS`, because *Start over* is costly."""
ANSWERS = (b'{"type":"ok"', b'{"type":"refused"')


class Sent(NamedTuple):
    seconds: float
    """Since the page has connected."""
    answers: int
    """How many it had by then."""
    text: str


@dataclass
class Recording:
    """What a page has sent, and the answers by their ids."""

    sent: list[Sent] = field(default_factory=list)
    answers: dict[str, dict[str, Any]] = field(default_factory=dict)

    def listen(self, socket: WebSocket) -> None:
        began = time.monotonic()

        def note(text: str | bytes) -> None:
            self.sent.append(Sent(time.monotonic() - began, len(self.answers), str(text)))

        socket.on("framesent", note)
        socket.on("framereceived", self._note_answer)

    def _note_answer(self, text: str | bytes) -> None:
        if (message := json.loads(text))["type"] in ("ok", "refused"):
            self.answers[message["id"]] = message


def record(port: int) -> Recording:
    recording = Recording()
    with chromium() as browser:
        other, page = browser.new_page(), browser.new_page(viewport={"width": 1366, "height": 640})
        page.on("websocket", recording.listen)
        for it in (other, page):  # somebody who is alone may start the room itself over
            it.set_default_timeout(1000 * PATIENCE)
            it.goto(f"http://127.0.0.1:{port}/live?show=raft")
            it.wait_for_selector(".ready .node")
        page.click(".start-over")
        page.wait_for_selector(".own-copy")
        other.close()
        page.wait_for_timeout(1000 * STAY_SECONDS)
    return recording


@dataclass
class Visitor:
    """Repeats a recording, with secrets and branches of its own."""

    recording: Recording
    all_have_copies: asyncio.Barrier
    delay: float
    own_names: dict[str, str] = field(default_factory=dict)
    refusals: list[str] = field(default_factory=list)
    answers: asyncio.Queue[dict[str, Any]] = field(default_factory=asyncio.Queue)

    async def watch(self, port: int) -> None:
        await asyncio.sleep(ARRIVAL_STRETCH * self.delay)
        hello = json.loads(self.recording.sent[0].text)
        self.own_names = {hello[key]: token_hex(len(hello[key]) // 2) for key in ("page", "tab")}
        address = f"ws://127.0.0.1:{port}/ws/rooms/live"
        async with connect(
            address, max_size=None, ping_interval=None, open_timeout=PATIENCE, additional_headers=ONE_ADDRESS
        ) as socket:
            await asyncio.gather(self._send(socket), self._read(socket))

    async def _send(self, socket: ClientConnection) -> None:
        """Once it has its copy, it waits for the others, so that a busy machine measures no arrivals."""
        began, compared = time.monotonic(), 0
        for seconds, answers, text in self.recording.sent:
            for _ in range(compared, answers):
                if self._compare(await self.answers.get()):
                    await self.all_have_copies.wait()
                    began = time.monotonic() + self.delay - seconds
            compared = answers
            await asyncio.sleep(began + seconds - time.monotonic())
            for recorded, own in self.own_names.items():
                text = text.replace(f'"{recorded}"', f'"{own}"')
            await socket.send(text)
        while True:
            self._compare(await self.answers.get())

    async def _read(self, socket: ClientConnection) -> None:
        while True:
            if (text := await socket.recv(decode=False)).startswith(ANSWERS):
                self.answers.put_nowait(msgspec.json.decode(text))

    def _compare(self, answer: dict[str, Any]) -> bool:
        """Return whether this answer has brought the copy."""
        recorded = self.recording.answers.get(answer["id"], answer)
        if answer["type"] != recorded["type"]:
            self.refusals.append(answer.get("code", "accepted"))
        elif answer.get("branch") != recorded.get("branch") and recorded["branch"] not in self.own_names:
            self.own_names[recorded["branch"]] = answer["branch"]
            return True
        return False


async def measure(port: int, running: psutil.Process, visitors: list[Visitor]) -> float:
    async with asyncio.TaskGroup() as group:
        tasks = [group.create_task(it.watch(port)) for it in visitors]
        await asyncio.wait_for(visitors[0].all_have_copies.wait(), 3 * PATIENCE)
        await asyncio.sleep(PRESS_SECONDS + SETTLE_SECONDS)
        began, computed = time.monotonic(), processor_seconds(running)
        await asyncio.sleep(MEASURED_SECONDS)
        share = (processor_seconds(running) - computed) / (time.monotonic() - began)
        for task in tasks:
            task.cancel()
    return share


def report() -> list[Ratio]:
    with server(max_copies=str(VISITORS + 1)) as (port, running):
        recording = record(port)
        barrier = asyncio.Barrier(VISITORS + 1)
        visitors = [Visitor(recording, barrier, PRESS_SECONDS * n / VISITORS) for n in range(VISITORS)]
        share = asyncio.run(measure(port, running, visitors))
    refusals = [code for it in visitors for code in it.refusals]
    kinds = Counter(json.loads(it.text)["type"] for it in recording.sent)
    detail = "a page sends " + ", ".join(f"{count} {kind}" for kind, count in kinds.items())
    return [
        Ratio("answers unlike those to the real page", len(refusals), 0, False, " ".join({*refusals})),
        Ratio("the server's share of a core while they watch", share, GOAL, False, detail),
    ]
