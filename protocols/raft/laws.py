"""Raft's five safety properties (figure 3), each judged incrementally.

Not a law, though it looks like one: "a candidate that looks newer than some voter holds that voter's
committed prefix". Legal runs break it.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Mapping
from operator import itemgetter
from typing import Any, Self

from protocols.key_value import Command, Data, Sessions, execute
from protocols.law import Law, Ledger, Table
from protocols.raft.figure_2 import RaftState
from protocols.raft.log import Entry, Log
from protocols.raft.state import Snapshot


class ElectionSafety(Law[RaftState]):
    """At most one leader can be elected in a given term (section 5.2)."""

    id = "election-safety"
    section = "§5.2"
    fields = frozenset({"role", "current_term"})

    def __init__(self) -> None:
        self.leaders: Table[int, str] = Table()

    def judge(self, node: str, s: RaftState, before: Mapping[str, Any]) -> dict[str, Any] | None:
        if s.role != "leader":
            return None
        first = self.leaders.setdefault(s.current_term, node)
        return None if first == node else {"term": s.current_term, "first": first, "second": node}

    def copy(self) -> Self:
        twin = self.__class__()
        twin.leaders = self.leaders.copy()
        return twin


class LeaderAppendOnly(Law[RaftState]):
    """A leader never overwrites or deletes entries in its log; it only appends (section 5.3)."""

    id = "leader-append-only"
    section = "§5.3"
    fields = frozenset({"log"})

    def judge(self, node: str, s: RaftState, before: Mapping[str, Any]) -> dict[str, Any] | None:
        if s.role != "leader" or "role" in before or "current_term" in before:
            return None
        same = s.log.shared_prefix(before["log"])
        if same == before["log"].last_index:
            return None
        return {"node": node, "term": s.current_term, "index": same + 1}

    def copy(self) -> Self:
        return self.__class__()


class LogMatching(Law[RaftState]):
    """Two logs that hold an entry with the same index and term are identical up to it (section 5.3).

    By induction it is enough that where two logs hold an entry of one index and term, the entries are the
    same and those before them are of the same term. Of what a snapshot stands for, the last term is known.
    """

    id = "log-matching"
    section = "§5.3"
    fields = frozenset({"log"})

    def __init__(self) -> None:
        self.logs: dict[str, Log] = {}

    def judge(self, node: str, s: RaftState, before: Mapping[str, Any]) -> dict[str, Any] | None:
        self.logs[node] = s.log
        first = max(s.log.base, s.log.shared_prefix(before["log"])) + 1
        for index in range(first, s.log.last_index + 1):
            for other, log in self.logs.items():
                if log.base < index <= log.last_index and entries_differ(s.log, log, index):
                    return {"index": index, "term": s.log.term_at(index), "first": other, "second": node}
        return None

    def excuse(self, node: str) -> None:
        self.logs.pop(node, None)

    def copy(self) -> Self:
        twin = self.__class__()
        twin.logs = self.logs.copy()
        return twin


def entries_differ(a: Log, b: Log, index: int) -> bool:
    """Return whether two logs agree on the term of entry `index`, but not on the entry, or on the term before
    it."""
    one, other = a.entry(index), b.entry(index)
    if one.term != other.term:
        return False
    return one != other or a.term_at(index - 1) != b.term_at(index - 1)


class LeaderCompleteness(Law[RaftState]):
    """An entry committed in a term is in the logs of the leaders of all later terms (section 5.4)."""

    id = "leader-completeness"
    section = "§5.4"
    fields = frozenset({"role", "commit_index", "log"})

    def __init__(self) -> None:
        self.committed: Ledger[tuple[Entry | None, int]] = Ledger()
        """For each index: its entry, and the term in which it was first seen committed. None is an entry that
        only a snapshot stood for when the run began."""
        self.leaders: dict[str, tuple[int, Log]] = {}
        """For each present leader: its term and log."""

    def judge(self, node: str, s: RaftState, before: Mapping[str, Any]) -> dict[str, Any] | None:
        if s.role == "leader":
            self.leaders[node] = (s.current_term, s.log)
        else:
            self.leaders.pop(node, None)
        if s.commit_index > len(self.committed):
            return self.commit(s)
        if s.role == "leader" and "role" in before:
            return self.missing_entry(node, 1)
        return None

    def commit(self, s: RaftState) -> dict[str, Any] | None:
        """Record newly committed entries, and return one that a present leader of a later term lacks, if
        there is any."""
        while len(self.committed) < s.log.base:
            self.committed.add((None, s.log.base_term))
        start = len(self.committed) + 1
        for entry in s.log.entries_after(start - 1, s.commit_index - start + 1):
            self.committed.add((entry, s.current_term))
        for leader in sorted(self.leaders):
            broken = self.missing_entry(leader, start)
            if broken:
                return broken
        return None

    def missing_entry(self, leader: str, start: int) -> dict[str, Any] | None:
        """Return the first committed entry from index `start` on that `leader` should hold and does not, or
        None."""
        current, log = self.leaders[leader]
        for index in range(max(start, self.committed.first + 1, log.base + 1), len(self.committed) + 1):
            entry, term = self.committed[index - 1]
            if term < current and not log_holds(log, index, entry):
                return {"index": index, "term": term, "leader": leader, "current": current}
        return None

    def excuse(self, node: str) -> None:
        self.leaders.pop(node, None)

    def copy(self) -> Self:
        twin = self.__class__()
        twin.committed = self.committed.copy()
        twin.leaders = self.leaders.copy()
        return twin


def log_holds(log: Log, index: int, entry: Entry | None) -> bool:
    """Return whether `log` holds `entry` at `index`. An index that the log's snapshot covers counts as held;
    where `entry` is None, because it is not known here, any entry at `index` will do."""
    return index <= log.base or (index <= log.last_index and (entry is None or log.entry(index) == entry))


class StateMachineSafety(Law[RaftState]):
    """No two servers apply different entries at the same index (section 5.4.3); and a snapshot holds what the
    entries that it stands for make of a state machine (section 7).
    """

    id = "state-machine-safety"
    section = "§5.4.3"
    fields = frozenset({"last_applied", "snapshot"})

    def __init__(self) -> None:
        self.applied: Ledger[tuple[Entry | None, str]] = Ledger()
        """For each index: its entry, and who applied it first. None as in Leader Completeness."""
        self.machines: Ledger[tuple[int, Data, Sessions]] = Ledger(10)
        """The state machine at the indices where the latest snapshots were taken."""
        self.machines.add((0, {}, {}))
        self.known: frozenset[str] = frozenset()
        """Who has been judged before: the snapshot that a server begins the run with is taken on trust."""
        self.unseen = False
        """Whether one who is judged no more may have taken a snapshot of what nobody else has applied."""

    def judge(self, node: str, s: RaftState, before: Mapping[str, Any]) -> dict[str, Any] | None:
        taken, earlier = s.snapshot, before.get("snapshot", s.snapshot)
        if node not in self.known:
            self.known |= {node}
            self.trust(taken)
        index = taken.last_included_index
        if self.unseen:
            self.trust(taken)
        if index > earlier.last_included_index and (
            index > min(s.last_applied, len(self.applied))
            or self.machine_at(index) not in (None, (taken.data, taken.sessions))
        ):
            return {"index": index, "first": node, "second": node}
        for index in range(max(before.get("last_applied", 0), s.log.base) + 1, s.last_applied + 1):
            if index > s.log.last_index:
                return {"index": index, "first": node, "second": node}
            entry = s.log.entry(index)
            first, by = self.applied.setdefault(index - 1, (entry, node))
            if first not in (entry, None):
                return {"index": index, "first": by, "second": node}
        return None

    def excuse(self, node: str) -> None:
        self.unseen = True

    def trust(self, snapshot: Snapshot) -> None:
        if snapshot.last_included_index > len(self.applied):
            while len(self.applied) < snapshot.last_included_index:
                self.applied.add((None, ""))
            self.machines.add((snapshot.last_included_index, snapshot.data, snapshot.sessions))

    def machine_at(self, index: int) -> tuple[Data, Sessions] | None:
        """Return the state machine's data and sessions after the applied entries up to `index`, or None if
        that is too long ago."""
        at = bisect_right(self.machines, index, self.machines.first, key=itemgetter(0)) - 1
        if at < self.machines.first or self.machines[at][0] < self.applied.first:
            return None
        start, data, sessions = self.machines[at]
        for place in range(start, index):
            command = getattr(self.applied[place][0], "command", None)
            if isinstance(command, Command):
                data, sessions, _ = execute(data, sessions, command)
        if at == len(self.machines) - 1:
            self.machines.add((index, data, sessions))
        return data, sessions

    def copy(self) -> Self:
        twin = self.__class__()
        twin.applied = self.applied.copy()
        twin.machines = self.machines.copy()
        twin.known, twin.unseen = self.known, self.unseen
        return twin


LAWS = (ElectionSafety, LeaderAppendOnly, LogMatching, LeaderCompleteness, StateMachineSafety)
