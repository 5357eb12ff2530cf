"""A server in a process of its own, which a test can kill. Importing the application takes seconds, so one
process does that once, and each server is a fork of it. tests/test_program.py starts the program anew."""

import multiprocessing
import os
import signal
import subprocess
import sys
from multiprocessing.connection import Connection
from pathlib import Path

ROOT = Path(__file__).parents[1]


class Forked:
    """It has those members of `subprocess.Popen` that tests use."""

    def __init__(self, environment: dict[str, str]) -> None:
        context = multiprocessing.get_context("forkserver")
        context.set_forkserver_preload(["tests.forked", "tests.preloaded"])
        reading, writing = context.Pipe(duplex=False)
        with reading, writing:
            self._process = context.Process(target=_serve, args=(environment, writing), daemon=True)
            self._process.start()
            self.stdout = os.fdopen(os.dup(reading.fileno()), encoding="utf-8")
        self.pid = self._process.pid

    def poll(self) -> int | None:
        return self._process.exitcode

    def send_signal(self, number: int) -> None:
        if self.pid and self.poll() is None:
            os.kill(self.pid, number)

    def terminate(self) -> None:
        self.send_signal(signal.SIGTERM)

    def kill(self) -> None:
        self.send_signal(signal.SIGKILL)

    def wait(self, timeout: float | None = None) -> int:
        self._process.join(timeout)
        code = self.poll()
        assert code is not None, "the server does not end"
        return code


def _serve(environment: dict[str, str], output: Connection) -> None:
    from tests.preloaded import main

    os.environ.clear()
    os.environ.update(environment)
    os.dup2(output.fileno(), 1)
    sys.stdout = os.fdopen(1, "w", encoding="utf-8", closefd=False)  # the old one takes it for a file
    sys.exit(main(["serve"]))


def start_server(**settings: str) -> Forked | subprocess.Popen[str]:
    """Run `quorumscope serve` with these settings, named without their prefix. A benchmark gets the program
    as people run it."""
    environment = os.environ | {f"QUORUMSCOPE_{name}": value for name, value in settings.items()}
    if "PYTEST_CURRENT_TEST" in environment:
        return Forked(environment)
    command = [sys.executable, "-m", "app", "serve"]
    return subprocess.Popen(command, env=environment, cwd=ROOT, stdout=subprocess.PIPE, text=True)
