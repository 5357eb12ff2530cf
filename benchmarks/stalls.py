"""How long one room with a long past keeps all others waiting: the longest block of the server's event loop,
in processor time, during 20,000 writes and during each thing that somebody can ask for afterwards.

`python -m benchmarks.stalls [--writes N] [WORKLOAD…]`. Each write to ZooKeeper makes a new znode; those to
the other services go to 1,000 keys. The second figure also counts other threads, which may hold the
interpreter's lock. A busy machine inflates it, because they also run while the loop waits for a core.
"""

from __future__ import annotations

import argparse
import asyncio
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from itertools import batched
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import httpx
from kazoo.client import KazooClient

from app.rooms.room import Room
from app.sim.grammar import parse
from benchmarks.measure import Ratio
from tests.serving import LIVE_TOKEN, Member, Served, serving

ONLY_BY_NAME = True
GOAL_MS = 150
WRITES = 20_000
WRITES_AT_ONCE = 20
LISTED = 12
KEYS = 1_000
VALUE = "v" * 40
WORKLOADS = ("zookeeper", "raft", "multi-paxos", "quorum")
ROUTES = (
    "history?seq={middle}", "marks?service=true", "excerpt?service=quorum", "links", "trace.json", "journal",
    "journal?link=true", "spacetime.svg", "linearizability", "costs", "znodes?path=/many",
    "znodes?path=/many&seq={middle}&beside=n2", "znodes/search?text=none", "znodes/export?path=/many/0",
    "znodes/sessions", "znodes/outline", "znodes/outline?seq={middle}", "znodes/completion?line=ls /many/0/",
)  # fmt: skip


class Blocks:
    """The longest block of the event loop during each of several activities."""

    def __init__(self) -> None:
        self.longest_ms: dict[str, float] = {}
        self.with_threads_ms: dict[str, float] = {}
        self.activity = ""

    async def watch(self) -> None:
        while True:
            own, everybody, activity = time.thread_time(), time.process_time(), self.activity
            await asyncio.sleep(0.001)
            if activity := activity or self.activity:
                for longest, seconds in (
                    (self.longest_ms, time.thread_time() - own),
                    (self.with_threads_ms, time.process_time() - everybody),
                ):
                    longest[activity] = max(seconds * 1000, longest.get(activity, 0.0))

    @contextmanager
    def during(self, activity: str) -> Iterator[None]:
        self.activity = activity
        yield
        time.sleep(0.2)  # for what the server does after its answer
        self.activity = ""
        time.sleep(0.02)


def write_znodes(served: Served, count: int) -> None:
    """Create znodes with a real client, in three folders, so that one of them can be exported."""
    client = KazooClient("{}:{}".format(*served.zookeeper["n1"]), timeout=40)
    client.start(timeout=60)
    for folder in range(3):
        client.ensure_path(f"/many/{folder}")
    for numbers in batched(range(count), WRITES_AT_ONCE, strict=False):
        for answer in [client.create_async(f"/many/{n % 3}/{n}", VALUE.encode()) for n in numbers]:
            answer.get(timeout=120)
    client.stop()
    client.close()


def write_keys(served: Served, service: str, count: int) -> None:
    async def write(room: Room) -> None:
        clients = [f"w{number}" for number in range(WRITES_AT_ONCE)]
        for client in clients:
            room.external_command(parse(f"join {client} on {service}"))
        for numbers in batched(range(count), WRITES_AT_ONCE, strict=False):
            for client, number in zip(clients, numbers, strict=False):
                room.external_command(parse(f"request {client} put k{number % KEYS} {VALUE} on {service}"))
            for _ in range(5):
                room.clock.run_to(room.tree.current, room.tree.current.timeline.time + 30_000, 500)
                await asyncio.sleep(0.002)

    assert served._loop is not None
    asyncio.run_coroutine_threadsafe(write(served.hub.get("live")), served._loop).result()


def past_moment(served: Served) -> dict[str, Any]:
    branch = served.hub.get("live").tree.current
    line = branch.timeline
    return {"branch": branch.id, "seq": (line.oldest_event + line.head) // 2, "time": 0}


def read_everything(served: Served, blocks: Blocks) -> None:
    moment = past_moment(served)
    with blocks.during("the room's page"):
        served.http.get("/live", timeout=120)
    for route in ROUTES:
        with blocks.during(route), suppress(httpx.ReadTimeout):  # a job gives way on a busy machine
            address = f"/api/rooms/live/branches/{moment['branch']}/{route.format(middle=moment['seq'])}"
            assert served.http.get(address, timeout=20).status_code < 500


def press_everything(served: Served, blocks: Blocks, driver: Member, service: str) -> None:
    def press(activity: str, type: str, **fields: Any) -> None:
        with blocks.during(activity):
            answer = driver.ask(type, **fields)
        assert answer["type"] == "ok", (activity, answer)

    def action(id: str) -> dict[str, Any]:
        return {"id": id, "tab": [service, ""]}

    horizon = {"services": [service], "span": 3_000_000}
    press("a command", "command", text="crash n2", action=action("a"))
    press("Undo", "undo", action="a")
    moment = past_moment(served)
    press("a command with a look-ahead", "command", text="crash n3", hold=True, ahead=horizon)
    press("a restart with a look-ahead", "command", text="restart n3", hold=True, ahead=horizon)
    press("what if", "ahead", at=moment, commands=["crash n4"], **horizon)
    press("a copy of the present", "fork")
    press("back to the room", "return")
    press("a copy of the past", "fork", at=moment)
    press("back to the room", "return")
    press("a command in the past", "command", text="crash n4", at=moment)
    press("another branch", "switch", branch=moment["branch"])
    with blocks.during("the question before Start over"):
        driver.ask("start-over", everybody=True, careful=True)
    driver.ask("switch", branch=moment["branch"])
    press("Start over", "start-over", everybody=True, action=action("b"))
    press("Undo of Start over", "undo", action="b")


def watch_and_press(served: Served, blocks: Blocks, service: str) -> None:
    moment = past_moment(served)
    with blocks.during("a viewer joins"):
        driver = served.enter(token=LIVE_TOKEN, tab="tab", actions=True)
        driver.hear("welcome", 120)
    with driver:
        missed = {
            "branch": moment["branch"],
            "seq": served.hub.get("live").tree.current.timeline.head - 4_000,
        }
        with blocks.during("a viewer returns"), served.enter(resume=missed) as viewer:
            viewer.hear("welcome", 120)
        press_everything(served, blocks, driver, service)


@contextmanager
def watched_server(file: Path, blocks: Blocks) -> Iterator[Served]:
    with serving(database=str(file), zookeeper=True, zookeeper_port=0, speed="max") as served:
        served.state.pictures.patience = 1.5  # as outside tests
        watching = served.inside(lambda: asyncio.create_task(blocks.watch()))
        yield served
        served.inside(watching.cancel)


def wake(served: Served, blocks: Blocks) -> None:
    """Put the room to sleep, as an ordinary room is after an hour, and open it again."""
    hub = served.hub
    served.work(served.state.client_ports.stop())
    with blocks.during("going to sleep"):
        served.inside(lambda: hub._sleep(hub.get("live")))
    for table, column in [("rooms", "id"), *((it, "room") for it in ("branches", "commands", "keyframes"))]:
        served.inside(partial(served.database.write, f"UPDATE {table} SET {column} = 'stored'"))
    with blocks.during("waking"):
        assert served.http.get("/api/rooms/stored", timeout=300).status_code == 200


def measure(service: str, count: int, blocks: Blocks) -> None:
    write: Callable[[Served, int], None] = (
        write_znodes if service == "zookeeper" else lambda served, count: write_keys(served, service, count)
    )
    with TemporaryDirectory() as folder, watched_server(Path(folder, "q.db"), blocks) as served:
        served.http.get("/live", timeout=120)  # the first page joins its scripts, once
        with blocks.during("the writes, with their keyframes"):
            write(served, count)
        read_everything(served, blocks)
        watch_and_press(served, blocks, service)
        wake(served, blocks)


def report(workloads: tuple[str, ...] = WORKLOADS, count: int = WRITES) -> Iterator[Ratio]:
    for service in workloads:
        measure(service, count, blocks := Blocks())
        yield _ranked(f"ms, longest block after {count:,} writes to {service}", blocks.longest_ms, GOAL_MS)
        yield _ranked("ms, with the time of other threads", blocks.with_threads_ms, None)


def _ranked(name: str, longest_ms: dict[str, float], goal: int | None) -> Ratio:
    ranked = sorted(longest_ms.items(), key=lambda it: -it[1])
    detail = "; ".join(f"{activity} {ms:.0f}" for activity, ms in ranked[:LISTED])
    return Ratio(name, ranked[0][1], goal, False, detail)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("workloads", nargs="*", choices=WORKLOADS)
    parser.add_argument("--writes", type=int, default=WRITES)
    given = parser.parse_args()
    for line in report(tuple(given.workloads) or WORKLOADS, given.writes):
        print(line, flush=True)
