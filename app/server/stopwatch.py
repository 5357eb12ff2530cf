"""Measures the processor time of a coroutine, without that of the tasks that run while it waits."""

import time
from collections.abc import Callable, Coroutine, Generator
from typing import Any


class Stopwatch:
    """Awaiting it runs the coroutine, and returns the seconds that its own steps have computed."""

    def __init__(self, work: Coroutine[Any, Any, None]) -> None:
        self._work = work

    def __await__(self) -> Generator[Any, Any, float]:
        resume: Callable[[Any], Any] = self._work.send
        value, seconds = None, 0.0
        while True:
            begun = time.thread_time()
            try:
                awaited = resume(value)
            except StopIteration:
                return seconds + time.thread_time() - begun
            seconds += time.thread_time() - begun
            try:
                resume, value = self._work.send, (yield awaited)
            except BaseException as error:  # a cancellation is the coroutine's to handle
                resume, value = self._work.throw, error
