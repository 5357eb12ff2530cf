"""Which session is whose, across all that can happen to a room.

In a room, who knows a session's number can work out its password: the run is open to all who watch it. And a
room can go back in time, or begin anew: the same session then comes to be again, for somebody else. So a real
client gets a password of its own, which is nowhere in the run. ZooKeeper never takes back what it has told
a session, so that password is revoked when the room moves to a branch that lacks any of it.
"""

from __future__ import annotations

import hmac
import secrets
from collections.abc import Callable, Iterable

MOST = 10_000
NOBODY = (b"", b"", "")


class Credentials:
    def __init__(self) -> None:
        self._by_session: dict[int, tuple[bytes, bytes, str]] = {}
        self._last_told: dict[int, int] = {}
        """By session, the event with which its client was last told something."""
        self.keep: Callable[[int, bytes, bytes, str], None] = lambda session, given, inner, branch: None
        """Writes one down."""
        self.drop: Callable[[int], None] = lambda session: None
        """Strikes out what has been forgotten."""

    def restore(self, kept: Iterable[tuple[int, bytes, bytes, str]]) -> None:
        """Restore the credentials of before a restart."""
        self._by_session = {session: (outer, inner, branch) for session, outer, inner, branch in kept}

    def password_for_client(self, session: int, inner: bytes, branch: str) -> bytes:
        """Return the password that the real client gets for a session that is open on `branch`, where its
        password in the room is `inner`. When the same client goes on there, it is the same as before."""
        outer, known, _ = self._by_session.pop(session, NOBODY)
        if known != inner:
            outer = secrets.token_bytes(16)
        self._by_session[session] = (outer, inner, branch)
        self.keep(session, outer, inner, branch)
        if len(self._by_session) > MOST:
            self.revoke(next(iter(self._by_session)))
        return outer

    def note_told(self, session: int, seq: int) -> None:
        if session in self._by_session:
            self._last_told[session] = seq

    def told_after(self, seq: int, head: int) -> set[int]:
        """Return the sessions whose clients were told something after that event. One from before a restart
        of the server may know everything up to `head`."""
        return {session for session in self._by_session if self._last_told.get(session, head) > seq}

    def revoke(self, session: int) -> None:
        """Forget a session's password, so that its client is told that it has expired."""
        del self._by_session[session]
        self._last_told.pop(session, None)
        self.drop(session)

    def password_in_room(self, session: int, outer: bytes) -> bytes:
        """Return the session's password in the room, or none if `outer` is not the password that the
        session's own client got."""
        given, inner, _ = self._by_session.get(session, NOBODY)
        return inner if given and hmac.compare_digest(given, outer) else b""

    def lives_on(self, session: int, branch: str) -> bool:
        """Return whether a session's client has seen on this branch what it has seen."""
        return self._by_session.get(session, NOBODY)[2] == branch
