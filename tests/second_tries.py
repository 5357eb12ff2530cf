"""A pytest plugin that names the tests that were tried twice, and fails a run with too many of them."""

from __future__ import annotations

import os

import pytest
from pytest_retry.retry_plugin import retry_manager

MAX_SECOND_TRIES = 10
IDLE_PATIENCE = 30
"""Seconds that a browser test waits for its page on an idle machine: few stories take longer to read."""
PATIENCE_PER_LOAD = 5
"""And for each process that a processor has to serve."""
TRIES = pytest.StashKey[int]()


def patience_of(item: pytest.Item) -> float:
    """Count a try, and return how long it waits: a wrong label should fail soon, and a busy machine not at
    all. The second try waits twice as long."""
    item.stash[TRIES] = tries = item.stash.get(TRIES, 0) + 1
    mark = item.get_closest_marker("patience")
    load = os.getloadavg()[0] / (os.cpu_count() or 1)
    return tries * ((mark.args[0] if mark else IDLE_PATIENCE) + PATIENCE_PER_LOAD * load)


class SecondTries:
    def __init__(self) -> None:
        self.first_failures: dict[str, str] = {}

    @property
    def are_too_many(self) -> bool:
        return len(self.first_failures) > MAX_SECOND_TRIES

    def pytest_sessionstart(self) -> None:
        """Turn off pytest-retry's own report, which names neither the file nor the line of a failure."""
        retry_manager.reporter.record_attempt = lambda lines: None

    @pytest.hookimpl(trylast=True)
    def pytest_collection_modifyitems(self, items: list[pytest.Item]) -> None:
        """A busy machine can upset what a browser does in real time, but not what runs in virtual time."""
        for item in items:
            if item.get_closest_marker("browser"):
                item.add_marker(pytest.mark.flaky(retries=1))

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if str(report.outcome) == "retried":
            self.first_failures[report.nodeid] = report.longreprtext

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        if self.are_too_many and session.exitstatus == pytest.ExitCode.OK:
            session.exitstatus = pytest.ExitCode.TESTS_FAILED

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter) -> None:
        if not self.first_failures:
            return
        terminalreporter.section("second tries", yellow=True)
        for test, failure in self.first_failures.items():
            terminalreporter.write_line(f"SECOND TRY {test}", yellow=True)
            terminalreporter.write_line(failure)
        count = f"Second tries: {len(self.first_failures)}. A run with more than {MAX_SECOND_TRIES} fails."
        terminalreporter.write_line(count, red=self.are_too_many)
