"""What must be true of the store's nodes, whatever N, W and R are. Clients have laws of their own
(client_laws.py).
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import permutations
from typing import Any, Self

from protocols.law import Law, Table, Window
from protocols.quorum import definitions
from protocols.quorum.state import Hint, QuorumOptions, QuorumState, Work, stored_versions
from protocols.quorum.versions import Stamp, Version, Versions, covers, includes, merge

Broken = dict[str, Any] | None
Promises = dict[Stamp, tuple[str, str]]
"""The writes of a key that a node has acknowledged, with their values, and for whom."""


class QuorumLaw(Law[QuorumState]):
    """A law that must know the store's options."""

    def __init__(self, options: QuorumOptions) -> None:
        self.options = options

    @classmethod
    def of(cls, options: Any) -> Self | None:
        return cls(options)


class Stores(QuorumLaw):
    """A law that looks at what nodes have, and at what coordinators were told."""

    def __init__(self, options: QuorumOptions) -> None:
        super().__init__(options)
        self.stores: dict[str, dict[str, Versions]] = {}

    def has_write(self, node: str, key: str, stamp: Stamp) -> bool:
        """Return whether `node` has this write of the key, or one that replaced it."""
        return includes(self.options.versions, self.stores.get(node, {}).get(key, ()), stamp)


def changed_work(s: QuorumState, before: Mapping[str, Any]) -> list[tuple[Work | None, Work]]:
    """Return each operation that the coordinator has got on with: as it was (None if new) and as it is."""
    earlier = before.get("working", s.working)
    now = s.working if earlier is not s.working else {}
    if s.done and "done" in before:
        c = s.done.command
        now = {**now, f"{c.client}/{c.serial}": s.done}
    changed = []
    for name, work in now.items():
        if (old := earlier.get(name)) is not work:
            changed.append((old, work))
    return changed


def own_version(work: Work) -> Version | None:
    """Return the version that this write has made, or None."""
    c = work.command
    for version in work.versions:
        if version.serial == c.serial and version.client == c.client:
            return version
    return None


def still_held(promises: Promises, versions: Versions) -> Promises:
    """Return the promises for these very versions."""
    return {v.stamp: promises[v.stamp] for v in versions if v.stamp in promises}


class Durable(Stores):
    """What a node has acknowledged it keeps, whatever happens to it, until something replaces it; a node that
    stands in for another, until that one has it (sections 4.5 and 4.6)."""

    id = "quorum-durable"
    section = "§4.5"
    fields = frozenset({"store", "working", "done"})
    definition = definitions.durable

    def __init__(self, options: QuorumOptions) -> None:
        super().__init__(options)
        self.promised: dict[str, dict[str, Promises]] = {}
        """By node and key."""

    def judge(self, node: str, s: QuorumState, before: Mapping[str, Any]) -> Broken:
        self.stores[node] = s.store
        concerned = {node: None} if "store" in before else {}
        for hint in before.get("hints", ()):
            self.allow_handoff(node, hint)
        for old, work in changed_work(s, before):
            if work.phase != "read":
                known = old.quorum if old and old.phase == work.phase else ()
                for other in work.quorum:
                    is_new = (other not in known) != (other == node)  # its own is on disk when it goes on
                    if is_new:
                        self.promise(other, work)
                        concerned[other] = None
        for other in concerned:
            broken = self.forgotten_value(other)
            if broken:
                return broken
        return None

    def allow_handoff(self, node: str, hint: Hint) -> None:
        """Let a stand-in also hand off what it has acknowledged as a replica, when the key's N was larger."""
        mine = self.promised.get(node, {})
        kept = {stamp: (value, home or hint.home) for stamp, (value, home) in mine.get(hint.key, {}).items()}
        self.promised[node] = {**mine, hint.key: kept}

    def promise(self, node: str, work: Work) -> None:
        key, mine = work.command.key, self.promised.get(node, {})
        kept = dict(mine.get(key, {}))
        for v in work.versions:
            kept[v.stamp] = (v.value, work.stood_in.get(node, ""))
        self.promised[node] = {**mine, key: kept}

    def forgotten_value(self, node: str) -> Broken:
        """Return a value that `node` has promised to keep and does not have, or None. What was replaced needs
        no promise."""
        store = self.stores.get(node, {})
        for key, promises in self.promised.get(node, {}).items():
            versions = store.get(key, ())
            for stamp, (value, home) in promises.items():
                if not self.has_write(node, key, stamp) and not (home and self.has_write(home, key, stamp)):
                    return {"node": node, "key": key, "value": value}
            if len(promises) > len(versions):
                self.promised[node] = {**self.promised[node], key: still_held(promises, versions)}
        return None


class Written(Stores):
    """A write is acknowledged to its client once W nodes have it: different ones, and under a strict quorum
    replicas of the key (section 4.5)."""

    id = "quorum-written"
    section = "§4.5"
    fields = frozenset({"store", "working", "done"})
    definition = definitions.written

    def judge(self, node: str, s: QuorumState, before: Mapping[str, Any]) -> Broken:
        self.stores[node] = s.store
        for old, work in changed_work(s, before):
            is_new = work.answered and work.phase == "write" and not (old and old.answered)
            version = own_version(work) if is_new else None
            if version is None:
                continue
            key = work.command.key
            have = self.count_copies(work, version.stamp)
            if have < work.need:
                return {"node": node, "key": key, "value": version.value, "have": have, "need": work.need}
        return None

    def count_copies(self, work: Work, stamp: Stamp) -> int:
        """Return how many of the nodes that count have this write."""
        is_sloppy = (work.policy or self.options).sloppy
        nodes = self.stores if is_sloppy else [n for n in work.asked if n not in work.stood_in]
        return sum(self.has_write(node, work.command.key, stamp) for node in nodes)


class LaterWins(QuorumLaw):
    """A write that is acknowledged does not lose to one that was over before it began (section 6.1).

    Vector clocks see to that, whatever time it is. The last write wins only as long as the coordinators'
    clocks agree: a fast one makes a write that no later one can replace.
    """

    id = "quorum-later-wins"
    section = "§6.1"
    fields = frozenset({"working", "done"})
    definition = definitions.later_wins
    window = Window(500, "writes")

    def __init__(self, options: QuorumOptions) -> None:
        super().__init__(options)
        self.over: dict[str, Versions] = {}
        """For each key: what is left of the writes that have been acknowledged."""
        self.begun: Table[tuple[str, int], Versions] = Table()
        """The same, for each write, as it was when that one began."""

    def judge(self, node: str, s: QuorumState, before: Mapping[str, Any]) -> Broken:
        broken = None
        for old, work in changed_work(s, before):
            if work.phase == "write":
                c = work.command
                if old is None:
                    self.begun.setdefault((c.client, c.serial), self.over.get(c.key, ()))
                if work.answered and not (old and old.answered):
                    broken = broken or self.judge_acknowledged(node, work)
        return broken

    def judge_acknowledged(self, node: str, work: Work) -> Broken:
        c, how = work.command, self.options.versions
        own = own_version(work) or Version(c.value, Stamp(node, 0, work.since), (), c.client, c.serial)
        earlier = self.begun.get((c.client, c.serial)) or ()
        self.over[c.key] = merge(how, self.over.get(c.key, ()), (own,))
        kept = merge(how, earlier, (own,))
        if not kept or own in kept or kept[0].stamp.at == own.stamp.at:
            return None  # in the same microsecond neither is later; of one number, neither is left
        return {"node": node, "client": c.client, "key": c.key, "value": c.value, "earlier": kept[0].value}

    def forget(self, servers: Sequence[QuorumState]) -> None:
        pending = {(work.command.client, work.command.serial) for s in servers for work in s.working.values()}
        self.trim(lambda write, _: write in pending)


class VersionUnique(QuorumLaw):
    """A number of a coordinator names one write (section 4.4)."""

    id = "quorum-version-unique"
    section = "§4.4"
    fields = frozenset({"store"})
    definition = definitions.version_unique
    window = Window(500, "writes")

    def __init__(self, options: QuorumOptions) -> None:
        super().__init__(options)
        self.writes: Table[tuple[str, int], Version] = Table()

    def note_own_writes(self, node: str, store: Mapping[str, Versions]) -> None:
        """Record the earlier writes of a node that coordinates again: they are on its disk by now."""
        for v in [v for versions in store.values() for v in versions if v.stamp.node == node]:
            self.writes.setdefault((node, v.stamp.counter), v)

    def judge(self, node: str, s: QuorumState, before: Mapping[str, Any]) -> Broken:
        if s.counter > before.get("counter", s.counter):
            self.note_own_writes(node, before["store"])
        for key, versions in s.store.items():
            if before["store"].get(key) is versions:
                continue
            for v in versions:
                if not v.stamp.node:
                    continue  # it was there before time began
                dot = (v.stamp.node, v.stamp.counter)
                is_own = node == v.stamp.node  # then it may not be on disk yet
                first = (self.writes.get(dot) or v) if is_own else self.writes.setdefault(dot, v)
                if (first.client, first.serial, first.value) != (v.client, v.serial, v.value):
                    return {"node": dot[0], "number": dot[1], "first": first.value, "second": v.value}
        return None

    def forget(self, servers: Sequence[QuorumState]) -> None:
        held = {(v.stamp.node, v.stamp.counter) for v in stored_versions(servers)}
        self.trim(lambda dot, _: dot in held)


class SiblingsConcurrent(QuorumLaw):
    """Siblings have not seen one another (section 4.4)."""

    id = "quorum-siblings-concurrent"
    section = "§4.4"
    fields = frozenset({"store"})

    @classmethod
    def of(cls, options: Any) -> Self | None:
        return cls(options) if options.versions == "vector-clock" else None

    def judge(self, node: str, s: QuorumState, before: Mapping[str, Any]) -> Broken:
        for key, versions in s.store.items():
            for older, newer in permutations(versions, 2):
                if covers(newer.past, older.stamp):
                    return {"node": node, "key": key, "older": older.value, "newer": newer.value}
        return None


LAWS: tuple[type[Law[Any]], ...] = (Durable, Written, LaterWins, VersionUnique, SiblingsConcurrent)
