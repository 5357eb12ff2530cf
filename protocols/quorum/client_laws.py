"""What clients of the store may count on: the overlap of quorums always, and the consistency models that a
room claims (option `claims`), each judged as soon as a client sees what the model rules out.

The session guarantees are those of Terry et al. (1994), which make up causal consistency when they hold
together (Brzezinski, Sobaniec & Wawrzyniak 2004). A law compares *versions*, not values: it knows which write
an answer came from. An operation that fails or times out promises nothing, but its write may be seen.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, ClassVar, Self

from protocols.law import Law, Table, Window
from protocols.quorum import client_definitions as definitions
from protocols.quorum.client_state import Asked, Outcome, QuorumClientState, versions_of_put
from protocols.quorum.policy import OptionalPolicy, Policy
from protocols.quorum.state import QuorumOptions, QuorumState, stored_versions
from protocols.quorum.versions import Versions, includes, merge

Broken = dict[str, Any] | None
Known = dict[str, Versions]
"""For each key, what must be seen of it."""
Scope = str | tuple[str, int, bool]
"""A key, with its N and its sloppiness if a policy has set them."""


class ClientLaw(Law[QuorumClientState]):
    """Hears what clients ask, and what they are told."""

    fields = frozenset({"pending", "answered"})
    claim: ClassVar[str] = ""

    def __init__(self, options: QuorumOptions) -> None:
        self.options = options

    @classmethod
    def of(cls, options: Any) -> Self | None:
        return cls(options) if cls.claim in options.claims else None

    def judge(self, node: str, s: QuorumClientState, before: Mapping[str, Any]) -> Broken:
        broken = None
        if s.answered > before.get("answered", s.answered) and s.answers:
            broken = self.judge_outcome(node, s.answers[-1])
        if s.pending is not None and "pending" in before:
            self.ask(node, s.pending)
        return broken

    def ask(self, client: str, asked: Asked) -> None:
        """Record that `client` begins an operation."""

    def judge_outcome(self, client: str, a: Outcome) -> Broken:
        """Judge the outcome of one of `client`'s operations."""
        raise NotImplementedError

    def forget(self, servers: Sequence[QuorumState]) -> None:
        held = {(v.client, v.serial) for v in stored_versions(servers)}
        self.trim(lambda write, _: write in held)

    def missing_value(self, found: Versions, wanted: Versions) -> str | None:
        """Return the value of a wanted version for which `found` holds neither that version nor a newer one,
        or None if nothing is missing."""
        for v in wanted:
            if not includes(self.options.versions, found, v.stamp):
                return v.value
        return None

    def merge_known(self, a: Known, b: Known) -> Known:
        """Return, for each key, what must be seen when both `a` and `b` must be."""
        merged = {key: merge(self.options.versions, a.get(key, ()), versions) for key, versions in b.items()}
        return {**a, **merged}


# --- what is finished when a read begins --------------------------------------------------------------------


class Overlap(ClientLaw):
    """Where W + R > N, a read includes every write that was over before it began (section 4.5). A sloppy
    quorum promises nothing of the kind, and neither does a read with another N than the write.

    A sloppy write also ends the promise for its key's earlier writes with a larger N: their replicas may now
    be stand-ins, which delete their copies after the handoff."""

    id = "quorum-overlap"
    section = "§4.5"
    definition = definitions.overlap

    def __init__(self, options: QuorumOptions) -> None:
        super().__init__(options)
        self.finished: dict[Scope, dict[int, Versions]] = {}
        """For each scope: what writes with a certain W have made."""
        self.begun: dict[str, dict[int, Versions]] = {}
        """The same, for each client, as it was when its read began."""

    @classmethod
    def of(cls, options: Any) -> Self | None:
        return None if options.sloppy else cls(options)

    def ask(self, client: str, asked: Asked) -> None:
        key, policy = asked.command.key, asked.policy
        if asked.command.op == "put" and policy and policy.sloppy:
            self.finished = {it: done for it, done in self.finished.items() if not self.is_wider(it, policy)}
        self.begun[client] = self.finished.get(self.scope(key, policy), {})

    def is_wider(self, scope: Scope, policy: Policy) -> bool:
        """Return whether `scope` is the policy's key with a larger N."""
        key, n = (scope, self.options.n) if isinstance(scope, str) else scope[:2]
        return key == policy.key and n > policy.n

    def judge_outcome(self, client: str, a: Outcome) -> Broken:
        if a.outcome != "ok":
            return None
        if a.op == "put":
            scope = self.scope(a.key, a.policy)
            done = self.finished.get(scope, {})
            made = merge(self.options.versions, done.get(a.level, ()), versions_of_put(a))
            self.finished[scope] = {**done, a.level: made}
            return None
        for w, versions in self.begun.get(client, {}).items():
            value = self.missing_value(a.versions, versions) if self.meet(w, a) else None
            if value is not None:
                return {"client": client, "key": a.key, "result": a.result, "value": value}
        return None

    def scope(self, key: str, policy: OptionalPolicy) -> Scope:
        return (key, policy.n, policy.sloppy) if policy else key

    def meet(self, w: int, read: Outcome) -> bool:
        settings = read.policy or self.options
        return w + read.level > settings.n and not settings.sloppy


class Regular(Overlap):
    """A read returns the last write that was over before it began, or one that overlaps with it (Lamport
    1986). Which write was the last is no matter of time stamps: clocks may lie.
    """

    id = "quorum-regular"
    section = "Lamport 1986"
    claim = "regular"
    definition = definitions.regular
    window = Window(500, "writes")

    def __init__(self, options: QuorumOptions) -> None:
        super().__init__(options)
        self.time = 0
        self.called: Table[tuple[str, int], int] = Table()
        self.over: Table[tuple[str, int], int] = Table()
        """When each write was over."""
        self.last: dict[str, tuple[int, str]] = {}
        """For each key: of the writes that are over, the one that began last, and when it did."""
        self.due: dict[str, tuple[int, str]] = {}
        """The same, for each client, as it was when its read began."""

    @classmethod
    def of(cls, options: Any) -> Self | None:
        return cls(options) if cls.claim in options.claims else None

    def scope(self, key: str, policy: OptionalPolicy) -> Scope:
        return key

    def meet(self, w: int, read: Outcome) -> bool:
        return True

    def ask(self, client: str, asked: Asked) -> None:
        super().ask(client, asked)
        self.time += 1
        c = asked.command
        if c.op == "put":
            self.called.setdefault((client, c.serial), self.time)
        else:
            self.due[client] = self.last.get(c.key, (0, ""))

    def judge_outcome(self, client: str, a: Outcome) -> Broken:
        self.time += 1
        broken = super().judge_outcome(client, a)
        if a.outcome != "ok":
            return None
        if a.op == "put":
            self.over.setdefault((client, a.serial), self.time)
            begun = self.called.get((client, a.serial)) or 0
            self.last[a.key] = max(self.last.get(a.key, (0, "")), (begun, a.value))
            return None
        begun, value = self.due.get(client, (0, ""))
        if a.versions and all((self.over.get((v.client, v.serial)) or self.time) < begun for v in a.versions):
            return {"client": client, "key": a.key, "result": a.result, "value": value}
        return broken


# --- sessions -----------------------------------------------------------------------------------------------


class Session(ClientLaw):
    """A guarantee for sessions: whoever has done or seen something must find it, or something newer, later
    on. What that is differs: own writes, own reads, and what the writer of a version had written or read
    before."""

    own_writes: ClassVar = False
    own_reads: ClassVar = False
    writers_writes: ClassVar = False
    writers_reads: ClassVar = False

    def __init__(self, options: QuorumOptions) -> None:
        super().__init__(options)
        self.wrote: dict[str, Known] = {}
        self.read: dict[str, Known] = {}
        self.must: dict[str, Known] = {}
        """What each client must find."""
        self.behind: Table[tuple[str, int], Known] = Table()
        """For each write: what must be found by whoever has seen it."""

    def lookback(self) -> Window | None:
        return self.window  # `behind` stays empty in a guarantee that declares none

    def ask(self, client: str, asked: Asked) -> None:
        c = asked.command
        if c.op != "put" or not (self.writers_writes or self.writers_reads):
            return
        known: Known = {}
        if self.writers_writes:
            known = self.merge_known(known, self.wrote.get(client, {}))
        if self.writers_reads:
            known = self.merge_known(known, self.read.get(client, {}))
            if self.writers_writes:
                known = self.merge_known(known, self.must.get(client, {}))
        self.behind.setdefault((client, c.serial), known)

    def judge_outcome(self, client: str, a: Outcome) -> Broken:
        if a.outcome != "ok":
            return None
        if a.op == "put":
            self.learn(self.wrote, client, {a.key: versions_of_put(a)})
            if self.own_writes:
                self.learn(self.must, client, {a.key: versions_of_put(a)})
            return None
        value = self.missing_value(a.versions, self.must.get(client, {}).get(a.key, ()))
        self.learn(self.read, client, {a.key: a.versions})
        if self.own_reads:
            self.learn(self.must, client, {a.key: a.versions})
        for v in a.versions:
            self.learn(self.must, client, self.behind.get((v.client, v.serial)) or {})
        if value is None:
            return None
        return {"client": client, "key": a.key, "result": a.result, "value": value}

    def learn(self, table: dict[str, Known], client: str, more: Known) -> None:
        table[client] = self.merge_known(table.get(client, {}), more)


class ReadYourWrites(Session):
    """A read includes the same client's earlier writes."""

    id = "quorum-read-your-writes"
    section = "Terry 1994"
    claim = "read-your-writes"
    own_writes = True
    definition = definitions.read_your_writes


class MonotonicReads(Session):
    """A read includes what the same client has read before."""

    id = "quorum-monotonic-reads"
    section = "Terry 1994"
    claim = "monotonic-reads"
    own_reads = True
    definition = definitions.monotonic_reads


class MonotonicWrites(Session):
    """Whoever sees a write sees what the same client had written before it."""

    id = "quorum-monotonic-writes"
    section = "Terry 1994"
    claim = "monotonic-writes"
    writers_writes = True
    definition = definitions.monotonic_writes
    window = Window(500, "writes")


class WritesFollowReads(Session):
    """Whoever sees a write sees what its client had read before it."""

    id = "quorum-writes-follow-reads"
    section = "Terry 1994"
    claim = "writes-follow-reads"
    writers_reads = True
    definition = definitions.writes_follow_reads
    window = Window(500, "writes")


class Causal(Session):
    """Causes are seen before their effects: all four session guarantees, and what follows from them."""

    id = "quorum-causal"
    section = "Ahamad 1995"
    claim = "causal"
    own_writes = own_reads = writers_writes = writers_reads = True
    definition = definitions.causal
    window = Window(500, "writes")
