"""A process that computes what strangers have asked for, with limited memory and time. The rooms go on
meanwhile, and what is too much ends that process alone. app/jobs/queue.py says what it computes next.
"""

from __future__ import annotations

import os
import pickle
import signal
import subprocess
import sys
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from threading import Timer
from typing import Any, BinaryIO
from weakref import finalize

from app.children import start_module
from app.sim.errors import Refused
from app.sim.garbage import collect_rarely

SECONDS = 20
"""Of a processor, for one piece of work."""
CLOCK = 3
"""Times as long a piece may take by the clock, where nothing bounds the processor's time (Windows)."""
NICENESS = 10
"""Added to the server's, so that the rooms get the processor first."""
BYTES = 1_000_000_000
LONGEST_ANSWER = 50_000_000
"""Bytes."""


def pack(work: Callable[..., Any], args: tuple[Any, ...]) -> bytes:
    """Write down what is to be computed. `work` is a function at the top of a module, for the process finds
    it by name."""
    return pickle.dumps((work, args))


class WorkerProcess:
    """A process that computes for the server. Its methods block, so a thread calls them. The process starts
    when there is something to compute."""

    def __init__(self, seconds: int = SECONDS, protocols: Path | None = None) -> None:
        """`protocols` is the folder with protocols of this server's own."""
        self._seconds, self._protocols = seconds, protocols
        self._process: subprocess.Popen[bytes] | None = None
        self._is_killed = False
        self._finalizer: Callable[[], object] = lambda: None
        """Ends the process, also when nobody has this object any more."""

    def prepare(self) -> None:
        """Forget that `kill` ended the last piece of work."""
        self._is_killed = False

    def compute(self, packed: bytes) -> Any:
        """Return what `work` returns. Raises what it raises, and Refused when it takes too much."""
        process = self._process = self._process or self._start()
        if self._is_killed:
            process.kill()
        clock = Timer(CLOCK * self._seconds, process.kill)
        if sys.platform == "win32":
            clock.start()
        assert process.stdin is not None
        assert process.stdout is not None
        try:
            process.stdin.write(packed)
            process.stdin.flush()
            length = int.from_bytes(process.stdout.read(8))
            if not 0 < length <= LONGEST_ANSWER:
                raise EOFError
            is_done, answer, is_last = pickle.loads(process.stdout.read(length))
        except EOFError, OSError, pickle.UnpicklingError:
            self.end()
            raise Refused("too-much-work") from None
        finally:
            clock.cancel()
        if is_last:
            self.end()
        if not is_done:
            raise answer
        return answer

    def kill(self) -> None:
        """Break off what is being computed, from another thread: `compute` then refuses."""
        self._is_killed = True
        if self._process is not None:
            self._process.kill()

    def end(self) -> None:
        """End the process, and give back its memory."""
        self._process = None
        self._finalizer()

    def _start(self) -> subprocess.Popen[bytes]:
        arguments = [str(it) for it in (NICENESS, self._seconds, self._protocols) if it is not None]
        process = start_module("app.jobs.process", *arguments, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self._finalizer = finalize(self, _end, process)
        return process


def _end(process: subprocess.Popen[bytes]) -> None:
    process.kill()
    with suppress(OSError), process:  # waits, and closes its pipes
        pass


def serve_requests(asked: BinaryIO, told: BinaryIO, seconds: int, protocols: str = "") -> None:
    """Compute one piece after the other, until the server is gone."""
    refresh = _reader_of(protocols)
    with suppress(EOFError):
        while True:
            asked.peek(1)  # type: ignore[attr-defined]
            refresh()
            work, args = pickle.load(asked)
            _limit(seconds)
            answer = _answer(work, args)
            del work, args
            told.write(len(answer).to_bytes(8) + answer)
            told.flush()


def _reader_of(protocols: str) -> Callable[[], object]:
    """Return a function that reads a folder of protocols again where something has changed."""
    if not protocols:
        return lambda: None
    from app.custom_protocols.shelf import ProtocolFolder  # which most servers do without

    return ProtocolFolder(Path(protocols)).refresh


def _answer(work: Callable[..., Any], args: tuple[Any, ...]) -> bytes:
    """Pack the result. Any error but a refusal may have filled the memory, so the process ends with it."""
    try:
        return pickle.dumps((True, work(*args), False))
    except Refused as refused:
        error: Exception = refused
    except MemoryError:
        error = Refused("too-much-work")
    except Exception as other:
        error = other
    return pickle.dumps((False, error, not isinstance(error, Refused) or error.code == "too-much-work"))


def _limit(seconds: int) -> None:
    """Allow so much more time of a processor, and so much memory. Windows knows no such limits."""
    try:
        import resource
    except ImportError:
        return
    used = sum(resource.getrusage(resource.RUSAGE_SELF)[:2])
    _, most = resource.getrlimit(resource.RLIMIT_CPU)
    for kind, limits in (
        (resource.RLIMIT_CPU, (int(used) + seconds + 1, most)),
        (resource.RLIMIT_AS, (BYTES, resource.getrlimit(resource.RLIMIT_AS)[1])),
        (resource.RLIMIT_CORE, (0, 0)),
    ):
        with suppress(ValueError, OSError):  # if the system refuses one limit, the others still apply
            resource.setrlimit(kind, limits)


def _yield_to_the_server(niceness: int) -> None:
    """Let the rooms have the processor first, and let Linux kill this process first when memory runs out."""
    with suppress(AttributeError):
        os.nice(niceness)
    with suppress(OSError):
        Path("/proc/self/oom_score_adj").write_text("1000", encoding="ascii")


if __name__ == "__main__":
    _yield_to_the_server(int(sys.argv[1]))
    collect_rarely()  # imports and searches make many objects, and hardly a cycle
    for stop in (signal.SIGINT, signal.SIGTERM):  # these are meant for the server, which ends this process
        signal.signal(stop, signal.SIG_IGN)
    serve_requests(sys.stdin.buffer, sys.stdout.buffer, int(sys.argv[2]), *sys.argv[3:])
