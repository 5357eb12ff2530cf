"""A client of the store: one operation at a time, each asked once (section 6.4's client-driven coordination:
it knows the ring, and asks a replica).

It never repeats a request. So there are three outcomes: success, failure, and a time-out that leaves it in
the dark. What it has seen of a key goes along with its next put as the context (section 4.4).

Reads may miss one's own writes, or go back in time. The usual cures are switches here: ask the key's home for
everything (`route primary`), or for reads within a `window` after a write; stay with one replica (`route
sticky`); show a `token` of what was seen, which the answer must include.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any, ClassVar

from msgspec import UNSET
from msgspec.structs import replace

from protocols.actor import Effects, Impossible, Span
from protocols.client import ANSWERS_KEPT
from protocols.key_value import Command
from protocols.numerals import whole_number
from protocols.quorum.client_state import Asked, Outcome, Probe, QuorumClientOptions, QuorumClientState
from protocols.quorum.messages import QuorumReply, QuorumRequest
from protocols.quorum.policy import OptionalPolicy, Policy
from protocols.quorum.ring import hash32, preference
from protocols.quorum.versions import Stamp, clock_of, merge, spoken, stamps_of
from protocols.requester import Requester

MOST_TIMES = 100_000


class QuorumClient(Requester[QuorumClientState, QuorumClientOptions]):
    """A client with gets and puts, each with its level."""

    asks = QuorumRequest
    waits = "not any(a.outcome == 'ok' and a.answered > {since} for a in {client}.answers)"
    repeats = False
    messages = (QuorumReply,)
    timers = ("timeout", "load", "probe")
    orders: ClassVar[Mapping[str, tuple[str, ...]]] = {
        "write": ("key", "value", "w"),
        "read": ("key", "r"),
        "levels": ("w", "r"),
        "route": ("route",),
        "window": ("window",),
        "token": ("switch",),
        "probe": ("key", "pause"),
        "policy": ("key", "n", "quorum", "repair"),
    }

    def initial(self, durable: Mapping[str, Any]) -> QuorumClientState:
        return QuorumClientState()

    # --- what it is asked to do ---------------------------------------------------------------------------

    def request(self, s: QuorumClientState, command: Command, server: str | None, out: Effects) -> None:
        """Issue `command` now, or after those that wait."""
        self.ask(s, Asked(command, server=server or "", policy=policy_for(s, command.key)), out)

    def order_write(self, s: QuorumClientState, args: tuple[str, ...], out: Effects) -> None:
        key, value, w = args
        policy = policy_for(s, key)
        self.ask(s, Asked(Command("put", key, value), self.level("W", w, policy), policy=policy), out)

    def order_read(self, s: QuorumClientState, args: tuple[str, ...], out: Effects) -> None:
        key, r = args
        policy = policy_for(s, key)
        self.ask(s, Asked(Command("get", key), self.level("R", r, policy), policy=policy), out)

    def level(self, name: str, text: str, policy: OptionalPolicy = UNSET) -> int:
        n = (policy or self.server_options).n
        level = whole_number(text) or 0
        if not 1 <= level <= n:
            raise Impossible("quorum-level", level=name, value=text[:20], n=n)
        return level

    def ask(self, s: QuorumClientState, asked: Asked, out: Effects) -> None:
        if s.pending is not None:
            s.waiting += (asked,)
            out.explain("queued", op=asked.command, ahead=len(s.waiting))
        else:
            self.issue(s, asked, out)

    # --- how it asks --------------------------------------------------------------------------------------

    def order_levels(self, s: QuorumClientState, args: tuple[str, ...], out: Effects) -> None:
        """Set W and R for all requests that do not name them."""
        w, r = args
        s.w, s.r = self.level("W", w, s.policy), self.level("R", r, s.policy)
        out.explain("sets-levels", w=s.w, r=s.r)

    def order_route(self, s: QuorumClientState, args: tuple[str, ...], out: Effects) -> None:
        """Choose whom the client asks: any replica in turn, the key's home, always the same replica, or a
        certain node."""
        (route,) = args
        if route not in ("any", "primary", "sticky", *self.members):
            raise Impossible("quorum-route", route=route[:20], nodes=", ".join(self.members))
        s.route = route
        out.explain("sets-route", route=route)

    def order_window(self, s: QuorumClientState, args: tuple[str, ...], out: Effects) -> None:
        """Set how long the client reads a key at its home after it has written it."""
        (text,) = args
        s.window = 0 if text == "off" else duration(text)
        out.explain("sets-window", window=text)

    def order_token(self, s: QuorumClientState, args: tuple[str, ...], out: Effects) -> None:
        """Set whether the client's reads demand what it has seen before."""
        (switch,) = args
        s.token = is_on(switch)
        out.explain("sets-token", switch=switch)

    def order_policy(self, s: QuorumClientState, args: tuple[str, ...], out: Effects) -> None:
        """Set N, sloppy quorums and read repair for one key. This replaces the client's last policy."""
        key, n, quorum, repair = args
        if n not in [str(i + 1) for i in range(len(self.members))]:
            raise Impossible("quorum-n", n=n[:20], nodes=len(self.members))
        if quorum not in ("strict", "sloppy"):
            raise Impossible("quorum-kind", kind=quorum[:20])
        s.policy = Policy(key, int(n), quorum == "sloppy", is_on(repair))
        out.explain("sets-policy", key=key, n=s.policy.n)

    # --- measuring ----------------------------------------------------------------------------------------

    def order_probe(self, s: QuorumClientState, args: tuple[str, ...], out: Effects) -> None:
        """Write, then read after a time drawn from `pause`, again and again, or so many times
        (`0ms..20ms*50`), or so often (`0ms..20ms@100ms`): how stale is the store?"""
        key, pause = args
        if pause == "off":
            s.probe = None
            out.cancel_timer("probe")
            return
        resting, s.probe = s.probe is None, read_probe(key, pause)
        if s.pending is None and resting:
            self.write_probe(s, out)
        elif s.pending is None and not self.wrote_last(s, s.probe):
            self.write_when_due(s, s.probe, out)

    def write_probe(self, s: QuorumClientState, out: Effects) -> None:
        probe = s.probe
        assert probe is not None
        if probe.left == 0:
            s.probe = None
            return
        s.probe = replace(probe, left=probe.left and probe.left - 1)
        self.issue(s, Asked(Command("put", probe.key, str(s.serial + 1))), out)

    def write_when_due(self, s: QuorumClientState, probe: Probe, out: Effects) -> None:
        """Issue the next write as soon as `every` has passed since the last one was asked for."""
        due = max((a.asked + probe.every for a in s.answers if is_write(a, probe)), default=0)
        if due > out.now:
            out.set_timer("probe", Span(due - out.now))
        else:
            self.write_probe(s, out)

    def wrote_last(self, s: QuorumClientState, probe: Probe) -> bool:
        """Return whether the client's last operation was a write of this probe, so that a read comes next."""
        return bool(s.answers) and is_write(s.answers[-1], probe)

    def on_probe_timeout(self, s: QuorumClientState, out: Effects) -> None:
        if s.probe is None or s.pending is not None:
            return
        if self.wrote_last(s, s.probe):
            self.issue(s, Asked(Command("get", s.probe.key)), out)
        else:
            self.write_probe(s, out)

    def go_on_probing(self, s: QuorumClientState, out: Effects) -> None:
        """Continue the probe: after a write, with a pause and a read; after anything else, with the next
        write."""
        if s.probe is None or s.pending is not None:
            return
        if self.wrote_last(s, s.probe):
            out.set_timer("probe", Span(s.probe.low, s.probe.high))
        else:
            self.write_when_due(s, s.probe, out)

    # --- asking -------------------------------------------------------------------------------------------

    def issue(self, s: QuorumClientState, asked: Asked, out: Effects) -> None:
        s.serial += 1
        command = replace(asked.command, client=self.me, serial=s.serial)
        policy = asked.policy or policy_for(s, command.key)
        n = (policy or self.server_options).n
        server = asked.server or self.coordinator(s, command, n, out.now)
        level = min(n, asked.level or (s.w if command.op == "put" else s.r))
        s.pending = Asked(command, level, server, out.now, policy)
        out.explain("issue", op=command, server=server)
        out.set_timer("timeout", self.options.timeout)
        held = s.seen.get(command.key, ())
        if command.op == "put":
            generation = 1 + max((v.generation or 0 for v in held), default=0) if policy else UNSET
            out.send(server, QuorumRequest(command, level, clock_of(held), (), policy, generation))
        else:
            out.send(server, QuorumRequest(command, level, token=self.demands(s, command.key), policy=policy))

    def demands(self, s: QuorumClientState, key: str) -> tuple[Stamp, ...]:
        return stamps_of(s.seen.get(key, ())) if s.token else ()

    def coordinator(self, s: QuorumClientState, c: Command, n: int, now: int) -> str:
        replicas = preference(c.key, self.members)[:n]
        if c.op == "get" and s.window and now < s.wrote.get(c.key, -s.window) + s.window:
            return replicas[0]
        if s.route in self.members:
            return s.route
        if s.route == "any":
            s.turn += 1
            return replicas[(s.turn - 1) % len(replicas)]
        return replicas[0 if s.route == "primary" else hash32(self.me) % len(replicas)]

    # --- what comes back ----------------------------------------------------------------------------------

    def on_quorum_reply(self, s: QuorumClientState, src: str, m: QuorumReply, out: Effects) -> None:
        if s.pending is None or m.serial != s.serial:
            out.explain("late-answer", server=src, serial=m.serial)
            return
        c = s.pending.command
        if m.status == "failed":
            out.explain("failed", op=c, server=src, have=len(m.quorum), need=m.need)
            self.finish(s, None, "failed", m, out)
            return
        how = self.server_options.versions
        s.seen = {**s.seen, c.key: merge(how, s.seen.get(c.key, ()), m.versions)}
        if c.op == "put":
            s.wrote = {**s.wrote, c.key: out.now}
        result = c.value if c.op == "put" else spoken(m.versions)
        out.explain("answered", op=c, result=result, server=src)
        self.finish(s, result, "ok", m, out)

    def on_timeout_timeout(self, s: QuorumClientState, out: Effects) -> None:
        """Abandon an operation that nobody answers. A write may have happened, or may happen yet."""
        if s.pending is not None:
            c = s.pending.command
            out.explain("timed-out", op=c, server=s.pending.server)
            self.finish(s, None, "time-out", QuorumReply(c.serial, "failed"), out)

    def finish(
        self, s: QuorumClientState, result: str | None, outcome: Any, m: QuorumReply, out: Effects
    ) -> None:
        assert s.pending is not None
        asked, s.pending = s.pending, None
        c, level = asked.command, m.need or asked.level
        answer = Outcome(
            c.serial, c.op, c.key, c.value, result, outcome, asked.server, level, m.quorum, m.versions,
            asked.at, out.now, asked.policy,
        )  # fmt: skip
        s.answers = (*s.answers, answer)[-ANSWERS_KEPT:]
        s.answered += 1
        out.cancel_timer("timeout")
        if s.waiting:
            following, s.waiting = s.waiting[0], s.waiting[1:]
            self.issue(s, following, out)
        self.go_on_probing(s, out)


_DURATION = re.compile(r"(\d{1,9}(?:\.\d{1,6})?)(us|ms|s)")


def policy_for(s: QuorumClientState, key: str) -> OptionalPolicy:
    return s.policy if s.policy and s.policy.key == key else UNSET


def is_on(switch: str) -> bool:
    if switch not in ("on", "off"):
        raise Impossible("quorum-switch", switch=switch[:20])
    return switch == "on"


def is_write(a: Outcome, probe: Probe) -> bool:
    return a.op == "put" and a.key == probe.key


def read_probe(key: str, pause: str) -> Probe:
    """Read a probe. `0ms..20ms@100ms*50`: fifty times, with pauses of up to 20 ms, not more often than every
    100 ms."""
    often, _, times = pause.partition("*")
    spans, at, every = often.partition("@")
    low, _, high = spans.partition("..")
    probe = Probe(
        key, duration(low), duration(high or low), whole_number(times), duration(every) if at else 0
    )
    if probe.low > probe.high or ("*" in pause and not 1 <= (probe.left or 0) <= MOST_TIMES):
        raise Impossible("quorum-duration", text=pause[:20])
    return probe


def duration(text: str) -> int:
    """Return a duration such as `30ms` in virtual microseconds."""
    match = _DURATION.fullmatch(text)
    if match is None:
        raise Impossible("quorum-duration", text=text[:20])
    return round(float(match[1]) * {"us": 1, "ms": 1_000, "s": 1_000_000}[match[2]])
