import time
from contextlib import ExitStack
from types import SimpleNamespace

import pytest

from tests.visitors.visitors import browsing


@pytest.fixture(scope="session")
def browser():
    """One process for all files: Node needs a second to load the front end, and more to get quick at it."""
    with browsing() as running:
        yield running


@pytest.fixture(scope="session")
def tab_processes():
    with ExitStack() as stack:
        yield [stack.enter_context(browsing("tab.js")) for _ in range(3)]


@pytest.fixture
def browsers(tab_processes, monkeypatch):
    """For the tabs of a `World`, whose room must not notice how quick the machine is. Each message there
    draws a delay, so one that the wall clock holds back would change all later delays."""
    now = time.monotonic()
    for module in ("audience", "branch"):
        monkeypatch.setattr(f"app.rooms.{module}.time", SimpleNamespace(monotonic=lambda: now))
    monkeypatch.setattr("app.rooms.audience.PEOPLE_EVERY", 0)
    monkeypatch.setattr("app.zookeeper.arrivals.EXPECTED_BACK_SECONDS", 0)
    return tab_processes
