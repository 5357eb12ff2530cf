"""A real ZooKeeper client of a simulated world. It uses the room's real gateway, without a socket."""

import struct

from app.zookeeper.gateway import State, TurnedAway
from app.zookeeper.room_gateway import RoomGateway
from protocols.zookeeper import jute
from protocols.zookeeper.messages import Connected, Disconnect

PING, PING_SECONDS = struct.pack(">ii", jute.PING, jute.PING_OPCODE), 3
TIMEOUT_MS = 10_000


class Program:
    """While it runs, it only keeps its session, as an idle kazoo does."""

    def __init__(self, world):
        self.world, self.runs = world, False
        self._gateway = self._connection = None
        self._has_session = self._is_dropped = False
        self._next_at = 0.0
        world.after_frame.append(self._work)

    def start(self):
        self.world.note(None, "a program starts")
        self.runs = True

    def kill(self):
        """End it without closing its session."""
        self.world.note(None, "the program is killed")
        self.runs = False
        self._hang_up()

    def receive(self, said):
        if isinstance(said, Connected | Disconnect):
            self._has_session = isinstance(said, Connected)
            self._is_dropped = not self._has_session

    def _hang_up(self):
        connection, self._connection, self._has_session = self._connection, None, False
        if connection and self._gateway.room is self.world.room:
            self._gateway.hang_up(connection)

    def _work(self):
        world = self.world
        if self._gateway is None or self._gateway.room is not world.room:
            self._hang_up()
            self._gateway = RoomGateway(world.room)
            self._gateway.on_branch_changed()
        if not self.runs or world.now < self._next_at:
            return
        self._next_at = world.now + PING_SECONDS
        if self._connection and self._is_dropped:
            self._hang_up()
        if self._connection is None:
            self._connect()
        elif self._has_session:
            self._gateway.ask(self._connection, PING)

    def _connect(self):
        gateway, self._is_dropped = self._gateway, False
        server = next((it for it in gateway.servers if gateway.state(it) is State.SERVING), None)
        try:
            self._connection = server and gateway.connect(
                server, jute.ConnectRequest(0, TIMEOUT_MS), "::1", self
            )
        except TurnedAway:
            return
