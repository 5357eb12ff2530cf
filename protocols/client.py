"""A client of a replicated service: one operation at a time, retried until somebody answers.

The client does not know who leads. It asks a server; one that does not lead names the leader it knows, and
the client goes there; one that is silent is given up after a time-out, and the next is asked. A retried
operation keeps its serial number, so that it takes effect once (dissertation, section 6.3).

A *patient* client does not give up a silent server by itself, so that people can see what becomes of its
first try. Once somebody lets its `retry` timer run out, it goes on like any other until it is answered.
"""

from __future__ import annotations

from collections.abc import Mapping
from fnmatch import fnmatchcase
from typing import Any

import msgspec
from msgspec.structs import astuple

from protocols.actor import Effects, Impossible, Message, Rule, Span, State, Volatile
from protocols.key_value import Command, SecondTry
from protocols.requester import PersistentRequester
from protocols.traced import digest64

ANSWERS_KEPT = 20
"""The number of latest answers in the state. The trace has all."""
PATIENT_TIMEOUT = Span(600_000_000)
"""How long a patient client waits for the answer to its first try."""

RULES = {
    "issue": Rule("Raft §8"),
    "queued": Rule("Raft §8"),
    "redirected": Rule("Raft §8"),
    "no-leader-yet": Rule("Raft §8", routine=True),
    "retry": Rule("Raft §8", routine=True),
    "answered": Rule("Raft §8", mark="answer"),
    "late-answer": Rule("Raft §8", routine=True),
}


class ClientRequest(Message, frozen=True):
    family = "client"

    command: Command


class ClientReply(Message, frozen=True):
    """`status` is `ok`, or `redirect` with the leader that the server knows of, if it knows one."""

    family = "client"

    serial: int
    status: str
    result: str | None = None
    leader: str | None = None


class Answer(msgspec.Struct, frozen=True, gc=False, rename="camel"):
    """The result of an operation, which `server` gave after `attempts` attempts."""

    serial: int
    op: str
    key: str
    value: str
    result: str | None
    server: str
    attempts: int


class ClientState(State):
    serial: Volatile[int] = 0
    pending: Volatile[Command | None] = None
    server: Volatile[str | None] = None
    attempts: Volatile[int] = 0
    waiting: Volatile[tuple[Command, ...]] = ()
    answers: Volatile[tuple[Answer, ...]] = ()
    answered: Volatile[int] = 0
    load: Volatile[int] = 0

    def settle(self, server: str, result: str | None) -> Command | None:
        """Record the answer to the pending operation, and keep to the `server` that gave it. Return the next
        command."""
        assert self.pending is not None
        c = self.pending
        answer = Answer(c.serial, c.op, c.key, c.value, result, server, self.attempts)
        self.answers = (*self.answers, answer)[-ANSWERS_KEPT:]
        self.answered += 1
        self.server, self.pending = server, None
        following, self.waiting = next(iter(self.waiting), None), self.waiting[1:]
        return following


class Patience(msgspec.Struct, frozen=True, rename="camel", forbid_unknown_fields=True):
    timeout: Span = Span(400_000)
    backoff: Span = Span(60_000, 120_000)


class ClientOptions(Patience, frozen=True, rename="camel", forbid_unknown_fields=True):
    knows: dict[str, tuple[str, ...]] = {}
    """The only servers that a client asks by itself, `{c1: (n1,)}`. It still goes to a leader they name."""
    patient: tuple[str, ...] = ()
    """The patient clients. In a name, `*` stands for any text. A steady load is never patient."""


class Client(PersistentRequester[ClientState, ClientOptions]):
    """A client that issues one operation at a time, until it is answered."""

    asks = ClientRequest
    messages = (ClientReply,)
    timers = ("retry", "load", "backoff")

    @classmethod
    def check(cls, members: tuple[str, ...], options: ClientOptions) -> None:
        for name in (name for names in options.knows.values() for name in names):
            if name not in members:
                raise Impossible("unknown-node", name=name, known=", ".join(members))

    @property
    def known_servers(self) -> tuple[str, ...]:
        """The servers that the client may ask while nobody has named a leader."""
        return self.options.knows.get(self.me) or self.members

    @property
    def is_patient(self) -> bool:
        return any(fnmatchcase(self.me, pattern) for pattern in self.options.patient)

    def initial(self, durable: Mapping[str, Any]) -> ClientState:
        return ClientState(server=self.known_servers[0])

    # --- a patient client ---------------------------------------------------------------------------------

    def issue(self, s: ClientState, command: Command, out: Effects) -> None:
        super().issue(s, command, out)
        if self.is_patient:
            out.set_timer("retry", PATIENT_TIMEOUT)

    def finish(self, s: ClientState, server: str, result: str | None, out: Effects) -> None:
        if self.is_patient:
            out.cancel_timer("backoff")
        super().finish(s, server, result, out)

    def set_load(self, s: ClientState, every: int, out: Effects) -> None:
        super().set_load(s, every, out)
        if every and s.pending is not None:
            self.end_patience(out)

    def on_load_timeout(self, s: ClientState, out: Effects) -> None:
        was_free = s.pending is None
        super().on_load_timeout(s, out)
        if was_free:
            self.end_patience(out)

    def end_patience(self, out: Effects) -> None:
        """Retry the pending operation after the usual time-out."""
        if self.is_patient:
            out.set_timer("retry", self.options.timeout)

    # --- what comes back ----------------------------------------------------------------------------------

    def on_client_reply(self, s: ClientState, src: str, m: ClientReply, out: Effects) -> None:
        if s.pending is None or m.serial != s.serial:
            out.explain("late-answer", server=src, serial=m.serial)
        elif m.status == "ok":
            self.finish(s, src, m.result, out)
        elif m.leader is not None and m.leader != src:
            out.explain("redirected", server=src, leader=m.leader)
            s.server = m.leader
            if self.is_patient:
                self.send_pending(s, out)  # the timer runs on, whether it is long or short
            else:
                self.ask(s, out)
        else:
            out.explain("no-leader-yet", server=src)  # the retry asks the next one
            out.set_timer("backoff" if self.is_patient else "retry", self.options.backoff)

    def on_retry_timeout(self, s: ClientState, out: Effects) -> None:
        if s.pending is not None:
            if self.is_patient:
                s.pending = SecondTry(*astuple(s.pending))
                out.cancel_timer("backoff")
            self.change_server(s, out)
            self.ask(s, out)

    def on_backoff_timeout(self, s: ClientState, out: Effects) -> None:
        """No server has taken the request, so a patient client goes on with the same try."""
        if s.pending is not None:
            self.change_server(s, out)
            self.send_pending(s, out)

    # --- helpers ------------------------------------------------------------------------------------------

    def change_server(self, s: ClientState, out: Effects) -> None:
        silent, s.server = s.server, self.next_server(s)
        out.explain("retry", silent=silent, server=s.server, serial=s.serial)

    def next_server(self, s: ClientState) -> str:
        """Choose another server at random (section 8). If the client took them in turn, it might never leave
        the side of a cut where everybody still names the old leader."""
        others = [member for member in self.known_servers if member != s.server] or self.known_servers
        return others[digest64(self.me, s.serial, s.attempts) % len(others)]
