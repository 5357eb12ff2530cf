"""A pytest plugin for `--minutes N`: no test begins after that time, and those left out are named by file.

A run that is killed from outside reports nothing, not even its failures.
"""

from __future__ import annotations

import time
from collections import Counter

import pytest

REASON = "the time is up"
MOST_LEFT_OUT = 1 / 2
"""Quick tests come last, so this is much less than half of the work."""


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--minutes", type=float, metavar="N", help="begin no test after so many minutes")


def pytest_configure(config: pytest.Config) -> None:
    if (minutes := config.getoption("minutes")) is not None:
        config.pluginmanager.register(TimeLimit(minutes))


class TimeLimit:
    def __init__(self, minutes: float) -> None:
        self.end = time.monotonic() + 60 * minutes
        self.left_out: Counter[str] = Counter()
        self.begun: pytest.Item | None = None

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_setup(self, item: pytest.Item) -> None:
        """A test that has begun in time keeps its second try."""
        if item is not self.begun and time.monotonic() >= self.end:
            pytest.skip(REASON)
        self.begun = item

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if report.skipped and REASON in report.longreprtext:
            self.left_out[report.fspath] += 1

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        are_too_many = self.left_out.total() > MOST_LEFT_OUT * session.testscollected
        if are_too_many and session.exitstatus == pytest.ExitCode.OK:
            session.exitstatus = pytest.ExitCode.TESTS_FAILED

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter) -> None:
        if not self.left_out:
            return
        terminalreporter.section("out of time", yellow=True)
        for file, count in sorted(self.left_out.items()):
            terminalreporter.write_line(f"NOT RUN {file}: {count}", yellow=True)
        terminalreporter.write_line(f"Not run: {self.left_out.total()}. More than half fail the run.")
