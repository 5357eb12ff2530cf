"""What several parts of the tests share.

Hypothesis runs without a stopwatch: how long one example takes says nothing on a busy machine. Its seed is
fixed, but it also draws constants from the modules that are loaded, so examples can differ between a run of
one file and a run of all. `pytest --hypothesis-profile=exploring` draws new ones, and more.

Garbage is looked for as seldom as in the server. Servers keep nothing, but where a
test says so: no test leaves a database behind.
"""

import gc
import os
import pickle
import signal
import sys
from collections.abc import Generator, Iterator
from pathlib import Path
from types import SimpleNamespace

import pytest
from hypothesis import settings

from app.jobs import process
from app.jobs.process import WorkerProcess
from app.rooms.hub import GC_THRESHOLDS
from tests.isolation import protocols_restored
from tests.needs import look_everywhere, need, report
from tests.postgresql import Postgresql, shared
from tests.progress import Progress
from tests.simulated.browsers import Browsers, started_browsers

ROOT = Path(__file__).parents[1]
MAX_WORKERS = 8
"""Each collects all tests, and may start a browser and a server."""
os.environ["QUORUMSCOPE_DATABASE"] = ":memory:"
# Some machines forbid it. Then each of the hundred processes of a run would compile all packages again.
sys.dont_write_bytecode = False
os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
look_everywhere()
# A script's background job ignores Ctrl+C, and so would all programs that tests start and end that way.
signal.signal(signal.SIGINT, signal.default_int_handler)
gc.set_threshold(*GC_THRESHOLDS)
# A worker process that yields to all other tests needs minutes for the work of seconds.
process.NICENESS = 0
settings.register_profile("repeatable", deadline=None, derandomize=True)
settings.register_profile("exploring", deadline=None, max_examples=10_000)
settings.load_profile("repeatable")


@pytest.fixture
def anyio_backend() -> str:
    return "asyncio"


@pytest.fixture
def registry() -> Iterator[None]:
    """Whatever a test does to protocols, it is undone after it."""
    with protocols_restored():
        yield


@pytest.fixture
def computing_here(monkeypatch: pytest.MonkeyPatch) -> None:
    """Servers start no worker process, which takes a second each time."""

    def compute(_process: WorkerProcess, packed: bytes) -> object:
        work, args = pickle.loads(packed)
        return pickle.loads(pickle.dumps(work(*args)))

    monkeypatch.setattr(WorkerProcess, "compute", compute)


@pytest.fixture
def no_refill(monkeypatch: pytest.MonkeyPatch) -> None:
    """No limit on a rate gives anything back, however long the test takes."""
    monkeypatch.setattr("app.rooms.bucket.time", SimpleNamespace(monotonic=lambda: 0.0))


@pytest.fixture(scope="module", autouse=True)
def _registry_of_a_file() -> Iterator[None]:
    """No file of tests sees the protocols and texts that another has added."""
    with protocols_restored():
        yield


@pytest.fixture(scope="session")
def common_folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """All processes of a run have it in common."""
    own = tmp_path_factory.getbasetemp()
    return own.parent if "PYTEST_XDIST_WORKER" in os.environ else own


@pytest.fixture(scope="session")
def browsers() -> Iterator[Browsers]:
    with started_browsers() as started:
        yield started


@pytest.fixture(scope="session")
def postgresql(common_folder: Path, pytestconfig: pytest.Config) -> Iterator[Postgresql]:
    assert pytestconfig.getoption("suite") != "basic", 'mark this test with needs("PostgreSQL")'
    need("PostgreSQL")
    with shared(common_folder) as running:
        yield running


@pytest.hookimpl(wrapper=True, optionalhook=True)
def pytest_xdist_auto_num_workers(config: pytest.Config) -> Generator[None, int, int]:
    """One worker for each processor, and one more in the suites that often wait for browsers and servers."""
    processors = yield
    return min(MAX_WORKERS, processors if config.getoption("suite") in (None, "basic") else processors + 1)


def pytest_configure(config: pytest.Config) -> None:
    if not hasattr(config, "workerinput"):
        config.pluginmanager.register(Progress(config))


def pytest_collection_finish() -> None:
    """What was imported and collected stays: whoever looks for garbage need not go through it again."""
    gc.freeze()


def pytest_runtest_setup(item: pytest.Item) -> None:
    for mark in item.iter_markers("needs"):
        need(*mark.args)


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_sessionfinish(session: pytest.Session) -> Generator[None]:
    """After everything else, say which tests did not run for lack of a program."""
    yield
    terminal = session.config.pluginmanager.get_plugin("terminalreporter")
    if terminal and "PYTEST_XDIST_WORKER" not in os.environ:
        skipped = [
            each.longrepr[2] for each in terminal.stats.get("skipped", []) if isinstance(each.longrepr, tuple)
        ]
        if said := report(skipped):
            terminal.write_line(said, yellow=True)
