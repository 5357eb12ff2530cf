"""A class of five hundred: joining at once, answering at once, coming back at once, and how soon a student is
told what the lead did, and sees it, beside a bare socket's broadcast.

Server, peer and students are processes of their own on the loopback interface; the server keeps what it
acknowledges in a file.
"""

from __future__ import annotations

import asyncio
import contextlib
import itertools
import json
import statistics
import sys
import tempfile
import time
from contextlib import ExitStack
from http import HTTPStatus
from pathlib import Path
from typing import Any

from benchmarks import class_parts
from benchmarks.measure import Ratio
from tests.people.controls import DETAILS_ON
from tests.processes import port_of, process
from tests.teach.classes.crowd import CLICKS, STUDENTS, Student, a_server, held, open_class, p99, until

PHONES = 3
"""Students whose pages are in a real Chromium."""
KEYS = 100
"""That the lead presses there."""
BARE = (Path(__file__).parent / "bare.html").read_text(encoding="utf-8")


# --- the floor --------------------------------------------------------------------------------------------


async def peer() -> None:
    """Whatever one connection says, all are told: nothing else is done. `/page` is a page that shows it."""
    from websockets.asyncio.server import ServerConnection, broadcast, serve
    from websockets.exceptions import ConnectionClosed
    from websockets.http11 import Request, Response

    everybody: dict[ServerConnection, None] = {}

    async def handler(connection: ServerConnection) -> None:
        everybody[connection] = None
        with contextlib.suppress(ConnectionClosed):
            async for message in connection:
                broadcast(everybody, message)
        del everybody[connection]

    def page(connection: ServerConnection, request: Request) -> Response | None:
        if request.path != "/page":
            return None
        response = connection.respond(HTTPStatus.OK, BARE)
        del response.headers["Content-Type"]
        response.headers["Content-Type"] = "text/html"
        return response

    async with serve(handler, "127.0.0.1", 0, compression=None, process_request=page) as server:
        print(f":{next(iter(server.sockets)).getsockname()[1]}", flush=True)
        await asyncio.Event().wait()


# --- students ---------------------------------------------------------------------------------------------


async def sit(port: int, id: str, code: str, count: int) -> None:
    """They come, say so, and listen until they are told to go."""
    class_ = [Student(port, id) for _ in range(count)]
    for some in range(0, count, 25):
        await asyncio.gather(*(s.join(code) for s in class_[some : some + 25]))
        await asyncio.gather(*(s.connect() for s in class_[some : some + 25]))
    print("here", flush=True)
    await asyncio.Event().wait()


async def bare(port: int) -> float:
    """The same clicks through a server that does nothing but broadcast: p99 of a message of that size."""
    from websockets.asyncio.client import connect

    seen: list[float] = []
    sockets = [await connect(f"ws://127.0.0.1:{port}/", compression=None) for _ in range(STUDENTS)]

    async def hear(socket: Any) -> None:
        async for text in socket:
            json.loads(text)
            seen.append(time.monotonic())

    hearing = [asyncio.create_task(hear(socket)) for socket in sockets]
    text = json.dumps({"type": "place", "branch": "b1", "seq": 1, "time": 1.0}).ljust(180)
    late: list[float] = []
    for _ in range(CLICKS):
        await asyncio.sleep(0.1)
        seen.clear()
        said = time.monotonic()
        await sockets[0].send(text)
        await until(lambda: len(seen) == STUDENTS)
        late += [at - said for at in seen]
    for task in hearing:
        task.cancel()
    return p99(late)


# --- pictures ---------------------------------------------------------------------------------------------


async def listen(port: int, count: int) -> None:
    """So many who are told whatever anybody says to the peer, and read it."""
    from websockets.asyncio.client import connect

    async def hear(socket: Any) -> None:
        async for text in socket:
            json.loads(text)

    sockets = [await connect(f"ws://127.0.0.1:{port}/", compression=None) for _ in range(count)]
    print("here", flush=True)
    await asyncio.gather(*map(hear, sockets))


class Pages:
    """A lead in Chromium who goes back and forth event by event, and a few students, in Chromium, too."""

    def __init__(self, browser: Any, lead: str, phone: str, cookie: dict[str, str] | None = None) -> None:
        self.lead = self._page(browser, lead, (1440, 900), cookie)
        self.phones = [self._page(browser, phone, (390, 844)) for _ in range(PHONES)]
        self.event = 0
        self.told: list[float] = []
        self.shown: list[float] = []

    @staticmethod
    def _page(browser: Any, url: str, size: tuple[int, int], cookie: dict[str, str] | None = None) -> Any:
        view = {"width": size[0], "height": size[1]}
        context = browser.new_context(viewport=view, locale="en-GB", reduced_motion="reduce")
        context.add_cookies([cookie] if cookie else [])
        context.add_init_script(DETAILS_ON)  # whose caption names the event
        context.add_init_script(path=Path(__file__).parent / "pictures.js")
        page = context.new_page()
        page.goto(url)
        return page

    def ready(self) -> None:
        for page in self.phones:
            page.wait_for_function("() => seen.event > 100", timeout=60_000)

    def press(self, key: str) -> None:
        """Notes how long it is until each student's page is told of it, and until that is on the screen."""
        self.lead.keyboard.press(key)
        before, self.event = self.event, self.agreed()
        if self.event == before:
            return  # an event that explains nothing: the picture says the same
        pressed = self.lead.evaluate("seen.pressed")
        for seen in [phone.evaluate("seen") for phone in self.phones]:
            self.told.append((seen["told"] - pressed) / 1e3)
            self.shown.append((seen["shown"] - pressed) / 1e3)

    def agreed(self) -> int:
        """The event of which all of them speak: another than before, if one comes."""
        end = time.monotonic() + 5
        events = {0, self.event}
        while time.monotonic() < end and (len(events) > 1 or events == {self.event}):
            time.sleep(0.05)
            events = {page.evaluate("seen.event") for page in (self.lead, *self.phones)}
        assert len(events) == 1, "they do not follow"
        return events.pop()


def with_pictures() -> tuple[Pages, Pages]:
    """A class, and beside it pages that tell each other a number and show it: a key here, a key there."""
    from benchmarks.browser import chromium

    crowd = str(STUDENTS - PHONES)
    with ExitStack() as stack:
        folder = stack.enter_context(tempfile.TemporaryDirectory())
        _, port = stack.enter_context(a_server(Path(folder) / "db"))
        made, cookie = open_class(port)
        floor = port_of(stack.enter_context(process("benchmarks.classes", "peer")))
        sitting = ("sit", str(port), made["id"], made["code"], crowd)
        for words in (sitting, ("listen", str(floor), crowd)):
            child = stack.enter_context(process("benchmarks.classes", *words))
            assert child.stdout is not None
            assert child.stdout.readline() == "here\n"
        browser = stack.enter_context(chromium())
        url, (name, _, value) = f"http://127.0.0.1:{port}", cookie.partition("=")
        leads = {"name": name, "value": value, "url": url}
        ours = Pages(browser, f"{url}{made['url']}/lead", f"{url}/join?id={made['id']}", leads)
        for phone in ours.phones:
            phone.locator("#enter:enabled").click()
        page = f"http://127.0.0.1:{floor}/page"
        bare = Pages(browser, page, page)
        for pages in (ours, bare):
            pages.ready()
        ours.lead.keyboard.press(" ")
        ours.lead.wait_for_selector('[data-action="time.toggle"][data-icon="play"]')
        ours.lead.keyboard.press("ArrowLeft")  # at the present, the lead's caption names no event
        for pages in (ours, bare):
            pages.event = pages.agreed()
        there_and_back = itertools.cycle(["ArrowLeft"] * 8 + ["ArrowRight"] * 8)
        while len(ours.shown) < PHONES * KEYS:
            key = next(there_and_back)
            for pages in (ours, bare):
                time.sleep(0.1)
                pages.press(key)
        return ours, bare


def _both(pages: Pages) -> str:
    def of(seconds: list[float]) -> str:
        return f"median {statistics.median(seconds) * 1e3:.0f} ms, p99 {p99(seconds) * 1e3:.0f} ms"

    return f"{of(pages.shown)}; told of it, {of(pages.told)}"


# --- the report -------------------------------------------------------------------------------------------


def one_class() -> dict[str, Any]:
    with tempfile.TemporaryDirectory() as folder, a_server(Path(folder) / "db") as (_, port):
        made, cookie = open_class(port)
        words = ("benchmarks.classes", "held", str(port), made["id"], made["code"], cookie)
        with process(*words) as crowd:
            assert crowd.stdout is not None
            found: dict[str, Any] = json.loads(crowd.stdout.readline())
            return found


def the_floor() -> float:
    with (
        process("benchmarks.classes", "peer") as child,
        process("benchmarks.classes", "bare", str(port_of(child))) as crowd,
    ):
        assert crowd.stdout is not None
        return float(crowd.stdout.readline())


def report(rounds: int = 3) -> list[Ratio]:
    found, floors = [], []
    for _ in range(rounds):
        found.append(one_class())
        floors.append(the_floor())
    ours, bare = with_pictures()
    middle = {name: statistics.median(f[name] for f in found) for name in found[0]}
    floor = statistics.median(floors)
    lost = max(f["lost"] for f in found)
    kept = f"{middle['answered']:.2f} s until all were on the disk and acknowledged"
    back = f"{middle['back']:.2f} s until {STUDENTS // 2} were back"
    return [
        Ratio(f"answers lost of {STUDENTS}, half of whom came back", lost, 0, False, f"{kept}, {back}"),
        Ratio(f"seconds in which {STUDENTS} have joined, who came within 5", middle["joined"], None, False),
        Ratio("p99 from the lead's click to a student, ms", middle["p99"] * 1e3, None, False,
              f"a bare broadcast takes {floor * 1e3:.0f} ms"),
        Ratio("p99 from the lead's key to a picture, ms", p99(ours.shown) * 1e3, 150, False,
              f"{_both(ours)}; {PHONES} in Chromium of {STUDENTS}\n"
              f"            pages that only show a number: {_both(bare)}"),
        *class_parts.report(),
    ]  # fmt: skip


def main(role: str, *words: str) -> None:
    import uvloop

    if role == "peer":
        uvloop.run(peer())
    elif role == "sit":
        port, id, code, count = words
        uvloop.run(sit(int(port), id, code, int(count)))
    elif role == "listen":
        uvloop.run(listen(*map(int, words)))
    elif role == "bare":
        print(uvloop.run(bare(int(words[0]))), flush=True)
    else:
        port, id, code, cookie = words
        print(json.dumps(uvloop.run(held(int(port), id, code, cookie))), flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
