"""A pytest plugin that says twice a minute how far a parallel run has come, and what its workers do."""

from __future__ import annotations

import threading
from collections.abc import Generator

import pytest

INTERVAL_S = 30


class Progress:
    def __init__(self) -> None:
        self.running: set[str] = set()
        self.done = 0

    def pytest_runtest_logstart(self, nodeid: str) -> None:
        self.running.add(nodeid)

    def pytest_runtest_logfinish(self, nodeid: str) -> None:
        self.running.discard(nodeid)
        self.done += 1

    def describe(self, total: int) -> str:
        files = sorted({it.partition("::")[0] for it in self.running.copy()})
        return f"{self.done} of {total} done. Running: {', '.join(files)}" if total else "Collecting tests …"

    @pytest.hookimpl(wrapper=True)
    def pytest_runtestloop(self, session: pytest.Session) -> Generator[None, object, object]:
        has_ended = threading.Event()

        def report() -> None:
            while not has_ended.wait(INTERVAL_S):
                line = self.describe(session.testscollected)
                session.config.get_terminal_writer().write(f"\n{line}\n", flush=True)

        threading.Thread(target=report, daemon=True).start()
        try:
            return (yield)
        finally:
            has_ended.set()
