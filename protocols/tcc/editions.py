"""TCC in earlier editions, before each correction (see `protocols/edition.py`)."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from protocols.edition import BUSY_TIMERS_RUN_OUT, WHOLE_RUN_CHECKED
from protocols.tcc.actor import Tcc, TccState
from protocols.tcc.laws import AllOrNothing, Lines, Released


class PostponesRetry(Tcc):
    """A call for any transaction restarts the timer."""

    def is_timed(self, s: TccState, txn: str) -> bool:
        return True


class ReleasedByChanges(Released):
    """Looks at the whole statement only when it has become shorter."""

    def reserving_transactions(
        self, node: str, s: TccState, before: Mapping[str, Any], changed: list[str]
    ) -> tuple[str, ...]:
        if len(s.statement) < len(before["statement"]):
            return super().reserving_transactions(node, s, before, changed)
        reserving = [*self.open.get(node, ())]
        for txn in changed:
            if txn in reserving:
                reserving.remove(txn)
            if s.statement[txn] == ("try",):
                reserving.append(txn)
        return tuple(reserving)


class AllOrNothingInStatements(AllOrNothing):
    """Notices dropped transactions only when a statement has become shorter, and forgets tidied ones."""

    def judge_dropped(self, node: str, s: TccState, old: Mapping[str, Lines]) -> dict[str, Any] | None:
        return super().judge_dropped(node, s, old) if len(s.statement) < len(old) else None

    def note_tidied(self, node: str, txn: str, last: str) -> None:
        return


BEFORE = {
    ReleasedByChanges: WHOLE_RUN_CHECKED,
    AllOrNothingInStatements: WHOLE_RUN_CHECKED,
    PostponesRetry: BUSY_TIMERS_RUN_OUT,
}
