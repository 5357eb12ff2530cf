"""A room's ZooKeeper ensemble, for real clients.

Each connection is a client machine k1, k2, … that joins the room's branch. Whatever its client does is a
command there (`join`, `tell … open`, `tell … frame`, `tell … hang-up`, `leave`), so that it stands in the
journal and can be watched, rewound and replayed; whatever arrives at the machine is handed on. Secrets are
sealed on the way in, and unsealed on the way out (`guard.py`).

Wall time and virtual time meet here. What a client could notice of slow motion is kept from it: a session
does not expire while its client is connected, and at speed `max` no sooner after that than in reality.
"""

from __future__ import annotations

import base64
import time
from collections import deque
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import Any

from app.rooms.room import Room
from app.sim.cluster import Cluster
from app.sim.commands import Join, Leave, Tell
from app.sim.errors import Refused
from app.sim.events import Sent, ended_by
from app.sim.grammar import check_length, parse
from app.sim.process import CRASHED, PAUSED, Machine
from app.sim.trace import Event
from app.storage.database import Database
from app.zookeeper import SERVICE
from app.zookeeper.arrivals import Arrivals, LeftSession
from app.zookeeper.credentials import Credentials
from app.zookeeper.facts import facts_of
from app.zookeeper.gateway import Caller, Facts, Said, State, TurnedAway
from app.zookeeper.guard import guard_of
from app.zookeeper.names import Names
from app.zookeeper.room_connection import ClientConnection
from app.zookeeper.vault import Vault
from protocols.registry import client_of
from protocols.zookeeper.client import AUTH_XID, END_XID
from protocols.zookeeper.jute import ConnectRequest, read_header
from protocols.zookeeper.messages import (
    SERVER_PACKETS,
    ClientPacket,
    Connected,
    Disconnect,
    Reply,
    WatchedEvent,
)
from protocols.zookeeper.operations import BY_OPCODE

PATIENCE = 5_000_000
"""Virtual time for which an answer is worth a rush; beyond it, it is one that does not come."""
LEAST_TIMEOUT = 4_000_000
"""A real client's time-out runs in wall time: it gets two ticks of a server that is set up as usual, not of
this network's. A client that is busy for a second has not died."""
WINDOW, SHARED = 32, 96
"""Requests of one client that are in the room at once, and of all where few have many to make. The more there
are, the less else happens in the room meanwhile; but a server carries along what it has not answered."""
CROWD = 3
"""So many messages for each server are reckoned for a request: time stops when a room has too many."""


KEPT = """INSERT INTO zookeeper_sessions (session, given, "inner", branch, life) VALUES (?, ?, ?, ?, ?)
    ON CONFLICT (session) DO UPDATE SET given = excluded.given, "inner" = excluded."inner",
    branch = excluded.branch, life = excluded.life"""


class RoomGateway:
    """A `Gateway`, and the `ExternalClients` of the room."""

    def __init__(self, room: Room, vault: Vault | None = None) -> None:
        self.room = room
        self.servers = room.config.hosts_of("zookeeper")
        self.credentials = Credentials()
        self.guard = guard_of(room, vault or Vault())
        self.guard.note_public_ids()
        self._service = client_of(SERVICE, room.config.services)
        self._connections: dict[str, ClientConnection] = {}
        self._greeting: set[ClientConnection] = set()
        """Those that wait for the answer to their handshake, or to their authentication."""
        self._waiting: set[ClientConnection] = set()
        self._sending: dict[ClientConnection, None] = {}
        self._sessions_left: dict[int, LeftSession] = {}
        self._branch = room.tree.current
        self._revoked: set[int] = set()
        """Sessions that are open on this branch, though their clients cannot have them back."""
        self._flying: dict[int, tuple[ClientConnection, ClientPacket | None]] = {}
        """Messages to client machines, and (None) from them."""
        self._todo: deque[Callable[[], None]] = deque()
        self._is_busy = False
        self._names = Names()
        self._arrivals = Arrivals(self.state)
        self._tell_down: Callable[[str], None] = lambda server: None
        self._tell_over: Callable[[], None] = lambda: None
        room.clock.external.append(self)

    async def keep_in(self, database: Database) -> None:
        """Keep the sessions in the database. They outlive the server, as the room does: their clients come
        back with the same passwords."""
        life = self.room.record.life
        rows = await database.read(
            'SELECT session, given, "inner", branch FROM zookeeper_sessions WHERE life = ?', life
        )
        self.credentials.restore(
            (int(session), given, inner, branch) for session, given, inner, branch in rows
        )
        database.write("DELETE FROM zookeeper_sessions WHERE life <> ?", life)

        def keep(session: int, given: bytes, inner: bytes, branch: str) -> None:
            self.room.barrier.needed_write = database.write(KEPT, str(session), given, inner, branch, life)

        def drop(session: int) -> None:
            database.write("DELETE FROM zookeeper_sessions WHERE session = ?", str(session))

        self.credentials.keep, self.credentials.drop = keep, drop

    # -- what the listener asks -----------------------------------------------------------------------------

    def state(self, server: str) -> State:
        machine = self._cluster.machines[server]
        if machine.status in (CRASHED, PAUSED):
            return State.DOWN if machine.status == CRASHED else State.PAUSED
        p = side_of(machine, SERVICE)
        return State.SERVING if p.state.is_serving else State.LOOKING

    def facts(self, server: str) -> Facts:
        return facts_of(self._cluster, side_of(self._cluster.machines[server], SERVICE), LEAST_TIMEOUT)

    def when_down(self, tell: Callable[[str], None]) -> None:
        self._tell_down = tell

    def when_over(self, tell: Callable[[], None]) -> None:
        self._tell_over = tell

    def may_wait(self, server: str) -> bool:
        self._arrivals.note_visit()
        self.room.wake_pump()
        return self._is_new(server)

    def expect_back(self, server: str) -> None:
        self._arrivals.note_failure(server)
        self.room.wake_pump()

    def connect(self, server: str, request: ConnectRequest, address: str, caller: Caller) -> ClientConnection:
        if self.room.barrier.is_refused(self.room.barrier.needed_write):
            raise TurnedAway("the database refuses the writes of this room")
        connection = ClientConnection(self, self._names.take(request.session, self._cluster), caller, server)
        try:
            self.room.client_command(Join(client=connection.client, service=SERVICE))
        except Refused as refused:
            raise TurnedAway(str(refused)) from None
        self._connections[connection.client] = connection
        connection.progress = self._cluster.now
        self._greeting.add(connection)
        self.room.record.touch()
        if request.session == 0:
            password, zxid = b"", request.last_zxid
        else:
            self._expire_if_revoked(request.session)
            password = self.credentials.password_in_room(request.session, request.password) or b"?"
            known = self.credentials.lives_on(request.session, self.room.tree.current.id)
            zxid = request.last_zxid if known else 0  # it has seen nothing of this world
        timeout = max(LEAST_TIMEOUT, request.timeout * 1000)
        words = [server, request.session, encode_password(password), timeout, zxid, address]
        self._give_order(connection, "open", *map(str, words))
        self.room.wake_pump()
        return connection

    def ask(self, connection: ClientConnection, frame: bytes) -> None:
        if read_header(frame)[0] == AUTH_XID:  # kazoo gives it no more time than the handshake
            self._greeting.add(connection)
        if connection not in self._waiting:
            connection.progress = self._cluster.now
            self._waiting.add(connection)
        connection.outbox.append(frame)
        self._sending[connection] = None
        self._work()
        self.room.wake_pump()

    def hang_up(self, connection: ClientConnection) -> None:
        self.room.record.touch()
        connection.caller = None
        self._stop_waiting(connection)
        connection.outbox.clear()
        if connection.session and not connection.closing:
            self._sessions_left[connection.session] = LeftSession(
                connection.timeout, self._cluster.now, time.monotonic()
            )
        self._schedule_order(connection, "hang-up")

    # -- how it is done in the room ----------------------------------------------------------------------

    def _schedule_order(self, connection: ClientConnection, order: str) -> None:
        self._todo.append(lambda: self._give_order(connection, order))
        self._work()
        self.room.wake_pump()

    def _work(self) -> None:
        """Handle what waits, in order, and no more than the room can take."""
        if self._is_busy:
            return
        self._is_busy = True
        try:
            self._do_what_waits()
            for connection in list(self._sending):
                self._let_in(connection)
        finally:
            self._is_busy = False

    def _do_what_waits(self) -> None:
        while self._todo:
            self._todo.popleft()()

    def _let_in(self, connection: ClientConnection) -> None:
        """Pass the connection's requests into the room, in order, as many as may be there at once."""
        window = max(WINDOW, SHARED // max(1, len(self._sending)))
        while connection.outbox and connection.requests_under_way < window and not self._is_crowded():
            if not self.guard.admit(connection):
                break
            connection.requests_under_way += 1
            frame = self.guard.seal(connection.outbox.popleft())
            self._give_order(connection, "frame", base64.b64encode(frame).decode())
            if _is_write(frame):
                self.room.tree.current.note_action()  # no driver may undo it
        if not connection.outbox:
            self._sending.pop(connection, None)
        self._do_what_waits()

    def _is_crowded(self) -> bool:
        """Return whether the room can take no further request at present. A request is at most a few messages
        for each server at a time. The room's other messages keep nobody out for ever: when no request is in
        the room, one may always come in."""
        most, inside = (
            self.room.settings.max_messages,
            sum(connection.requests_under_way for connection in self._waiting),
        )
        if inside >= max(1, most // (CROWD * len(self.servers))):
            return True
        return inside > 0 and self.room.tree.current.messages > most // 2

    def _give_order(self, connection: ClientConnection, order: str, *args: str) -> None:
        if self._connections.get(connection.client) is not connection:
            return
        try:
            text = " ".join(["tell", connection.client, order, *args])
            check_length(text)  # the journal is read again
            self.room.client_command(Tell(node=connection.client, order=order, args=args), text)
        except Refused:  # the machine is paused, or has given its server up
            self._break(connection)
        self._leave_when_quiet(connection)

    def _remove_client(self, connection: ClientConnection) -> None:
        """Take the connection's client out of the room's cluster, unless a newer connection has it."""
        if self._connections.pop(connection.client, None) is connection:
            self.room.client_command(Leave(client=connection.client))

    def _break(self, connection: ClientConnection) -> None:
        """Disconnect the client, because its connection in the room is over."""
        self._stop_waiting(connection)
        self._tell_when_durable(connection, Disconnect(1, 0))

    def _stop_waiting(self, connection: ClientConnection) -> None:
        if connection in self._greeting:
            self.expect_back(connection.server)
        self._greeting.discard(connection)
        self._waiting.discard(connection)

    # -- what happens in the room ------------------------------------------------------------------------

    def on_events(self, events: Sequence[Event]) -> None:
        outermost, self._is_busy = not self._is_busy, True
        try:
            for e in events:
                self._event(e)
        finally:
            if outermost:
                self._is_busy = False
        if outermost:
            self._work()

    def _event(self, e: Event) -> None:
        if e.kind == "send":
            self._on_sent(e)
        elif message := ended_by(e):
            flying = self._flying.pop(message, None)
            if flying is not None:
                self._on_landed(e, *flying)
        elif e.kind == "crash" and e.service == SERVICE:
            self._tell_down(e.node)
        elif e.kind == "leave" and e.node in self._connections:
            self._break(self._connections.pop(e.node))
        if e.node in self._connections and e.service == self._service and ("phase", "closed") in e.patch:
            self._break(self._connections[e.node])

    def _on_sent(self, e: Event) -> None:
        sent = Sent(*e.body)
        to = self._connections.get(sent.dst)
        if to is not None:
            self._flying[e.seq] = (to, sent.fields)
        elif e.node in self._connections:
            connection = self._connections[e.node]
            connection.flying.add(e.seq)
            self._flying[e.seq] = (connection, None)

    def _on_landed(self, e: Event, connection: ClientConnection, packet: ClientPacket | None) -> None:
        if packet is None:
            connection.flying.discard(ended_by(e))
            if connection.caller is None and not connection.flying:
                self._todo.append(lambda: self._remove_client(connection))
        elif e.kind == "deliver" and isinstance(packet, SERVER_PACKETS) and packet.connection == 1:
            connection.line, turn = (
                connection.line.take(packet) if packet.number else (connection.line, (packet,))
            )
            for each in turn:
                self._hand_on(connection, each)
                if isinstance(each, Connected | Reply | WatchedEvent):
                    self.credentials.note_told(connection.session, e.seq)

    def _hand_on(self, connection: ClientConnection, said: ClientPacket) -> None:
        connection.progress = self._cluster.now
        if isinstance(said, Connected):
            said = self._answer_new_connection(connection, said)
        elif isinstance(said, Reply) and said.xid == END_XID:
            connection.closing = True  # somebody in the room has ended its session: it is about to be cut off
            return
        elif isinstance(said, Reply):
            said = self.guard.unseal(said)
            connection.requests_under_way -= 1
            if said.xid == AUTH_XID:
                self._greeting.discard(connection)
            if not connection.requests_under_way and not connection.outbox:
                self._waiting.discard(connection)
        elif isinstance(said, Disconnect):
            self._stop_waiting(connection)
        if isinstance(said, Connected | Reply | WatchedEvent | Disconnect):
            self._tell_when_durable(connection, said)

    def _tell_when_durable(self, connection: ClientConnection, said: Said) -> None:
        """Send an answer to the client once no crash can undo the writes that it depends on. ZooKeeper's
        protocol cannot say `kept: false`, so if they are refused, the client loses its connection."""
        barrier = self.room.barrier
        needed = barrier.needed_write

        def tell() -> None:
            if connection.caller is not None:
                connection.caller.receive(Disconnect(1, 0) if barrier.is_refused(needed) else said)

        barrier.run_when_durable(tell)

    def _answer_new_connection(self, connection: ClientConnection, said: Connected) -> Connected:
        """Return the server's answer to a new connection, with a password of the client's own in place of the
        one that the room knows."""
        self._greeting.discard(connection)
        if said.session == 0:
            return Connected(said.connection, said.number, 0, bytes(16), 0)
        self._arrivals.note_session()
        self._names.note(said.session, connection.client)
        self._sessions_left.pop(said.session, None)
        connection.session, connection.timeout = said.session, said.timeout
        password = self.credentials.password_for_client(
            said.session, said.password, self.room.tree.current.id
        )
        return Connected(said.connection, said.number, said.session, password, said.timeout)

    # -- the room's time ---------------------------------------------------------------------------------

    @property
    def are_present(self) -> bool:
        return bool(self._connections) or self._arrivals.expects_visitor

    @property
    def has_clients(self) -> bool:
        if self.are_present:
            return True
        self._sessions_left = {
            s: left for s, left in self._sessions_left.items() if not left.is_over(self._cluster.now)
        }
        return bool(self._sessions_left)

    @property
    def is_connecting(self) -> bool:
        """Whether a client is trying to connect. A four-letter word counts only until the ensemble has its
        first leader: a monitor that asks again and again must not end slow motion."""
        if self._greeting or self._arrivals.waits_for_server:
            return True
        return self._arrivals.expects_visitor and all(map(self._is_new, self.servers))

    @property
    def waiting(self) -> bool:
        return bool(self._waiting)

    def leap_until(self) -> int:
        wanted = [connection.progress for connection in (*self._waiting, *self._greeting)]
        if self._arrivals.expects_visitor and State.SERVING not in map(self.state, self.servers):
            wanted.append(self._cluster.now - PATIENCE + 1000)
        if not wanted or self.guard.delays_requests:
            return 0
        return min([max(wanted) + PATIENCE, *(left.longest_leap() for left in self._sessions_left.values())])

    def _is_new(self, server: str) -> bool:
        p = side_of(self._cluster.machines[server], SERVICE)
        return p.state.last_processed == 0 and not p.state.is_serving

    # -- another branch ----------------------------------------------------------------------------------

    def count_told_after(self, seq: int) -> int:
        open_sessions = {it.session for it in self._connections.values()} | self._sessions_left.keys()
        return len(open_sessions & self.credentials.told_after(seq, self._branch.timeline.head))

    def on_branch_changed(self) -> None:
        """Break the connections of the branch before. The client machines that the new branch remembers have
        no real client behind them any more, so they hang up."""
        self._is_busy = True
        connections, self._connections = self._connections, {}
        self._flying.clear()
        self._todo.clear()
        self._sending.clear()
        for connection in connections.values():
            self._break(connection)
        self._sessions_left.clear()
        for machine in list(self._cluster.machines.values()):
            if machine.joined and is_ours(machine, self._service):
                self._adopt(machine)
        self._revoke_lost_sessions()
        for server in self.servers:
            if self.state(server) is State.DOWN:
                self._tell_down(server)
        self._is_busy = False
        self._work()

    def _revoke_lost_sessions(self) -> None:
        left, self._branch = self._branch, self.room.tree.current
        common = self.room.tree.last_common_event(left, self._branch)
        lost = self.credentials.told_after(common, left.timeline.head)
        for session in lost:
            self.credentials.revoke(session)
        self._revoked = (self._revoked | lost) & self._sessions_left.keys()

    def _expire_if_revoked(self, session: int) -> None:
        """End it before its client hears so. In slow motion, its ephemeral znodes would stay for minutes."""
        if session in self._revoked:
            with suppress(Refused):  # there is no leader, or it has expired already
                self.room.client_command(parse(f"tell leader expire {session:#x} on {SERVICE}"))
                self._revoked.remove(session)

    def on_end(self) -> None:
        self._tell_over()

    def _adopt(self, machine: Machine) -> None:
        connection = self._connections[machine.name] = ClientConnection(self, machine.name, None)
        state = side_of(machine, self._service).state
        if state.session:
            self._names.note(state.session, machine.name)
            self._sessions_left[state.session] = LeftSession(
                state.timeout, self._cluster.now, time.monotonic()
            )
        for message, sent in self._cluster.in_flight.items():
            if sent.node == machine.name:
                connection.flying.add(message)
                self._flying[message] = (connection, None)
        if state.phase == "closed":
            self._todo.append(lambda: self._leave_when_quiet(connection))
        else:
            self._todo.append(lambda: self._give_order(connection, "hang-up"))

    def _leave_when_quiet(self, connection: ClientConnection) -> None:
        """Remove the client as soon as nothing of its is on its way any more."""
        if connection.caller is None and not connection.flying:
            self._remove_client(connection)

    # -- helpers -----------------------------------------------------------------------------------------

    @property
    def _cluster(self) -> Cluster:
        return self.room.tree.current.cluster


def side_of(machine: Machine, service: str) -> Any:
    """Return the process that runs `service` on a machine."""
    return next(p for p in machine.processes if p.service == service)


def is_ours(machine: Machine, service: str) -> bool:
    return any(p.service == service and p.state.outside for p in machine.processes)


def encode_password(password: bytes) -> str:
    return base64.b64encode(password).decode() or "-"


def _is_write(frame: bytes) -> bool:
    """Return whether a request changes znodes or sessions."""
    _, opcode = read_header(frame)
    return opcode in BY_OPCODE and BY_OPCODE[opcode].is_write
