"""Who is served next, and that nothing goes on for somebody who has left."""

from __future__ import annotations

import asyncio
import gc
import json
import pickle
import subprocess
import sys
from collections.abc import AsyncIterator
from contextlib import closing
from http.client import HTTPConnection
from threading import Event

import pytest

from app.jobs.answers_kept import AnswersKept
from app.jobs.queue import LEAST, Piece, WorkQueue, thread_queue
from app.sim.errors import Refused
from tests.serving import PATIENCE, Served, wait_until
from tests.zookeeper.opened import until

pytestmark = pytest.mark.anyio


class SlowWorker:
    """Computes nothing until the test says so, and remembers in which order it was asked."""

    def __init__(self, asked: list[str]) -> None:
        self.asked = asked
        self.gate = Event()
        self.killed = self.ended = False

    def prepare(self) -> None:
        self.killed = False
        self.gate.clear()

    def compute(self, packed: bytes) -> bytes:
        _, (text, *_) = pickle.loads(packed)
        self.asked.append(text)
        assert self.gate.wait(PATIENCE)
        if self.killed:
            raise Refused("too-much-work")
        return bytes(text, "ascii")

    def kill(self) -> None:
        self.killed = True
        self.gate.set()

    def end(self) -> None:
        self.ended = True


class Queue:
    """A queue whose processes wait for the test."""

    def __init__(self, processes: int, is_lasting: bool = False) -> None:
        self.asked: list[str] = []
        self.workers = [SlowWorker(self.asked) for _ in range(processes)]
        self.real = WorkQueue(self.workers, is_lasting)

    def add(self, text: str, address: str = "one", for_class: bool = False, size: int = 0) -> Piece:
        asked = pickle.dumps((len, (text, bytes(size))))
        return self.real.add(asked, asked, address, for_class)

    async def answer(self, text: str) -> None:
        """Let the process that computes this come to its end."""
        await until(lambda: text in self.asked)
        piece = next(p for p in self.real._pieces.values() if text.encode() in p.work)  # type: ignore[operator]
        piece.worker.gate.set()  # type: ignore[union-attr]
        await piece.answer


@pytest.fixture
def _no_worker_process():
    """These tests use real processes."""


@pytest.fixture
async def queue() -> AsyncIterator[Queue]:
    made = Queue(2)
    yield made
    made.real.close()


async def test_the_same_question_is_computed_once(queue: Queue) -> None:
    first, second = queue.add("a"), queue.add("a", "another")
    assert first is second
    await queue.answer("a")
    assert await queue.add("a").answer == b"a"
    assert queue.asked == ["a"]


def test_kept_answers_have_a_size_in_bytes() -> None:
    kept = AnswersKept[str](40)
    for n in range(30):
        kept.keep(n, f"no{n:02}", 4)
        kept.get(25)
    kept.keep("long", "too long to keep", 16)
    assert (len(kept), kept.bytes) == (10, 40)
    assert (kept.get(0), kept.get("long"), kept.get(25), kept.get(29)) == (None, None, "no25", "no29")


async def test_a_queue_keeps_so_many_bytes_of_answers(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("app.jobs.queue.KEPT_BYTES", 40)
    queue = Queue(2)
    for n in range(12):
        queue.add(f"no{n:02}")
        await queue.answer(f"no{n:02}")
    queue.real.close()
    assert queue.real._answers.bytes == 40


async def test_an_address_has_one_process_and_each_has_its_turn() -> None:
    queue = Queue(3)
    for n in range(4):
        queue.add(f"greedy {n}", "greedy")
    await until(lambda: queue.asked == ["greedy 0"])
    queue.add("small", "other")
    await until(lambda: queue.asked == ["greedy 0", "small"])
    queue.add("late", "third")
    await queue.answer("greedy 0")
    await until(lambda: len(queue.asked) == 3)
    assert queue.asked[2] == "late", "who had no turn yet comes first"
    await queue.answer("small")
    await until(lambda: queue.asked[3:] == ["greedy 1"])
    queue.real.close()


async def test_classes_come_first_and_have_a_process_of_their_own(queue: Queue) -> None:
    queue.add("upload", "a")
    queue.add("search", "b")
    queue.add("verdict", "a", for_class=True)
    await until(lambda: queue.asked == ["upload", "verdict"])
    queue.add("second verdict", "a", for_class=True)
    await queue.answer("upload")
    await until(lambda: queue.asked == ["upload", "verdict", "second verdict"])


async def test_nothing_goes_on_for_somebody_who_has_left(queue: Queue) -> None:
    running, waiting = queue.add("running"), queue.add("waiting")
    queue.add("running", "another")
    await until(lambda: queue.asked == ["running"])
    queue.real.leave(waiting)
    queue.real.leave(running)
    assert not queue.workers[1].killed, "somebody else still waits for it"
    queue.real.leave(running)
    assert queue.workers[1].killed
    queue.add("next")
    await until(lambda: queue.asked == ["running", "next"])


async def test_a_full_queue_refuses_whoever_waits_for_most(
    queue: Queue, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("app.jobs.queue.MOST_WAITING", 5 * LEAST)
    queue.add("running", "greedy")
    greedy = [queue.add(f"greedy {n}", "greedy") for n in range(5)]
    with pytest.raises(Refused, match="Try again in a moment"):
        queue.add("one more", "greedy")
    queue.add("small", "other")
    with pytest.raises(Refused, match="Try again in a moment"):
        await greedy[-1].answer
    assert not greedy[0].answer.done()
    with pytest.raises(Refused, match="Try again in a moment"):
        queue.add("as long as many", "another", size=5 * LEAST)


async def test_an_idle_process_ends(queue: Queue, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("app.jobs.queue.PATIENCE", 0.01)
    queue.add("a")
    await queue.answer("a")
    await until(lambda: queue.workers[1].ended)


def run_one_iteration(loop: asyncio.AbstractEventLoop) -> None:
    loop.call_soon(loop.stop)
    loop.run_forever()


@pytest.mark.parametrize("has_left", [False, True], ids=["awaited", "abandoned"])
@pytest.mark.parametrize("iterations", [0, 1, 2])
def test_work_that_closing_kills_is_not_logged_as_an_error(iterations: int, has_left: bool) -> None:
    """The event loop may end at any point between a worker's failure and the callback that takes it."""
    logged = []

    async def add_and_close() -> None:
        queue = Queue(1)
        piece = queue.add("running")
        wait_until(lambda: queue.asked == ["running"])
        if has_left:
            queue.real.leave(piece)
        queue.real.close()
        queue.real._threads.shutdown(wait=True)

    with closing(asyncio.new_event_loop()) as loop:
        loop.set_exception_handler(lambda _, context: logged.append(context["message"]))
        task = loop.create_task(add_and_close())
        for _ in range(1 + iterations):
            run_one_iteration(loop)
        task.result()
    gc.collect()
    assert logged == []


SEARCH = {"what": "non-linearizable", "nodes": 9, "n": 9, "w": 1, "r": 9}


async def test_the_process_that_draws_stays_and_finishes_what_it_has_begun(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr("app.jobs.queue.PATIENCE", 0.01)
    queue = Queue(1, is_lasting=True)
    drawn, waiting = queue.add("drawn"), queue.add("waiting")
    await until(lambda: queue.asked == ["drawn"])
    queue.real.leave(waiting)
    queue.real.leave(drawn)
    await queue.answer("drawn")
    assert await queue.add("drawn", "another").answer == b"drawn"
    await asyncio.sleep(0.05)
    (worker,) = queue.workers
    assert (queue.asked, worker.killed, worker.ended) == (["drawn"], False, False)
    monkeypatch.setattr("app.jobs.queue.LONG_PATIENCE", 0.01)
    queue.add("last")
    await queue.answer("last")
    await until(lambda: worker.ended)
    queue.real.close()
    assert worker.ended


PICTURES = (
    ("/lessons/raft-election", '<g class="node up'),
    ("/embed/?lesson=raft-election", '<g class="node up'),
    ("/embed/picture.svg?scenario=30-partition", "<svg"),
    ("/api/protocols/paxos/map", "situations"),
    ("/api/rooms/live/branches/b1/spacetime.svg", "<svg"),
    ("/live", '<g class="node up'),
)


@pytest.mark.ci
def test_no_picture_is_drawn_in_the_server(served: Served, monkeypatch: pytest.MonkeyPatch) -> None:
    """Else the rooms wait for it."""

    def draw_here(*_: object) -> None:
        raise AssertionError("drawn in the server")

    for name in (
        "app.pictures.picture._function",
        "app.web.branches.spacetime_svg",
        "app.check.web.maps.map_of",
    ):
        monkeypatch.setattr(name, draw_here)
    for path, part in PICTURES:
        wait_until(lambda path=path, part=part: part in served.http.get(path).text)  # type: ignore[misc]


LONG = {"config": {"script": [{"at": "0ms", "do": ["load c1 20ms"]}]}, "seq": 900_000, "time": 0}


def ask_and_leave(served: Served, path: str, body: object, queue: WorkQueue) -> None:
    """Send a request, and hang up as soon as its work is in the queue."""
    with closing(HTTPConnection(served.address.removeprefix("http://"), timeout=PATIENCE)) as visitor:
        visitor.request("POST", path, json.dumps(body), {"Content-Type": "application/json"})
        wait_until(lambda: bool(queue._pieces))


def test_a_journal_is_replayed_no_further_when_its_visitor_leaves(served: Served) -> None:
    queue = served.work(queue_of_thread())
    ask_and_leave(served, "/api/rooms", {"journal": LONG | {"commands": []}}, queue)
    wait_until(lambda: not queue._pieces and queue._idle_workers == queue._workers)


async def queue_of_thread() -> WorkQueue:
    return thread_queue()


def test_a_search_ends_when_its_visitor_leaves(served: Served) -> None:
    queue: WorkQueue = served.state.work
    ask_and_leave(served, "/api/quorum/find", SEARCH, queue)
    wait_until(lambda: not queue._pieces and len(queue._idle_workers) == len(queue._workers))


@pytest.mark.skipif(sys.platform != "linux", reason="other systems may refuse the memory limit")
def test_memory_is_limited_also_where_the_system_refuses_the_limit_of_time() -> None:
    script = (
        "import resource as r, app.jobs.process as a; r.setrlimit(r.RLIMIT_CPU, (600, 600)); a._limit(900);"
        "assert r.getrlimit(r.RLIMIT_AS)[0] == a.BYTES"
    )
    subprocess.run([sys.executable, "-c", script], check=True)
