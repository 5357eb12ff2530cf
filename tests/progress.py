"""A pytest plugin that reports each failure at once, and twice a minute how far a parallel run has come."""

from __future__ import annotations

import re
import threading
from collections.abc import Generator

import pytest

INTERVAL_S = 30
MAX_LINES = 12


def describe_failure(report: pytest.TestReport) -> str:
    """Return the test's name, the lines that failed, and the error's beginning. The summary has the rest."""
    lines = report.longreprtext.splitlines()
    places = [line for line in lines if re.match(r"(\S*/)?test_\w+\.py:\d+:", line)]
    error = [line for line in lines if line.startswith("E ")] or lines[-MAX_LINES:]
    head = f"FAILED {report.nodeid}"
    return "\n  ".join([head, *places, *(line[:200] for line in error[:MAX_LINES])])


class Progress:
    def __init__(self, config: pytest.Config) -> None:
        self.config = config
        self.running: set[str] = set()
        self.done = 0

    def pytest_runtest_logstart(self, nodeid: str) -> None:
        self.running.add(nodeid)

    def pytest_runtest_logfinish(self, nodeid: str) -> None:
        self.running.discard(nodeid)
        self.done += 1

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if report.failed:
            self.say(describe_failure(report))

    def say(self, text: str) -> None:
        self.config.get_terminal_writer().write(f"\n{text}\n", flush=True)

    def describe(self, total: int) -> str:
        files = sorted({it.partition("::")[0] for it in self.running.copy()})
        return f"{self.done} of {total} done. Running: {', '.join(files)}" if total else "Collecting tests …"

    @pytest.hookimpl(wrapper=True)
    def pytest_runtestloop(self, session: pytest.Session) -> Generator[None, object, object]:
        has_ended = threading.Event()

        def report() -> None:
            while not has_ended.wait(INTERVAL_S):
                self.say(self.describe(session.testscollected))

        if self.config.getoption("numprocesses"):
            threading.Thread(target=report, daemon=True).start()
        try:
            return (yield)
        finally:
            has_ended.set()
