"""A platform whose live room real clients use, and those clients: kazoo's, over loopback."""

import socket
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from threading import Thread
from typing import Any, Self
from unittest.mock import patch

from kazoo.client import KazooClient
from kazoo.retry import KazooRetry

from app.rooms.branch import Branch
from app.rooms.room import Room
from app.sim.timeline import Timeline
from app.zookeeper.gateway import State
from protocols.zookeeper import jute
from protocols.zookeeper import operations as ops
from protocols.zookeeper.errors import Code, ZooKeeperError
from tests.serving import PATIENCE, Served, serving

SESSION_SECONDS = 40
"""The longest time-out that a room gives."""


class Live:
    """The live room, its clients, and what a person may do to it meanwhile."""

    def __init__(self, served: Served) -> None:
        self.served = served
        self.clients: list[Any] = []

    @property
    def room(self) -> Room:
        return self.served.hub.get("live")

    @property
    def timeline(self) -> Timeline:
        return self.room.tree.current.timeline

    def do(self, *commands: str) -> None:
        for text in commands:
            self.served.inside(partial(self.room.command, text, None))

    def client(self, *servers: str, **options: Any) -> Any:
        """A client that knows these servers; without any, all."""
        hosts = [self.served.zookeeper[name] for name in servers or self.served.zookeeper]
        quick = KazooRetry(max_tries=-1, delay=0.02, backoff=1, max_jitter=0.1)
        options = {"connection_retry": quick, "timeout": SESSION_SECONDS} | options
        made = KazooClient(",".join(f"{host}:{port}" for host, port in hosts), **options)
        self.clients.append(made)
        made.start(timeout=PATIENCE)
        return made

    def run_until(self, true: Callable[[], Any], branch: str = "b1") -> Any:
        """Advance a branch in small steps until `true` returns something, and return that."""
        return eventually(lambda: true() or self.served.inside(partial(run_on, self.room, branch)))

    def all_serve(self) -> bool:
        (gateway,) = self.room.clock.external
        return self.served.inside(lambda: set(map(gateway.state, gateway.servers)) == {State.SERVING})

    def machines(self) -> list[str]:
        names = self.served.inside(lambda: list(self.timeline.sim.cluster.machines))
        return [name for name in names if name.startswith("k")]

    def server_of(self, client: Any) -> str:
        """Where a client is connected now."""
        peer = client._connection._socket.getpeername()
        return next(name for name, address in self.served.zookeeper.items() if tuple(address) == peer)

    def end(self) -> None:
        """Nobody waits for ever for a client that is not let go: kazoo itself would."""
        clients, self.clients = self.clients, []
        leaving = [Thread(target=leave, args=(client,), daemon=True) for client in clients]
        for thread in leaving:
            thread.start()
        for thread in leaving:
            thread.join(PATIENCE)
        assert not any(thread.is_alive() for thread in leaving), "a client could not end its session"


def leave(client: KazooClient) -> None:
    client.stop()
    client.close()


@contextmanager
def live(**settings: Any) -> Iterator[Live]:
    with serving(**{"zookeeper": True, "zookeeper_port": 0, "speed": "max"} | settings) as served:
        room = Live(served)
        try:
            yield room
        finally:
            room.end()


@contextmanager
def without_idle_time() -> Iterator[None]:
    """Let a room's time go on only while somebody waits for an answer, so that its history does not grow
    with the time that a test takes."""
    advance = Branch.advance
    with patch.object(Branch, "advance", lambda branch, _seconds, *more: advance(branch, 0.0, *more)):
        yield


def run_on(room: Room, branch: str) -> None:
    """Advance a branch by one small step. It must be called on the server's loop."""
    found = room.tree.find(branch)
    room.clock.run_to(found, found.timeline.time + 50_000, 10_000)


class Plain:
    """A bare connection with a session."""

    def __init__(
        self,
        host: str,
        port: int,
        timeout: int = SESSION_SECONDS * 1000,
        hello: jute.ConnectRequest | None = None,
    ) -> None:
        self.socket = socket.create_connection((host, port), PATIENCE)
        self.events: list[tuple[int, str]] = []
        self.zxid = 0
        """Of the latest answer."""
        self._xid = 0
        self.say(jute.write_connect(hello or jute.ConnectRequest(0, timeout)))
        self.connected = jute.read_connected(self.hear())
        self.session = self.connected.session

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.socket.close()

    def ask(self, operation: ops.Operation) -> Any:
        """The result; events that come before it are kept."""
        self._xid += 1
        self.say(jute.write_request(self._xid, operation))
        while True:
            heard = self.hear()
            if heard[:4] == b"\xff\xff\xff\xff":
                length = int.from_bytes(heard[24:28], "big")
                event = int.from_bytes(heard[16:20], "big")
                self.events.append((event, heard[28 : 28 + length].decode()))
                continue
            header, result = jute.read_reply(operation, heard)
            assert header.xid == self._xid
            self.zxid = header.zxid
            if header.error:
                raise ZooKeeperError(Code(header.error))
            return result

    def say(self, body: bytes) -> None:
        self.socket.sendall(jute.with_length(body))

    def hear(self) -> bytes:
        return self._exactly(int.from_bytes(self._exactly(4), "big"))

    def _exactly(self, length: int) -> bytes:
        got = b""
        while len(got) < length:
            more = self.socket.recv(length - len(got))
            assert more, "the connection is over"
            got += more
        return got


def eventually(true: Callable[[], Any], seconds: float = PATIENCE) -> Any:
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        found = true()
        if found:
            return found
        time.sleep(0.01)
    raise AssertionError("It did not come to be.")


def together(*works: Callable[[], Any]) -> list[Any]:
    """Each in a thread of its own; what they give, or the first failure."""
    results: list[Any] = [None] * len(works)
    failures: list[BaseException] = []

    def run(at: int) -> None:
        try:
            results[at] = works[at]()
        except BaseException as failure:
            failures.append(failure)

    threads = [threading.Thread(target=run, args=(at,), daemon=True) for at in range(len(works))]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join(PATIENCE)
        assert not thread.is_alive(), "it does not end"
    if failures:
        raise failures[0]
    return results
