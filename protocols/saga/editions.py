"""Sagas in earlier editions, before each correction (see `protocols/edition.py`)."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from msgspec import UNSET, UnsetType

from protocols.atomic_commit.bank import Accounts
from protocols.compensation.actor import number
from protocols.edition import BUSY_TIMERS_RUN_OUT, MONEY_MUST_BE_THERE, OLD_STEPS_REFUSED, WHOLE_RUN_CHECKED
from protocols.saga.actor import KEPT, Done, SagaNode, SagaState
from protocols.saga.laws import AllOrNothing, ReverseOrder, ended_sagas


class ForgetsOldSteps(SagaNode):
    """Drops the records of old steps without noting up to where, and so takes a late one for new."""

    def last_finished_saga(self, s: SagaState) -> int | UnsetType:
        return UNSET

    def record(self, s: SagaState, txn: str, done: Done, over: int = 0) -> None:
        s.steps = {**s.steps, txn: done}
        if len(s.steps) > 2 * KEPT:
            s.steps = {name: s.steps[name] for name in sorted(s.steps, key=number)[-KEPT:]}


class CompensatesWithoutCover(SagaNode):
    """Gives money back even if that overdraws an account."""

    def is_there(self, after: Accounts) -> bool:
        return True


class PostponesRetry(SagaNode):
    """A step of any saga restarts the timer."""

    def is_timed(self, s: SagaState, txn: str) -> bool:
        return True


class ReverseOrderUntilEnd(ReverseOrder):
    """Forgets a saga when it ends."""

    def judge(self, node: str, s: SagaState, before: Mapping[str, Any]) -> dict[str, Any] | None:
        broken = super().judge(node, s, before)
        for txn in () if broken else ended_sagas(s, before):
            self.steps.pop(txn, None)
        return broken


class AllOrNothingUntilEnd(AllOrNothing):
    """Forgets a saga when it ends, and does not check a late step."""

    def judge(self, node: str, s: SagaState, before: Mapping[str, Any]) -> dict[str, Any] | None:
        broken = super().judge(node, s, before)
        for txn in () if broken else ended_sagas(s, before):
            self.steps.pop(txn, None)
        return broken

    def late_sagas(self, changed: list[tuple[str, Done]]) -> list[str]:
        return []


BEFORE = {
    ForgetsOldSteps: OLD_STEPS_REFUSED,
    CompensatesWithoutCover: MONEY_MUST_BE_THERE,
    PostponesRetry: BUSY_TIMERS_RUN_OUT,
    ReverseOrderUntilEnd: WHOLE_RUN_CHECKED,
    AllOrNothingUntilEnd: WHOLE_RUN_CHECKED,
}
ADDED_FIELDS = {SagaState: {"forgotten": OLD_STEPS_REFUSED}}
