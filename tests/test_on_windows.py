"""The program under `tests/windows`, an imitation of what Windows has and lacks."""

import os
import re
import shutil
import socket
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from subprocess import PIPE

import httpx
import pytest

from tests.serving import PATIENCE
from tests.test_program import ROOT, printed, program

pytestmark = pytest.mark.ci


THERE = os.environ | {"PYTHONPATH": f"{ROOT}/tests/windows:{ROOT}"}


@pytest.fixture(scope="module")
def address() -> Iterator[str]:
    with program(environment=THERE) as running:
        yield printed(running)[0].split()[-1]


def test_every_file_of_a_page_is_there_and_a_browser_takes_it(address: str) -> None:
    """Though the machine says that scripts are plain text."""
    page = httpx.get(f"{address}/live", timeout=PATIENCE).text
    files = set(re.findall(r'(?:src|href)="(/static/[^"]+\.(?:css|js|svg))"', page))
    assert {Path(file).suffix for file in files} == {".css", ".js", ".svg"}
    files.add("/static/vendor/swagger-ui/swagger-ui-bundle.js")
    types = {".js": "text/javascript", "css": "text/css", "svg": "image/svg+xml"}
    for file in files:
        answer = httpx.get(address + file, timeout=PATIENCE)
        assert answer.status_code == 200, file
        assert answer.headers["content-type"].startswith(types[file[-3:]])


def test_a_second_server_does_not_take_the_port(address: str) -> None:
    """SO_REUSEADDR would give it to both."""
    port = {"QUORUMSCOPE_PORT": address.rpartition(":")[2]}
    with program(environment=THERE | port) as second:
        assert "address already in use" in second.communicate(timeout=PATIENCE)[1]
        assert second.returncode == 1


def test_a_monitor_is_told_how_a_zookeeper_server_does(address: str) -> None:
    ports = httpx.get(f"{address}/api/rooms/live/zookeeper", timeout=PATIENCE).json()
    with socket.create_connection(tuple(ports["servers"]["n1"]), PATIENCE) as asking:
        asking.sendall(b"mntr")
        assert b"zk_server_state" in asking.makefile("rb").read()


def test_what_has_no_end_is_ended_by_the_clock() -> None:
    """Nothing bounds the processor's time there."""
    work = "a.WorkerProcess(seconds=1).compute(a.pack(sum, (range(10**18),)))"
    script = f"import app.jobs.process as a; {work}"
    assert (
        run("-c", script).stderr.splitlines()[-1].startswith(b"app.sim.errors.Refused: This takes more time")
    )


def test_a_reader_who_has_seen_enough_is_no_traceback() -> None:
    command = [sys.executable, "-m", "app", "simulate", "60-figure-8", "--json"]
    with subprocess.Popen(command, cwd=ROOT, env=THERE, stdout=PIPE, stderr=PIPE) as running:
        assert running.stdout is not None
        assert running.stderr is not None
        running.stdout.close()
        assert running.stderr.read() == b""


def test_several_workers_are_refused_in_a_sentence() -> None:
    refused = run("-m", "app", "serve", "--workers", "2").stderr
    assert refused.startswith(b"On Windows no two processes share a port")
    assert refused.count(b"\n") == 1


def test_deadlines_follow_summer_time() -> None:
    script = (
        "from datetime import date; from app.teach.courses.weeks import Term;"
        "term = Term(date(2027, 10, 25), 'Europe/Berlin', 120); print(term.time_at(7) - term.time_at(0))"
    )
    assert int(run("-c", script).stdout) == (7 * 24 + 1) * 3_600_000


def test_the_folder_of_go_may_have_any_letters(tmp_path: Path) -> None:
    """Go writes UTF-8, whatever the system's code page is."""
    (tmp_path / "go").write_text("#!/bin/sh\necho /home/Jörg/go\necho go1.27\n", encoding="utf-8")
    (tmp_path / "go").chmod(0o700)
    script = f"import app.check.raft_lab.lab as a; print(a._look_at({str(tmp_path / 'go')!r}).root)"
    assert run("-c", script).stdout.decode().strip() == "/home/Jörg/go"


def test_a_checkout_has_the_same_bytes(tmp_path: Path) -> None:
    """Git as installed there ends every line with \\r\\n, and hashes would no longer fit."""
    files = ["requirements.lock", "static/vendor/lit-html/lit-html.js"]
    git = ["git", "-c", "core.autocrlf=true"]
    if (
        not shutil.which("git")
        or subprocess.run(
            [*git, "ls-files", "--error-unmatch", *files], cwd=ROOT, capture_output=True
        ).returncode
    ):
        pytest.skip("this is no checkout")
    subprocess.run([*git, "checkout-index", f"--prefix={tmp_path}/", *files], cwd=ROOT, check=True)
    for file in files:
        assert (tmp_path / file).read_bytes() == (ROOT / file).read_bytes()


def run(*words: str) -> subprocess.CompletedProcess[bytes]:
    command = [sys.executable, *words]
    return subprocess.run(command, cwd=ROOT, env=THERE, capture_output=True, timeout=PATIENCE, check=False)
