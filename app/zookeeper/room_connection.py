"""A real client's connection, as a room's gateway keeps it."""

from __future__ import annotations

from collections import deque
from typing import Protocol

from app.zookeeper.gateway import Caller
from protocols.zookeeper.line import Line
from protocols.zookeeper.messages import ClientPacket


class ConnectionOwner(Protocol):
    def ask(self, connection: ClientConnection, frame: bytes) -> None: ...

    def hang_up(self, connection: ClientConnection) -> None: ...


class ClientConnection:
    """One connection: a client machine of the room's branch, and who is behind it."""

    def __init__(
        self, gateway: ConnectionOwner, client: str, caller: Caller | None, server: str = ""
    ) -> None:
        self.gateway = gateway
        self.client = client
        self.server = server
        self.caller = caller
        """None when nobody listens any more."""
        self.line = Line[ClientPacket](1)
        self.session = 0
        self.timeout = 0
        self.closing = False
        """The client has asked for the end of its session."""
        self.outbox: deque[bytes] = deque()
        """Requests that wait outside."""
        self.requests_under_way = 0
        """Requests in the room that are not answered."""
        self.progress = 0
        """The virtual time at which it last said or heard something."""
        self.flying: set[int] = set()
        """Its messages that are on their way."""

    def send(self, frame: bytes, ends_session: bool) -> None:
        if self.caller is not None:
            self.closing = self.closing or ends_session
            self.gateway.ask(self, frame)

    def hang_up(self) -> None:
        if self.caller is not None:
            self.gateway.hang_up(self)
