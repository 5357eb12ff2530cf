"""What TCC must keep. The laws look at accounts and their statements, not at the fence that protects them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Self

from protocols.compensation.actor import number
from protocols.edition import JUDGED_BY_MORE
from protocols.law import Law, Table, once_a_change
from protocols.tcc.actor import TccState

Lines = tuple[str, ...]
"""What a participant has carried out for a transaction, in order."""
NOTHING: Mapping[str, Lines] = {}


@once_a_change
def changed_transactions(s: TccState, before: Mapping[str, Any]) -> list[str]:
    """Return the transactions for which a participant has carried out another call. Mostly that is one, and
    one of the latest."""
    if "statement" not in before:
        return []
    old, new = before["statement"], s.statement
    for txn in reversed(new):
        if new[txn] is not old.get(txn):
            if old | {txn: new[txn]} == new:
                return [txn]
            break
    return [txn for txn, lines in new.items() if lines is not old.get(txn)]


class Conservation(Law[TccState]):
    """Available, reserved and spent always make the same sum, and nobody releases what was never reserved."""

    id = "tcc-conservation"
    section = "Try, Confirm, Cancel"
    fields = frozenset({"accounts"})

    def __init__(self) -> None:
        self.opening: dict[str, int] = {}

    def judge(self, node: str, s: TccState, before: Mapping[str, Any]) -> dict[str, Any] | None:
        for name, a in s.accounts.items():
            key = f"{node} {name}"
            held = a.available + a.reserved + a.spent
            if (
                held != self.opening.setdefault(key, held)
                or a.reserved < 0
                or (a.available < 0 and name != "book")
            ):
                return {"node": node, "account": name, "available": a.available, "reserved": a.reserved}
        return None

    def copy(self) -> Self:
        twin = self.__class__()
        twin.opening = self.opening.copy()
        return twin


class Once(Law[TccState]):
    """A reservation is made once, and then either used once or released once."""

    id = "tcc-once"
    section = "Try, Confirm, Cancel"
    fields = frozenset({"statement"})

    def judge(self, node: str, s: TccState, before: Mapping[str, Any]) -> dict[str, Any] | None:
        for txn in changed_transactions(s, before):
            lines = s.statement[txn]
            if len(lines) > 1 and (len(lines) > 2 or lines[0] == lines[1]):
                return {"node": node, "txn": txn, "calls": lines}
        return None

    def copy(self) -> Self:
        return self.__class__()


class Released(Law[TccState]):
    """When a transaction is over, nothing stays reserved for it."""

    id = "tcc-released"
    section = "Try, Confirm, Cancel"
    fields = frozenset({"transactions", "statement"})

    def __init__(self) -> None:
        self.over: Table[str, bool] = Table()
        self.open: dict[str, tuple[str, ...]] = {}
        """For each participant: the transactions that it has reserved something for."""

    def judge(self, node: str, s: TccState, before: Mapping[str, Any]) -> dict[str, Any] | None:
        if "statement" in before:
            changed = changed_transactions(s, before)
            reserving = self.open[node] = self.reserving_transactions(node, s, before, changed)
            for txn in changed:
                if txn in reserving and self.over.get(txn):
                    return {"node": node, "txn": txn}
        if s.role and "transactions" in before:  # a crash ends none
            for txn in before["transactions"]:
                if txn not in s.transactions and (broken := self.end(txn)):
                    return broken
        return None

    def end(self, txn: str) -> dict[str, Any] | None:
        """Judge that the coordinator has done with a transaction."""
        self.over.setdefault(txn, True)
        for node, reserving in self.open.items():
            if txn in reserving:
                return {"node": node, "txn": txn}
        return None

    def reserving_transactions(
        self, node: str, s: TccState, before: Mapping[str, Any], changed: list[str]
    ) -> tuple[str, ...]:
        """Return the transactions for which a participant has reserved something."""
        if len(s.statement) < len(before["statement"]):
            return tuple([txn for txn, lines in s.statement.items() if lines == ("try",)])
        reserving = [*self.open.get(node, ())]
        for txn in changed:
            if txn in reserving:
                reserving.remove(txn)
            if s.statement[txn] == ("try",):
                reserving.append(txn)
        return tuple(reserving)

    def copy(self) -> Self:
        twin = self.__class__()
        twin.over, twin.open = self.over.copy(), self.open.copy()
        return twin


class AllReserved(Law[TccState]):
    """Nobody uses a reservation before everybody has one."""

    id = "tcc-all-reserved"
    section = "Confirm"
    fields = frozenset({"accounts", "statement"})

    def __init__(self) -> None:
        self.participants: frozenset[str] = frozenset()
        self.tried: Table[tuple[str, str], bool] = Table(5_000)

    def judge(self, node: str, s: TccState, before: Mapping[str, Any]) -> dict[str, Any] | None:
        if s.accounts and node not in self.participants:
            self.participants |= {node}
        for txn in changed_transactions(s, before):
            self.tried.setdefault((node, txn), True)
            if s.statement[txn][-1] != "confirm":
                continue
            missing = []
            for other in self.participants:
                if other != node and not self.tried.get((other, txn)):
                    missing.append(other)
            if missing:
                return {"node": node, "txn": txn, "missing": min(missing)}
        return None

    def copy(self) -> Self:
        twin = self.__class__()
        twin.participants, twin.tried = self.participants, self.tried.copy()
        return twin


class AllOrNothing(Law[TccState]):
    """What one participant has paid, all others have paid or still have reserved."""

    id = "tcc-all-or-nothing"
    section = "Confirm, Cancel"
    fields = frozenset({"accounts", "statement"})
    since = JUDGED_BY_MORE

    def __init__(self) -> None:
        self.statements: dict[str, Mapping[str, Lines]] = {}
        self.forgotten: dict[str, int] = {}
        """For each participant, up to which transaction its statement has been tidied up."""

    def judge(self, node: str, s: TccState, before: Mapping[str, Any]) -> dict[str, Any] | None:
        if not s.accounts and node not in self.statements:
            return None
        self.statements[node], self.forgotten[node] = s.statement, s.forgotten
        for txn in changed_transactions(s, before):
            last = s.statement[txn][-1]
            if last == "confirm" and (other := self.find(txn, paid=False)):
                return {"txn": txn, "node": node, "other": other}
            if last == "cancel" and (other := self.find(txn, paid=True)):
                return {"txn": txn, "node": other, "other": node}
        old = before.get("statement", NOTHING)
        if len(s.statement) >= len(old):
            return None
        for txn in sorted(old.keys() - s.statement.keys()):
            if number(txn) > s.forgotten and (other := self.find(txn, paid=True)):
                return {"txn": txn, "node": other, "other": node}
        return None

    def find(self, txn: str, paid: bool) -> str:
        """Return a participant that has confirmed (if `paid`), or one that has neither confirmed nor reserved
        (if not), or "" if there is none."""
        last = "confirm" if paid else "cancel"
        for name, statement in self.statements.items():
            lines = statement.get(txn)
            if lines is None:
                if not paid and number(txn) > self.forgotten[name]:
                    return name
            elif lines[-1] == last:
                return name
        return ""

    def copy(self) -> Self:
        twin = self.__class__()
        twin.statements, twin.forgotten = self.statements.copy(), self.forgotten.copy()
        return twin


LAWS = (Conservation, Once, Released, AllReserved, AllOrNothing)
