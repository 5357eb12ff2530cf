"""HDFS with two NameNodes and a quorum of JournalNodes, after "HDFS High Availability Using the Quorum
Journal Manager" and the code of Hadoop 3.

The first nodes are NameNodes (`name_node.py`), the others JournalNodes (`journal_node.py`); how the first
write to the others is in `quorum_journal.py`. Who is active is decided outside: by an operator, or by
failover controllers with a lock in ZooKeeper, which are programs (`protocols/zookeeper/recipes/hdfs.py`).

Two NameNodes may be active at a time. What keeps the namespace whole is that a majority of JournalNodes takes
edits of one epoch alone.

Left out: blocks and DataNodes, checkpoints (a NameNode that begins reads all edits), and the standby's
reading along: it reads when it becomes active.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, ClassVar

import msgspec

from protocols.actor import Effects, Impossible
from protocols.client import ClientRequest
from protocols.hdfs.journal_node import JournalNode
from protocols.hdfs.messages import REQUESTS, HaCall, JournalReply
from protocols.hdfs.name_node import NameNode
from protocols.hdfs.state import HdfsOptions, HdfsState
from protocols.key_value import Command


class Hdfs(NameNode, JournalNode):
    """One node: a NameNode, or a JournalNode."""

    messages = (ClientRequest, HaCall, JournalReply, *REQUESTS)
    timers = ("journal", "roll")
    work_timers = ("roll",)
    operations: ClassVar[Mapping[str, tuple[str, ...]]] = {"mkdir": ("key",), "delete": ("key",), "ls": ()}
    orders = {"transition-to-active": (), "transition-to-standby": (), "roll-edits": (), "start-namenode": ()}

    @classmethod
    def check(cls, members: tuple[str, ...], options: HdfsOptions) -> None:
        if not 0 < options.namenodes < len(members):
            raise Impossible("no-journalnodes", nodes=len(members), namenodes=options.namenodes)

    @classmethod
    def workload(cls, number: int) -> Command:
        return Command("mkdir" if number % 2 else "delete", f"/logs/{'abc'[(number - 1) // 2 % 3]}")

    def initial(self, durable: Mapping[str, Any]) -> HdfsState:
        return msgspec.convert(dict(durable), HdfsState)

    def start(self, s: HdfsState, out: Effects) -> None:
        s.role = "journalnode" if self.me in self.journalnodes else "standby"

    def leadership(self, s: HdfsState) -> int | None:
        return s.epoch if s.role == "active" else None

    def on_journal_reply(self, s: HdfsState, src: str, m: JournalReply, out: Effects) -> None:
        if s.role == "journalnode":
            self.store_copied_edits(s, m, out)
        else:
            self.answered(s, src, m, out)
