"""Try, Confirm, Cancel, as Apache Seata runs it (`SpringFenceHandler`, `DefaultCore`).

Each participant offers three calls. Try checks and *reserves*; if all have, the coordinator calls Confirm
everywhere, which uses the reservation, else Cancel, which releases it. Each call is a local transaction that
commits at once: no lock is held between the phases, and other transactions use what is still available.

    Try -> Tried(ok)      Confirm or Cancel -> Finished      4n messages in all

The second call is repeated until it succeeds, and any call may be late or come twice. What makes that safe is
the *fence*: a row per transaction, written together with the business change.

    row           Try       Confirm            Cancel
    none          run       error              skip, and leave `suspended`
    tried         refuse    run                run
    committed     refuse    skip, "finished"   fail
    rolled-back,
    suspended     refuse    fail               skip, "finished"

A Cancel without a row is the *empty rollback*: its Try was lost, or failed and took its row along. The row
that it leaves refuses that Try if it comes after all (*suspension*). Seata deletes rows once a transaction is
over, which is safe where every Try has a branch number of its own; here the network may double one, so the
oldest are summed up in one number, `forgotten`.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Annotated, Any, Literal

import msgspec
from msgspec.structs import replace

from protocols.actor import Effects, Span, Volatile
from protocols.atomic_commit.actor import with_name
from protocols.atomic_commit.bank import opening
from protocols.client import ClientRequest
from protocols.compensation.actor import (
    Branches,
    BranchOptions,
    BranchState,
    CoordinatorDisk,
    ParticipantDisk,
    number,
    share,
)
from protocols.key_value import Command
from protocols.tcc.messages import Cancel, Confirm, Finished, Tried, Try

# --- state --------------------------------------------------------------------------------------------------

Row = Literal["tried", "committed", "rolled-back", "suspended"]
Phase = Literal["trying", "confirming", "cancelling"]


class Account(msgspec.Struct, frozen=True, gc=False):
    """An account: what can be used, what is put aside, and what has gone elsewhere (less than 0: has come
    from there)."""

    available: int
    reserved: int = 0
    spent: int = 0


class Transaction(msgspec.Struct, frozen=True, gc=False):
    client: str
    serial: int
    amount: int
    phase: Phase = "trying"
    tried: tuple[str, ...] = ()
    finished: tuple[str, ...] = ()


class TccState(BranchState):
    transactions: CoordinatorDisk[dict[str, Transaction]] = {}
    awaited: Volatile[tuple[str, ...]] = ()
    accounts: ParticipantDisk[dict[str, Account]] = {}
    statement: ParticipantDisk[dict[str, tuple[Literal["try", "confirm", "cancel"], ...]]] = {}
    fence: ParticipantDisk[dict[str, Row]] = {}
    forgotten: ParticipantDisk[int] = 0


class TccOptions(BranchOptions, frozen=True, rename="camel", forbid_unknown_fields=True):
    try_timeout: Span = Span(150_000)
    fence_limit: Annotated[int, msgspec.Meta(ge=2, le=10_000)] = 50


class Tcc(Branches[TccState, TccOptions]):
    """One node."""

    messages = (Try, Tried, Confirm, Cancel, Finished, ClientRequest)
    timers = ("try", "retry")

    def initial(self, durable: Mapping[str, Any]) -> TccState:
        return msgspec.convert(dict(durable), TccState, strict=True)

    def open(self, s: TccState) -> None:
        held = opening(self.participants, self.me, self.options.balance)
        s.accounts = s.accounts or {name: Account(balance) for name, balance in held.items()}

    def recover(self, s: TccState, out: Effects) -> None:
        """Cancel the transactions that were not decided, and tell the participants again what was decided of
        the others."""
        for txn, x in s.transactions.items():
            if x.phase == "trying":
                out.explain("recovered-undecided", txn=txn)
                self.decide(s, txn, "cancelling", out)
            else:
                out.explain("recovered-decided", txn=txn, phase=x.phase)
                self.call(s, txn, self.participants, out)

    # --- the coordinator: Try -----------------------------------------------------------------------------

    def write_down(self, s: TccState, txn: str, c: Command, amount: int, out: Effects) -> None:
        out.explain("begin", txn=txn, client=c.client, amount=amount, participants=self.participants)
        s.transactions = {**s.transactions, txn: Transaction(c.client, c.serial, amount)}
        out.save(s)
        self.watch(s, out)
        for name in self.participants:
            out.send(name, Try(txn, amount))

    def on_tried(self, s: TccState, src: str, m: Tried, out: Effects) -> None:
        x = s.transactions.get(m.txn)
        if x is None or x.phase != "trying":
            out.explain("late-answer", txn=m.txn, participant=src)
        elif not m.ok:
            out.explain("one-failed", txn=m.txn, participant=src)
            self.decide(s, m.txn, "cancelling", out)
        else:
            x = self.change(s, m.txn, tried=with_name(x.tried, src))
            out.explain("counted", txn=m.txn, participant=src, have=len(x.tried), need=len(self.participants))
            if self.is_enough(x.tried):
                self.decide(s, m.txn, "confirming", out)

    def is_enough(self, tried: tuple[str, ...]) -> bool:
        """Confirm takes a reservation everywhere."""
        return len(tried) == len(self.participants)

    def on_try_timeout(self, s: TccState, out: Effects) -> None:
        overdue, s.awaited = [t for t in s.awaited if t in self.transactions_in_try(s)], ()
        for txn in overdue:
            missing = [name for name in self.participants if name not in s.transactions[txn].tried]
            out.explain("no-answer", txn=txn, missing=missing)
            self.decide(s, txn, "cancelling", out)
        self.watch(s, out)

    def watch(self, s: TccState, out: Effects) -> None:
        """Set the one timer that serves all: it is for the transactions that were waiting when it was set."""
        waiting = self.transactions_in_try(s)
        if not waiting:
            out.cancel_timer("try")
        elif not set(waiting).intersection(s.awaited):
            s.awaited = waiting
            out.set_timer("try", self.options.try_timeout)

    def transactions_in_try(self, s: TccState) -> tuple[str, ...]:
        return tuple(txn for txn, x in s.transactions.items() if x.phase == "trying")

    # --- the coordinator: Confirm or Cancel ---------------------------------------------------------------

    def decide(self, s: TccState, txn: str, phase: Phase, out: Effects) -> None:
        """Write the decision to disk before anybody hears of it, and call the participants. The calls are
        repeated until all have succeeded."""
        x = self.change(s, txn, phase=phase)
        if phase == "confirming":
            out.explain("confirm-all", txn=txn, quorum=x.tried, of=len(self.participants))
        else:
            out.explain("cancel-all", txn=txn)
        self.answer(s, x.client, x.serial, "committed" if phase == "confirming" else "aborted", out)
        self.call(s, txn, self.participants, out)
        self.watch(s, out)

    def call(self, s: TccState, txn: str, whom: tuple[str, ...], out: Effects) -> None:
        x = s.transactions[txn]
        for name in whom:
            out.send(name, (Confirm if x.phase == "confirming" else Cancel)(txn, x.amount))
        if self.is_timed(s, txn):
            out.set_timer("retry", self.options.retry)

    def is_timed(self, s: TccState, txn: str) -> bool:
        """Return whether the timer runs for this transaction, the oldest that is decided. If every call
        restarted it, a lost one would not be repeated while other transactions go on."""
        return txn == next(name for name, x in s.transactions.items() if x.phase != "trying")

    def on_finished(self, s: TccState, src: str, m: Finished, out: Effects) -> None:
        if m.txn not in s.transactions:
            out.explain("late-answer", txn=m.txn, participant=src)
            return
        x = self.change(s, m.txn, finished=with_name(s.transactions[m.txn].finished, src))
        have, need = len(x.finished), len(self.participants)
        out.explain("finished", txn=m.txn, participant=src, have=have, need=need)
        if have == need:
            out.explain("over", txn=m.txn)
            s.transactions = {txn: x for txn, x in s.transactions.items() if txn != m.txn}
            out.save(s)
            if len(self.transactions_in_try(s)) == len(s.transactions):
                out.cancel_timer("retry")

    def on_retry_timeout(self, s: TccState, out: Effects) -> None:
        """Confirm and Cancel are repeated until they succeed."""
        for txn, x in s.transactions.items():
            missing = tuple(name for name in self.participants if name not in x.finished)
            if x.phase != "trying":
                out.explain("called-again", txn=txn, missing=missing, phase=x.phase)
                self.call(s, txn, missing, out)

    def change(self, s: TccState, txn: str, **fields: Any) -> Transaction:
        changed = replace(s.transactions[txn], **fields)
        s.transactions = {**s.transactions, txn: changed}
        return changed

    # --- a participant: the three calls -------------------------------------------------------------------

    def on_try(self, s: TccState, src: str, m: Try, out: Effects) -> None:
        row = self.row(s, m.txn)
        if row is not None:
            out.explain("try-refused", txn=m.txn, row=row)
        elif s.refusing or not self.covers(s, m.amount):
            out.explain("try-failed", txn=m.txn, amount=m.amount)
            s.refusing = False
            out.send(src, Tried(m.txn, ok=False))  # nothing is written: the row goes with the reservation
        else:
            out.explain("reserve", txn=m.txn, amount=m.amount, accounts=tuple(s.accounts))
            self.book(s, m.txn, "try", m.amount)
            self.write(s, m.txn, "tried", out)
            out.send(src, Tried(m.txn, ok=True))

    def on_confirm(self, s: TccState, src: str, m: Confirm, out: Effects) -> None:
        row = self.row(s, m.txn)
        if self.may_confirm(row):
            out.explain("confirm", txn=m.txn, amount=m.amount)
            self.book(s, m.txn, "confirm", m.amount)
            self.write(s, m.txn, "committed", out)
            out.send(src, Finished(m.txn))
        elif row in ("committed", "forgotten"):
            out.explain("confirmed-before", txn=m.txn)
            out.send(src, Finished(m.txn))
        else:
            out.explain("confirm-impossible", txn=m.txn, row=row)

    def may_confirm(self, row: str | None) -> bool:
        return row == "tried"

    def on_cancel(self, s: TccState, src: str, m: Cancel, out: Effects) -> None:
        row = self.row(s, m.txn)
        if row == "tried":
            out.explain("cancel", txn=m.txn, amount=m.amount)
            self.book(s, m.txn, "cancel", m.amount)
            self.write(s, m.txn, "rolled-back", out)
        elif row is None:
            out.explain("empty-rollback", txn=m.txn)
            self.cancel_nothing(s, m, out)
        elif row == "committed":
            out.explain("cancel-impossible", txn=m.txn, row=row)
            return
        else:
            out.explain("cancelled-before", txn=m.txn)
        out.send(src, Finished(m.txn))

    def cancel_nothing(self, s: TccState, m: Cancel, out: Effects) -> None:
        """Record a Cancel whose Try has reserved nothing, and never will: should it still come, the row
        refuses it."""
        self.write(s, m.txn, "suspended", out)

    # --- a participant: the fence -------------------------------------------------------------------------

    def row(self, s: TccState, txn: str) -> Row | Literal["forgotten"] | None:
        return s.fence.get(txn) or ("forgotten" if number(txn) <= s.forgotten else None)

    def write(self, s: TccState, txn: str, row: Row, out: Effects) -> None:
        """Write the transaction's row of the fence. The row and the business change are one local
        transaction."""
        s.fence = {**s.fence, txn: row}
        if len(s.fence) > self.options.fence_limit:
            self.tidy(s)
        out.save(s)

    def tidy(self, s: TccState) -> None:
        """Remove the older half of the fence's rows, up to the first transaction that is not over."""
        rows = sorted(s.fence, key=number)
        old = rows[: len(rows) // 2]
        ends = next((i for i, txn in enumerate(old) if s.fence[txn] == "tried"), len(old))
        for txn in old[:ends]:
            s.forgotten = number(txn)
        s.fence = {txn: row for txn, row in s.fence.items() if number(txn) > s.forgotten}
        s.statement = {txn: lines for txn, lines in s.statement.items() if number(txn) > s.forgotten}

    # --- a participant: its accounts ----------------------------------------------------------------------

    def covers(self, s: TccState, amount: int) -> bool:
        return all(n == "book" or a.available + share(n, amount) >= 0 for n, a in s.accounts.items())

    def book(self, s: TccState, txn: str, what: Literal["try", "confirm", "cancel"], amount: int) -> None:
        """Carry a call out on each account, and add a line to its statement."""
        s.accounts = {name: CALLS[what](a, share(name, amount)) for name, a in s.accounts.items()}
        s.statement = {**s.statement, txn: (*s.statement.get(txn, ()), what)}


def reserve(a: Account, change: int) -> Account:
    """Reserve a change of the account: only what is to leave it must be put aside."""
    less = min(change, 0)
    return Account(a.available + less, a.reserved - less, a.spent)


def use(a: Account, change: int) -> Account:
    less = min(change, 0)
    return Account(a.available + change - less, a.reserved + less, a.spent - change)


def release(a: Account, change: int) -> Account:
    less = min(change, 0)
    return Account(a.available - less, a.reserved + less, a.spent)


CALLS = {"try": reserve, "confirm": use, "cancel": release}
