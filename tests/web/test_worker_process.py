"""The process for strangers' work ends where it is too much."""

from __future__ import annotations

import itertools
import os
import signal
import sys
import threading
from collections import deque
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from app.jobs.process import WorkerProcess, pack
from app.sim.errors import Refused
from tests.sweeping import sampled


def endless() -> None:
    deque(itertools.count(), 0)


def greedy() -> int:
    """No page of it is touched, so it takes no time."""
    return len(bytes(4_000_000_000))


def greedy_bit_by_bit() -> int:
    """As a program fills its memory: when there is none left, none is left for the answer either."""
    kept: list[object] = []
    while True:
        kept.append([len(kept)])


def talkative(length: int) -> bytes:
    return bytes(length)


def wrong() -> int:
    return int("x")


def refused() -> None:
    raise Refused("unknown-step", name="x", known=Refused("bad-token"))


@pytest.fixture
def _no_worker_process():
    """These tests use real processes."""


@pytest.fixture
def process() -> Iterator[WorkerProcess]:
    worker = WorkerProcess(seconds=1)
    yield worker
    worker.end()


def ask(process: WorkerProcess, work: Callable[..., Any], *args: Any) -> Any:
    return process.compute(pack(work, args))


def test_a_refusal_arrives_whole_and_the_process_goes_on(process: WorkerProcess) -> None:
    id = ask(process, os.getpid)
    assert id not in (os.getpid(), 0)
    with pytest.raises(Refused) as told:
        ask(process, refused)
    whole = Refused("unknown-step", name="x", known=Refused("bad-token"))
    assert told.value.message("zh") == whole.message("zh")
    assert ask(process, os.getpid) == id


GREEDY = [greedy, greedy_bit_by_bit] if sys.platform == "linux" else []
"""Where the system refuses the memory limit, they would fill the machine."""


@pytest.mark.parametrize("work", sampled([*GREEDY, endless], 1))
def test_what_is_too_much_ends_that_process_alone(process: WorkerProcess, work: Callable[[], Any]) -> None:
    id = ask(process, os.getpid)
    with pytest.raises(Refused, match="more time or memory"):
        ask(process, work)
    assert ask(process, os.getpid) != id


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux has it")
def test_it_is_killed_before_the_server_when_memory_runs_out(process: WorkerProcess) -> None:
    assert Path(f"/proc/{ask(process, os.getpid)}/oom_score_adj").read_text() == "1000\n"


@pytest.mark.parametrize("stop", [signal.SIGINT, signal.SIGTERM])
def test_a_signal_to_stop_is_meant_for_the_server(process: WorkerProcess, stop: signal.Signals) -> None:
    """A terminal or a service manager sends it to both, and the work would be refused as too much."""
    id = ask(process, os.getpid)
    os.kill(id, stop)
    assert ask(process, os.getpid) == id


def test_an_answer_has_a_longest_length(process: WorkerProcess, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("app.jobs.process.LONGEST_ANSWER", 10_000)
    assert len(ask(process, talkative, 9_000)) == 9_000
    with pytest.raises(Refused, match="more time or memory"):
        ask(process, talkative, 11_000)


def test_a_bug_is_told_as_it_is(process: WorkerProcess) -> None:
    with pytest.raises(ValueError, match="invalid literal"):
        ask(process, wrong)
    assert ask(process, len, "abc") == 3


def test_work_can_be_broken_off(process: WorkerProcess) -> None:
    ask(process, len, "")
    threading.Timer(0.1, process.kill).start()
    with pytest.raises(Refused):
        ask(process, endless)
    process.kill()
    with pytest.raises(Refused):
        ask(process, len, "killed before it began")
    process.prepare()
    assert ask(process, len, "abc") == 3
