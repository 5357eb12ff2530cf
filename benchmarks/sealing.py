"""The longest stall of the event loop while a room's past is sealed, in processor time.

A real client creates a znode in the live room, creates many others, and then protects the first. The room is
stored in SQLite. The time of all threads counts, because the loop can wait for the interpreter's lock.
"""

from __future__ import annotations

import asyncio
import math
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory

from kazoo.security import make_digest_acl

from benchmarks.measure import Ratio
from tests.zookeeper.live import Live, live

ONLY_BY_NAME = True
GOAL_MS = 150
WRITES = (400, 20_000)
AT_ONCE = 100
AFTERWARDS_SECONDS = 2


async def longest_stall(room: Live) -> tuple[float, float]:
    """Return the longest turn of the loop until shortly after the gate has opened again, and the time of the
    turns for which it was closed."""
    longest, closed, ends = 0.0, 0.0, math.inf
    while time.monotonic() < ends:
        before = time.process_time()
        await asyncio.sleep(0.002)
        turn = time.process_time() - before
        longest = max(longest, turn)
        if room.room.gate.is_closed:
            closed, ends = closed + turn, math.inf
        elif closed:
            ends = min(ends, time.monotonic() + AFTERWARDS_SECONDS)
    return longest, closed


def measure(writes: int) -> Ratio:
    with TemporaryDirectory() as folder, live(database=str(Path(folder) / "rooms.db")) as room:
        client = room.client(timeout=40)
        client.create("/first", b"the secret")
        for first in range(0, writes, AT_ONCE):
            for sent in [client.create_async(f"/n{n}", b"x") for n in range(first, first + AT_ONCE)]:
                sent.get()
        measured = room.served.inside(lambda: asyncio.ensure_future(longest_stall(room)))
        client.set_acls("/first", [make_digest_acl("alice", "password", all=True)])
        while not measured.done():
            time.sleep(0.1)
        longest, whole = measured.result()
        kept = room.timeline.head - room.timeline.oldest_event + 1
    detail = f"the sealing took {whole:.1f} s, and {kept:,} events are kept"
    return Ratio(
        f"ms at most for other rooms, after {writes:,} writes", longest * 1000, GOAL_MS, False, detail
    )


def report() -> Iterator[Ratio]:
    return map(measure, WRITES)


if __name__ == "__main__":
    for count in sys.argv[1:] or WRITES:
        print(measure(int(count)), flush=True)
