"""`quorumscope serve --workers N`: several processes on one port."""

import os
import signal
import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

import httpx
import pytest
from websockets.exceptions import ConnectionClosed

from tests.postgresql import Postgresql
from tests.serving import PATIENCE, serving
from tests.test_killed import ROOT
from tests.test_shared import patiently


def test_the_worker_that_runs_a_room_gets_the_connection_itself(postgresql: Postgresql) -> None:
    chosen = {"database": postgresql.new_database(), "lease_seconds": 60, "live": False}
    with (
        TemporaryDirectory() as folder,  # `tmp_path` can be too long for the path of a socket
        serving(beside=Path(folder), **chosen) as here,
        serving(beside=Path(folder), **chosen) as there,
    ):
        made = here.make()
        with there.enter(made["id"], token=made["token"]) as member:
            assert member.hear("welcome")["room"]["mine"]
            assert member.ask("command", text="crash n2")["type"] == "ok"
            assert not there.sockets
            there.end()
            assert member.ask("command", text="crash n3")["type"] == "ok", "it needs only the one"
            assert len(here.sockets) == 1
        patiently(lambda: here.http.get("/healthz").raise_for_status())


@pytest.mark.ci
def test_a_server_that_ends_writes_nothing_into_a_socket_that_it_relays(postgresql: Postgresql) -> None:
    """uvicorn would answer the handshake, which it takes to be still open, with a 500."""
    chosen = {"database": postgresql.new_database(), "lease_seconds": 60, "live": False}
    with serving(**chosen) as here, serving(**chosen) as there, there.enter(here.make()["id"]) as member:
        member.hear("welcome")
        there.end()
        with pytest.raises(ConnectionClosed) as closed:
            member.hear("nothing")
        assert closed.value.sent is None, "the client saw no invalid frame"


@pytest.mark.ci
def test_workers_serve_from_the_start_and_end_when_they_are_told_to(
    postgresql: Postgresql, tmp_path: Path
) -> None:
    """Also in a folder that has an `app.py` of its own."""
    (tmp_path / "app.py").write_text("import os; os.kill(os.getppid(), 15)")
    chosen = {"PORT": "0", "ZOOKEEPER": "false", "DATABASE": postgresql.new_database()}
    running = subprocess.Popen(
        [sys.executable, ROOT / "quorumscope.py", "serve", "--workers", "2"],
        env=os.environ | {f"QUORUMSCOPE_{name}": value for name, value in chosen.items()},
        cwd=tmp_path,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
    )
    try:
        assert running.stdout is not None
        address = running.stdout.readline().split()[-1]
        assert httpx.get(f"{address}/healthz", timeout=PATIENCE).status_code == 200, "nobody is turned away"
        running.send_signal(signal.SIGTERM)
        assert "Traceback" not in running.communicate(timeout=PATIENCE)[1], "one may still be starting"
        assert running.returncode == 0
    finally:
        running.kill()  # if it is still there; its workers go with it
