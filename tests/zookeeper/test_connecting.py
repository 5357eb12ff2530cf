"""A client that is trying to connect gets real time, however slowly people watch.

At the speed of these tests an election takes many minutes, so only a room that hurries lets a client in.
"""

import socket
from collections.abc import Iterator

import pytest

from app.rooms import wire
from app.rooms.story import Story
from app.zookeeper import arrivals, connection
from app.zookeeper.gateway import State
from app.zookeeper.room_gateway import RoomGateway, side_of
from protocols.zookeeper import jute
from tests.serving import LIVE_TOKEN, PATIENCE, Member, wait_until
from tests.zookeeper.live import Live, live


class Watched:
    """The live room with a znode, whose driver watches in the slowest motion."""

    def __init__(self, room: Live, page: Member) -> None:
        self.room = room
        self.gateway = next(it for it in room.room.clock.external if isinstance(it, RoomGateway))
        room.client().create("/used")
        room.end()
        room.served.inside(self._settle)
        assert page.ask("transport", speed=0.001)["type"] == "ok"

    def _settle(self) -> None:
        """Let all servers serve, and forget the client that has made the znode."""
        self._run_on(500_000)
        self.gateway._arrivals = arrivals.Arrivals(self.gateway.state)

    def _run_on(self, span_us: int) -> None:
        room, line = self.room.room, self.room.timeline
        room._publish(room.tree.current, line.advance(line.time + span_us))

    def _serving(self) -> list[str]:
        return [it for it in self.gateway.servers if self.gateway.state(it) is State.SERVING]

    def with_role(self, role: str) -> str:
        machines, serving = self.room.timeline.sim.cluster.machines, self.room.served.inside(self._serving)
        return next(it for it in serving if side_of(machines[it], "zookeeper").state.role == role)

    def crash_leader(self, hold: bool = False) -> None:
        """Crash the leader, and go on until the others have noticed."""

        def crash() -> None:
            room = self.room.room
            room.ask(*room.audience.viewers.values(), wire.Command(1, f"crash {leader}"))
            while self._serving():
                self._run_on(1_000)
            self._run_on(30_000)  # their clients hear of it
            if hold:
                room.tree.current.tell(Story(*room.audience.viewers, room.tree.current.timeline.time))

        leader = self.with_role("leading")
        self.room.served.inside(crash)

    def is_hurried(self) -> bool:
        return self.room.served.inside(lambda: self.gateway.is_connecting)

    def say(self, server: str, data: bytes) -> None:
        """Send this, and wait until the server has closed the connection."""
        with socket.create_connection(self.room.served.zookeeper[server], PATIENCE) as line:
            line.sendall(data)
            while line.recv(4096):
                pass


@pytest.fixture
def watched(monkeypatch: pytest.MonkeyPatch) -> Iterator[Watched]:
    monkeypatch.setattr(arrivals, "EXPECTED_BACK_SECONDS", 10 * PATIENCE)  # a busy machine is slow
    monkeypatch.setattr(connection, "FIRST_BYTES_SECONDS", PATIENCE)
    with live() as room, room.served.enter(token=LIVE_TOKEN) as page:
        try:
            yield Watched(room, page)
        finally:
            room.served.inside(lambda: room.room.tree.current.set_speed("max"))


@pytest.mark.parametrize("hold", [False, True], ids=["in slow motion", "while a story holds the clock"])
def test_a_client_connects_during_an_election(watched: Watched, hold: bool) -> None:
    watched.crash_leader(hold=hold)
    assert watched.room.client().connected
    wait_until(lambda: not watched.is_hurried())


def test_a_client_gets_its_session_back_during_an_election(watched: Watched) -> None:
    client, states = watched.room.client(), list[str]()
    client.add_listener(states.append)
    watched.crash_leader()
    wait_until(lambda: "CONNECTED" in states)
    assert states == ["SUSPENDED", "CONNECTED"]


def test_a_client_whose_only_server_is_down_makes_time_go_on(watched: Watched) -> None:
    server = watched.with_role("following")
    watched.room.do(f"crash {server}")
    watched.say(server, jute.with_length(jute.write_connect(jute.ConnectRequest(0, 10_000))))
    assert watched.is_hurried()
    watched.room.client(watched.with_role("leading"))
    assert not watched.is_hurried(), "it has found another server"


def test_a_monitor_does_not_end_slow_motion(watched: Watched) -> None:
    watched.crash_leader()
    for server in watched.gateway.servers:
        watched.say(server, b"srvr")
    assert not watched.is_hurried()


def test_authentication_is_part_of_connecting(watched: Watched) -> None:
    """kazoo waits for its answer only as long as for that of the handshake."""
    watched.room.do("link * -> * delay 100ms")
    client = watched.room.client()
    assert client.add_auth_async("digest", "ada:secret").get(timeout=PATIENCE)
    assert not watched.is_hurried()
