"""Ends a handler of one's own that never ends, so that somebody is told of it."""

from __future__ import annotations

import sys
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from types import FrameType

from app.sim.errors import Refused

LOOK = 0.5
"""Seconds between two looks."""
PATIENCE = 10
"""The number of looks in a row that may find the same call at work; handlers take microseconds. Looks are
counted, not seconds, because a computer may sleep."""
IDLE_SHARE = 0.005
"""A process that uses less than this share of a processor is waiting for something."""
_own: set[str] = set()


class Endless(Exception):
    """The exception that ends a custom protocol's handler that runs for too long."""

    def __str__(self) -> str:
        return str(Refused("own-never-ends", seconds=round(LOOK * PATIENCE)))


class EndlessSearch(KeyboardInterrupt):
    """The same, for who would meet it again and again: it ends as if somebody had pressed Ctrl+C."""


def watch_file(file: str) -> None:
    """End what runs in this file, or in its folder, if it runs for too long."""
    _own.add(file.removesuffix("__init__.py"))


@contextmanager
def ending_endless(error: type[BaseException] = Endless, caller: FrameType | None = None) -> Iterator[None]:
    """Raise `error` in a call of one's own in this thread that does not end. What `caller` was called by does
    not count, though it may be in the same file. A browser has no threads: there the page ends a worker that
    doesn't answer."""
    if sys.platform == "emscripten":
        yield
        return
    over = threading.Event()
    watcher = threading.Thread(target=_watch, args=(threading.get_ident(), error, caller, over), daemon=True)
    watcher.start()
    try:
        yield
    finally:
        over.set()


def _watch(thread: int, error: type[BaseException], caller: FrameType | None, over: threading.Event) -> None:
    import ctypes  # which a browser lacks

    last: FrameType | None = None
    seen, used = 0.0, time.process_time()
    while not over.wait(LOOK):
        call = _own_call(sys._current_frames().get(thread), caller)
        before, used = used, time.process_time()
        is_same = call is not None and call is last
        last, seen = call, (seen + weight_of_look((used - before) / LOOK) if is_same else 0)
        if seen >= PATIENCE:
            ctypes.pythonapi.PyThreadState_SetAsyncExc(ctypes.c_ulong(thread), ctypes.py_object(error))
            last, seen = None, 0


def weight_of_look(processor_share: float) -> float:
    """Return how much a look counts. On a busy machine a call that ends takes longer, so a look counts only
    by the share of a processor that the process has had. A call that waits uses none, and counts in full."""
    return 1.0 if processor_share < IDLE_SHARE else min(1.0, processor_share)


def _own_call(frame: FrameType | None, caller: FrameType | None) -> FrameType | None:
    """Return the outermost call on a thread's stack that `caller` has led to and that is in a file given to
    `watch_file`, or in its folder. None if there is none."""
    found = None
    while frame is not None and frame is not caller:
        if frame.f_code.co_filename.startswith(tuple(_own)):
            found = frame
        frame = frame.f_back
    return found
