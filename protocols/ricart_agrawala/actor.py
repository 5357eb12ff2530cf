"""Mutual exclusion among equals: Ricart & Agrawala, "An Optimal Algorithm for Mutual Exclusion in Computer
Networks" (1981), sections cited.

Whoever wants to enter the critical section asks everybody, with a number above all that it has seen: a
Lamport clock that ticks at requests (section 2). It enters when all have replied. Who is asked replies at
once, unless it is inside, or wants to be and its own request is older: then it replies when it leaves. Equal
numbers are ordered by the nodes' own. So each entry costs 2(n - 1) messages, and entries come in the order of
their numbers (sections 3 and 4).

Left out: nodes that crash, and messages that are lost. The paper's section 6 removes nodes that have failed;
here, one that does not answer keeps everybody waiting.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, ClassVar

import msgspec

from protocols.actor import Actor, Effects, Impossible, Span, State, Volatile
from protocols.ricart_agrawala.messages import Reply, Request


class MutexState(State):
    highest: Volatile[int] = 0
    """The highest number seen in any request."""
    number: Volatile[int] = 0
    """Of its own request; 0: it wants nothing."""
    replies: Volatile[tuple[str, ...]] = ()
    inside: Volatile[bool] = False
    deferred: Volatile[dict[str, int]] = {}
    """Whom it lets wait, with the numbers of their requests."""
    entries: Volatile[int] = 0


class MutexOptions(msgspec.Struct, frozen=True, rename="camel", forbid_unknown_fields=True):
    """`stay` is how long a node is inside, `pause` the time until it wants to be there again."""

    stay: Span = Span(60_000)
    pause: Span = Span(100_000, 400_000)


class Mutex(Actor[MutexState, MutexOptions]):
    """One node."""

    crashes = False
    messages = (Request, Reply)
    timers = ("want", "leave")
    work_timers = timers
    operations: ClassVar[Mapping[str, tuple[str, ...]]] = {}
    orders = {"enter": ()}

    def initial(self, durable: Mapping[str, Any]) -> MutexState:
        return MutexState()

    def start(self, s: MutexState, out: Effects) -> None:
        out.set_timer("want", self.options.pause)

    # --- asking (section 3) -------------------------------------------------------------------------------

    def on_want_timeout(self, s: MutexState, out: Effects) -> None:
        if not s.number:
            self.ask(s, out)

    def order_enter(self, s: MutexState, args: tuple[str, ...], out: Effects) -> None:
        if s.number:
            raise Impossible("wants-already")
        self.ask(s, out)

    def ask(self, s: MutexState, out: Effects) -> None:
        s.number = s.highest = s.highest + 1
        s.replies = ()
        out.explain("ask", number=s.number)
        for peer in self.peers:
            out.send(peer, Request(s.number))
        self.enter(s, out)

    def on_reply(self, s: MutexState, src: str, m: Reply, out: Effects) -> None:
        if m.number != s.number or src in s.replies:
            return  # it came twice
        s.replies += (src,)
        self.enter(s, out)

    def enter(self, s: MutexState, out: Effects) -> None:
        """Enter the critical section once all others have replied."""
        if len(s.replies) < len(self.peers):
            return
        out.explain("enter", number=s.number)
        s.inside, s.entries = True, s.entries + 1
        out.set_timer("leave", self.options.stay)

    def on_leave_timeout(self, s: MutexState, out: Effects) -> None:
        out.explain("leave", waiting=[*s.deferred])
        deferred, s.deferred = s.deferred, {}
        s.inside, s.number = False, 0
        for name, number in deferred.items():
            out.send(name, Reply(number))
        out.set_timer("want", self.options.pause)

    # --- being asked (section 3) --------------------------------------------------------------------------

    def on_request(self, s: MutexState, src: str, m: Request, out: Effects) -> None:
        self.see(s, m.number)
        if self.is_superseded(s, src, m.number):
            out.explain("old-request", asker=src, number=m.number, waiting=s.deferred[src])
        elif s.inside or self.is_older(s, src, m.number):
            out.explain("defer", asker=src, number=m.number)
            s.deferred = {**s.deferred, src: m.number}
        else:
            out.explain("allow", asker=src, number=m.number)
            out.send(src, Reply(m.number))

    def see(self, s: MutexState, number: int) -> None:
        s.highest = max(s.highest, number)

    def is_superseded(self, s: MutexState, src: str, number: int) -> bool:
        """Return whether a newer request of the same node waits here."""
        return s.deferred.get(src, 0) > number

    def is_older(self, s: MutexState, src: str, number: int) -> bool:
        """Return whether this node's own request goes before that one."""
        mine, theirs = self.members.index(self.me), self.members.index(src)
        return s.number > 0 and (s.number, mine) < (number, theirs)
