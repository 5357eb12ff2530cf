"""The replication of one partition, as in Kafka 3.9 with ZooKeeper.

The last node runs ZooKeeper. Each of the others is a broker with one replica, and has these parts:

    leader.py      appends, counts fetches, raises the high watermark, and proposes changes of the ISR
    follower.py    fetches, and cuts what diverges (with log.py)
    controller.py  registers the broker; on one broker, writes decisions to ZooKeeper and tells the others
    elections.py   what the controller decides
    session.py     the session in ZooKeeper, whose end is how a failure is noticed

A replica knows two things of the controller: "here is the new state" (below), and "change the ISR if the
version is still v".

Left out: consumer groups, transactions, retention, reassignment, and the wire protocol.
"""

from __future__ import annotations

from collections.abc import Mapping
from itertools import pairwise
from string import ascii_lowercase
from typing import Any, ClassVar

import msgspec

from protocols.actor import Effects, Impossible, durable_fields
from protocols.kafka.controller import Controller
from protocols.kafka.follower import Follower
from protocols.kafka.leader import Leader
from protocols.kafka.log import with_records
from protocols.kafka.messages import (
    STALE_CONTROLLER_EPOCH,
    AlterPartition,
    AlterPartitionResponse,
    Consume,
    ElectLeader,
    Fetch,
    FetchResponse,
    LeaderAndIsr,
    LeaderAndIsrResponse,
    Metadata,
    MetadataResponse,
    Partition,
    Produce,
)
from protocols.kafka.session import UNAWAITED
from protocols.kafka.state import KafkaOptions, KafkaState
from protocols.key_value import Command
from protocols.zookeeper.messages import SERVER_PACKETS, Call
from protocols.zookeeper.operations import CloseSession


class Kafka(Leader, Follower, Controller):
    """One broker."""

    messages = (
        Produce, Consume, Metadata, Fetch, FetchResponse, LeaderAndIsr, LeaderAndIsrResponse, AlterPartition,
        AlterPartitionResponse, ElectLeader, *SERVER_PACKETS,
    )  # fmt: skip
    timers = (
        "fetch", "fetch_wait", "produce", "commit", "lag", "propose", "announce", "checkpoint", "flush",
        "ping", "silence", "reconnect", "pause",
    )  # fmt: skip
    work_timers = ("checkpoint", "flush")
    operations: ClassVar[Mapping[str, tuple[str, ...]]] = {"produce": ("value",), "consume": ()}
    orders = {"elect": ("node",), "flush": (), "stop-broker": (), "start-broker": ()}

    @classmethod
    def check(cls, members: tuple[str, ...], options: KafkaOptions) -> None:
        brokers = members[: -options.zookeepers]
        if not brokers:
            raise Impossible("no-brokers", nodes=len(members), zookeepers=options.zookeepers)
        for name in (*options.first_isr, options.first_controller or brokers[-1]):
            if name not in brokers:
                raise Impossible("not-a-broker", node=name, known=", ".join(brokers))
        if options.eligible_leader_replicas and not options.strict_min_isr:
            raise Impossible("elr-needs-strict")

    @classmethod
    def machines_apart(cls, members: tuple[str, ...], options: KafkaOptions) -> tuple[str, ...]:
        return members[-options.zookeepers :]

    @classmethod
    def workload(cls, number: int) -> Command:
        return Command("produce", value=f"m{number}")

    def leadership(self, s: KafkaState) -> int | None:
        return s.leader_epoch if s.role == "leader" else None

    # --- starting and stopping ----------------------------------------------------------------------------

    def initial(self, durable: Mapping[str, Any]) -> KafkaState:
        """Read a disk. A record can be given by its epoch alone. Its value is then a letter for its offset,
        and the epoch: `log = [1, 1, 2]` is a1, b1, c2."""
        given = durable.get("log", ())
        if isinstance(given, list | tuple):
            given = [
                {"epoch": item, "value": f"{ascii_lowercase[offset % 26]}{item}"}
                if isinstance(item, int)
                else item
                for offset, item in enumerate(given)
            ]
        s = msgspec.convert({**durable, "log": given}, KafkaState)
        s.flushed = len(s.log)
        epochs = (0, *(record.epoch for record in s.log), self.options.first_epoch)
        if any(a > b for a, b in pairwise(epochs)):
            raise ValueError("the epochs of a log must rise from 0 to at most the option firstEpoch")
        if not 0 <= s.checkpoint <= len(s.log) or s.connection < 0:
            raise ValueError("checkpoint must lie within the log, and connection must not be negative")
        return s

    def start(self, s: KafkaState, out: Effects) -> None:
        """Recover the log. The broker neither leads nor follows until the controller has told it to."""
        if self.me in self.zookeepers:
            s.role = "zookeeper"
            return
        s.role, s.clean_shutdown = "starting", False
        s.epochs = with_records((), s.log)
        s.high_watermark = s.checkpoint = min(s.checkpoint, len(s.log))
        out.set_timer("checkpoint", self.options.checkpoint_interval)
        out.set_timer("flush", self.options.flush_interval)
        self.connect(s, out)

    def restart(self, s: KafkaState, out: Effects) -> None:
        s.unclean = not s.clean_shutdown and self.me in self.replicas
        self.start(s, out)
        if self.me in self.replicas:
            out.explain("recover", end=len(s.log), watermark=s.high_watermark)

    def order_stop_broker(self, s: KafkaState, args: tuple[str, ...], out: Effects) -> None:
        """Shut down cleanly: flush, and close the session, so that the controller notices at once."""
        self.must_run(s)
        out.explain("stop")
        s.checkpoint, s.clean_shutdown = s.high_watermark, not s.unclean
        self.flush(s, out)
        if s.session.connected:
            self.transmit(s, Call, out, UNAWAITED, CloseSession())
        blank = KafkaState(role="stopped")
        for name in set(s.__struct_fields__) - set(durable_fields(KafkaState)):
            setattr(s, name, getattr(blank, name))
        for timer in self.timers:
            out.cancel_timer(timer)

    def order_start_broker(self, s: KafkaState, args: tuple[str, ...], out: Effects) -> None:
        if s.role != "stopped":
            raise Impossible("broker-not-stopped", node=self.me)
        self.restart(s, out)

    def order_flush(self, s: KafkaState, args: tuple[str, ...], out: Effects) -> None:
        self.must_run(s)
        out.explain("flush", count=len(s.log) - s.flushed)
        self.flush(s, out)

    def must_run(self, s: KafkaState) -> None:
        if s.role in ("stopped", "zookeeper"):
            raise Impossible("no-broker-runs", node=self.me)

    # --- here is the new state ----------------------------------------------------------------------------

    def on_leader_and_isr(self, s: KafkaState, src: str, m: LeaderAndIsr, out: Effects) -> None:
        if not 0 < s.broker_epoch <= m.broker_epoch:
            return  # it was meant for an earlier life of this broker
        error = STALE_CONTROLLER_EPOCH if m.controller_epoch < s.controller_epoch else ""
        if error:
            out.explain(
                "stale-controller", controller=src, theirs=m.controller_epoch, epoch=s.controller_epoch
            )
        elif (m.controller_epoch, m.serial) > (s.controller_epoch, s.controller_serial):
            s.controller, s.controller_epoch, s.controller_serial = src, m.controller_epoch, m.serial
            s.alive, s.unclean = m.alive, False
            self.take_state(s, m.partition, out)
        self.send(s, src, LeaderAndIsrResponse(m.controller_epoch, m.serial, error), out)

    def take_state(self, s: KafkaState, p: Partition, out: Effects) -> None:
        """Act on a new leader epoch. Only with eligible leader replicas can the controller change the ISR
        within one."""
        is_new_epoch = p.leader_epoch > s.leader_epoch
        if not is_new_epoch and not (self.options.eligible_leader_replicas and p.version > s.version):
            return
        led, is_next = s.role == "leader", p.leader_epoch == s.leader_epoch + 1
        s.leader, s.leader_epoch, s.isr, s.version = p.leader, p.leader_epoch, p.isr, p.version
        self.drop_proposal(s, out)
        if p.leader == self.me:
            if is_new_epoch:
                out.cancel_timer("fetch")
                self.lead(s, led and is_next, out)
            self.raise_high_watermark(s, out)
        elif is_new_epoch:
            if led:
                self.step_down(s, out)
            self.follow(s, out)

    def on_metadata(self, s: KafkaState, src: str, m: Metadata, out: Effects) -> None:
        out.explain("metadata", client=src)
        out.send(src, MetadataResponse(s.leader, s.leader_epoch))
