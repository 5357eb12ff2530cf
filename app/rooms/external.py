"""Clients that use a room's cluster over a protocol of their own (ZooKeeper's), not a viewer's socket."""

from collections.abc import Sequence
from typing import Protocol

from app.sim.trace import Event


class ExternalClients(Protocol):
    """The external clients of a room. While some are connected, time goes on in the room's current branch
    though nobody watches."""

    @property
    def has_clients(self) -> bool: ...

    @property
    def are_present(self) -> bool:
        """Whether a client can act at any moment, so that the room can neither wait nor know its future. A
        session that its client has left behind does not count."""

    @property
    def is_connecting(self) -> bool:
        """Whether a client is trying to connect, also between two attempts. Its time-out runs in wall time,
        so the room runs at real time or faster."""

    @property
    def waiting(self) -> bool:
        """Whether a request is not answered yet."""

    def leap_until(self) -> int:
        """Return the virtual time up to which the room may leap at speed `max` for those who wait, or 0 if
        none does."""

    def on_events(self, events: Sequence[Event]) -> None:
        """Handle events that have just happened on the room's branch."""

    def count_told_after(self, seq: int) -> int:
        """Return how many open sessions have been told something after that event of the room's branch."""

    def on_branch_changed(self) -> None:
        """React to the room's change to another branch."""

    def on_end(self) -> None:
        """Handle the end of the room, which is deleted or put to sleep."""
