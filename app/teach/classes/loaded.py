"""Which classes are in memory.

A class that is being held stays. One that has ended leaves when nobody has asked for it for a while, or when
too many others have been asked for since. It is read from the database again when somebody wants it.

A class must never be in memory twice, because both copies would give their facts the same numbers. So one
that has left is still found for as long as any request refers to it.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple
from weakref import WeakValueDictionary

from app.teach.classes.practice.dealer import Dealer
from app.teach.classes.session import Session, wall_milliseconds

MAX_IDLE_CLASSES = 50
IDLE_MS = 10 * 60_000


class _Retained(NamedTuple):
    session: Session
    dealer: Dealer
    asked_at: int


class LoadedClasses:
    def __init__(self, make_dealer: Callable[[Session], Dealer]) -> None:
        self.sessions: WeakValueDictionary[str, Session] = WeakValueDictionary()
        self._make_dealer = make_dealer
        self._retained: dict[str, _Retained] = {}
        """The one that was asked for last is last."""

    def retain(self, session: Session) -> Dealer:
        """Add a class, or note that somebody has asked for it again. Return its dealer."""
        known = self._retained.pop(session.id, None)
        if known is None:
            for idle in self._idle()[::-1][MAX_IDLE_CLASSES - 1 :]:
                self.release(idle.session)
        dealer = known.dealer if known else self._make_dealer(session)
        session.on_practice = dealer.wake
        self.sessions[session.id] = session
        self._retained[session.id] = _Retained(session, dealer, wall_milliseconds())
        return dealer

    def release(self, session: Session) -> None:
        """Let a class leave memory, as soon as nobody refers to it."""
        if retained := self._retained.pop(session.id, None):
            retained.dealer.stop()
            session.on_practice = lambda: None  # in a cycle with its dealer, it would wait for the collector

    def release_unused(self, at: int) -> None:
        for idle in self._idle():
            if at - max(idle.asked_at, idle.session.last_used) > IDLE_MS:
                self.release(idle.session)

    def remove(self, session: Session) -> None:
        """Make a class unfindable at once: it is deleted, or another server has it."""
        self.release(session)
        del self.sessions[session.id]

    def stop(self) -> None:
        for retained in self._retained.values():
            retained.dealer.stop()

    def _idle(self) -> list[_Retained]:
        """Return the classes that may leave. One whose writes are refused could not be read again."""
        return [
            it
            for it in self._retained.values()
            if it.session.state.ended and not it.session.links and not it.session.keeper.database.trouble
        ]
