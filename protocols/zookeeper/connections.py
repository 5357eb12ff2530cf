"""The connections of a server's clients (ZooKeeper's NIOServerCnxn and Learner.validateSession).

A client begins a session here, or goes on with one: only the leader knows whether it is still there.
"""

from __future__ import annotations

from msgspec.structs import replace

from protocols.actor import Effects
from protocols.zab.channel import transmit
from protocols.zab.messages import zxid_text
from protocols.zab.part import ServerPart
from protocols.zookeeper import acl
from protocols.zookeeper.apply import Event
from protocols.zookeeper.database import ClientWrite
from protocols.zookeeper.line import Line
from protocols.zookeeper.messages import (
    Alive,
    Call,
    ClientPacket,
    Connect,
    Connected,
    Disconnect,
    KeepAlive,
    Revalidate,
    WatchedEvent,
)
from protocols.zookeeper.operations import READ, Acl, CreateSession, Multi, Operation
from protocols.zookeeper.sealed import data_length
from protocols.zookeeper.sessions import password_of
from protocols.zookeeper.state import ClientLink, ZooKeeperOptions, ZooKeeperState


class ClientConnections(ServerPart):
    """The part of a ZooKeeper server that handles its clients' connections."""

    options: ZooKeeperOptions

    # --- a client connects --------------------------------------------------------------------------------

    def on_connect(self, s: ZooKeeperState, src: str, m: Connect, out: Effects) -> None:
        link = s.clients.get(src)
        if not s.is_serving:
            out.explain("refuses-clients", client=src, phase=s.phase)
            out.send(src, Disconnect(m.connection, 0))
        elif link is not None and m.connection <= link.line.connection:
            out.explain("client-connected-already", client=src)
        elif m.last_zxid > s.last_processed:
            out.explain(
                "client-ahead", client=src, theirs=zxid_text(m.last_zxid), mine=zxid_text(s.last_processed)
            )
            out.send(src, Disconnect(m.connection, 0))
        else:
            drop_client(s, src)
            self.accept(s, src, m, out)

    def accept(self, s: ZooKeeperState, src: str, m: Connect, out: Effects) -> None:
        line = Line[ClientPacket](m.connection, received=1)
        link = ClientLink(
            line, self.server.sessions.negotiate_timeout(m.timeout), identities=(("ip", m.address),)
        )
        if m.session:
            s.clients = {**s.clients, src: replace(link, asked=m.session)}
            out.explain("session-goes-on", client=src, session=hex(m.session))
            self.revalidate(s, src, m, out)
            return
        s.next_session += 1
        s.clients = {**s.clients, src: replace(link, asked=s.next_session)}
        out.explain("session-begins", client=src, session=hex(s.next_session), timeout=link.timeout // 1000)
        self.server.broadcast.submit(
            s, ClientWrite(self.me, s.next_session, 0, CreateSession(link.timeout // 1000)), out
        )

    def revalidate(self, s: ZooKeeperState, src: str, m: Connect, out: Effects) -> None:
        """Check whether the session is still there, which only the leader knows."""
        if m.password != password_of(m.session):
            self.session_checked(s, m.session, valid=False, out=out)
        elif s.role == "leading":
            valid = self.server.sessions.take_over(s, self.me, m.session, out.now)
            self.session_checked(s, m.session, valid, out)
        else:
            assert s.leader_id is not None
            transmit(s, s.leader_id, Revalidate, out, m.session, s.clients[src].timeout)

    def on_revalidate(self, s: ZooKeeperState, src: str, m: Revalidate, out: Effects) -> None:
        if s.role == "leading":
            valid = self.server.sessions.take_over(s, src, m.session, out.now)
            out.explain("revalidates", server=src, session=hex(m.session), valid=valid)
            transmit(s, src, Revalidate, out, m.session, m.timeout, valid)
        else:
            self.session_checked(s, m.session, m.valid, out)

    def session_checked(self, s: ZooKeeperState, session: int, valid: bool, out: Effects) -> None:
        """Open the session for the client that asked for it, or refuse it if the session is not valid."""
        for name, link in s.clients.items():
            if link.asked == session and not link.session:
                self.open_session(s, name, link, valid, out)

    def open_session(self, s: ZooKeeperState, name: str, link: ClientLink, valid: bool, out: Effects) -> None:
        if not valid:
            out.explain("session-gone", client=name, session=hex(link.asked))
            tell_client(s, name, Connected, out, 0, b"", 0)
            tell_client(s, name, Disconnect, out)
            drop_client(s, name)
            return
        for other, old in list(s.clients.items()):
            if other != name and old.session == link.asked:  # one session, one connection
                tell_client(s, other, Disconnect, out)
                drop_client(s, other)
        s.clients = {**s.clients, name: replace(link, session=link.asked)}
        out.explain("session-open", client=name, session=hex(link.asked), timeout=link.timeout // 1000)
        tell_client(s, name, Connected, out, link.asked, password_of(link.asked), link.timeout)

    # --- what comes over a connection ---------------------------------------------------------------------

    def on_packet(self, s: ZooKeeperState, src: str, m: ClientPacket, out: Effects) -> None:
        """Receive a packet of a connection, and handle it when its turn comes."""
        link = s.clients.get(src)
        if link is None or link.line.connection != m.connection:
            out.explain("no-such-connection", client=src, connection=m.connection)
            if not isinstance(m, Disconnect):
                out.send(src, Disconnect(m.connection, 0))
            return
        line, turn = link.line.take(m)
        s.clients = {**s.clients, src: replace(link, line=line)}
        if link.session:
            self.renew_session(s, link.session, out)
        for packet in turn:
            if src in s.clients:
                self.packet(s, src, packet, out)

    on_call = on_keep_alive = on_disconnect = on_packet

    def packet(self, s: ZooKeeperState, src: str, m: ClientPacket, out: Effects) -> None:
        if isinstance(m, Disconnect):
            out.explain("client-hangs-up", client=src)
            drop_client(s, src)
        elif isinstance(m, KeepAlive):
            out.explain("client-alive", client=src)
            tell_client(s, src, Alive, out, s.last_processed)
        elif isinstance(m, Call) and data_in(m.operation) > self.options.max_data:
            out.explain("too-long", client=src, size=data_in(m.operation), most=self.options.max_data)
            tell_client(s, src, Disconnect, out)
            drop_client(s, src)
        elif isinstance(m, Call) and s.clients[src].session:
            self.server.requests.take(s, src, m, out)

    def renew_session(self, s: ZooKeeperState, session: int, out: Effects) -> None:
        if s.role == "leading":
            self.server.sessions.renew(s, session, out.now)
        elif session not in s.heard_from:
            s.heard_from = (*s.heard_from, session)

    # --- what a client is told ----------------------------------------------------------------------------

    def watch_fired(
        self, s: ZooKeeperState, name: str, event: Event, path: str, readers: tuple[Acl, ...], out: Effects
    ) -> None:  # fmt: skip
        """Notify a client that a watch has fired, unless it may not read the znode (3.8.4, CVE-2024-23944). A
        watch that fires once is over all the same."""
        if not self.may_notify(s, name, readers):
            out.explain("watch-kept-silent", client=name, path=path)
            return
        out.explain("watch-fires", client=name, event=int(event), path=path)
        tell_client(s, name, WatchedEvent, out, int(event), path)

    def may_notify(self, s: ZooKeeperState, name: str, readers: tuple[Acl, ...]) -> bool:
        return self.options.skip_acl or acl.allows(readers, READ, s.clients[name].identities)

    def drop_all(self, s: ZooKeeperState, out: Effects) -> None:
        """End all connections: this server has left its leader, and can promise nobody anything."""
        for name in list(s.clients):
            out.explain("ends-connection", client=name, session=hex(s.clients[name].session))
            tell_client(s, name, Disconnect, out)
            drop_client(s, name)
        s.heard_from = ()


def tell_client(
    s: ZooKeeperState, name: str, kind: type[ClientPacket], out: Effects, *fields: object
) -> None:
    """Send the next packet over the connection to client `name`."""
    link = s.clients[name]
    line = replace(link.line, sent=link.line.sent + 1)
    s.clients = {**s.clients, name: replace(link, line=line)}
    out.send(name, kind(line.connection, line.sent, *fields))


def drop_client(s: ZooKeeperState, name: str) -> None:
    """Forget a client's connection, which is over, and the watches that it had here, but not its session."""
    link = s.clients.get(name)
    if link is not None:
        s.clients = {k: v for k, v in s.clients.items() if k != name}
        s.watches = s.watches.drop(link.session)


def data_in(op: Operation) -> int:
    """Return how many bytes of data a request brings: they are what can make a frame too long."""
    parts = op.operations if isinstance(op, Multi) else (op,)
    return sum(data_length(getattr(part, "data", None)) for part in parts)
