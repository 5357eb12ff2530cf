"""Stores a branch anew when its past has been rewritten. The costly part is done beside the event loop."""

import gc
from dataclasses import dataclass
from itertools import batched, chain
from typing import cast

from app.rooms.branch import Branch
from app.rooms.persistence import COMMAND, KEYFRAME, OF_BRANCHES, Persistence, Row, StoredBranch
from app.rooms.record import Record
from app.rooms.write_barrier import WriteBarrier
from app.storage.database import Database, Value

ROWS_PER_INSERT = 100


@dataclass(frozen=True)
class BranchRows:
    """The commands and keyframes that store a branch up to event `head`."""

    head: int
    stored: StoredBranch
    writes: list[tuple[str, Row]]

    def replace_in(self, persistence: Persistence, branch: str) -> None:
        """Write them in place of the branch's rows. `store_changes` must follow, which adds the rest."""
        for table in OF_BRANCHES:
            sql = f"DELETE FROM {table} WHERE room = ? AND branch = ?"
            persistence.database.write(sql, persistence.record.id, branch)
        for sql, values in self.writes:
            persistence.database.write(sql, *values)
        persistence.branches[branch] = self.stored


class _Recorder:
    """Takes the place of a database, and collects what is written."""

    def __init__(self) -> None:
        self.rows: dict[str, list[Row]] = {COMMAND: [], KEYFRAME: []}

    def write(self, sql: str, *values: Value) -> int:
        self.rows.setdefault(sql, []).append(values)
        return 0


def rows_of(record: Record, branch: Branch) -> BranchRows:
    """Return the rows of a branch that has no actions, and that nobody else uses."""
    recorder = _Recorder()
    persistence = Persistence(record, WriteBarrier(), lambda _: False, cast(Database, recorder))
    gc.disable()  # a keyframe's many temporary objects would start a collection, which stops every thread
    try:
        persistence.store_branch(branch)
    finally:
        gc.enable()
    writes = [(KEYFRAME, row) for row in recorder.rows[KEYFRAME]]
    placeholders = COMMAND[COMMAND.rindex("(") :]
    for rows in batched(recorder.rows[COMMAND], ROWS_PER_INSERT, strict=False):
        writes.append((COMMAND + f", {placeholders}" * (len(rows) - 1), tuple(chain(*rows))))
    stored = persistence.branches[branch.id]
    stored.row = ()
    return BranchRows(branch.timeline.head, stored, writes)
