"""Sagas: Garcia-Molina & Salem, "Sagas" (1987), sections cited.

A long transaction is a sequence of short ones, T1 … Tn, each of which commits at once. If Tj fails, what has
been done is compensated, the latest first: T1 … Tj-1 Cj-1 … C1 (section 2). A compensation undoes what a
step *meant*, not the state: others may have used it since (section 1). With `recovery = "forward"` a step
that fails is tried again until it succeeds (section 5); then no compensation is needed.

One step takes a message and its answer: 2n for a saga that succeeds, 4j - 2 for one that fails at step j.

Nobody waits for a lock, so others see the money of a saga that may still be undone: the *dirty read*. They
may spend it, too. Then it cannot be given back, and the saga is stuck until there is money again (section 6).
The cure is a *semantic lock* (`lock`): a step marks the account as pending, and until the saga is over no
other takes it. What cannot be undone, such as a letter that is posted, is named in `irreversible`: a saga
that fails after such a step is shown to end half done.

Left out: save-points, parallel sagas, and a saga that its client aborts (sections 3, 4, 8).
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Literal

import msgspec
from msgspec import UnsetType
from msgspec.structs import replace

from protocols.actor import Effects, Impossible
from protocols.atomic_commit.actor import with_name
from protocols.atomic_commit.bank import Accounts, opening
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
from protocols.saga.messages import Compensate, Compensated, Release, Released, Step, Stepped

KEPT = 100
"""Steps that a participant remembers, of sagas that are over. It refuses older ones: whatever comes so late,
comes twice."""

# --- state --------------------------------------------------------------------------------------------------

Phase = Literal["forward", "backward", "releasing"]


class Saga(msgspec.Struct, frozen=True, gc=False):
    """A saga as the log has it: `at` is the number of the step, or compensation, under way."""

    client: str
    serial: int
    amount: int
    phase: Phase = "forward"
    at: int = 1
    released: tuple[str, ...] = ()


class Done(msgspec.Struct, frozen=True, gc=False):
    """The result of a participant's step; `before` is what its account held."""

    number: int
    status: Literal["done", "refused", "compensated", "kept"]
    before: Accounts = {}


class SagaState(BranchState):
    sagas: CoordinatorDisk[dict[str, Saga]] = {}
    accounts: ParticipantDisk[Accounts] = {}
    steps: ParticipantDisk[dict[str, Done]] = {}
    pending: ParticipantDisk[str] = ""
    forgotten: ParticipantDisk[int] = 0


class SagaOptions(BranchOptions, frozen=True, rename="camel", forbid_unknown_fields=True):
    recovery: Literal["backward", "forward"] = "backward"
    lock: bool = False
    irreversible: tuple[str, ...] = ()


class SagaNode(Branches[SagaState, SagaOptions]):
    """One node."""

    messages = (Step, Stepped, Compensate, Compensated, Release, Released, ClientRequest)
    timers = ("retry",)

    @classmethod
    def check(cls, members: tuple[str, ...], options: SagaOptions) -> None:
        super().check(members, options)
        for name in options.irreversible:
            if name not in members:
                raise Impossible("unknown-participant", name=name[:60], known=", ".join(members))

    def initial(self, durable: Mapping[str, Any]) -> SagaState:
        return msgspec.convert(dict(durable), SagaState, strict=True)

    def open(self, s: SagaState) -> None:
        s.accounts = s.accounts or opening(self.participants, self.me, self.options.balance)

    def recover(self, s: SagaState, out: Effects) -> None:
        """Resume every saga where the log has it (section 4)."""
        for txn, saga in s.sagas.items():
            out.explain("recovered", txn=txn, phase=saga.phase, number=saga.at)
            self.go_on(s, txn, out)

    # --- the coordinator: one step after the other --------------------------------------------------------

    def under_way(self, s: SagaState) -> dict[str, Saga]:
        return s.sagas

    def write_down(self, s: SagaState, txn: str, c: Command, amount: int, out: Effects) -> None:
        out.explain("begin", txn=txn, client=c.client, amount=amount, participants=self.participants)
        s.sagas = {**s.sagas, txn: Saga(c.client, c.serial, amount)}
        out.save(s)
        self.go_on(s, txn, out)

    def go_on(self, s: SagaState, txn: str, out: Effects) -> None:
        """Ask for the step, or the compensation, that is due."""
        saga = s.sagas[txn]
        if self.is_timed(s, txn):
            out.set_timer("retry", self.options.retry)
        if saga.phase == "releasing":
            for name in self.participants:
                if name not in saga.released:
                    out.send(name, Release(txn))
        elif saga.phase == "forward":
            out.send(
                self.participants[saga.at - 1], Step(txn, saga.at, saga.amount, self.last_finished_saga(s))
            )
        else:
            out.send(self.participants[saga.at - 1], Compensate(txn, saga.at, saga.amount))

    def is_timed(self, s: SagaState, txn: str) -> bool:
        """Return whether the timer runs for this saga, the oldest. If every step restarted it, a lost one
        would not be repeated while other sagas go on."""
        return txn == next(iter(s.sagas))

    def last_finished_saga(self, s: SagaState) -> int | UnsetType:
        """Return the number up to which all sagas are over."""
        return number(next(iter(s.sagas))) - 1

    def on_stepped(self, s: SagaState, src: str, m: Stepped, out: Effects) -> None:
        saga = s.sagas.get(m.txn)
        if saga is None or (saga.phase, saga.at) != ("forward", m.number):
            out.explain("late-answer", txn=m.txn, participant=src)
        elif not m.ok and self.options.recovery == "forward":
            out.explain("try-again", txn=m.txn, participant=src, number=m.number)  # when the timer fires
        elif not m.ok:
            out.explain("failed", txn=m.txn, participant=src, number=m.number, steps=m.number - 1)
            self.compensate(s, m.txn, self.first_to_undo(m.number), out)
        elif m.number < len(self.participants):
            out.explain("next", txn=m.txn, number=m.number + 1, participant=self.participants[m.number])
            self.change(s, m.txn, out, at=m.number + 1)
            self.go_on(s, m.txn, out)
        else:
            out.explain("complete", txn=m.txn, quorum=self.participants, of=len(self.participants))
            self.end(s, m.txn, "committed", out)

    def first_to_undo(self, failed: int) -> int:
        """Return the number of the latest step that was done."""
        return failed - 1

    def next_to_undo(self, saga: Saga) -> int:
        """Return the number of the step before the one that was undone last, or 0 when all are undone."""
        return saga.at - 1

    def compensate(self, s: SagaState, txn: str, at: int, out: Effects) -> None:
        if at:
            self.change(s, txn, out, phase="backward", at=at)
            self.go_on(s, txn, out)
        else:
            out.explain("undone", txn=txn)
            self.end(s, txn, "aborted", out)

    def on_compensated(self, s: SagaState, src: str, m: Compensated, out: Effects) -> None:
        saga = s.sagas.get(m.txn)
        if saga is None or (saga.phase, saga.at) != ("backward", m.number):
            out.explain("late-answer", txn=m.txn, participant=src)
        else:
            out.explain("counted", txn=m.txn, participant=src, number=m.number)
            self.compensate(s, m.txn, self.next_to_undo(saga), out)

    def end(self, s: SagaState, txn: str, result: str, out: Effects) -> None:
        saga = s.sagas[txn]
        if self.options.lock:
            s.sagas = {**s.sagas, txn: replace(saga, phase="releasing")}
        else:
            self.forget(s, txn, out)
        self.answer(s, saga.client, saga.serial, result, out)
        if self.options.lock:
            self.go_on(s, txn, out)

    def on_released(self, s: SagaState, src: str, m: Released, out: Effects) -> None:
        saga = s.sagas.get(m.txn)
        if saga is None or saga.phase != "releasing":
            out.explain("late-answer", txn=m.txn, participant=src)
            return
        released = with_name(saga.released, src)
        out.explain("released", txn=m.txn, participant=src)
        if len(released) == len(self.participants):
            self.forget(s, m.txn, out)
            out.save(s)
        else:
            s.sagas = {**s.sagas, m.txn: replace(saga, released=released)}

    def on_retry_timeout(self, s: SagaState, out: Effects) -> None:
        """Repeat every request that has not been answered."""
        for txn, saga in s.sagas.items():
            out.explain("asked-again", txn=txn, number=saga.at)
            self.go_on(s, txn, out)

    def change(self, s: SagaState, txn: str, out: Effects, **fields: Any) -> None:
        """Change these fields of a saga, and write the log before the next message leaves (section 4)."""
        s.sagas = {**s.sagas, txn: replace(s.sagas[txn], **fields)}
        out.save(s)

    def forget(self, s: SagaState, txn: str, out: Effects) -> None:
        s.sagas = {name: saga for name, saga in s.sagas.items() if name != txn}
        if not s.sagas:
            out.cancel_timer("retry")

    # --- a participant ------------------------------------------------------------------------------------

    def on_step(self, s: SagaState, src: str, m: Step, out: Effects) -> None:
        known = s.steps.get(m.txn)
        if known is None and number(m.txn) <= s.forgotten:
            out.explain("step-too-late", txn=m.txn)
        elif known is not None and (known.status != "refused" or self.options.recovery == "backward"):
            out.explain("step-again", txn=m.txn, status=known.status)
            out.send(src, Stepped(m.txn, m.number, ok=known.status != "refused"))
        elif self.must_wait(s, m.txn):
            out.explain("pending", txn=m.txn, holder=s.pending)  # it is asked again
        else:
            after = {name: now + share(name, m.amount) for name, now in s.accounts.items()}
            ok = not s.refusing and covers(after)
            s.refusing = False
            self.record(s, m.txn, Done(m.number, "done" if ok else "refused", s.accounts), m.over or 0)
            if ok:
                out.explain("step", txn=m.txn, number=m.number, amount=m.amount, accounts=tuple(after))
                s.accounts, s.pending = after, m.txn if self.options.lock else ""
            else:
                out.explain("refuse", txn=m.txn, number=m.number, amount=m.amount)
            out.save(s)
            out.send(src, Stepped(m.txn, m.number, ok=ok))

    def must_wait(self, s: SagaState, txn: str) -> bool:
        """Return whether another saga's money lies here that may be taken back (semantic lock)."""
        return self.options.lock and s.pending not in ("", txn)

    def on_compensate(self, s: SagaState, src: str, m: Compensate, out: Effects) -> None:
        done = s.steps.get(m.txn)
        if done is None or done.status != "done":
            out.explain("compensated-before", txn=m.txn)
        elif self.me in self.options.irreversible:
            out.explain("irreversible", txn=m.txn, number=m.number)
            self.record(s, m.txn, replace(done, status="kept"))
            out.save(s)
        else:
            after = self.accounts_after_undoing(s.accounts, done, m.amount)
            if not self.is_there(after):
                out.explain("money-gone", txn=m.txn, amount=m.amount)
                return  # it is asked again
            out.explain("compensate", txn=m.txn, number=m.number, amount=m.amount)
            s.accounts = after
            self.record(s, m.txn, replace(done, status="compensated"))
            out.save(s)
        out.send(src, Compensated(m.txn, m.number))

    def is_there(self, after: Accounts) -> bool:
        """Return whether the accounts hold what must be given back: others may have spent it (section 6)."""
        return covers(after)

    def accounts_after_undoing(self, accounts: Accounts, done: Done, amount: int) -> Accounts:
        """Return the accounts after what the step moved is moved back. What others have done since stays."""
        return {name: now - share(name, amount) for name, now in accounts.items()}

    def on_release(self, s: SagaState, src: str, m: Release, out: Effects) -> None:
        if s.pending == m.txn:
            out.explain("release", txn=m.txn)
            s.pending = ""
            out.save(s)
        out.send(src, Released(m.txn))

    def record(self, s: SagaState, txn: str, done: Done, over: int = 0) -> None:
        """Record what this service has done for a saga. Of old sagas, which nobody asks about any more, only
        the latest are kept."""
        s.steps = {**s.steps, txn: done}
        if len(s.steps) <= 2 * KEPT:
            return
        latest = sorted(s.steps, key=number)[-KEPT:]
        s.forgotten = max(s.forgotten, min(over, number(latest[0]) - 1))
        s.steps = {name: step for name, step in s.steps.items() if number(name) > s.forgotten}


def covers(accounts: Accounts) -> bool:
    """Return whether no account is overdrawn; a book may say that more has gone than come."""
    return min(accounts.get("A", 0), accounts.get("B", 0)) >= 0
