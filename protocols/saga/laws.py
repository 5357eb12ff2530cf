"""What a saga guarantees ("Sagas", section 2): T1 … Tn, or T1 … Tj Cj … C1. Isolation is not among it, but
with a semantic lock nobody builds on what may be undone."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Self

from protocols.edition import JUDGED_BY_MORE
from protocols.law import Law, once_a_change
from protocols.saga.actor import Done, SagaOptions, SagaState


class Steps(Law[SagaState]):
    """Keeps, for each saga that is not over, what became of its steps."""

    def __init__(self) -> None:
        self.steps: dict[str, dict[int, tuple[str, str]]] = {}
        """By the step's number: its participant, and its status."""

    def note(self, node: str, s: SagaState, before: Mapping[str, Any]) -> list[tuple[str, Done]]:
        """Record the steps that have just changed, and return them."""
        new = changed_steps(s, before)
        for txn, done in new:
            steps = self.steps[txn] = self.steps[txn].copy() if txn in self.steps else {}
            steps[done.number] = node, done.status
        return new

    def copy(self) -> Self:
        twin = self.__class__()
        twin.steps = self.steps.copy()
        return twin


@once_a_change
def changed_steps(s: SagaState, before: Mapping[str, Any]) -> list[tuple[str, Done]]:
    """Return what is new in the table of steps. Most often that is one more, at its end."""
    old, new = before["steps"], s.steps
    last = next(reversed(new), None)
    if last is not None and last not in old and len(new) <= len(old) + 1:
        return [(last, new[last])]
    return [(txn, done) for txn, done in new.items() if done is not old.get(txn)]


def ended_sagas(s: SagaState, before: Mapping[str, Any]) -> list[str]:
    """Return the sagas that have just ended; a crash ends none."""
    if not s.role or before["sagas"].keys() <= s.sagas.keys():
        return []
    return sorted(before["sagas"].keys() - s.sagas.keys())


class ReverseOrder(Steps):
    """Compensations run in the reverse order of the steps."""

    id = "saga-reverse-order"
    section = "§2"
    fields = frozenset({"steps", "sagas"})

    def judge(self, node: str, s: SagaState, before: Mapping[str, Any]) -> dict[str, Any] | None:
        for txn, done in self.note(node, s, before) if "steps" in before else ():
            if done.status in ("compensated", "kept"):
                later = [
                    n for n, (_, status) in self.steps[txn].items() if n > done.number and status == "done"
                ]
                if later:
                    return {"txn": txn, "number": done.number, "later": max(later)}
        for txn in ended_sagas(s, before) if "sagas" in before else ():
            self.steps.pop(txn, None)
        return None


class AllOrNothing(Steps):
    """When a saga is over, all of its steps are done, or all that were are compensated."""

    id = "saga-all-or-nothing"
    section = "§2"
    fields = frozenset({"steps", "sagas"})

    def judge(self, node: str, s: SagaState, before: Mapping[str, Any]) -> dict[str, Any] | None:
        if "steps" in before:
            self.note(node, s, before)
        for txn in ended_sagas(s, before) if "sagas" in before else ():
            steps = self.steps.pop(txn, {})
            left = [n for n, (_, status) in steps.items() if status in ("done", "kept")]
            undone = [n for n, (_, status) in steps.items() if status in ("refused", "compensated")]
            if left and undone:
                return {"txn": txn, "number": max(left), "participant": steps[max(left)][0]}
        return None


class Conservation(Law[SagaState]):
    """Whenever no saga is under way, B has gained what A has lost, and every book says so."""

    id = "saga-conservation"
    section = "§1"
    fields = frozenset({"accounts", "sagas"})

    def __init__(self) -> None:
        self.opening: dict[str, int] = {}
        self.moved: dict[str, int] = {}
        self.busy = False

    def judge(self, node: str, s: SagaState, before: Mapping[str, Any]) -> dict[str, Any] | None:
        for account, now in s.accounts.items():
            opened = self.opening.setdefault(name := f"{node} {account}", now)
            self.moved[name] = opened - now if account == "A" else now - opened
        if s.role == "coordinator":
            self.busy = bool(s.sagas)
        if self.busy or len(set(self.moved.values())) < 2:
            return None
        first, amount = next(iter(self.moved.items()))
        second = next(account for account, moved in self.moved.items() if moved != amount)
        return {"first": first, "amount": amount, "second": second, "other": self.moved[second]}

    def copy(self) -> Self:
        twin = self.__class__()
        twin.opening, twin.moved, twin.busy = self.opening.copy(), self.moved.copy(), self.busy
        return twin


class NoOverdraft(Law[SagaState]):
    """No account is overdrawn: not by a step, and not by a compensation (section 6)."""

    id = "saga-no-overdraft"
    section = "§6"
    fields = frozenset({"accounts"})
    since = JUDGED_BY_MORE

    def judge(self, node: str, s: SagaState, before: Mapping[str, Any]) -> dict[str, Any] | None:
        for name, balance in s.accounts.items():
            if balance < 0 and name != "book":
                return {"node": node, "account": name, "amount": balance}
        return None

    def copy(self) -> Self:
        return self.__class__()


class NoDirtyRead(Law[SagaState]):
    """With a semantic lock, nobody touches an account whose last step may still be compensated."""

    id = "saga-no-dirty-read"
    section = "semantic lock"
    fields = frozenset({"accounts"})

    @classmethod
    def of(cls, options: SagaOptions) -> Self | None:
        return cls() if options.lock else None

    def judge(self, node: str, s: SagaState, before: Mapping[str, Any]) -> dict[str, Any] | None:
        holder = before.get("pending", s.pending)
        if s.role and before["accounts"] and holder and s.pending != holder:
            return {"node": node, "txn": s.pending, "holder": holder}
        return None

    def copy(self) -> Self:
        return self.__class__()


LAWS = (ReverseOrder, AllOrNothing, Conservation, NoOverdraft, NoDirtyRead)
