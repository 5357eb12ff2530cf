"""A class of 45 minutes from its first question to its sheets: a lead, a wall and two phones in Chromium, and
hundreds of students who answer, predict, play nodes and solve a challenge. In between the server is killed, a
phone sleeps, and the lead's page is loaded again.

What was acknowledged must be in `answers.csv` and `students.csv`. Where a machine has too few processors for
five hundred beside four browsers, `python -m tests.teach.classes.whole_plan 100` holds it with as many as
it says. test_whole_plan.py holds the same class with few students and no browser.
"""

from __future__ import annotations

import asyncio
import csv
import io
import json
import random
import sys
import tempfile
import time
from collections.abc import Awaitable, Callable
from contextlib import ExitStack, suppress
from pathlib import Path
from typing import Any

from tests.browser.conftest import FLAGS
from tests.browser.sizes import PHONE
from tests.find_chromium import find
from tests.serving import PATIENCE
from tests.teach.classes.crowd import STUDENTS, Ended, Student, a_server, cookie_of, http

PLAN = Path(__file__).parents[3] / "app" / "teach" / "classes" / "ready" / "3-agreeing-with-raft.json"
CHALLENGE = ("raft-election", "majority")
TEAMS = ("n2", "n3")


class Phone(Student):
    """It comes back when the line breaks, and says again what was not acknowledged."""

    def __init__(self, port: int, id: str, role: str = "student") -> None:
        super().__init__(port, id, role)
        self.said: dict[str, str] = {}
        """What was acknowledged: its last answer to each question."""

    async def hear(self) -> None:
        from websockets.exceptions import ConnectionClosed

        try:
            await super().hear()
        except ConnectionClosed:
            pass
        except Ended as ended:
            if '"no-hello"' not in str(ended):  # too late among hundreds: a page tries again, too
                raise

    async def back(self) -> None:
        from websockets.exceptions import WebSocketException

        while True:
            self.you = self.public = {}
            with suppress(OSError, WebSocketException, TimeoutError):
                await self.connect()
                while not self.hearing.done():
                    if self.public and (self.you or self.role != "student"):
                        return
                    await asyncio.sleep(0.01)
            await asyncio.sleep(random.uniform(0.1, 0.5))

    async def ask(self, type: str, **fields: Any) -> dict[str, Any]:
        from websockets.exceptions import ConnectionClosed

        while True:
            with suppress(ConnectionClosed):
                answer = asyncio.ensure_future(super().ask(type, **fields))
                await asyncio.wait({answer, self.hearing}, return_when=asyncio.FIRST_COMPLETED)
                if answer.done():
                    return answer.result()
                answer.cancel()
            await self.back()

    async def answers(self, question: str, value: str) -> None:
        await self.say(type="answer", question=question, value=value)
        self.said[question] = value


class Lead(Phone):
    def __init__(self, port: int, id: str) -> None:
        super().__init__(port, id, "lead")

    async def next(self) -> None:
        """The clicker's key."""
        await until(lambda: self.lecture)
        await asyncio.sleep(0.06)  # the server accepts 20 messages a second
        turn = self.lecture["turn"]
        answer = await self.ask("press", way="next", turn=turn)
        assert answer["type"] == "ok", answer
        await until(lambda: self.lecture["turn"] != turn)


class Room(Phone):
    """The room's own socket, of somebody who sits in the class."""

    async def connect(self) -> None:
        from websockets.asyncio.client import connect

        url = f"ws://127.0.0.1:{self.port}/ws/rooms/{self.id}?as={self.role}"
        headers = {"Cookie": self.cookie}
        self.socket = await connect(
            url, compression=None, additional_headers=headers, max_size=None, open_timeout=PATIENCE
        )
        await self.socket.send(json.dumps({"type": "hello", "version": 1}))
        self.public = json.loads(await self.socket.recv())
        self.hearing = asyncio.create_task(self.hear())

    async def does(self, *commands: str) -> None:
        for text in commands:
            answer = await self.ask("command", text=text)
            assert answer["type"] == "ok", (text, answer)


class Pages:
    """The lead's own page, the wall and two phones, in Chromium."""

    def __init__(self, lead: Lead) -> None:
        self.member = lead
        self.url = f"http://127.0.0.1:{lead.port}"
        self.answered = 0

    async def open(self, browser: Any) -> None:
        name, _, value = self.member.cookie.partition("=")
        cookie = {"name": name, "value": value, "url": self.url}
        here = f"/class/{self.member.id}"
        self.lead = await self._page(browser, f"{here}/lead", (1440, 900), cookie)
        self.wall = await self._page(browser, f"{here}/projector", (1440, 900))
        self.phones = [await self._page(browser, f"/join?id={self.member.id}", PHONE) for _ in range(2)]
        for phone in self.phones:
            await phone.locator("#name").fill("In Chromium")
            await phone.locator("#enter:enabled").click()
        await self.ready()

    async def _page(self, browser: Any, path: str, size: tuple[int, int], *cookies: dict[str, str]) -> Any:
        view = {"width": size[0], "height": size[1]}
        context = await browser.new_context(viewport=view, locale="en-GB", reduced_motion="reduce")
        await context.add_cookies(cookies)
        page = await context.new_page()
        page.set_default_timeout(300_000)
        await page.goto(self.url + path)
        return page

    async def ready(self) -> None:
        for page in (self.lead, self.wall, *self.phones):
            await page.locator(".ready .node").first.wait_for()

    async def next(self) -> None:
        """One key of the lead's, once the page can do something with it: in each room it is loaded anew."""
        before = self.member.lecture["turn"]
        here = f"body[data-room='{self.member.public['room']}']"
        while self.member.lecture["turn"] == before:
            await self.lead.locator(f"{here} .k-next button").wait_for(state="attached")
            await self.lead.keyboard.press("x")
            with suppress(AssertionError):
                await until(lambda: self.member.lecture["turn"] != before, 60)

    async def answer(self) -> None:
        asked = self.member.public["question"]
        for phone in self.phones:
            await phone.locator(".k-question", has_text=asked["text"]).wait_for()
            if asked["kind"] in ("text", "number"):
                await phone.locator("input[name=value]").fill("3")
                await phone.locator(".k-asked form button").click()
            else:
                await phone.locator(".k-way").first.click()
            await phone.locator(".k-own").wait_for()
        self.answered += len(self.phones)


async def until(true: Callable[[], Any], seconds: float = 300.0) -> None:
    end = time.monotonic() + seconds
    while not true():
        assert time.monotonic() < end, "it never came true"
        await asyncio.sleep(0.02)


class WholeClass:
    def __init__(self, servers: ExitStack, file: Path, count: int) -> None:
        self.servers, self.file = servers, file
        self.server, self.port = servers.enter_context(a_server(file))
        self.count = count
        self.solvers: list[Phone] = []
        self.asleep: list[Phone] = []
        self.pages: Pages | None = None
        self.found: dict[str, Any] = {}

    async def open(self) -> None:
        plan = json.loads(PLAN.read_text(encoding="utf-8"))
        plan["parts"] = [it | {"hide": []} if "hide" in it else it for it in plan["parts"]]
        head, text = await http(self.port, "/api/classes", {"plan": plan})
        self.made = json.loads(text)
        self.lead = Lead(self.port, self.made["id"])
        self.lead.cookie = cookie_of(head)
        await self.lead.back()
        self.students = [Phone(self.port, self.made["id"]) for _ in range(self.count)]
        for some in range(0, self.count, 50):
            await self.all(lambda s: s.join(self.made["code"]), self.students[some : some + 50])
            await self.all(lambda s: s.back(), self.students[some : some + 50])

    async def all(self, do: Callable[[Phone], Awaitable[Any]], students: list[Phone] | None = None) -> None:
        await asyncio.gather(*(do(s) for s in (self.students if students is None else students)))

    def room(self, who: Phone) -> Room:
        room = Room(self.port, self.lead.public["room"], who.role)
        room.cookie = who.cookie
        return room

    # -- what happens in it --------------------------------------------------------------------------------

    async def answered(self) -> None:
        """By everybody, each in a way of its own."""
        asked = self.lead.public["question"]
        values = {
            "choices": [str(n) for n in range(len(asked["choices"]))],
            "node": self.lead.public["nodes"],
            "text": ["a split brain", "lost writes"],
            "number": ["2", "3"],
        }[asked["kind"]]
        awake = [s for s in self.students if s not in self.asleep]
        await self.all(lambda s: s.answers(asked["id"], values[int(s.you["id"][1:]) % len(values)]), awake)

    async def killed(self) -> None:
        """While they answer."""
        answering = asyncio.ensure_future(self.answered())
        question = self.lead.public["question"]["id"]
        await until(
            lambda: 2 * sum(question in s.said for s in self.students) >= self.count or answering.done()
        )
        self.server.kill()
        self.server.wait(PATIENCE)
        await asyncio.wait({s.hearing for s in (self.lead, *self.students)})
        self.server, _ = self.servers.enter_context(a_server(self.file, self.port))
        await answering
        await self.all(Phone.back, [s for s in (self.lead, *self.students) if s.hearing.done()])
        await until(lambda: self.lead.public["here"] >= self.count)

    async def solved(self) -> None:
        """The lesson's last step is a challenge: some bring it about, each in a branch of its own."""
        step = CHALLENGE[1]
        self.solvers = self.students[:: max(2, self.count // 20)]

        async def solve(student: Phone) -> None:
            room = self.room(student)
            await room.connect()
            branch = (await room.ask("fork"))["branch"]
            await room.does("crash n1", "crash n2", "set speed max")
            await room.ask("transport", action="play")
            path, reached = f"/api/classes/{self.made['id']}/steps/{step}/verdict", False
            while not reached:
                _, text = await http(self.port, path, {"branch": branch}, student.cookie)
                reached = json.loads(text)["reached"]
            await room.leave()

        await self.all(solve, self.solvers)
        await until(lambda: self.lead.public["solved"].get(step) == len(self.solvers))

    async def played(self) -> None:
        """Most are the teams of two nodes; whoever is left predicts them."""
        await self.lead.say(type="play", on=True, teams=True)
        teams = [self.students[n::3] for n in range(2)]
        for node, team in zip(TEAMS, teams, strict=True):
            await self.all(lambda s, node=node: s.say(type="claim", node=node), team)  # type: ignore[misc]
        room = self.room(self.lead)
        await room.connect()
        await room.does("set speed 1/50", "restart n5", "crash leader")
        await room.ask("transport", action="play")
        waiting: list[dict[str, Any]] = []
        while not waiting:
            await asyncio.sleep(0.2)
            seen = self.room(self.lead)
            await seen.connect()
            await seen.leave()
            messages = seen.public["view"]["messages"].values()
            waiting = [m for m in messages if m["held"] and m["dst"] in TEAMS]
        await room.does("set speed 1/1000")
        asked = waiting[0]
        others = [s for s in self.students if not s.you["node"]]
        await self.all(lambda s: s.ask("act", message=asked["id"], way="grant"), others)
        await self.all(
            lambda s: s.ask("act", message=asked["id"], way="grant"), teams[TEAMS.index(asked["dst"])]
        )
        await until(lambda: all(s.you["predicted"] == 1 for s in others))
        self.found["predicted"] = len(others)
        await self.lead.say(type="play", on=False)
        await room.leave()

    async def asks_its_own(self) -> None:
        await self.lead.say(type="ask", kind="number", text="How many must agree?", truth="3")
        await until(lambda: self.lead.public["question"])
        await self.answered()
        await self.lead.say(type="reveal")
        await self.lead.say(type="dismiss")

    async def writes(self) -> None:
        await self.students[1].say(type="write", text="Why a majority?")
        await self.lead.say(type="release", written=[1])
        await self.all(lambda s: s.say(type="vote", written=1, on=True))

    # -- from beginning to end ------------------------------------------------------------------------------

    async def held(self) -> None:
        next = self.pages.next if self.pages else self.lead.next
        lead, last = self.lead, self.lead.public["plan"]["of"] - 1
        asked: set[str] = set()
        while lead.public["plan"]["at"] < last:
            part = lead.public["plan"]["at"]
            await next()
            question = lead.public["question"]
            if question and question["phase"] == "open" and question["id"] not in asked:
                asked.add(question["id"])
                await (self.killed() if len(asked) == 2 else self.answered())
                if self.pages:
                    await self.pages.answer()
                if len(asked) == 3:
                    await self.falls_asleep(self.students[-1])
            elif lead.screen["kind"] == "challenge" and not self.solvers:
                await self.solved()
            if lead.public["plan"]["at"] != part:
                await self.all(Phone.back, self.asleep)
                self.asleep = []
                if lead.public["plan"]["kind"] == "explore":
                    await self.break_()
        await self.writes()
        await lead.say(type="end")

    async def falls_asleep(self, student: Phone) -> None:
        """Its connection is gone, and it misses questions."""
        await student.leave()
        self.asleep = [student]

    async def break_(self) -> None:
        await self.asks_its_own()
        await self.played()
        await self.lead.leave()
        await self.lead.back()
        if self.pages:
            await self.pages.lead.reload()
            await self.pages.ready()

    async def sheets(self) -> None:
        """How much of what was acknowledged is missing there."""
        base = f"/api/classes/{self.made['id']}"
        sheets = [
            await http(self.port, f"{base}/{name}.csv?lang=en", None, self.lead.cookie)
            for name in ("answers", "students")
        ]
        answers, students = (list(csv.DictReader(io.StringIO(text.lstrip("\ufeff")))) for _, text in sheets)
        kept = {(row["person"], row["question"]): row["answer"] for row in answers if row["what"] == "answer"}
        _, exported = await http(self.port, f"{base}/answers.json", None, self.lead.cookie)
        words = {
            q["id"]: {str(index): it for index, it in enumerate(q["choices"]) if q["kind"] == "choices"}
            | q["messages"]
            for q in json.loads(exported)["questions"]
        }
        said = {(s.you["id"], q): words[q].get(it, it) for s in self.students for q, it in s.said.items()}
        rows = {row["person"]: row for row in students}
        self.found |= {
            "answers": len(said),
            "lost": sum(kept.get(key) != value for key, value in said.items()),
            "students": sum(bool(rows[s.you["id"]]["left"]) for s in self.students),
            "solved": sum("/".join(CHALLENGE) in rows[s.you["id"]]["challenge met"] for s in self.solvers),
            "solvers": len(self.solvers),
            "foreseen": sum(int(row["predicted right"]) for row in students),
            "written": sum(row["what"] == "written" for row in answers),
        }
        if self.pages:
            seen = sum(int(row["questions answered"]) for row in students if row["name"] == "In Chromium")
            self.found["lost"] += self.pages.answered - seen


async def whole(file: Path, count: int, browser: Any = None) -> dict[str, Any]:
    """What became of a class of so many."""
    with ExitStack() as servers:
        taught = WholeClass(servers, file, count)
        await taught.open()
        if browser:
            taught.pages = Pages(taught.lead)
            await taught.pages.open(browser)
        await taught.held()
        await taught.sheets()
        return taught.found


async def with_browsers(count: int = STUDENTS) -> dict[str, Any]:
    from playwright.async_api import async_playwright

    with tempfile.TemporaryDirectory() as folder:
        async with async_playwright() as playwright:
            browser = await playwright.chromium.launch(executable_path=find(), args=list(FLAGS))
            found = await whole(Path(folder) / "db", count, browser)
            await browser.close()
            return found


if __name__ == "__main__":
    found = asyncio.run(with_browsers(*map(int, sys.argv[1:])))
    print(", ".join(f"{name} {value}" for name, value in found.items()))
    sys.exit(found["lost"] > 0)
