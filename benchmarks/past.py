"""What the past costs a server that starts on SQLite: processor time and memory, with 300 and with 3,000
ended classes of 30 students and 10 questions, and as many sets of homework, plans, courses, uploaded lessons
and rooms."""

from __future__ import annotations

import statistics
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

import psutil

from benchmarks.measure import ROUNDS, Ratio
from tests.serving import serving, wait_until
from tests.teach.past import hold_class, multiply, store_others
from tests.test_killed import process
from tests.web.test_given import bring, packed

SHORT, LONG = 300, 3_000
GOAL = 1.1
SETTLING_SECONDS = 12.0
"""After the server is ready. By then it has warmed its caches, and looked once for things to delete."""


def start(file: Path) -> tuple[float, float]:
    """Return the processor seconds and the megabytes of a server that has started on that file."""
    with process(file.parent, DATABASE=str(file)) as server:
        wait_until(lambda: server.http.get("/readyz").is_success)
        time.sleep(SETTLING_SECONDS)
        running = psutil.Process(server.child.pid)
        return sum(running.cpu_times()[:2]), running.memory_info().rss / 1e6


def report() -> Iterator[str | Ratio]:
    with tempfile.TemporaryDirectory() as scratch:
        sample = Path(scratch, "sample.db")
        with serving(database=str(sample), live=False) as served:
            hold_class(served, students=30, questions=10)
            store_others(served)
            bring(served, packed())
        files = {times: sample.copy(sample.with_stem(str(times))) for times in (SHORT, LONG)}
        for times, file in files.items():
            multiply(file, times)
            yield f"{times:,} of each take {file.stat().st_size / 1e6:.0f} MB on the disk"
        rounds = [[start(file) for file in files.values()] for _ in range(ROUNDS)]
    for index, (name, unit) in enumerate([("processor time", "s"), ("memory", "MB")]):
        short, long = (statistics.median(it[index] for it in starts) for starts in zip(*rounds, strict=True))
        detail = f"{short:.2f} {unit} with {SHORT:,}, and {long:.2f} {unit} with {LONG:,}"
        yield Ratio(f"{name} with ten times the past", long / short, GOAL, at_least=False, detail=detail)
